package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;

/**
 * {@code INTERVAL '1' DAY} as an expression without fields. The last field is the unit of a bare
 * number, and smaller units are cut off. Source: CockroachDB docs, INTERVAL, "Duration fields".
 */
@NullMarked
final class IntervalLiterals {
    private static final List<String> RANGES = List.of(
            "year to month",
            "day to hour",
            "day to minute",
            "day to second",
            "hour to minute",
            "hour to second",
            "minute to second");

    private IntervalLiterals() {}

    static Expr build(BiplaneSqlParser.IntervalLiteralContext context, LiteralBuilder literals) {
        int position = Names.position(context);
        String fields = fields(context.intervalFields());
        String last = fields.substring(fields.lastIndexOf(' ') + 1);
        String written = Names.string(context.string()).strip();
        Expr value = new Expr.Cast(
                new Expr.StringLiteral(withUnits(written, fields, last), position),
                new Expr.TypeName(
                        "interval", precision(context.intervalFields(), literals), false, position),
                position);
        return last.equals("second") || written.matches("[+-]?\\d+")
                ? value
                : new Expr.FunctionCall(
                        "date_trunc",
                        List.of(new Expr.StringLiteral(last, position), value),
                        false,
                        false,
                        position);
    }

    /** In lower case and without a precision; 42601 for a pair that is no range. */
    static String fields(BiplaneSqlParser.IntervalFieldsContext context) {
        List<String> units = context.intervalUnit().stream()
                .map(unit -> unit.getStart().getText().toLowerCase(Locale.ROOT))
                .toList();
        String fields = String.join(" to ", units);
        if (units.size() > 1 && !RANGES.contains(fields)) {
            throw SqlParser.syntaxError(context.intervalUnit(1).getStart());
        }
        return fields;
    }

    /** The digits of {@code SECOND(p)}, if they are given. */
    static List<Integer> precision(
            BiplaneSqlParser.IntervalFieldsContext context, LiteralBuilder literals) {
        BiplaneSqlParser.IntervalUnitContext last = context.intervalUnit().getLast();
        return last.precision == null ? List.of() : List.of(literals.smallNumber(last.precision));
    }

    private static String withUnits(String text, String fields, String last) {
        if (text.matches("[+-]?[\\d.]+")) {
            return text + " " + last;
        }
        return switch (fields) {
            case "day to hour" -> text.replaceFirst("^([+-]?\\d+) +([+-]?\\d+)$", "$1 day $2 hour");
            case "minute to second" ->
                text.replaceFirst("(^| )([+-]?)(\\d+):([\\d.]+)$", "$1$2$3 minute $2$4 second");
            default -> text;
        };
    }
}
