package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.CopyStatement;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.protocol.CallReply;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.session.StatementResult;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * Runs the statements of a simple query. Several are one transaction, unless they say otherwise;
 * the first that fails is the last. Source: PostgreSQL 15 manual §55.2.2.1.
 */
final class ScriptPhase implements Conversation.Phase, CopyTransfer.Owner {
    private final ClientSession session;
    private final ArrayDeque<SqlScript.Piece> left;
    private final boolean isBatch;
    private final Conversation.Phase after;

    private boolean isCanceled;
    private String lastTag = "";
    private String running = "";

    /**
     * @param isInBatch whether the statements join a transaction of an extended query, and end it
     */
    ScriptPhase(
            ClientSession session,
            List<SqlScript.Piece> statements,
            boolean isInBatch,
            Conversation.Phase after) {
        this.session = session;
        this.left = new ArrayDeque<>(statements);
        this.isBatch = isInBatch || statements.size() > 1;
        this.after = after;
    }

    /** Nothing runs if one of several is no statement. */
    Promise<Conversation.Phase> begin() {
        if (!isBatch) {
            return Promise.ready(this);
        }
        return session.call(new SessionCall.Check(
                        left.stream().filter(piece -> !isCopy(piece)).toList()))
                .flatMap(checked -> checked.result().error().isPresent()
                        ? fail(checked.result().error().get())
                        : session.call(SessionCall.Batch.BEGIN).map(begun -> this));
    }

    @Override
    public void cancel() {
        isCanceled = true;
    }

    @Override
    public Optional<Promise<Conversation.Phase>> next() {
        if (isCanceled) {
            return Optional.of(refuse(SqlSession.CANCELED));
        }
        SqlScript.Piece statement = left.remove();
        running = statement.text();
        Optional<CopyStatement> copy;
        try {
            session.checkNoActivePortal(statement.text());
            copy = copy(statement);
        } catch (SqlException failure) {
            return Optional.of(refuse(failure.error().behind(statement.offset())));
        }
        if (copy.isPresent()) {
            session.output().release();
            return Optional.of(new CopyTransfer(session, copy.get(), this).begin());
        }
        SessionCall call = new SessionCall.Run(statement);
        if (!isBatch) {
            return Optional.of(session.call(call).flatMap(reply -> onResult(reply.result())));
        }
        boolean isLast = left.isEmpty();
        return Optional.of(session.retry().run(call).flatMap(result -> {
            if (result.isSuccess()
                    && session.retry().hold(call, result, any -> write(any, isLast))) {
                return isLast ? endBatch() : Promise.ready(this);
            }
            return onResult(result);
        }));
    }

    private void write(StatementResult result, boolean isLast) {
        if (!result.columns().isEmpty()) {
            RowEncoder encoder = RowEncoder.text(result.columns());
            encoder.writeDescription(session.output());
            session.write(encoder, result.rows());
        }
        if (isLast) {
            lastTag = result.commandTag();
        } else {
            session.output().commandComplete(result.commandTag());
        }
    }

    private Promise<Conversation.Phase> refuse(SqlError error) {
        return session.call(new SessionCall.Fail(error)).flatMap(reply -> fail(error));
    }

    /** COPY is the protocol's to carry out. */
    static Optional<CopyStatement> copy(SqlScript.Piece statement) {
        return isCopy(statement) ? CopyStatement.parse(statement.text()) : Optional.empty();
    }

    private static boolean isCopy(SqlScript.Piece statement) {
        return statement.text().stripLeading().regionMatches(true, 0, "copy", 0, "copy".length());
    }

    /** Whether the statements are one transaction, which ends with the last. */
    @Override
    public boolean isBatch() {
        return isBatch;
    }

    private Promise<Conversation.Phase> onResult(StatementResult result) {
        if (result.error().isPresent()) {
            return fail(result.error().get());
        }
        if (result.columns().isEmpty()) {
            return complete(result.commandTag());
        }
        RowEncoder encoder = RowEncoder.text(result.columns());
        encoder.writeDescription(session.output());
        return send(encoder, result);
    }

    private Promise<Conversation.Phase> send(RowEncoder encoder, StatementResult result) {
        return session.send(
                encoder,
                result.rows(),
                () -> result.isPartial()
                        ? session.call(new SessionCall.More(running))
                                .map(CallReply::result)
                                .flatMap(next -> next.error()
                                        .map(this::fail)
                                        .orElseGet(() -> send(encoder, next)))
                        : complete(result.commandTag()));
    }

    /** The last statement is complete when its transaction is. */
    @Override
    public Promise<Conversation.Phase> complete(String tag) {
        if (!left.isEmpty()) {
            session.output().commandComplete(tag);
            return Promise.ready(this);
        }
        if (!isBatch) {
            return end(tag);
        }
        lastTag = tag;
        return endBatch();
    }

    private Promise<Conversation.Phase> endBatch() {
        return session.retry().run(SessionCall.Batch.END).flatMap(ended -> {
            if (ended.error().isPresent()) {
                session.error(ended.error().get());
                session.ready();
                return Promise.ready(after);
            }
            return end(lastTag);
        });
    }

    private Promise<Conversation.Phase> end(String tag) {
        session.output().commandComplete(tag);
        session.ready();
        return Promise.ready(after);
    }

    @Override
    public Promise<Conversation.Phase> fail(SqlError error) {
        session.error(error);
        Promise<?> ended = isBatch ? session.call(SessionCall.Batch.END) : Promise.done();
        return ended.map(rolledBack -> {
            session.ready();
            return after;
        });
    }
}
