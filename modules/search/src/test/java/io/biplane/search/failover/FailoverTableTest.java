package io.biplane.search.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kv.api.LeaseKind;
import io.biplane.search.failover.Takeover.Moment;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A failure's reason explains what it says, and no more. */
class FailoverTableTest {
    @ParameterizedTest
    @CsvSource({
        "RECEIVE, EPOCH, 100, false",
        "RECEIVE, EPOCH, 8000, true",
        "RECEIVE, EPOCH, 19000, false",
        "DISK_STALL, EPOCH, 100, false",
        "DISK_STALL, EPOCH, 23000, true",
        "DISK_STALL, EPOCH, 29000, false",
        "STUCK_ACTOR, LEADER, , true",
        "STUCK_ACTOR, LEADER, 100, false",
        "STUCK_ACTOR, EXPIRATION, , false",
    })
    void a_lease_that_is_taken_then_or_never(
            Failure failure, LeaseKind kind, Long millis, boolean isExplained) {
        Map<Moment, Long> nanos =
                millis == null ? Map.of() : Map.of(Moment.TAKEN, millis * 1_000_000);
        FailoverTable table = new FailoverTable();

        table.add(failure, kind, List.of(new Takeover(kind, 1, "r1", false, nanos, List.of())));

        assertThat(table.rows().isExplained()).isEqualTo(isExplained);
    }

    /** The first row is seed 145. */
    @ParameterizedTest
    @CsvSource({"5347, true, true", "5347, false, false", "9000, true, false"})
    void a_stuck_store_has_its_idle_range_elect_late_only_when_its_liveness_lapses(
            long millis, boolean isNoticed, boolean isExplained) {
        Map<Moment, Long> nanos = new EnumMap<>(Map.of(Moment.ELECTED, millis * 1_000_000));
        if (isNoticed) {
            nanos.put(Moment.NOTICED, 5_645_000_000L);
        }
        FailoverTable table = new FailoverTable();

        table.add(
                Failure.STUCK_ACTOR,
                LeaseKind.EPOCH,
                List.of(new Takeover(LeaseKind.EPOCH, 145, "r11", false, nanos, List.of())));

        assertThat(table.rows().isExplained()).isEqualTo(isExplained);
    }

    @Test
    void a_cell_without_a_lease_says_so() {
        FailoverTable table = new FailoverTable();

        table.add(Failure.KILL, LeaseKind.EXPIRATION, List.of());

        assertThat(table.rows().isExplained()).isFalse();
        assertThat(table.rows().text())
                .contains("expiration lease: nothing was measured")
                .doesNotContain("nothing explains it");
    }

    @Test
    void the_median_of_two_lies_between_them() {
        List<Phase.Sample> two = List.of(
                new Phase.Sample(1, "r1", 4_000_000_000L),
                new Phase.Sample(2, "r1", 6_000_000_000L));

        assertThat(new Phase("taken", Optional.empty(), two).spread(1))
                .isEqualTo("5.0 (4.0 to 6.0)");
    }
}
