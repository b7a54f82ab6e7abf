package io.biplane.explain.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kernel.trace.Stage;
import io.biplane.kv.change.KvStage;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.testbed.client.ClientStage;

import org.junit.jupiter.api.Test;

/** Of what went side by side, the way of an operation is what everything else waited for. */
class WayTest {
    private final Way statement = new Way("kv-1");

    private static StageReached mark(long at, Stage stage, String host) {
        return new StageReached(at, 0, stage, host, "");
    }

    private Way asked(long at, String host) {
        Way batch = new Way(statement, at);
        statement.add(batch);
        batch.add(mark(at, KvStage.ASK, host));
        return batch;
    }

    private String hosts(long until) {
        return String.join(
                " ", statement.critical(until).stream().map(StageReached::host).toList());
    }

    @Test
    void when_batchesGoSideBySide_then_theOneThatEndsLastIsFollowed() {
        statement.add(mark(0, SqlStage.EXECUTE, "session"));
        Way slow = asked(1, "slow");
        Way quick = asked(2, "quick");
        quick.add(mark(3, KvStage.FINISHED, "quick-done"));
        slow.add(mark(9, KvStage.FINISHED, "slow-done"));
        statement.add(mark(10, SqlStage.RESULT, "result"));

        assertThat(hosts(11)).isEqualTo("session slow slow-done result");
    }

    @Test
    void when_batchesGoOneAfterAnother_then_eachIsFollowed() {
        statement.add(mark(0, SqlStage.EXECUTE, "session"));
        asked(1, "one").add(mark(3, KvStage.FINISHED, "one-done"));
        asked(3, "two").add(mark(8, KvStage.FINISHED, "two-done"));
        statement.add(mark(9, SqlStage.RESULT, "result"));

        assertThat(hosts(9)).isEqualTo("session one one-done two two-done result");
    }

    /** A query that needs no more rows does not wait for who still looks for some. */
    @Test
    void when_theResultIsThere_then_whatWasNotWaitedForIsLeftOut() {
        statement.add(mark(0, SqlStage.EXECUTE, "session"));
        asked(1, "unwanted");
        asked(1, "wanted").add(mark(3, KvStage.FINISHED, "wanted-done"));
        statement.add(mark(4, SqlStage.RESULT, "result"));

        assertThat(hosts(9)).isEqualTo("session wanted wanted-done result");
    }

    @Test
    void when_aSchemaChangeIsCancelled_then_theLeaseThatItWaitedForIsFollowed() {
        statement.add(mark(0, SqlStage.EXECUTE, "session"));
        asked(1, "stored").add(mark(3, KvStage.FINISHED, "stored-done"));
        Way question = new Way(statement, 3);
        statement.add(question);
        question.add(mark(4, SqlStage.WAIT_FOR_DESCRIPTOR_LEASE, "lease"));
        statement.add(mark(8, SqlStage.RESULT, "result"));

        assertThat(hosts(9)).isEqualTo("session stored stored-done lease result");
    }

    /** An operation that was given up waited for what had not answered, not for what had. */
    @Test
    void when_thereIsNoResult_then_whatHasNotAnsweredIsFollowed() {
        statement.add(mark(0, SqlStage.EXECUTE, "session"));
        asked(1, "mute");
        asked(1, "quick").add(mark(3, KvStage.FINISHED, "quick-done"));

        assertThat(hosts(9)).isEqualTo("session mute");
    }

    /** The same where the client has gone on to something else. */
    @Test
    void when_theClientHasGivenUp_then_whatHadNotAnsweredIsFollowed() {
        statement.add(mark(0, SqlStage.EXECUTE, "session"));
        asked(1, "mute");
        statement.add(mark(7, ClientStage.CONNECT, "client"));

        assertThat(hosts(9)).isEqualTo("session mute client");
    }

    @Test
    void when_anOperationTriesForLong_then_itsMiddleIsForgottenAndThatIsKnown() {
        for (int i = 0; i < 5_000; i++) {
            statement.add(mark(i, SqlStage.EXECUTE, "n" + i));
        }

        assertThat(statement.critical(5_000))
                .hasSizeLessThan(1_100)
                .startsWith(mark(0, SqlStage.EXECUTE, "n0"))
                .endsWith(mark(4_999, SqlStage.EXECUTE, "n4999"))
                .contains(mark(256, Forgotten.MIDDLE, ""));
    }
}
