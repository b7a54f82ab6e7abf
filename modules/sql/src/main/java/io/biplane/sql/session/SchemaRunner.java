package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.admin.SchemaJobs;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.ddl.CopiedRows;
import io.biplane.sql.ddl.GrantTargets;
import io.biplane.sql.ddl.IntegerTypes;
import io.biplane.sql.ddl.OpenChange;
import io.biplane.sql.ddl.PrivilegeChanges;
import io.biplane.sql.ddl.PrivilegeListing;
import io.biplane.sql.ddl.SchemaChanger;
import io.biplane.sql.ddl.SchemaLocks;
import io.biplane.sql.ddl.SchemaSession;
import io.biplane.sql.ddl.SchemaStatements;
import io.biplane.sql.ddl.TableChanges;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.CountingTransaction;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluators;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.variable.SessionVariables;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Runs statements on tables, within the session's transaction or in one of their own. */
final class SchemaRunner {
    /** One that is stored goes on when its statement is cancelled, as CockroachDB's jobs do. */
    static final String SCHEMA_CHANGE = "the schema change";

    private final TenantSql server;
    private final KvConnection connection;
    private final ControlPlane controlPlane;
    private final TransactionScope transaction;
    private final SessionContext view;
    private final SessionVariables variables;
    private final PlanSource plans;
    private final StatementBounds bounds;
    private final Authorizer authorizer;

    /** Present while a CREATE TABLE AS runs. */
    private Optional<CopiedRows> copied = Optional.empty();

    /** Reports to {@link #replaced}. */
    private final CatalogStore store;

    /** Ids of the tables that have been changed or dropped since the last commit. */
    private final TreeSet<Long> replaced = new TreeSet<>();

    /** The tables that have been marked as unleasable, until their transaction ends. */
    private final List<QualifiedName> marked = new ArrayList<>();

    SchemaRunner(
            TenantSql server,
            SessionPorts ports,
            TransactionScope transaction,
            SessionContext view,
            PlanSource plans,
            StatementBounds bounds,
            Authorizer authorizer) {
        this.server = server;
        this.store = server.catalogStore().reporting(replaced::add);
        this.connection = ports.kv();
        this.controlPlane = ports.controlPlane();
        this.transaction = transaction;
        this.view = view;
        this.variables = view.sessionVariables();
        this.plans = plans;
        this.bounds = bounds;
        this.authorizer = authorizer;
    }

    private SchemaStatements statements() {
        return new SchemaStatements(store, transaction.madeTables());
    }

    private SchemaSession session() {
        return new SchemaSession(
                variables.textSettings(),
                new IntegerTypes(
                        variables.value("serial_normalization"),
                        variables.number("default_int_size")),
                view::evaluate,
                view.user(),
                view.path(),
                variables.isOn("sql_safe_updates"),
                transaction.open().isEmpty(),
                new SchemaLocks(
                        variables.has(SessionVariables.LOCKS_NEW_TABLES)
                                && variables.isOn(SessionVariables.LOCKS_NEW_TABLES),
                        server.environment().release().isAtLeast(SchemaLocks.UNLOCKS_SINCE)
                                && controlPlane.unlocksSchema()),
                () -> bounds.cancellation()
                        .orCancelled(controlPlane.awaitLeases(TableRelease.NONE)),
                names -> endLeasesOn(names, mayHoldLocks()),
                controlPlane.droppedData(),
                regions(),
                copied);
    }

    private RegionPort regions() {
        return controlPlane.regions(variables.isOn(SessionVariables.OVERRIDE_ZONES));
    }

    /** Creates a table with the result of its query. */
    Promise<StatementResult> copy(
            ObjectStatement.CreateTableAs create,
            List<ResultColumn> columns,
            List<Row> rows,
            WorkCounters work) {
        copied = Optional.of(new CopiedRows(
                columns.stream()
                        .map(column -> new BoundStatement.Output(column.name(), column.type()))
                        .toList(),
                rows.stream()
                        .map(row -> IntStream.range(0, row.size())
                                .mapToObj(row::value)
                                .toArray())
                        .toList(),
                server.environment()::uniqueRowId));
        Promise<StatementResult> created = run(create, work);
        created.onComplete(outcome -> copied = Optional.empty());
        return created;
    }

