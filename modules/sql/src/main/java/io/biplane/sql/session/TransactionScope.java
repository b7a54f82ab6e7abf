package io.biplane.sql.session;

import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.change.ReadTables;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.Cancellation;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;
import io.biplane.sql.plan.PhysicalPlan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The explicit transaction of a session. Its state: which of {@link SessionState} holds, the open
 * transaction, and the catalog as the transaction itself has changed it.
 */
final class TransactionScope {
    /**
     * An open transaction.
     *
     * @param startMicros what {@code now()} says throughout
     * @param isOfBatch whether no BEGIN opened it but several statements sent as one, and it ends
     *     with them
     */
    record Open(KvTransaction kv, boolean isReadOnly, long startMicros, boolean isOfBatch) {}

    /** @param hasReplaced whether more has happened than that tables were made */
    private record Changed(CatalogSnapshot catalog, boolean hasReplaced) {}

    static final String SCHEMA_CHANGED = "the schema of a table has changed";

    private SessionState state = SessionState.IDLE;
    private Optional<Open> open = Optional.empty();
    /** Present after a schema change of this transaction. */
    private Optional<Changed> changed = Optional.empty();

    /** Present in a transaction AS OF SYSTEM TIME. */
    private Optional<PastReads.Past> past = Optional.empty();

    private final Set<Long> madeTables = new TreeSet<>();
    private final KnownTables knownTables = new KnownTables();
    private final ReadTables readTables = new ReadTables();

    /** The tables that the server knew when the first was used, and those used since. */
    private static final class KnownTables {
        /** By database id and name. */
        private final Map<String, TableDescriptor> used = new TreeMap<>();
        /** Empty if the server has not kept the catalog by which the first was planned. */
        private Optional<CatalogSnapshot> atFirst = Optional.empty();

        /** Also true behind a query of no table. */
        private boolean hasQueried;

        boolean areAsKnown(List<TableDescriptor> tables, Optional<CatalogSnapshot> catalog) {
            boolean isFirst = used.isEmpty();
            if (isFirst) {
                atFirst = catalog.filter(all -> tables.stream().allMatch(all::isCurrent));
            }
            for (TableDescriptor table : tables) {
                if (table.isSystem()) {
                    continue;
                }
                TableDescriptor known =
                        used.putIfAbsent(table.databaseId() + "." + table.name(), table);
                boolean isAsKnown = known == null
                        ? isFirst || wasSoAtFirst(table)
                        : known.id() == table.id() && known.version() == table.version();
                if (!isAsKnown) {
                    return false;
                }
            }
            return true;
        }

        /**
         * One that was made since is read as it was then, unless by an index. A database made since
         * may have replaced one.
         */
        private boolean wasSoAtFirst(TableDescriptor table) {
            return atFirst.filter(all -> all.database(table.databaseId()).isPresent())
                    .filter(all -> all.table(table.databaseId(), table.name()).isPresent()
                            ? all.isCurrent(table)
                            : table.indexes().isEmpty())
                    .isPresent();
        }
    }

    /** Ids of the tables that the transaction has made. */
    Set<Long> madeTables() {
        return madeTables;
    }

    /**
     * A statement is about to use tables. Its reads are of one instant, at which a later index had
     * no entries and a later table of the same name no rows: 40001 if one has changed.
     *
     * @param catalog what the server knows now
     */
    void uses(List<TableDescriptor> tables, Optional<CatalogSnapshot> catalog) {
        knownTables.hasQueried = true;
        // One that has changed the catalog has read it at its own instant.
        if (changedCatalog().isEmpty() && !knownTables.areAsKnown(tables, catalog)) {
            throw restart(SCHEMA_CHANGED).toException();
        }
    }

    /** The tables that a commit depends on from this plan on, beside the one that it writes to. */
    List<TableDescriptor> toGuard(PhysicalPlan plan) {
        return readTables.before(plan, madeTables);
    }

    /**
     * Waits for a commit until its statement is cancelled, and then gives it up. That of a client
     * which is gone is seen to its outcome, for which schema changes wait.
     */
    <T> Promise<T> await(KvTransaction kv, Promise<T> commit, Cancellation cancellation) {
        return cancellation.orUnknown("what was sent of the commit", commit).recover(error -> {
            if (!commit.isComplete() && state != SessionState.CLOSED) {
                kv.giveUp();
            }
            return Promise.failed(error);
        });
    }

    SessionState state() {
        return state;
    }

    Optional<Open> open() {
        return open;
    }

    /** The transaction's own catalog: as it has changed it, or as it was at its fixed time. */
    Optional<CatalogSnapshot> changedCatalog() {
        return past.isPresent() ? past.map(PastReads.Past::catalog) : changed.map(Changed::catalog);
    }

    boolean hasChangedCatalog() {
        return changed.isPresent();
    }

    Optional<PastReads.Past> past() {
        return past;
    }

