package io.biplane.sql.types.registry;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.enums.EnumValue;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A kind as bytes: its oid and, for an enum or an array of one, the enum's definition. */
@NullMarked
public final class KindCodec {
    /** In place of an enum's id: the stored labels of renamed values come first. */
    private static final long HAS_STORED_LABELS = 0;

    private KindCodec() {}

    public static void write(ByteWriter out, Kind kind) {
        out.varint(kind.oid());
        if (kind.isUserDefined()) {
            EnumType defined = EnumType.within(kind).orElseThrow();
            if (!defined.storedLabels().isEmpty()) {
                out.varint(HAS_STORED_LABELS).varint(defined.storedLabels().size());
                defined.storedLabels().forEach((order, label) -> out.f64(order).text(label));
            }
            out.varint(defined.id()).text(defined.schema()).text(defined.name());
            out.varint(defined.values().size());
            defined.values().forEach(value -> value.write(out));
        }
    }

    /** Throws {@link CorruptDataException} for a kind that this build does not have. */
    public static Kind read(ByteReader in) {
        int oid = in.varint32();
        if (oid < Kind.FIRST_USER_OID) {
            return Types.withOid(oid)
                    .orElseThrow(() -> new CorruptDataException(
                            CorruptDataException.Reason.UNKNOWN_TYPE,
                            "this build has no type " + oid));
        }
        long id = in.varint();
        TreeMap<Double, String> storedLabels = new TreeMap<>();
        if (id == HAS_STORED_LABELS) {
            for (int left = in.count(Double.BYTES); left > 0; left--) {
                storedLabels.put(in.f64(), in.text());
            }
            id = in.varint();
        }
        String schema = in.text();
        String name = in.text();
        List<EnumValue> values = new ArrayList<>();
        for (int left = in.count(Double.BYTES); left > 0; left--) {
            values.add(EnumValue.read(in));
        }
        EnumType defined = new EnumType(id, schema, name, values, storedLabels);
        Kind kind = defined.kind();
        return oid == kind.oid() ? kind : Types.arrayOf(defined);
    }
}
