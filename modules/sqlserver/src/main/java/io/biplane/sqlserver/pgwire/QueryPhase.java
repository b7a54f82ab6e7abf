package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.SessionState;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.FrontendDecoder;
import io.biplane.sqlserver.pgwire.message.FrontendMessage;

import java.util.List;
import java.util.Optional;

/** A client that is let in: takes its messages, one at a time. */
final class QueryPhase implements Conversation.Phase {
    private final ClientSession session;
    private final ExtendedQuery extended;

    QueryPhase(ClientSession session) {
        this.session = session;
        this.extended = new ExtendedQuery(session, this);
    }

    /**
     * An Execute begins only when it is known what follows: behind a Sync it is a transaction of
     * its own, which is run again after a conflict without the client's help. Nobody waits longer
     * for that, as answers may be held back until a Sync or a Flush anyway.
     */
    @Override
    public Optional<Promise<Conversation.Phase>> next() {
        boolean mayBeAlone = !extended.isBatch() && session.state() == SessionState.IDLE;
        if (mayBeAlone && session.input().endsWithExecute()) {
            return Optional.empty();
        }
        return session.input().next().map(this::take);
    }

    private Promise<Conversation.Phase> take(ClientStream.Frame frame) {
        boolean isSkipped = extended.isSkipping() && frame.type() != 'S' && frame.type() != 'X';
        if (isSkipped) {
            return Promise.ready(this);
        }
        FrontendMessage message;
        try {
            message = decode(frame);
        } catch (SqlException failure) {
            return FrontendDecoder.isExtendedQuery(frame.type())
                    ? extended.refuse(failure.error())
                    : fail(failure.error());
        }
        return switch (message) {
            case FrontendMessage.Part part -> extended.take(part);
            case FrontendMessage.Query(String sql) -> {
                session.portals().remove("");
                yield script(sql);
            }
            case FrontendMessage.FunctionCall _ ->
                fail(SqlError.unsupported(
                        "a function call by message", "Call the function by SELECT.", 0));
            case FrontendMessage.Terminate _ -> Promise.ready(Conversation.over());
            case FrontendMessage.Authentication _ ->
                throw new SqlException(
                        SqlState.PROTOCOL_VIOLATION, "invalid frontend message type " + (int) 'p');
            // What is left of a COPY that failed.
            case FrontendMessage.CopyData _,
                    FrontendMessage.CopyFail _,
                    FrontendMessage.CopyDone _ -> Promise.ready(this);
        };
    }

    private static FrontendMessage decode(ClientStream.Frame frame) {
        if (frame.isTooLong()) {
            throw new SqlException(
                    SqlState.PROGRAM_LIMIT_EXCEEDED,
                    "message is longer than the " + (ClientStream.MESSAGE_BYTES_MAX >> 20)
                            + " MiB that are read");
        }
        return FrontendDecoder.decode(frame.type(), frame.content());
    }

    private Promise<Conversation.Phase> script(String sql) {
        List<SqlScript.Piece> pieces = SqlScript.split(sql);
        if (pieces.isEmpty()) {
            session.output().signal('I');
            return extended.take(FrontendMessage.Sync.INSTANCE); // it ends a batch, as any query
        }
        return new ScriptPhase(session, pieces, extended.handOverBatch(), this).begin();
    }

    /** An error outside extended queries: nothing is skipped. */
    private Promise<Conversation.Phase> fail(SqlError error) {
        return session.call(new SessionCall.Fail(error)).map(reply -> {
            reply.result().error().ifPresent(session::error);
            session.ready();
            return this;
        });
    }
}
