package io.biplane.kvserver.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kernel.host.CpuAccount;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
        queue.add(noisy, WorkPriority.LOW, WorkQueue.Kind.BATCH, "low", 0);
        queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.TASK, "first", 1);
        queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.BATCH, "second", 2);
        queue.add(noisy, WorkPriority.HIGH, WorkQueue.Kind.BATCH, "high", 3);
        queue.add(quiet, WorkPriority.LOW, WorkQueue.Kind.BATCH, "quiet", 4);
        noisy.addBusy(MILLI);
        assertThat(List.of(next(5), next(5), next(5), next(5), next(5)))
                .containsExactly("quiet", "high", "first", "second", "low");
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void tenants_get_equal_time_whatever_their_costs_and_their_past() {
        noisy.addBusy(60_000 * MILLI);
        for (int i = 0; i < 1_000; i++) {
            queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.BATCH, "noisy", 0);
            queue.add(quiet, WorkPriority.NORMAL, WorkQueue.Kind.BATCH, "quiet", 0);
        }
        for (int i = 0; i < 500; i++) {
            boolean isNoisy = next(0).equals("noisy");
            (isNoisy ? noisy : quiet).addBusy(isNoisy ? 4 * MILLI : MILLI);
        }
        assertThat(quiet.busyNanos() / MILLI).isBetween(395L, 405L);
    }

    @Test
    void work_that_has_begun_overtakes_a_start_but_not_for_ever() {
        queue.add(noisy, WorkPriority.LOW, WorkQueue.Kind.BATCH, "low", 0);
        queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.START, "first", 0);
        queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.START, "second", 0);
        for (int i = 0; i < WorkQueue.OVERTAKING_TURNS_MAX; i++) {
            queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.TASK, "begun", 1);
            assertThat(next(1)).isEqualTo("begun");
        }
        queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.TASK, "begun", 1);
        assertThat(List.of(next(1), next(1), next(1), next(1)))
                .containsExactly("first", "begun", "second", "low");
    }

    @ParameterizedTest
    @EnumSource(WorkQueue.Kind.class)
    void work_that_has_waited_a_second_alternates_with_high_priority(WorkQueue.Kind kind) {
        queue.add(noisy, WorkPriority.NORMAL, kind, "a", 0);
        queue.add(noisy, WorkPriority.NORMAL, kind, "b", 0);
        for (int i = 0; i < 10; i++) {
            queue.add(noisy, WorkPriority.HIGH, WorkQueue.Kind.BATCH, "high", 1);
        }
        long late = WorkQueue.STARVED_NANOS;
        assertThat(List.of(next(1), next(1), next(late), next(late), next(late), next(late)))
                .containsExactly("high", "high", "a", "high", "b", "high");
    }

    @Test
    void without_a_slot_only_tasks_pass() {
        queue.add(noisy, WorkPriority.HIGH, WorkQueue.Kind.BATCH, "batch", 0);
        queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.TASK, "task", 1);
        assertThat(queue.poll(false, 2)).contains("task");
        assertThat(queue.poll(false, 2)).isEmpty();
        assertThat(next(2)).isEqualTo("batch");
    }

    @Test
    void neither_low_priority_nor_a_tenant_above_its_share_starves() {
        long later = PriorityLine.PROMOTION_NANOS;
        queue.add(noisy, WorkPriority.LOW, WorkQueue.Kind.BATCH, "low", 0);
        queue.add(noisy, WorkPriority.NORMAL, WorkQueue.Kind.BATCH, "normal", later);
        noisy.addBusy(500 * MILLI);
        queue.add(quiet, WorkPriority.NORMAL, WorkQueue.Kind.BATCH, "quiet", later);
        assertThat(List.of(next(later), next(later), next(later)))
                .containsExactly("low", "quiet", "normal");
    }
}
