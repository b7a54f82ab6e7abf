package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.StatusPort;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.IndexOptions.Partitioning;
import io.biplane.sql.ast.Isolation;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.RecoveryStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Partition;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.change.ChangeExecutor;
import io.biplane.sql.change.ReadTables;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.CountingTransaction;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvSavepoint;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.TxnRules;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.flow.FlowPort;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.operator.PlanExecutor;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.plan.Distribution;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanStatistics;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.SessionNeed;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.enums.EnumValue;
import io.biplane.sql.variable.SessionVariables;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs planned statements, within the session's transaction or, with retries, in one of their own.
 */
final class QueryRunner {
    /**
     * After so many conflicts, a statement outside a transaction commits at the time of its reads.
     * One that reads a busy table may never commit in the present. Our choice.
     */
    private static final int RETRIES_IN_PRESENT = 3;

    private final TenantSql server;
    private final KvConnection connection;
    private final FlowPort flows;
    private final ControlPlane controlPlane;
    private final TransactionScope transaction;
    private final SessionVariables variables;
    private final PlanSource plans;
    private final PastReads past;
    private final StatementBounds bounds;
    private final SessionContext view;

    /**
     * Functions of the catalog name roles as the server has last read them, which no login does.
     */
    private boolean hasReadUsers;

    QueryRunner(
            TenantSql server,
            SessionPorts ports,
            TransactionScope transaction,
            SessionContext view,
            PlanSource plans,
            PastReads past,
            StatementBounds bounds) {
        this.server = server;
        this.connection = ports.kv();
        this.flows = ports.flows();
        this.controlPlane = ports.controlPlane();
        this.bounds = bounds;
        this.transaction = transaction;
        this.variables = view.sessionVariables();
        this.plans = plans;
        this.past = past;
        this.view = view;
    }

    /** One run of one statement; the same object serves its retries. */
    private record Run(
            PlanSource.Request request,
            List<?> parameters,
            long nowMicros,
            WorkCounters work,
            Optional<PlanStatistics> statistics) {}

    /**
     * One try of a statement outside a transaction.
     *
     * @param number 0 for the first
     * @param uncertainTo that of the first
     * @param locking its transaction, if that has inherited locks from the try before
     */
    private record Attempt(int number, Timestamp uncertainTo, Optional<KvTransaction> locking) {
        /** The next try, which has the locks of {@code failed}. */
        Attempt next(KvTransaction failed) {
            Attempt next = new Attempt(number + 1, uncertainTo, Optional.empty());
            return new Attempt(next.number(), uncertainTo, failed.restart(next.options(false)));
        }

        TxnOptions options(boolean isReadOnly) {
            return new TxnOptions(isReadOnly, true, number, Optional.of(uncertainTo));
        }
    }

    Promise<StatementResult> run(
            PlanSource.Request request, List<?> parameters, WorkCounters work) {
        return run(request, parameters, work, Optional.empty());
    }

    /** The same; {@code statistics} takes what each node of the plan did. */
    Promise<StatementResult> run(
            PlanSource.Request request,
            List<?> parameters,
            WorkCounters work,
            Optional<PlanStatistics> statistics) {
        request.statement().statements().forEach(this::checkSafe);
        Optional<Timestamp> asOf = past.ownTime(request.statement());
        if (asOf.isPresent()) {
            return past.begin(asOf.get(), work)
                    .flatMap(then -> runAt(
                            then,
                            new Run(request, parameters, then.startMicros(), work, statistics)));
        }
        Optional<Expr.FunctionCall> bounded = BoundedStaleness.clauseOf(request.statement());
        if (bounded.isPresent()) {
            return runBounded(
                    bounded.get(),
                    new Run(request, parameters, view.statementStartMicros(), work, statistics));
        }
        Optional<TransactionScope.Open> open = transaction.open();
        if (open.isEmpty()) {
            Run run = new Run(request, parameters, view.statementStartMicros(), work, statistics);
            return attempt(run, new Attempt(0, connection.uncertainTo(), Optional.empty()));
        }
        return inTransaction(
                new Run(request, parameters, open.get().startMicros(), work, statistics), 0);
    }

