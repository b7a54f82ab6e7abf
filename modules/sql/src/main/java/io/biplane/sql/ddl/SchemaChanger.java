package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.Constraints;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.PendingChange.Phase;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.parse.AlterSyntax;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.types.style.TextSettings;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Takes a table's {@link PendingChange} through its phases. In each, it waits until all servers
 * have the phase's version, does the phase's work on the rows, and stores the next version. So at
 * most two neighboring phases are ever in use. All state is in the descriptor, and any server can
 * continue. Source: Rae et al., Online, Asynchronous Schema Change in F1, 2013.
 */
@NullMarked
public final class SchemaChanger {
    private final CatalogStore store;
    private final ChangeHost host;
    private final long tableId;
    private final long jobId;

    public SchemaChanger(CatalogStore store, ChangeHost host, long tableId, long jobId) {
        this.store = store;
        this.host = host;
        this.tableId = tableId;
        this.jobId = jobId;
    }

    /** Completes the change. After an error that is not transient, call {@link #revert}. */
    public Promise<Unit> run() {
        return advance().then(done -> {
            if (!host.isPublished()) {
                throw dropped();
            }
        });
    }

    /** Removes what the change has added. One that is published is completed instead. */
    public Promise<Unit> revert() {
        return host.read(store::load)
                .flatMap(catalog -> own(catalog)
                        .filter(table -> change(table).isAdding())
                        .map(this::rollBack)
                        .orElseGet(Promise::done))
                .andThen(this::advance);
    }

    private Promise<Unit> rollBack(TableDescriptor table) {
        return host.step(
                progress(Phase.CLEARING),
                transaction -> current(transaction, change(table))
                        .then(now -> store.change(
                                transaction, ChangePhases.rolledBack(own(now).orElseThrow())))
                        .unit());
    }

    /** Hands a pending change to another job, in the transaction that creates that job. */
    public static void reassign(
            CatalogStore store, KvTransaction transaction, TableDescriptor table, long jobId) {
        store.change(
                transaction,
                table.next().change(Optional.of(change(table).runBy(jobId))).build());
    }

    private Promise<Unit> advance() {
        return host.read(store::load)
                .flatMap(catalog -> host.awaitLeases(related(catalog))
                        .flatMap(released -> own(catalog)
                                .map(table -> work(catalog, table)
                                        .flatMap(done -> leave(table))
                                        .flatMap(left -> advance()))
                                .orElseGet(Promise::done)));
    }

    /** The table, and those that its new foreign keys make check their deletions. */
    private TableRelease related(CatalogSnapshot catalog) {
        TreeSet<Long> ids = new TreeSet<>(List.of(tableId));
        own(catalog)
                .ifPresent(table -> new Constraints(change(table).added(), false)
                        .foreignKeys()
                        .forEach(key -> ids.add(key.tableId())));
        return TableRelease.of(ids);
    }

    private Optional<TableDescriptor> own(CatalogSnapshot catalog) {
        return catalog.table(tableId)
                .filter(table ->
                        table.change().filter(change -> change.jobId() == jobId).isPresent());
    }

    private static PendingChange change(TableDescriptor table) {
        return table.change().orElseThrow();
    }

    private Promise<Unit> work(CatalogSnapshot catalog, TableDescriptor table) {
        Phase phase = change(table).phase();
        RowPasses rows = new RowPasses(host, store.tenantPrefix(), table, progress(phase));
        return switch (phase) {
            case STARTING, DROPPING -> Promise.done();
            case BACKFILLING, CLEARING -> rows.backfill();
            case VALIDATING -> rows.validate(catalog);
        };
    }

    private static ChangeHost.Progress progress(Phase phase) {
        String status = switch (phase) {
            case STARTING, DROPPING -> "waiting for descriptor leases";
            case BACKFILLING -> "backfilling";
            case VALIDATING -> "validating";
            case CLEARING -> "removing dropped columns and indexes";
        };
        return new ChangeHost.Progress(
                (double) phase.ordinal() / Phase.values().length,
                status,
                new byte[0],
                phase == Phase.DROPPING);
    }

