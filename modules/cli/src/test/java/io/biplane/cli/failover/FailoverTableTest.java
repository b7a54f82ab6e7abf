package io.biplane.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.failover.Takeover.Moment;
import io.biplane.kv.api.LeaseKind;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void the_median_of_two_lies_between_them() {
        List<Phase.Sample> two = List.of(
                new Phase.Sample(1, "r1", 4_000_000_000L),
                new Phase.Sample(2, "r1", 6_000_000_000L));

        assertThat(new Phase("taken", Optional.empty(), two).spread(1))
                .isEqualTo("5.0 (4.0 to 6.0)");
    }
}
