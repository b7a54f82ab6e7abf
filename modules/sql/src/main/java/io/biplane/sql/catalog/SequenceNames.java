package io.biplane.sql.catalog;

import io.biplane.sql.types.enums.EnumType;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sequences that stored SQL names: {@code nextval('s')} in a DEFAULT or a view. A stored name
 * has all three parts, so it means the same in every session.
 */
@NullMarked
public final class SequenceNames {
    private static final String LITERAL = "(?:'[^']*+')++";

    /** In canonical text: a call with its literal as group 2 or 3, or else something quoted. */
    private static final Pattern CALL =
            Pattern.compile("\\b(nextval|currval|setval)\\((?:(" + LITERAL + ")|CAST\\((" + LITERAL
                    + ") AS regclass\\))(?=[,)])|\"[^\"]*+\"|" + LITERAL);

    private SequenceNames() {}

    /** The names in stored text. */
    public static List<QualifiedName> in(String sql) {
        return written(sql).stream()
                .filter(parts -> parts.size() == 3)
                .map(parts -> new QualifiedName(parts.get(0), parts.get(1), parts.get(2)))
                .toList();
    }

    /** The parts of each name in canonical text that is not stored yet. */
    public static List<List<String>> written(String sql) {
        List<List<String>> names = new ArrayList<>();
        replace(sql, parts -> {
            names.add(parts);
            return "";
        });
        return names;
    }

    /** The text to store, with the full name that {@code resolve} gives for each written one. */
    public static String resolved(String sql, Function<List<String>, QualifiedName> resolve) {
        return replace(sql, parts -> literal(resolve.apply(parts)));
    }

    /** {@code object} with the names in its stored text changed. */
    public static TableDescriptor renamed(
            TableDescriptor object, UnaryOperator<QualifiedName> change) {
        UnaryOperator<String> inText = sql -> replace(
                sql,
                parts -> parts.size() == 3
                        ? literal(change.apply(
                                new QualifiedName(parts.get(0), parts.get(1), parts.get(2))))
                        : literal(parts));
        return object.toBuilder()
                .columns(object.columns().stream()
                        .map(column -> column.defaultSql()
                                .map(inText)
                                .map(column::withDefault)
                                .orElse(column))
                        .toList())
                .info(object.info()
                        .view()
                        .map(view -> object.info().with(view.withSql(inText.apply(view.sql()))))
                        .orElse(object.info()))
                .build();
    }

    /** The DEFAULT of a column that takes its values from {@code sequence}. */
    public static String nextval(QualifiedName sequence) {
        return "nextval(" + literal(sequence) + ")";
    }

    /** Stored text as PostgreSQL shows it: without the database, and without {@code public}. */
    public static String shown(String sql) {
        return replace(sql, parts -> {
            int first = parts.size() < 3 ? 0 : parts.get(1).equals(Securable.SCHEMA) ? 2 : 1;
            return literal(parts.subList(first, parts.size())) + "::regclass";
        });
    }

    /** The full name as a string literal. */
    public static String literal(QualifiedName name) {
        return literal(List.of(name.database(), name.schema(), name.table()));
    }

    private static String literal(List<String> parts) {
        return "'"
                + String.join(".", parts.stream().map(EnumType::quoted).toList())
                        .replace("'", "''") + "'";
    }

    private static String replace(String sql, Function<List<String>, String> argument) {
        if (!sql.contains("val(")) {
            return sql;
        }
        return CALL.matcher(sql).replaceAll(found -> {
            if (found.group(1) == null) {
                return Matcher.quoteReplacement(found.group());
            }
            String literal = found.group(2) == null ? found.group(3) : found.group(2);
            String name = literal.substring(1, literal.length() - 1).replace("''", "'");
            return Matcher.quoteReplacement(
                    found.group(1) + "(" + argument.apply(SearchPath.identifiers(name)));
        });
    }
}
