package io.biplane.sql.types.time;

import static io.biplane.sql.types.Conversion.Context.ASSIGNMENT;
import static io.biplane.sql.types.Conversion.Context.IMPLICIT;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.TimestampText;

import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** TIME: microseconds since midnight, 24:00 included. */
public final class TimeKind extends Kind.OfMicros {
    public static final TimeKind TIME = new TimeKind();

    /** A zone behind the time is allowed and left out. */
    private static final Pattern FORM = Pattern.compile(
            "(\\d{1,2}):(\\d{2})(?::(\\d{2})(?:\\.(\\d{1,9}))?)?(?: ?(?:Z|[+-]\\d{1,2}(?::?\\d{2}){0,2}))?");

    private TimeKind() {
        super(new Entry("time", 1083, 1183, Category.DATETIME));
    }

    @Override
    public String standardName() {
        return "time without time zone";
    }

    @Override
    public Object parse(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw DataErrors.invalidText("time", text);
        }
        long minutes = Long.parseLong(matcher.group(2));
        long seconds = matcher.group(3) == null ? 0 : Long.parseLong(matcher.group(3));
        long micros = Clock.micros(Long.parseLong(matcher.group(1)), minutes, seconds)
                + Clock.fraction(matcher.group(4));
        if (minutes > 59 || seconds > 60 || micros > Interval.DAY_MICROS) {
            throw DataErrors.fieldOutOfRange(text);
        }
        return micros;
    }

    /** 24:00 is the last instant that Java has, as with pgjdbc. */
    @Override
    public LocalTime toJava(Object value) {
        long micros = (Long) value;
        return micros == Interval.DAY_MICROS
                ? LocalTime.MAX
                : LocalTime.MIDNIGHT.plus(micros, ChronoUnit.MICROS);
    }

    @Override
    public String format(Object value) {
        return Clock.format((Long) value);
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        long micros = (Long) super.fromBinary(bytes);
        if (micros < 0 || micros > Interval.DAY_MICROS) {
            throw new SqlException(SqlState.DATETIME_OVERFLOW, "time out of range");
        }
        return micros;
    }

    private static Object ofTimestamp(Object micros) {
        return TimestampText.isInfinite((Long) micros) ? Null.NULL : ofDay(micros);
    }

    private static Object ofDay(Object micros) {
        return Math.floorMod((Long) micros, Interval.DAY_MICROS);
    }

    @Override
    public List<Conversion> conversions() {
        Kind interval = IntervalKind.INTERVAL;
        return List.of(
                new Conversion(TIMESTAMP, this, ASSIGNMENT, TimeKind::ofTimestamp),
                new Conversion(TIMESTAMPTZ, this, ASSIGNMENT, TimeKind::ofTimestamp),
                new Conversion(this, interval, IMPLICIT, value -> new Interval(0, 0, (Long) value)),
                new Conversion(
                        interval, this, ASSIGNMENT, value -> ofDay(((Interval) value).micros())));
    }

    @Override
    public List<OperatorSignature> operators() {
        Kind interval = IntervalKind.INTERVAL;
        Kind date = DateKind.DATE;
        return List.of(
                OperatorSignature.infix(
                        "+", date, this, TIMESTAMP, (a, b) -> DateKind.withTime(a, b)),
                OperatorSignature.infix(
                        "+", this, date, TIMESTAMP, (a, b) -> DateKind.withTime(b, a)),
                OperatorSignature.infix(
                        "-",
                        this,
                        this,
                        interval,
                        (a, b) -> new Interval(0, 0, (Long) a - (Long) b)),
                OperatorSignature.infix(
                        "+",
                        this,
                        interval,
                        this,
                        (a, b) -> ofDay((Long) a + ((Interval) b).micros())),
                OperatorSignature.infix(
                        "-",
                        this,
                        interval,
                        this,
                        (a, b) -> ofDay((Long) a - ((Interval) b).micros())));
    }

    @Override
    public boolean isCyclic() {
        return true;
    }
}
