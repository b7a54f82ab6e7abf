package io.biplane.kvserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kvserver.liveness.LivenessRecord;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.Membership;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which renewals a store tells its replicas of. It is n1, and the max offset is 500 ms. */
class PeerMarksTest {
    private static final long MILLI = 1_000_000;
    private static final NodeId SELF = new NodeId(1);

    private static boolean isNews(PeerMarks marks, int node, long untilMillis, long nowMillis) {
        LivenessRecord record = new LivenessRecord(
                new NodeId(node),
                1,
                Timestamp.of(untilMillis * MILLI),
                false,
                Membership.ACTIVE,
                1);
        Timestamp now = Timestamp.of(nowMillis * MILLI);
        return marks.renewedLate(LivenessView.EMPTY.with(record, now), SELF, now, 500 * MILLI)
                .contains(record.node());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # node, renewed at, until, is news
            1, 3000,  9000, false
            1, 5499, 11499, false
            1, 5500, 11500, true
            1, 6100, 12100, true
            1, 8700,  9000, false
            2, 5900, 11900, false
            2, 6000, 12000, true
            2, 7000,  6000, false
            """)
    void a_record_that_ends_at_six_seconds_is_renewed(
            int node, long atMillis, long untilMillis, boolean isNews) {
        PeerMarks marks = new PeerMarks();
        assertThat(isNews(marks, node, 6000, 0)).isFalse();

        assertThat(isNews(marks, node, untilMillis, atMillis)).isEqualTo(isNews);
        assertThat(isNews(marks, node, untilMillis, atMillis + 1))
                .as("told once")
                .isFalse();
    }
}
