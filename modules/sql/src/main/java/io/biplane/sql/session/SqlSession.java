package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.invariant.Invariant;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.ast.AlterSessionDefault;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.RecoveryStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.ddl.SchemaStatements;
import io.biplane.sql.error.Notice;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.Cancellation;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.pgcatalog.SessionFacts;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sql.variable.SessionDefaults;
import io.biplane.sql.variable.SessionVariables;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One client's session: the pure core that a session actor wraps. It takes one statement at a time;
 * calling again before the promise is complete is a bug of the caller. Results never fail: what
 * goes wrong in a statement is in {@link StatementResult#error()}.
 */
public final class SqlSession {
    /** What ends a statement that its client has canceled. */
    public static final SqlError CANCELED =
            SqlError.of(SqlState.QUERY_CANCELED, "query execution canceled");

    /** The tag of {@link #restartBatch} if the transaction can be run again. */
    public static final String RESTARTED = "ROLLBACK";

    /** What is answered when the session has ended. */
    public static final SqlError CLOSED =
            SqlError.of(SqlState.CONNECTION_EXCEPTION, "the session is closed");

    /**
     * Restarts after which no more errors are injected. Source: CockroachDB "Test transaction retry
     * logic".
     */
    private static final int INJECTED_RESTARTS = 3;

    /** The first release with {@code create_table_with_schema_locked}. */
    private static final ClusterVersion MAY_LOCK_NEW_TABLES = new ClusterVersion(25, 3);

    /** From this release on, it is on by default. */
    private static final ClusterVersion LOCKS_NEW_TABLES = new ClusterVersion(26, 1);

    /** From this release on, {@code autocommit_before_ddl} is on by default. */
    private static final ClusterVersion AUTOCOMMITS_DDL = new ClusterVersion(25, 1);

    /** From this release on, a READ COMMITTED statement may run again 100 times instead of 10. */
    private static final ClusterVersion RETRIES_LONGER = new ClusterVersion(25, 3);

    private final TenantSql server;
    private final SessionVariables variables;
    private final SettingStatements settings;
    private final SessionContext view;
    private final TransactionScope transaction;
    private final PreparedStatements prepared = new PreparedStatements();
    private final ControlPlane controlPlane;
    private final StatementRunner runner;
    private final SavepointStatements savepoints;
    private final Authorizer authorizer;
    private final StatementBounds bounds;
    private final SessionEvents events;
    private final LoginDefaults loginDefaults;
    private final List<Notice> notices = new ArrayList<>();
    private boolean isBusy;
    private final TransactionDeadline deadline;
    private Batch batch = Batch.NONE;

    /** Whether the latest transaction has left nothing that its rollback does not undo. */
    private boolean isRepeatable;

    /** How often transactions of this batch have been run again. */
    private int batchRetries;

    /** When its first statement began. */
    private long batchStartMicros;

    /** What the client has said of the statements that follow. */
    private enum Batch {
        NONE,
        /** They join one transaction without BEGIN. */
        JOINED,
        /** They belong together, though each commits. */
        APART
    }

    SqlSession(TenantSql server, String user, SessionPorts ports) {
        this.server = server;
        this.transaction = new TransactionScope(ports.leases());
        this.variables = new SessionVariables(server.tenant(), user);
        server.environment().roles().stream()
                .filter(role -> role.name().equals(user))
                .forEach(role -> variables.userIsAdmin(role.isAdmin()));
        this.bounds =
                new StatementBounds(server.memory(), server.limits().batchRows(), ports.yielding());
        this.settings = new SettingStatements(variables, transaction, server.environment());
        this.view = new SessionContext(server, variables, settings, prepared);
        variables.release(view.release());
        if (server.environment().release().isAtLeast(ClusterVersion.BUFFERED_WRITES)) {
            variables.setDefault(new Name(SessionVariables.BUFFERED_WRITES, 0), "on");
        }
        if (server.environment().release().isAtLeast(RETRIES_LONGER)) {
            variables.setDefault(new Name(SessionVariables.READ_COMMITTED_RETRIES, 0), "100");
        }
        if (server.environment().readerTime().isPresent()) {
            variables.forbidWrites();
        }
        if (!server.environment().release().isAtLeast(AUTOCOMMITS_DDL)) {
            variables.keepDdlInTransactions();
        }
        if (server.environment().release().isAtLeast(LOCKS_NEW_TABLES)) {
            variables.setDefault(new Name(SessionVariables.LOCKS_NEW_TABLES, 0), "on");
        } else if (!server.environment().release().isAtLeast(MAY_LOCK_NEW_TABLES)) {
            variables.remove(SessionVariables.LOCKS_NEW_TABLES);
        }
        this.deadline = new TransactionDeadline(transaction, variables, server.environment());
        variables.nodeId(server.environment().nodeId());
        this.loginDefaults = new LoginDefaults(variables);
        this.controlPlane = ports.controlPlane();
        this.authorizer = new Authorizer(user, controlPlane, view::path, bounds);
        this.runner = new StatementRunner(server, ports, transaction, view, bounds, authorizer);
        this.events = new SessionEvents(controlPlane, transaction, variables, bounds);
        this.savepoints = new SavepointStatements(
                transaction, variables, events, ports.kv(), runner, view.cursors());
    }

    /**
     * Runs one statement.
     *
     * @param parameters values of {@code $1}, {@code $2} …: of the Java class of the wanted type
     *     ({@code Kind}), or {@code Integer}, {@code Double} and the like, or text that is
     *     converted; {@code Null.NULL} for NULL
     */
    public Promise<StatementResult> execute(String sql, List<?> parameters) {
        WorkCounters work = new WorkCounters();
        return start(
                work,
                () -> dispatch(
                        PreparedStatements.Prepared.direct(sql, parse(sql, work)),
                        parameters,
                        work));
    }

    /** Parses and plans under {@code name}; the empty name may be used again and again. */
    public Promise<StatementResult> prepare(String name, String sql) {
        return prepare(name, sql, List.of());
    }

    /**
     * Parses and plans under {@code name}.
     *
     * @param declared types of the first placeholders, UNKNOWN for those to be inferred
     */
    public Promise<StatementResult> prepare(String name, String sql, List<SqlType> declared) {
        WorkCounters work = new WorkCounters();
        return start(work, () -> {
            if (name.isEmpty()) {
                // Also if this one fails: what follows must not run the one before.
                prepared.remove(name);
            }
            PreparedStatements.Prepared statement = new PreparedStatements.Prepared(
                    sql, parse(sql, work), List.copyOf(declared), StatementDescription.EMPTY);
            checkUsable(statement);
            return prepare(new Name(name, 0), statement, work);
        });
    }

    private Promise<StatementResult> prepare(
            Name name, PreparedStatements.Prepared statement, WorkCounters work) {
        prepared.checkFree(name);
        return describe(statement, work).map(description -> {
            prepared.add(name.text(), statement.with(description));
            return StatementResult.done("PREPARE", work);
        });
    }

    private Promise<StatementDescription> describe(
            PreparedStatements.Prepared prepared, WorkCounters work) {
        Statement statement = prepared.parsed().statement();
        return switch (statement) {
            case Statement.Declare declare ->
                runner.describe(Cursors.query(declare, prepared), work)
                        .map(query -> new StatementDescription(query.parameterTypes(), List.of()));
            case Statement.Fetch fetch ->
                Promise.ready(new StatementDescription(List.of(), view.cursors().columns(fetch)));
            case Statement.ShowVariable show ->
                Promise.ready(
                        StatementRunner.described(SettingStatements.show(show, variables, work)));
            case Statement.SetFromParameter _ ->
                Promise.ready(new StatementDescription(
                        SettingStatements.parameterTypes(prepared), List.of()));
            case Statement.ShowStatus show ->
                Promise.ready(StatementRunner.described(settings.show(show, work)));
            case Statement.Execute execute -> {
                PreparedStatements.Prepared inner =
                        this.prepared.find(execute.name().text(), execute.name().position());
                yield Promise.ready(
                        new StatementDescription(List.of(), inner.description().columns()));
            }
            case Statement _ -> runner.describe(prepared, work);
        };
    }

    /** Takes {@code name}, not empty, for a text that a protocol carries out itself. */
    public Promise<StatementResult> reserve(String name, String sql) {
        WorkCounters work = new WorkCounters();
        return start(work, () -> {
            prepared.reserve(name, sql);
            return Promise.ready(StatementResult.done("PREPARE", work));
        });
    }

    /** The names that {@link #reserve} has taken and that are not deallocated. */
    public List<String> reservedNames() {
        return prepared.reservedNames();
    }

    /** Runs what was prepared under {@code name}. */
    public Promise<StatementResult> executePrepared(String name, List<?> parameters) {
        WorkCounters work = new WorkCounters();
        return start(work, () -> dispatch(prepared.find(name, 0), parameters, work));
    }

    /** Forgets what was prepared under {@code name}; nothing happens if there is no such thing. */
    public void deallocate(String name) {
        prepared.remove(name);
    }

    /** Parameter types and result columns of a prepared statement, for a protocol's Describe. */
    public Optional<StatementDescription> describe(String name) {
        return prepared.known(name).map(PreparedStatements.Prepared::description);
    }

    /** Parses statements of a script and runs none; fails for the first that is wrong. */
    public Promise<StatementResult> check(List<SqlScript.Piece> statements) {
        WorkCounters work = new WorkCounters();
        return start(work, () -> {
            statements.forEach(piece -> at(piece.offset(), () -> parse(piece.text(), work)));
            return Promise.ready(StatementResult.done("", work));
        });
    }

    /** Runs one statement of a script, which takes no parameters. */
    public Promise<StatementResult> execute(SqlScript.Piece piece) {
        WorkCounters work = new WorkCounters();
        return start(
                work,
                () -> at(piece.offset(), () -> {
                            ParsedStatement parsed = parse(piece.text(), work);
                            if (parsed.placeholderCount() > 0) {
                                throw new SqlException(
                                        SqlState.UNDEFINED_PARAMETER, "there is no parameter $1");
                            }
                            return dispatch(
                                    PreparedStatements.Prepared.direct(piece.text(), parsed),
                                    List.of(),
                                    work);
                        })
                        .recover(
                                SqlError.class,
                                error -> Promise.failed(error.behind(piece.offset()))));
    }

    /** Fails if there is no statement of that name, or if it cannot run now. */
    public Promise<StatementResult> checkPrepared(String name) {
        WorkCounters work = new WorkCounters();
        return start(work, () -> {
            checkUsable(prepared.find(name, 0));
            return Promise.ready(StatementResult.done("", work));
        });
    }

    /** A result with the columns of the cursor {@code name}; 34000 if there is none. */
    public Promise<StatementResult> describeCursor(String name) {
        WorkCounters work = new WorkCounters();
        return start(work, () -> Promise.ready(view.cursors().describe(name, work)));
    }

    /** What was prepared under {@code name}. */
    public Optional<PreparedStatements.Prepared> prepared(String name) {
        return prepared.known(name);
    }

    /** Runs a statement that {@link #prepared} gave, even if its name has another by now. */
    public Promise<StatementResult> execute(
            PreparedStatements.Prepared statement, List<?> parameters) {
        WorkCounters work = new WorkCounters();
        return start(work, () -> dispatch(statement, parameters, work));
    }

    /** The client went wrong before there was a statement: an open transaction is aborted. */
    public Promise<StatementResult> fail(SqlError error) {
        return start(new WorkCounters(), () -> Promise.failed(error));
    }

    /**
     * From here to {@link #endBatch} the session is not at rest.
     *
     * @param isAtomic whether the statements are one transaction, unless they say otherwise
     */
    public void beginBatch(boolean isAtomic) {
        batch = isAtomic ? Batch.JOINED : Batch.APART;
        batchRetries = 0;
        batchStartMicros = server.environment().nowMicros();
    }

    /**
     * Rolls back a batch's transaction that has met a conflict, so that the protocol can run its
     * statements again. The tag is {@link #RESTARTED}, or empty if that is not allowed. Fails once
     * the attempts have outlasted {@code statement_timeout}.
     */
    public Promise<StatementResult> restartBatch() {
        WorkCounters work = new WorkCounters();
        return start(work, () -> {
            if (!isRepeatable || !variables.mayRetry(batchRetries)) {
                return Promise.ready(StatementResult.done("", work));
            }
            long limitMicros = TimeUnit.MILLISECONDS.toMicros(variables.statementTimeoutMillis());
            if (limitMicros > 0 && view.statementStartMicros() - batchStartMicros >= limitMicros) {
                return Promise.failed(Cancellation.TIMED_OUT);
            }
            batchRetries++;
            batch = Batch.JOINED;
            return runner.rollback(work);
        });
    }

    /** Commits the batch's transaction, if one is open; fails as COMMIT does. */
    public Promise<StatementResult> endBatch() {
        batch = Batch.NONE;
        WorkCounters work = new WorkCounters();
        return start(
                work,
                () -> transaction.isOfBatch()
                        ? ifUserExists(() -> commit(work))
                        : Promise.ready(StatementResult.done("", work)));
    }

    /** All variables by name, as they are now. */
    public SortedMap<String, String> variables() {
        return variables.all();
    }

    /** How many bytes of a batch's results are held back, so that it can run again. */
    public long resultsBufferBytes() {
        return variables.resultsBufferBytes();
    }

    /** How values are written and read as text. */
    public TextStyle style() {
        return view.style();
    }

    /** What the client is to be told since the last statement began. */
    public List<Notice> notices() {
        return List.copyOf(notices);
    }

    /** Errors of a part of a script say where in the script they are. */
    private static <T> T at(int offset, Supplier<T> action) {
        try {
            return action.get();
        } catch (SqlException failure) {
            throw failure.error().behind(offset).toException();
        }
    }

    private void checkUsable(PreparedStatements.Prepared statement) {
        if (!statement.isTransactionEnd()
                && !(statement.parsed().statement() instanceof Statement.ShowStatus)
                && !(statement.isRollbackTo() && !transaction.isCommitted())) {
            transaction.checkUsable();
        }
    }

    /** Where the session stands; for the protocol's ReadyForQuery and for draining. */
    public SessionState state() {
        return transaction.state();
    }

    /** Whether no transaction is open, and the client waits for the end of no batch. */
    public boolean isAtRest() {
        return state() == SessionState.IDLE && batch == Batch.NONE;
    }

    /** Whether a statement is running. */
    public boolean isBusy() {
        return isBusy;
    }

    /** Whether a change of schema or control plane goes on, also one whose statement is over. */
    public boolean isChanging() {
        return bounds.isChanging();
    }

    /** A session variable's value, for start-up packets and logs; fails with 42704. */
    public String variable(String name) {
        return variables.value(name);
    }

    /**
     * A value of a result, not NULL, in text format: as the session's variables have it, and with
     * names from its catalog.
     */
    public String text(SqlType type, Object value) {
        return type.kind().format(value, view.style());
    }

    /** Sets a start-up option, to which RESET goes back; fails with 42704, 22023, 55P02. */
    public void setVariable(String name, String value) {
        variables.setDefault(new Name(name, 0), value);
        loginDefaults.onOption(name);
    }

    /** Takes the roles that the login has found, so that the first statement need not read them. */
    public void knowRoles(Principal user) {
        variables.userIsAdmin(user.isAdmin());
        authorizer.know(user);
    }

    /**
     * Sets what the server knows of the session, after the cluster's defaults and before the
     * client's options.
     */
    public void logIn(SessionDefaults defaults, String sessionId, String locality) {
        variables.identify(sessionId, locality);
        loginDefaults.begin(defaults);
    }

    /**
     * Ends the running statement with 57014 where it waits for others; with 40003 if it commits.
     * Nothing happens if none runs.
     */
    public void cancel() {
        runner.streamed().cancel();
        bounds.cancel(CANCELED);
    }

    /** From now on a result may be {@linkplain StatementResult#isPartial partial}. */
    public void allowPartialResults() {
        runner.streamed().sendInParts();
    }

    /** Waits for the rows that follow a partial result. */
    public Promise<StatementResult> more() {
        WorkCounters work = new WorkCounters();
        return start(work, () -> runner.streamed().more(work));
    }

    /** As {@link #cancel}, because {@link #statementTimeoutMillis} have passed. */
    public void timeOut() {
        bounds.cancel(Cancellation.TIMED_OUT);
    }

    /** How long a statement may run, 0 for ever. The caller keeps the time. */
    public long statementTimeoutMillis() {
        return deadline.statementMillis();
    }

    /**
     * Rolls back and ends. A running statement's promise may still complete and is to be ignored.
     */
    public void close() {
        view.sequences().close();
        transaction.close();
        bounds.close();
    }

    /** One statement's beginning; may throw {@link SqlException}. */
    private interface Start {
        Promise<StatementResult> run();
    }

    private Promise<StatementResult> start(WorkCounters work, Start start) {
        Invariant.check(!isBusy, "a statement is running in this session");
        if (transaction.state() == SessionState.CLOSED) {
            return Promise.ready(StatementResult.failed(CLOSED, work));
        }
        isBusy = true;
        notices.clear();
        view.beginStatement();
        settings.statementBegins();
        authorizer.actAs(variables.user());
        deadline.statementBegins(view.statementStartMicros());
        bounds.begin(
                variables.workmemBytes(), TimeUnit.MILLISECONDS.toNanos(statementTimeoutMillis()));
        return Promise.of(() -> loginDefaults.isPending()
                        ? loginDefaults
                                .finish(name -> runner.database(name, work))
                                .andThen(start::run)
                        : start.run())
                .recover(SqlError.class, error -> {
                    transaction.statementFailed();
                    return Promise.ready(StatementResult.failed(deadline.explain(error), work));
                })
                .then(result -> {
                    isBusy = false;
                    bounds.end();
                    transaction.statementEnded();
                    settings.statementEnded();
                    if (transaction.state() == SessionState.IDLE) {
                        view.cursors()
                                .transactionEnded(result.isSuccess()
                                        && !result.commandTag().equals("ROLLBACK"));
                    }
                });
    }

    private ParsedStatement parse(String sql, WorkCounters work) {
        return server.planCache().parse(sql, work);
    }

    /** Runs {@code start} unless the session's user has been dropped. */
    private Promise<StatementResult> ifUserExists(Start start) {
        Promise<Long> checked = controlPlane.checkUser();
        if (checked.isComplete() && checked.outcome() instanceof Promise.Success<Long> revision) {
            authorizer.onRevision(revision.value());
            return start.run();
        }
        return bounds.cancellation()
                .orCancelled(checked)
                .then(authorizer::onRevision)
                .flatMap(exists -> start.run());
    }

    private Promise<StatementResult> dispatch(
            PreparedStatements.Prepared current, List<?> parameters, WorkCounters work) {
        return ifUserExists(() -> run(current, parameters, work));
    }

    private Promise<StatementResult> run(
            PreparedStatements.Prepared current, List<?> parameters, WorkCounters work) {
        Statement statement = current.parsed().statement();
        if (!(statement instanceof Statement.Execute)) {
            server.statistics().ran(current.parsed().fingerprint());
        }
        checkUsable(current);
        checkDeadline(statement);
        isRepeatable = (isRepeatable || transaction.state() == SessionState.IDLE)
                && isUndoneByRollback(statement);
        return switch (statement) {
            // First, because each failed test for an interface below costs a search.
            case Statement.Plannable _ -> {
                injectRetryError();
                joinBatch();
                yield runner.run(current, parameters, work);
            }
            case Statement.Commit _, Statement.Rollback _ -> endTransaction(statement, work);
            case Statement.Begin _ -> {
                injectRetryError();
                yield events.after(statement, runner.run(current, parameters, work));
            }
            case Statement.Savepoint savepoint
            when isLeftByAutocommit(savepoint) -> {
                warnOfNoTransaction();
                yield Promise.ready(StatementResult.done(
                        savepoint.action() == Statement.SavepointAction.CREATE
                                ? "SAVEPOINT"
                                : "RELEASE",
                        work));
            }
            case Statement.Savepoint savepoint -> savepoints.run(savepoint, work);
            case Statement.Execute execute ->
                executeByStatement(execute, current.description().columns(), work);
            case Statement.Prepare prepare ->
                prepare(prepare.name(), PreparedStatements.inner(prepare), work);
            case Statement.Deallocate deallocate ->
                Promise.ready(StatementResult.done(prepared.deallocate(deallocate), work));
            case Statement.OnCursor onCursor -> cursor(onCursor, current, parameters, work);
            case Statement.PoolReset reset -> {
                if (reset == Statement.PoolReset.CLOSE_ALL) {
                    view.cursors().closeAll();
                } else if (reset == Statement.PoolReset.SESSION_AUTHORIZATION) {
                    settings.resetRole(false);
                }
                yield Promise.ready(StatementResult.done(reset.tag(), work));
            }
            case Statement.CreateExtension _ ->
                Promise.ready(StatementResult.done("CREATE EXTENSION", work));
            case Statement.Maintenance maintenance -> {
                notices.add(Notice.needless(maintenance.name()));
                yield Promise.ready(StatementResult.done(maintenance.name(), work));
            }
            case Statement.Discard discard -> Promise.ready(discard(discard, work));
            case Statement.Setting setting -> set(setting, work);
            case Statement.SetFromParameter set ->
                set(SettingStatements.withValue(set, current, parameters), work);
            case Statement.ShowVariable show ->
                Promise.ready(SettingStatements.show(show, variables, work));
            case Statement.ShowStatus show -> Promise.ready(settings.show(show, work));
            case AlterSessionDefault alter -> alterDefault(alter, work);
            case ControlStatement control -> {
                injectRetryError();
                if (control.isChange()) {
                    transaction.endIfUntouched();
                }
                yield events.after(statement, runner.control(control, work))
                        .then(done -> controlPlane.notice(control).ifPresent(notices::add));
            }
            case Statement.Schema change
            when isDdl(change) -> {
                injectRetryError();
                yield commitBefore(work)
                        .flatMap(isAlone -> logged(current, isAlone, parameters, work));
            }
            case JobStatement _, StatusStatement.AlterNodes _ ->
                logged(current, true, parameters, work);
            case RangeStatement range -> logged(current, range.isChange(), parameters, work);
            case RecoveryStatement recovery ->
                logged(current, recovery.isChange(), parameters, work);
            case Statement.Schema _, Statement.Explain _, StatusStatement.Cancel _ ->
                logged(current, false, parameters, work);
        };
    }

    /** @param isAlone whether the statement needs a transaction of its own */
    private Promise<StatementResult> logged(
            PreparedStatements.Prepared current,
            boolean isAlone,
            List<?> parameters,
            WorkCounters work) {
        Statement statement = current.parsed().statement();
        injectRetryError();
        if (statement instanceof Statement.Schema schema) {
            notices.addAll(SchemaStatements.notices(schema));
        }
        if (isAlone) {
            transaction.endIfUntouched();
        } else {
            joinBatch();
        }
        return events.after(statement, runner.run(current, parameters, work));
    }

    private Promise<StatementResult> set(Statement.Setting statement, WorkCounters work) {
        joinBatch();
        if (statement instanceof Statement.SetTransaction set
                && set.modes().asOf().isPresent()) {
            return runner.readAt(set.modes().asOf().get(), work)
                    .map(moved -> settings.set(set, work));
        }
        Optional<Statement.SetVariable> role = SettingStatements.ofRole(statement);
        if (role.isPresent()) {
            return authorizer.users().map(users -> settings.setRole(role.get(), users, work));
        }
        if (statement instanceof Statement.SetVariable set && set.value().isPresent()) {
            checkEffect(set.variable(), set.value().get());
        }
        Optional<Name> database = SettingStatements.chosenDatabase(statement);
        return database.isPresent()
                ? runner.database(database.get(), work).map(found -> settings.set(statement, work))
                : Promise.ready(settings.set(statement, work));
    }

    /** A schema change may have ended the transaction in which the client believes itself. */
    private boolean isLeftByAutocommit(Statement.Savepoint savepoint) {
        return (transaction.state() == SessionState.IDLE || transaction.isOfBatch())
                && savepoint.action() != Statement.SavepointAction.ROLL_BACK
                && variables.isOn(SessionVariables.AUTOCOMMIT_BEFORE_DDL);
    }

    private void warnOfNoTransaction() {
        notices.add(new Notice(
                Notice.Severity.WARNING,
                SqlError.of(
                        SqlState.NO_ACTIVE_TRANSACTION, "there is no transaction in progress")));
    }

    /** Fails for a wrong value, and gives notice of a variable that nothing reads. */
    private void checkEffect(Name variable, String value) {
        SessionVariables.normalized(variable, value);
        if (SessionVariables.isIgnored(variable)) {
            notices.add(Notice.withoutEffect(variable.text()));
        }
    }

    private Promise<StatementResult> alterDefault(AlterSessionDefault alter, WorkCounters work) {
        alter.variable()
                .ifPresent(
                        variable -> alter.value().ifPresent(value -> checkEffect(variable, value)));
        transaction.endIfUntouched();
        return alter.database()
                .map(name -> runner.database(name, work).map(found -> alter.in(found.id())))
                .orElseGet(() -> Promise.ready(alter))
                .flatMap(resolved -> events.after(resolved, runner.control(resolved, work)));
    }

    private Promise<StatementResult> endTransaction(Statement statement, WorkCounters work) {
        if (transaction.state() == SessionState.IDLE
                && !variables.isOn(SessionVariables.AUTOCOMMIT_BEFORE_DDL)) {
            throw new SqlException(
                    SqlState.NO_ACTIVE_TRANSACTION, "there is no transaction in progress");
        }
        if (transaction.state() == SessionState.IDLE || transaction.isOfBatch()) {
            warnOfNoTransaction();
        }
        return statement instanceof Statement.Commit ? commit(work) : runner.rollback(work);
    }

    private Promise<StatementResult> commit(WorkCounters work) {
        return events.commit(() -> runner.commit(work));
    }

    private Promise<StatementResult> cursor(
            Statement.OnCursor statement,
            PreparedStatements.Prepared current,
            List<?> parameters,
            WorkCounters work) {
        Cursors cursors = view.cursors();
        return switch (statement) {
            case Statement.Declare declare -> {
                joinBatch();
                cursors.checkDeclare(declare, transaction.open().isPresent());
                SessionFacts.Cursor facts = new SessionFacts.Cursor(
                        declare.cursor().text(),
                        current.sql(),
                        declare.isHeld(),
                        view.statementStartMicros());
                yield runner.run(Cursors.query(declare, current), parameters, work)
                        .map(result -> cursors.open(facts, result, bounds.heldBySession()));
            }
            case Statement.Fetch fetch -> {
                PlanSource.checkColumns(current.description().columns(), cursors.columns(fetch));
                yield Promise.ready(cursors.fetch(fetch, work));
            }
            case Statement.Close(Name cursor) -> {
                cursors.close(cursor);
                yield Promise.ready(StatementResult.done("CLOSE CURSOR", work));
            }
        };
    }

    private void checkDeadline(Statement statement) {
        if (statement instanceof Statement.Rollback) {
            return;
        }
        try {
            deadline.check();
        } catch (SqlException late) {
            if (statement instanceof Statement.Commit) {
                transaction.rollback();
            }
            throw late;
        }
    }

    private static boolean isUndoneByRollback(Statement statement) {
        return switch (statement) {
            case Statement.Plannable _,
                    Statement.Begin _,
                    Statement.Commit _,
                    Statement.Savepoint _,
                    Statement.Setting _,
                    Statement.SetFromParameter _,
                    Statement.ShowVariable _,
                    Statement.Execute _,
                    Statement.Explain _,
                    Statement.Schema _ -> true;
            case Statement _ -> false;
        };
    }

    private static boolean isDdl(Statement.Schema statement) {
        return SchemaStatements.isChange(statement) && !(statement instanceof PrivilegeStatement);
    }

    /**
     * Commits the open transaction if the schema change must run alone, and returns whether it
     * must. The COMMIT that follows only warns. Source: CockroachDB "autocommit_before_ddl".
     */
    private Promise<Boolean> commitBefore(WorkCounters work) {
        if (!variables.isOn(SessionVariables.AUTOCOMMIT_BEFORE_DDL)) {
            return Promise.ready(false);
        }
        transaction.endIfUntouched();
        if (transaction.open().filter(open -> !open.isReadOnly()).isEmpty()) {
            isRepeatable = false;
            return Promise.ready(true);
        }
        notices.add(
                new Notice(
                        Notice.Severity.NOTICE,
                        SqlError.of(
                                SqlState.SUCCESSFUL_COMPLETION,
                                "auto-committing transaction before processing DDL due to autocommit_before_ddl setting")));
        return commit(work).map(committed -> {
            transaction.statementEnded();
            settings.statementEnded();
            view.cursors().transactionEnded(true);
            isRepeatable = false;
            return true;
        });
    }

    private void injectRetryError() {
        if (transaction.open().isPresent()
                && !transaction.isOfBatch()
                && transaction.restartCount() < INJECTED_RESTARTS
                && variables.isOn(SessionVariables.INJECT_RETRY_ERRORS)) {
            isRepeatable = false;
            throw TransactionScope.restart("injected by `" + SessionVariables.INJECT_RETRY_ERRORS
                            + "` session variable")
                    .toException();
        }
    }

    private void joinBatch() {
        if (batch == Batch.JOINED) {
            runner.openForBatch();
        }
    }

    /** There are no temporary tables, and plans follow the catalog. */
    private StatementResult discard(Statement.Discard discard, WorkCounters work) {
        if (discard == Statement.Discard.ALL) {
            if (transaction.state() != SessionState.IDLE) {
                throw new SqlException(
                        SqlState.ACTIVE_TRANSACTION,
                        "DISCARD ALL cannot run inside a transaction block");
            }
            settings.resetRole(false);
            settings.set(Statement.ResetAll.RESET_ALL, work);
            prepared.deallocate(new Statement.Deallocate(Optional.empty()));
            view.cursors().closeAll();
        }
        if (discard == Statement.Discard.ALL || discard == Statement.Discard.SEQUENCES) {
            view.sequences().discard();
        }
        return StatementResult.done("DISCARD " + discard, work);
    }

    /**
     * @param described what the client was told, which may have been of another statement of that
     *     name
     */
    private Promise<StatementResult> executeByStatement(
            Statement.Execute execute, List<ResultColumn> described, WorkCounters work) {
        PreparedStatements.Prepared statement =
                prepared.find(execute.name().text(), execute.name().position());
        if (statement.parsed().statement() instanceof Statement.Execute) {
            throw Unsupported.EXECUTE_EXECUTE.at(execute.name().position()).toException();
        }
        PlanSource.checkColumns(described, statement.description().columns());
        List<Object> values =
                runner.constants(execute.arguments(), statement.description().parameterTypes());
        return run(statement, values, work);
    }
}
