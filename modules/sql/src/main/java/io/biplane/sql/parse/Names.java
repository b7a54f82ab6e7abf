package io.biplane.sql.parse;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.style.Utf8;

import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Identifiers and literals out of parse trees. */
final class Names {
    private Names() {}

    /** 1-based position of the first character of {@code context}. */
    static int position(ParserRuleContext context) {
        return context.getStart().getStartIndex() + 1;
    }

    /** Folded to lower case unless quoted. */
    static String text(ParserRuleContext context) {
        String raw = context.getText();
        if (raw.startsWith("\"")) {
            return raw.substring(1, raw.length() - 1).replace("\"\"", "\"");
        }
        return raw.toLowerCase(Locale.ROOT);
    }

    static Name name(ParserRuleContext context) {
        return new Name(text(context), position(context));
    }

    static List<Name> names(List<? extends ParserRuleContext> contexts) {
        List<Name> names = new ArrayList<>(contexts.size());
        for (ParserRuleContext context : contexts) {
            names.add(name(context));
        }
        return names;
    }

    static TableName table(BiplaneSqlParser.TableNameContext context) {
        List<String> parts = new ArrayList<>(context.name().size());
        for (BiplaneSqlParser.NameContext part : context.name()) {
            parts.add(text(part));
        }
        return new TableName(parts, position(context));
    }

    /** Parts joined by dots: names of settings and variables. */
    static Name dotted(BiplaneSqlParser.VariableContext context) {
        // A reserved word, which is a variable, too.
        String name = context.name().isEmpty() ? text(context) : dotted(context.name());
        return new Name(name, position(context));
    }

    static String dotted(List<BiplaneSqlParser.NameContext> parts) {
        StringBuilder joined = new StringBuilder();
        for (BiplaneSqlParser.NameContext part : parts) {
            joined.append(joined.isEmpty() ? "" : ".").append(text(part));
        }
        return joined.toString();
    }

    /** The value of a string literal, escapes resolved. */
    static String string(BiplaneSqlParser.StringContext context) {
        return string(context.getStart());
    }

    /** The same for the literal's token. */
    static String string(Token literal) {
        String raw = literal.getText();
        if (literal.getType() == BiplaneSqlLexer.ESCAPE_STRING) {
            int position = literal.getStartIndex() + 1;
            return Utf8.decode(unescape(raw.substring(2, raw.length() - 1), position));
        }
        int quote = DollarQuotes.quoteLength(raw);
        String body = raw.substring(quote, raw.length() - quote);
        return quote > 1 ? body : body.replace("''", "'");
    }

    /**
     * The bytes that {@code e'…'} stands for: its escapes may be parts of characters. Source:
     * PostgreSQL 15 manual §4.1.2.2.
     */
    static byte[] unescape(String body, int position) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(body.length());
        StringBuilder text = new StringBuilder();
        int at = 0;
        while (at < body.length()) {
            char c = body.charAt(at);
            if (c == '\'') {
                text.append(c);
                at += 2;
            } else if (c != '\\') {
                text.append(c);
                at++;
            } else {
                int end = endOfByte(body, at + 1);
                if (end > 0) {
                    bytes.writeBytes(encoded(text, position));
                    text.setLength(0);
                    boolean isHex = body.charAt(at + 1) == 'x';
                    String digits = body.substring(isHex ? at + 2 : at + 1, end);
                    bytes.write(Integer.parseInt(digits, isHex ? 16 : 8));
                    at = end;
                } else {
                    at = appendCharacter(body, at + 1, text, position);
                }
            }
        }
        bytes.writeBytes(encoded(text, position));
        return bytes.toByteArray();
    }

    /** Where {@code x41} or {@code 101} ends that begins at {@code at}; 0 if there is neither. */
    private static int endOfByte(String body, int at) {
        boolean isHex = body.charAt(at) == 'x';
        int begin = isHex ? at + 1 : at;
        int end = begin;
        while (end < Math.min(begin + (isHex ? 2 : 3), body.length())
                && Character.digit(body.charAt(end), isHex ? 16 : 8) >= 0) {
            end++;
        }
        return end > begin ? end : 0;
    }

    /** Appends the character whose escape begins at {@code at}; where the escape ends. */
    private static int appendCharacter(String body, int at, StringBuilder text, int position) {
        char letter = body.charAt(at);
        int simple = "bfnrt".indexOf(letter);
        int digits = letter == 'u' ? 4 : letter == 'U' ? 8 : 0;
        if (digits == 0) {
            text.append(simple >= 0 ? "\b\f\n\r\t".charAt(simple) : letter);
            return at + 1;
        }
        int end = at + 1 + digits;
        try {
            text.appendCodePoint(Integer.parseInt(body.substring(at + 1, end), 16));
        } catch (IllegalArgumentException | StringIndexOutOfBoundsException malformed) {
            throw malformedEscape(position);
        }
        return end;
    }

    /** Half of a pair of surrogates is no character. */
    private static byte[] encoded(StringBuilder text, int position) {
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            return Arrays.copyOf(bytes.array(), bytes.limit());
        } catch (CharacterCodingException half) {
            throw malformedEscape(position);
        }
    }

    private static SqlException malformedEscape(int position) {
        return new SqlException(
                SqlState.INVALID_ESCAPE_SEQUENCE, "invalid escape sequence", position);
    }
}
