package io.biplane.jdbc.tap;

import io.biplane.sql.error.SqlException;
import io.biplane.sqlserver.pgwire.message.CancelKey;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.ClientStream.Frame;
import io.biplane.sqlserver.pgwire.message.FrontendDecoder;
import io.biplane.sqlserver.pgwire.message.FrontendMessage;
import io.biplane.sqlserver.pgwire.message.MessageBody;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The protocol state of one connection. Matches the server's replies to the client's statements,
 * and logs both. Source: PostgreSQL 15 manual §55.2.
 */
final class Exchange {
    static final int COMMAND_COMPLETE = 'C';
    static final int READY_FOR_QUERY = 'Z';

    /** A message's type and length. */
    private static final int HEADER_BYTES = 5;

    /** A startup packet begins with this major version; requests for TLS or a cancel do not. */
    private static final int PROTOCOL_MAJOR = 3;

    private final ConnectionLog log;
    private final ClientStream requests = new ClientStream();
    private final ClientStream replies = new ClientStream();
    private final Map<String, StatementText> prepared = new TreeMap<>();
    private final Map<String, StatementText> portals = new TreeMap<>();
    private final Deque<Pending> pending = new ArrayDeque<>();

    private boolean hasStarted;

    /** Whether the client has sent something that the server rejects too. */
    private boolean isLost;

    /** Whether a transaction is open that has neither failed nor committed. */
    private boolean isInTransaction;

    private boolean isReleased;
    private @Nullable StatementText lastParsed;

    /** The size of the last Execute or Query, and of the messages after it. */
    private int tailBytes;

    /**
     * A request that awaits a reply.
     *
     * @param statement null for a Sync and for the login
     * @param endsBatch whether its last reply is ReadyForQuery
     */
    private record Pending(@Nullable LoggedStatement statement, boolean endsBatch) {}

    Exchange(ConnectionLog log) {
        this.log = log;
    }

    boolean isBetweenStatements() {
        return isInTransaction && pending.isEmpty() && !isLost;
    }

    /** Whether the statement under way is anything but a ROLLBACK. */
    boolean continuesTransaction() {
        LoggedStatement first = first();
        return first != null && !first.text().isRollback();
    }

    /**
     * If a COMMIT alone is under way, the size of its Query, or of its Execute and Sync; else 0.
     */
    int commitBytes() {
        LoggedStatement first = first();
        if (first == null || !first.text().isCommit()) {
            return 0;
        }
        boolean isAlone = pending.getFirst().endsBatch()
                ? pending.size() == 1
                : pending.size() == 2 && pending.getLast().statement() == null;
        return isAlone ? tailBytes : 0;
    }

    private @Nullable LoggedStatement first() {
        return pending.isEmpty() ? null : pending.getFirst().statement();
    }

    /** Takes the client's next bytes. */
    void sent(byte[] bytes) {
        if (isLost) {
            return;
        }
        requests.add(bytes);
        try {
            if (!hasStarted) {
                requests.nextStartup()
                        .filter(packet -> new MessageBody(packet).u16() == PROTOCOL_MAJOR)
                        .ifPresent(packet -> {
                            hasStarted = true;
                            pending.add(new Pending(null, true));
                        });
                return;
            }
            for (Optional<Frame> next = requests.next(); next.isPresent(); next = requests.next()) {
                sent(next.get());
            }
        } catch (SqlException malformed) {
            isLost = true;
        }
    }