    Promise<StatementResult> run(Statement.Schema statement, WorkCounters work) {
        if (!SchemaStatements.isChange(statement)) {
            return show(statement, work);
        }
        Optional<TransactionScope.Open> open = transaction.open();
        boolean isReadOnly =
                open.map(TransactionScope.Open::isReadOnly).orElse(variables.isReadOnly());
        if (isReadOnly) {
            throw new SqlException(
                    SqlState.READ_ONLY_TRANSACTION,
                    "cannot execute a schema change in a read-only transaction");
        }
        controlPlane.checkSchemaChange();
        return statement instanceof Statement.CreateDatabase
                        || statement instanceof ObjectStatement.RenameDatabase
                ? bounds.cancellation()
                        .orCancelled(controlPlane.require(SystemPrivilege.CREATEDB))
                        .flatMap(allowed -> change(statement, open, work))
                : change(statement, open, work);
    }

    /** A change that its transaction has buffered. */
    private record Buffered(String tag, TableChanges.Outcome outcome) {}

    private Promise<StatementResult> change(
            Statement.Schema statement, Optional<TransactionScope.Open> open, WorkCounters work) {
        if (open.isEmpty()) {
            return unmarkAfter(retried(number -> {
                if (number > 0) {
                    work.addRetry();
                }
                return attempt(statement, number, work);
            }));
        }
        transaction.beginSchemaChange();
        KvTransaction kv = new CountingTransaction(
                transaction.nextStatement(variables), bounds.resources(work));
        return authorized(statements(), statement, kv)
                .flatMap(buffered -> switch (buffered.outcome()) {
                    case TableChanges.Pending pending ->
                        changer(pending, Optional.of(kv)).run().map(_ -> buffered);
                    // Its snapshot will never show the end of that change.
                    case TableChanges.Blocked blocked ->
                        waitBehind(blocked)
                                .<Buffered>flatMap(_ -> Promise.failed(TransactionScope.restart(
                                        "another schema change of the table is in progress")));
                    case TableChanges.Done _, TableChanges.AtCommit _ -> Promise.ready(buffered);
                })
                .flatMap(buffered -> statements().catalog(kv).map(catalog -> {
                    transaction.catalogChanged(catalog, isReplacing(statement, buffered));
                    if (buffered.outcome() instanceof TableChanges.AtCommit(long tableId)) {
                        transaction.leavesForJob(tableId, Unparser.unparse(statement));
                    }
                    return StatementResult.done(buffered.tag(), work);
                }));
    }

    /** Commits the open transaction, which has changed the catalog, and waits for its jobs. */
    Promise<Unit> commit(KvTransaction kv) {
        boolean hasReplaced = transaction.hasReplaced();
        CatalogSnapshot catalog = transaction.changedCatalog().orElseThrow();
        SortedMap<Long, String> statements = transaction.statementsForJobs();
        List<QualifiedName> names = transaction.possiblyReusedNames();
        Promise<List<TableChanges.Pending>> prepared = (names.isEmpty()
                        ? Promise.done()
                        : endLeasesOn(names, mayHoldLocks()))
                .map(_ -> createJobs(kv, catalog, statements))
                .recover(SqlError.class, error -> {
                    kv.rollback();
                    return Promise.failed(error);
                });
        return unmarkAfter(prepared.flatMap(jobs -> bounds.awaitChange(
                SCHEMA_CHANGE,
                commitChange(kv)
                        .flatMap(tables -> completeAll(jobs)
                                .andThen(() -> controlPlane.tellOfTables(hasReplaced, tables))))));
    }

    private List<TableChanges.Pending> createJobs(
            KvTransaction kv, CatalogSnapshot catalog, SortedMap<Long, String> statements) {
        List<TableChanges.Pending> created = new ArrayList<>();
        statements.forEach((id, description) -> catalog.table(id)
                .filter(table -> table.change().isPresent())
                .ifPresent(table -> {
                    OpenChange.checkComplete(table);
                    boolean isPublished = !table.change().orElseThrow().isAdding();
                    long jobId = controlPlane
                            .schemaJobs()
                            .map(jobs -> jobs.create(kv, id, description, isPublished))
                            .orElse(0L);
                    SchemaChanger.reassign(store, kv, table, jobId);
                    created.add(new TableChanges.Pending(id, jobId, isPublished));
                }));
        return created;
    }

