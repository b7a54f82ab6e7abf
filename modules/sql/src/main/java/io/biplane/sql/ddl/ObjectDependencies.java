package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.bind.Views;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Drops objects together with what depends on them, or refuses with 2BP01. */
@NullMarked
final class ObjectDependencies {
    private final CatalogEdit edit;
    private final CatalogSnapshot catalog;

    /** By id, the objects that need an object, and the sequences that a table owns. */
    private final TreeMap<Long, List<TableDescriptor>> dependents = new TreeMap<>();

    private final TreeMap<Long, List<TableDescriptor>> owned = new TreeMap<>();

    ObjectDependencies(CatalogEdit edit) {
        this.edit = edit;
        this.catalog = edit.catalog();
        for (TableDescriptor object : catalog.tables()) {
            ObjectLinks.needs(catalog, object)
                    .forEach(needed -> add(dependents, needed.id(), object));
            object.info()
                    .sequence()
                    .flatMap(SequenceDefinition::owner)
                    .ifPresent(owner -> add(owned, owner.table(), object));
        }
    }

    private static void add(
            Map<Long, List<TableDescriptor>> index, long id, TableDescriptor object) {
        index.computeIfAbsent(id, any -> new ArrayList<>()).add(object);
    }

    private List<TableDescriptor> dependents(TableDescriptor object) {
        return dependents.getOrDefault(object.id(), List.of());
    }

    /** DROP TABLE, VIEW, SEQUENCE, TYPE or SCHEMA. */
    Promise<Unit> drop(ObjectStatement.Drop drop) {
        List<TableDescriptor> named = drop.names().stream()
                .flatMap(name -> edit.find(drop.type(), name, drop.isIfExists()).stream())
                .toList();
        Map<Long, TableDescriptor> doomed = closure(named, drop.isCascade());
        TreeMap<Long, TableDescriptor> changed = new TreeMap<>();
        List<TableDescriptor> tables = doomed.values().stream()
                .filter(one -> one.info().type() == ObjectType.TABLE)
                .toList();
        ConstraintDependencies.dropTables(catalog, tables, drop.isCascade())
                .forEach(table -> changed.put(table.id(), table));
        detach(doomed, other -> true, drop.isCascade(), changed);
        changed.keySet().removeAll(doomed.keySet());
        changed.values().forEach(edit::change);
        return Async.each(doomed.values(), this::remove);
    }

    /**
     * Puts into {@code changed} the dependents that stay, without their links to doomed objects.
     */
    private void detach(
            Map<Long, TableDescriptor> doomed,
            Predicate<TableDescriptor> isAffected,
            boolean isCascade,
            Map<Long, TableDescriptor> changed) {
        for (TableDescriptor object : doomed.values()) {
            for (TableDescriptor dependent : dependents(object)) {
                if (!doomed.containsKey(dependent.id()) && isAffected.test(dependent)) {
                    changed.put(
                            dependent.id(),
                            without(
                                    object,
                                    changed.getOrDefault(dependent.id(), dependent),
                                    isCascade));
                }
            }
        }
    }

    /** The named objects, their own sequences and, with CASCADE, what cannot exist without them. */
    private Map<Long, TableDescriptor> closure(List<TableDescriptor> named, boolean isCascade) {
        Map<Long, TableDescriptor> doomed = new LinkedHashMap<>();
        ArrayDeque<TableDescriptor> due = new ArrayDeque<>(named);
        while (!due.isEmpty()) {
            TableDescriptor object = due.remove();
            if (doomed.putIfAbsent(object.id(), object) == null) {
                due.addAll(owned.getOrDefault(object.id(), List.of()));
                dependents(object).stream()
                        .filter(other -> isCascade
                                && (other.info().type() == ObjectType.VIEW
                                        || object.info().type() == ObjectType.SCHEMA))
                        .forEach(due::add);
            }
        }
        return doomed;
    }

    /** A dependent that stays: with CASCADE, a table loses the defaults that call a sequence. */
    private TableDescriptor without(
            TableDescriptor object, TableDescriptor dependent, boolean isCascade) {
        boolean isOfIdentity = ObjectLinks.isOfIdentity(catalog, object)
                && object.info().sequence().orElseThrow().isOwnedBy(dependent.id());
        if (!isCascade || isOfIdentity) {
            throw stillNeeded(
                    "drop " + describe(object),
                    dependent,
                    isOfIdentity
                            ? "Drop the identity column."
                            : "Use DROP ... CASCADE to drop the dependent objects too.");
        }
        if (object.info().type() == ObjectType.TYPE) {
            throw Unsupported.TYPE_CASCADE.at(0, dependent.name()).toException();
        }
        QualifiedName name = catalog.qualifiedName(object);
        return dependent.toBuilder()
                .columns(dependent.columns().stream()
                        .map(column -> column.defaultSql()
                                        .filter(sql -> SequenceNames.in(sql).contains(name))
                                        .isPresent()
                                ? column.withDefault(Optional.empty())
                                : column)
                        .toList())
                .build();
    }

