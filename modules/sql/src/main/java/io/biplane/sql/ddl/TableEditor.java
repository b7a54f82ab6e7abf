package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.LocalityClause;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.TableChange.Action;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.CheckExpressions;
import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.bind.TtlExpressions;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraints;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.KvTransaction;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes the next version of a table, and of the tables that depend on it, in one transaction. It
 * carries out the actions that need no look at the rows: drops, renames, defaults and types.
 */
@NullMarked
final class TableEditor {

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
        replacedKey().ifPresent(this::dropHiddenColumns);
        actions.forEach(this::apply);
    }

    /** The table must have a pending change in the phase DROPPING. */
    void apply(Action action) {
        switch (action) {
            case TableChange.DropColumn drop -> {
                if (!drop.isIfExists() || table.ordinal(drop.column().text()).isPresent()) {
                    checkDroppable(drop.column());
                    dropColumn(column(table, drop.column()), drop.column(), drop.isCascade());
                }
            }
            case TableChange.RenameColumn(Name column, Name name) -> {
                if (TtlExpressions.isExpiration(table, ordinal(column(table, column)))) {
                    checkUnusedByTtl(column(table, column), "rename", column);
                }
                renameColumn(column, name);
                table = RowTtl.withExpression(
                        table,
                        sql -> CheckExpressions.renameColumn(sql, column.text(), name.text()));
            }
            case TableChange.SetParameters set ->
                replaceParameters(TableParameters.set(table, set.parameters(), session.settings()));
            case TableChange.ResetParameters reset ->
                replaceParameters(TableParameters.reset(table, reset.names()));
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
            case TableChange.SetLocality set -> setLocality(set.locality());
            case TableChange.SetType set -> setType(set);
            case TableChange.DropConstraint drop -> {
                Optional<IndexDescriptor> key = replacedKey()
                        .filter(old -> old.name().equals(drop.constraint().text()));
                if (key.isPresent()) {
                    dropIndex(key.get(), drop.isCascade());
                } else if (!drop.isIfExists()
                        || hasConstraint(table, drop.constraint().text())) {
                    dropConstraint(drop.constraint(), drop.isCascade());
                }
            }
            case TableChange.RenameConstraint(Name constraint, Name name) ->
                renameConstraint(constraint, name);
            case TableChange.AddColumn _,
                    TableChange.SetNotNull _,
                    TableChange.AddConstraint _,
                    TableChange.AlterPrimaryKey _,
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
        if (table.regionOrdinal().equals(OptionalInt.of(ordinal))) {
            throw SqlError.of(
                            SqlState.INVALID_COLUMN_REFERENCE,
                            "cannot drop column " + column.name()
                                    + " as it is used to store the region in a REGIONAL BY ROW table")
                    .at(name.position())
                    .hint("Give the table another locality first.")
                    .toException();
        }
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
        dropHiddenColumns(index);
    }

    private void dropHiddenColumns(IndexDescriptor index) {
        HiddenKeyColumns.unused(table, index.ordinals())
                .forEach(ordinal -> replace(table.column(ordinal)
                        .withState(ElementState.WRITE_ONLY)
                        .withNullable(true)));
    }

    static SqlException keyIsFixed(String what, Name at) {
        return SqlError.unsupported(
                        what,
                        "Replace the key: ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (...).",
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
        checkUnusedByTtl(column, "alter the type of", set.column());
        new ObjectDependencies(objects())
                .checkUnusedByViews(table, Optional.of(column), "alter the type of");
        table = table.isConverting()
                ? TypeChange.swapped(table, column)
                : new TypeChange(table, set, ColumnObjects.of(objects()).type(set.type()))
                        .inPlace();
    }

    /** A foreign key that names an implicit region has no unique index without it. */
    private void setLocality(LocalityClause clause) {
        table = Localities.applied(read, table, clause);
        for (Reference reference : Reference.to(catalog(), table)) {
            if (!reference.isToPrimaryKey() && reference.uniqueIndex().isEmpty()) {
                throw SqlError.of(
                                SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                                "cannot change the locality of table \"" + table.name()
                                        + "\" because foreign key \""
                                        + reference.key().name()
                                        + "\" references its region column")
                        .at(clause.position())
                        .hint("Drop that constraint of table "
                                + reference.child().name() + " first.")
                        .toException();
            }
        }
    }

    private void checkUnusedByTtl(ColumnDescriptor column, String action, Name at) {
        if (TtlExpressions.uses(table, ordinal(column))) {
            throw SqlError.of(
                            SqlState.INVALID_TABLE_DEFINITION,
                            "cannot " + action + " column \"" + column.name()
                                    + "\" while row-level TTL uses it")
                    .at(at.position())
                    .hint("Remove row-level TTL with ALTER TABLE ... RESET (ttl).")
                    .toException();
        }
    }

    /** The hidden column of {@code ttl_expire_after} goes with that parameter. */
    private void replaceParameters(TableDescriptor next) {
        boolean hadColumn = table.parameters().containsKey(RowTtl.EXPIRE_AFTER);
        table = next;
        if (hadColumn && !table.parameters().containsKey(RowTtl.EXPIRE_AFTER)) {
            apply(new TableChange.DropColumn(false, new Name(RowTtl.COLUMN, 0), false));
        }
    }

    /** The primary key that the table's change has just replaced. Older servers still read it. */
    private Optional<IndexDescriptor> replacedKey() {
        return table.change()
                .flatMap(PendingChange::otherKey)
                .flatMap(key -> table.indexes().stream()
                        .filter(index -> index.id() == key.indexId())
                        .findFirst());
    }

    private void checkDroppable(Name name) {
        ColumnDescriptor column = column(table, name);
        checkUnusedByTtl(column, "drop", name);
        if (replacedKey()
                .filter(key -> key.ordinals().contains(ordinal(column)))
                .isPresent()) {
            throw SqlError.unsupported(
                            "replacing a primary key and dropping one of its columns in one statement",
                            "Use two statements.",
                            name.position())
                    .toException();
        }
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
