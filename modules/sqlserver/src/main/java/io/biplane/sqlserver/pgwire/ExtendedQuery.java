package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.CopyStatement;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.protocol.CallReply;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.PreparedStatements;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.SessionState;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.pgwire.message.FrontendMessage;
import io.biplane.sqlserver.pgwire.message.FrontendMessage.Target;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Statements in parts: Parse, Bind, Describe, Execute, Close. What stands between two Syncs is one
 * transaction, unless it says otherwise; after an error all is skipped up to the next Sync. Source:
 * PostgreSQL 15 manual §55.2.3 and §55.2.4.
 */
final class ExtendedQuery implements CopyTransfer.Owner {
    private final ClientSession session;
    private final Conversation.Phase after;

    private boolean isSkipping;
    private boolean isInBatch;

    /** @param after takes the messages that follow */
    ExtendedQuery(ClientSession session, Conversation.Phase after) {
        this.session = session;
        this.after = after;
    }

    boolean isSkipping() {
        return isSkipping;
    }

    /** Whether a transaction ends with the next Sync. */
    @Override
    public boolean isBatch() {
        return isInBatch;
    }

    /** A simple query ends the transaction in place of a Sync; returns whether there is one. */
    boolean handOverBatch() {
        boolean wasInBatch = isInBatch;
        isInBatch = false;
        return wasInBatch;
    }

    Promise<Conversation.Phase> take(FrontendMessage.Part message) {
        try {
            return act(message);
        } catch (SqlException failure) {
            return refuse(failure.error());
        }
    }

    private Promise<Conversation.Phase> act(FrontendMessage.Part message) {
        return switch (message) {
            case FrontendMessage.Parse parse ->
                parse.name().isEmpty() ? parseUnnamed(parse) : parse(parse);
            case FrontendMessage.Bind bind -> bind(bind);
            case FrontendMessage.Describe describe -> describe(describe);
            case FrontendMessage.Execute execute -> execute(execute);
            case FrontendMessage.Close close -> close(close);
            case FrontendMessage.Sync _ -> sync();
            case FrontendMessage.Flush _ -> {
                session.output().release();
                yield goOn();
            }
        };
    }

    private Promise<Conversation.Phase> goOn() {
        return Promise.ready(after);
    }

    /** Tells of an error; the client's next messages are answers to what it does not know yet. */
    Promise<Conversation.Phase> refuse(SqlError error) {
        return session.call(new SessionCall.Fail(error)).flatMap(reply -> fail(error));
    }

    @Override
    public Promise<Conversation.Phase> fail(SqlError error) {
        session.error(error);
        isSkipping = true;
        return goOn();
    }

    /** Goes on with a call's reply if it succeeded. */
    private Promise<Conversation.Phase> call(SessionCall call, Next next) {
        return session.call(call).flatMap(reply -> {
            if (reply.result().error().isPresent()) {
                return fail(reply.result().error().get());
            }
            try {
                return next.onReply(reply);
            } catch (SqlException failure) {
                return refuse(failure.error());
            }
        });
    }

    /** What follows a call; may fail with what the client is told. */
    private interface Next {
        Promise<Conversation.Phase> onReply(CallReply reply);
    }

    /**
     * If it fails there is no unnamed statement any more: what follows must not run the one before.
     */
    private Promise<Conversation.Phase> parseUnnamed(FrontendMessage.Parse parse) {
        session.own().remove(parse.name());
        try {
            return parse(parse);
        } catch (SqlException failure) {
            return session.call(new SessionCall.Forget(parse.name()))
                    .flatMap(reply -> refuse(failure.error()));
        }
    }

