package io.biplane.search.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kv.api.LeaseKind;
import io.biplane.search.failover.Takeover.Moment;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A late lease is put down to a second election only where there was one. */
class SecondElectionTest {
    private static final long SECOND = 1_000_000_000L;

    /** Of a leader lease that is taken after 8 s, where 6.7 s are published. */
    private static PhaseRows late(long... campaignsSeconds) {
        return electedAt(8, campaignsSeconds);
    }

    private static PhaseRows electedAt(long seconds, long... campaignsSeconds) {
        Takeover takeover = new Takeover(
                LeaseKind.LEADER,
                1,
                "r7",
                false,
                Map.of(Moment.ELECTED, seconds * SECOND, Moment.TAKEN, 8 * SECOND),
                Arrays.stream(campaignsSeconds).mapToObj(at -> at * SECOND).toList());
        FailoverTable table = new FailoverTable();
        table.add(Failure.KILL, LeaseKind.LEADER, List.of(takeover));
        return table.rows();
    }

    @Test
    void when_twoCameBeforeIt_then_itIsExplained() {
        PhaseRows rows = late(3, 7);
        assertThat(rows.isExplained()).isTrue();
        assertThat(rows.text()).contains(FailoverTable.SECOND_ELECTION);
    }

    @Test
    void when_oneCameBeforeIt_then_nothingExplainsIt() {
        for (PhaseRows rows : List.of(late(7), late(7, 9))) {
            assertThat(rows.isExplained()).isFalse();
            assertThat(rows.text()).doesNotContain(FailoverTable.SECOND_ELECTION);
        }
    }

    @Test
    void when_bothWereOverLongBeforeIt_then_nothingExplainsIt() {
        assertThat(electedAt(4, 2, 3).isExplained()).isFalse();
    }
}
