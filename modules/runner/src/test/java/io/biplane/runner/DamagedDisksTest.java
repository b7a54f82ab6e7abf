package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.timeline.MachineFault.DamageDisk.Damage;
import io.biplane.scenario.timeline.MachineFault.DamageDisk.Store;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One node's disk damages record after record, in each of its stores and in each way: the node ends
 * itself, and no client is ever told anything wrong.
 */
class DamagedDisksTest {
    private static final String SCENARIO = """
            scenario: a disk that damages what it holds
            horizon: 9s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load:
              kv: { workload: kv, clients: 8, rate: 200/s, read_percent: 30, keys: 200, timeout: 15s, until: 7500ms }
            timeline:
              - { at: 1s, transfer_lease: { range: main.kv, to: n3 } }
              - { every: 10ms, between: [5s, 6s], damage_disk: { node: n3, store: %s, by: %s } }
              - { at: 7s, restart: { node: n3 } }
            expect:
              always: [raft_safety, no_lost_writes(kv), linearizable(kv)]
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(Store.class)
    void when_aDiskDamagesWhatItHolds_then_itsNodeEndsAndNoAnswerIsWrong(Store store)
            throws Exception {
        Damage[] ways = Damage.values();
        damage(store, ways[store.ordinal() % ways.length], 1);
    }

    @Test
    @Tag("nightly")
    void when_manyDisksDamageWhatTheyHold_then_theirNodesEndAndNoAnswerIsWrong() throws Exception {
        for (long seed = 2; seed <= 10; seed++) {
            for (Store store : Store.values()) {
                for (Damage damage : Damage.values()) {
                    damage(store, damage, seed);
                }
            }
        }
    }

    private void damage(Store store, Damage damage, long seed) throws Exception {
        String name = (store + " " + damage).toLowerCase(Locale.ROOT);
        List<String> notes = new ArrayList<>();
        RunObserver observer = new RunObserver() {
            @Override
            public void note(long atNanos, String text) {
                notes.add(text);
            }
        };
        VariantResult run = ScenarioRuns.text(
                        SCENARIO.formatted((Object[]) name.split(" ")),
                        seed,
                        folder.resolve(seed + "-" + name.replace(' ', '-')),
                        observer,
                        Runnable::run)
                .variants()
                .get(0);
        assertThat(run.findings().checks())
                .as("seed %d, %s", seed, name)
                .filteredOn(check -> !check.name().startsWith("step ")) // a restart may be refused
                .hasSizeGreaterThanOrEqualTo(3)
                .extracting(CheckResult::outcome)
                .containsOnly(Outcome.HELD);
        assertThat(notes)
                .as("seed %d, %s", seed, name)
                .anyMatch(note -> note.startsWith("n3 ends itself: the disk's"));
    }
}
