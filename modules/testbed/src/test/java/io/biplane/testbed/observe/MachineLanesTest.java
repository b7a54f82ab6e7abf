package io.biplane.testbed.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.result.Lane;

import org.junit.jupiter.api.Test;

import java.util.List;

/** What the lanes of machines say of their disks. */
class MachineLanesTest {
    private static final String USUAL = "500000";

    private final MachineLanes machines = new MachineLanes(USUAL);

    private void told(long at, String fault, String detail) {
        machines.change(at, "n1", new TestbedChange.FaultHappened(fault, detail));
    }

    private List<String> disk() {
        return machines.lanes(100).stream()
                .filter(lane -> lane.kind() == Lane.Kind.DISK)
                .flatMap(lane -> lane.segments().stream())
                .map(segment ->
                        segment.value() + " " + segment.fromNanos() + "-" + segment.untilNanos())
                .toList();
    }

    /** Each fault ends by itself: the disk is slow before the stall, and after it. */
    @Test
    void when_aSlowDiskStalls_then_itIsSlowAgainAfterwards() {
        told(10, "disk.sync_latency", "80000000");
        told(30, "disk.stall", "");
        told(50, "disk.release", "");
        told(70, "disk.sync_latency", USUAL);
        assertThat(disk()).containsExactly("SLOW 10-30", "STALLED 30-50", "SLOW 50-70");
    }

    @Test
    void when_slownessBeginsOrEndsDuringAStall_then_itShowsWhenTheStallIsOver() {
        told(10, "disk.stall", "");
        told(20, "disk.sync_latency", "80000000");
        told(30, "disk.release", "");
        told(40, "disk.stall", "");
        told(50, "disk.sync_latency", USUAL);
        told(60, "disk.release", "");
        assertThat(disk()).containsExactly("STALLED 10-30", "SLOW 30-40", "STALLED 40-60");
    }
}