    /**
     * Waits for all jobs of a transaction, also after one has failed. Source: CockroachDB "Online
     * Schema Changes", known limitations.
     */
    private Promise<Unit> completeAll(List<TableChanges.Pending> jobs) {
        List<SqlError> failures = new ArrayList<>();
        return Async.each(
                        jobs,
                        job -> complete(job).recover(SqlError.class, error -> {
                            failures.add(error);
                            return Promise.done();
                        }))
                .then(_ -> failures.stream().findFirst().ifPresent(error -> {
                    throw SqlError.of(
                                    SqlState.COMMITTED_WITH_SCHEMA_CHANGE_FAILURE,
                                    "transaction committed but schema change aborted with error: ("
                                            + error.code() + "): " + error.message())
                            .hint(
                                    "Some of the non-DDL statements may have committed successfully, but some of the DDL statement(s) failed.")
                            .toException();
                }));
    }

    /** Commits, and returns the tables whose old versions are to be waited for. */
    private Promise<TableRelease> commitChange(KvTransaction kv) {
        TableRelease tables = TableRelease.of(replaced);
        replaced.clear();
        return commitCatalog(kv).map(_ -> tables);
    }

    /** Then a transaction that it waited for could be waiting for it in turn. */
    private boolean mayHoldLocks() {
        return transaction.open().isPresent() && transaction.hasQueried();
    }

    private static boolean isReplacing(Statement.Schema statement, Buffered buffered) {
        return SchemaStatements.isReplacing(statement)
                && (!(buffered.outcome() instanceof TableChanges.Done done) || done.isChanged());
    }

    /**
     * Buffers a change if the user may make it. The users and grants are read in its transaction,
     * so it conflicts with a concurrent REVOKE or DROP USER.
     */
    private Promise<Buffered> authorized(
            SchemaStatements statements, Statement.Schema statement, KvTransaction kv) {
        if (authorizer.isRoot() && !(statement instanceof PrivilegeStatement)) {
            return buffer(statements, statement, kv);
        }
        return controlPlane
                .users(kv)
                .flatMap(users -> statements.catalog(kv).flatMap(catalog -> {
                    Principal user = authorizer.own(users);
                    authorizer.rules(user, catalog).check(statement);
                    if (!(statement instanceof PrivilegeStatement.Change change)) {
                        return buffer(statements, statement, kv);
                    }
                    new PrivilegeChanges(new GrantTargets(catalog, view.path(), users), user)
                            .run(change, store, kv);
                    return Promise.ready(new Buffered(change.tag(), new TableChanges.Done(true)));
                }));
    }

    private Promise<Buffered> buffer(
            SchemaStatements statements, Statement.Schema statement, KvTransaction kv) {
        if (!(statement instanceof TableChange change)) {
            return statements
                    .change(statement, kv, session())
                    .map(tag -> new Buffered(tag, new TableChanges.Done(true)));
        }
        Optional<SchemaJobs> jobs =
                controlPlane.schemaJobs().filter(port -> transaction.open().isEmpty());
        return statements
                .catalog(kv)
                .then(catalog -> view.worksOn(List.of(), Optional.of(catalog)))
                .flatMap(catalog -> new TableChanges(
                                store, kv, session(), catalog, jobs, transaction.madeTables())
                        .begin(change))
                .map(outcome -> new Buffered(change.tag(), outcome));
    }

    private Promise<StatementResult> attempt(
            Statement.Schema statement, int number, WorkCounters work) {
        KvTransaction kv = new CountingTransaction(
                connection.begin(TxnOptions.implicit(false, number)), bounds.resources(work));
        SchemaStatements statements = new SchemaStatements(store, new TreeSet<>());
        Promise<Buffered> running = Promise.of(() -> authorized(statements, statement, kv))
                .recover(SqlError.class, error -> {
                    kv.rollback();
                    return Promise.failed(error);
                });
        return running.flatMap(buffered -> {
            if (buffered.outcome() instanceof TableChanges.Blocked blocked) {
                kv.rollback();
                return waitBehind(blocked).andThen(() -> attempt(statement, number, work));
            }
            Promise<Unit> published = commitChange(kv)
                    .then(_ -> marked.clear())
                    .flatMap(tables -> buffered.outcome() instanceof TableChanges.Pending pending
                            ? complete(pending)
                            : controlPlane.tellOfTables(isReplacing(statement, buffered), tables))
                    .andThen(() -> scheduleTtl(statement));
            return bounds.awaitChange(SCHEMA_CHANGE, published)
                    .map(_ -> StatementResult.done(buffered.tag(), work));
        });
    }