    /** Stores the version that follows the phase of {@code known}. */
    private Promise<Unit> leave(TableDescriptor known) {
        PendingChange change = change(known);
        Phase next = switch (change.phase()) {
            case STARTING -> Phase.BACKFILLING;
            case BACKFILLING ->
                change.added().isEmpty()
                                && change.validated().isEmpty()
                                && change.notNull().isEmpty()
                        ? Phase.DROPPING
                        : Phase.VALIDATING;
            case VALIDATING -> Phase.DROPPING;
            case DROPPING, CLEARING -> Phase.CLEARING;
        };
        return host.step(
                progress(next),
                transaction -> current(transaction, change).flatMap(catalog -> {
                    TableDescriptor table = own(catalog).orElseThrow();
                    TableEditor editor = new TableEditor(
                            store, transaction, session(catalog, table), catalog, table);
                    enter(next, editor, transaction);
                    editor.store();
                    return next == Phase.DROPPING
                            ? host.dropped()
                                    .replaced(transaction, tableId, ChangePhases.copies(table))
                                    .unit()
                            : editor.dropOrphanedSequences();
                }));
    }

    private void enter(Phase next, TableEditor editor, KvTransaction transaction) {
        TableDescriptor table = editor.table();
        PendingChange change = change(table);
        if (next == Phase.BACKFILLING) {
            editor.replace(ChangePhases.in(table, next, ElementState.WRITE_ONLY));
        } else if (next == Phase.VALIDATING) {
            editor.replace(ChangePhases.in(table, next, ElementState.WRITE_ONLY));
            change.added().forEach(constraint -> enforce(constraint, editor));
        } else if (next == Phase.DROPPING) {
            editor.publish(change.deferred().stream().map(AlterSyntax::parse).toList());
        } else if (change.phase() == Phase.DROPPING && !ChangePhases.isAllPublic(table)) {
            editor.replace(ChangePhases.in(table, next, ElementState.DELETE_ONLY));
        } else {
            table.indexes().stream()
                    .filter(index -> !index.isReadable())
                    .forEach(index ->
                            host.dropped().index(transaction, table, index.id(), index.name()));
            editor.replace(ChangePhases.finished(table));
        }
    }

    /** Nothing has kept the target of a foreign key from being dropped until here. */
    private static void enforce(Constraint constraint, TableEditor editor) {
        TableDescriptor table = editor.table();
        editor.replace(table.toBuilder()
                .constraints(table.constraints().with(constraint))
                .build());
        if (constraint instanceof Constraint.ForeignKey key) {
            TableDescriptor parent = editor.catalog()
                    .table(key.tableId())
                    .filter(found -> key.referencedIds().stream()
                            .allMatch(id -> found.ordinalOfId(id).isPresent()))
                    .filter(found -> new Reference(table, key, found).isToPrimaryKey()
                            || new Reference(table, key, found).uniqueIndex().isPresent())
                    .orElseThrow(() -> SqlError.of(
                                    SqlState.INVALID_FOREIGN_KEY,
                                    "there is no unique constraint for foreign key \"" + key.name()
                                            + "\" to reference")
                            .hint("Add the referenced key in an earlier statement.")
                            .toException());
            editor.replace(parent.toBuilder()
                    .constraints(parent.constraints().referenced())
                    .build());
        }
    }

    /** Deferred actions are stored in a form that needs nothing of the session that wrote them. */
    private SchemaSession session(CatalogSnapshot catalog, TableDescriptor table) {
        return new SchemaSession(
                TextSettings.DEFAULT,
                IntegerTypes.DEFAULT,
                scalar -> Evaluator.of(scalar).evaluate(new Object[0], host.eval()),
                Principal.ROOT.name(),
                SearchPath.of(catalog.qualifiedName(table).database()),
                false,
                true,
                SchemaLocks.NONE,
                () -> host.awaitLeases(TableRelease.NONE),
                _ -> host.awaitLeases(TableRelease.NONE),
                host.dropped(),
                RegionPort.NONE,
                Optional.empty());
    }

    private Promise<CatalogSnapshot> current(KvTransaction transaction, PendingChange expected) {
        return store.load(transaction)
                .then(catalog -> checkStill(catalog.table(tableId), expected));
    }

    /** Fails unless the table is still in the same phase of the same change. */
    static void checkStill(Optional<TableDescriptor> table, PendingChange expected) {
        if (table.isEmpty()) {
            throw dropped();
        }
        if (table.get()
                .change()
                .filter(now -> now.jobId() == expected.jobId() && now.phase() == expected.phase())
                .isEmpty()) {
            throw new SqlException(
                    SqlState.STATEMENT_COMPLETION_UNKNOWN,
                    "another attempt has continued the schema change");
        }
    }

    private static SqlException dropped() {
        return new SqlException(
                SqlState.UNDEFINED_TABLE, "the table was dropped during its schema change");
    }
}
