package io.biplane.sqlserver.pgwire.message;

import io.biplane.sql.error.SqlError;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The bytes for a client that were not sent yet, as messages of the backend. A message is begun,
 * filled and ended. Source: PostgreSQL 15 manual §55.7 and §55.8.
 */
public final class ServerStream {
    /** More than this waits only if one message is longer. Our choice: as much as the window. */
    private static final int FULL_BYTES = 64 << 10;

    /** Our choice: it bounds what a client can make the server hold. */
    private static final int HELD_BYTES_MAX = 64 << 20;

    private long heldBytesMax;

    /** Where the bytes begin that are held back; negative if none are. */
    private int heldAt = -1;

    private ByteBuffer bytes = ByteBuffer.allocate(512);
    /** Where the message that is being written has its length. */
    private int lengthAt;

    /** Severities of {@link #report}. */
    public enum Severity {
        ERROR,
        /** An error after which the connection is closed. */
        FATAL,
        WARNING,
        NOTICE
    }

    /** Whether to wait until some of it was sent. */
    public boolean isFull() {
        return sendable() >= FULL_BYTES;
    }

    public boolean isEmpty() {
        return sendable() == 0;
    }

    private int sendable() {
        return isHolding() ? heldAt : bytes.position();
    }

    /** Holds back what follows, until {@link #release}, an error, or more than {@code bytesMax}. */
    public void hold(long bytesMax) {
        heldBytesMax = Math.min(bytesMax, HELD_BYTES_MAX);
        heldAt = bytes.position();
    }

    public boolean isHolding() {
        return heldAt >= 0;
    }

    public void release() {
        heldAt = -1;
    }

    /** How many bytes are held back. */
    public int heldCount() {
        return bytes.position() - heldAt;
    }

    /** Removes and returns the bytes that are held back; those that follow are held too. */
    public byte[] withdraw() {
        byte[] held = Arrays.copyOfRange(bytes.array(), heldAt, bytes.position());
        bytes.position(heldAt);
        return held;
    }

    /** Takes out the first bytes, at most {@code countMax}. */
    public byte[] take(int countMax) {
        int count = Math.min(countMax, sendable());
        byte[] taken = Arrays.copyOf(bytes.array(), count);
        bytes.flip().position(count);
        bytes.compact();
        heldAt -= isHolding() ? count : 0;
        if (bytes.position() == 0 && bytes.capacity() > 4 * FULL_BYTES) {
            bytes = ByteBuffer.allocate(512);
        }
        return taken;
    }

    private ByteBuffer room(int count) {
        if (bytes.remaining() < count) {
            int capacity = Integer.highestOneBit(bytes.position() + count) * 2;
            bytes = ByteBuffer.allocate(capacity).put(bytes.flip());
        }
        return bytes;
    }

    public ServerStream begin(char type) {
        u8(type);
        lengthAt = bytes.position();
        return i32(0);
    }

    public void end() {
        bytes.putInt(lengthAt, bytes.position() - lengthAt);
        if (isHolding() && heldCount() > heldBytesMax) {
            release();
        }
    }

    public ServerStream u8(int value) {
        room(Byte.BYTES).put((byte) value);
        return this;
    }

    public ServerStream i16(int value) {
        room(Short.BYTES).putShort((short) value);
        return this;
    }

    public ServerStream i32(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    public ServerStream raw(byte[] value) {
        room(value.length).put(value);
        return this;
    }

    /** Text and the zero byte behind it, which therefore it cannot have itself. */
    public ServerStream text(String value) {
        return raw(value.getBytes(StandardCharsets.UTF_8)).u8(0);
    }

    /** A message without content. */
    public void signal(char type) {
        begin(type).end();
    }

    /** A request for authentication, or word that it succeeded. */
    public void authentication(int kind, byte[] content) {
        begin('R').i32(kind).raw(content).end();
    }

    public void parameterStatus(String name, String value) {
        begin('S').text(name).text(value).end();
    }

    public void commandComplete(String tag) {
        begin('C').text(tag).end();
    }

    /** An error or a notice, with the fields that say something. */
    public void report(Severity severity, SqlError what) {
        boolean isError = severity == Severity.ERROR || severity == Severity.FATAL;
        begin(isError ? 'E' : 'N');
        field('S', severity.name());
        field('V', severity.name());
        field('C', what.code());
        field('M', what.message());
        field('D', what.detail());
        field('H', what.hint());
        field('P', what.position() == 0 ? "" : String.valueOf(what.position()));
        field('s', what.subject().schema());
        field('t', what.subject().table());
        field('c', what.subject().column());
        field('n', what.subject().constraint());
        // pgjdbc prepares again by itself only for PostgreSQL's routine. Source: cockroach#173374.
        field(
                'R',
                what.message().equals(SqlError.RESULT_TYPE_CHANGED.message())
                        ? "runExecBuilder"
                        : "");
        u8(0).end();
        if (isError) {
            release();
        }
    }

    private void field(char name, String value) {
        if (!value.isEmpty()) {
            u8(name).text(value);
        }
    }
}