    /**
     * Runs a statement of the open transaction. After a conflict it runs again on a later snapshot,
     * with the locks that it has, if that leaves the reads of earlier statements valid.
     *
     * @param attempt 0 for the first
     */
    private Promise<StatementResult> inTransaction(Run run, int attempt) {
        PlanSource.Request request = run.request();
        return plans.within(transaction, catalog -> plans.plan(request, catalog, run.work()))
                .flatMap(compiled -> {
                    PhysicalPlan plan = compiled.plan();
                    TransactionScope.Open open =
                            transaction.open().orElseThrow(SqlSession.CLOSED::toException);
                    PlanSource.checkColumns(request.described(), compiled.columns());
                    checkMayRun(compiled, request.statement(), open.isReadOnly());
                    transaction.uses(plan.tables(), server.catalogCache().newestKnown());
                    KvTransaction kv = new CountingTransaction(
                            attempt == 0
                                    ? transaction.nextStatement(variables, compiled.locks())
                                    : open.kv(),
                            bounds.resources(run.work()));
                    guard(transaction.toGuard(plan), kv);
                    server.catalogStore().guardConverting(kv, plan.tables());
                    server.catalogStore().readBy(kv, plan.tables());
                    KvSavepoint start = kv.savepoint();
                    Promise<StatementResult> result = execute(
                                    run, compiled, transaction.changedCatalog(), kv, false)
                            .flatMap(outcome -> plan.isWrite()
                                    ? kv.lockWrites().map(_ -> outcome)
                                    : Promise.ready(outcome))
                            .flatMap(outcome ->
                                    checkPartitions(plan, kv, run.work()).map(_ -> outcome))
                            .recover(
                                    SqlError.class, error -> confirmed(error, plan, kv, run.work()))
                            .map(outcome -> {
                                if (compiled.skipsLocked()) {
                                    start.forgetReads();
                                }
                                return result(compiled, request.statement(), outcome, run.work());
                            })
                            .recover(
                                    SqlError.class, error -> retryFrom(start, run, attempt, error));
                    result.onComplete(outcome -> start.release());
                    return result;
                });
    }

    /** Fails with 40001 if the plan may have missed the rows of a region that has been added. */
    private Promise<?> checkPartitions(PhysicalPlan plan, KvTransaction kv, WorkCounters work) {
        if (!plan.hasPartitions() || transaction.changedCatalog().isPresent()) {
            return Promise.done();
        }
        return server.catalogStore().knowsPartitions(kv, plan.tables()).flatMap(isKnown -> {
            if (isKnown) {
                return Promise.done();
            }
            server.catalogCache().invalidate();
            return plans.catalog(work)
                    .then(catalog -> {
                        if (plan.tables().stream().anyMatch(table -> lacksRegion(table, catalog))) {
                            throw TransactionScope.restart(TransactionScope.SCHEMA_CHANGED)
                                    .toException();
                        }
                    })
                    .unit();
        });
    }

    private static boolean lacksRegion(TableDescriptor table, CatalogSnapshot catalog) {
        return table.regionOrdinal().stream()
                .boxed()
                .flatMap(ordinal -> EnumType.within(table.column(ordinal).type().kind()).stream())
                .map(known -> known.values().stream().map(EnumValue::label).toList())
                .anyMatch(known -> catalog.regions(table.databaseId())
                        .filter(config -> !known.containsAll(config.regions()))
                        .isPresent());
    }

    /**
     * Fails with a statement's error. One that rows have caused is an answer about them, which no
     * commit follows. So it waits here for rows of the future, and needs all regions.
     */
    private <T> Promise<T> confirmed(
            SqlError error, PhysicalPlan plan, KvTransaction kv, WorkCounters work) {
        boolean isAboutRows = error.code().startsWith("22") || error.code().startsWith("23");
        return isAboutRows
                ? checkPartitions(plan, kv, work)
                        .flatMap(_ -> kv.awaitReads())
                        .flatMap(_ -> Promise.failed(error))
                : Promise.failed(error);
    }