    /**
     * The servers' polls do the same a moment later, too late for a SHOW SCHEDULES that follows.
     */
    private Promise<Unit> scheduleTtl(Statement.Schema statement) {
        boolean mayHaveChanged = statement instanceof Statement.CreateTable create
                ? create.parameters().stream()
                        .anyMatch(one -> one.name().text().startsWith(RowTtl.TTL))
                : statement instanceof TableChange.Alter alter
                        && alter.actions().stream()
                                .anyMatch(action -> action instanceof TableChange.SetParameters
                                        || action instanceof TableChange.ResetParameters);
        return controlPlane
                .schemaJobs()
                .filter(_ -> mayHaveChanged)
                .map(SchemaJobs::scheduleTtl)
                .orElseGet(Promise::done);
    }

    /** The changes of one table run one after another. */
    private Promise<Unit> waitBehind(TableChanges.Blocked blocked) {
        SchemaJobs jobs = controlPlane
                .schemaJobs()
                .orElseThrow(() -> new SqlException(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "another schema change of the table is in progress"));
        return bounds.cancellation()
                .orCancelled(jobs.waitBehind(blocked.jobId()))
                .then(waited -> {
                    if (transaction.state() == SessionState.CLOSED) {
                        throw SqlSession.CLOSED.toException();
                    }
                });
    }

    private Promise<Unit> complete(TableChanges.Pending pending) {
        Promise<Unit> completed = controlPlane
                .schemaJobs()
                .map(jobs -> jobs.await(pending.jobId()))
                .orElseGet(() -> {
                    SchemaChanger changer = changer(pending, Optional.empty());
                    return changer.run()
                            .recover(
                                    SqlError.class,
                                    error -> changer.revert()
                                            .flatMap(done -> Promise.failed(error)));
                });
        completed.onComplete(outcome -> server.catalogCache().invalidate());
        return completed;
    }

    private SchemaChanger changer(TableChanges.Pending pending, Optional<KvTransaction> open) {
        long nowMicros = transaction
                .open()
                .map(TransactionScope.Open::startMicros)
                .orElse(view.statementStartMicros());
        EvalContext eval = new EvalContext(
                new Object[0],
                nowMicros - TimestampText.EPOCH_MICROS,
                server.environment()::uniqueRowId,
                Evaluators.create(),
                view);
        return new SchemaChanger(
                store,
                new SessionChangeHost(connection, controlPlane, open, eval, pending.isPublished()),
                pending.tableId(),
                pending.jobId());
    }

    private Promise<?> commitCatalog(KvTransaction kv) {
        return kv.commit().then(result -> {
            if (result instanceof CommitResult.Committed
                    || result instanceof CommitResult.GuardFailed) {
                server.catalogCache().invalidate();
            }
            TransactionScope.error(result).ifPresent(error -> {
                throw error.toException();
            });
        });
    }

    /**
     * Precedes a commit that gives these names to new tables. A server with a lease on an old table
     * of such a name would acknowledge writes to it while other servers show the new one. So the
     * old tables are marked, and every server has to read that or lose its lease.
     *
     * @param isForced whether open transactions lose their leases, instead of being waited for
     */
    private Promise<Unit> endLeasesOn(List<QualifiedName> names, boolean isForced) {
        return bounds.cancellation()
                .orCancelled(retried(number -> markUnleasable(names, number)).flatMap(ids -> {
                    if (ids.isEmpty()) {
                        return Promise.done();
                    }
                    marked.addAll(names);
                    return controlPlane.awaitLeases(new TableRelease(ids, isForced));
                }));
    }

    /**
     * Follows the end of a transaction. If its change has not committed, every statement on those
     * tables would go on reading their descriptors, perhaps in another region.
     */
    <T> Promise<T> unmarkAfter(Promise<T> end) {
        return end.recover(SqlError.class, error -> unmark().flatMap(_ -> Promise.<T>failed(error)))
                .flatMap(result -> unmark().map(_ -> result));
    }

