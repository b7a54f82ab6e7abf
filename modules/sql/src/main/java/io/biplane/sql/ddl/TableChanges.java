package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.SchemaJobs;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.TableChange.Action;
import io.biplane.sql.bind.IndexNames;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.PendingChange.Phase;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvSavepoint;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.parse.AlterSyntax;
import io.biplane.sql.parse.Unparser;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Begins one {@link TableChange} in a transaction. A change that needs several versions of the
 * descriptor is left pending, for a {@link SchemaChanger}.
 */
@NullMarked
public final class TableChanges {
    /** What follows the transaction. */
    public sealed interface Outcome {}

    /** @param isChanged false if IF EXISTS or the like has left nothing to do */
    public record Done(boolean isChanged) implements Outcome {}

    public record Pending(long tableId, long jobId, boolean isPublished) implements Outcome {}

    /** The change of this table goes on when its transaction has committed. */
    public record AtCommit(long tableId) implements Outcome {}

    /** Nothing was written, because a table has a pending change. */
    public record Blocked(long jobId) implements Outcome {}

    private final CatalogStore store;
    private final KvTransaction transaction;
    private final SchemaSession session;
    private final CatalogSnapshot catalog;
    private final Optional<SchemaJobs> jobs;
    private final Set<Long> made;

    /** Present if the table existed before the open transaction. */
    private final Optional<OpenChange> open;

    /**
     * @param catalog as {@code transaction} has read it
     * @param jobs absent if the session runs a pending change itself
     * @param made ids of the tables that the transaction has created
     */
    public TableChanges(
            CatalogStore store,
            KvTransaction transaction,
            SchemaSession session,
            CatalogSnapshot catalog,
            Optional<SchemaJobs> jobs,
            Set<Long> made) {
        this(store, transaction, session, catalog, jobs, made, Optional.empty());
    }

    private TableChanges(
            CatalogStore store,
            KvTransaction transaction,
            SchemaSession session,
            CatalogSnapshot catalog,
            Optional<SchemaJobs> jobs,
            Set<Long> made,
            Optional<OpenChange> open) {
        this.open = open;
        this.store = store;
        this.transaction = transaction;
        this.session = session;
        this.catalog = catalog;
        this.jobs = jobs;
        this.made = made;
    }

    /** The tables that a statement changes; none if IF EXISTS finds none. */
    public static List<TableDescriptor> targets(
            TableChange change, CatalogSnapshot catalog, SearchPath path) {
        return switch (change) {
            case TableChange.Alter alter -> table(catalog, path, alter.table(), alter.isIfExists());
            case TableChange.RenameTable rename ->
                relation(catalog, path, rename.table(), rename.isIfExists()).stream()
                        .toList();
            case Statement.CreateIndex create -> table(catalog, path, create.table(), false);
            case Statement.DropIndex drop -> owner(catalog, path, drop.index(), drop.isIfExists());
            case TableChange.RenameIndex rename ->
                owner(catalog, path, rename.index(), rename.isIfExists());
            case TableChange.SetIndexHidden set ->
                owner(catalog, path, set.index(), set.isIfExists());
            case TableChange.Truncate truncate ->
                ConstraintDependencies.truncated(
                        catalog,
                        truncate.tables().stream()
                                .flatMap(name -> table(catalog, path, name, false).stream())
                                .distinct()
                                .toList(),
                        truncate.isCascade());
        };
    }

    private static List<TableDescriptor> table(
            CatalogSnapshot catalog, SearchPath path, TableName name, boolean isIfExists) {
        return relation(catalog, path, name, isIfExists)
                .map(found -> TableNames.changed(found, name))
                .stream()
                .toList();
    }

    private static Optional<TableDescriptor> relation(
            CatalogSnapshot catalog, SearchPath path, TableName name, boolean isIfExists) {
        return isIfExists && TableNames.findIfKnown(catalog, path, name).isEmpty()
                ? Optional.empty()
                : Optional.of(TableNames.stored(TableNames.resolve(catalog, path, name), name));
    }

