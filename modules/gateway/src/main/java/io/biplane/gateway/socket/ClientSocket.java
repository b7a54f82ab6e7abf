package io.biplane.gateway.socket;

import io.biplane.gateway.secret.PasswordFilter;
import io.biplane.gateway.tls.ClientChannel;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.port.PortProtocol;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * One client's socket, with the protocol's window on both sides: no more of its bytes are read than
 * the server may have untaken, and the server hears how many of its own are gone from here. The
 * sockets' thread only.
 */
final class ClientSocket {
    /**
     * Of what the client's system took, so much is told at once. Our choice: an eighth of the
     * window, so that it never closes for want of news, and a short answer costs no input.
     */
    private static final int NEWS_BYTES = PortProtocol.WINDOW_BYTES / 8;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final long number;
    private final SelectionKey key;
    private final ClientChannel client;
    private final Consumer<BorderInput> inputs;
    private final PasswordFilter filter;
    private final ArrayDeque<ByteBuffer> unwritten = new ArrayDeque<>();
    /** Of the client's bytes, those the server has not taken. */
    private int untakenCount;
    /** Of the server's bytes, those it does not know to be gone. */
    private int untoldCount;

    private End end = End.OPEN;

    /** How far it is with its end. */
    private enum End {
        OPEN,
        /** The server has closed; what it had sent is still to be written. */
        CLOSING,
        OVER
    }

    ClientSocket(
            long number,
            SelectionKey key,
            ClientChannel client,
            PasswordFilter filter,
            Consumer<BorderInput> inputs) {
        this.filter = filter;
        this.number = number;
        this.key = key;
        this.client = client;
        this.inputs = inputs;
    }

    long number() {
        return number;
    }

    boolean isOver() {
        return end == End.OVER;
    }

    private SocketChannel channel() {
        return (SocketChannel) key.channel();
    }

    /** Reads what there is, as far as the window lets. */
    void read(ByteBuffer buffer) {
        try {
            do {
                int count = filter.isDrained() ? fill(buffer) : 0;
                if (count < 0) {
                    hungUp();
                    return;
                }
                if (!filter.canProceed()) {
                    break;
                }
                byte[] content = filter.take(room());
                if (content.length > 0) {
                    untakenCount += content.length;
                    inputs.accept(new BorderInput.Received(number, Bytes.wrap(content)));
                }
            } while (hasMore());
            want();
        } catch (IOException reset) {
            hungUp();
        }
    }

    /** Reads once into the filter; the count of bytes, negative at the end of the stream. */
    private int fill(ByteBuffer buffer) throws IOException {
        buffer.clear().limit(Math.min(buffer.capacity(), room()));
        int count = client.read(buffer);
        if (count > 0) {
            byte[] content = new byte[count];
            buffer.flip().get(content);
            filter.add(content);
        }
        return count;
    }

    /** Whether there is something to read that the socket will not tell of. */
    boolean hasMore() {
        return end == End.OPEN
                && room() > 0
                && (filter.isDrained() ? client.hasMore() : filter.canProceed());
    }

    private int room() {
        return PortProtocol.WINDOW_BYTES - untakenCount;
    }

    /** Writes what waits, as far as the client's system takes it. */
    void write() {
        try {
            int count = 0;
            if (client.hasUnwritten()) {
                client.write(NOTHING);
            }
            while (!unwritten.isEmpty()) {
                ByteBuffer next = unwritten.peek();
                count += client.write(next);
                if (next.hasRemaining()) {
                    break;
                }
                unwritten.poll();
            }
            gone(count);
            if (end == End.CLOSING && isAllWritten()) {
                client.end();
                close();
            } else {
                want();
            }
        } catch (IOException reset) {
            hungUp();
        }
    }

    private boolean isAllWritten() {
        return unwritten.isEmpty() && !client.hasUnwritten();
    }

    private void gone(int count) {
        untoldCount += count;
        if (untoldCount >= NEWS_BYTES && end == End.OPEN) {
            inputs.accept(new BorderInput.Read(number, untoldCount));
            untoldCount = 0;
        }
    }

    /** What the simulation says. */
    void take(BorderOutput output) {
        if (output instanceof BorderOutput.Sent sent) {
            filter.onServerBytes(sent.bytes().array());
            unwritten.add(ByteBuffer.wrap(sent.bytes().array()));
            write();
        } else if (output instanceof BorderOutput.Taken taken) {
            untakenCount -= taken.count();
            want();
        } else if (output instanceof BorderOutput.Closed closed) {
            end(closed.isReset());
        }
    }

    private void end(boolean isReset) {
        if (!isReset) {
            end = End.CLOSING;
            write();
            return;
        }
        try {
            if (channel().supportedOptions().contains(StandardSocketOptions.SO_LINGER)) {
                // No time to linger: the system sends a reset in place of an orderly end.
                channel().setOption(StandardSocketOptions.SO_LINGER, 0);
            }
        } catch (IOException gone) {
            key.cancel();
        }
        close();
    }

    /** The client closed, or its system reset the connection. */
    private void hungUp() {
        if (end == End.OPEN) {
            inputs.accept(new BorderInput.HungUp(number));
        }
        close();
    }

    private void close() {
        end = End.OVER;
        try {
            channel().close();
        } catch (IOException gone) {
            key.cancel();
        }
    }

    /** Asks to be called when there is something to do. */
    private void want() {
        int reads = end == End.OPEN && room() > 0 && filter.isDrained() ? SelectionKey.OP_READ : 0;
        int writes = isAllWritten() ? 0 : SelectionKey.OP_WRITE;
        if (key.isValid()) {
            key.interestOps(reads | writes);
        }
    }
}
