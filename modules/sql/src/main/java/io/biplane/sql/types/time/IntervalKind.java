package io.biplane.sql.types.time;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.AggregateSignature;
import io.biplane.sql.types.AggregateSignature.Accumulator;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.style.TextStyle;

import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** INTERVAL. */
public final class IntervalKind extends Kind {
    public static final IntervalKind INTERVAL = new IntervalKind();

    private static final int LENGTH = 16;

    private IntervalKind() {
        super(new Entry("interval", 1186, 1187, Category.TIMESPAN), Interval.class);
    }

    @Override
    public Object parse(String text) {
        return parse(text, TextStyle.DEFAULT);
    }

    @Override
    public Object parse(String text, TextStyle style) {
        return IntervalText.parse(text, style.settings().intervalForm());
    }

    @Override
    public boolean isStyled() {
        return true;
    }

    @Override
    public String format(Object value, TextStyle style) {
        return IntervalForms.format((Interval) value, style.settings().intervalForm());
    }

    /** Microseconds, days, months. Source: {@code interval_send}. */
    @Override
    public byte[] toBinary(Object value) {
        Interval interval = (Interval) value;
        return ByteBuffer.allocate(LENGTH)
                .putLong(interval.micros())
                .putInt(interval.days())
                .putInt(interval.months())
                .array();
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        if (bytes.length != LENGTH) {
            throw DataErrors.invalidBinary("interval");
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        long micros = buffer.getLong();
        int days = buffer.getInt();
        return new Interval(buffer.getInt(), days, micros);
    }

    @Override
    public int binaryLength() {
        return LENGTH;
    }

    @Override
    public int compare(Object left, Object right) {
        return ((Interval) left).compareTo((Interval) right);
    }

    /** Keys hold the length alone. */
    @Override
    public boolean hasCompositeKey() {
        return true;
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        Interval interval = (Interval) value;
        writer.varint(interval.wholeDays()).varint(interval.restMicros());
    }

    @Override
    public Object readKey(KeyReader reader) {
        long whole = reader.varint();
        // More days than an int holds came from months, or from hours.
        int months = whole == clamped(whole) ? 0 : clamped(whole / 30);
        int days = clamped(whole - 30L * months);
        return new Interval(
                months,
                days,
                (whole - 30L * months - days) * Interval.DAY_MICROS + reader.varint());
    }

    private static int clamped(long number) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, number));
    }

    @Override
    public void writeValue(KeyWriter writer, Object value) {
        Interval interval = (Interval) value;
        writer.varint(interval.months()).varint(interval.days()).varint(interval.micros());
    }

    @Override
    public Object readValue(KeyReader reader) {
        return new Interval((int) reader.varint(), (int) reader.varint(), reader.varint());
    }

    /** Width and precision are as those of a timestamp. */
    @Override
    public Optional<SqlType> withModifiers(List<Integer> modifiers) {
        return TIMESTAMP.withModifiers(modifiers).map(type -> new SqlType(this, type.width(), 0));
    }

    /** {@code atttypmod} has all fields in its upper half, and the precision in its lower. */
    @Override
    public int modifier(int width, int scale) {
        return (Short.MAX_VALUE << Short.SIZE) + TIMESTAMP.modifier(width, scale);
    }

    @Override
    public String standardName(int modifier) {
        return modifier < 0 ? standardName() : standardName() + "(" + (short) modifier + ")";
    }

    @Override
    public String describe(int width, int scale) {
        return width == 0 ? name() : name() + "(" + (width - 1) + ")";
    }

    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        Interval whole = (Interval) value;
        return new Interval(whole.months(), whole.days(), (Long)
                TIMESTAMP.fit(whole.micros(), type, isAssignment));
    }

    /** Numbers count seconds. Source: CockroachDB docs, INT and INTERVAL. */
    @Override
    public List<Conversion> conversions() {
        List<Conversion> all = new ArrayList<>();
        for (Kind number : List.of(INT2, INT4, INT8, FLOAT4, FLOAT8, DECIMAL)) {
            all.add(new Conversion(
                    number,
                    this,
                    Conversion.Context.EXPLICIT,
                    value -> checked((a, b) -> ofSeconds(a)).apply(value, value)));
            all.add(new Conversion(this, number, Conversion.Context.EXPLICIT, value -> {
                BigDecimal seconds = (BigDecimal)
                        Extraction.of(TimeField.named("epoch"), this, value, ZoneOffset.UTC);
                return number.general() == INT8
                        ? (Object) seconds.longValue()
                        : number.parse(seconds.toPlainString());
            }));
        }
        return all;
    }

    private static Interval ofSeconds(Object number) {
        BigDecimal seconds = number instanceof Long whole
                ? BigDecimal.valueOf(whole)
                : number instanceof BigDecimal exact ? exact : decimal(number);
        return new Interval(0, 0, Clock.SECOND_MICROS).times(seconds);
    }

    @Override
    public List<OperatorSignature> operators() {
        List<OperatorSignature> all = new ArrayList<>(List.of(
                infix("+", this, this, this, (a, b) -> ((Interval) a).plus((Interval) b)),
                infix("-", this, this, this, (a, b) -> ((Interval) a).plus(negated(b))),
                infix("*", this, FLOAT8, this, (a, b) -> times(a, decimal(b))),
                infix("*", FLOAT8, this, this, (a, b) -> times(b, decimal(a))),
                infix("/", this, FLOAT8, this, (a, b) -> quotient((Interval) a, decimal(b))),
                OperatorSignature.prefix("-", this, this, checked((a, b) -> negated(a)))));
        for (Kind kind : List.of(TIMESTAMP, TIMESTAMPTZ)) {
            all.add(moving("+", kind, this, (a, b, zone) -> plus((Long) a, (Interval) b, zone)));
            all.add(moving("+", this, kind, (a, b, zone) -> plus((Long) b, (Interval) a, zone)));
            all.add(moving("-", kind, this, (a, b, zone) -> plus((Long) a, negated(b), zone)));
            all.add(infix("-", kind, kind, this, (a, b) -> difference((Long) a, (Long) b)));
        }
        Kind date = DateKind.DATE;
        all.add(infix(
                "+",
                date,
                this,
                TIMESTAMP,
                (a, b) -> plus((Long) DateKind.toTimestamp(a), (Interval) b)));
        all.add(infix(
                "-",
                date,
                this,
                TIMESTAMP,
                (a, b) -> plus((Long) DateKind.toTimestamp(a), negated(b))));
        return all;
    }

    /** Of a timestamp and an interval; one that is no instant has no zone. */
    private OperatorSignature moving(
            String symbol, Kind left, Kind right, OperatorSignature.Zoned body) {
        Kind time = left == this ? right : left;
        OperatorSignature.Zoned inZone =
                (a, b, zone) -> checked((x, y) -> body.apply(x, y, zone)).apply(a, b);
        return OperatorSignature.infix(
                symbol, left, right, time, time.isInstant() ? inZone : checked(body));
    }

    private static OperatorSignature infix(
            String symbol, Kind left, Kind right, Kind result, OperatorSignature.Body body) {
        return OperatorSignature.infix(symbol, left, right, result, checked(body));
    }

    /** Arithmetic that leaves the range of a field answers 22003. */
    private static OperatorSignature.Body checked(OperatorSignature.Body body) {
        return (a, b) -> {
            try {
                return body.apply(a, b);
            } catch (ArithmeticException overflow) {
                throw DataErrors.outOfRange("interval");
            }
        };
    }

    private static Interval negated(Object interval) {
        return ((Interval) interval).negated();
    }

    private static BigDecimal decimal(Object factor) {
        double number = (Double) factor;
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            throw DataErrors.outOfRange("interval");
        }
        return Datums.digits(number);
    }

    private static Interval times(Object interval, BigDecimal factor) {
        return ((Interval) interval).times(factor);
    }

    private static Interval quotient(Interval interval, BigDecimal divisor) {
        if (divisor.signum() == 0) {
            throw DataErrors.divisionByZero();
        }
        return Interval.of(
                BigDecimal.valueOf(interval.months()).divide(divisor, MathContext.DECIMAL128),
                BigDecimal.valueOf(interval.days()).divide(divisor, MathContext.DECIMAL128),
                BigDecimal.valueOf(interval.micros()).divide(divisor, MathContext.DECIMAL128));
    }

    /**
     * Months and days are those of a zone's calendar, and need not have 24 hours. Source:
     * PostgreSQL 15 manual §9.9.
     */
    private static Long plus(long instant, Interval by, ZoneId zone) {
        if (TimestampText.isInfinite(instant)) {
            return instant;
        }
        long moved = instant;
        for (Interval part :
                List.of(new Interval(by.months(), 0, 0), new Interval(0, by.days(), 0))) {
            if (part.months() != 0 || part.days() != 0) {
                moved = TimestampText.ofLocal(plus(TimestampText.toLocal(moved, zone), part), zone);
            }
        }
        return Math.addExact(moved, by.micros());
    }

    /** Months first: the day stays, or is the last one of a shorter month. */
    private static Long plus(long timestamp, Interval interval) {
        if (TimestampText.isInfinite(timestamp)) {
            return timestamp;
        }
        long moved = timestamp;
        if (interval.months() != 0) {
            long seconds =
                    Math.floorDiv(timestamp + TimestampText.EPOCH_MICROS, Clock.SECOND_MICROS);
            long shifted = LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC)
                    .plusMonths(interval.months())
                    .toEpochSecond(ZoneOffset.UTC);
            moved = Math.addExact(
                    moved, Math.multiplyExact(shifted - seconds, Clock.SECOND_MICROS));
        }
        long days = Math.multiplyExact((long) interval.days(), Interval.DAY_MICROS);
        return Math.addExact(Math.addExact(moved, days), interval.micros());
    }

    /** Days and time, never months. Source: {@code timestamp_mi}. */
    private static Interval difference(long left, long right) {
        Timestamps.checkFinite(left, right);
        long micros = Math.subtractExact(left, right);
        return new Interval(
                0, Math.toIntExact(micros / Interval.DAY_MICROS), micros % Interval.DAY_MICROS);
    }

    @Override
    public List<AggregateSignature> aggregates() {
        return List.of(
                new AggregateSignature("sum", this, this, () -> new IntervalSum(false)),
                new AggregateSignature("avg", this, this, () -> new IntervalSum(true)));
    }

    private static final class IntervalSum implements Accumulator {
        private final boolean isAverage;
        private Interval sum = new Interval(0, 0, 0);
        private long count;

        IntervalSum(boolean isAverage) {
            this.isAverage = isAverage;
        }

        @Override
        public void add(Object value) {
            include((Interval) value, 1);
        }

        private void include(Interval part, long partCount) {
            try {
                sum = sum.plus(part);
            } catch (ArithmeticException overflow) {
                throw DataErrors.outOfRange("interval");
            }
            count += partCount;
        }

        @Override
        public Object result() {
            if (count == 0) {
                return Null.NULL;
            }
            return isAverage
                    ? checked((a, b) -> quotient((Interval) a, (BigDecimal) b))
                            .apply(sum, BigDecimal.valueOf(count))
                    : sum;
        }

        @Override
        public Object[] partial() {
            return new Object[] {sum, count};
        }

        @Override
        public void merge(Object[] partial) {
            include((Interval) partial[0], (Long) partial[1]);
        }
    }
}
