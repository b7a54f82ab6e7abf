package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.registry.KindCodec;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The options of a sequence.
 *
 * @param type INT2, INT4 or INT8
 * @param increment not 0
 * @param cache shown in the catalog; no session keeps values between statements
 * @param owner the column with which the sequence is dropped
 */
@NullMarked
public record SequenceDefinition(
        Kind type,
        long start,
        long increment,
        long min,
        long max,
        long cache,
        boolean isCycle,
        Optional<Owner> owner) {
    /** A column, by the ids of its table and itself. */
    public record Owner(long table, int column) {}

    public SequenceDefinition ownedBy(Optional<Owner> column) {
        return new SequenceDefinition(type, start, increment, min, max, cache, isCycle, column);
    }

    public boolean isOwnedBy(long table) {
        return owner.isPresent() && owner.get().table() == table;
    }

    /** The value after {@code last}; empty at the end of a sequence that does not cycle. */
    public OptionalLong after(long last) {
        long next = last + increment;
        boolean isPast = increment > 0 ? next > max || next < last : next < min || next > last;
        if (!isPast) {
            return OptionalLong.of(next);
        }
        return isCycle ? OptionalLong.of(increment > 0 ? min : max) : OptionalLong.empty();
    }

    void write(ByteWriter out) {
        KindCodec.write(out, type);
        out.i64(start).i64(increment).i64(min).i64(max).i64(cache).bool(isCycle);
        out.bool(owner.isPresent());
        owner.ifPresent(column -> out.varint(column.table()).varint(column.column()));
    }

    static SequenceDefinition read(ByteReader in) {
        return new SequenceDefinition(
                KindCodec.read(in),
                in.i64(),
                in.i64(),
                in.i64(),
                in.i64(),
                in.i64(),
                in.bool(),
                in.bool() ? Optional.of(new Owner(in.varint(), in.varint32())) : Optional.empty());
    }
}
