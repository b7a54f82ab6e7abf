package io.biplane.sqlserver.pgwire.message;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * The bytes of a client that no message was made of yet. They may come cut anywhere. What cannot be
 * the length of a message fails with 08P01: nobody knows then where the next one begins.
 */
public final class ClientStream {
    /** Source: {@code MAX_STARTUP_PACKET_LENGTH} of PostgreSQL's pqcomm.h. */
    public static final int STARTUP_BYTES_MAX = 10_000;

    /**
     * The longest message that is read. Source: CockroachDB's default of
     * {@code sql.conn.max_read_buffer_message_size}.
     */
    public static final int MESSAGE_BYTES_MAX = 16 << 20;

    /** Source: PostgreSQL's {@code MaxAllocSize}: what is longer is no length. */
    private static final int LENGTH_MAX = (1 << 30) - 1;

    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    /** Between {@code position} and {@code limit} there is what waits. */
    private ByteBuffer waiting = ByteBuffer.allocate(256).limit(0);
    /** Bytes still to come of a message that is too long to be kept. */
    private int skipped;

    /**
     * A message as it came.
     *
     * @param isTooLong then there is no content
     */
    public record Frame(int type, byte[] content, boolean isTooLong) {}

    public void add(byte[] bytes) {
        int unwanted = Math.min(skipped, bytes.length);
        skipped -= unwanted;
        int more = bytes.length - unwanted;
        int count = waiting.remaining();
        if (waiting.capacity() - waiting.limit() < more) {
            int capacity = Math.max(256, Integer.highestOneBit(count + more) * 2);
            waiting = ByteBuffer.allocate(capacity).put(waiting).flip();
        }
        int end = waiting.limit();
        waiting.limit(end + more);
        waiting.put(end, bytes, unwanted, more);
    }

    /** The next packet of a client that has yet to begin, without its length. */
    public Optional<byte[]> nextStartup() {
        if (waiting.remaining() < Integer.BYTES) {
            return Optional.empty();
        }
        int length = waiting.getInt(waiting.position());
        if (length < 2 * Integer.BYTES || length > STARTUP_BYTES_MAX) {
            throw new SqlException(SqlState.PROTOCOL_VIOLATION, "invalid length of startup packet");
        }
        return waiting.remaining() < length
                ? Optional.empty()
                : Optional.of(take(Integer.BYTES, length));
    }

    /** Whether the bytes so far begin with these. */
    public boolean beginsWith(byte[] bytes) {
        int from = waiting.position();
        return waiting.remaining() >= bytes.length
                && Arrays.equals(
                        waiting.array(), from, from + bytes.length, bytes, 0, bytes.length);
    }

    /** The next message, if it is there as a whole. */
    public Optional<Frame> next() {
        if (isHeaderThere() && !FrontendDecoder.isType(nextType())) {
            throw new SqlException(
                    SqlState.PROTOCOL_VIOLATION, "invalid frontend message type " + nextType());
        }
        return nextOfAnyType();
    }

    /** A copy of the bytes that no message was made of yet. */
    public byte[] waiting() {
        return Arrays.copyOfRange(waiting.array(), waiting.position(), waiting.limit());
    }

    public int waitingCount() {
        return waiting.remaining();
    }

    /** Like {@link #next}, but also for a server's messages, which have the same framing. */
    public Optional<Frame> nextOfAnyType() {
        if (!isHeaderThere()) {
            return Optional.empty();
        }
        int type = nextType();
        int length = nextLength();
        if (length < Integer.BYTES || length > LENGTH_MAX) {
            throw new SqlException(SqlState.PROTOCOL_VIOLATION, "invalid message length");
        }
        if (length > MESSAGE_BYTES_MAX) {
            return Optional.of(skip(type, length));
        }
        return waiting.remaining() <= length
                ? Optional.empty()
                : Optional.of(new Frame(type, take(HEADER_BYTES, length + 1), false));
    }

    /** Whether an Execute is next and what follows it has not come yet. */
    public boolean endsWithExecute() {
        if (!isHeaderThere() || nextType() != 'E') {
            return false;
        }
        int length = nextLength();
        return length >= Integer.BYTES
                && length <= MESSAGE_BYTES_MAX
                && waiting.remaining() <= length + 1;
    }

    /** Whether a Sync is next. */
    public boolean beginsWithSync() {
        return waiting.hasRemaining() && nextType() == 'S';
    }

    private boolean isHeaderThere() {
        return waiting.remaining() >= HEADER_BYTES;
    }

    private int nextType() {
        return waiting.get(waiting.position()) & 0xFF;
    }

    private int nextLength() {
        return waiting.getInt(waiting.position() + 1);
    }

    /** The bytes from {@code from} up to {@code to}, which what waits begins behind. */
    private byte[] take(int from, int to) {
        int begin = waiting.position();
        byte[] taken = Arrays.copyOfRange(waiting.array(), begin + from, begin + to);
        waiting.position(begin + to);
        if (!waiting.hasRemaining() && waiting.capacity() > MESSAGE_BYTES_MAX >> 8) {
            waiting = ByteBuffer.allocate(256).limit(0);
        }
        return taken;
    }

    private Frame skip(int type, int length) {
        int here = Math.min(waiting.remaining(), length + 1);
        waiting.position(waiting.position() + here);
        skipped = length + 1 - here;
        return new Frame(type, new byte[0], true);
    }
}
