package io.biplane.testbed.tap;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.pgwire.message.ClientStream.Frame;
import io.biplane.sqlserver.pgwire.message.ServerStream;
import io.biplane.testbed.tap.ConnectionFault.Kind;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Stands between a client and one connection. Bytes may be cut anywhere, and pass unchanged except
 * at a fault. While a fault or an observer waits, a request is held back until it is whole.
 *
 * <p>To fail a commit, it changes the request so that the server rolls back, and turns the reply
 * into 40001 or 40003. The server thus releases the transaction's locks and intents as after a real
 * error. A first write is failed in the same way.
 */
public final class Tap {
    private static final SqlError INJECTED =
            SqlError.restart("injected by fail_commit").hint("Run the whole transaction again.");

    private static final SqlError INJECTED_AT_WRITE =
            SqlError.restart("injected at the first write").hint(INJECTED.hint());

    private static final SqlError AMBIGUOUS = SqlError.of(
            SqlState.STATEMENT_COMPLETION_UNKNOWN, "result is ambiguous: injected at the commit");

    private static final String RESET = "Connection reset";

    /** Of a request that is held back. Our choice: more than the statements of most tests. */
    private static final int HELD_BYTES_MAX = 1 << 20;

    private static final byte[] NOTHING = {};

    private final Taps taps;
    private final ConnectionLog log;
    private final Runnable reset;
    private final Exchange exchange;

    /** The client's bytes of a request that is not whole. */
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();

    /** The server's messages, as the fault has left them. */
    private final ServerStream edited = new ServerStream();

    /** The request whose reply a fault changes, until its ReadyForQuery. */
    private @Nullable Failing failing;

    /** How many bytes of the first {@link #edited} message the client already has. */
    private int passedBytes;

    private record Failing(ConnectionFault fault, Request.Ending ending) {}

    Tap(Taps taps, ConnectionLog log, Runnable reset) {
        this.taps = taps;
        this.log = log;
        this.reset = reset;
        this.exchange = new Exchange(log);
    }

    /**
     * Takes the client's bytes, and returns those for the server, which may be none.
     *
     * @throws SocketException if a fault has reset the connection
     */
    public byte[] fromClient(byte[] next) throws SocketException {
        exchange.sent(next, held.size() == 0);
        held.writeBytes(next);
        if (taps.isWatched() && exchange.awaitsMore() && held.size() < HELD_BYTES_MAX) {
            return NOTHING;
        }
        byte[] bytes = held.toByteArray();
        held.reset();
        FirstWrites.Found first = exchange.firstWrite(bytes.length).orElse(null);
        ConnectionFault fault =
                first == null ? null : taps.takeAtFirstWrite(new Write(log, first.tables(), false));
        if (first != null && fault != null) {
            fault.setUnderWay(true);
            beginFailing(fault, Request.Ending.NONE);
            return first.failing(bytes);
        }
        Request request = exchange.request().orElse(null);
        return request == null ? bytes : struck(request, bytes);
    }

    private void beginFailing(ConnectionFault fault, Request.Ending ending) {
        failing = new Failing(fault, ending);
        passedBytes = exchange.partialReply().length;
    }

    /** The bytes to send, after the fault that is due at a request has struck. */
    private byte[] struck(Request request, byte[] bytes) throws SocketException {
        ConnectionFault fault = taps.takeBefore(
                new Write(log, request.tables(), request.ending() != Request.Ending.NONE),
                request.canFail(bytes.length));
        if (fault == null) {
            return bytes;
        }
        if (fault.kind() == Kind.DROP_CONNECTION) {
            exchange.dropped();
            throw reset(fault);
        }
        if (fault.kind() == Kind.BEFORE_COMMIT) {
            fault.strike(log);
            return bytes;
        }
        boolean commits = fault.kind() == Kind.AMBIGUOUS_COMMIT;
        if (commits || request.ending() == Request.Ending.AUTO_COMMIT) {
            fault.setUnderWay(true);
        } else {
            fault.strike(log);
        }
        beginFailing(fault, request.ending());
        return commits ? bytes : request.failing(bytes);
    }

    /**
     * Takes the server's bytes, and returns those for the client, which may be none.
     *
     * @throws IOException if a fault has reset the connection, or cut its link for too long
     */
    public byte[] fromServer(byte[] bytes) throws IOException {
        boolean isEditing = failing != null;
        for (Frame frame : exchange.frames(bytes)) {
            if (isEditing) {
                edit(frame);
            } else {
                pass(frame);
            }
        }
        if (!isEditing) {
            return bytes;
        }
        if (failing == null) {
            edited.raw(exchange.partialReply());
        }
        passedBytes -= edited.take(passedBytes).length;
        return edited.take(Integer.MAX_VALUE);
    }