    private Promise<StatementResult> retryFrom(
            KvSavepoint start, Run run, int attempt, SqlError error) {
        if (!mayRetry(attempt, error)) {
            return Promise.failed(error);
        }
        long limit = variables.number(SessionVariables.READ_COMMITTED_RETRIES);
        if (transaction.isolation() == Isolation.READ_COMMITTED && attempt >= limit) {
            return Promise.failed(SqlError.of(
                    error.state(),
                    "restart transaction: read committed retry limit exceeded; set by "
                            + SessionVariables.READ_COMMITTED_RETRIES + "=" + limit + ": "
                            + error.message().replaceFirst("^restart transaction: ", "")));
        }
        return bounds.cancellation().orCancelled(start.retry()).flatMap(hasMoved -> {
            if (!hasMoved || transaction.state() == SessionState.CLOSED) {
                return Promise.failed(error);
            }
            run.work().addRetry();
            return inTransaction(run, attempt + 1);
        });
    }

    private Promise<PlanExecutor.Outcome> execute(
            Run run,
            CompiledPlan compiled,
            Optional<CatalogSnapshot> ownCatalog,
            KvTransaction kv,
            boolean isImplicit) {
        try {
            Supplier<Promise<PlanExecutor.Outcome>> once =
                    () -> execute(compiled.plan().action(), context(run, compiled, kv, isImplicit));
            Promise<PlanExecutor.Outcome> done = compiled.need() == SessionNeed.NONE
                    ? once.get()
                    : informed(
                            compiled,
                            ownCatalog,
                            run.work(),
                            () -> sequenceCalls(run)
                                    .run(
                                            new SequenceCalls.Place(
                                                    kv,
                                                    compiled.plan(),
                                                    ownCatalog,
                                                    isReadOnly(run)),
                                            once));
            return compiled.need() == SessionNeed.NONE
                    ? done
                    : done.flatMap(
                            outcome -> bounds.sleep(view.sleepNanos()).map(woken -> outcome));
        } catch (SqlException failure) {
            return Promise.failed(failure.error());
        }
    }

    /** The tries of one run share them. */
    private SequenceCalls sequenceCalls(Run run) {
        return view.sequences()
                .of(
                        run,
                        () -> new SequenceCalls(
                                server,
                                view,
                                plans,
                                new SequenceWrites(connection, bounds.resources(run.work())),
                                run.work()));
    }

    private boolean isReadOnly(Run run) {
        return transaction
                        .open()
                        .map(TransactionScope.Open::isReadOnly)
                        .orElseGet(variables::isReadOnly)
                || BoundedStaleness.clauseOf(run.request().statement()).isPresent()
                || past.ownTime(run.request().statement()).isPresent();
    }

    /** A query AS OF SYSTEM TIME meets no conflict, so it is tried once. */
    private Promise<StatementResult> runAt(PastReads.Past then, Run run) {
        Optional<CatalogSnapshot> catalog = Optional.of(then.catalog());
        KvTransaction kv = new CountingTransaction(then.kv(), bounds.resources(run.work()));
        return plans.plan(run.request(), catalog, run.work()).flatMap(compiled -> {
            PlanSource.checkColumns(run.request().described(), compiled.columns());
            checkMayRun(compiled, run.request().statement(), true);
            return execute(run, compiled, catalog, kv, true)
                    .map(outcome ->
                            result(compiled, run.request().statement(), outcome, run.work()));
        });
    }

    private Promise<StatementResult> runBounded(Expr.FunctionCall clause, Run run) {
        Statement statement = run.request().statement();
        return plans.plan(run.request(), Optional.empty(), run.work()).flatMap(compiled -> {
            PlanSource.checkColumns(run.request().described(), compiled.columns());
            checkMayRun(compiled, statement, true);
            return past.beginBounded(clause, compiled.plan())
                    .map(kv -> new CountingTransaction(kv, bounds.resources(run.work())))
                    .flatMap(kv -> execute(run, compiled, Optional.empty(), kv, true))
                    .map(outcome -> result(compiled, statement, outcome, run.work()));
        });
    }

