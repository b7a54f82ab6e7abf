package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.sql.ast.ObjectType;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * What a descriptor says beyond columns, indexes and constraints. It refers to columns by id.
 *
 * @param schema the name of its schema; {@link QualifiedName#NO_SCHEMA} for a schema
 * @param identities the identity columns, each with whether it is GENERATED ALWAYS
 */
@NullMarked
public record ObjectInfo(
        ObjectType type,
        String schema,
        Optional<SequenceDefinition> sequence,
        Optional<ViewDefinition> view,
        SortedMap<Integer, Boolean> identities,
        Comments comments) {
    /** That of a plain table in {@code public}. */
    public static final ObjectInfo NONE = of(ObjectType.TABLE);

    private static final int FORMAT = 1;

    public ObjectInfo {
        identities = Collections.unmodifiableSortedMap(new TreeMap<>(identities));
    }

    public static ObjectInfo of(ObjectType type) {
        return new ObjectInfo(
                type,
                Securable.SCHEMA,
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                Comments.NONE);
    }

    public ObjectInfo in(String newSchema) {
        return new ObjectInfo(type, newSchema, sequence, view, identities, comments);
    }

    public ObjectInfo with(SequenceDefinition definition) {
        return new ObjectInfo(type, schema, Optional.of(definition), view, identities, comments);
    }

    public ObjectInfo with(ViewDefinition definition) {
        return new ObjectInfo(
                type, schema, sequence, Optional.of(definition), identities, comments);
    }

    public ObjectInfo with(Comments newComments) {
        return new ObjectInfo(type, schema, sequence, view, identities, newComments);
    }

    /** @param isAlways empty if the column is no identity column any more */
    public ObjectInfo withIdentity(int column, Optional<Boolean> isAlways) {
        TreeMap<Integer, Boolean> all = new TreeMap<>(identities);
        isAlways.ifPresentOrElse(always -> all.put(column, always), () -> all.remove(column));
        return new ObjectInfo(type, schema, sequence, view, all, comments);
    }

    public boolean isIdentity(int column) {
        return identities.containsKey(column);
    }

    public boolean isAlwaysIdentity(int column) {
        return identities.getOrDefault(column, false);
    }

    /** After a restore, which gives objects new ids. An id of 0 stands for one that is left out. */
    public ObjectInfo withIds(LongUnaryOperator ids) {
        return new ObjectInfo(
                type,
                schema,
                sequence.map(old -> old.ownedBy(old.owner()
                        .map(owner -> new SequenceDefinition.Owner(
                                ids.applyAsLong(owner.table()), owner.column()))
                        .filter(owner -> owner.table() != 0))),
                view.map(old -> old.withIds(ids)),
                identities,
                comments);
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(64).varint(FORMAT).constant(type).text(schema);
        sequence.ifPresent(definition -> definition.write(out));
        view.ifPresent(definition -> definition.write(out));
        out.varint(identities.size());
        identities.forEach((column, isAlways) -> out.varint(column).bool(isAlways));
        comments.write(out);
        return out.toBytes();
    }

    /** Throws {@link CorruptDataException}. */
    public static ObjectInfo decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        if (in.varint() != FORMAT) {
            throw new CorruptDataException(
                    CorruptDataException.Reason.MALFORMED, "unknown format of an object");
        }
        ObjectType type = in.constant(ObjectType.values());
        String schema = in.text();
        Optional<SequenceDefinition> sequence = type == ObjectType.SEQUENCE
                ? Optional.of(SequenceDefinition.read(in))
                : Optional.empty();
        Optional<ViewDefinition> view =
                type == ObjectType.VIEW ? Optional.of(ViewDefinition.read(in)) : Optional.empty();
        TreeMap<Integer, Boolean> identities = new TreeMap<>();
        for (int left = in.count(2); left > 0; left--) {
            identities.put(in.varint32(), in.bool());
        }
        return new ObjectInfo(type, schema, sequence, view, identities, Comments.read(in));
    }
}
