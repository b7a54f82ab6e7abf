package io.biplane.sql.bind;

import io.biplane.sql.ast.ConstraintDefinition.Action;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.Constraints;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Null;
import io.biplane.sql.typing.Coercion;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the constraints that one change can violate, by following its cascades. Used once. */
@NullMarked
final class ConstraintBinder {
    /** What can happen to rows of a table: deletion, or else new values in these columns. */
    private record Write(long tableId, boolean isDelete, List<Integer> ordinals) {}

    private record KeyId(long childId, int number) {}

    private final BindingContext context;
    private final List<BoundConstraints.Check> checks = new ArrayList<>();
    private final Set<Long> checked = new TreeSet<>();
    private final Map<KeyId, BoundConstraints.ForeignKey> keys = new LinkedHashMap<>();
    private final Map<Long, TableDescriptor> tables = new TreeMap<>();
    private final Set<Write> seen = new LinkedHashSet<>();
    private final ArrayDeque<Runnable> todo = new ArrayDeque<>();

    private ConstraintBinder(BindingContext context) {
        this.context = context;
    }

    /** @param updated the columns that a conflict can change in an existing row */
    static BoundConstraints ofInsert(
            BindingContext context, TableDescriptor table, List<Integer> updated) {
        if (table.constraints().equals(Constraints.NONE)) {
            return BoundConstraints.NONE;
        }
        ConstraintBinder binder = new ConstraintBinder(context);
        Reference.from(context.catalog(), table).forEach(binder::add);
        return binder.bind(table, false, updated);
    }

    static BoundConstraints ofUpdate(
            BindingContext context, TableDescriptor table, List<Integer> updated) {
        return new ConstraintBinder(context).bind(table, false, updated);
    }

    static BoundConstraints ofDelete(BindingContext context, TableDescriptor table) {
        return new ConstraintBinder(context).bind(table, true, List.of());
    }

    private BoundConstraints bind(TableDescriptor table, boolean isDelete, List<Integer> ordinals) {
        schedule(table, isDelete, ordinals);
        while (!todo.isEmpty()) {
            todo.remove().run();
        }
        return new BoundConstraints(
                List.copyOf(checks), List.copyOf(keys.values()), List.copyOf(tables.values()));
    }

    private void schedule(TableDescriptor table, boolean isDelete, List<Integer> ordinals) {
        if (seen.add(new Write(table.id(), isDelete, ordinals))) {
            todo.add(() -> visit(table, isDelete, ComputedColumns.mayChangeWith(table, ordinals)));
        }
    }

    private void visit(TableDescriptor table, boolean isDelete, List<Integer> ordinals) {
        if (!isDelete && checked.add(table.id())) {
            // PostgreSQL tests them in the order of their names.
            table.constraints().checks().stream()
                    .sorted(Comparator.comparing(Constraint.Check::name))
                    .forEach(check -> checks.add(new BoundConstraints.Check(
                            table.id(),
                            check.name(),
                            CheckExpressions.bind(
                                    table,
                                    ChangeBinder.parse(check.sql()),
                                    context.parameters()))));
        }
        for (Reference reference : Reference.from(context.catalog(), table)) {
            if (!Collections.disjoint(reference.childOrdinals(), ordinals)) {
                add(reference);
            }
        }
        for (Reference reference : Reference.to(context.catalog(), table)) {
            if (isDelete || !Collections.disjoint(reference.parentOrdinals(), ordinals)) {
                follow(reference, isDelete);
            }
        }
    }

    private BoundConstraints.ForeignKey add(Reference reference) {
        TableDescriptor child = reference.child();
        tables.put(child.id(), child);
        tables.put(reference.parent().id(), reference.parent());
        return keys.computeIfAbsent(
                new KeyId(child.id(), child.constraints().foreignKeys().indexOf(reference.key())),
                id -> new BoundConstraints.ForeignKey(
                        id.childId(), id.number(), reference.parent().id(), List.of(), List.of()));
    }

    private void follow(Reference reference, boolean isDelete) {
        BoundConstraints.ForeignKey key = add(reference);
        Action action = isDelete ? reference.key().onDelete() : reference.key().onUpdate();
        if (isDelete && action == Action.CASCADE) {
            schedule(reference.child(), true, List.of());
        } else if (action.isWriting()) {
            List<Scalar> values = values(reference, action);
            keys.put(
                    new KeyId(key.childId(), key.number()),
                    new BoundConstraints.ForeignKey(
                            key.childId(),
                            key.number(),
                            key.parentId(),
                            isDelete ? values : key.onDelete(),
                            isDelete ? key.onUpdate() : values));
            schedule(reference.child(), false, reference.childOrdinals());
        }
    }

    private List<Scalar> values(Reference reference, Action action) {
        List<Scalar> values = new ArrayList<>();
        for (int i = 0; i < reference.childOrdinals().size(); i++) {
            ColumnDescriptor column =
                    reference.child().column(reference.childOrdinals().get(i));
            int ordinal = reference.parentOrdinals().get(i);
            ColumnDescriptor source = reference.parent().column(ordinal);
            values.add(
                    switch (action) {
                        case CASCADE ->
                            new Coercion(context.parameters())
                                    .assign(
                                            new Scalar.Column(
                                                    ordinal, source.type().base(), source.name()),
                                            column,
                                            0);
                        case SET_DEFAULT -> new ChangeBinder(context).defaultValue(column);
                        case SET_NULL, NO_ACTION, RESTRICT ->
                            new Scalar.Constant(Null.NULL, column.type().base());
                    });
        }
        return values;
    }
}
