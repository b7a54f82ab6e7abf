package io.biplane.jdbc.socket;

import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.port.PortProtocol;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;
import io.biplane.testbed.tap.Tap;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;
import java.util.Queue;

/** A connected socket whose reads and writes block in virtual time. */
final class SimSocket extends Socket {
    /** Reads are reported in steps of this size, as a delayed TCP window update is. */
    private static final int WINDOW_UPDATE_BYTES = PortProtocol.WINDOW_BYTES / 8;

    /** The type of the message with which a client ends its session. */
    private static final byte TERMINATE = 'X';

    private final Sockets sockets;
    private final long number;
    private final @Nullable AppProcess process;
    private final Queue<ByteBuffer> received = new ArrayDeque<>();
    private final Tap tap;
    private final InputStream input = new Input();
    private final OutputStream output = new Output();

    /** What has passed the tap, and the client has not read. */
    private ByteBuffer tapped = ByteBuffer.allocate(0);

    /** Bytes that were written, and that the server has not taken. */
    private int inFlight;

    /** Bytes that were read, and of which the server does not know. */
    private int unreported;

    /** Whether the client has read since it last wrote, so that its next bytes begin a request. */
    private boolean isBetweenRequests;

    private int timeoutMillis;
    private boolean isClosedByPeer;
    private boolean isReset;
    private volatile boolean isClosed;

    SimSocket(Sockets sockets, long number, String port, @Nullable AppProcess process)
            throws SocketException {
        super((SocketImpl) null);
        this.process = process;
        this.sockets = sockets;
        this.number = number;
        this.tap = sockets.taps()
                .open(number, port, process == null ? null : process.instance(), this::reset);
    }

    /**
     * Takes the cluster's output, inside the simulation.
     *
     * @return whether a blocked read or write may continue
     */
    boolean receive(BorderOutput event) {
        if (event instanceof BorderOutput.Taken taken) {
            boolean wasFull = room() == 0;
            inFlight -= taken.count();
            return wasFull;
        }
        if (event instanceof BorderOutput.Sent sent) {
            received.add(ByteBuffer.wrap(sent.bytes().array()));
        } else if (event instanceof BorderOutput.Closed closed) {
            isClosedByPeer = true;
            isReset = closed.isReset();
        }
        return true;
    }

    /** Null unless it leaves from the machine of an instance. */
    @Nullable
    AppProcess process() {
        return process;
    }

    /** Closes it without a word to the server. */
    void abandon() {
        isClosed = true;
        tap.close();
    }

    void hangUp() {
        abandon();
        sockets.send(process, new BorderInput.HungUp(number));
    }

    private int room() {
        return PortProtocol.WINDOW_BYTES - inFlight;
    }

    private boolean isOver() {
        return isClosed || isClosedByPeer;
    }

    private int read(byte[] target, int offset, int length) throws IOException {
        if (!NetworkWaits.until(
                "a reply on connection " + number,
                () -> !received.isEmpty() || isOver(),
                NetworkWaits.timeout(timeoutMillis),
                this::close)) {
            throw new SocketTimeoutException("Read timed out");
        }
        sockets.checkCaller(process);
        ByteBuffer first = received.peek();
        if (isClosed || first == null && isReset) {
            throw new SocketException(isClosed ? "Socket closed" : "Connection reset");
        }
        if (first == null) {
            return -1;
        }
        int count = Math.min(length, first.remaining());
        first.get(target, offset, count);
        if (!first.hasRemaining()) {
            received.remove();
        }
        unreported += count;
        if (unreported >= WINDOW_UPDATE_BYTES) {
            sockets.send(process, new BorderInput.Read(number, unreported));
            unreported = 0;
        }
        sockets.answered();
        return count;
    }

