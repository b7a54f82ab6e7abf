package io.biplane.gateway.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.biplane.sql.parse.Secrets;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.StartupPacket;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Replaces the passwords in one client's byte stream by their verifiers. Query and Parse messages
 * are held until they are complete; all other bytes pass as they arrive. One thread.
 *
 * <p>The first statement waits until the server has accepted the login. Otherwise anybody who
 * reaches the port could occupy the thread with hashing.
 *
 * <p>Source of the framing: PostgreSQL 15 manual §55.2.1 and §55.7.
 */
public final class PasswordFilter {
    private static final int STARTUP_HEADER_BYTES = 2 * Integer.BYTES;
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    /** Never valid in UTF-8. */
    private static final int INVALID_BYTE = 0xFF;

    private final StandIns standIns;
    private final LoginWatch login = new LoginWatch();

    /** The header being read. While a body is read, it still has that message's type at index 0. */
    private final ByteBuffer header = ByteBuffer.allocate(STARTUP_HEADER_BYTES);

    /** Added and not yet filtered. */
    private ByteBuffer input = ByteBuffer.allocate(0);

    /** Filtered and not yet taken. */
    private ByteBuffer output = ByteBuffer.allocate(0);

    /** The body so far of a Query or Parse. */
    private ByteArrayOutputStream held = new ByteArrayOutputStream(0);

    /** Whether the next packet has no type byte. */
    private boolean isStartup = true;

    /** Whether a Parse since the last Sync had a placeholder for a password. */
    private boolean hasPasswordParameter;

    private Treatment treatment = Treatment.PASS;

    /** Bytes missing from the current body; 0 while a header is read. */
    private long bodyLeft;

    /** What happens to a message's body. */
    private enum Treatment {
        PASS,
        HOLD,
        /** Replaced by zeros: it may hold a password, and the server discards it anyway. */
        BLANK
    }

    public PasswordFilter(StandIns standIns) {
        this.standIns = standIns;
    }

    /** Whether all that was added has been taken or is held, so that more may be added. */
    public boolean isDrained() {
        return !input.hasRemaining() && !output.hasRemaining();
    }

    /** Whether {@link #take} makes progress without more bytes from either side. */
    public boolean canProceed() {
        return output.hasRemaining() || canFilter();
    }

    /** Adds the client's next bytes, cut anywhere. Only when {@link #isDrained}. */
    public void add(byte[] bytes) {
        input = ByteBuffer.wrap(bytes);
    }

    /** Notes the server's next bytes. */
    public void onServerBytes(byte[] bytes) {
        login.onServerBytes(bytes);
    }

    /** The next bytes for the server: at most {@code countMax}, and possibly none. */
    public byte[] take(int countMax) {
        if (!output.hasRemaining()) {
            ByteArrayOutputStream filtered = new ByteArrayOutputStream(input.remaining());
            while (canFilter()) {
                if (bodyLeft > 0) {
                    onBody(filtered);
                } else if (isStartup) {
                    onStartupByte(filtered);
                } else {
                    onHeaderByte(filtered);
                }
            }
            output = ByteBuffer.wrap(filtered.toByteArray());
        }
        byte[] taken = new byte[Math.min(countMax, output.remaining())];
        output.get(taken);
        return taken;
    }

    private boolean canFilter() {
        if (!input.hasRemaining()) {
            return false;
        }
        boolean isAtMessage = !isStartup && bodyLeft == 0 && header.position() == 0;
        return login.isLoggedIn() || !isAtMessage || !hasSql(input.get(input.position()));
    }

    private static boolean hasSql(byte type) {
        return type == 'Q' || type == 'P';
    }

    private void onStartupByte(ByteArrayOutputStream filtered) {
        byte next = input.get();
        filtered.write(next);
        if (header.put(next).position() < STARTUP_HEADER_BYTES) {
            return;
        }
        int length = header.getInt(0);
        int code = header.getInt(Integer.BYTES);
        header.clear();
        isStartup = code == StartupPacket.SSL_CODE || code == StartupPacket.GSSAPI_CODE;
        // After an invalid length there are no more messages; the server closes the connection.
        boolean isValid =
                length >= STARTUP_HEADER_BYTES && length <= ClientStream.STARTUP_BYTES_MAX;
        bodyLeft = isValid ? length - STARTUP_HEADER_BYTES : Long.MAX_VALUE;
    }

    private void onHeaderByte(ByteArrayOutputStream filtered) {
        if (header.put(input.get()).position() < HEADER_BYTES) {
            return;
        }
        byte type = header.get(0);
        int length = header.getInt(1);
        header.clear();
        hasPasswordParameter &= type != 'S';
        boolean isValid = length >= Integer.BYTES;
        bodyLeft = isValid ? length - Integer.BYTES : Long.MAX_VALUE;
        if (hasSql(type) && isValid && bodyLeft > 0 && length <= ClientStream.MESSAGE_BYTES_MAX) {
            treatment = Treatment.HOLD;
            return;
        }
        boolean isDiscarded = !isValid || hasSql(type) || (type == 'B' && hasPasswordParameter);
        treatment = isDiscarded ? Treatment.BLANK : Treatment.PASS;
        filtered.write(header.array(), 0, HEADER_BYTES);
    }

    private void onBody(ByteArrayOutputStream filtered) {
        int count = (int) Math.min(bodyLeft, input.remaining());
        byte[] bytes = new byte[count];
        input.get(bytes);
        bodyLeft -= count;
        if (treatment != Treatment.HOLD) {
            filtered.writeBytes(treatment == Treatment.PASS ? bytes : new byte[count]);
            return;
        }
        held.writeBytes(bytes);
        if (bodyLeft == 0) {
            byte type = header.get(0);
            byte[] body = withoutPasswords(type, held.toByteArray());
            held = new ByteArrayOutputStream(0);
            filtered.writeBytes(ByteBuffer.allocate(HEADER_BYTES)
                    .put(type)
                    .putInt(Integer.BYTES + body.length)
                    .array());
            filtered.writeBytes(body);
        }
    }

    /** In a Parse, the SQL follows the statement's name. */
    private byte[] withoutPasswords(byte type, byte[] body) {
        int from = type == 'P' ? Math.min(endOfText(body, 0) + 1, body.length) : 0;
        int to = endOfText(body, from);
        String sql = new String(body, from, to - from, UTF_8);
        Secrets.Replaced replaced = Passwords.replaceInSql(sql, standIns);
        hasPasswordParameter |= type == 'P' && replaced.hasParameter();
        if (replaced.sql().equals(sql)) {
            return body;
        }
        ByteArrayOutputStream changed = new ByteArrayOutputStream();
        changed.write(body, 0, from);
        changed.writeBytes(replaced.sql().getBytes(UTF_8));
        if (!Arrays.equals(sql.getBytes(UTF_8), Arrays.copyOfRange(body, from, to))) {
            // The server must still reject invalid UTF-8, or it would store another password.
            changed.write(INVALID_BYTE);
        }
        changed.write(body, to, body.length - to);
        return changed.toByteArray();
    }

    private static int endOfText(byte[] body, int from) {
        int end = from;
        while (end < body.length && body[end] != 0) {
            end++;
        }
        return end;
    }
}
