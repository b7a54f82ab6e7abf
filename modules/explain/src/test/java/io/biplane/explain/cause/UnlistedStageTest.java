package io.biplane.explain.cause;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.explain.path.Losses;
import io.biplane.explain.path.PathRecorder;
import io.biplane.explain.path.ProcessEnds;
import io.biplane.kernel.trace.Stage;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.change.Asked;
import io.biplane.kv.change.KvStage;
import io.biplane.kvserver.change.ReplicaStage;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.sqlserver.session.StatementId;
import io.biplane.testbed.client.ClientStage;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Following;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.RangeUse;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.Lane;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** A statement on n1 has sent a batch to range 7 on n2. Times are in milliseconds. */
class UnlistedStageTest {
    private static final long MILLI = 1_000_000L;
    private static final String CLIENT = "kv-1";
    private static final StatementId STATEMENT = new StatementId(CLIENT, 1);
    private static final TxnId BATCH = new TxnId(1, 1, 1);
    private static final RangeId RANGE = new RangeId(7);
    private static final Asked ASKED = new Asked(RANGE, new NodeId(2));

    /** Stages that no main source names. */
    private enum NewStage implements Stage {
        LOCK_TABLE,
        EXPORT,
        SPLIT
    }

    private final PathRecorder recorder = new PathRecorder(
            new Losses(),
            (what, host, at) -> {},
            ProcessEnds.NONE,
            Following.SLOWEST,
            (host, node) -> node.toString());

    @BeforeEach
    void send() {
        reached(0, "client", ClientStage.SEND, CLIENT, "n1");
        reached(1, "n1", SqlStage.EXECUTE, STATEMENT, "main");
        reached(2, "n1", SqlStage.BATCH, BATCH, STATEMENT);
        reached(2, "n1", KvStage.ROUTE, BATCH, "");
        reached(3, "n1", KvStage.ASK, BATCH, ASKED);
    }

    @Test
    void when_aBatchWaitsInAnUnlistedStage_then_pathAndCauseNameTheStageAndItsRange() {
        reached(4, "n2", NewStage.LOCK_TABLE, BATCH, RANGE);
        answer(3000, ASKED);
        OperationPath path = result(3003);

        assertThat(path.longest().words()).isEqualTo("waits in stage lock_table for main.kv/r7");
        assertThat(path.longest().nanos()).isEqualTo(2996 * MILLI);
        assertThat(causes(path))
                .containsExactly(new Cause(
                        Cause.Kind.STAGE,
                        4 * MILLI,
                        "requests on n2 waited in stage lock_table for main.kv/r7"));
    }

    @Test
    void when_theTargetIsNoRange_then_theStepsAfterTheWaitAreKept() {
        reached(4, "n2", NewStage.LOCK_TABLE, BATCH, new TxnId(3, 1, 9));
        answer(3000, ASKED);

        assertThat(words(result(3003)))
                .containsSequence(
                        "waits for an answer from n2",
                        "waits in stage lock_table for txn-3.1.9",
                        "is evaluated in main.kv/r7",
                        "on the way back to n1");
    }

    @Test
    void when_aStatementWaitsTwiceBetweenBatches_then_theLongerWaitIsTheCause() {
        answer(4, ASKED);
        reached(10, "n1", NewStage.SPLIT, STATEMENT, "");
        reached(100, "n1", NewStage.EXPORT, STATEMENT, new NodeId(3));
        OperationPath path = result(3000);

        assertThat(words(path))
                .containsSequence("waits in stage split", "waits in stage export for n3");
        assertThat(Cause.words(causes(path)))
                .isEqualTo("requests on n1 waited in stage export for n3");
    }

    @Test
    void when_aBatchWaitsAfterARefusalAndGoesToAnotherRange_then_bothAreInThePath() {
        Asked right = new Asked(new RangeId(8), new NodeId(2));
        reached(4, "n2", ReplicaStage.REFUSED, BATCH, RANGE);
        reached(5, "n1", KvStage.ANSWERED, BATCH, ASKED);
        reached(5, "n1", NewStage.SPLIT, BATCH, RANGE);
        reached(2000, "n1", KvStage.ASK, BATCH, right);
        answer(2001, right);

        assertThat(words(result(2004)))
                .containsSequence(
                        "waits in stage split for main.kv/r7",
                        "waits for an answer from n2",
                        "is evaluated in main.kv/r8");
    }

    @Test
    void when_theRequestIsOverOrNoClients_then_itsStageIsInNoPath() {
        answer(4, ASKED);
        reached(10, "n2", NewStage.LOCK_TABLE, BATCH, RANGE);
        reached(11, "n2", NewStage.EXPORT, "a job", RANGE);

        assertThat(result(3000).steps())
                .extracting(OperationPath.Step::part)
                .contains(OperationPath.Part.EVALUATE)
                .doesNotContain(OperationPath.Part.STAGE);
    }

    @Test
    void when_theRangeHadNoLeaseMeanwhile_then_theStageComesBeforeThatCause() {
        reached(4, "n2", ReplicaStage.EVALUATE, BATCH, RANGE);
        reached(5, "n2", NewStage.LOCK_TABLE, BATCH, RANGE);
        answer(3000, ASKED);
        Lane lease = new Lane(
                Lane.Kind.LEASE,
                "main.kv/r7",
                List.of(
                        new Lane.Segment("n2", "epoch", 0, 10 * MILLI),
                        new Lane.Segment("n2", "epoch", 2900 * MILLI, 9000 * MILLI)));

        assertThat(causes(result(3003), lease))
                .extracting(Cause::kind)
                .startsWith(Cause.Kind.STAGE, Cause.Kind.LEASE);
    }

    private void reached(long at, String host, Stage stage, Object request, Object target) {
        recorder.reached(at * MILLI, host, 0, false, stage, request, target);
    }

    private void answer(long at, Asked asked) {
        reached(at, "n2", ReplicaStage.EVALUATE, BATCH, asked.range());
        reached(at + 1, "n2", ReplicaStage.ANSWERED, BATCH, asked.range());
        reached(at + 2, "n1", KvStage.ANSWERED, BATCH, asked);
        reached(at + 2, "n1", KvStage.FINISHED, BATCH, "");
    }

    private OperationPath result(long at) {
        reached(at, "n1", SqlStage.RESULT, STATEMENT, "main");
        recorder.ended(
                CLIENT,
                new RawSample("kv", "write", 0, (at + 1) * MILLI, RawSample.Ending.OK),
                0,
                new OperationListener.Entry(1, 2, "", RangeUse.NONE));
        return recorder.slowest(range -> "main.kv/" + range).get(0);
    }

    private static List<String> words(OperationPath path) {
        return path.steps().stream().map(OperationPath.Step::words).toList();
    }

    private static List<Cause> causes(OperationPath path, Lane... lanes) {
        Troubles troubles = new Troubles(
                new RunFacts(Map.of()), new Losses(), List.of(), List.of(lanes), new Voters());
        return new Reasons(troubles, 9000 * MILLI).of(path);
    }
}