    private void write(byte[] source) throws IOException {
        for (int next = 0; next < source.length; ) {
            NetworkWaits.until(
                    "room to write on connection " + number,
                    () -> room() > 0 || isOver(),
                    Waits.FOREVER,
                    this::close);
            sockets.checkCaller(process);
            if (isClosed || isReset) {
                throw new SocketException(isClosed ? "Socket closed" : "Broken pipe");
            }
            if (isClosedByPeer) {
                // As in TCP, the write succeeds, and the reader finds the server's last words.
                return;
            }
            int count = Math.min(source.length - next, room());
            sockets.send(
                    process,
                    new BorderInput.Received(
                            number, Bytes.wrap(Arrays.copyOfRange(source, next, next + count))));
            inFlight += count;
            next += count;
        }
    }

    @Override
    public void close() {
        if (!isClosed && sockets.isOwnThread()) {
            hangUp();
        }
    }

    @Override
    public InputStream getInputStream() {
        return input;
    }

    @Override
    public OutputStream getOutputStream() {
        return output;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    /**
     * Stays false after the run or the process, so that a later use reaches the message that
     * explains it.
     */
    @Override
    public boolean isClosed() {
        return isClosed && sockets.isOwnThread() && (process == null || process.isAlive());
    }

    @Override
    public void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public int getSoTimeout() {
        return timeoutMillis;
    }

    @Override
    public int getSendBufferSize() {
        return PortProtocol.WINDOW_BYTES;
    }

    @Override
    public int getReceiveBufferSize() {
        return PortProtocol.WINDOW_BYTES;
    }

    @Override
    public boolean getTcpNoDelay() {
        return true;
    }

    @Override
    public boolean getKeepAlive() {
        return false;
    }

    // These options have no effect in the simulation.

    @Override
    public void setSendBufferSize(int size) {}

    @Override
    public void setReceiveBufferSize(int size) {}

    @Override
    public void setTcpNoDelay(boolean on) {}

    @Override
    public void setKeepAlive(boolean on) {}

    @Override
    public String toString() {
        return "simulated connection " + number;
    }

    private void reset() {
        isClosedByPeer = true;
        isReset = true;
        received.clear();
        sockets.send(process, new BorderInput.HungUp(number));
    }

    private int readThroughTap(byte[] target, int offset, int length) throws IOException {
        while (!tapped.hasRemaining()) {
            int count;
            try {
                count = read(target, offset, length);
            } catch (IOException broken) {
                tap.interrupted(broken.getMessage());
                throw broken;
            }
            if (count < 0) {
                tap.interrupted("closed by the server");
                return count;
            }
            tapped = ByteBuffer.wrap(
                    tap.fromServer(Arrays.copyOfRange(target, offset, offset + count)));
        }
        int count = Math.min(length, tapped.remaining());
        tapped.get(target, offset, count);
        return count;
    }

    private void writeThroughTap(byte[] bytes) throws IOException {
        byte[] passed = tap.fromClient(bytes);
        try {
            write(passed);
        } catch (IOException broken) {
            tap.interrupted(broken.getMessage());
            throw broken;
        }
    }

    private final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, target.length);
            sockets.checkCaller(process);
            isBetweenRequests = true;
            return length == 0 ? 0 : readThroughTap(target, offset, length);
        }

        @Override
        public int available() throws IOException {
            sockets.checkCaller(process);
            return received.stream().mapToInt(ByteBuffer::remaining).sum();
        }

        @Override
        public void close() {
            SimSocket.this.close();
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, source.length);
            if (length > 0 && source[offset] == TERMINATE && Turns.current() == null) {
                // pgjdbc's cleaner closes a leaked connection whenever that is collected.
                return;
            }
            sockets.checkCaller(process);
            if (isBetweenRequests && length > 0 && source[offset] != TERMINATE) {
                isBetweenRequests = false;
                Objects.requireNonNull(Turns.current()).beforeStatement();
            }
            writeThroughTap(Arrays.copyOfRange(source, offset, offset + length));
        }

        @Override
        public void close() {
            SimSocket.this.close();
        }
    }
}