    private static List<TableDescriptor> owner(
            CatalogSnapshot catalog,
            SearchPath path,
            TableChange.IndexName index,
            boolean isIfExists) {
        Optional<TableDescriptor> table = IndexNames.owner(catalog, path, index);
        if (table.isEmpty() && !isIfExists) {
            throw IndexNames.undefined(index.name());
        }
        return table.stream().toList();
    }

    public Promise<Outcome> begin(TableChange change) {
        List<TableDescriptor> tables =
                targets(change, withOwnIndexes(change), session.path()).stream()
                        .map(table -> catalog.table(table.id()).orElseThrow())
                        .toList();
        Optional<PendingChange> other = tables.stream()
                .flatMap(table -> table.change().stream())
                .filter(pending -> pending.jobId() != PendingChange.UNCOMMITTED)
                .findFirst();
        if (other.isPresent()) {
            return Promise.ready(new Blocked(other.get().jobId()));
        }
        if (tables.isEmpty()) {
            return Promise.ready(new Done(false));
        }
        tables.stream()
                .filter(table -> !made.contains(table.id()))
                .forEach(table -> session.locks().check(table, change, session.isAlone()));
        TableDescriptor table = tables.getFirst();
        if (session.isAlone()
                || made.contains(table.id())
                || change instanceof TableChange.Truncate
                || change instanceof TableChange.RenameTable) {
            return begin(change, tables);
        }
        OpenChange own = new OpenChange(table);
        own.checkOpen();
        TableDescriptor draft = own.draft();
        return new TableChanges(
                        store,
                        transaction,
                        session,
                        catalog.with(draft),
                        jobs,
                        made,
                        Optional.of(own))
                .begin(change, List.of(draft));
    }

    /** The catalog in which a statement finds an index that its transaction is adding. */
    private CatalogSnapshot withOwnIndexes(TableChange change) {
        CatalogSnapshot all = catalog;
        if (!session.isAlone() && !(change instanceof TableChange.Alter)) {
            for (TableDescriptor table : catalog.tables()) {
                if (table.change()
                        .filter(own -> own.jobId() == PendingChange.UNCOMMITTED)
                        .isPresent()) {
                    all = all.with(new OpenChange(table).draft());
                }
            }
        }
        return all;
    }

    private Promise<Outcome> begin(TableChange change, List<TableDescriptor> tables) {
        TableDescriptor table = tables.getFirst();
        return switch (change) {
            case TableChange.Truncate _ -> truncate(tables);
            case TableChange.RenameTable rename ->
                new ObjectStatements(objects())
                        .rename(TableEditor.withPredicatesRenamed(table, "", ""), rename.name())
                        .map(done -> new Done(true));
            case TableChange.Alter alter -> {
                checkSafe(alter);
                Promise<?> claimed = alter.actions().getFirst() instanceof TableChange.SetLocality
                        ? session.regions()
                                .claimZones(
                                        transaction,
                                        catalog,
                                        new TreeSet<>(List.of(table.id())),
                                        Optional.empty())
                        : Promise.done();
                yield claimed.flatMap(
                        _ -> alter(table, change, all -> all.addAll(alter.actions())));
            }
            case Statement.CreateIndex create ->
                create.isIfNotExists()
                                && create.index()
                                        .name()
                                        .flatMap(name -> table.index(name.text()))
                                        .isPresent()
                        ? Promise.ready(new Done(false))
                        : alter(table, change, all -> all.createIndex(create.index()));
            case Statement.DropIndex drop ->
                edit(table, change, editor -> {
                    Name name = drop.index().name();
                    table.index(name.text()).ifPresent(index -> checkDrop(index, drop));
                    editor.dropIndex(
                            table.index(name.text())
                                    .orElseThrow(() ->
                                            TableEditor.keyIsFixed("dropping a primary key", name)),
                            drop.isCascade());
                });
            case TableChange.SetIndexHidden set ->
                edit(
                        table,
                        change,
                        editor -> editor.setIndexHidden(set.index().name(), set.isHidden()));
            case TableChange.RenameIndex rename ->
                edit(
                        table,
                        change,
                        editor -> editor.renameIndex(rename.index().name().text(), rename.name()));
        };
    }

