package io.biplane.sqlserver.session;

import io.biplane.sql.session.SessionState;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.change.ServerMeasurement;
import io.biplane.sqlserver.context.ServerView;

import org.jspecify.annotations.NullMarked;

/** Reports a session's transactions for the metrics, from its state after each statement. */
@NullMarked
final class TransactionMeter {
    private final ServerView server;

    private SessionState state = SessionState.IDLE;

    /** When the transaction's first statement began, by the monotonic clock. */
    private long begunAtNanos;

    TransactionMeter(ServerView server) {
        this.server = server;
    }

    void onBegin() {
        if (state == SessionState.IDLE && server.services().isMeasuring()) {
            begunAtNanos = server.services().monotonicNanos();
        }
    }

    /** @param isStatement false for a step of the wire protocol that runs nothing by itself */
    void onResult(boolean isStatement, StatementResult result, SessionState next) {
        if (!server.services().isMeasuring()) {
            return;
        }
        if (result.error().isPresent() && state != SessionState.ABORTED) {
            server.services().measured(new ServerMeasurement.TransactionAborted(server.name()));
        }
        if (isStatement || next != state) {
            enter(next);
        }
    }

    void onClosed() {
        if (state != SessionState.IDLE) {
            enter(SessionState.IDLE);
        }
    }

    private void enter(SessionState next) {
        boolean isOpen = next != SessionState.IDLE;
        if (isOpen == (state == SessionState.IDLE)) {
            server.services()
                    .measured(new ServerMeasurement.TransactionOpen(server.name(), isOpen));
        }
        if (!isOpen) {
            long tookNanos = server.services().monotonicNanos() - begunAtNanos;
            server.services()
                    .measured(new ServerMeasurement.TransactionEnded(server.name(), tookNanos));
        }
        state = next;
    }
}
