package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.ast.ConstraintDefinition.Action;
import io.biplane.sql.bind.BoundConstraints;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.scalar.Evaluator;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One foreign key during one change. It collects the values that child rows have gained and parent
 * rows have lost, and acts on them in batches. Values are identified as in {@link ReferencedRows}.
 */
@NullMarked
final class ForeignKeyLink {
    private static final RowLock FOR_SHARE =
            new RowLock(RowLock.Strength.REFERENCED, RowLock.Wait.BLOCK);

    /**
     * A parent row has lost a referenced value.
     *
     * @param row what it has become; empty if it was deleted
     */
    record Removal(Object[] old, Optional<Object[]> row, Action action) {}

    private final BoundConstraints.ForeignKey bound;
    private final Reference reference;
    private final PhysicalPlan.Target child;
    private final StoredTable parent;
    private final ReferencedRows parents;
    private final ExecContext context;
    private final KvTransaction transaction;
    private final HeldRows held;

    /** A child row for each value that has to exist. */
    private final TreeMap<Key, Object[]> required = new TreeMap<>();

    /** The values that no child row may have in the end. */
    private final TreeMap<Key, Removal> forbidden = new TreeMap<>();

    /** The values whose child rows are yet to be changed. */
    private final TreeMap<Key, Removal> pending = new TreeMap<>();

    /** Where it has looked for child rows. */
    private final List<Span> searched = new ArrayList<>();

    ForeignKeyLink(
            BoundConstraints.ForeignKey bound, PhysicalPlan.Rules rules, ExecContext context) {
        this.bound = bound;
        this.child = rules.target(bound.childId());
        this.parent = rules.target(bound.parentId()).table();
        this.reference = new Reference(
                child.table().descriptor(),
                child.table().descriptor().constraints().foreignKeys().get(bound.number()),
                parent.descriptor());
        this.parents = new ReferencedRows(
                reference, parent, rules.target(bound.parentId()).derived(), context.eval());
        this.context = context;
        this.transaction = context.transaction();
        this.held = context.heldRows();
    }

    Reference reference() {
        return reference;
    }

    PhysicalPlan.Target child() {
        return child;
    }

    List<Span> searched() {
        return searched;
    }

    /** A row of any table was {@code old} and is {@code row} now; absent where there is none. */
    void changed(long tableId, Optional<Object[]> old, Optional<Object[]> row) {
        if (tableId == bound.childId() && row.isPresent()) {
            Optional<Key> value = parents.requiredBy(row.get());
            if (value.isPresent()
                    && !value.equals(old.flatMap(parents::ofChild))
                    && required.putIfAbsent(value.get(), row.get()) == null) {
                held.add(row.get());
            }
        }
        if (tableId == bound.parentId() && old.isPresent()) {
            Optional<Key> value = parents.ofParent(old.get());
            if (value.isPresent() && !value.equals(row.flatMap(parents::ofParent))) {
                Action action = row.isPresent()
                        ? reference.key().onUpdate()
                        : reference.key().onDelete();
                removed(value.get(), new Removal(old.get(), row, action));
            }
        }
    }

    private void removed(Key value, Removal removal) {
        held.add(removal.old());
        if (removal.action().isWriting()) {
            pending.put(value, removal);
        }
        // The default may be the very value that is removed.
        if (!removal.action().isWriting() || removal.action() == Action.SET_DEFAULT) {
            forbidden.put(value, removal);
        }
    }

    /** The removals since the last call that {@link #cascade} has to act on. */
    TreeMap<Key, Removal> takePending() {
        TreeMap<Key, Removal> taken = new TreeMap<>(pending);
        pending.clear();
        return taken;
    }

