package io.biplane.kvserver.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kernel.host.CpuAccount;

import org.junit.jupiter.api.Test;

import java.util.List;

class WorkQueueTest {
    private static final long MILLI = 1_000_000L;

    private final WorkQueue<String> queue = new WorkQueue<>();
    private final CpuAccount noisy = new CpuAccount("noisy");
    private final CpuAccount quiet = new CpuAccount("quiet");

    private String next(long nowNanos) {
        return queue.poll(true, nowNanos).orElseThrow();
    }

    @Test
    void the_order_is_share_then_priority_then_arrival() {
        queue.add(noisy, WorkPriority.LOW, true, "low", 0);
        queue.add(noisy, WorkPriority.NORMAL, false, "first", 1);
        queue.add(noisy, WorkPriority.NORMAL, true, "second", 2);
        queue.add(noisy, WorkPriority.HIGH, true, "high", 3);
        queue.add(quiet, WorkPriority.LOW, true, "quiet", 4);
        noisy.addBusy(MILLI);
        assertThat(List.of(next(5), next(5), next(5), next(5), next(5)))
                .containsExactly("quiet", "high", "first", "second", "low");
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void tenants_get_equal_time_whatever_their_costs_and_their_past() {
        noisy.addBusy(60_000 * MILLI);
        for (int i = 0; i < 1_000; i++) {
            queue.add(noisy, WorkPriority.NORMAL, true, "noisy", 0);
            queue.add(quiet, WorkPriority.NORMAL, true, "quiet", 0);
        }
        for (int i = 0; i < 500; i++) {
            boolean isNoisy = next(0).equals("noisy");
            (isNoisy ? noisy : quiet).addBusy(isNoisy ? 4 * MILLI : MILLI);
        }
        assertThat(quiet.busyNanos() / MILLI).isBetween(395L, 405L);
    }

    @Test
    void without_a_slot_only_tasks_pass() {
        queue.add(noisy, WorkPriority.HIGH, true, "batch", 0);
        queue.add(noisy, WorkPriority.NORMAL, false, "task", 1);
        assertThat(queue.poll(false, 2)).contains("task");
        assertThat(queue.poll(false, 2)).isEmpty();
        assertThat(next(2)).isEqualTo("batch");
    }

    @Test
    void neither_low_priority_nor_a_tenant_above_its_share_starves() {
        long later = PriorityLine.PROMOTION_NANOS;
        queue.add(noisy, WorkPriority.LOW, true, "low", 0);
        queue.add(noisy, WorkPriority.NORMAL, true, "normal", later);
        noisy.addBusy(500 * MILLI);
        queue.add(quiet, WorkPriority.NORMAL, true, "quiet", later);
        assertThat(List.of(next(later), next(later), next(later)))
                .containsExactly("low", "quiet", "normal");
    }
}