    private void sent(Frame frame) {
        tailBytes += HEADER_BYTES + frame.content().length;
        FrontendMessage message;
        try {
            message = FrontendDecoder.decode(frame.type(), frame.content());
        } catch (SqlException rejectedByServerToo) {
            if (frame.type() == 'Q') {
                execute(StatementText.UNKNOWN, frame, true);
            }
            prepared.remove("");
            portals.remove("");
            return;
        }
        if (message instanceof FrontendMessage.Query query) {
            execute(StatementText.of(query.sql(), List.of()), frame, true);
        } else if (message instanceof FrontendMessage.Parse parse) {
            lastParsed = StatementText.of(parse.sql(), parse.parameterOids());
            prepared.put(parse.name(), lastParsed);
        } else if (message instanceof FrontendMessage.Bind bind) {
            portals.put(
                    bind.portal(),
                    prepared.getOrDefault(bind.statement(), StatementText.UNKNOWN)
                            .with(bind));
        } else if (message instanceof FrontendMessage.Execute execute) {
            execute(portals.getOrDefault(execute.portal(), StatementText.UNKNOWN), frame, false);
        } else if (message instanceof FrontendMessage.Close close) {
            (close.target() == FrontendMessage.Target.PORTAL ? portals : prepared)
                    .remove(close.name());
        } else if (message instanceof FrontendMessage.Sync) {
            pending.add(new Pending(null, true));
        }
    }

    private void execute(StatementText text, Frame frame, boolean endsBatch) {
        tailBytes = HEADER_BYTES + frame.content().length;
        lastParsed = null;
        pending.add(new Pending(log.add(text), endsBatch));
    }

    /** The messages that the server's next bytes complete, for {@link #received}. */
    List<Frame> frames(byte[] bytes) {
        List<Frame> frames = new ArrayList<>();
        if (hasStarted) {
            replies.add(bytes);
            for (Optional<Frame> next = replies.nextOfAnyType();
                    next.isPresent();
                    next = replies.nextOfAnyType()) {
                frames.add(next.get());
            }
        }
        return frames;
    }

    /** The server's bytes after the last of the {@link #frames}. */
    byte[] partialReply() {
        return replies.waiting();
    }

    void received(Frame frame) {
        if (frame.isTooLong()) {
            return;
        }
        MessageBody body = new MessageBody(frame.content());
        switch (frame.type()) {
            case COMMAND_COMPLETE -> completed(body.text());
            case 'I' -> completed("ok");
            case 's' -> completed("more rows follow");
            case 'E' -> failed(body);
            case 'K' -> log.connected(new CancelKey(body.i32(), 0).node());
            case READY_FOR_QUERY -> ready(body.u8());
            default -> {
                // Rows, descriptions and notices end no statement.
            }
        }
    }

    private void completed(String result) {
        LoggedStatement first = first();
        if (first != null) {
            log.end(first, result);
            isReleased |= first.text().releasesRestart() && result.equals("RELEASE");
            if (!pending.getFirst().endsBatch()) {
                pending.remove();
            }
        }
    }

    private void failed(MessageBody fields) {
        String code = "";
        String message = "";
        for (int name = fields.u8(); name != 0; name = fields.u8()) {
            String value = fields.text();
            code = name == 'C' ? value : code;
            message = name == 'M' ? value : message;
        }
        failed(code, message);
    }

    /** Logs an error, which may also be of a login, a Parse alone, or an idle connection. */
    void failed(String code, String message) {
        LoggedStatement statement = first();
        if (statement == null) {
            statement = log.add(
                    lastParsed == null || pending.isEmpty() ? StatementText.NONE : lastParsed);
        }
        log.end(statement, statement.text().error(code, message));
        List<LoggedStatement> batch = new ArrayList<>();
        while (!pending.isEmpty() && !pending.getFirst().endsBatch()) {
            batch.add(Objects.requireNonNull(pending.remove().statement()));
        }
        batch.remove(statement);
        log.skip(batch, statement);
    }

    private void ready(int status) {
        pending.poll();
        isReleased &= status != 'I';
        isInTransaction = status == 'T' && !isReleased;
        if (status == 'I' && pending.isEmpty()) {
            portals.clear();
            log.becameIdle();
        }
    }

    /** A read or write has failed. A reply may still come, as after a timeout. */
    void interrupted(@Nullable String reason) {
        LoggedStatement first = first();
        if (first != null && first.result().isEmpty()) {
            log.end(first, "no reply: " + reason);
        }
    }

    /** A fault has ended the connection. */
    void broke(String result) {
        completed(result);
        pending.clear();
        isLost = true;
    }
}
