package io.biplane.sqlserver.pgwire;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.CopyFormat;
import io.biplane.sql.types.style.Utf8;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rows of a COPY from the client, whose bytes may come cut anywhere. Bytes are gathered to lines,
 * which end in LF, CRLF or CR. A line end within csv quotes or after a backslash is data.
 */
final class CopyReader {
    /** Ends the data in the middle of it, as files of old do. */
    private static final String END = "\\.";

    /** Source: PostgreSQL 15 manual, COPY, "Text Format". */
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:(?<octal>[0-7]{1,3})|x(?<hex>\\p{XDigit}{1,2})|(?<other>.))", Pattern.DOTALL);

    private final CopyFormat format;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    /** Lines begun so far. */
    private long lineNumber = 1;

    private boolean isOver;
    private Place place = Place.PLAIN;

    /** The last byte of each line end; absent before the first. */
    private Optional<Character> lineEnd = Optional.empty();

    /** Where the line so far ends. */
    private enum Place {
        PLAIN,
        /** After a carriage return that ends the line, alone or with a newline that follows. */
        RETURN,
        /** In text format, after a backslash. */
        BACKSLASH,
        /** Within a value in quotes. */
        QUOTED,
        /** There, and behind an escape character that is not the quote. */
        ESCAPED
    }

    CopyReader(CopyFormat format) {
        this.format = format;
    }

    /** Hands on the rows that are whole with these bytes; an absent value is NULL. */
    void read(byte[] bytes, Consumer<List<Optional<String>>> rows) {
        for (byte next : bytes) {
            if (place == Place.RETURN) {
                place = Place.PLAIN;
                if (next != '\n') {
                    endLine('\r', rows);
                }
            }
            if (next == '\n' && place == Place.PLAIN) {
                endLine('\n', rows);
            } else if (next == '\r' && place == Place.PLAIN) {
                place = Place.RETURN;
            } else {
                line.write(next);
                place = format.isCsv() ? behind(next) : behindInText(next);
            }
        }
    }

    /** Hands on what stands behind the last line's end. */
    void end(Consumer<List<Optional<String>>> rows) {
        if (place == Place.QUOTED || place == Place.ESCAPED) {
            throw wrong("unterminated CSV quoted field");
        }
        if (line.size() > 0 || place == Place.RETURN) {
            takeLine(rows);
        }
    }

    private Place behind(byte next) {
        if (place == Place.ESCAPED) {
            return Place.QUOTED;
        }
        if (next == format.quote()) {
            return place == Place.PLAIN ? Place.QUOTED : Place.PLAIN;
        }
        return place == Place.QUOTED && next == format.escape() ? Place.ESCAPED : place;
    }

    private Place behindInText(byte next) {
        return next == '\\' && place == Place.PLAIN ? Place.BACKSLASH : Place.PLAIN;
    }

    /**
     * A line end unlike the first is probably data that lacks its escape; PostgreSQL refuses it
     * too.
     */
    private void endLine(char last, Consumer<List<Optional<String>>> rows) {
        if (!isOver && lineEnd.orElse(last) != last) {
            String found = last == '\r' ? "carriage return" : "newline";
            throw at(SqlError.of(
                            SqlState.BAD_COPY_FILE_FORMAT, "literal " + found + " found in data"))
                    .hint(
                            "End all lines alike. In a value, write \\r or \\n, or in csv use quotes.")
                    .toException();
        }
        lineEnd = Optional.of(last);
        takeLine(rows);
    }

    private void takeLine(Consumer<List<Optional<String>>> rows) {
        String content = Utf8.decode(line.toByteArray());
        line.reset();
        isOver |= content.equals(END);
        boolean isHeader = format.hasHeader() && lineNumber == 1;
        if (!isOver && !isHeader) {
            rows.accept(format.isCsv() ? csv(content) : text(content));
        }
        lineNumber++;
    }

    /** An error of the data, which says where it is. */
    SqlException wrong(String message) {
        return at(SqlError.of(SqlState.BAD_COPY_FILE_FORMAT, message)).toException();
    }

    /** The error with the line in which it is. */
    SqlError at(SqlError error) {
        return error.detail("Line " + lineNumber + " of what was sent.");
    }

    private List<Optional<String>> csv(String content) {
        List<Optional<String>> values = new ArrayList<>();
        StringBuilder value = new StringBuilder();
        boolean isQuoted = false;
        boolean isWithin = false;
        for (int i = 0; i <= content.length(); i++) {
            boolean isEnd = i == content.length();
            char next = isEnd ? format.delimiter() : content.charAt(i);
            boolean isEscape = isWithin
                    && next == format.escape()
                    && i + 1 < content.length()
                    && (content.charAt(i + 1) == format.quote()
                            || content.charAt(i + 1) == format.escape());
            if (isEscape && !isEnd) {
                i++;
                value.append(content.charAt(i));
            } else if (next == format.quote() && !isEnd) {
                isWithin = !isWithin;
                isQuoted = true;
            } else if (next == format.delimiter() && !isWithin) {
                boolean isNull = !isQuoted && value.toString().equals(format.nullText());
                values.add(isNull ? Optional.empty() : Optional.of(value.toString()));
                value.setLength(0);
                isQuoted = false;
            } else if (!isEnd) {
                value.append(next);
            }
        }
        return values;
    }

    private List<Optional<String>> text(String content) {
        List<Optional<String>> values = new ArrayList<>();
        int begin = 0;
        for (int i = 0; i <= content.length(); i++) {
            if (i == content.length() || content.charAt(i) == format.delimiter()) {
                String written = content.substring(begin, i);
                boolean isNull = written.equals(format.nullText());
                values.add(isNull ? Optional.empty() : Optional.of(unescaped(written)));
                begin = i + 1;
            } else if (content.charAt(i) == '\\' && i + 1 < content.length()) {
                i++;
            }
        }
        return values;
    }

    private static String unescaped(String written) {
        if (written.indexOf('\\') < 0) {
            return written;
        }
        // Numbers stand for bytes, of which several may be one character.
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        Matcher escape = ESCAPE.matcher(written);
        int end = 0;
        while (escape.find()) {
            value.writeBytes(
                    written.substring(end, escape.start()).getBytes(StandardCharsets.UTF_8));
            end = escape.end();
            if (escape.group("octal") != null) {
                value.write(Integer.parseInt(escape.group("octal"), 8));
            } else if (escape.group("hex") != null) {
                value.write(Integer.parseInt(escape.group("hex"), 16));
            } else {
                value.writeBytes(escape(escape.group("other")).getBytes(StandardCharsets.UTF_8));
            }
        }
        value.writeBytes(written.substring(end).getBytes(StandardCharsets.UTF_8));
        return Utf8.decode(value.toByteArray());
    }

    private static String escape(String letter) {
        return switch (letter) {
            case "b" -> "\b";
            case "f" -> "\f";
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            case "v" -> "\u000B";
            default -> letter;
        };
    }
}
