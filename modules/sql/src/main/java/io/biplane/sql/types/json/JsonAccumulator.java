package io.biplane.sql.types.json;

import io.biplane.sql.types.AggregateSignature.Accumulator;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.array.ArrayAccumulator;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.style.TextStyle;

import org.jspecify.annotations.NullMarked;

/** {@code jsonb_agg}: the values of a group in the order they come. */
@NullMarked
public final class JsonAccumulator implements Accumulator {
    /** The aggregate that leaves out NULLs, which stand for the rows that FILTER has rejected. */
    public static final String FILTERED = "jsonb_agg_filtered";

    private final Kind kind;
    private final ArrayAccumulator values;

    public JsonAccumulator(Kind kind, boolean keepsNulls) {
        this.kind = kind;
        this.values = new ArrayAccumulator(keepsNulls);
    }

    @Override
    public void add(Object value) {
        values.add(JsonValues.of(kind, value, TextStyle.DEFAULT));
    }

    @Override
    public void addNull() {
        values.addNull();
    }

    @Override
    public Object result() {
        return values.result() instanceof SqlArray array
                ? JsonValues.array(array.elements())
                : Null.NULL;
    }

    @Override
    public Object[] partial() {
        return values.partial();
    }

    @Override
    public void merge(Object[] partial) {
        values.merge(partial);
    }
}
