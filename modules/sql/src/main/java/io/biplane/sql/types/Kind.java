package io.biplane.sql.types;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sql.types.style.Utf8;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What the values of a type are, and everything that depends on it: their text, their bytes on the
 * wire and in storage, their order, the conversions and operators they bring along. One object for
 * each row of {@code pg_type}; a {@link SqlType} adds the width.
 *
 * <p>Nobody asks which kind a value is of in order to treat it one way or the other: that way
 * becomes a method here. Kinds that other code has to name are constants of this class; all others
 * are known by the registry alone ({@code io.biplane.sql.types.registry}), which a new kind is
 * added to.
 *
 * <p>Values are immutable. Their {@code equals} and {@code hashCode} are SQL's equality, but for
 * numbers, which {@link Datums#hashable} makes so.
 */
public abstract class Kind {
    /** {@code Boolean}. */
    public static final Kind BOOL = new BoolKind();
    /** {@code Long}. */
    public static final Kind INT8 = new IntegerKind(
            new Entry("int8", 20, 1016, Category.NUMERIC),
            "bigint",
            Long.BYTES,
            List.of("int", "integer", "bigint", "int64"));
    /** {@code Long}, range-checked when stored or cast. */
    public static final Kind INT4 = new IntegerKind(
            new Entry("int4", 23, 1007, Category.NUMERIC), "integer", Integer.BYTES, List.of());
    /** {@code Long}, range-checked when stored or cast. */
    public static final Kind INT2 = new IntegerKind(
            new Entry("int2", 21, 1005, Category.NUMERIC),
            "smallint",
            Short.BYTES,
            List.of("smallint"));
    /** {@code Double}. */
    public static final Kind FLOAT8 = new FloatKind();
    /** {@code Double} that equals a {@code float}. */
    public static final Kind FLOAT4 = new RealKind();
    /** {@code BigDecimal}; {@code Double} for NaN and the infinities. */
    public static final Kind DECIMAL = new DecimalKind();
    /** {@code String}. */
    public static final Kind STRING =
            new TextKind(new Entry("string", 25, 1009, Category.STRING), "text", List.of("text"));
    /** {@code String} of at most {@code width} code points when stored or cast. */
    public static final Kind VARCHAR = new TextKind(
            new Entry("varchar", 1043, 1015, Category.STRING), "character varying", List.of());
    /** {@link Bytes}. */
    public static final Kind BYTES = new BytesKind();
    /** {@code Long}: microseconds since 2000-01-01 00:00, no time zone. */
    public static final Kind TIMESTAMP = new TimestampKind(
            new Entry("timestamp", 1114, 1115, Category.DATETIME), "timestamp without time zone");
    /** {@code Long}: microseconds since 2000-01-01 00:00 UTC. */
    public static final Kind TIMESTAMPTZ = new TimestampKind(
            new Entry("timestamptz", 1184, 1185, Category.DATETIME), "timestamp with time zone");
    /** {@code java.util.UUID}. */
    public static final Kind UUID = new UuidKind();
    /** NULL and string literals whose type is not settled; never a column's. */
    public static final Kind UNKNOWN =
            new TextKind(new Entry("unknown", 705, 0, Category.UNKNOWN), "unknown", List.of());

    /** The oids of enums begin here, as those of tables do. */
    public static final int FIRST_USER_OID = 100_000;

    /** Families within which values are converted freely. Source: {@code pg_type.typcategory}. */
    public enum Category {
        ARRAY,
        BOOLEAN,
        DATETIME,
        NUMERIC,
        STRING,
        TIMESPAN,
        UNKNOWN,
        USER
    }

    /**
     * What identifies a kind.
     *
     * @param name Biplane's name in lower case, as CockroachDB's; stored in descriptors
     * @param oid the id in {@code pg_type}
     * @param arrayOid the id of the type of its arrays, 0 if there are none
     */
    public record Entry(String name, int oid, int arrayOid, Category category) {}

    private final Entry entry;
    private final Class<?> valueClass;

    /** @param valueClass class of all values */
    protected Kind(Entry entry, Class<?> valueClass) {
        this.entry = entry;
        this.valueClass = valueClass;
    }

    // ---- what it is called ----

    /** The name in messages, in lower case. */
    public final String sqlName() {
        return entry.name();
    }

    /** The name that descriptors store: {@link #sqlName} in upper case. */
    public final String name() {
        return entry.name().toUpperCase(Locale.ROOT);
    }

    public final int oid() {
        return entry.oid();
    }

    /** The id of the type of arrays of this kind; 0 if there are none. */
    public final int arrayOid() {
        return entry.arrayOid();
    }

    /** Whether it is an enum, or an array of one. */
    public final boolean isUserDefined() {
        return entry.oid() >= FIRST_USER_OID;
    }

    public final Category category() {
        return entry.category();
    }

    /** What PostgreSQL's {@code format_type} prints: {@code bigint}. */
    public String standardName() {
        return entry.name();
    }

    /** The same with the width that {@link SqlType#modifier} has put into a number. */
    public String standardName(int modifier) {
        int width = modifier - MODIFIER_OFFSET;
        boolean hasWidth = width > 0
                && withModifiers(List.of(width))
                        .filter(type -> type.width() > 0)
                        .isPresent();
        return hasWidth ? standardName() + "(" + width + ")" : standardName();
    }

    /** Names in SQL beside {@link #sqlName}. */
    public List<String> aliases() {
        return List.of();
    }

    public final Class<?> valueClass() {
        return valueClass;
    }

    // ---- text and wire ----

    /** The value that {@code text} writes; fails with 22P02, 22003 or 22008. */
    public abstract Object parse(String text);

    /** The value, not NULL, as PostgreSQL sends it in text format. */
    public String format(Object value) {
        return value.toString();
    }

    /**
     * The value as text within SQL; differs from the wire for BOOL. Source: PostgreSQL's
     * {@code booltext}.
     */
    public String toText(Object value) {
        return format(value);
    }

    /**
     * Whether text depends on the session's variables or on names in its catalog; the methods below
     * differ then from those above.
     */
    public boolean isStyled() {
        return false;
    }

    /** Whether what a text means depends on the session, and not only how a value is written. */
    public boolean isReadByStyle() {
        return isStyled();
    }

    /** Whether values are instants, of which clocks show what the session's zone says. */
    public boolean isInstant() {
        return false;
    }

    /** Names of the elements, for {@code (value).name}; empty if they have none. */
    public List<String> fields() {
        return List.of();
    }

    /** Whether text depends on names in the catalog. */
    public boolean isNamed() {
        return false;
    }

    /** The value that {@code text} writes in a session with {@code style}. */
    public Object parse(String text, TextStyle style) {
        return parse(text);
    }

    /** The value, not NULL, as a session with {@code style} is sent it in text format. */
    public String format(Object value, TextStyle style) {
        return format(value);
    }

    /** The value, not NULL, as a Java program expects it: as JDBC 4.2 maps dates and times. */
    public Object toJava(Object value) {
        return value;
    }

    /** The value as PostgreSQL sends it in binary format, without the length before it. */
    public abstract byte[] toBinary(Object value);

    /** The inverse of {@link #toBinary}; fails with 22P03. */
    public abstract Object fromBinary(byte[] bytes);

    /** The same of bytes that a client binds, which are checked more strictly. */
    public Object fromParameter(byte[] bytes) {
        return fromBinary(bytes);
    }

    /** Bytes of {@link #toBinary}, -1 if they differ. Source: {@code pg_type.typlen}. */
    public int binaryLength() {
        return -1;
    }

    /** The kind of the elements, if values have such. */
    public Optional<Kind> element() {
        return Optional.empty();
    }

    /** The subscript of the first element, if values have elements. */
    public long firstSubscript() {
        return 1;
    }

    /** Whether values are whole numbers. */
    public final boolean isInteger() {
        return general() == INT8;
    }

    /** Whether values are exact numbers that may have a fraction. */
    public final boolean isDecimal() {
        return this == DECIMAL;
    }

    /** The element with a number as SQL counts them; NULL if there is none. */
    public Object at(Object value, long subscript) {
        throw new InvariantViolation(this + " has no elements");
    }

    // ---- order and storage ----

    /** Order of two values that are not NULL: the order of their keys. */
    public abstract int compare(Object left, Object right);

    /** Whether addition wraps around, so that a sum may sort before its operands. */
    public boolean isCyclic() {
        return false;
    }

    /** Whether values can stand in keys. */
    public boolean isIndexable() {
        return true;
    }

    /**
     * Whether a key shows less than the value, so that the value has to be stored beside it, too.
     * CockroachDB calls such encodings composite.
     */
    public boolean hasCompositeKey() {
        return false;
    }

    /** Whether values that are equal may still be told apart: 1.0 and 1.00, a month and 30 days. */
    public boolean hasEqualVariants() {
        return hasCompositeKey();
    }

    /** Appends the value, not NULL, to a key; self-delimiting, bytes order as values do. */
    public abstract void writeKey(KeyWriter writer, Object value);

    /** Reads back what {@link #writeKey} wrote, no NULL. */
    public abstract Object readKey(KeyReader reader);

    /** Appends the value, not NULL, to a row's value: as in keys, unless those lose something. */
    public void writeValue(KeyWriter writer, Object value) {
        writeKey(writer, value);
    }

    /** Reads back what {@link #writeValue} wrote. */
    public Object readValue(KeyReader reader) {
        return readKey(reader);
    }

    // ---- width ----

    /** Added to a width, so that no width is -1. Source: PostgreSQL's {@code VARHDRSZ}. */
    static final int MODIFIER_OFFSET = 4;

    /** Width and scale in one number. */
    public int modifier(int width, int scale) {
        return width;
    }

    /**
     * The type with {@code modifiers}, the numbers in parentheses, at least one; empty if it takes
     * none such.
     */
    public Optional<SqlType> withModifiers(List<Integer> modifiers) {
        return Optional.empty();
    }

    /** Whether values of the same class may have to change to be stored in {@code type}. */
    public boolean isFitted(SqlType type) {
        return type.width() > 0;
    }

    /** As {@code SHOW CREATE TABLE} prints a type of this kind with its numbers, 0 for none. */
    public String describe(int width, int scale) {
        if (width == 0) {
            return name();
        }
        return name() + (scale == 0 ? "(" + width + ")" : "(" + width + "," + scale + ")");
    }

    /**
     * Makes {@code value} fit {@code type}, which is of this kind. A cast truncates text that is
     * too long, an assignment refuses it (22001). Numbers out of range are refused (22003).
     */
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        return value;
    }

    // ---- what it brings along ----

    /**
     * The kind that values become when they meet others of their family: all integers INT8, all
     * text STRING. Its values are of the same class.
     */
    public Kind general() {
        return this;
    }

    /** Conversions from or to this kind, except through text. */
    public List<Conversion> conversions() {
        return List.of();
    }

    /** Operators beside comparisons, which every kind has. */
    public List<OperatorSignature> operators() {
        return List.of();
    }

    /** Aggregates beside {@code count}, {@code min} and {@code max}, which every kind has. */
    public List<AggregateSignature> aggregates() {
        return List.of();
    }

    /** A kind whose values are {@code Long}, ordered by number and sent with a fixed length. */
    public abstract static class OfLong extends Kind {
        private final int length;

        /** @param length bytes on the wire, at most 8 */
        protected OfLong(Entry entry, int length) {
            super(entry, Long.class);
            this.length = length;
        }

        @Override
        public byte[] toBinary(Object value) {
            byte[] bytes = new byte[length];
            long rest = (Long) value;
            for (int i = length - 1; i >= 0; i--) {
                bytes[i] = (byte) rest;
                rest >>= Byte.SIZE;
            }
            return bytes;
        }

        @Override
        public Object fromBinary(byte[] bytes) {
            if (bytes.length != length) {
                throw DataErrors.invalidBinary(sqlName());
            }
            long value = bytes[0];
            for (int i = 1; i < length; i++) {
                value = value << Byte.SIZE | bytes[i] & 0xFF;
            }
            return value;
        }

        @Override
        public final int binaryLength() {
            return length;
        }

        @Override
        public final int compare(Object left, Object right) {
            return Long.compare((Long) left, (Long) right);
        }

        @Override
        public final void writeKey(KeyWriter writer, Object value) {
            writer.varint((Long) value);
        }

        @Override
        public final Object readKey(KeyReader reader) {
            return reader.varint();
        }
    }

    /**
     * A kind whose values are microseconds, and whose types may keep fewer digits of a second. The
     * width of such a type is its precision plus 1, since a width of 0 means all six digits.
     */
    public abstract static class OfMicros extends OfLong {
        private static final int PRECISION_MAX = 6;

        protected OfMicros(Entry entry) {
            super(entry, Long.BYTES);
        }

        /** As in PostgreSQL, a precision above 6 means 6. */
        @Override
        public final Optional<SqlType> withModifiers(List<Integer> modifiers) {
            int precision = modifiers.get(0);
            return modifiers.size() == 1
                    ? Optional.of(
                            new SqlType(this, precision < PRECISION_MAX ? precision + 1 : 0, 0))
                    : Optional.empty();
        }

        /** {@code atttypmod} is the precision itself, without the offset of other types. */
        @Override
        public final int modifier(int width, int scale) {
            return width - 1 - MODIFIER_OFFSET;
        }

        @Override
        public final String standardName(int modifier) {
            return modifier < 0
                    ? standardName()
                    : standardName().replaceFirst(" ", "(" + modifier + ") ");
        }

        @Override
        public final String describe(int width, int scale) {
            return width == 0 ? name() : name() + "(" + (width - 1) + ")";
        }

        /** Rounds half away from zero. Source: PostgreSQL's {@code AdjustTimestampForTypmod}. */
        @Override
        public final Object fit(Object value, SqlType type, boolean isAssignment) {
            if (type.width() == 0
                    || !(value instanceof Long micros)
                    || TimestampText.isInfinite(micros)) {
                return value;
            }
            long unit = BigInteger.TEN.pow(PRECISION_MAX + 1 - type.width()).longValue();
            return Long.signum(micros) * ((Math.abs(micros) + unit / 2) / unit * unit);
        }
    }

    /** A kind whose values are {@code String}, ordered by code point. */
    public abstract static class OfString extends Kind {
        protected OfString(Entry entry) {
            super(entry, String.class);
        }

        @Override
        public Object parse(String text) {
            return text;
        }

        @Override
        public byte[] toBinary(Object value) {
            return ((String) value).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object fromBinary(byte[] bytes) {
            return parse(Utf8.decode(bytes));
        }

        @Override
        public final int compare(Object left, Object right) {
            return Datums.compareText((String) left, (String) right);
        }

        @Override
        public final void writeKey(KeyWriter writer, Object value) {
            writer.bytes(((String) value).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public final Object readKey(KeyReader reader) {
            return new String(reader.bytes(), StandardCharsets.UTF_8);
        }
    }

    /** The object id: the same in every process. */
    @Override
    public final int hashCode() {
        return entry.oid();
    }

    /** A built-in kind has one object. An enum has one for each descriptor that holds it. */
    @Override
    public final boolean equals(Object other) {
        return this == other
                || isUserDefined() && other instanceof Kind kind && kind.oid() == oid();
    }

    @Override
    public final String toString() {
        return name();
    }
}