    /** Fails with 25001 if the transaction's time can no longer be chosen. */
    void checkUnused() {
        if (knownTables.hasQueried || changedCatalog().isPresent()) {
            throw new SqlException(
                    SqlState.ACTIVE_TRANSACTION,
                    "AS OF SYSTEM TIME must be set once, before any query");
        }
    }

    /** The open transaction only reads from here on, at a fixed time. */
    void moveTo(PastReads.Past then) {
        open.ifPresent(unused -> {
            unused.kv().rollback();
            open = Optional.of(new Open(then.kv(), true, then.startMicros(), unused.isOfBatch()));
            past = Optional.of(then);
        });
    }

    /** Whether the transaction has changed or dropped a descriptor. */
    boolean hasReplaced() {
        return changed.filter(Changed::hasReplaced).isPresent();
    }

    /**
     * Names of the tables that the transaction has made, if it may have dropped others for them.
     */
    List<QualifiedName> possiblyReusedNames() {
        return changed.filter(Changed::hasReplaced).stream()
                .flatMap(change -> madeTables.stream()
                        .flatMap(id -> change.catalog().table(id).stream())
                        .map(change.catalog()::qualifiedName))
                .toList();
    }

    void catalogChanged(CatalogSnapshot catalog, boolean isReplacing) {
        changed = Optional.of(new Changed(catalog, isReplacing || hasReplaced()));
    }

    void begin(Open transaction) {
        open = Optional.of(transaction);
        state = SessionState.IN_TRANSACTION;
    }

    /** Whether the open transaction ends with its batch. */
    boolean isOfBatch() {
        return open.filter(Open::isOfBatch).isPresent();
    }

    /**
     * Before a statement that has to run alone: ends the transaction of a batch if that has only
     * set variables or computed, and forbids no writes.
     */
    void endIfUntouched() {
        boolean isUntouched = changed.isEmpty() && knownTables.used.isEmpty();
        if (isUntouched && open.filter(of -> of.isOfBatch() && !of.isReadOnly()).isPresent()) {
            rollback();
        }
    }

    /** BEGIN within a batch: its transaction stays open after it. */
    void keep() {
        open = open.map(of -> new Open(of.kv(), of.isReadOnly(), of.startMicros(), false));
    }

    /**
     * Whether writes are refused from here on; 25001 if they are allowed again behind a query.
     * Source: PostgreSQL's {@code check_transaction_read_only}.
     */
    void setReadOnly(boolean isReadOnly, int position) {
        if (!isReadOnly && past.isPresent()) {
            throw new SqlException(
                    SqlState.ACTIVE_TRANSACTION,
                    "AS OF SYSTEM TIME specified with READ WRITE mode",
                    position);
        }
        if (!isReadOnly
                && knownTables.hasQueried
                && open.filter(Open::isReadOnly).isPresent()) {
            throw new SqlException(
                    SqlState.ACTIVE_TRANSACTION,
                    "transaction read-write mode must be set before any query",
                    position);
        }
        open = open.map(of -> new Open(of.kv(), isReadOnly, of.startMicros(), of.isOfBatch()));
    }

    /** The transaction is over, one way or the other. */
    void end() {
        open = Optional.empty();
        past = Optional.empty();
        changed = Optional.empty();
        madeTables.clear();
        readTables.clear();
        knownTables.used.clear();
        knownTables.hasQueried = false;
        state = SessionState.IDLE;
    }

    /** A statement failed: inside a transaction nothing goes on before its end. */
    void statementFailed() {
        if (state == SessionState.IN_TRANSACTION) {
            open.ifPresent(transaction -> transaction.kv().rollback());
            state = SessionState.ABORTED;
        }
    }

    void rollback() {
        if (state == SessionState.IN_TRANSACTION) {
            open.ifPresent(transaction -> transaction.kv().rollback());
        }
        end();
    }

    void close() {
        rollback();
        state = SessionState.CLOSED;
    }

    /** Fails with 25P02 when only the end of the transaction is acceptable. */
    void checkUsable() {
        if (state == SessionState.ABORTED) {
            throw new SqlException(
                    SqlState.IN_FAILED_TRANSACTION,
                    "current transaction is aborted, commands ignored until end of"
                            + " transaction block");
        }
    }

    /** The error a client sees for a commit that did not commit; empty if it did. */
    static Optional<SqlError> error(CommitResult result) {
        if (result instanceof CommitResult.Conflict conflict) {
            return Optional.of(restart(conflict.reason()));
        }
        if (result instanceof CommitResult.GuardFailed) {
            return Optional.of(restart(SCHEMA_CHANGED));
        }
        if (result instanceof CommitResult.KeyExists) {
            return Optional.of(restart("a row with the same key was inserted meanwhile"));
        }
        if (result instanceof CommitResult.Refused refused) {
            return Optional.of(refused.error());
        }
        return Optional.empty();
    }

    /** 40001 as CockroachDB words it, so that clients' retry loops recognise it. */
    static SqlError restart(String reason) {
        return SqlError.of(SqlState.SERIALIZATION_FAILURE, "restart transaction: " + reason)
                .hint("Run the whole transaction again.");
    }
}
