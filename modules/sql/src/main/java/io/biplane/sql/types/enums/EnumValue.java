package io.biplane.sql.types.enums;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;

/**
 * A value of an enum.
 *
 * @param order its position among the others, as in {@code pg_enum.enumsortorder}; never changes
 */
public record EnumValue(double order, String label) {
    public void write(ByteWriter out) {
        out.f64(order).text(label);
    }

    public static EnumValue read(ByteReader in) {
        return new EnumValue(in.f64(), in.text());
    }

    @Override
    public String toString() {
        return label;
    }
}
