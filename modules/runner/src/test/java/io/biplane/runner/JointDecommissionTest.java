package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three of six nodes leave together, so that leases move while replicas do. */
class JointDecommissionTest {
    @Test
    void no_range_waits_for_the_next_round_of_the_replicate_queue() throws Exception {
        assertThat(ScenarioRuns.boundOfCase("six-to-three.yaml", 1).outcome())
                .isEqualTo(Outcome.HELD);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(longs = {2, 3, 4})
    void nor_does_one_with_other_seeds(long seed) throws Exception {
        assertThat(ScenarioRuns.boundOfCase("six-to-three.yaml", seed).outcome())
                .isEqualTo(Outcome.HELD);
    }
}
