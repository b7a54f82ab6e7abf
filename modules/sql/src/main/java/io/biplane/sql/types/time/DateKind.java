package io.biplane.sql.types.time;

import static io.biplane.sql.types.Conversion.Context.ASSIGNMENT;
import static io.biplane.sql.types.Conversion.Context.IMPLICIT;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.style.DateText;
import io.biplane.sql.types.style.TextStyle;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** DATE: days since 2000-01-01. The ends of four bytes are the infinities, as on the wire. */
public final class DateKind extends Kind.OfLong {
    public static final DateKind DATE = new DateKind();

    private static final long EPOCH_DAY = LocalDate.of(2000, 1, 1).toEpochDay();
    /** A time behind the day is allowed and left out. */
    private static final Pattern FORM = Pattern.compile(
            "(\\d{4,7})-(\\d{1,2})-(\\d{1,2})(?:[ T]+\\d{1,2}:\\d{2}\\S*+)?(?: ?([+-]\\d\\S*|Z|UTC))?( BC)?",
            Pattern.CASE_INSENSITIVE);

    private DateKind() {
        super(new Entry("date", 1082, 1182, Category.DATETIME), Integer.BYTES);
    }

    @Override
    public Object parse(String text) {
        OptionalLong special = TimestampText.special(text);
        if (special.isPresent()) {
            return fromTimestamp(special.getAsLong());
        }
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw DataErrors.invalidText("date", text);
        }
        try {
            int year = Integer.parseInt(matcher.group(1));
            return checked(LocalDate.of(
                                    matcher.group(5) == null ? year : 1 - year,
                                    Integer.parseInt(matcher.group(2)),
                                    Integer.parseInt(matcher.group(3)))
                            .toEpochDay()
                    - EPOCH_DAY);
        } catch (DateTimeException noDay) {
            throw DataErrors.fieldOutOfRange(text);
        }
    }

    @Override
    public LocalDate toJava(Object value) {
        if (isInfinite(value)) {
            return (Long) value > 0 ? LocalDate.MAX : LocalDate.MIN;
        }
        return LocalDate.ofEpochDay((Long) value + EPOCH_DAY);
    }

    @Override
    public String format(Object value) {
        if (isInfinite(value)) {
            return TIMESTAMP.format(toTimestamp(value));
        }
        LocalDate day = toJava(value);
        boolean isBeforeChrist = day.getYear() < 1;
        return String.format(
                Locale.ROOT,
                "%04d-%02d-%02d%s",
                isBeforeChrist ? 1 - day.getYear() : day.getYear(),
                day.getMonthValue(),
                day.getDayOfMonth(),
                isBeforeChrist ? " BC" : "");
    }

    @Override
    public boolean isStyled() {
        return true;
    }

    @Override
    public String format(Object value, TextStyle style) {
        return style.settings().isIso() || isInfinite(value)
                ? format(value)
                : DateText.date(LocalDate.ofEpochDay((Long) value + EPOCH_DAY), style.settings());
    }

    private static boolean isInfinite(Object days) {
        return (Long) days == Integer.MAX_VALUE || (Long) days == Integer.MIN_VALUE;
    }

    static Object toTimestamp(Object days) {
        if (isInfinite(days)) {
            return (Long) days > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
        }
        if (Math.abs((Long) days) >= Long.MAX_VALUE / Interval.DAY_MICROS) {
            throw new SqlException(SqlState.DATETIME_OVERFLOW, "date out of range for timestamp");
        }
        return (Long) days * Interval.DAY_MICROS;
    }

    /** Four bytes hold a date. A sum that has wrapped round is far beyond them, too. */
    private static Long checked(long days) {
        if (days != (int) days || isInfinite(days)) {
            throw new SqlException(SqlState.DATETIME_OVERFLOW, "date out of range");
        }
        return days;
    }

    private static Object fromTimestamp(Object micros) {
        if (TimestampText.isInfinite((Long) micros)) {
            return (long) ((Long) micros > 0 ? Integer.MAX_VALUE : Integer.MIN_VALUE);
        }
        return Math.floorDiv((Long) micros, Interval.DAY_MICROS);
    }

    @Override
    public List<Conversion> conversions() {
        return List.of(
                new Conversion(this, TIMESTAMP, IMPLICIT, DateKind::toTimestamp),
                new Conversion(this, TIMESTAMPTZ, IMPLICIT, DateKind::toTimestamp),
                new Conversion(TIMESTAMP, this, ASSIGNMENT, DateKind::fromTimestamp),
                new Conversion(TIMESTAMPTZ, this, ASSIGNMENT, DateKind::fromTimestamp));
    }

    @Override
    public List<OperatorSignature> operators() {
        return List.of(
                OperatorSignature.infix("+", this, INT8, this, (a, b) -> plus(a, (Long) b)),
                OperatorSignature.infix("+", INT8, this, this, (a, b) -> plus(b, (Long) a)),
                OperatorSignature.infix("-", this, INT8, this, (a, b) -> plus(a, -(Long) b)),
                OperatorSignature.infix("-", this, this, INT8, DateKind::difference));
    }

    private static Object plus(Object date, long days) {
        return isInfinite(date) ? date : checked((Long) date + days);
    }

    private static Object difference(Object left, Object right) {
        if (isInfinite(left) || isInfinite(right)) {
            throw new SqlException(SqlState.DATETIME_OVERFLOW, "cannot subtract infinite dates");
        }
        return (Long) left - (Long) right;
    }

    /** The timestamp of a date and a time of day. */
    static Object withTime(Object date, Object time) {
        return (Long) toTimestamp(date) + (isInfinite(date) ? 0 : (Long) time);
    }
}
