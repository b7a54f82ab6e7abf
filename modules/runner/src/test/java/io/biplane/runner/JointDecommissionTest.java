package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three of six nodes leave together, so that leases move while replicas do. */
class JointDecommissionTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void no_range_waits_for_the_next_round_of_the_replicate_queue(long seed) throws Exception {
        assertThat(ScenarioRuns.boundOfCase("six-to-three.yaml", seed).outcome())
                .isEqualTo(Outcome.HELD);
    }
}