    /** Never fails: a marker that stays costs only time. */
    private Promise<Unit> unmark() {
        if (marked.isEmpty()) {
            return Promise.done();
        }
        List<QualifiedName> names = marked.stream().distinct().toList();
        marked.clear();
        return bounds.cancellation()
                .orCancelled(retried(number -> {
                    KvTransaction kv = connection.begin(TxnOptions.implicit(false, number));
                    return commitAfter(store.makeLeasable(kv, names), kv);
                }))
                .unit()
                .recover(SqlError.class, _ -> Promise.done());
    }

    private Promise<List<Long>> markUnleasable(List<QualifiedName> names, int number) {
        KvTransaction kv = connection.begin(TxnOptions.implicit(false, number));
        return commitAfter(store.markUnleasable(kv, names), kv);
    }

    /** Commits once {@code change} is buffered, or rolls back if that fails. */
    private <T> Promise<T> commitAfter(Promise<T> change, KvTransaction kv) {
        return change.recover(SqlError.class, error -> {
                    kv.rollback();
                    return Promise.failed(error);
                })
                .flatMap(value -> commitCatalog(kv).map(stored -> value));
    }

    /** @param attempt receives the number of earlier attempts */
    private <T> Promise<T> retried(IntFunction<Promise<T>> attempt) {
        return Async.retry(
                Math.clamp(
                        1L + variables.number(SessionVariables.AUTOMATIC_RETRIES),
                        1,
                        Integer.MAX_VALUE),
                SqlError.class,
                error -> error.isRetryable() && transaction.state() != SessionState.CLOSED,
                number -> attempt.apply(number - 1));
    }

    private Promise<StatementResult> show(Statement.Schema statement, WorkCounters work) {
        boolean isList = switch (statement) {
            case Statement.ShowTables _,
                    Statement.ShowDatabases _,
                    ShowDefinitions _,
                    ObjectStatement _,
                    PrivilegeStatement _ -> true;
            case Statement.ShowCreateTable _,
                    Statement.ShowColumns _,
                    Statement.ShowConstraints _,
                    Statement.CreateTable _,
                    Statement.DropTable _,
                    Statement.DatabaseChange _,
                    TableChange _ -> false;
        };
        if (isList && transaction.changedCatalog().isEmpty()) {
            server.catalogCache().invalidate();
        }
        Promise<SortedMap<String, Principal>> users =
                authorizer.isRoot() && !(statement instanceof PrivilegeStatement)
                        ? Promise.ready(Principal.builtIn())
                        : authorizer.users();
        return users.flatMap(known ->
                lookUp(catalog -> result(shown(statement, catalog, known), work), work));
    }

    /**
     * Applies {@code lookup} to the session's catalog. A name that the server's copy lacks may have
     * been created elsewhere, so such a failure is tried again on a fresh copy.
     */
    <T> Promise<T> lookUp(Function<CatalogSnapshot, T> lookup, WorkCounters work) {
        Optional<CatalogSnapshot> changed = transaction.changedCatalog();
        if (changed.isPresent()) {
            return Promise.ready(lookup.apply(changed.get()));
        }
        boolean wasCached = server.catalogCache().cached().isPresent();
        return plans.catalog(work).map(lookup::apply).recover(SqlError.class, error -> {
            if (!wasCached || !PlanSource.mayBeStale(error)) {
                return Promise.failed(error);
            }
            server.catalogCache().invalidate();
            return plans.catalog(work).map(lookup::apply);
        });
    }

    private SchemaStatements.Table shown(
            Statement.Schema statement, CatalogSnapshot catalog, Map<String, Principal> users) {
        ObjectRules rules = authorizer.rules(authorizer.own(users), catalog);
        rules.check(statement);
        PrivilegeListing listing =
                new PrivilegeListing(new GrantTargets(catalog, view.path(), users), rules.user());
        if (statement instanceof PrivilegeStatement.ShowGrants show) {
            return listing.grants(show);
        }
        return statement instanceof PrivilegeStatement.ShowDefaults show
                ? listing.defaults(show.defaults())
                : SchemaStatements.show(
                        statement, rules.listedBy(statement), catalog, view.path(), regions());
    }

    private static StatementResult result(SchemaStatements.Table table, WorkCounters work) {
        return StatementResult.rows(
                QueryRunner.columns(table.outputs()),
                table.rows(),
                "SHOW " + table.rows().size(),
                work);
    }
}
