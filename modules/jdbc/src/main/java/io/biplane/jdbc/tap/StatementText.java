package io.biplane.jdbc.tap;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.registry.Types;
import io.biplane.sqlserver.pgwire.message.FrontendMessage;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A statement and its parameters as a log prints them: on one short line, and without secrets.
 *
 * @param oids the types that the client declared for the first parameters
 * @param isSensitive whether its values may be secrets
 * @param effects of each statement; only a simple query has several
 */
record StatementText(
        String sql,
        List<Integer> oids,
        boolean isSensitive,
        List<Effect> effects,
        List<String> parameters) {
    static final StatementText UNKNOWN = of("(unreadable statement)", List.of());
    static final StatementText NONE = of("(no statement)", List.of());

    // Our choice of lengths: a line of a CI log.
    private static final int SQL_CHARS = 120;
    private static final int VALUE_CHARS = 40;
    private static final int MESSAGE_CHARS = 110;
    private static final int PARAMETERS_MAX = 8;

    /** In a class of its own because the constants above need it. */
    private static final class Syntax {
        static final Pattern BLANKS = Pattern.compile("[\\s\\p{Cc}]+");
    }

    static StatementText of(String sql, List<Integer> oids) {
        String shown = shortened(Secrets.redactWithData(sql), SQL_CHARS);
        return new StatementText(
                shown.isEmpty() ? "(empty query)" : shown,
                List.copyOf(oids.subList(0, Math.min(oids.size(), PARAMETERS_MAX))),
                Secrets.isSensitive(sql),
                Effect.of(sql),
                List.of());
    }

    /** The same statement with the values of a Bind. */
    StatementText with(FrontendMessage.Bind bind) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < Math.min(bind.values().size(), PARAMETERS_MAX); i++) {
            int index = i;
            values.add(
                    bind.values().get(i).map(bytes -> value(bind, index, bytes)).orElse("NULL"));
        }
        if (bind.values().size() > PARAMETERS_MAX) {
            values.add("…");
        }
        return new StatementText(sql, oids, isSensitive, effects, values);
    }

    private String value(FrontendMessage.Bind bind, int index, byte[] bytes) {
        if (isSensitive) {
            return Secrets.MASK;
        }
        List<Integer> formats = bind.parameterFormats();
        boolean isBinary =
                !formats.isEmpty() && formats.get(Math.min(index, formats.size() - 1)) != 0;
        Optional<Kind> kind =
                index < oids.size() ? Types.declaredWith(oids.get(index)) : Optional.empty();
        Optional<String> text = isBinary
                ? kind.flatMap(type -> decoded(type, bytes))
                : Optional.of(new String(bytes, StandardCharsets.UTF_8));
        String quote =
                kind.filter(type -> type.category() == Kind.Category.NUMERIC).isPresent()
                        ? ""
                        : "'";
        return text.map(value -> quote + shortened(Secrets.redactText(value), VALUE_CHARS) + quote)
                .orElse("(" + bytes.length + " bytes)");
    }

    private static Optional<String> decoded(Kind kind, byte[] bytes) {
        try {
            return Optional.of(kind.format(kind.fromParameter(bytes)));
        } catch (SqlException rejectedByServerToo) {
            return Optional.empty();
        }
    }

    /** An error of this statement. Its message is left out if it could quote a secret. */
    String error(String code, String message) {
        return "ERROR " + code
                + (isSensitive ? "" : " " + shortened(Secrets.redactText(message), MESSAGE_CHARS));
    }

    private static String shortened(String text, int chars) {
        String line = Syntax.BLANKS.matcher(text).replaceAll(" ").strip();
        return line.codePointCount(0, line.length()) <= chars
                ? line
                : line.substring(0, line.offsetByCodePoints(0, chars - 1)) + "…";
    }

    @Override
    public String toString() {
        return parameters.isEmpty() ? sql : sql + " " + parameters;
    }
}
