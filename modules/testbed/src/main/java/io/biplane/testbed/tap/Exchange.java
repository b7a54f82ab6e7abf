package io.biplane.testbed.tap;

import io.biplane.sql.error.SqlException;
import io.biplane.sqlserver.pgwire.message.CancelKey;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.ClientStream.Frame;
import io.biplane.sqlserver.pgwire.message.FrontendDecoder;
import io.biplane.sqlserver.pgwire.message.FrontendMessage;
import io.biplane.sqlserver.pgwire.message.MessageBody;
import io.biplane.testbed.tap.LoggedStatement.State;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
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
    static final int ERROR = 'E';
    static final int READY_FOR_QUERY = 'Z';

    /** A startup packet begins with this major version; requests for TLS or a cancel do not. */
    private static final int PROTOCOL_MAJOR = 3;

    /** Parse, Bind, Describe, Execute and Close, whose replies may wait for a Sync or a Flush. */
    private static final String PARTS = "PBDEC";

    private final ConnectionLog log;
    private final ClientStream requests = new ClientStream();
    private final ClientStream replies = new ClientStream();
    private final Map<String, StatementText> prepared = new TreeMap<>();
    private final Map<String, StatementText> portals = new TreeMap<>();
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final TransactionWrites writes = new TransactionWrites();
    private final FirstWrites firstWrites = new FirstWrites();

    private boolean hasStarted;

    /** Whether the client has sent something that the server rejects too. */
    private boolean isLost;

    /** Of the last ReadyForQuery: I if idle, T in a transaction, E in a failed one. */
    private int status = 'I';

    /** Whether the client's last message has ended a request. */
    private boolean isRequestWhole;

    /** Whether the client's last bytes have a message after which it may wait for a reply. */
    private boolean mayAwaitReply;

    /** Whether they came in a transaction whose earlier statements had been answered. */
    private boolean continuesTransaction;

    /** The requests for encryption that have not had their answer, which is one byte. */
    private int negotiationCount;

    /** The statement that has completed last, until ReadyForQuery. */
    private @Nullable LoggedStatement last;

    /** The last statement of the last request, if that has committed writes. */
    private @Nullable LoggedStatement committing;

    /** How many statements of the first pending request have completed. */
    private int completedCount;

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

    /** Whether the open transaction, or the request that is being answered, has written. */
    boolean hasWritten() {
        return writes.hasWritten();
    }

    /** Whether each request has had its reply. */
    boolean isAnswered() {
        return pending.isEmpty();
    }

    /** The first write of an explicit transaction, if it is in the bytes that were sent last. */
    Optional<FirstWrites.Found> firstWrite(int length) {
        return firstWrites.take(length - requests.waitingCount()).filter(_ -> !isLost);
    }

    private @Nullable LoggedStatement first() {
        return pending.isEmpty() ? null : pending.getFirst().statement();
    }

    /**
     * Takes the client's next bytes.
     *
     * @param isFirst whether all earlier ones have gone to the server
     */
    void sent(byte[] bytes, boolean isFirst) {
        if (isFirst) {
            continuesTransaction = status == 'T' && pending.isEmpty();
            isRequestWhole = false;
            mayAwaitReply = false;
        }
        decode(bytes);
    }

    /** Whether the client is bound to send more before it waits for a reply. */
    boolean awaitsMore() {
        return hasStarted && !isLost && (!mayAwaitReply || requests.waitingCount() > 0);
    }

    /** The request that the client's last bytes begin or complete, if a fault may strike it. */
    Optional<Request> request() {
        boolean isAlone = isRequestWhole
                && requests.waitingCount() == 0
                && pending.stream().filter(Pending::endsBatch).limit(2).count() == 1;
        if (isLost || !continuesTransaction && !(isAlone && status == 'I')) {
            return Optional.empty();
        }
        List<Effect> effects = pending.stream()
                .map(Pending::statement)
                .filter(Objects::nonNull)
                .flatMap(statement -> statement.effects().stream())
                .toList();
        List<String> tables = writes.after(effects);
        if (tables.isEmpty() || effects.isEmpty() || effects.getFirst() == Effect.Plain.ROLLBACK) {
            return Optional.empty();
        }
        Request.Ending ending = isAlone ? ending(effects) : Request.Ending.NONE;
        return ending == Request.Ending.NONE && !continuesTransaction
                ? Optional.empty()
                : Optional.of(new Request(
                        ending, tables, tailBytes, pending.getLast().statement() != null));
    }

    private Request.Ending ending(List<Effect> effects) {
        boolean isCommit = effects.getLast() == Effect.Plain.COMMIT;
        if (isCommit || effects.getLast() instanceof Effect.Savepoint point && point.commits()) {
            return effects.size() > 1
                    ? Request.Ending.OTHER
                    : isCommit ? Request.Ending.COMMIT : Request.Ending.RELEASE;
        }
        if (status != 'I' || effects.contains(Effect.Plain.BEGIN)) {
            return Request.Ending.NONE;
        }
        return effects.stream()
                        .allMatch(one -> one == Effect.Plain.READ || one instanceof Effect.Change)
                ? Request.Ending.AUTO_COMMIT
                : Request.Ending.OTHER;
    }

    private void decode(byte[] bytes) {
        if (isLost) {
            return;
        }
        requests.add(bytes);
        try {
            while (!hasStarted) {
                Optional<byte[]> packet = requests.nextStartup();
                if (packet.isEmpty()) {
                    return;
                }
                hasStarted = new MessageBody(packet.get()).u16() == PROTOCOL_MAJOR;
                mayAwaitReply = true;
                if (hasStarted) {
                    pending.add(new Pending(null, true));
                } else {
                    negotiationCount++;
                }
            }
            for (Optional<Frame> next = requests.next(); next.isPresent(); next = requests.next()) {
                sent(next.get());
            }
        } catch (SqlException malformed) {
            isLost = true;
        }
    }

    private void sent(Frame frame) {
        isRequestWhole = frame.type() == 'Q' || frame.type() == 'S';
        mayAwaitReply |= PARTS.indexOf(frame.type()) < 0;
        tailBytes += Request.HEADER_BYTES + frame.content().length;
        firstWrites.passed(frame);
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
        tailBytes = Request.HEADER_BYTES + frame.content().length;
        lastParsed = null;
        LoggedStatement statement =
                log.add(text, text.effects().stream().map(writes::resolved).toList());
        firstWrites.sent(statement, frame);
        pending.add(new Pending(statement, endsBatch));
    }

    /** The messages that the server's next bytes complete, for {@link #received}. */
    List<Frame> frames(byte[] bytes) {
        List<Frame> frames = new ArrayList<>();
        int answers = Math.min(negotiationCount, bytes.length);
        negotiationCount -= answers;
        if (!hasStarted) {
            return frames;
        }
        replies.add(Arrays.copyOfRange(bytes, answers, bytes.length));
        try {
            for (Optional<Frame> next = replies.nextOfAnyType();
                    next.isPresent();
                    next = replies.nextOfAnyType()) {
                frames.add(next.get());
            }
        } catch (SqlException ofARefusedNegotiation) {
            isLost = true;
        }
        return frames;
    }

    /** The server's bytes after the last of the {@link #frames}. */
    byte[] partialReply() {
        return replies.waiting();
    }

    /**
     * Takes the server's next message.
     *
     * @return the tables to which a request that ends with this message has committed writes
     */
    List<String> received(Frame frame) {
        if (frame.isTooLong()) {
            return List.of();
        }
        MessageBody body = new MessageBody(frame.content());
        switch (frame.type()) {
            case COMMAND_COMPLETE -> completed(body.text());
            case 'I' -> completed("ok");
            case 's' -> completed("more rows follow");
            case ERROR -> failed(ServerError.of(body));
            case 'K' -> log.connected(new CancelKey(body.i32(), 0).node());
            case READY_FOR_QUERY -> {
                return ready(body.u8());
            }
            default -> {
                // Rows, descriptions and notices end no statement.
            }
        }
        return List.of();
    }

    private void completed(String tag) {
        LoggedStatement first = first();
        if (first != null) {
            log.end(first, State.SUCCEEDED, tag);
            last = first;
            List<Effect> effects = first.text().effects();
            if (completedCount < effects.size()) {
                writes.completed(effects.get(completedCount++), tag);
            }
            if (!pending.getFirst().endsBatch()) {
                pending.remove();
                completedCount = 0;
            }
        }
    }

    /** Logs an error, which may also be of a login, a Parse alone, or an idle connection. */
    void failed(ServerError error) {
        writes.failed();
        LoggedStatement statement = first();
        if (statement == null && !pending.isEmpty() && lastParsed == null) {
            // The commit at a Sync has failed.
            statement = last;
        }
        if (statement == null) {
            statement = log.add(
                    lastParsed == null || pending.isEmpty() ? StatementText.NONE : lastParsed,
                    List.of());
        }
        List<LoggedStatement> batch = new ArrayList<>();
        while (!pending.isEmpty() && !pending.getFirst().endsBatch()) {
            batch.add(Objects.requireNonNull(pending.remove().statement()));
        }
        batch.remove(statement);
        log.fail(statement, error, batch);
    }

    private List<String> ready(int next) {
        pending.poll();
        completedCount = 0;
        status = next;
        if (status == 'I' && pending.isEmpty()) {
            portals.clear();
            firstWrites.ended();
            log.becameIdle();
        }
        List<String> committed = writes.ready(status == 'I');
        committing = committed.isEmpty() ? null : last;
        if (committing != null) {
            committing.markCommitted();
        }
        last = null;
        return committed;
    }

    /** A read or write has failed. A reply may still come, as after a timeout. */
    void interrupted(@Nullable String reason) {
        LoggedStatement first = first();
        if (first != null && first.state() == State.PENDING) {
            log.end(first, State.UNANSWERED, "no reply: " + reason);
        }
    }

    /** A fault has ended the connection instead of sending a request. */
    void dropped() {
        broke(first(), "connection reset before the server got it");
    }

    /** A fault has ended the connection instead of passing on the reply to a commit. */
    void lostReply(String how) {
        broke(committing, "committed; " + how);
    }

    /** A fault has put an error in place of the reply to a commit. */
    void hidCommit(String how) {
        if (committing != null) {
            log.end(committing, State.UNANSWERED, "committed; " + how);
        }
    }

    private void broke(@Nullable LoggedStatement statement, String result) {
        if (statement != null) {
            log.end(statement, State.UNANSWERED, result);
        }
        pending.clear();
        isLost = true;
    }
}
