package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.sql.admin.TableLeases;
import io.biplane.sql.ast.Isolation;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.change.ReadTables;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.Cancellation;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.variable.SessionVariables;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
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

    /**
     * @param hasReplaced whether more has happened than that tables were made
     * @param statements by table id, those that have left work for a job
     */
    record Changed(
            CatalogSnapshot catalog, boolean hasReplaced, SortedMap<Long, String> statements) {}

    /** What ROLLBACK TO restores here. */
    record Mark(
            Optional<Changed> changed,
            Set<Long> madeTables,
            ReadTables readTables,
            boolean isReadOnly) {}

    /** What has become of the open transaction's key-value transaction. */
    private enum KvState {
        OPEN,
        /** Rolled back, or handed to a commit. */
        ENDED,
        /** By RELEASE SAVEPOINT cockroach_restart; the client has yet to send COMMIT. */
        COMMITTED
    }

    static final String SCHEMA_CHANGED = "the schema of a table has changed";

    private SessionState state = SessionState.IDLE;
    private Optional<Open> open = Optional.empty();
    /** Present after a schema change of this transaction. */
    private Optional<Changed> changed = Optional.empty();

    /** Present in a transaction AS OF SYSTEM TIME. */
    private Optional<PastReads.Past> past = Optional.empty();

    /** The transaction of a statement outside BEGIN that may hold locks, until it commits. */
    private Optional<KvTransaction> implicit = Optional.empty();

    private KvState kvState = KvState.ENDED;
    private Isolation isolation = Isolation.SERIALIZABLE;
    private TxnPriority priority = TxnPriority.NORMAL;
    /** Oldest first. */
    private final List<SavepointStatements.Saved> savepoints = new ArrayList<>();
    /** How often the transaction has returned to {@code cockroach_restart}. */
    private int restartCount;

    private final Set<Long> madeTables = new TreeSet<>();
    private final TableLeases leases;
    private final UsedTables usedTables;

    /** Also true after a query of no table. */
    private boolean hasQueried;

    private final ReadTables readTables = new ReadTables();

    TransactionScope(TableLeases leases) {
        this.leases = leases;
        this.usedTables = new UsedTables(leases);
    }

    UsedTables usedTables() {
        return usedTables;
    }

    TableLeases leases() {
        return leases;
    }

    /** Follows each statement. A transaction that cannot go on needs no leases. */
    void statementEnded() {
        if (kvState != KvState.OPEN) {
            leases.release();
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
    void uses(List<TableDescriptor> tables, CatalogSnapshot catalog) {
        hasQueried = true;
        // One that has changed the catalog has read it at its own instant.
        if (changedCatalog().isEmpty()
                && !usedTables.add(tables, catalog, isolation == Isolation.SERIALIZABLE)) {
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
        return cancellation
                .orUnknown("what was sent of the commit", commit)
                .recover(SqlError.class, error -> {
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

    boolean hasQueried() {
        return hasQueried;
    }

    /** Whether the transaction has run a query or a schema change. */
    boolean hasRunStatements() {
        return hasQueried || changed.isPresent();
    }

    /** Fails with 25001 if the transaction's time can no longer be chosen. */
    void checkUnused() {
        if (hasRunStatements() || past.isPresent()) {
            throw new SqlException(
                    SqlState.ACTIVE_TRANSACTION,
                    "AS OF SYSTEM TIME must be set once, before any query");
        }
    }

    /** The open transaction only reads from here on, at a fixed time. */
    void moveTo(PastReads.Past then) {
        open.ifPresent(unused -> {
            unused.kv().rollback();
            then.kv().setPriority(priority);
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
        changed = Optional.of(
                new Changed(catalog, isReplacing || hasReplaced(), statementsForJobs()));
    }

    /** Follows {@link #catalogChanged} if the statement needs a job after the commit. */
    void leavesForJob(long tableId, String statement) {
        changed.orElseThrow()
                .statements()
                .merge(tableId, statement, (earlier, next) -> earlier + "; " + next);
    }

    /** A copy of {@link Changed#statements}. */
    SortedMap<Long, String> statementsForJobs() {
        return changed.map(change -> new TreeMap<>(change.statements())).orElseGet(TreeMap::new);
    }

    /**
     * Precedes a schema change within the transaction. That reads the catalog, and so conflicts
     * with every other change; its leases would only make it wait for itself. Source of the
     * refusal: CockroachDB "Read Committed Transactions", known limitations.
     */
    void beginSchemaChange() {
        if (isolation() == Isolation.READ_COMMITTED && readTables.hasWritten()) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "to use multi-statement transactions involving a schema change under weak isolation levels, enable the autocommit_before_ddl setting")
                    .hint("Or run the transaction as SERIALIZABLE.")
                    .toException();
        }
        leases.release();
    }

    void begin(Open transaction, Isolation level, TxnPriority rank) {
        open = Optional.of(transaction);
        state = SessionState.IN_TRANSACTION;
        kvState = KvState.OPEN;
        isolation = level;
        priority = rank;
        transaction.kv().setPriority(rank);
    }

    /** The level in effect for the open transaction. */
    Isolation isolation() {
        return hasChangedCatalog() ? Isolation.SERIALIZABLE : isolation;
    }

    /** Of the open transaction. */
    TxnPriority priority() {
        return priority;
    }

    void setIsolation(Isolation level, int position) {
        checkMayChange(level != isolation, "ISOLATION LEVEL", position);
        isolation = level;
    }

    void setPriority(TxnPriority rank, int position) {
        checkMayChange(rank != priority, "PRIORITY", position);
        priority = rank;
        open.ifPresent(transaction -> transaction.kv().setPriority(rank));
    }

    private void checkMayChange(boolean isDifferent, String mode, int position) {
        if (isDifferent && hasRunStatements()) {
            throw new SqlException(
                    SqlState.ACTIVE_TRANSACTION,
                    "SET TRANSACTION " + mode + " must be called before any query",
                    position);
        }
    }

    /**
     * Precedes each statement and the commit. Under READ COMMITTED it begins a new snapshot, unless
     * the transaction has changed the catalog: a schema change depends on all that it has read.
     */
    KvTransaction nextStatement(SessionVariables variables) {
        return nextStatement(variables, List.of());
    }

    /** The same for a statement with locking clauses. */
    KvTransaction nextStatement(SessionVariables variables, List<RowLock> locks) {
        KvTransaction kv = open.orElseThrow().kv();
        Isolation level = changedCatalog().isEmpty() ? isolation : Isolation.SERIALIZABLE;
        kv.setLockTimeout(variables.lockTimeoutNanos());
        kv.setRules(variables
                .rules(level, false, changed.isEmpty() && usedTables.wereAllThereAtFirst())
                .forStatement(locks));
        if (level == Isolation.READ_COMMITTED) {
            kv.newSnapshot();
        }
        return kv;
    }

    List<SavepointStatements.Saved> savepoints() {
        return savepoints;
    }

    Mark mark() {
        ReadTables copy = new ReadTables();
        copy.copyFrom(readTables);
        return new Mark(
                changed, new TreeSet<>(madeTables), copy, open.orElseThrow().isReadOnly());
    }

    /** Returns to a savepoint, also from the aborted state. */
    void restore(Mark mark) {
        if (!changed.equals(mark.changed())) {
            // It may hold descriptors that are undone here.
            readTables.copyFrom(mark.readTables());
        }
        changed = mark.changed();
        madeTables.retainAll(mark.madeTables());
        madeTables.addAll(mark.madeTables());
        boolean isReadOnly = mark.isReadOnly() || past.isPresent();
        open = open.map(of -> new Open(of.kv(), isReadOnly, of.startMicros(), of.isOfBatch()));
        state = SessionState.IN_TRANSACTION;
    }

    /** Begins the open transaction again. It keeps its locks if it still has them. */
    void beginAgain(KvConnection connection) {
        Open old = open.orElseThrow();
        restartCount++;
        leases.release();
        forgetTables();
        if (past.isPresent() && kvState == KvState.OPEN) {
            return; // Its time is fixed, and it has nothing to undo.
        }
        past = Optional.empty();
        TxnOptions options = new TxnOptions(old.isReadOnly(), false, restartCount);
        Optional<KvTransaction> locking =
                kvState == KvState.OPEN ? old.kv().restart(options) : Optional.empty();
        if (locking.isEmpty()) {
            endKv();
        }
        KvTransaction kv = locking.orElseGet(() -> connection.begin(options));
        begin(new Open(kv, old.isReadOnly(), old.startMicros(), false), isolation, priority);
    }

    int restartCount() {
        return restartCount;
    }

    /** Whether the key-value transaction can go on from a savepoint. */
    boolean canResume() {
        return kvState == KvState.OPEN && !open.orElseThrow().kv().isAborted();
    }

    /**
     * A statement outside BEGIN runs in {@code kv}, which is rolled back if it or the session ends
     * early.
     */
    void runsImplicit(KvTransaction kv) {
        implicit = Optional.of(kv);
    }

    /** From here on a commit is responsible for ending the key-value transaction. */
    void commitBegins() {
        if (open.isEmpty()) {
            leases.release();
        }
        implicit = Optional.empty();
        kvState = KvState.ENDED;
    }

    /** The transaction has committed, and stays open until the client ends it. */
    void committed() {
        kvState = KvState.COMMITTED;
    }

    boolean isCommitted() {
        return kvState == KvState.COMMITTED;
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
        boolean isUntouched = changed.isEmpty() && usedTables.isEmpty();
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
        if (!isReadOnly && hasQueried && open.filter(Open::isReadOnly).isPresent()) {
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
        kvState = KvState.ENDED;
        savepoints.clear();
        restartCount = 0;
        forgetTables();
        state = SessionState.IDLE;
    }

    private void forgetTables() {
        changed = Optional.empty();
        madeTables.clear();
        readTables.clear();
        usedTables.clear();
        hasQueried = false;
    }

    /**
     * A statement failed: inside a transaction nothing goes on before its end or ROLLBACK TO. The
     * locks are released at once unless there is a savepoint to return to.
     */
    void statementFailed() {
        endImplicit();
        if (state == SessionState.IN_TRANSACTION && !isCommitted()) {
            if (savepoints.isEmpty()) {
                endKv();
            }
            state = SessionState.ABORTED;
        }
    }

    void rollback() {
        endKv();
        end();
    }

    private void endKv() {
        if (kvState == KvState.OPEN) {
            kvState = KvState.ENDED;
            open.orElseThrow().kv().rollback();
        }
    }

    private void endImplicit() {
        implicit.ifPresent(KvTransaction::rollback);
        implicit = Optional.empty();
    }

    void close() {
        leases.release();
        endImplicit();
        rollback();
        state = SessionState.CLOSED;
    }

    /** Fails with 25P02 or 25000 when only the end of the transaction is acceptable. */
    void checkUsable() {
        if (isCommitted()) {
            throw new SqlException(
                    SqlState.INVALID_TRANSACTION_STATE,
                    "current transaction is committed, commands ignored until end of transaction block");
        }
        if (state == SessionState.ABORTED) {
            throw new SqlException(
                    SqlState.IN_FAILED_TRANSACTION,
                    "current transaction is aborted, commands ignored until end of"
                            + " transaction block");
        }
    }

    /** The error a client sees for a commit that did not commit; empty if it did. */
    static Optional<SqlError> error(CommitResult result) {
        return switch (result) {
            case CommitResult.Conflict(String reason) -> Optional.of(restart(reason));
            case CommitResult.GuardFailed _ -> Optional.of(restart(SCHEMA_CHANGED));
            case CommitResult.KeyExists _ ->
                Optional.of(restart("a row with the same key was inserted meanwhile"));
            case CommitResult.Refused(SqlError error) -> Optional.of(error);
            case CommitResult.Committed _ -> Optional.empty();
        };
    }

    static SqlError restart(String reason) {
        return SqlError.restart(reason).hint("Run the whole transaction again.");
    }
}
