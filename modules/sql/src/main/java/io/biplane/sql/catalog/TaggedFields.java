package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The fields of one part of a descriptor. Each is stored as its tag, its length and its bytes, in
 * the order of tags. A field with its default value is left out, so a new one needs no new format.
 * An unknown tag is refused: a reader that skipped it would ignore a rule of the table.
 *
 * @param <T> the tags, stored by position: add new ones at the end
 */
@NullMarked
final class TaggedFields<T extends Enum<T>> {
    private final SortedMap<T, byte[]> bodies = new TreeMap<>();

    /** Throws {@link CorruptDataException}. */
    static <T extends Enum<T>> TaggedFields<T> read(ByteReader in, T[] tags) {
        TaggedFields<T> fields = new TaggedFields<>();
        for (int left = in.count(2); left > 0; left--) {
            fields.bodies.put(in.constant(tags), in.varBytes());
        }
        return fields;
    }

    void write(ByteWriter out) {
        out.varint(bodies.size());
        bodies.forEach((tag, body) -> out.constant(tag).varBytes(body));
    }

    TaggedFields<T> put(T tag, Consumer<ByteWriter> body) {
        ByteWriter out = new ByteWriter(32);
        body.accept(out);
        bodies.put(tag, out.toBytes());
        return this;
    }

    TaggedFields<T> putIf(boolean isSet, T tag, Consumer<ByteWriter> body) {
        return isSet ? put(tag, body) : this;
    }

    /** A field without bytes, which is there or not. */
    TaggedFields<T> flag(T tag, boolean isSet) {
        return putIf(isSet, tag, _ -> {});
    }

    boolean has(T tag) {
        return bodies.containsKey(tag);
    }

    <V> Optional<V> optional(T tag, Function<ByteReader, V> body) {
        return Optional.ofNullable(bodies.get(tag)).map(ByteReader::new).map(body);
    }

    /** Throws {@link CorruptDataException} if the field is missing. */
    ByteReader required(T tag) {
        return optional(tag, in -> in)
                .orElseThrow(() -> new CorruptDataException(
                        CorruptDataException.Reason.MALFORMED, "no field " + tag));
    }
}