    private Promise<?> remove(TableDescriptor object) {
        QualifiedName name = catalog.qualifiedName(object);
        boolean hasRows = object.info().type() == ObjectType.TABLE
                || object.info().type() == ObjectType.SEQUENCE;
        Promise<?> cleared = hasRows
                ? edit.session().dropped().table(edit.transaction(), name, object.id())
                : Promise.done();
        return cleared.then(done -> edit.store().drop(edit.transaction(), object.id(), name));
    }

    /**
     * With CASCADE, drops the views that use a column or its sequences, and returns the other
     * tables without the defaults that call these. The sequences stay until {@link #dropOrphans},
     * because the column keeps its default while it is dropped.
     */
    Collection<TableDescriptor> dropColumn(
            TableDescriptor table, ColumnDescriptor column, boolean isCascade) {
        List<TableDescriptor> named =
                new ArrayList<>(viewsUsing(table, OptionalInt.of(column.id())));
        if (!named.isEmpty() && !isCascade) {
            throw stillNeeded(
                    "drop column " + column.name() + " of " + describe(table),
                    named.get(0),
                    "Use DROP ... CASCADE to drop the dependent objects too.");
        }
        named.addAll(ObjectLinks.ownedBy(catalog, table, column.id()));
        Map<Long, TableDescriptor> doomed = closure(named, isCascade);
        TreeMap<Long, TableDescriptor> changed = new TreeMap<>();
        detach(doomed, other -> other.id() != table.id(), isCascade, changed);
        doomed.values().stream()
                .filter(one -> one.info().type() == ObjectType.VIEW)
                .forEach(view -> edit.store()
                        .drop(edit.transaction(), view.id(), catalog.qualifiedName(view)));
        return changed.values();
    }

    /**
     * Drops the sequences of columns that {@code table}, in its next version, no longer has. One
     * that is still called stays, without an owner.
     */
    Promise<Unit> dropOrphans(TableDescriptor table) {
        List<TableDescriptor> unused = new ArrayList<>();
        for (TableDescriptor sequence : owned.getOrDefault(table.id(), List.of())) {
            SequenceDefinition definition = sequence.info().sequence().orElseThrow();
            if (table.ordinalOfId(definition.owner().orElseThrow().column()).isPresent()) {
                continue;
            }
            if (dependents(sequence).stream()
                    .anyMatch(other -> other.id() != table.id()
                            || ObjectLinks.needs(catalog, table).contains(sequence))) {
                edit.change(sequence.toBuilder()
                        .info(sequence.info().with(definition.ownedBy(Optional.empty())))
                        .build());
            } else {
                unused.add(sequence);
            }
        }
        return Async.each(unused, this::remove);
    }

    /**
     * Fails with 2BP01 if a view uses the relation or one of its columns. The text of the view
     * would be wrong afterwards. Source: CockroachDB "ALTER TABLE", RENAME TO.
     *
     * @param action as in "cannot rename …"
     */
    void checkUnusedByViews(
            TableDescriptor relation, Optional<ColumnDescriptor> column, String action) {
        List<TableDescriptor> views = viewsUsing(
                relation, column.stream().mapToInt(ColumnDescriptor::id).findFirst());
        if (!views.isEmpty()) {
            throw stillNeeded(
                    action
                            + column.map(one -> " column " + one.name() + " of ")
                                    .orElse(" ")
                            + describe(relation),
                    views.get(0),
                    "Drop the view, and create it again afterwards.");
        }
    }

    private List<TableDescriptor> viewsUsing(TableDescriptor relation, OptionalInt column) {
        return dependents(relation).stream()
                .filter(other -> other.info()
                        .view()
                        .filter(view -> view.sources().stream()
                                .anyMatch(source -> source.id() == relation.id()))
                        .isPresent())
                .filter(view -> column.isEmpty()
                        || Views.usesColumn(catalog, view, relation.id(), column.getAsInt()))
                .toList();
    }

    private static String describe(TableDescriptor object) {
        return object.info().type().word() + " " + object.name();
    }

    private static SqlException stillNeeded(String action, TableDescriptor dependent, String hint) {
        return SqlError.of(
                        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                        "cannot " + action + " because other objects depend on it")
                .detail("The " + describe(dependent) + " depends on it.")
                .hint(hint)
                .toException();
    }
}
