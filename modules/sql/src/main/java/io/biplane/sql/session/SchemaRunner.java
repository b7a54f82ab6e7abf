package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.admin.SchemaJobs;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.ddl.CopiedRows;
import io.biplane.sql.ddl.GrantTargets;
import io.biplane.sql.ddl.IntegerTypes;
import io.biplane.sql.ddl.PrivilegeChanges;
import io.biplane.sql.ddl.PrivilegeListing;
import io.biplane.sql.ddl.SchemaChanger;
import io.biplane.sql.ddl.SchemaSession;
import io.biplane.sql.ddl.SchemaStatements;
import io.biplane.sql.ddl.TableChanges;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.CountingTransaction;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.WorkCounters;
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

    /** The tables that changes of regions have marked, until their transaction ends. */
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
        return new SchemaStatements(server.catalogStore(), transaction.madeTables());
    }

    private SchemaSession session(Statement.Schema statement) {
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
                () -> bounds.cancellation().orCancelled(controlPlane.awaitLeases()),
                names -> {
                    if (statement instanceof ObjectStatement.AlterRegions) {
                        marked.addAll(names);
                    }
                    return endLeasesOn(names);
                },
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

    /** Whether a transaction that may write is open, and has not created the tables to change. */
    boolean needsOwnTransaction(TableChange change) {
        return transaction.open().filter(open -> !open.isReadOnly()).isPresent()
                && transaction
                        .changedCatalog()
                        .map(catalog -> TableChanges.targets(change, catalog, view.path()).stream()
                                .anyMatch(table -> !transaction.madeTables().contains(table.id())))
                        .orElse(true);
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
        KvTransaction kv = new CountingTransaction(
                transaction.nextStatement(variables), bounds.resources(work));
        return authorized(statements(), statement, kv)
                .flatMap(buffered -> buffered.outcome() instanceof TableChanges.Pending pending
                        ? changer(pending, Optional.of(kv)).run().map(done -> buffered)
                        : Promise.ready(buffered))
                .flatMap(buffered -> statements().catalog(kv).map(catalog -> {
                    transaction.catalogChanged(catalog, isReplacing(statement, buffered));
                    return StatementResult.done(buffered.tag(), work);
                }));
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
                            .run(change, server.catalogStore(), kv);
                    return Promise.ready(new Buffered(change.tag(), new TableChanges.Done(true)));
                }));
    }

    private Promise<Buffered> buffer(
            SchemaStatements statements, Statement.Schema statement, KvTransaction kv) {
        if (!(statement instanceof TableChange change)) {
            return statements
                    .change(statement, kv, session(statement))
                    .map(tag -> new Buffered(tag, new TableChanges.Done(true)));
        }
        Optional<SchemaJobs> jobs =
                controlPlane.schemaJobs().filter(port -> transaction.open().isEmpty());
        return statements
                .catalog(kv)
                .then(catalog -> view.worksOn(List.of(), Optional.of(catalog)))
                .flatMap(catalog -> new TableChanges(
                                server.catalogStore(),
                                kv,
                                session(statement),
                                catalog,
                                jobs,
                                transaction.madeTables())
                        .begin(change))
                .map(outcome -> new Buffered(change.tag(), outcome));
    }

    private Promise<StatementResult> attempt(
            Statement.Schema statement, int number, WorkCounters work) {
        KvTransaction kv = new CountingTransaction(
                connection.begin(TxnOptions.implicit(false, number)), bounds.resources(work));
        SchemaStatements statements = new SchemaStatements(server.catalogStore(), new TreeSet<>());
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
            Promise<Unit> published = commit(kv)
                    .then(_ -> {
                        if (statement instanceof ObjectStatement.AlterRegions) {
                            marked.clear();
                        }
                    })
                    .andThen(() -> buffered.outcome() instanceof TableChanges.Pending pending
                            ? complete(pending)
                            : controlPlane.tellOfTables(isReplacing(statement, buffered)))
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
                server.catalogStore(),
                new SessionChangeHost(connection, controlPlane, open, eval, pending.isPublished()),
                pending.tableId(),
                pending.jobId());
    }

    private Promise<?> commit(KvTransaction kv) {
        return kv.commit().then(result -> {
            TransactionScope.error(result).ifPresent(error -> {
                throw error.toException();
            });
            server.catalogCache().invalidate();
        });
    }

    /**
     * Precedes a commit that gives these names to new tables. A server with a lease on an old table
     * of such a name would acknowledge writes to it while other servers show the new one. So the
     * old tables are marked, and every server has to read that or lose its lease.
     */
    Promise<Unit> endLeasesOn(List<QualifiedName> names) {
        return bounds.cancellation()
                .orCancelled(retried(number -> markUnleasable(names, number))
                        .flatMap(any -> any ? controlPlane.awaitLeases() : Promise.done()));
    }

    /**
     * Follows the end of a transaction. If its change of regions has not committed, every statement
     * on those tables would go on reading their descriptors, perhaps in another region.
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
                    return commitAfter(server.catalogStore().makeLeasable(kv, names), kv);
                }))
                .unit()
                .recover(SqlError.class, _ -> Promise.done());
    }

    private Promise<Boolean> markUnleasable(List<QualifiedName> names, int number) {
        KvTransaction kv = connection.begin(TxnOptions.implicit(false, number));
        return commitAfter(server.catalogStore().markUnleasable(kv, names), kv);
    }

    /** Commits once {@code change} is buffered, or rolls back if that fails. */
    private <T> Promise<T> commitAfter(Promise<T> change, KvTransaction kv) {
        return change.recover(SqlError.class, error -> {
                    kv.rollback();
                    return Promise.failed(error);
                })
                .flatMap(value -> commit(kv).map(stored -> value));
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