    private void guard(List<TableDescriptor> tables, KvTransaction kv) {
        tables.forEach(table -> server.catalogStore().guard(kv, table));
    }

    private ExecContext context(
            Run run, CompiledPlan compiled, KvTransaction counting, boolean isImplicit) {
        EvalContext eval = new EvalContext(
                compiled.parameters(run.parameters(), view),
                run.nowMicros() - TimestampText.EPOCH_MICROS,
                server.environment()::uniqueRowId,
                compiled.evaluators(),
                view);
        view.runsIn(counting);
        run.work().watch(partitions(compiled.plan().tables()));
        run.statistics().ifPresent(statistics -> statistics.begin(compiled.plan()));
        return new ExecContext(
                counting,
                eval,
                new ExecContext.Run(bounds.resources(run.work()), isImplicit, run.statistics()),
                new ExecContext.Anywhere(
                        flows,
                        compiled.need() == SessionNeed.NONE
                                ? variables.distributionMode()
                                : Distribution.Mode.OFF));
    }

    /** What {@code run} gives, once the session knows what the plan asks of it. */
    private <T> Promise<T> informed(
            CompiledPlan compiled,
            Optional<CatalogSnapshot> ownCatalog,
            WorkCounters work,
            Supplier<Promise<T>> run) {
        view.worksOn(compiled.plan().tables(), ownCatalog);
        return compiled.need() == SessionNeed.CATALOG
                ? plans.newestCatalog(ownCatalog, work).flatMap(catalog -> {
                    view.use(catalog);
                    return fetch(compiled.plan(), catalog).flatMap(done -> run.get());
                })
                : run.get();
    }

    /** Reads the system tables of the plan whose rows are stored in the cluster. */
    private Promise<Unit> fetch(PhysicalPlan plan, CatalogSnapshot catalog) {
        Promise<?> users = !hasReadUsers || plan.tables().contains(CatalogTables.users())
                ? bounds.cancellation()
                        .orCancelled(controlPlane.users())
                        .then(_ -> hasReadUsers = true)
                : Promise.done();
        return users.flatMap(known -> fetch(
                        plan, CatalogTables.jobs(), () -> controlPlane.jobs().jobs()))
                .flatMap(done -> fetch(
                        plan,
                        CatalogTables.schedules(),
                        () -> controlPlane.jobs().schedules()))
                .flatMap(done -> fetch(plan, CatalogTables.locks(), () -> lockRows(catalog)))
                .andThen(() -> Async.each(
                        List.of(StatusPort.Table.values()),
                        table -> fetch(
                                plan,
                                CatalogTables.find(table.schema(), table.tableName())
                                        .orElseThrow(),
                                () -> controlPlane.status().rows(table))));
    }

    private Promise<List<Object[]>> lockRows(CatalogSnapshot catalog) {
        return controlPlane
                .require(SystemPrivilege.VIEWACTIVITY)
                .flatMap(allowed -> connection.locks())
                .map(locks ->
                        LockRows.of(locks, catalog, server.tenantPrefix(), connection::print));
    }

    private Promise<Unit> fetch(
            PhysicalPlan plan, TableDescriptor table, Supplier<Promise<List<Object[]>>> read) {
        if (plan.tables().stream().noneMatch(used -> used.id() == table.id())) {
            return Promise.done();
        }
        return bounds.cancellation()
                .orCancelled(read.get())
                .then(rows -> view.use(table, rows))
                .unit();
    }

    /** Who would work on which parts of a query, and what they would be sent; one line each. */
    Promise<List<String>> flows(
            PlanSource.Request request, CompiledPlan compiled, List<?> parameters) {
        WorkCounters unseen = new WorkCounters();
        long nowMicros = server.environment().nowMicros();
        Run run = new Run(request, parameters, nowMicros, unseen, Optional.empty());
        KvTransaction nothing = connection.begin(TxnOptions.implicit(true, 0));
        return PlanExecutor.flows(compiled.plan(), context(run, compiled, nothing, true))
                .then(lines -> nothing.rollback());
    }

