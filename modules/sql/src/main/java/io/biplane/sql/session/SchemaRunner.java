package io.biplane.sql.session;

import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.ddl.GrantTargets;
import io.biplane.sql.ddl.PrivilegeChanges;
import io.biplane.sql.ddl.PrivilegeListing;
import io.biplane.sql.ddl.SchemaSession;
import io.biplane.sql.ddl.SchemaStatements;
import io.biplane.sql.ddl.SchemaStatements.Finish;
import io.biplane.sql.ddl.SchemaStatements.Finishing;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.CountingTransaction;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.pgcatalog.SystemCatalog;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.variable.SessionVariables;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Runs statements on tables, within the session's transaction or in one of their own. */
final class SchemaRunner {
    /** One that is stored goes on when its statement is cancelled, as CockroachDB's jobs do. */
    static final String SCHEMA_CHANGE = "the schema change";

    /** Tries of a step of the second half. Our choice: of changes that meet, one commits each. */
    private static final int FINISHING_ATTEMPTS_MAX = 100;

    private final TenantSql server;
    private final KvConnection connection;
    private final ControlPlane controlPlane;
    private final TransactionScope transaction;
    private final SessionContext view;
    private final SessionVariables variables;
    private final PlanSource plans;
    private final StatementBounds bounds;
    private final Authorizer authorizer;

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

    private SchemaSession session() {
        return new SchemaSession(
                variables.textSettings(),
                view.user(),
                variables.database(),
                variables.isOn("sql_safe_updates"),
                SystemCatalog.searchPath(view),
                () -> bounds.cancellation().orCancelled(controlPlane.awaitLeases()),
                this::endLeasesOn,
                controlPlane.droppedData());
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
                ? bounds.cancellation()
                        .orCancelled(controlPlane.require(SystemPrivilege.CREATEDB))
                        .flatMap(allowed -> change(statement, open, work))
                : change(statement, open, work);
    }

    private Promise<StatementResult> change(
            Statement.Schema statement, Optional<TransactionScope.Open> open, WorkCounters work) {
        if (open.isEmpty()) {
            return attempt(statement, 0, work);
        }
        KvTransaction kv = new CountingTransaction(
                transaction.nextStatement(variables.lockTimeoutNanos()), bounds.resources(work));
        return authorized(statements(), statement, kv)
                .flatMap(tag -> statements().catalog(kv).map(catalog -> {
                    transaction.catalogChanged(catalog, SchemaStatements.isReplacing(statement));
                    return StatementResult.done(tag, work);
                }));
    }

    /**
     * Buffers a change if the user may make it. The users and grants are read in its transaction,
     * so it conflicts with a concurrent REVOKE or DROP USER.
     */
    private Promise<String> authorized(
            SchemaStatements statements, Statement.Schema statement, KvTransaction kv) {
        if (authorizer.isRoot() && !(statement instanceof PrivilegeStatement)) {
            return statements.change(statement, kv, session());
        }
        return controlPlane
                .users(kv)
                .flatMap(users -> statements.catalog(kv).flatMap(catalog -> {
                    Principal user = authorizer.own(users);
                    authorizer.rules(user, catalog).check(statement);
                    if (!(statement instanceof PrivilegeStatement.Change change)) {
                        return statements.change(statement, kv, session());
                    }
                    new PrivilegeChanges(
                                    new GrantTargets(catalog, variables.database(), users), user)
                            .run(change, server.catalogStore(), kv);
                    return Promise.ready(change.tag());
                }));
    }

