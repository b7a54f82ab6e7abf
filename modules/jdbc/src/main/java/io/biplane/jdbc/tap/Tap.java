package io.biplane.jdbc.tap;

import io.biplane.jdbc.tap.ConnectionFault.Kind;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.pgwire.message.ClientStream.Frame;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Stands between the driver and one connection. Bytes pass unchanged, except at a fault.
 *
 * <p>To fail a commit, it changes the request so that the server rolls back, and turns the reply
 * into 40001 or 40003. The server thus releases the transaction's locks and intents as after a real
 * error. A first write is failed in the same way.
 */
public final class Tap {
    private static final SqlError INJECTED = SqlError.restart("injected by Chaos.failCommit")
            .hint("Run the whole transaction again.");

    private static final SqlError INJECTED_AT_WRITE =
            SqlError.restart("injected at the first write").hint(INJECTED.hint());

    private static final SqlError AMBIGUOUS = SqlError.of(
            SqlState.STATEMENT_COMPLETION_UNKNOWN, "result is ambiguous: injected at the commit");

    private static final String RESET = "Connection reset";

    private final Taps taps;
    private final ConnectionLog log;
    private final Wire wire;
    private final Exchange exchange;

    /** The server's messages, as the fault has left them, that the client has not read. */
    private final ServerStream edited = new ServerStream();

    /** The request whose reply a fault changes, until its ReadyForQuery. */
    private @Nullable Failing failing;

    private record Failing(ConnectionFault fault, Request.Ending ending) {}

    Tap(Taps taps, ConnectionLog log, Wire wire) {
        this.taps = taps;
        this.log = log;
        this.wire = wire;
        this.exchange = new Exchange(log);
    }

    /** Takes the client's bytes. */
    public void write(byte[] source, int offset, int length) throws IOException {
        byte[] bytes = Arrays.copyOfRange(source, offset, offset + length);
        Request request = exchange.sent(bytes).orElse(null);
        FirstWrites.Found first = exchange.firstWrite(length).orElse(null);
        ConnectionFault fault =
                first == null ? null : taps.takeAtFirstWrite(new Write(log, first.tables(), false));
        if (first != null && fault != null) {
            fault.setUnderWay(true);
            failing = new Failing(fault, Request.Ending.NONE);
            bytes = first.failing(bytes);
        } else if (request != null) {
            bytes = struck(request, bytes);
        }
        try {
            wire.write(bytes, 0, bytes.length);
        } catch (IOException broken) {
            exchange.interrupted(broken.getMessage());
            throw broken;
        }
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
        failing = new Failing(fault, request.ending());
        return commits ? bytes : request.failing(bytes);
    }

    /** Reads as {@link Wire#read} does. */
    public int read(byte[] target, int offset, int length) throws IOException {
        while (edited.isEmpty()) {
            boolean isEditing = failing != null;
            int count = readWire(target, offset, length);
            if (count < 0) {
                exchange.interrupted("closed by the server");
                return count;
            }
            for (Frame frame :
                    exchange.frames(Arrays.copyOfRange(target, offset, offset + count))) {
                if (isEditing) {
                    edit(frame);
                } else {
                    pass(frame);
                }
            }
            if (!isEditing) {
                return count;
            }
            if (failing == null) {
                edited.raw(exchange.partialReply());
            }
        }
        byte[] bytes = edited.take(length);
        System.arraycopy(bytes, 0, target, offset, bytes.length);
        return bytes.length;
    }

    private int readWire(byte[] target, int offset, int length) throws IOException {
        try {
            return wire.read(target, offset, length);
        } catch (IOException broken) {
            exchange.interrupted(broken.getMessage());
            throw broken;
        }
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
        SqlError error = now.ending() == Request.Ending.NONE
                ? INJECTED_AT_WRITE
                : now.fault().kind() == Kind.FAIL_COMMIT ? INJECTED : AMBIGUOUS;
        edited.report(ServerStream.Severity.ERROR, error);
        exchange.failed(new ServerError(error.code(), "injected", "", ""));
        strikeIfUnderWay(now.fault());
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
        edited.take(Integer.MAX_VALUE);
        wire.reset();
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
