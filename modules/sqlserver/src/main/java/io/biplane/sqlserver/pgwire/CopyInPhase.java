package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.SqlSession;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.FrontendDecoder;
import io.biplane.sqlserver.pgwire.message.FrontendMessage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes a client's rows until it says that these are all. */
final class CopyInPhase implements Conversation.Phase {
    private final ClientSession session;
    private final CopyRows rows;
    private final CopyDecoder reader;
    private final CopyTransfer.Owner owner;
    private final List<List<Object>> waiting = new ArrayList<>();

    private boolean isCanceled;

    CopyInPhase(
            ClientSession session, CopyRows rows, CopyDecoder reader, CopyTransfer.Owner owner) {
        this.session = session;
        this.rows = rows;
        this.reader = reader;
        this.owner = owner;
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
        return session.input().next().map(frame -> {
            try {
                return take(frame);
            } catch (SqlException failure) {
                return refuse(failure.error());
            }
        });
    }

    private Promise<Conversation.Phase> refuse(SqlError error) {
        return session.call(new SessionCall.Fail(error)).flatMap(reply -> fail(error));
    }

    private Promise<Conversation.Phase> take(ClientStream.Frame frame) {
        return switch (FrontendDecoder.decode(frame.type(), frame.content())) {
            case FrontendMessage.CopyData(byte[] bytes)
            when !frame.isTooLong() -> {
                reader.read(bytes, waiting::add);
                yield write(false);
            }
            case FrontendMessage.CopyDone _ -> {
                reader.end(waiting::add);
                yield write(true);
            }
            case FrontendMessage.CopyFail(String reason) -> throw CopyRows.canceled(reason);
            case FrontendMessage.Flush _, FrontendMessage.Sync _ -> Promise.ready(this);
            case FrontendMessage.Terminate _ -> Promise.ready(Conversation.over());
            case FrontendMessage.Part _,
                    FrontendMessage.CopyData _,
                    FrontendMessage.Query _,
                    FrontendMessage.Authentication _,
                    FrontendMessage.FunctionCall _ ->
                throw new SqlException(
                        SqlState.PROTOCOL_VIOLATION,
                        String.format(
                                "unexpected message type 0x%02X during COPY from stdin",
                                frame.type()));
        };
    }

    /** Writes what makes whole statements, at the end all. */
    private Promise<Conversation.Phase> write(boolean isEnd) {
        int size = rows.rowsPerStatement();
        if (waiting.size() < size && !isEnd) {
            return Promise.ready(this);
        }
        List<List<Object>> next =
                new ArrayList<>(waiting.subList(0, Math.min(size, waiting.size())));
        waiting.subList(0, next.size()).clear();
        return rows.insert(next).flatMap(error -> {
            if (error.isPresent()) {
                return fail(error.get().at(0));
            }
            return waiting.isEmpty() && isEnd ? end() : write(isEnd);
        });
    }

    private Promise<Conversation.Phase> end() {
        if (owner.isBatch()) {
            return owner.complete("COPY " + rows.count());
        }
        return session.call(SessionCall.Batch.END)
                .flatMap(reply -> reply.result()
                        .error()
                        .map(this::fail)
                        .orElseGet(() -> owner.complete("COPY " + rows.count())));
    }

    private Promise<Conversation.Phase> fail(SqlError error) {
        return owner.isBatch()
                ? owner.fail(error)
                : session.call(SessionCall.Batch.END).flatMap(reply -> owner.fail(error));
    }
}
