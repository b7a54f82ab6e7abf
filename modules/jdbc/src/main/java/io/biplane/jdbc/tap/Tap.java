package io.biplane.jdbc.tap;

import io.biplane.jdbc.tap.ConnectionFault.Kind;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.pgwire.message.ClientStream.Frame;
import io.biplane.sqlserver.pgwire.message.MessageBody;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.SocketException;
import java.util.Arrays;

/**
 * Stands between the driver and one connection. Bytes pass unchanged, except at a fault.
 *
 * <p>To fail a COMMIT, it sends ROLLBACK in its place and turns the reply into an error. The server
 * thus releases the transaction's locks and intents as it does after a real 40001.
 */
public final class Tap {
    private static final SqlError INJECTED = SqlError.restart("injected by Chaos.failCommit")
            .hint("Run the whole transaction again.");

    private static final String RESET = "Connection reset";

    private final Taps taps;
    private final ConnectionLog log;
    private final Wire wire;
    private final Exchange exchange;

    /** The server's messages, as the fault has left them, that the client has not read. */
    private final ServerStream edited = new ServerStream();

    /** The fault at the COMMIT that is under way. */
    private @Nullable ConnectionFault atCommit;

    Tap(Taps taps, ConnectionLog log, Wire wire) {
        this.taps = taps;
        this.log = log;
        this.wire = wire;
        this.exchange = new Exchange(log);
    }

    /** Takes the client's bytes. */
    public void write(byte[] source, int offset, int length) throws IOException {
        byte[] bytes = Arrays.copyOfRange(source, offset, offset + length);
        boolean wasBetweenStatements = exchange.isBetweenStatements();
        exchange.sent(bytes);
        if (wasBetweenStatements && exchange.continuesTransaction()) {
            int commitBytes = exchange.commitBytes();
            ConnectionFault fault = taps.takeDue(commitBytes > 0 && commitBytes <= length);
            if (fault != null && fault.kind() == Kind.DROP_CONNECTION) {
                throw reset(fault, "connection reset before the server got it");
            }
            atCommit = fault;
            if (fault != null && fault.kind() == Kind.FAIL_COMMIT) {
                bytes = withRollback(Arrays.copyOf(bytes, length - commitBytes));
                fault.strike(log);
            }
        }
        try {
            wire.write(bytes, 0, bytes.length);
        } catch (IOException broken) {
            exchange.interrupted(broken.getMessage());
            throw broken;
        }
    }

    /** A simple query may follow Parse and Bind, and is answered like an Execute and a Sync. */
    private static byte[] withRollback(byte[] before) {
        ServerStream request = new ServerStream().raw(before);
        request.begin('Q').text("ROLLBACK").end();
        return request.take(Integer.MAX_VALUE);
    }

    /** Reads as {@link Wire#read} does. */
    public int read(byte[] target, int offset, int length) throws IOException {
        while (edited.isEmpty()) {
            boolean isEditing = atCommit != null;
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
                    exchange.received(frame);
                }
            }
            if (!isEditing) {
                return count;
            }
            if (atCommit == null) {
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

    private void edit(Frame frame) throws SocketException {
        ConnectionFault fault = atCommit;
        if (fault != null && frame.type() == Exchange.COMMAND_COMPLETE) {
            if (fault.kind() == Kind.FAIL_COMMIT) {
                edited.report(ServerStream.Severity.ERROR, INJECTED);
                exchange.failed(INJECTED.code(), "injected");
                return;
            }
            if (!fault.isWithdrawn() && new MessageBody(frame.content()).text().equals("COMMIT")) {
                atCommit = null;
                throw reset(fault, "committed; connection reset before the reply");
            }
        }
        exchange.received(frame);
        edited.begin((char) frame.type()).raw(frame.content()).end();
        if (frame.type() == Exchange.READY_FOR_QUERY) {
            endCommit();
        }
    }

    /** A reply can be lost only if its COMMIT succeeds, so the fault waits for the next one. */
    private void endCommit() {
        if (atCommit != null && atCommit.kind() == Kind.LOSE_COMMIT_REPLY) {
            taps.arm(atCommit);
        }
        atCommit = null;
    }

    private SocketException reset(ConnectionFault fault, String result) {
        edited.take(Integer.MAX_VALUE);
        exchange.broke(result);
        wire.reset();
        taps.closed(log);
        fault.strike(log);
        return new SocketException(RESET);
    }

    /** The client has closed its socket. */
    public void close() {
        endCommit();
        taps.closed(log);
    }
}