    /** Plans, runs and commits; after a conflict again, until it is cancelled. */
    private Promise<StatementResult> attempt(Run run, Attempt attempt) {
        Promise<CompiledPlan> planned = plans.plan(run.request(), Optional.empty(), run.work());
        // A cached plan is the rule: without a callback what follows costs half.
        return planned.isComplete()
                        && planned.outcome() instanceof Promise.Success<CompiledPlan> compiled
                ? execute(run, compiled.value(), attempt)
                : planned.flatMap(compiled -> execute(run, compiled, attempt));
    }

    private Promise<StatementResult> execute(Run run, CompiledPlan compiled, Attempt attempt) {
        PhysicalPlan plan = compiled.plan();
        PlanSource.checkColumns(run.request().described(), compiled.columns());
        checkMayRun(compiled, run.request().statement(), variables.isReadOnly());
        boolean mayLock = plan.isWrite() || !compiled.locks().isEmpty();
        KvTransaction kv = new CountingTransaction(
                attempt.locking().orElseGet(() -> connection.begin(attempt.options(!mayLock))),
                bounds.resources(run.work()));
        TxnRules rules = variables
                .rules(view.settings().defaultIsolation(), true, false)
                .forStatement(compiled.locks());
        // A commit in the present would visit every region that it has read a second time.
        boolean keepsTime =
                plan.isWrite() && (plan.hasPartitions() || attempt.number() > RETRIES_IN_PRESENT);
        kv.setRules(keepsTime ? rules.atReadTime() : rules);
        kv.setPriority(variables.priority());
        kv.setLockTimeout(variables.lockTimeoutNanos());
        if (mayLock) {
            transaction.runsImplicit(kv);
        }
        if (plan.isWrite() && plan.tables().size() > 1) {
            guard(new ReadTables().before(plan, Collections.emptySet()), kv);
        }
        server.catalogStore().guardConverting(kv, plan.tables());
        server.catalogStore().guardPartitioned(kv, plan.tables());
        transaction.leases().read(plan.tables());
        if (plan.tables().size() > 1) {
            server.catalogStore().readBy(kv, plan.tables());
        }
        Promise<PlanExecutor.Outcome> running = execute(run, compiled, Optional.empty(), kv, true)
                .flatMap(outcome -> plan.isWrite()
                        ? kv.lockLargeWrites().map(_ -> outcome)
                        : Promise.ready(outcome))
                .recover(SqlError.class, error -> confirmed(error, plan, kv, run.work()));
        Promise<StatementResult> result =
                running.flatMap(outcome -> commit(kv, compiled).map(committed -> {
                    if (committed instanceof CommitResult.Committed) {
                        return result(compiled, run.request().statement(), outcome, run.work());
                    }
                    throw commitError(plan, committed).toException();
                }));
        return result.recover(SqlError.class, error -> {
            boolean isOpen = running.outcome() instanceof Promise.Failure;
            Optional<Attempt> next = mayRetry(attempt.number(), error)
                    ? Optional.of(attempt.next(kv))
                    : Optional.empty();
            if (isOpen && next.flatMap(Attempt::locking).isEmpty()) {
                kv.rollback();
            }
            return next.isPresent() ? retry(run, next.get()) : Promise.failed(error);
        });
    }

    private Promise<StatementResult> retry(Run run, Attempt attempt) {
        run.work().addRetry();
        attempt.locking().ifPresent(transaction::runsImplicit);
        return attempt(run, attempt);
    }

    private Promise<CommitResult> commit(KvTransaction kv, CompiledPlan compiled) {
        transaction.commitBegins();
        if (!compiled.plan().isWrite()) {
            return kv.commit();
        }
        if (compiled.skipsLocked()
                || view.settings().defaultIsolation() == Isolation.READ_COMMITTED) {
            kv.newSnapshot();
        }
        return transaction.await(kv, kv.commit(), bounds.cancellation());
    }

