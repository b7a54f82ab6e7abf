package io.biplane.runner.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.scenario.model.Lineage;
import io.biplane.testbed.result.ChangesSeen;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the worst runs of a swarm have in common. */
class SharedTraitsTest {
    private static SwarmRun run(long skippedBeats, String... faults) {
        Map<String, Integer> counts = new TreeMap<>();
        List.of(faults).forEach(fault -> counts.put(fault, 1));
        Reach reach = new Reach(
                counts,
                1,
                Reach.Recovery.SERVED,
                "",
                ChangesSeen.NONE,
                Reach.ByVariant.NONE,
                Map.of("liveness.beat_skipped", skippedBeats),
                Map.of(),
                Map.of(),
                List.of());
        return new SwarmRun(
                "a.yaml",
                1,
                SwarmRun.Verdict.HELD,
                Optional.empty(),
                reach,
                SwarmRun.Confirmation.NOT_NEEDED,
                Lineage.NONE);
    }

    @Test
    void it_is_what_each_of_them_had_and_some_other_run_had_not() {
        List<SwarmRun> runs = List.of(
                SwarmRun.ranOut("a.yaml", 1),
                run(5, "kill", "pause", "isolate"),
                run(2, "kill", "pause"),
                run(0, "kill", "pause"),
                run(0, "kill"));
        Swarm swarm = new Swarm(List.of(), "1..5", 5, runs, List.of());
        assertThat(swarm.sharedBy(runs.subList(0, 3)))
                .isEqualTo(
                        Map.of("liveness.beat_skipped", new Share(2, 4), "pause", new Share(3, 4)));
        assertThat(swarm.sharedBy(runs.subList(0, 1))).isEmpty();
    }

    private static SwarmRun broken(long seed, FailureClass failure) {
        SeedRun run = new SeedRun(
                seed, SeedRun.Ending.FAILED, List.of(), "", List.of(), List.of(failure));
        return new SwarmRun(
                "a.yaml",
                seed,
                SwarmRun.Verdict.BROKEN,
                Optional.of(run),
                Reach.NONE,
                SwarmRun.Confirmation.SAME,
                Lineage.NONE);
    }

    @Test
    void a_broken_invariant_is_worse_than_a_broken_bound() {
        List<SwarmRun> runs = List.of(
                broken(1, new FailureClass(FailureClass.Kind.THRESHOLD, "kv.p99 < 20ms", "")),
                broken(2, FailureClass.ofInvariant("two leaders")));

        assertThat(new Swarm(List.of(), "1..2", 2, runs, List.of()).worst(1))
                .extracting(SwarmRun::seed)
                .containsExactly(2L);
    }
}
