package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntBinaryOperator;

/**
 * An IP address with the length of its network's prefix, in bits. The JDK's parser does not serve:
 * it turns mapped IPv6 addresses into IPv4, and reads {@code 1.2.3} as {@code 1.2.0.3}.
 */
@NullMarked
public record Inet(Bytes address, int prefix) {
    static final int V4_BYTES = 4;
    static final int V6_BYTES = 16;
    private static final int GROUPS = 8;

    /** Fails with 22P02. */
    static Inet parse(String text) {
        String[] parts = text.split("/", 2);
        byte[] address = (parts[0].contains(":") ? v6(parts[0]) : v4(parts[0]))
                .orElseThrow(() -> DataErrors.invalidText("inet", text));
        int bits = address.length * Byte.SIZE;
        if (parts.length > 1 && !isNumber(parts[1], bits)) {
            throw DataErrors.invalidText("inet", text);
        }
        return new Inet(Bytes.wrap(address), parts.length > 1 ? Integer.parseInt(parts[1]) : bits);
    }

    private static boolean isNumber(String digits, int max) {
        return digits.matches("[0-9]{1,3}") && Integer.parseInt(digits) <= max;
    }

    private static Optional<byte[]> v4(String text) {
        String[] octets = text.split("\\.", V4_BYTES);
        byte[] bytes = new byte[V4_BYTES];
        for (int i = 0; i < V4_BYTES; i++) {
            if (i == octets.length || !isNumber(octets[i], 0xFF)) {
                return Optional.empty();
            }
            bytes[i] = (byte) Integer.parseInt(octets[i]);
        }
        return Optional.of(bytes);
    }

    /** Source: RFC 4291 §2.2. */
    private static Optional<byte[]> v6(String text) {
        int tail = text.lastIndexOf(':') + 1;
        Optional<byte[]> dotted = v4(text.substring(tail));
        String[] halves =
                (dotted.isPresent() ? text.substring(0, tail) + "0:0" : text).split("::", 2);
        List<String> groups = new ArrayList<>(groups(halves[0]));
        if (halves.length > 1) {
            List<String> rest = groups(halves[1]);
            groups.addAll(
                    Collections.nCopies(Math.max(1, GROUPS - groups.size() - rest.size()), "0"));
            groups.addAll(rest);
        }
        if (groups.size() != GROUPS
                || !groups.stream().allMatch(group -> group.matches("[0-9a-fA-F]{1,4}"))) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.allocate(V6_BYTES);
        groups.forEach(group -> bytes.putShort((short) Integer.parseInt(group, 16)));
        dotted.ifPresent(octets -> bytes.put(V6_BYTES - V4_BYTES, octets));
        return Optional.of(bytes.array());
    }

    private static List<String> groups(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(":", GROUPS + 1));
    }

    public int bits() {
        return address.array().length * Byte.SIZE;
    }

    /** Whether its network contains or equals that of {@code other}. */
    public boolean contains(Inet other) {
        return bits() == other.bits()
                && prefix <= other.prefix
                && new BigInteger(1, address.array())
                                .xor(new BigInteger(1, other.address.array()))
                                .bitLength()
                        <= bits() - prefix;
    }

    /** The address whose bits of the network, or else those of the host, are set. */
    public Inet mask(boolean isOfNetwork) {
        byte[] bytes = new byte[address.array().length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (isOfNetwork ? ~hostBits(i) : hostBits(i));
        }
        return new Inet(Bytes.wrap(bytes), bits());
    }

    public Inet broadcast() {
        byte[] bytes = address.array().clone();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (bytes[i] | hostBits(i));
        }
        return new Inet(Bytes.wrap(bytes), prefix);
    }

    /** Combines the addresses byte by byte, and has the longer prefix. Fails with 22023. */
    Inet bitwise(Inet other, IntBinaryOperator operator) {
        if (bits() != other.bits()) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "cannot combine inet values of different sizes");
        }
        byte[] bytes = address.array().clone();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) operator.applyAsInt(bytes[i], other.address.array()[i]);
        }
        return new Inet(Bytes.wrap(bytes), Math.max(prefix, other.prefix));
    }

    private int hostBits(int index) {
        return 0xFF >> Math.clamp(prefix - (long) index * Byte.SIZE, 0, Byte.SIZE);
    }

    /** Fails with 22023. */
    public Inet withPrefix(long length) {
        if (length < 0 || length > bits()) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "invalid mask length: " + length);
        }
        return new Inet(address, (int) length);
    }

    /** The address alone. Source: RFC 5952. */
    public String host() {
        byte[] bytes = address.array();
        StringJoiner dotted = new StringJoiner(".");
        for (int i = bytes.length - V4_BYTES; i < bytes.length; i++) {
            dotted.add(String.valueOf(bytes[i] & 0xFF));
        }
        if (bytes.length == V4_BYTES) {
            return dotted.toString();
        }
        StringJoiner groups = new StringJoiner(":", ":", ":");
        for (int i = 0; i < V6_BYTES; i += 2) {
            groups.add(Integer.toHexString(ByteBuffer.wrap(bytes).getChar(i)));
        }
        String all = groups.toString();
        if (all.startsWith(":0:0:0:0:0:ffff:")) {
            return "::ffff:" + dotted;
        }
        for (int zeros = GROUPS; zeros > 1; zeros--) {
            String run = ":" + "0:".repeat(zeros);
            if (all.contains(run)) {
                return all.replaceFirst(run, "::").replaceAll("^:(?!:)|(?<!:):$", "");
            }
        }
        return all.substring(1, all.length() - 1);
    }

    @Override
    public String toString() {
        return prefix == bits() ? host() : host() + "/" + prefix;
    }
}