    private Promise<Conversation.Phase> parse(FrontendMessage.Parse parse) {
        List<SqlScript.Piece> pieces = SqlScript.split(parse.sql());
        if (pieces.size() > 1) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "cannot insert multiple commands into a prepared statement");
        }
        Optional<CopyStatement> copy = pieces.stream().findFirst().flatMap(ScriptPhase::copy);
        if (pieces.isEmpty() || copy.isPresent()) {
            return parse.name().isEmpty()
                    ? parsedOwn(parse.name(), copy)
                    : call(
                            new SessionCall.Reserve(parse.name(), parse.sql()),
                            reply -> parsedOwn(parse.name(), copy));
        }
        List<SqlType> declared = ParameterDecoder.types(parse.parameterOids());
        return call(new SessionCall.Prepare(parse.name(), parse.sql(), declared), reply -> {
            session.retry().onParsed(parse.name());
            session.output().signal('1');
            return goOn();
        });
    }

    private Promise<Conversation.Phase> parsedOwn(String name, Optional<CopyStatement> copy) {
        session.own().put(name, copy);
        session.output().signal('1');
        return goOn();
    }

    private Promise<Conversation.Phase> bind(FrontendMessage.Bind bind) {
        if (!bind.portal().isEmpty() && session.portals().containsKey(bind.portal())) {
            throw new SqlException(
                    SqlState.DUPLICATE_CURSOR, "cursor \"" + bind.portal() + "\" already exists");
        }
        if (session.own().containsKey(bind.statement())) {
            ParameterDecoder.decode(bind, List.of(), session.style());
            return bound(bind.portal(), new Portal(session.own().get(bind.statement())));
        }
        return with(bind.statement(), statement -> {
            List<Object> values =
                    ParameterDecoder.decode(bind, statement.sentTypes(), session.style());
            RowEncoder encoder =
                    RowEncoder.of(statement.description().columns(), bind.resultFormats());
            return bound(bind.portal(), new Portal(statement, values, encoder));
        });
    }

    /** Goes on with the statement of that name if there is one that can run now. */
    private Promise<Conversation.Phase> with(
            String name, Function<PreparedStatements.Prepared, Promise<Conversation.Phase>> next) {
        Optional<PreparedStatements.Prepared> known = session.runnable(name);
        return known.isPresent()
                ? next.apply(known.get())
                : call(
                        new SessionCall.Find(name),
                        reply -> next.apply(reply.prepared().orElseThrow()));
    }

    private Promise<Conversation.Phase> bound(String name, Portal portal) {
        session.portals().put(name, portal);
        session.output().signal('2');
        return goOn();
    }

    private Portal portal(String name) {
        Portal portal = session.portals().get(name);
        if (portal == null) {
            throw new SqlException(
                    SqlState.INVALID_CURSOR_NAME, "portal \"" + name + "\" does not exist");
        }
        return portal;
    }

    private Promise<Conversation.Phase> describe(FrontendMessage.Describe describe) {
        if (describe.target() == Target.PORTAL && !session.portals().containsKey(describe.name())) {
            return call(new SessionCall.DescribeCursor(describe.name()), reply -> {
                describe(RowEncoder.text(reply.result().columns()));
                return goOn();
            });
        }
        if (describe.target() == Target.PORTAL) {
            describe(portal(describe.name()).encoder());
            return goOn();
        }
        if (session.own().containsKey(describe.name())) {
            describe(List.of(), List.of());
            return goOn();
        }
        return with(describe.name(), statement -> {
            describe(statement.sentTypes(), statement.description().columns());
            return goOn();
        });
    }

    private void describe(List<SqlType> parameters, List<ResultColumn> columns) {
        ServerStream output = session.output().begin('t').i16(parameters.size());
        parameters.forEach(type -> output.i32(type.kind().oid()));
        output.end();
        describe(RowEncoder.text(columns));
    }

    private void describe(RowEncoder encoder) {
        if (encoder.columns().isEmpty()) {
            session.output().signal('n');
        } else {
            encoder.writeDescription(session.output());
        }
    }

    private Promise<Conversation.Phase> execute(FrontendMessage.Execute execute) {
        Portal portal = portal(execute.portal());
        if (portal.isEmptyQuery()) {
            session.output().signal('I');
            return goOn();
        }
        if (portal.hasRun()) {
            if (!portal.hasRows()) {
                throw new SqlException(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "portal \"" + execute.portal() + "\" cannot be run");
            }
            refuseIfAborted();
            session.output().release();
            return send(portal, execute.rowsMax());
        }
        session.checkNoActivePortal(
                portal.copy().isPresent() ? "COPY" : portal.statement().sql());
        boolean isAlone = isInBatch
                || session.state() != SessionState.IDLE
                || session.input().beginsWithSync();
        if (isAlone) {
            return run(portal, execute.rowsMax());
        }
        return call(SessionCall.Batch.BEGIN, begun -> {
            isInBatch = true;
            return run(portal, execute.rowsMax());
        });
    }

    /** Rows that a portal still has are part of what has failed. */
    private void refuseIfAborted() {
        if (session.state() == SessionState.ABORTED) {
            throw new SqlException(
                    SqlState.IN_FAILED_TRANSACTION,
                    "current transaction is aborted, commands ignored until end of transaction"
                            + " block");
        }
    }

    private Promise<Conversation.Phase> run(Portal portal, int rowsMax) {
        if (portal.copy().isPresent()) {
            refuseIfAborted();
            portal.onResult(Portal.COPIED);
            session.output().release();
            return new CopyTransfer(session, portal.copy().get(), this).begin();
        }
        SessionCall call = new SessionCall.RunPrepared(portal.statement(), portal.values());
        Promise<StatementResult> ran =
                isInBatch ? session.retry().run(call) : session.call(call).map(CallReply::result);
        return ran.flatMap(result -> {
            if (result.error().isPresent()) {
                return fail(result.error().get());
            }
            if (session.retry().hold(call, result, any -> write(portal, any, rowsMax))) {
                return goOn();
            }
            portal.onResult(result);
            return send(portal, rowsMax);
        });
    }

    private void write(Portal portal, StatementResult result, int rowsMax) {
        portal.onResult(result);
        List<Row> rows = portal.take(rowsMax);
        session.write(portal.encoder(), rows);
        endRows(portal, rows.size());
    }

    private void endRows(Portal portal, int count) {
        if (!portal.isSuspended()) {
            session.output().commandComplete(portal.tag(count));
        } else {
            session.output().signal('s');
        }
    }

    @Override
    public Promise<Conversation.Phase> complete(String tag) {
        session.output().commandComplete(tag);
        return goOn();
    }

    private Promise<Conversation.Phase> send(Portal portal, int rowsMax) {
        List<Row> rows = portal.take(rowsMax);
        return session.send(portal.encoder(), rows, () -> {
            if (portal.isPartial() && (rowsMax <= 0 || rows.size() < rowsMax)) {
                return call(new SessionCall.More(portal.statement().sql()), reply -> {
                    portal.onResult(reply.result());
                    return send(portal, Math.max(0, rowsMax - rows.size()));
                });
            }
            endRows(portal, rows.size());
            return goOn();
        });
    }

    private Promise<Conversation.Phase> close(FrontendMessage.Close close) {
        if (close.target() == Target.PORTAL) {
            session.portals().remove(close.name());
            session.output().signal('3');
            return goOn();
        }
        session.own().remove(close.name());
        return call(new SessionCall.Forget(close.name()), reply -> {
            session.output().signal('3');
            return goOn();
        });
    }

    private Promise<Conversation.Phase> sync() {
        isSkipping = false;
        if (!isInBatch) {
            return ready();
        }
        isInBatch = false;
        return session.retry().run(SessionCall.Batch.END).flatMap(result -> {
            result.error().ifPresent(session::error);
            return ready();
        });
    }

    private Promise<Conversation.Phase> ready() {
        session.ready();
        return goOn();
    }
}
