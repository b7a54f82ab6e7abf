package io.biplane.testbed.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.testbed.result.Lane;

import org.junit.jupiter.api.Test;

/** Who is shown to have a lease. */
final class LeaseLanesTest {
    private final LeaseLanes lanes = new LeaseLanes();

    private void acquired(String host, long sequence, long atNanos) {
        lanes.acquired(
                new KvServerChange.LeaseAcquired(
                        new RangeId(2), sequence, LeaseKind.EXPIRATION, Timestamp.ZERO, 0),
                host,
                atNanos);
    }

    /** Found by {@code outages/stalled-disk} with {@code --seed 17 --swarm --draws-of 12,12}. */
    @Test
    void a_lease_that_a_restarted_node_applies_late_takes_none_away() {
        acquired("n2", 1, 0);
        lanes.downs("n2", 10);
        acquired("n5", 3, 20);
        acquired("n2", 2, 30);
        lanes.look(35, (range, host) -> host.equals("n5"));

        assertThat(lanes.lanes(range -> range, 40).get(0).segments())
                .containsExactly(
                        new Lane.Segment("n2", "expiration", 0, 10),
                        new Lane.Segment("n5", "expiration", 20, 40));
    }
}
