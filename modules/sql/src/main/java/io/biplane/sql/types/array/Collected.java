package io.biplane.sql.types.array;

import io.biplane.sql.types.AggregateSignature.Accumulator;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** An aggregate that computes its result from all values that are not NULL. Of none, it is NULL. */
@NullMarked
public final class Collected implements Accumulator {
    private final List<Object> values = new ArrayList<>();
    private final Function<List<Object>, Object> finish;

    public Collected(Function<List<Object>, Object> finish) {
        this.finish = finish;
    }

    @Override
    public void add(Object value) {
        values.add(value);
    }

    @Override
    public Object result() {
        return values.isEmpty() ? Null.NULL : finish.apply(values);
    }

    @Override
    public Object[] partial() {
        return values.toArray();
    }

    @Override
    public void merge(Object[] partial) {
        values.addAll(Arrays.asList(partial));
    }
}