    /** Locks the child rows of the removed values, and deletes or updates them. */
    Promise<Unit> cascade(TreeMap<Key, Removal> removals, TableWriter writer) {
        StoredTable table = child.table();
        HeldRows found = context.heldRows();
        List<Key> keys = new ArrayList<>();
        return findChildren(removals, entry -> {
                    found.add(entry);
                    keys.add(table.key(entry));
                })
                .flatMap(done -> new LockedRows(
                                table,
                                UniqueValues.exact(table.primary()),
                                RowLock.FOR_UPDATE,
                                transaction)
                        .get(keys))
                .flatMap(rows -> {
                    for (Object[] row : rows.values()) {
                        parents.ofChild(row)
                                .map(removals::get)
                                .ifPresent(removal -> apply(removal, row, writer));
                    }
                    found.release();
                    return writer.flush();
                });
    }

    private void apply(Removal removal, Object[] old, TableWriter writer) {
        if (removal.row().isEmpty() && removal.action() == Action.CASCADE) {
            writer.delete(old);
            return;
        }
        Evaluator[] values = context.eval()
                .evaluators(removal.row().isPresent() ? bound.onUpdate() : bound.onDelete());
        List<Integer> ordinals = reference.childOrdinals();
        Object[] row = old.clone();
        for (int i = 0; i < values.length; i++) {
            row[ordinals.get(i)] =
                    values[i].evaluate(removal.row().orElse(removal.old()), context.eval());
        }
        writer.update(old, row, ordinals, true);
    }

    /** Fails with 23503 if a child row has a value that is gone. */
    Promise<Unit> checkRemoved() {
        if (forbidden.isEmpty()) {
            return Promise.done();
        }
        UniqueValues values = parents.values();
        // The write buffer answers this: the statement has written all of these keys.
        List<Key> written = forbidden.keySet().stream()
                .flatMap(value -> values.lookup(value).keys())
                .filter(key -> !values.isAnywhere() || transaction.buffersValueIn(Span.of(key)))
                .toList();
        return transaction.get(written).flatMap(now -> {
            for (int i = 0; i < written.size(); i++) {
                // Another row has taken the value over, which only RESTRICT does not accept.
                if (now.get(i).isPresent()) {
                    forbidden.computeIfPresent(
                            values.at(written.get(i)),
                            (value, removal) ->
                                    removal.action() == Action.RESTRICT ? removal : null);
                }
            }
            return findChildren(forbidden, entry -> {
                Removal removal = parents.ofChild(entry).map(forbidden::get).orElseThrow();
                throw Violations.stillReferenced(reference, removal.old()).toException();
            });
        });
    }

    private Promise<Unit> findChildren(TreeMap<Key, Removal> removals, Consumer<Object[]> action) {
        ReferencingRows children = new ReferencingRows(reference, child.table());
        List<Span> spans = children.spans(
                removals.values().stream().map(Removal::old).toList(), reference.parentOrdinals());
        searched.addAll(spans);
        return children.scan(spans, transaction, entry -> {
            if (parents.ofChild(entry).filter(removals::containsKey).isPresent()) {
                action.accept(entry);
            }
        });
    }

    /**
     * Locks the parent rows of the new values; 23503 if one is missing.
     *
     * @param hasCascaded whether a cascade may have changed a child row again since it was reported
     */
    Promise<Unit> checkRequired(boolean hasCascaded) {
        if (required.isEmpty()) {
            return Promise.done();
        }
        return new LockedRows(parent, parents.values(), FOR_SHARE, transaction)
                .get(List.copyOf(required.keySet()))
                .flatMap(found -> {
                    found.keySet().forEach(required::remove);
                    if (required.isEmpty()) {
                        return Promise.done();
                    }
                    return hasCascaded
                            ? checkUnused()
                            : Promise.failed(Violations.missingParent(
                                    reference, required.firstEntry().getValue()));
                });
    }

    /**
     * Fails with 23503 if a child row still has one of the values that are left in
     * {@link #required}.
     */
    private Promise<Unit> checkUnused() {
        ReferencingRows children = new ReferencingRows(reference, child.table());
        return children.scan(
                children.spans(required.values(), reference.childOrdinals()),
                transaction,
                entry -> {
                    if (parents.ofChild(entry).filter(required::containsKey).isPresent()) {
                        throw Violations.missingParent(reference, entry).toException();
                    }
                });
    }
}
