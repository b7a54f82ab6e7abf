package io.biplane.explain.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.trace.Stage;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.sqlserver.session.StatementId;
import io.biplane.testbed.client.ClientStage;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** A client has left its session on n1, which goes on with the statement. */
class RequestsTest {
    private static final String CLIENT = "kv-1";
    private static final StatementId OLD = new StatementId(CLIENT, 1);
    private static final StatementId NEW = new StatementId(CLIENT, 2);

    private final Requests requests = new Requests((host, node) -> node.toString());

    private void reached(long at, Stage stage, String host, Object request, Object about) {
        requests.add(new StageReached(at, 0, stage, host, about), request);
    }

    private List<String> hostsFrom(long at) {
        return requests.marks(CLIENT, 100).stream()
                .filter(mark -> mark.atNanos() >= at)
                .map(StageReached::host)
                .toList();
    }

    private void oldSessionAsks(long at) {
        reached(at, SqlStage.COORDINATE, "n1", "question", OLD);
        reached(at, SqlStage.WAIT_FOR_DESCRIPTOR_LEASE, "n1", "question", new NodeId(3));
    }

    @BeforeEach
    void giveUp() {
        reached(0, ClientStage.SEND, "client", CLIENT, "n1");
        reached(1, SqlStage.EXECUTE, "n1", OLD, "main");
        reached(10, ClientStage.CONNECT, "client", CLIENT, "n1");
    }

    @Test
    void when_theClientConnects_then_itDoesNotWaitForTheOldSession() {
        oldSessionAsks(11);

        assertThat(hostsFrom(10)).containsExactly("client");
    }

    @Test
    void when_theNextStatementRuns_then_theOldOneIsNoPartOfIt() {
        reached(20, ClientStage.SEND, "client", CLIENT, "n2");
        reached(21, SqlStage.EXECUTE, "n2", NEW, "main");
        oldSessionAsks(22);
        reached(23, SqlStage.RESULT, "n1", OLD, "main");
        reached(24, SqlStage.RESULT, "n2", NEW, "main");

        assertThat(hostsFrom(20)).containsExactly("client", "n2", "n2");
    }
}
