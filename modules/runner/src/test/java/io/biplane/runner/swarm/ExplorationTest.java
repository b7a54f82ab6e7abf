package io.biplane.runner.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.ChangesSeen;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/** That a swarm gets further with the draws of runs that reached something new. */
@Tag("slow")
class ExplorationTest {
    private static final int STEPS = 20;
    private static final int RUNS = 1024;
    private static final int GENERATION = 64;

    /** A cluster in which each fault does something new only if all those before it were there. */
    private static ScenarioFile file() throws InvalidScenario {
        StringBuilder steps = new StringBuilder();
        for (int step = 0; step < STEPS; step++) {
            steps.append("  - { at: ")
                    .append(step + 1)
                    .append("s, id: s")
                    .append(step)
                    .append(", pause: n1, for: 100ms }\n");
        }
        return ScenarioFile.parse(
                "deep.yaml",
                "scenario: deep\nclusters: { e: { nodes: 3 } }\ntimeline:\n" + steps,
                Overrides.NONE);
    }

    private static SwarmRun run(ScenarioFile file, long seed, Lineage drawsOf)
            throws InvalidScenario {
        Scenario scenario = file.swarming(drawsOf).scenarios(seed).get(0);
        return reaching(
                file, seed, drawsOf, depth -> !scenario.steps("s" + depth).isEmpty());
    }

    /** A run that gets one deeper each second, as long as it may. */
    private static SwarmRun reaching(
            ScenarioFile file, long seed, Lineage drawsOf, IntPredicate mayGoOn) {
        Map<String, ChangesSeen.Count> kinds = new TreeMap<>();
        int depth = 0;
        while (mayGoOn.test(depth)) {
            kinds.put("depth." + depth, new ChangesSeen.Count().add((depth + 1) * 1_000_000_000L));
            depth++;
        }
        Reach reach = new Reach(
                Map.of(),
                1,
                Reach.Recovery.SERVED,
                "",
                ChangesSeen.of(Map.of(ChangesSeen.WHOLE_RUN, kinds)),
                Reach.ByVariant.NONE,
                Map.of(),
                Map.of(),
                Map.of(),
                List.of());
        SwarmRun ended = SwarmRun.ranOut(file.file(), seed);
        return new SwarmRun(
                file.file(),
                seed,
                SwarmRun.Verdict.HELD,
                ended.run(),
                reach,
                ended.confirmation(),
                drawsOf);
    }

    /** Seen to fail when runs that reached something new are not kept. */
    @Test
    void what_needs_many_draws_at_once_is_reached_step_by_step() throws Exception {
        ScenarioFile file = file();
        Exploration plain = new Exploration();
        Exploration explored = new Exploration();
        List<SwarmRun> generation = new ArrayList<>();
        for (long seed = 1; seed <= RUNS; seed++) {
            plain.learn(run(file, seed, Lineage.NONE));
            generation.add(run(file, seed, explored.drawsOf(seed)));
            if (generation.size() == GENERATION) {
                generation.forEach(explored::learn);
                generation.clear();
            }
        }

        assertThat(plain.reachedCount()).as("each needs twice the runs").isLessThan(14);
        assertThat(explored.reachedCount()).isGreaterThan(plain.reachedCount() + 3);
    }

    /** The same where each firing of one fault has to be the longest of four. */
    private static SwarmRun lucky(ScenarioFile file, long seed, Lineage drawsOf)
            throws InvalidScenario {
        List<TimelineStep> firings =
                file.swarming(drawsOf).scenarios(seed).get(0).steps("still");
        return reaching(
                file,
                seed,
                drawsOf,
                depth -> depth < firings.size()
                        && firings.get(depth).forNanos().orElseThrow() == 400_000_000L);
    }

    /** Seen to fail without splices, and with splices that draw the past anew. */
    @Test
    void what_needs_luck_again_and_again_is_reached_by_splices() throws Exception {
        ScenarioFile file = ScenarioFile.parse("luck.yaml", """
                scenario: luck
                clusters: { e: { nodes: 3 } }
                timeline:
                  - { every: 1s, between: [1s, 20s], id: still, pause: n1, for: { one_of: [100ms, 200ms, 300ms, 400ms] } }
                """, Overrides.NONE);
        Exploration plain = new Exploration();
        Exploration explored = new Exploration();
        List<SwarmRun> generation = new ArrayList<>();
        for (long seed = 1; seed <= RUNS; seed++) {
            plain.learn(lucky(file, seed, Lineage.NONE));
            generation.add(lucky(file, seed, explored.drawsOf(seed)));
            if (generation.size() == GENERATION) {
                generation.forEach(explored::learn);
                generation.clear();
            }
        }

        assertThat(plain.reachedCount()).as("each needs four times the runs").isLessThan(8);
        assertThat(explored.reachedCount()).isGreaterThan(plain.reachedCount() + 4);
    }