    /** A read or write has failed, or the server has closed the connection. */
    public void interrupted(@Nullable String reason) {
        exchange.interrupted(reason);
    }

    /** Returns whether the frame ends a request that has committed writes. */
    private boolean pass(Frame frame) throws IOException {
        List<String> tables = exchange.received(frame);
        if (tables.isEmpty()) {
            return false;
        }
        Write write = new Write(log, tables, true);
        ConnectionFault fault = taps.takeAfter(write);
        try {
            if (fault != null && fault.kind() == Kind.LOSE_COMMIT_REPLY) {
                exchange.lostReply("connection reset before the reply");
                throw reset(fault);
            }
        } finally {
            taps.committed(write);
        }
        if (fault != null) {
            // Last, since the listener may kill this thread.
            fault.strike(log);
            awaitLink();
        }
        return true;
    }

    private void awaitLink() throws IOException {
        try {
            taps.links().await(log);
        } catch (IOException broken) {
            exchange.lostReply("no reply: " + broken.getMessage());
            throw broken;
        }
    }

    private void edit(Frame frame) throws IOException {
        Failing now = failing;
        if (now == null) {
            pass(frame);
            forward(frame);
        } else if (now.fault().kind() == Kind.AMBIGUOUS_COMMIT) {
            hideCommit(frame, now);
        } else if (isInPlaceOfCommit(frame, now.ending())) {
            answerWithError(now);
        } else {
            pass(frame);
            forward(frame);
            if (now.fault().kind() == Kind.FAIL_COMMIT
                    && isError(frame, "\0C" + INJECTED.code() + "\0")) {
                // The server would have retried the unchanged request by itself.
                strikeIfUnderWay(now.fault());
            }
        }
        // A BEGIN that is sent with the first write may have a ReadyForQuery of its own.
        boolean awaitsMore =
                now != null && now.ending() == Request.Ending.NONE && !exchange.isAnswered();
        if (frame.type() == Exchange.READY_FOR_QUERY && !awaitsMore) {
            endFailing();
        }
    }

    private void forward(Frame frame) {
        edited.begin((char) frame.type()).raw(frame.content()).end();
    }

    private void answerWithError(Failing now) {
        // A statement that has changed no row loses nothing by its rollback.
        if (now.ending() == Request.Ending.AUTO_COMMIT && !exchange.hasWritten()) {
            return;
        }
        SqlError error = errorOf(now.fault().kind());
        edited.report(ServerStream.Severity.ERROR, error);
        exchange.failed(new ServerError(error.code(), "injected", "", ""));
        strikeIfUnderWay(now.fault());
    }

    /** The error with which a fault answers. */
    static SqlError errorOf(Kind kind) {
        return kind == Kind.FAIL_FIRST_WRITE
                ? INJECTED_AT_WRITE
                : kind == Kind.FAIL_COMMIT ? INJECTED : AMBIGUOUS;
    }

    /** Lets a commit succeed, and answers it with 40003. */
    private void hideCommit(Frame frame, Failing now) throws IOException {
        if (pass(frame)) {
            edited.report(ServerStream.Severity.ERROR, AMBIGUOUS);
            exchange.hidCommit("answered with " + AMBIGUOUS.code());
            now.fault().strike(log);
        }
        if (frame.type() != Exchange.COMMAND_COMPLETE
                || now.ending() == Request.Ending.AUTO_COMMIT) {
            forward(frame);
        }
    }

    private static boolean isInPlaceOfCommit(Frame frame, Request.Ending ending) {
        return ending == Request.Ending.COMMIT
                ? frame.type() == Exchange.COMMAND_COMPLETE
                : isError(frame, Request.MISSING);
    }

    private static boolean isError(Frame frame, String part) {
        return frame.type() == Exchange.ERROR
                && new String(frame.content(), StandardCharsets.UTF_8).contains(part);
    }

    private void strikeIfUnderWay(ConnectionFault fault) {
        if (fault.isUnderWay()) {
            fault.strike(log);
        }
    }

    /** If the request has failed by itself or written nothing, the fault waits for the next. */
    private void endFailing() {
        if (failing != null && failing.fault().isUnderWay()) {
            taps.putBack(failing.fault());
        }
        failing = null;
    }

    private SocketException reset(ConnectionFault fault) {
        reset.run();
        taps.closed(log);
        fault.strike(log);
        return new SocketException(RESET);
    }

    /** The client has closed its socket. */
    public void close() {
        endFailing();
        taps.closed(log);
    }
}
