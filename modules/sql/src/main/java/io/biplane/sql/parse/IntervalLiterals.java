package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TimeZones;
import io.biplane.sql.types.time.Interval;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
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

    /**
     * The name of the time zone that lies this interval east of Greenwich; 22023 unless it is whole
     * minutes, of at most 18 hours.
     */
    static String zone(
            BiplaneSqlParser.StringContext literal,
            BiplaneSqlParser.@Nullable IntervalFieldsContext units) {
        String written = Names.string(literal).strip();
        String fields = units == null ? "hour" : fields(units);
        Interval offset = (Interval) Types.named("interval")
                .orElseThrow()
                .parse(withUnits(written, fields, fields.substring(fields.lastIndexOf(' ') + 1)));
        Duration east = Duration.of(offset.micros(), ChronoUnit.MICROS);
        if (offset.months() != 0
                || offset.days() != 0
                || east.abs().toMinutes() > 18 * 60
                || !east.equals(east.truncatedTo(ChronoUnit.MINUTES))) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "invalid value for parameter \"timezone\": \"" + written + "\"")
                    .hint("Give hours and minutes, as in INTERVAL '-03:30', up to 18 hours.")
                    .at(Names.position(literal))
                    .toException();
        }
        return TimeZones.nameOf(ZoneOffset.ofTotalSeconds((int) east.toSeconds()));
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
