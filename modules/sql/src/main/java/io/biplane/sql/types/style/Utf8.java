package io.biplane.sql.types.style;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Text as clients send it, which has to be right. */
public final class Utf8 {
    /** Stands for what is no character; also one that may be sent. */
    private static final char REPLACEMENT = '\uFFFD';

    private Utf8() {}

    /** Fails with 22021; a zero byte is no character of a text either. */
    public static String decode(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        checkNoZero(text);
        // Only where something was replaced is it worth the time to find out whether it was so.
        return text.indexOf(REPLACEMENT) < 0 ? text : checked(bytes);
    }

    /** For a text that did not come as bytes; fails with 22021. */
    public static void checkNoZero(String text) {
        if (text.indexOf('\0') >= 0) {
            throw invalid(new byte[1], 0);
        }
    }

    private static String checked(byte[] bytes) {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(rest).toString();
        } catch (CharacterCodingException malformed) {
            throw invalid(bytes, rest.position());
        }
    }

    /** Source of the wording: PostgreSQL's {@code report_invalid_encoding}. */
    private static SqlException invalid(byte[] bytes, int at) {
        int lead = bytes[at] & 0xFF;
        int length = lead >= 0xF8 ? 1 : lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC0 ? 2 : 1;
        StringBuilder shown = new StringBuilder();
        for (int i = at; i < Math.min(at + length, bytes.length); i++) {
            shown.append(String.format(" 0x%02x", bytes[i]));
        }
        return SqlError.of(
                        SqlState.CHARACTER_NOT_IN_REPERTOIRE,
                        "invalid byte sequence for encoding \"UTF8\":" + shown)
                .toException();
    }
}