    /** Source: CockroachDB "DROP INDEX". */
    private static void checkDrop(IndexDescriptor index, Statement.DropIndex drop) {
        if (index.isUnique() && !index.options().isExplicit() && !drop.isCascade()) {
            throw SqlError.of(
                            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                            "index \"" + index.name() + "\" is in use as unique constraint")
                    .at(drop.index().name().position())
                    .hint("Use CASCADE if you really want to drop it.")
                    .toException();
        }
    }

    private void checkSafe(TableChange.Alter alter) {
        if (session.isSafeUpdates()
                && alter.actions().stream().anyMatch(TableChange.DropColumn.class::isInstance)) {
            throw new SqlException(
                    SqlState.WARNING,
                    "rejected (sql_safe_updates = true): ALTER TABLE DROP COLUMN will remove all"
                            + " data in that column");
        }
    }

    private Promise<Outcome> alter(
            TableDescriptor table, TableChange change, Consumer<TableAdditions> collect) {
        TableAdditions additions = new TableAdditions(table, objects());
        List<Action> earlier = open.map(OpenChange::deferred).orElse(List.of());
        additions.follow(earlier);
        collect.accept(additions);
        List<Action> own = additions.deferred().stream()
                .filter(action -> !earlier.contains(action))
                .toList();
        if (additions.isEmpty() && own.isEmpty()) {
            return Promise.ready(new Done(false));
        }
        boolean waits = open.filter(earlierOnes -> own.stream()
                        .anyMatch(action -> earlierOnes.mustFollow(action)
                                || earlierOnes.dropsPrimaryKey(action)))
                .isPresent();
        return additions.isEmpty() && !waits
                ? edit(table, change, editor -> own.forEach(editor::apply))
                : additions.link().flatMap(linked -> add(additions, change));
    }

    private TableEditor editor(TableDescriptor table) {
        return new TableEditor(store, transaction, session, catalog, table);
    }

    /** A change that adds nothing is published at once. */
    private Promise<Outcome> edit(
            TableDescriptor table, TableChange change, Consumer<TableEditor> edits) {
        TableEditor editor = editor(table.toBuilder()
                .change(Optional.of(
                        PendingChange.removing(0, Phase.DROPPING, List.of(), Optional.empty())))
                .build());
        edits.accept(editor);
        return Promise.ready(store(editor, change));
    }

    private Promise<Outcome> add(TableAdditions additions, TableChange change) {
        TableEditor editor = editor(additions.started(tryOut(additions)));
        // Its own transaction cannot wait for the leases on a table that it starts to reference.
        List<QualifiedName> leased = additions.referenced().stream()
                .filter(id -> made.contains(editor.table().id()) && !made.contains(id))
                .map(id -> catalog.qualifiedName(catalog.table(id).orElseThrow()))
                .toList();
        return (leased.isEmpty() ? Promise.done() : session.endLeases().apply(leased))
                .map(ended -> store(editor, change));
    }

    /** Reports errors of the deferred actions before any work is done, and returns their text. */
    private List<String> tryOut(TableAdditions additions) {
        if (additions.deferred().isEmpty()) {
            return List.of();
        }
        TableDescriptor started = additions.started(List.of());
        // What the transaction has dropped is not published.
        TableEditor editor =
                editor(open.map(own -> own.merge(started, List.of())).orElse(started));
        editor.replace(editor.table().toBuilder()
                .constraints(editor.table()
                        .constraints()
                        .withAll(editor.table().change().orElseThrow().added()))
                .build());
        boolean awaitsKey =
                open.isPresent() && started.change().orElseThrow().otherKey().isEmpty();
        KvSavepoint savepoint = transaction.savepoint();
        try {
            editor.publish(List.of());
            List<String> texts = new ArrayList<>();
            for (Action action : additions.deferred()) {
                if (!awaitsKey || !open.orElseThrow().dropsPrimaryKey(action)) {
                    editor.apply(action);
                }
                texts.add(portable(action, editor.table()));
            }
            return texts;
        } finally {
            savepoint.rollBack();
            savepoint.release();
        }
    }

