package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import java.util.Optional;

/**
 * One client's conversation with a node: bytes in, bytes out. Its owner hands in what the client
 * sent, calls {@link #advance} after each event, and takes what is to be sent.
 *
 * <pre>
 *   startup packets --> authentication --> queries <--> COPY --> over
 * </pre>
 *
 * <p>One message is treated after the other; while one waits for the node, or for the client to
 * read, those behind it wait, too.
 */
public final class Conversation {
    private final ClientStream input = new ClientStream();
    private final ServerStream output = new ServerStream();
    private Phase phase;
    private boolean isBusy;

    /** Why the session has ended; empty while it lasts. */
    private Optional<SqlError> sessionEnd = Optional.empty();

    /** What the conversation is about at the moment. */
    interface Phase {
        /**
         * Does the next thing; empty if that takes more of the client's bytes. The promise is the
         * phase after it. What fails here, by exception or promise, ends the conversation.
         */
        Optional<Promise<Phase>> next();

        /** The client wants no more of it. The session knows only of one statement at a time. */
        default void cancel() {}
    }

    /** The last phase. */
    private enum Over implements Phase {
        INSTANCE;

        @Override
        public Optional<Promise<Phase>> next() {
            return Optional.empty();
        }
    }

    /** @param node what the conversation is held for */
    public Conversation(NodePort node) {
        this.phase = new StartupPhase(new Streams(input, output), node);
    }

    /** Both directions. */
    record Streams(ClientStream input, ServerStream output) {}

    static Phase over() {
        return Over.INSTANCE;
    }

    /** The client's next bytes. */
    public void receive(byte[] bytes) {
        input.add(bytes);
    }

    /** Whether it goes on when the client says more. */
    public boolean isListening() {
        return !isBusy && !output.isFull() && !isOver();
    }

    /** Whether all is said; what is left is to be sent. */
    public boolean isOver() {
        return phase == Over.INSTANCE;
    }

    /** Goes on as far as it can. */
    public void advance() {
        while (isListening()) {
            Optional<Promise<Phase>> step;
            try {
                step = phase.next();
            } catch (SqlException failure) {
                step = Optional.of(Promise.failed(SqlError.from(failure.error())));
            }
            if (step.isEmpty()) {
                sessionEnd.ifPresent(this::end);
                return;
            }
            isBusy = true;
            step.get().onComplete(this::goOn);
        }
    }

    private void goOn(Promise.Outcome<Phase> outcome) {
        isBusy = false;
        if (isOver()) {
            return;
        }
        switch (outcome) {
            case Promise.Success<Phase>(Phase next) -> phase = next;
            case Promise.Failure<Phase>(var error) -> end(sessionEnd.orElse(SqlError.from(error)));
        }
    }

    /**
     * The client has asked to cancel: a COPY, or a query of several statements, goes no further.
     */
    public void cancel() {
        phase.cancel();
    }

    /** The server ends it and says why. */
    public void end(SqlError reason) {
        if (!isOver()) {
            output.report(ServerStream.Severity.FATAL, reason);
            phase = Over.INSTANCE;
        }
    }

    /**
     * The session is over. A result that it has handed out is still sent, however long; the client
     * is told why behind that.
     */
    public void onSessionEnd(String sqlState, String message) {
        SqlState state = SqlState.of(sqlState).orElse(SqlState.INTERNAL_ERROR);
        sessionEnd = Optional.of(SqlError.of(state, message));
        if (isBusy) {
            sessionEnd.ifPresent(this::end);
        }
    }

    /** Whether it had a session, and that is over. */
    public boolean hasLostSession() {
        return sessionEnd.isPresent();
    }

    /** The client is gone: nobody reads any more. */
    public void abandon() {
        phase = Over.INSTANCE;
    }

    /** Whether there is something to send. */
    public boolean hasOutput() {
        return !output.isEmpty();
    }

    /** The next bytes for the client, at most {@code countMax}. */
    public byte[] takeOutput(int countMax) {
        return output.take(countMax);
    }
}