    @Test
    void no_run_is_spliced_from_a_broken_one() throws Exception {
        SwarmRun held = reaching(file(), 1, Lineage.NONE, depth -> depth < 1);
        SwarmRun deeper = reaching(file(), 2, Lineage.NONE, depth -> depth < 2);
        Exploration exploration = new Exploration();
        exploration.learn(new SwarmRun(
                deeper.file(),
                2,
                SwarmRun.Verdict.BROKEN,
                deeper.run(),
                deeper.reach(),
                deeper.confirmation(),
                Lineage.NONE));
        exploration.learn(held);

        assertThat(LongStream.range(3, 100)
                        .mapToObj(exploration::drawsOf)
                        .filter(one -> !one.splices().isEmpty())
                        .map(Lineage::toString))
                .containsOnly("1@1.001s");
    }

    /** Nine kinds of faults at once; a run takes some fifth of a second. */
    private static final String FAULTS = """
            scenario: a small cluster with many kinds of faults
            horizon: 16s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 10/s, keys: 5 } }
            timeline:
              - { every: 2s..6s, between: [1s, 9s], id: dies, kill: any_node, for: 200ms..6s }
              - { every: 2s..6s, between: [1s, 9s], id: still, pause: any_node, for: 100ms..6s }
              - { every: 2s..6s, between: [1s, 9s], id: apart, partition: { between: [[any_node], [others]] }, for: 500ms..6s }
              - { every: 2s..6s, between: [1s, 9s], id: deaf, one_way: { from: any_node, to: others }, for: 500ms..6s }
              - { every: 2s..6s, between: [1s, 9s], id: hangs, disk_stall: any_node, for: 100ms..5s }
              - { every: 2s..6s, between: [1s, 9s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-2s, -150ms, 100ms, 450ms, 2s] } }, for: 500ms..4s }
              - { every: 2s..6s, between: [1s, 9s], id: fails, crash_sql_server: { node: any_node } }
              - { every: 2s..6s, between: [1s, 9s], id: moves, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3] } } }
              - { every: 2s..6s, between: [1s, 9s], id: busy, slow_cpu: { node: any_node, factor: 2..10 }, for: 1s..6s }
            """;

    private static SwarmRun simulated(ScenarioFile file, long seed, Lineage drawsOf)
            throws InvalidScenario {
        RunHeader header = new RunHeader(
                file.swarming(drawsOf).scenarios(seed), file.file(), "test", List.of());
        RunResult result = new BiplaneEngine()
                .run(RunRequest.measuring(header, () -> false), RunObserver.NONE);
        return SwarmRun.of(file.file(), result).drawnBy(drawsOf);
    }

    /** Of a real cluster. Takes three minutes of a processor. */
    @Tag("nightly")
    @Test
    void a_small_cluster_shows_about_as_much_with_learning_as_without() throws Exception {
        ScenarioFile file = ScenarioFile.parse("faults.yaml", FAULTS, Overrides.NONE);
        Exploration plain = new Exploration();
        Exploration explored = new Exploration();
        // A swarm's generations learn from those before the last one.
        Exploration learning = new Exploration();
        List<SwarmRun> generation = new ArrayList<>();
        List<SwarmRun> before = List.of();
        for (long seed = 1; seed <= 9 * GENERATION; seed++) {
            SwarmRun own = simulated(file, seed, Lineage.NONE);
            Lineage drawsOf = learning.drawsOf(seed);
            SwarmRun run = drawsOf.isEmpty() ? own : simulated(file, seed, drawsOf);
            plain.learn(own);
            explored.learn(run);
            generation.add(run);
            if (generation.size() == GENERATION) {
                before.forEach(learning::learn);
                before = generation;
                generation = new ArrayList<>();
            }
        }

        // Other ranges of seeds differ by up to 2.4 % either way.
        assertThat(explored.reachedCount()).isGreaterThan(plain.reachedCount() * 96 / 100);
    }
}
