package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.client.LoadBalancer;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What clients do while no node listens. */
class BlackoutTest {
    /**
     * The balancer names the dead node until its checks have failed. With pauses that double from
     * 10 ms a client asks it ten times in two seconds; without any it was a thousand.
     */
    @Test
    void a_refused_connect_is_tried_again_after_a_pause() throws Exception {
        String text = """
                scenario: the only node dies
                horizon: 3s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                timeline: [{ at: 1s, kill: n1 }]
                """;
        Set<Long> picks = new TreeSet<>();
        ScenarioRuns.driven(ScenarioFile.parse("dark.yaml", text, Overrides.NONE), 1, run -> {
            run.clusters()
                    .all()
                    .get(0)
                    .simulation()
                    .trace()
                    .onDelivery(
                            List.of(LoadBalancer.Pick.class), pick -> picks.add(pick.atNanos()));
            run.runUntil(run.scenario().horizonNanos());
        });
        assertThat(picks).hasSizeBetween(5, 15);
    }
}
