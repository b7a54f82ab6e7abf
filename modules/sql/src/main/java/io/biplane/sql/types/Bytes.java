package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;

import java.util.Arrays;
import java.util.Locale;

/** An immutable byte string: the Java value of BYTES. Ordered by unsigned bytes. */
public final class Bytes implements Comparable<Bytes>, Datums.Sized {
    private final byte[] value;

    private Bytes(byte[] value) {
        this.value = value;
    }

    @Override
    public long heldBytes() {
        return 32 + value.length;
    }

    /** Over {@code value}, which the caller must not change afterwards. */
    public static Bytes wrap(byte[] value) {
        return new Bytes(value);
    }

    /** Bytes of an even number of hexadecimal digits; fails with 22P02. */
    public static Bytes fromHex(String digits) {
        if (digits.length() % 2 != 0 || !digits.matches("[0-9a-fA-F]*")) {
            throw DataErrors.invalidText("bytes", "\\x" + digits);
        }
        byte[] bytes = new byte[digits.length() / 2];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) Integer.parseInt(digits.substring(2 * i, 2 * i + 2), 16);
        }
        return wrap(bytes);
    }

    /** In the format {@code escape}. Source: {@code byteaout}. */
    public String escaped() {
        StringBuilder text = new StringBuilder();
        for (byte one : value) {
            int code = one & 0xFF;
            if (code == '\\') {
                text.append("\\\\");
            } else if (code < ' ' || code > '~') {
                text.append(String.format(Locale.ROOT, "\\%03o", code));
            } else {
                text.append((char) code);
            }
        }
        return text.toString();
    }

    /** The bytes themselves, not to be changed. */
    public byte[] array() {
        return value;
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(value, other.value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes bytes && Arrays.equals(value, bytes.value);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(value);
    }

    /** {@code \x} and hexadecimal digits, PostgreSQL's default output. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(2 + 2 * value.length).append("\\x");
        for (byte b : value) {
            text.append(Character.forDigit((b >> 4) & 15, 16))
                    .append(Character.forDigit(b & 15, 16));
        }
        return text.toString();
    }
}