    private Promise<StatementResult> attempt(
            Statement.Schema statement, int number, WorkCounters work) {
        KvTransaction kv = new CountingTransaction(
                connection.begin(TxnOptions.implicit(false, number)), bounds.resources(work));
        SchemaStatements statements = new SchemaStatements(
                server.catalogStore(), table -> bounds.cancellation().orCancelled(isEmpty(table)));
        Promise<String> changing;
        try {
            changing = authorized(statements, statement, kv);
        } catch (SqlException failure) {
            changing = Promise.failed(failure.error());
        }
        Promise<String> running = changing.recover(error -> {
            kv.rollback();
            return Promise.failed(error);
        });
        return running.flatMap(tag -> bounds.awaitChange(
                        SCHEMA_CHANGE,
                        commit(kv)
                                .flatMap(stored -> controlPlane.tellOfTables(
                                        SchemaStatements.isReplacing(statement)))
                                .flatMap(told -> statements.isHalfDone()
                                        ? finished(statements, statements.halfDoneVersion())
                                        : Promise.ready(true))
                                .map(over -> StatementResult.done(tag, work))))
                .recover(error -> retryOrFail(statement, number, error, work));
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
    Promise<Boolean> endLeasesOn(List<QualifiedName> names) {
        return bounds.cancellation()
                .orCancelled(markUnleasable(names, 0)
                        .flatMap(any -> any ? controlPlane.awaitLeases() : Promise.ready(true)));
    }

    private Promise<Boolean> markUnleasable(List<QualifiedName> names, int number) {
        KvTransaction kv = connection.begin(TxnOptions.implicit(false, number));
        return commitAfter(server.catalogStore().markUnleasable(kv, names), kv)
                .recover(error -> mayRetry(number, error)
                        ? markUnleasable(names, number + 1)
                        : Promise.failed(error));
    }

    /** Commits once {@code change} is buffered, or rolls back if that fails. */
    private <T> Promise<T> commitAfter(Promise<T> change, KvTransaction kv) {
        return change.recover(error -> {
                    kv.rollback();
                    return Promise.failed(error);
                })
                .flatMap(value -> commit(kv).map(stored -> value));
    }

    /** Whether {@code table} has no rows now. */
    private Promise<Boolean> isEmpty(TableDescriptor table) {
        return look(kv -> statements().isEmpty(table, kv), this::mayRetry, 0);
    }

    /** Asks in a transaction that only reads; a read may be in doubt like any other. */
    private Promise<Boolean> look(
            Function<KvTransaction, Promise<Boolean>> question,
            BiPredicate<Integer, SqlError> mayRetry,
            int number) {
        KvTransaction look = connection.begin(TxnOptions.implicit(true, number));
        Promise<Boolean> found = question.apply(look);
        found.onComplete(outcome -> look.rollback());
        return found.recover(error -> mayRetry.test(number, error)
                ? look(question, mayRetry, number + 1)
                : Promise.failed(error));
    }

    /**
     * All servers know of the first half. A new index lacks the rows that came before: then it goes
     * again. What fails here must not make a second one, nor say that nothing was done.
     */
    private Promise<Boolean> finished(SchemaStatements statements, long known) {
        return look(statements::isWhole, SchemaRunner::mayRetryToFinish, 0)
                .flatMap(isWhole -> finish(statements, isWhole, known, 0)
                        .flatMap(finish -> controlPlane.tellOfTables(true).map(told -> finish)))
                .recover(error -> Promise.failed(
                        SqlError.of(SqlState.STATEMENT_COMPLETION_UNKNOWN, error.message())))
                .flatMap(tried -> {
                    if (tried.finish() == Finish.LACKED_ROWS) {
                        throw Unsupported.INDEX_WITH_ROWS.at(0, "CREATE INDEX").toException();
                    }
                    return tried.finish() == Finish.HALF_DONE
                            ? finished(statements, tried.version())
                            : Promise.ready(true);
                });
    }

    private Promise<Finishing> finish(
            SchemaStatements statements, boolean isWhole, long known, int number) {
        KvTransaction kv = connection.begin(TxnOptions.implicit(false, number));
        return commitAfter(statements.finish(isWhole, known, kv, controlPlane.droppedData()), kv)
                .recover(error -> mayRetryToFinish(number, error)
                        ? finish(statements, isWhole, known, number + 1)
                        : Promise.failed(error));
    }

    /** The second half is no longer the client's: it goes on whatever has become of its session. */
    private static boolean mayRetryToFinish(int number, SqlError error) {
        return error.isRetryable() && number + 1 < FINISHING_ATTEMPTS_MAX;
    }

    private boolean mayRetry(int number, SqlError error) {
        return error.isRetryable()
                && number < variables.number(SessionVariables.AUTOMATIC_RETRIES)
                && transaction.state() != SessionState.CLOSED;
    }

    private Promise<StatementResult> retryOrFail(
            Statement.Schema statement, int number, SqlError error, WorkCounters work) {
        if (!mayRetry(number, error)) {
            return Promise.failed(error);
        }
        work.addRetry();
        return attempt(statement, number + 1, work);
    }

    private Promise<StatementResult> show(Statement.Schema statement, WorkCounters work) {
        boolean isList = statement instanceof Statement.ShowTables
                || statement instanceof Statement.ShowDatabases
                || statement instanceof PrivilegeStatement;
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
        return plans.catalog(work).map(lookup::apply).recover(error -> {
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
        PrivilegeListing listing = new PrivilegeListing(
                new GrantTargets(catalog, variables.database(), users), rules.user());
        if (statement instanceof PrivilegeStatement.ShowGrants show) {
            return listing.grants(show);
        }
        return statement instanceof PrivilegeStatement.ShowDefaults show
                ? listing.defaults(show.defaults())
                : SchemaStatements.show(statement, rules.listedBy(statement), variables.database());
    }

    private static StatementResult result(SchemaStatements.Table table, WorkCounters work) {
        return StatementResult.rows(
                QueryRunner.columns(table.outputs()),
                table.rows(),
                "SHOW " + table.rows().size(),
                work);
    }
}
