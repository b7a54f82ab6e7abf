package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.TableChange.Action;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.CheckExpressions;
import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraints;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.typing.TypeNames;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes the next version of a table, and of the tables that depend on it, in one transaction. It
 * carries out the actions that need no look at the rows: drops, renames, defaults and types.
 */
@NullMarked
final class TableEditor {
    private static final Kind CHAR = Types.named("bpchar").orElseThrow();

    private final CatalogStore store;
    private final KvTransaction transaction;
    private final SchemaSession session;
    private final CatalogSnapshot read;
    private final TreeMap<Long, TableDescriptor> others = new TreeMap<>();
    private TableDescriptor table;

    /** @param read the catalog as {@code transaction} has read it */
    TableEditor(
            CatalogStore store,
            KvTransaction transaction,
            SchemaSession session,
            CatalogSnapshot read,
            TableDescriptor table) {
        this.store = store;
        this.transaction = transaction;
        this.session = session;
        this.read = read;
        this.table = table;
    }

    TableDescriptor table() {
        return table;
    }

    /** With the edits so far. */
    CatalogSnapshot catalog() {
        return new CatalogSnapshot(
                List.copyOf(read.databases()),
                read.tables().stream()
                        .map(one ->
                                one.id() == table.id() ? table : others.getOrDefault(one.id(), one))
                        .toList());
    }

    /** Takes an edit of any table. */
    void replace(TableDescriptor edited) {
        if (edited.id() == table.id()) {
            table = edited;
        } else {
            others.put(edited.id(), edited);
        }
    }

    /** Buffers the next version of each edited table. A change with nothing left to do ends. */
    void store() {
        boolean isOver = table.change()
                        .filter(change -> !change.isAdding() && change.notNull().isEmpty())
                        .isPresent()
                && ChangePhases.isAllPublic(table);
        if (isOver) {
            table = ChangePhases.finished(table);
        }
        others.values().forEach(this::store);
        store(table);
    }

    private void store(TableDescriptor edited) {
        long version = read.table(edited.id()).orElseThrow().version();
        store.change(transaction, edited.toBuilder().version(version + 1).build());
    }

    /** Makes public what the table's pending change has added, and then applies {@code actions}. */
    void publish(List<Action> actions) {
        table = ChangePhases.published(table);
        actions.forEach(this::apply);
    }

    /** The table must have a pending change in the phase DROPPING. */
    void apply(Action action) {
        switch (action) {
            case TableChange.DropColumn drop -> {
                if (!drop.isIfExists() || table.ordinal(drop.column().text()).isPresent()) {
                    dropColumn(column(table, drop.column()), drop.column(), drop.isCascade());
                }
            }
            case TableChange.RenameColumn(Name column, Name name) -> renameColumn(column, name);
            case TableChange.SetDefault set -> {
                ColumnDescriptor column = column(table, set.column());
                checkNoIdentity(column, set.column());
                set.value()
                        .ifPresent(value -> ColumnRules.checkNotComputed(
                                column, "a DEFAULT expression", value.position()));
                replace(column.withDefault(set.value()
                        .map(value -> objects()
                                .withSequencesResolved(
                                        Binder.defaultSql(value, column, session.settings()),
                                        table.databaseId()))));
            }
            case TableChange.SetProperty set ->
                table = ColumnRules.changed(table, set, session.settings());
            case TableChange.DropNotNull(Name column) -> dropNotNull(column);
            case TableChange.SetType set -> setType(set);
            case TableChange.DropConstraint drop -> {
                if (!drop.isIfExists() || hasConstraint(table, drop.constraint().text())) {
                    dropConstraint(drop.constraint(), drop.isCascade());
                }
            }
            case TableChange.RenameConstraint(Name constraint, Name name) ->
                renameConstraint(constraint, name);
            case TableChange.AddColumn _,
                    TableChange.SetNotNull _,
                    TableChange.AddConstraint _,
                    TableChange.ValidateConstraint _ ->
                throw new InvariantViolation("an addition needs a pending change: " + action);
        }
    }