    private static Promise<PlanExecutor.Outcome> execute(
            PhysicalPlan.Action action, ExecContext context) {
        return context.run()
                .resources()
                .paid(Promise.of(() -> ChangeExecutor.execute(action, context)));
    }

    private SqlError commitError(PhysicalPlan plan, CommitResult result) {
        if (result instanceof CommitResult.GuardFailed) {
            server.catalogCache().invalidate();
        }
        if (result instanceof CommitResult.KeyExists exists
                && plan.action() instanceof PhysicalPlan.Insert insert) {
            return ChangeExecutor.duplicate(insert.table(), exists.key());
        }
        return TransactionScope.error(result)
                .orElseThrow(() -> new InvariantViolation("no error in " + result));
    }

    private boolean mayRetry(int attempt, SqlError error) {
        return error.isRetryable()
                && variables.mayRetry(attempt)
                && transaction.state() != SessionState.CLOSED;
    }

    private void checkMayRun(CompiledPlan compiled, Statement statement, boolean isReadOnly) {
        compiled.restrictions()
                .check(
                        variables,
                        () -> transaction.open().isPresent()
                                ? transaction.isolation()
                                : view.settings().defaultIsolation());
        boolean isWrite = compiled.plan().isWrite();
        if (isReadOnly && (isWrite || !compiled.locks().isEmpty())) {
            String what = isWrite
                    ? verb(statement)
                    : "SELECT " + compiled.locks().get(0).clause();
            throw new SqlException(
                    SqlState.READ_ONLY_TRANSACTION,
                    "cannot execute " + what + " in a read-only transaction");
        }
    }

    /** Source: CockroachDB "sql_safe_updates". */
    private void checkSafe(Statement statement) {
        boolean isUnsafe = statement instanceof Statement.Delete delete
                        && delete.where().isEmpty()
                        && delete.ordering().limit().isEmpty()
                || statement instanceof Statement.Update update
                        && update.where().isEmpty()
                        && update.ordering().limit().isEmpty();
        if (isUnsafe && variables.isOn("sql_safe_updates")) {
            throw new SqlException(
                    SqlState.WARNING,
                    "rejected (sql_safe_updates = true): " + verb(statement)
                            + " without WHERE clause");
        }
    }

    private static String verb(Statement statement) {
        return switch (statement) {
            case Statement.WithChanges with -> verb(with.body());
            case Statement.Insert _ -> "INSERT";
            case Statement.Update _ -> "UPDATE";
            case Statement.Delete _ -> "DELETE";
            case Statement.Select _,
                    Statement.SplitPoints _,
                    Statement.Schema _,
                    Statement.Session _,
                    ControlStatement _,
                    JobStatement _,
                    StatusStatement _,
                    RangeStatement _,
                    RecoveryStatement _ -> "SELECT";
        };
    }

    private static StatementResult result(
            CompiledPlan plan,
            Statement statement,
            PlanExecutor.Outcome outcome,
            WorkCounters work) {
        String verb = verb(statement);
        String tag = (verb.equals("INSERT") ? "INSERT 0 " : verb + " ") + outcome.changedCount();
        return StatementResult.rows(plan.columns(), outcome.rows(), tag, work);
    }

    static List<ResultColumn> columns(List<Output> outputs) {
        List<ResultColumn> columns = new ArrayList<>(outputs.size());
        outputs.forEach(output -> columns.add(new ResultColumn(output.name(), output.type())));
        return Collections.unmodifiableList(columns);
    }

    /** The spans of each index that has several partitions. */
    private List<List<Span>> partitions(List<TableDescriptor> tables) {
        return tables.stream()
                .filter(table -> table.keyLayout().partitioning() != Partitioning.NONE)
                .map(table -> new StoredTable(server.tenantPrefix(), table))
                .flatMap(table ->
                        Stream.concat(Stream.of(table.primary()), table.secondary().stream()))
                .filter(index -> index.partitions().size() > 1)
                .map(index -> index.partitions().stream().map(Partition::span).toList())
                .toList();
    }
}
