package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.ast.ConstraintDefinition.Action;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The CHECK and foreign key constraints of a table. Its primary key and unique constraints are
 * indexes.
 *
 * @param all in the order in which they were added
 * @param wasReferenced whether a foreign key has ever referenced the table. The keys are stored
 *     with the referencing tables only; this spares other tables the search for them
 */
@NullMarked
public record Constraints(List<Constraint> all, boolean wasReferenced) {
    public static final Constraints NONE = new Constraints(List.of(), false);

    private static final int FORMAT = 1;

    public Constraints {
        all = List.copyOf(all);
    }

    public List<Constraint.Check> checks() {
        return only(Constraint.Check.class);
    }

    public List<Constraint.ForeignKey> foreignKeys() {
        return only(Constraint.ForeignKey.class);
    }

    private <T> List<T> only(Class<T> kind) {
        return all.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public Optional<Constraint> named(String name) {
        return all.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    public boolean has(String name) {
        return named(name).isPresent();
    }

    public boolean isValidated(String name) {
        return named(name).filter(Constraint::isValidated).isPresent();
    }

    public Constraints with(Constraint constraint) {
        return withAll(List.of(constraint));
    }

    public Constraints withAll(List<Constraint> added) {
        List<Constraint> more = new ArrayList<>(all);
        more.addAll(added);
        return new Constraints(more, wasReferenced);
    }

    public Constraints referenced() {
        return new Constraints(all, true);
    }

    public Constraints validated(String name) {
        return map(one -> one.name().equals(name) ? one.with(name, true) : one);
    }

    public Constraints renamed(String name, String newName) {
        return map(one -> one.name().equals(name) ? one.with(newName, one.isValidated()) : one);
    }

    public Constraints without(String name) {
        return without(one -> one.name().equals(name));
    }

    public Constraints without(Predicate<Constraint> isDropped) {
        return new Constraints(all.stream().filter(isDropped.negate()).toList(), wasReferenced);
    }

    /** The same after the referenced tables have got other ids. */
    public Constraints withTableIds(LongUnaryOperator newId) {
        return map(one -> one instanceof Constraint.ForeignKey key
                ? key.to(newId.applyAsLong(key.tableId()))
                : one);
    }

    public Constraints map(UnaryOperator<Constraint> change) {
        return new Constraints(all.stream().map(change).toList(), wasReferenced);
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(64).u8(FORMAT).bool(wasReferenced);
        return out.list(all, one -> write(out, one)).toBytes();
    }

    private static void write(ByteWriter out, Constraint one) {
        out.text(one.name()).bool(one.isValidated()).list(one.columnIds(), id -> out.varint(id));
        switch (one) {
            case Constraint.ForeignKey key -> {
                out.bool(true)
                        .varint(key.tableId())
                        .list(key.referencedIds(), id -> out.varint(id));
                out.bool(key.isMatchFull()).constant(key.onDelete()).constant(key.onUpdate());
            }
            case Constraint.Check check -> out.bool(false).text(check.sql());
        }
    }

    /** Throws {@link io.biplane.base.codec.CorruptDataException}. */
    public static Constraints decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        boolean wasReferenced = in.bool();
        return new Constraints(in.list(() -> read(in)), wasReferenced);
    }

    private static Constraint read(ByteReader in) {
        String name = in.text();
        boolean isValidated = in.bool();
        List<Integer> columnIds = List.copyOf(in.list(in::varint32));
        return in.bool()
                ? new Constraint.ForeignKey(
                        name,
                        isValidated,
                        columnIds,
                        in.varint(),
                        List.copyOf(in.list(in::varint32)),
                        in.bool(),
                        in.constant(Action.values()),
                        in.constant(Action.values()))
                : new Constraint.Check(name, isValidated, columnIds, in.text());
    }
}