    /** Fails with 42703. */
    static ColumnDescriptor column(TableDescriptor table, Name name) {
        return table.column(table.ordinal(name.text())
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + name.text() + "\" of relation \"" + table.name()
                                + "\" does not exist",
                        name.position())));
    }

    /** Fails with 42701 if a column in any state has the name. */
    static void checkColumnFree(TableDescriptor table, Name name) {
        if (table.columns().stream().anyMatch(column -> column.name().equals(name.text()))) {
            throw new SqlException(
                    SqlState.DUPLICATE_COLUMN,
                    "column \"" + name.text() + "\" of relation \"" + table.name()
                            + "\" already exists",
                    name.position());
        }
    }

    private CatalogEdit objects() {
        return new CatalogEdit(store, transaction, session, catalog(), new TreeSet<>());
    }

    /** Drops the sequences of the columns that the edits have removed. */
    Promise<Unit> dropOrphanedSequences() {
        return table.columns().size()
                        == read.table(table.id()).orElseThrow().columns().size()
                ? Promise.done()
                : new ObjectDependencies(objects()).dropOrphans(table);
    }

    private void checkNoIdentity(ColumnDescriptor column, Name name) {
        if (table.info().isIdentity(column.id())) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "column \"" + column.name() + "\" of relation \"" + table.name()
                            + "\" is an identity column",
                    name.position());
        }
    }

    private int ordinal(ColumnDescriptor column) {
        return table.ordinalOfId(column.id()).orElseThrow();
    }

    private void replace(ColumnDescriptor column) {
        table = table.withColumn(column);
    }

    private void replace(Constraints constraints) {
        table = table.toBuilder().constraints(constraints).build();
    }

    /** The indexes and constraints that use the column go with it, as in PostgreSQL. */
    private void dropColumn(ColumnDescriptor column, Name name, boolean isCascade) {
        int ordinal = ordinal(column);
        if (table.isKeyColumn(ordinal)) {
            throw keyIsFixed("dropping a column of the primary key", name);
        }
        dropReaders(ordinal, name, isCascade);
        new ObjectDependencies(objects())
                .dropColumn(table, column, isCascade)
                .forEach(this::replace);
        ConstraintDependencies.dropColumn(catalog(), table, column.id(), isCascade)
                .forEach(this::replace);
        for (IndexDescriptor index : table.indexes()) {
            if (index.isReadable()
                    && index.predicateSql()
                            .filter(sql -> CheckExpressions.ordinals(table, sql).contains(ordinal))
                            .isPresent()) {
                throw Unsupported.PREDICATE_COLUMN
                        .at(name.position(), name.text(), index.name())
                        .toException();
            }
            boolean isUsed =
                    index.ordinals().contains(ordinal) || index.stored().contains(ordinal);
            if (isUsed && index.isReadable()) {
                dropIndex(index, isCascade);
            }
        }
        // It keeps its default for the servers that still require a value.
        replace(column.withState(ElementState.WRITE_ONLY).withNullable(true));
    }

    /** Drops the computed columns that read a column. Those of indexes need no CASCADE. */
    private void dropReaders(int ordinal, Name name, boolean isCascade) {
        for (int reader : ComputedColumns.readers(table, ordinal)) {
            ColumnDescriptor column = table.column(reader);
            if (!isCascade && column.isPublic() && !HiddenKeyColumns.isOfIndex(table, reader)) {
                throw SqlError.of(
                                SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                                "cannot drop column \"" + name.text()
                                        + "\" because computed column \"" + column.name()
                                        + "\" depends on it")
                        .at(name.position())
                        .hint("Use DROP ... CASCADE to drop the dependent objects too.")
                        .toException();
            }
            dropColumn(column, name, isCascade);
        }
    }

    void setIndexHidden(Name name, boolean isHidden) {
        if (isHidden && table.index(name.text()).isEmpty()) {
            throw SqlError.unsupported(
                            "a primary index that is not visible",
                            "Hide a secondary index.",
                            name.position())
                    .toException();
        }
        table.index(name.text())
                .ifPresent(index -> table =
                        table.replacing(index.withOptions(index.options().withHidden(isHidden))));
    }

    void dropIndex(IndexDescriptor index, boolean isCascade) {
        ConstraintDependencies.dropIndex(catalog(), table, index, isCascade).forEach(this::replace);
        table = table.replacing(index.withState(ElementState.WRITE_ONLY));
        HiddenKeyColumns.unused(table, index.ordinals())
                .forEach(ordinal -> replace(table.column(ordinal)
                        .withState(ElementState.WRITE_ONLY)
                        .withNullable(true)));
    }

    static SqlException keyIsFixed(String what, Name at) {
        return SqlError.unsupported(
                        what,
                        "Create a new table and copy the rows with INSERT ... SELECT.",
                        at.position())
                .toException();
    }

    private void renameColumn(Name old, Name name) {
        ColumnDescriptor column = column(table, old);
        checkColumnFree(table, name);
        new ObjectDependencies(objects()).checkUnusedByViews(table, Optional.of(column), "rename");
        replace(column.withName(name.text()));
        table = ColumnRules.renamed(table, old.text(), name.text());
        table = withPredicatesRenamed(
                ConstraintDependencies.renameColumn(table, old.text(), name.text()),
                old.text(),
                name.text());
    }

    /** It also takes the table's name out of the predicates. */
    static TableDescriptor withPredicatesRenamed(TableDescriptor table, String old, String name) {
        return table.toBuilder()
                .indexes(table.indexes().stream()
                        .map(index -> index.withPredicate(index.predicateSql()
                                .map(sql -> CheckExpressions.renameColumn(sql, old, name))))
                        .toList())
                .build();
    }

    /** Writers reject NULL for one more version, because older plans rely on its absence. */
    private void dropNotNull(Name name) {
        ColumnDescriptor column = column(table, name);
        if (table.isKeyColumn(ordinal(column))) {
            throw new SqlException(
                    SqlState.INVALID_TABLE_DEFINITION,
                    "column \"" + name.text() + "\" is in a primary key",
                    name.position());
        }
        checkNoIdentity(column, name);
        if (column.isNullable()) {
            return;
        }
        replace(column.withNullable(true));
        PendingChange change = table.change().orElseThrow();
        List<Integer> notNull = new ArrayList<>(change.notNull());
        notNull.add(column.id());
        table = table.toBuilder()
                .change(Optional.of(PendingChange.removing(
                        change.jobId(), change.phase(), notNull, change.otherKey())))
                .build();
    }

    private void setType(TableChange.SetType set) {
        ColumnDescriptor column = column(table, set.column());
        SqlType from = column.type();
        SqlType to = ColumnObjects.of(objects()).type(set.type());
        boolean isStoredAlike = from.kind().equals(to.kind())
                || (from.kind().category() == to.kind().category()
                        && Types.isSame(from.kind(), to.kind()));
        boolean isWider = to.width() == 0
                || (from.width() > 0 && to.width() >= from.width() && to.scale() == from.scale());
        // CHAR(n) is stored with its padding.
        boolean isPaddedAnew = to.width() > from.width()
                && to.kind().element().orElse(to.kind()).equals(CHAR);
        if (!isStoredAlike
                || isPaddedAnew
                || !isWider
                || !set.using().map(using -> isColumn(using, column, to)).orElse(true)) {
            throw SqlError.unsupported(
                            "a change of column \"" + column.name() + "\" from " + from + " to "
                                    + to + " that rewrites or checks its values",
                            "Add a column of the new type, fill it with UPDATE, drop the old one, and rename the new one.",
                            set.column().position())
                    .toException();
        }
        new ObjectDependencies(objects())
                .checkUnusedByViews(table, Optional.of(column), "alter the type of");
        replace(column.withType(to));
    }

    /** Whether USING only names the column, or casts it to the new type. */
    private static boolean isColumn(Expr using, ColumnDescriptor column, SqlType type) {
        return using instanceof Expr.Cast cast
                ? TypeNames.resolve(cast.type(), UserTypes.among(List.of(type))).equals(type)
                        && isColumn(cast.operand(), column, type)
                : using instanceof Expr.ColumnName name && name.column().equals(column.name());
    }

    static boolean hasConstraint(TableDescriptor table, String name) {
        return table.constraints().has(name)
                || isPrimaryKey(table, name)
                || table.index(name).filter(IndexDescriptor::isUnique).isPresent();
    }

    private static boolean isPrimaryKey(TableDescriptor table, String name) {
        return table.hasPrimaryKey() && table.primaryKeyName().equals(name);
    }

    /** Fails with 42704. */
    static void checkConstraint(TableDescriptor table, Name name) {
        if (!hasConstraint(table, name.text())) {
            throw new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "constraint \"" + name.text() + "\" of relation \"" + table.name()
                            + "\" does not exist",
                    name.position());
        }
    }

    private void dropConstraint(Name name, boolean isCascade) {
        checkConstraint(table, name);
        if (table.constraints().has(name.text())) {
            replace(table.constraints().without(name.text()));
        } else {
            dropIndex(
                    table.index(name.text())
                            .orElseThrow(() -> keyIsFixed("dropping a primary key", name)),
                    isCascade);
        }
    }

    private void renameConstraint(Name old, Name name) {
        checkConstraint(table, old);
        if (table.constraints().has(old.text())) {
            ConstraintDefinitions.checkNameFree(table, name);
            replace(table.constraints().renamed(old.text(), name.text()));
        } else {
            renameIndex(old.text(), name);
        }
    }

    /** @param old the name of a secondary index, or else of the primary one */
    void renameIndex(String old, Name name) {
        IndexDefinitions.checkNameFree(table, name.text(), name.position());
        ConstraintDefinitions.checkNameFree(table, name);
        table = table.index(old)
                .map(index -> table.replacing(index.withName(name.text())))
                .orElseGet(() -> table.toBuilder().primaryKeyName(name.text()).build());
    }
}
