package io.biplane.testbed.tap;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.registry.Types;
import io.biplane.sqlserver.pgwire.message.FrontendMessage;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A statement and its parameters. Most are never printed, so secrets are removed when one is, and
 * no method returns the client's own text.
 */
final class StatementText {
    static final StatementText UNKNOWN = of("(unreadable statement)", List.of());
    static final StatementText NONE = of("(no statement)", List.of());

    // Our choice of lengths: a line of a CI log.
    private static final int SQL_CHARS = 120;
    private static final int VALUE_CHARS = 40;
    private static final int MESSAGE_CHARS = 110;
    private static final int PARAMETERS_MAX = 8;

    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Cc}]+");

    private final String sql;

    /** The types that the client declared for the first parameters. */
    private final List<Integer> oids;

    private final List<Effect> effects;
    private final FrontendMessage.@Nullable Bind bind;

    private StatementText(
            String sql,
            List<Integer> oids,
            List<Effect> effects,
            FrontendMessage.@Nullable Bind bind) {
        this.sql = sql;
        this.oids = oids;
        this.effects = effects;
        this.bind = bind;
    }

    static StatementText of(String sql, List<Integer> oids) {
        return new StatementText(sql, oids, Effect.of(sql), null);
    }

    /** The same statement with the values of a Bind. */
    StatementText with(FrontendMessage.Bind values) {
        return new StatementText(sql, oids, effects, values);
    }

    /** Of each statement; only a simple query has several. */
    List<Effect> effects() {
        return effects;
    }

    /** Whether the texts are equal, whatever the parameters. */
    boolean hasSameSql(StatementText other) {
        return sql.equals(other.sql);
    }

    String fingerprint() {
        return SqlParser.fingerprint(sql);
    }

    int valuesHash() {
        return bind == null
                ? sql.hashCode()
                : bind.values().stream()
                        .mapToInt(value -> value.map(Arrays::hashCode).orElse(0))
                        .reduce(sql.hashCode(), (hash, next) -> 1_000_003 * hash + next);
    }

    /** A script of its first statements, and another one in place of the rest. For the server. */
    String replacingFrom(int index, String statement) {
        return SqlScript.split(sql).stream()
                .limit(index)
                .map(piece -> piece.text() + "\n;")
                .collect(Collectors.joining("", "", statement));
    }

    String briefSql() {
        return shortened(Secrets.redactWithData(sql), SQL_CHARS);
    }

    /** On one short line. */
    String brief() {
        return shown(
                text -> shortened(text, SQL_CHARS),
                value -> shortened(value, VALUE_CHARS),
                PARAMETERS_MAX);
    }

    /** With nothing cut. */
    String full() {
        return shown(String::strip, value -> value, Integer.MAX_VALUE);
    }

    private String shown(
            UnaryOperator<String> cutSql, UnaryOperator<String> cutValue, int parametersMax) {
        String text = sql.isBlank() ? "(empty query)" : cutSql.apply(Secrets.redactWithData(sql));
        if (bind == null || bind.values().isEmpty()) {
            return text;
        }
        boolean isSensitive = Secrets.isSensitive(sql);
        List<String> values = new ArrayList<>();
        for (int i = 0; i < Math.min(bind.values().size(), parametersMax); i++) {
            byte[] bytes = bind.values().get(i).orElse(null);
            values.add(
                    bytes == null
                            ? "NULL"
                            : isSensitive ? Secrets.MASK : value(bind, i, bytes, cutValue));
        }
        if (bind.values().size() > parametersMax) {
            values.add("…");
        }
        return text + " " + values;
    }

    private String value(
            FrontendMessage.Bind values, int index, byte[] bytes, UnaryOperator<String> cut) {
        List<Integer> formats = values.parameterFormats();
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
        return text.map(value -> quote + cut.apply(Secrets.redactText(value)) + quote)
                .orElse("(" + bytes.length + " bytes)");
    }

    private static Optional<String> decoded(Kind kind, byte[] bytes) {
        try {
            return Optional.of(kind.format(kind.fromParameter(bytes)));
        } catch (SqlException rejectedByServerToo) {
            return Optional.empty();
        }
    }

    /** An error of this statement on one short line. */
    String briefError(ServerError error) {
        return error(error, shortened(Secrets.redactText(error.message()), MESSAGE_CHARS));
    }

    /** The same with its detail and hint, each on a line of its own. */
    String fullError(ServerError error) {
        return error(
                error,
                Secrets.redactText(error.message()
                        + (error.detail().isEmpty() ? "" : "\nDETAIL: " + error.detail())
                        + (error.hint().isEmpty() ? "" : "\nHINT: " + error.hint())));
    }

    /** The message is left out if it could quote a secret. */
    private String error(ServerError error, String message) {
        boolean isHidden = Secrets.isSensitive(sql) && !error.isAboutOneToken();
        return "ERROR " + error.code() + (isHidden ? "" : " " + message);
    }

    private static String shortened(String text, int chars) {
        String line = BLANKS.matcher(text).replaceAll(" ").strip();
        return line.codePointCount(0, line.length()) <= chars
                ? line
                : line.substring(0, line.offsetByCodePoints(0, chars - 1)) + "…";
    }
}
