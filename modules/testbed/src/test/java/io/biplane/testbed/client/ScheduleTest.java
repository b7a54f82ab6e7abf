package io.biplane.testbed.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** When the operations of a load are due. */
final class ScheduleTest {
    private static final long SECOND = 1_000_000_000L;

    /** Due times of four clients together, sorted. */
    private static List<Long> due(Schedule schedule, int each) {
        List<Long> all = new ArrayList<>();
        for (int client = 0; client < 4; client++) {
            for (int n = 0; n < each; n++) {
                all.add(schedule.dueAtNanos(client, 4, n));
            }
        }
        return all.stream().sorted().toList();
    }

    private static long dueBefore(List<Long> due, long nanos) {
        return due.stream().filter(at -> at < nanos).count();
    }

    @Test
    void without_a_ramp_operations_are_evenly_apart() {
        List<Long> due = due(new Schedule(false, 100, SECOND, 60 * SECOND, 0), 25);

        assertThat(due).hasSize(100);
        for (int i = 0; i < due.size(); i++) {
            assertThat(due.get(i)).isCloseTo(SECOND + i * SECOND / 100, within(1L));
        }
    }

    /** While the rate rises to r over R, what is due by t is r t^2 / 2R; then r a second. */
    @Test
    void while_the_rate_rises_what_is_due_grows_with_the_square_of_time() {
        List<Long> due = due(new Schedule(false, 100, 0, 60 * SECOND, 10 * SECOND), 500);

        assertThat(dueBefore(due, SECOND)).isCloseTo(5, within(1L));
        assertThat(dueBefore(due, 5 * SECOND)).isCloseTo(125, within(1L));
        assertThat(dueBefore(due, 10 * SECOND)).isCloseTo(500, within(1L));
        assertThat(dueBefore(due, 12 * SECOND) - dueBefore(due, 11 * SECOND))
                .isCloseTo(100, within(1L));
    }

    /**
     * Without a rate there is no interval between operations; every client has to begin all the
     * same.
     */
    @Test
    void clients_of_a_closed_load_all_begin_one_after_another_over_the_ramp() {
        assertThat(due(Schedule.closedLoop(), 1)).containsExactly(0L, 0L, 0L, 0L);
        assertThat(due(new Schedule(true, 0, SECOND, 60 * SECOND, 8 * SECOND), 1))
                .containsExactly(SECOND, 3 * SECOND, 5 * SECOND, 7 * SECOND);
    }

    @Test
    void a_closed_loop_that_has_stalled_goes_on_at_the_rate_of_that_time() {
        Schedule schedule = new Schedule(true, 100, 0, 60 * SECOND, 20 * SECOND);

        assertThat(schedule.earliestNanos(0, 1, 3, schedule.dueAtNanos(0, 1, 2)))
                .isEqualTo(schedule.dueAtNanos(0, 1, 3));
        assertThat(schedule.earliestNanos(0, 1, 3, 10 * SECOND))
                .isEqualTo(10 * SECOND + SECOND / 50);
        assertThat(schedule.earliestNanos(0, 1, 3, 25 * SECOND))
                .isEqualTo(25 * SECOND + SECOND / 100);
    }
}