    /** The text of an action that has made {@code table}, in a form that needs no session. */
    private static String portable(Action action, TableDescriptor table) {
        if (action instanceof TableChange.SetOnUpdate set && set.value().isPresent()) {
            return "ALTER COLUMN " + Unparser.name(set.column().text()) + " SET ON UPDATE "
                    + TableEditor.column(table, set.column()).onUpdateSql().orElseThrow();
        }
        if (action instanceof TableChange.SetType set) {
            return "ALTER COLUMN " + Unparser.name(set.column().text()) + " TYPE "
                    + TableEditor.column(table, set.column()).type();
        }
        return action instanceof TableChange.SetDefault set && set.value().isPresent()
                ? "ALTER COLUMN " + Unparser.name(set.column().text()) + " SET DEFAULT "
                        + TableEditor.column(table, set.column()).defaultSql().orElseThrow()
                : AlterSyntax.unparse(action);
    }

    private Outcome store(TableEditor editor, TableChange change) {
        open.ifPresent(own -> editor.replace(own.merge(
                editor.table(),
                change instanceof TableChange.Alter alter ? alter.actions() : List.of())));
        editor.store();
        TableDescriptor table = editor.table();
        if (table.change().isEmpty()) {
            return new Done(true);
        }
        if (open.isPresent()) {
            return new AtCommit(table.id());
        }
        PendingChange pending = table.change().get();
        long jobId = jobs.map(port -> port.create(
                        transaction, table.id(), Unparser.unparse(change), !pending.isAdding()))
                .orElse(0L);
        editor.replace(
                table.toBuilder().change(Optional.of(pending.runBy(jobId))).build());
        editor.store();
        return new Pending(table.id(), jobId, !pending.isAdding());
    }

    private CatalogEdit objects() {
        return new CatalogEdit(store, transaction, session, catalog, made);
    }

    /**
     * Gives each table new, empty indexes. A server with a lease on the old version would
     * acknowledge writes to the old ones, so the leases end first.
     */
    private Promise<Outcome> truncate(List<TableDescriptor> tables) {
        List<QualifiedName> leased = tables.stream()
                .filter(table -> !made.contains(table.id()))
                .map(catalog::qualifiedName)
                .toList();
        return (leased.isEmpty() ? Promise.done() : session.endLeases().apply(leased))
                .andThen(() -> Async.each(tables, this::truncate))
                .map(_ -> new Done(true));
    }

    private Promise<Unit> truncate(TableDescriptor table) {
        if (table.change().isPresent()) {
            throw OpenChange.refused("cannot perform TRUNCATE on \"" + table.name()
                    + "\" which has a schema change in this transaction");
        }
        TreeMap<Long, Long> newIds = new TreeMap<>();
        long nextId = table.nextIndexId();
        TableDescriptor.Builder emptied = table.next().primaryIndexId(nextId++);
        session.dropped().index(transaction, table, table.primaryIndexId(), table.primaryKeyName());
        List<IndexDescriptor> indexes = new ArrayList<>();
        for (IndexDescriptor index : table.indexes()) {
            session.dropped().index(transaction, table, index.id(), index.name());
            newIds.put(index.id(), nextId);
            indexes.add(index.withId(nextId++));
        }
        TreeMap<Long, Long> commented = new TreeMap<>(newIds);
        commented.put(table.primaryIndexId(), table.nextIndexId());
        emptied.info(table.info().with(table.info().comments().withIndexIds(commented)));
        store.change(transaction, emptied.indexes(indexes).nextIndexId(nextId).build());
        transaction.delete(CatalogKeys.unleasable(store.tenantPrefix(), table.id()));
        return session.dropped().replaced(transaction, table.id(), newIds).unit();
    }
}
