package io.biplane.kvserver.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class TenantRateLimiterTest {
    private static final long MILLI = 1_000_000L;
    private static final TenantId ONE = new TenantId(3);

    private final TenantRateLimiter<String> limiter =
            new TenantRateLimiter<>(() -> new TenantRateLimiter.Limit(10, 2));

    private boolean pass(String work, WorkPriority priority, double cost) {
        return limiter.tryPass(ONE, priority, cost, work, 0);
    }

    @Test
    void a_burst_passes_and_the_rest_follows_at_the_rate_by_priority() {
        assertThat(pass("a", WorkPriority.NORMAL, 2)).isTrue();
        assertThat(pass("b", WorkPriority.NORMAL, 1)).isFalse();
        assertThat(pass("c", WorkPriority.HIGH, 1)).isFalse();
        assertThat(limiter.tryPass(new TenantId(4), WorkPriority.NORMAL, 1, "other", 0))
                .isTrue();
        long due = limiter.deadlineNanos(0);
        assertThat(due / MILLI).isEqualTo(100);
        assertThat(limiter.takeDue(any -> false, due - MILLI)).isEmpty();
        assertThat(limiter.takeDue(any -> false, due + 1)).containsExactly("c");
        assertThat(limiter.takeDue(any -> false, 201 * MILLI)).containsExactly("b");
        assertThat(limiter.deadlineNanos(201 * MILLI)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void high_priority_leaves_half_of_the_rate_to_other_work() {
        assertThat(pass("burst", WorkPriority.NORMAL, 2)).isTrue();
        for (int i = 0; i < 10; i++) {
            pass("poll", WorkPriority.HIGH, 2);
            pass("read", WorkPriority.NORMAL, 1);
        }
        List<String> passed = new ArrayList<>();
        for (int millis = 0; millis <= 850; millis++) {
            passed.addAll(limiter.takeDue(any -> false, millis * MILLI));
        }
        assertThat(passed).containsExactly("poll", "read", "read", "poll", "read", "read");
    }

    @Test
    void work_above_the_burst_passes_and_leaves_a_debt_that_an_exemption_ends() {
        assertThat(pass("large", WorkPriority.NORMAL, 101)).isTrue();
        assertThat(pass("small", WorkPriority.NORMAL, 1)).isFalse();
        assertThat(limiter.deadlineNanos(0)).isEqualTo(TenantRateLimiter.RECHECK_NANOS);
        assertThat(limiter.takeDue(any -> false, 9_900 * MILLI)).isEmpty();
        assertThat(limiter.takeDue(any -> true, 9_900 * MILLI)).containsExactly("small");
        assertThat(limiter.blocked()).isZero();
    }
}
