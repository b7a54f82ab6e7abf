package io.biplane.sql.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.array.RecordValue;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.enums.EnumValue;
import io.biplane.sql.types.registry.Types;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Bytes of values that say themselves what they are: the id of a kind, then the value in that
 * kind's binary form. Kinds that share a Java class share the first one's form, so that the value
 * comes back as it was, whatever the column.
 *
 * <p>Numbers below all of PostgreSQL's ids stand for what has no such form: NULL, rows and arrays,
 * whose elements say what they are, and decimals, whose binary form may ask for a hundred thousand
 * digits with a few bytes.
 */
public final class ValueCodec {
    private static final int NULL = 0;
    private static final int ROW = 1;
    private static final int ARRAY = 2;
    private static final int DECIMAL = 3;
    private static final int ENUM = 10;
    private static final int RECORD = 9;

    /** Source: PostgreSQL {@code MAXDIM}, the most dimensions of an array. */
    private static final int DEPTH_MAX = 6;
    /** Source: PostgreSQL 15 manual §8.1.2, digits before the decimal point. */
    private static final int SCALE_MAX = 131_072;

    private static final IdentityHashMap<Class<?>, Kind> BY_CLASS = new IdentityHashMap<>();

    static {
        Types.all().forEach(kind -> BY_CLASS.putIfAbsent(kind.valueClass(), kind));
    }

    private ValueCodec() {}

    /** Writes a value; what an accumulator knows, an {@code Object[]}, is one among servers. */
    public static void write(ByteWriter out, Object value) {
        if (value == Null.NULL) {
            out.varint(NULL);
        } else if (value instanceof Object[] row) {
            writeAll(out.varint(ROW), List.of(row));
        } else if (value instanceof SqlArray array) {
            writeAll(out.varint(ARRAY), array.elements());
        } else if (value instanceof RecordValue row) {
            writeAll(out.varint(RECORD).bool(row.isNumbered()), row.fields());
            row.kinds().forEach(kind -> out.varint(kind.oid()));
        } else if (value instanceof EnumValue label) {
            label.write(out.varint(ENUM));
        } else if (value instanceof BigDecimal decimal) {
            out.varint(DECIMAL)
                    .signedVarint(decimal.scale())
                    .varBytes(decimal.unscaledValue().toByteArray());
        } else {
            writeKind(out, value);
        }
    }

    private static void writeKind(ByteWriter out, Object value) {
        Kind known = BY_CLASS.get(value.getClass());
        Kind kind = known == null ? kindAbove(value) : known;
        out.varint(kind.oid());
        if (kind.binaryLength() < 0) {
            out.varBytes(kind.toBinary(value));
        } else {
            out.raw(kind.toBinary(value));
        }
    }

    /** Of values whose kind names a class above theirs. */
    private static Kind kindAbove(Object value) {
        return Types.all().stream()
                .filter(kind -> kind.valueClass().isInstance(value))
                .findFirst()
                .orElseThrow(() -> new InvariantViolation(
                        "no type has values of " + value.getClass().getName()));
    }

    public static void writeAll(ByteWriter out, List<Object> values) {
        out.varint(values.size());
        for (Object value : values) {
            write(out, value);
        }
    }

    public static Object read(ByteReader in) {
        return read(in, 0);
    }

    public static List<Object> readAll(ByteReader in) {
        return readAll(in, 0);
    }

    private static List<Object> readAll(ByteReader in, int depth) {
        if (depth > DEPTH_MAX) {
            throw malformed("values within values, " + depth + " deep");
        }
        int count = in.count(1);
        List<Object> values = new ArrayList<>(in.room(count));
        for (int i = 0; i < count; i++) {
            values.add(read(in, depth));
        }
        return values;
    }

    private static Object read(ByteReader in, int depth) {
        int oid = in.varint32();
        return switch (oid) {
            case NULL -> Null.NULL;
            case ROW -> readAll(in, depth + 1).toArray();
            case ARRAY -> new SqlArray(readAll(in, depth + 1));
            case RECORD -> readRecord(in, depth);
            case DECIMAL -> readDecimal(in);
            case ENUM -> EnumValue.read(in);
            default -> readKind(in, oid);
        };
    }

    private static RecordValue readRecord(ByteReader in, int depth) {
        boolean isNumbered = in.bool();
        List<Object> fields = readAll(in, depth + 1);
        List<Kind> kinds = new ArrayList<>(fields.size());
        while (kinds.size() < fields.size()) {
            kinds.add(Types.withOid(in.varint32())
                    .orElseThrow(() -> malformed("a field of an unknown type")));
        }
        return new RecordValue(kinds, fields, isNumbered);
    }

    private static BigDecimal readDecimal(ByteReader in) {
        long scale = in.signedVarint();
        if (Math.abs(scale) > SCALE_MAX) {
            throw malformed("a decimal of scale " + scale);
        }
        return new BigDecimal(new BigInteger(in.varBytes()), (int) scale);
    }

    private static Object readKind(ByteReader in, int oid) {
        Kind kind = Types.withOid(oid).orElseThrow(() -> malformed("no type has the id " + oid));
        int length = kind.binaryLength();
        return kind.fromBinary(length < 0 ? in.varBytes() : in.raw(length));
    }

    private static CorruptDataException malformed(String what) {
        return new CorruptDataException(Reason.MALFORMED, what);
    }
}
