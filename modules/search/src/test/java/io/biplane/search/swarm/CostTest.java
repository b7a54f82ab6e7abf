package io.biplane.search.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.TreeMap;

class CostTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void collecting_garbage_is_counted_and_is_not_simulating() {
        Cost cost = new Cost();
        // Java tells whole milliseconds.
        for (int i = 0; i < 1000 && cost.work(0).collectingNanos() == 0; i++) {
            System.gc();
        }

        assertThat(cost.work(0).collectingNanos()).isPositive();
        assertThat(cost.work(0).simulatingNanos()).isZero();
    }

    @Test
    void the_last_line_tells_where_the_processor_time_went() {
        SwarmTimings.Work work = new SwarmTimings.Work(
                200, 12_000 * SECOND, 6_000_000, 100 * SECOND, 88 * SECOND, 3 * SECOND);

        assertThat(new SwarmTimings(51 * SECOND, work, new TreeMap<>()).words())
                .isEqualTo("7200 seeds per core-hour x 60 virtual seconds x 500 events per second;"
                        + " 0.50 CPU-seconds per seed, 88% of them simulating, 3% collecting"
                        + " garbage, the rest mostly compiling; 51.0s wall");
    }
}
