package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.parse.CopyFormat;
import io.biplane.sql.parse.CopyStatement;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.SessionState;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Carries out one COPY: to the client by the query it stands for, from the client by
 * {@link CopyInPhase}. Source: PostgreSQL 15 manual §55.2.6.
 */
final class CopyTransfer {
    private final ClientSession session;
    private final CopyStatement copy;
    private final Owner owner;

    /** What the COPY is part of. */
    interface Owner {
        /** Whether it is in a transaction that the owner ends. */
        boolean isBatch();

        Promise<Conversation.Phase> complete(String tag);

        /** Tells of an error that the session knows of. */
        Promise<Conversation.Phase> fail(SqlError error);
    }

    CopyTransfer(ClientSession session, CopyStatement copy, Owner owner) {
        this.session = session;
        this.copy = copy;
        this.owner = owner;
    }

    Promise<Conversation.Phase> begin() {
        return copy.isFrom() ? in() : out();
    }

    private Promise<Conversation.Phase> out() {
        return session.call(new SessionCall.Run(new SqlScript.Piece(copy.query(), 0)))
                .flatMap(reply -> {
                    StatementResult result = reply.result();
                    return result.error().isPresent()
                            ? owner.fail(result.error().get().at(0))
                            : send(result);
                });
    }

    private Promise<Conversation.Phase> send(StatementResult result) {
        describe('H', result.columns().size());
        if (copy.format().hasHeader()) {
            List<Optional<String>> names = new ArrayList<>();
            result.columns().forEach(column -> names.add(Optional.of(column.name())));
            data(names);
        }
        return Promise.ready(new RowsPhase(
                session.output(),
                result.rows().iterator(),
                row -> data(texts(result.columns(), row)),
                () -> {
                    session.output().signal('c');
                    return owner.complete("COPY " + result.rows().size());
                }));
    }

    /** Announces rows and their format. */
    private void describe(char type, int columnCount) {
        int format = copy.format().isBinary() ? 1 : 0;
        ServerStream output = session.output().begin(type).u8(format).i16(columnCount);
        for (int i = 0; i < columnCount; i++) {
            output.i16(format);
        }
        output.end();
    }

    private void data(List<Optional<String>> values) {
        CopyFormat format = copy.format();
        byte[] line = CopyWriter.line(values, format).getBytes(StandardCharsets.UTF_8);
        session.output().begin('d').raw(line).end();
    }

    private List<Optional<String>> texts(List<ResultColumn> columns, Row row) {
        List<Optional<String>> texts = new ArrayList<>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            Object value = row.value(i);
            texts.add(
                    value == Null.NULL
                            ? Optional.empty()
                            : Optional.of(
                                    columns.get(i).type().kind().format(value, session.style())));
        }
        return texts;
    }

    /** The query that reads the columns also says which they are. */
    private Promise<Conversation.Phase> in() {
        return session.call(new SessionCall.Prepare("", copy.query(), List.of()))
                .flatMap(reply -> {
                    if (reply.result().error().isPresent()) {
                        return owner.fail(reply.result().error().get().at(0));
                    }
                    List<ResultColumn> columns =
                            reply.prepared().orElseThrow().description().columns();
                    return isAtomic().flatMap(isAtomic -> receive(columns, isAtomic));
                });
    }

    /** Whether all rows are one transaction. */
    private Promise<Boolean> isAtomic() {
        if (session.state() != SessionState.IDLE) {
            return Promise.ready(true);
        }
        SqlScript.Piece question = new SqlScript.Piece("SHOW copy_from_atomic_enabled", 0);
        return session.call(new SessionCall.Run(question))
                .map(reply -> reply.result().rows().get(0).value(0).equals("on"));
    }

    private Promise<Conversation.Phase> receive(List<ResultColumn> columns, boolean isAtomic) {
        boolean isOwnBatch = !owner.isBatch() && session.state() == SessionState.IDLE;
        CopyRows rows = new CopyRows(session, copy.table(), columns);
        Promise<?> ready = isOwnBatch
                ? session.call(isAtomic ? SessionCall.Batch.BEGIN : SessionCall.Batch.BEGIN_APART)
                : Promise.done();
        return ready.map(begun -> {
            describe('G', columns.size());
            CopyDecoder decoder = copy.format().isBinary()
                    ? new BinaryCopyDecoder(columns, session.style())
                    : new CopyDecoder.Text(new CopyReader(copy.format()), rows);
            return new CopyInPhase(session, rows, decoder, owner);
        });
    }
}
