package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ChangefeedStatement;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.RecoveryStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.ExplainOption;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.ddl.SchemaStatements;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.plan.Explain;
import io.biplane.sql.plan.PlanStatistics;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.variable.SessionVariables;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs the statements of one session that need more than the session's own state. */
final class StatementRunner {
    private static final List<ResultColumn> EXPLAIN_COLUMNS =
            List.of(new ResultColumn("info", SqlType.STRING));

    private final TenantSql server;
    private final KvConnection connection;
    private final ControlPlane controlPlane;
    private final TransactionScope transaction;
    private final SessionVariables variables;
    private final PlanSource plans;
    private final PastReads past;
    private final QueryRunner queries;
    private final SchemaRunner schema;
    private final RangeRunner ranges;
    private final FingerprintRunner fingerprints;
    private final StatementBounds bounds;
    private final SessionContext view;
    private final StreamedRows streamed;

    StatementRunner(
            TenantSql server,
            SessionPorts ports,
            TransactionScope transaction,
            SessionContext view,
            StatementBounds bounds,
            Authorizer authorizer) {
        this.server = server;
        this.connection = ports.kv();
        this.controlPlane = ports.controlPlane();
        this.transaction = transaction;
        this.variables = view.sessionVariables();
        this.view = view;
        this.bounds = bounds;
        this.streamed = new StreamedRows(bounds);
        this.plans = new PlanSource(server, connection, bounds, authorizer);
        this.past = new PastReads(server, connection, transaction, view, bounds);
        this.queries = new QueryRunner(server, ports, transaction, view, plans, past, bounds);
        this.ranges = new RangeRunner(server, controlPlane, transaction, view, plans, bounds);
        this.fingerprints = new FingerprintRunner(server, controlPlane, view, past, bounds, plans);
        this.schema = new SchemaRunner(server, ports, transaction, view, plans, bounds, authorizer);
    }

    Promise<StatementResult> run(
            PreparedStatements.Prepared prepared, List<?> parameters, WorkCounters work) {
        Optional<Timestamp> readerTime = server.environment().readerTime();
        if (readerTime.isPresent()
                && transaction.open().isPresent()
                && transaction.past().isEmpty()) {
            // A reader's transaction keeps the time of its first statement.
            return readAt(readerTime.get(), work).flatMap(moved -> run(prepared, parameters, work));
        }
        Statement statement = prepared.parsed().statement();
        if (variables.usesFollowerReads() && hasUnusedReadOnlyTransaction()) {
            return readAt(past.followerReadTime(), work)
                    .flatMap(moved -> run(prepared, parameters, work));
        }
        return switch (statement) {
            case Statement.Plannable plannable
            when !prepared.parsed().shown().isEmpty() ->
                withShown(plannable, prepared, true, work)
                        .flatMap(request -> queries.run(request, parameters, work));
            case Statement.Plannable plannable ->
                queries.run(request(plannable, prepared), parameters, work);
            case Statement.Explain explain -> explain(explain, prepared, parameters, work);
            case FingerprintStatement show ->
                fingerprints.run(
                        show,
                        transaction.past().map(PastReads.Past::at).or(() -> readerTime),
                        work);
            case RangeStatement range -> {
                if (range.isChange()) {
                    checkAlone(range.tag());
                }
                if (range instanceof ZoneStatement zone) {
                    yield ranges.run(
                            zone,
                            (Expr expr, SqlType type) ->
                                    constants(List.of(expr), List.of(type)).get(0),
                            work);
                }
                yield ranges.run(
                        range,
                        points -> queries.run(request(points, prepared), parameters, work),
                        work);
            }
            case JobStatement jobs -> {
                if (!(jobs instanceof JobStatement.AwaitJobs)) {
                    checkAlone(jobs.tag());
                }
                JobStatementRunner runner = new JobStatementRunner(controlPlane.jobs(), bounds);
                yield withShown(jobs.ids(), prepared, true, work)
                        .flatMap(request -> queries.run(request, parameters, work))
                        .flatMap(ids -> runner.run(jobs, ids, work));
            }
            case StatusStatement.Cancel cancel -> {
                StatusRunner runner = new StatusRunner(controlPlane.status(), bounds);
                yield queries.run(request(cancel.ids(), prepared), parameters, work)
                        .flatMap(ids -> runner.cancel(cancel, ids, work));
            }
            case ObjectStatement.CreateTableAs create ->
                withShown(create.query(), prepared, true, work)
                        .flatMap(request -> create.hasData()
                                ? queries.run(request, parameters, work)
                                        .flatMap(result -> schema.copy(
                                                create, result.columns(), result.rows(), work))
                                : plan(request, work)
                                        .flatMap(plan -> schema.copy(
                                                create, plan.columns(), List.of(), work)));
            case ChangefeedStatement feed
            when prepared.parsed().placeholderCount() > 0 ->
                recovery(ChangefeedParameters.bind(feed, prepared, parameters), work);
            case Statement _
            when !parameters.isEmpty() ->
                throw new SqlException(
                        SqlState.UNDEFINED_PARAMETER, "this statement takes no arguments");
            case RecoveryStatement recovery -> recovery(recovery, work);
            case StatusStatement.AlterNodes alter -> {
                checkAlone("ALTER NODE");
                yield new StatusRunner(controlPlane.status(), bounds).alter(alter, work);
            }
            case Statement.Begin begin -> begin(begin, work);
            case Statement.Schema change -> schema.run(change, work);
            case Statement.Session _, ControlStatement _ ->
                throw new InvariantViolation("the session itself runs " + statement);
        };
    }

    private boolean hasUnusedReadOnlyTransaction() {
        return transaction
                        .open()
                        .filter(open -> open.isReadOnly() && !open.isOfBatch())
                        .isPresent()
                && transaction.past().isEmpty()
                && !transaction.hasRunStatements();
    }

    /** The plan of a statement that is not run, by the descriptors of the time that it reads. */
    private Promise<CompiledPlan> plan(PlanSource.Request request, WorkCounters work) {
        return planned(request, work, catalog -> plans.plan(request, catalog, work));
    }

    /**
     * The same for a description, which needs no privilege: COPY FROM learns its columns by one.
     */
    private Promise<CompiledPlan> unchecked(PlanSource.Request request, WorkCounters work) {
        return planned(request, work, catalog -> plans.unchecked(request, catalog, work));
    }

    private Promise<CompiledPlan> planned(
            PlanSource.Request request,
            WorkCounters work,
            Function<Optional<CatalogSnapshot>, Promise<CompiledPlan>> planner) {
        return past.ownTime(request.statement())
                .map(at -> past.begin(at, work)
                        .flatMap(then -> planner.apply(Optional.of(then.catalog()))))
                .orElseGet(() -> plans.within(transaction, planner));
    }

    /**
     * The request of a query, with the rows of its statements in brackets. Its text has the rows
     * too, so that the plan cache cannot return earlier ones.
     *
     * @param needsRows false if only the columns matter
     */
    private Promise<PlanSource.Request> withShown(
            Statement.Plannable query,
            PreparedStatements.Prepared prepared,
            boolean needsRows,
            WorkCounters work) {
        if (prepared.parsed().shown().isEmpty()) {
            return Promise.ready(request(query, prepared));
        }
        Optional<Timestamp> asOf =
                past.ownTime(query).or(() -> transaction.past().map(PastReads.Past::at));
        return ShownRows.prepend(
                        query,
                        prepared.parsed().shown(),
                        show -> shown(show, asOf, needsRows, work))
                .map(whole -> request(
                        whole,
                        new PreparedStatements.Prepared(
                                Unparser.unparse(whole),
                                prepared.parsed(),
                                prepared.declared(),
                                prepared.description())));
    }

    private Promise<StatementResult> shown(
            Statement show, Optional<Timestamp> asOf, boolean needsRows, WorkCounters work) {
        if (show instanceof FingerprintStatement fingerprint) {
            return needsRows
                    ? fingerprints.run(fingerprint, asOf, work)
                    : Promise.ready(StatementResult.rows(
                            FingerprintRunner.columns(fingerprint),
                            List.of(),
                            fingerprint.tag(),
                            work));
        }
        if (asOf.isPresent()) {
            throw SqlError.unsupported(
                            "SHOW as a table with AS OF SYSTEM TIME", "Leave the clause out.", 1)
                    .toException();
        }
        PreparedStatements.Prepared alone = PreparedStatements.Prepared.direct(
                Unparser.unparse(show), new ParsedStatement(show, 0, 0, "", List.of()));
        return switch (show) {
            case Statement.ShowVariable all ->
                Promise.ready(SettingStatements.show(all, variables, work));
            case Statement.ShowStatus status -> Promise.ready(view.settings().show(status, work));
            case ControlStatement control -> control(control, work);
            case Statement _ when needsRows -> run(alone, List.of(), work);
            case Statement _ ->
                describe(alone, work)
                        .map(described ->
                                StatementResult.rows(described.columns(), List.of(), "SHOW", work));
        };
    }

    private PlanSource.Request request(
            Statement.Plannable statement, PreparedStatements.Prepared prepared) {
        return new PlanSource.Request(
                statement,
                prepared.sql(),
                view.path(),
                // What is declared is sent, whether the statement uses it or not.
                Math.max(
                        prepared.parsed().placeholderCount(),
                        prepared.declared().size()),
                prepared.declared(),
                variables.textSettings(),
                prepared.parsed().statement() instanceof Statement.Explain
                                || prepared.parsed().statement() instanceof JobStatement
                                || prepared.parsed().statement() instanceof StatusStatement
                                || statement instanceof Statement.SplitPoints
                        ? List.of()
                        : prepared.description().columns(),
                prepared.description().parameterTypes());
    }

    private Promise<StatementResult> explain(
            Statement.Explain explain,
            PreparedStatements.Prepared prepared,
            List<?> parameters,
            WorkCounters work) {
        if (!(explain.statement() instanceof Statement.Plannable plannable)) {
            throw Unsupported.EXPLAIN.at(1).toException();
        }
        PlanSource.Request request = request(plannable, prepared);
        boolean isVerbose = explain.options().contains(ExplainOption.VERBOSE);
        if (explain.options().contains(ExplainOption.ANALYZE)) {
            PlanStatistics statistics = new PlanStatistics(server.environment()::nowMicros);
            return queries.run(request, parameters, work, Optional.of(statistics))
                    .map(result -> {
                        List<String> lines = Explain.lines(
                                statistics.plan(),
                                variables.distributionMode(),
                                isVerbose,
                                Optional.of(statistics));
                        if (work.flows() > 0) {
                            lines.add("flows: " + work.flows() + ", rows from them: "
                                    + work.flowRows());
                        }
                        return explained(lines, work);
                    });
        }
        return plan(request, work).flatMap(compiled -> {
            List<String> lines = new ArrayList<>(Explain.lines(
                    compiled.plan(), variables.distributionMode(), isVerbose, Optional.empty()));
            if (!explain.options().contains(ExplainOption.DISTSQL)) {
                return Promise.ready(explained(lines, work));
            }
            return queries.flows(request, compiled, parameters).map(flows -> {
                lines.addAll(flows);
                return explained(lines, work);
            });
        });
    }

    private static StatementResult explained(List<String> lines, WorkCounters work) {
        List<Object[]> rows = new ArrayList<>(lines.size());
        lines.forEach(line -> rows.add(new Object[] {line}));
        return StatementResult.rows(EXPLAIN_COLUMNS, rows, "EXPLAIN", work);
    }

    private Promise<StatementResult> begin(Statement.Begin begin, WorkCounters work) {
        // Evaluated first, so that a wrong time opens no transaction.
        Optional<Timestamp> at = begin.modes().asOf().map(past::time);
        StatementResult begun = beginNow(begin, work);
        return at.isEmpty() ? Promise.ready(begun) : readAt(at.get(), work).map(then -> begun);
    }

    /** SET TRANSACTION AS OF SYSTEM TIME. Outside a transaction it only checks the time. */
    Promise<?> readAt(Expr clause, WorkCounters work) {
        Timestamp at = past.time(clause);
        return transaction.open().isEmpty() ? Promise.ready(at) : readAt(at, work);
    }

    private Promise<?> readAt(Timestamp at, WorkCounters work) {
        transaction.checkUnused();
        return past.begin(at, work).then(transaction::moveTo);
    }

    private StatementResult beginNow(Statement.Begin begin, WorkCounters work) {
        if (transaction.isOfBatch()) {
            view.settings().setModes(begin.modes(), 0);
            transaction.keep();
            return StatementResult.done("BEGIN", work);
        }
        if (transaction.state() == SessionState.IN_TRANSACTION) {
            throw new SqlException(
                    SqlState.ACTIVE_TRANSACTION, "there is already a transaction in progress");
        }
        open(begin.modes().isReadOnly().orElse(variables.isReadOnly()), false);
        view.settings().setModes(begin.modes(), 0);
        return StatementResult.done("BEGIN", work);
    }

    /** Fails with 3D000 unless a database of that name exists. */
    Promise<DatabaseDescriptor> database(Name name, WorkCounters work) {
        return schema.lookUp(catalog -> TableNames.database(catalog, name), work);
    }

    /** Opens the transaction of a batch, if none is open. */
    void openForBatch() {
        if (transaction.open().isEmpty()) {
            open(variables.isReadOnly(), true);
        }
    }

    private void open(boolean isReadOnly, boolean isOfBatch) {
        transaction.begin(
                new TransactionScope.Open(
                        connection.begin(new TxnOptions(isReadOnly, false, 0)),
                        isReadOnly,
                        view.statementStartMicros(),
                        isOfBatch),
                view.settings().defaultIsolation(),
                variables.priority());
    }

    /** COMMIT: of an aborted transaction it rolls back, of none it does nothing. */
    Promise<StatementResult> commit(WorkCounters work) {
        if (transaction.state() != SessionState.IN_TRANSACTION || transaction.isCommitted()) {
            boolean isAborted = transaction.state() == SessionState.ABORTED;
            transaction.rollback();
            return Promise.ready(StatementResult.done(isAborted ? "ROLLBACK" : "COMMIT", work));
        }
        try {
            return commitOpen(work);
        } finally {
            transaction.end();
        }
    }

    /** Commits the open transaction without leaving it. */
    Promise<StatementResult> commitOpen(WorkCounters work) {
        KvTransaction kv = transaction.nextStatement(variables);
        transaction.commitBegins();
        return transaction.hasChangedCatalog()
                ? schema.commit(kv).map(_ -> StatementResult.done("COMMIT", work))
                : transaction.await(kv, commit(kv, work), bounds.cancellation());
    }

    private Promise<StatementResult> commit(KvTransaction kv, WorkCounters work) {
        return kv.commit().map(result -> {
            if (result instanceof CommitResult.GuardFailed) {
                server.catalogCache().invalidate();
            }
            TransactionScope.error(result).ifPresent(error -> {
                throw error.toException();
            });
            return StatementResult.done("COMMIT", work);
        });
    }

    Promise<StatementResult> rollback(WorkCounters work) {
        String tag = transaction.isCommitted() ? "COMMIT" : "ROLLBACK";
        transaction.rollback();
        return schema.unmarkAfter(Promise.ready(StatementResult.done(tag, work)));
    }

    /** Parameter types and columns of a statement that was just parsed. */
    Promise<StatementDescription> describe(
            PreparedStatements.Prepared prepared, WorkCounters work) {
        Statement statement = prepared.parsed().statement();
        return switch (statement) {
            case Statement.Explain explain -> describe(explain, prepared, work);
            case ObjectStatement.CreateTableAs create ->
                withShown(create.query(), prepared, false, work)
                        .flatMap(request -> unchecked(request, work))
                        .map(compiled -> new StatementDescription(
                                compiled.plan().parameterTypes(), List.of()));
            case Statement.Schema look
            when !SchemaStatements.isChange(look) ->
                schema.run(look, work).map(StatementRunner::described);
            case ControlStatement control
            when !control.isChange() -> control(control, work).map(StatementRunner::described);
            case RangeStatement range ->
                RangeRunner.points(range)
                        .map(points -> plans.plan(
                                        request(points, prepared),
                                        transaction.changedCatalog(),
                                        work)
                                .map(compiled -> compiled.plan().parameterTypes()))
                        .orElseGet(() -> Promise.ready(List.of()))
                        .map(types -> new StatementDescription(types, RangeRunner.columns(range)));
            case RecoveryStatement recovery ->
                Promise.ready(new StatementDescription(
                        recovery instanceof ChangefeedStatement feed
                                ? ChangefeedParameters.types(feed, prepared)
                                : List.of(),
                        columns(controlPlane.recovery().columns(recovery))));
            case JobStatement jobs ->
                withShown(jobs.ids(), prepared, false, work)
                        .flatMap(request -> plans.plan(request, transaction.changedCatalog(), work))
                        .map(compiled -> new StatementDescription(
                                compiled.plan().parameterTypes(),
                                JobStatementRunner.columns(jobs)));
            case StatusStatement.Cancel cancel ->
                plans.plan(request(cancel.ids(), prepared), transaction.changedCatalog(), work)
                        .map(compiled -> new StatementDescription(
                                compiled.plan().parameterTypes(), List.of()));
            case StatusStatement.AlterNodes alter ->
                Promise.ready(new StatementDescription(List.of(), StatusRunner.columns(alter)));
            case Statement.Plannable plannable ->
                withShown(plannable, prepared, false, work)
                        .flatMap(request -> describe(request, work));
            case Statement.Session _, Statement.Schema _, ControlStatement _ ->
                Promise.ready(StatementDescription.EMPTY);
        };
    }

    private Promise<StatementDescription> describe(PlanSource.Request request, WorkCounters work) {
        return unchecked(request, work)
                .map(compiled -> new StatementDescription(
                        compiled.plan().parameterTypes(), compiled.columns()));
    }

    private Promise<StatementDescription> describe(
            Statement.Explain explain, PreparedStatements.Prepared prepared, WorkCounters work) {
        if (!(explain.statement() instanceof Statement.Plannable plannable)) {
            throw Unsupported.EXPLAIN.at(1).toException();
        }
        return plan(request(plannable, prepared), work)
                .map(compiled -> new StatementDescription(
                        compiled.plan().parameterTypes(), EXPLAIN_COLUMNS));
    }

    /** What only looks is described by what it finds now. */
    static StatementDescription described(StatementResult result) {
        return new StatementDescription(List.of(), result.columns());
    }

    /** The values of constant expressions, for EXECUTE. */
    List<Object> constants(List<Expr> expressions, List<SqlType> types) {
        if (expressions.size() != types.size()) {
            throw new SqlException(
                    SqlState.UNDEFINED_PARAMETER,
                    "expected " + types.size() + " arguments, got " + expressions.size());
        }
        List<Object> values = new ArrayList<>(types.size());
        for (int i = 0; i < types.size(); i++) {
            Scalar scalar =
                    Binder.constant(expressions.get(i), types.get(i), variables.textSettings());
            values.add(view.evaluate(scalar));
        }
        return values;
    }

    /**
     * Has a statement for the control plane carried out, if the session may make it at this moment.
     */
    Promise<StatementResult> control(ControlStatement statement, WorkCounters work) {
        if (statement.isChange()) {
            checkAlone(statement);
        }
        authorize(statement);
        statement.check();
        Promise<ControlReply> submitted = controlPlane.submit(statement);
        return (statement.isChange()
                        ? bounds.awaitChange(statement.tag(), submitted)
                        : bounds.cancellation().orCancelled(submitted))
                .map(reply -> controlResult(statement.tag(), reply, work));
    }

    private Promise<StatementResult> recovery(RecoveryStatement statement, WorkCounters work) {
        boolean joinsTransaction =
                (statement instanceof BackupStatement backup && backup.isDetached()
                                || statement instanceof ChangefeedStatement && statement.isChange())
                        && transaction.open().filter(open -> !open.isReadOnly()).isPresent();
        if (statement.isChange() && !joinsTransaction) {
            checkAlone(statement.tag());
        }
        RecoveryPort port = controlPlane.recovery();
        return bounds.cancellation()
                .orCancelled(controlPlane.authorize(statement))
                .flatMap(allowed -> {
                    Promise<ControlReply> running = port.run(statement, new RecoverySession());
                    return statement.isChange() && !joinsTransaction
                            ? bounds.awaitChange(statement.tag(), running)
                            : bounds.cancellation().orCancelled(running);
                })
                .flatMap(reply -> reply instanceof ControlReply.Stream rows
                        ? streamed.begin(statement.tag(), columns(rows.columns()), rows, work)
                        : Promise.ready(controlResult(statement.tag(), reply, work)));
    }

    StreamedRows streamed() {
        return streamed;
    }

    private final class RecoverySession implements RecoveryPort.Session {
        @Override
        public SearchPath path() {
            return view.path();
        }

        @Override
        public Optional<KvTransaction> transaction() {
            return transaction.open().map(_ -> transaction.nextStatement(variables));
        }

        @Override
        public Timestamp pastTime(Expr clause) {
            return past.time(clause);
        }

        @Override
        public Timestamp anyTime(Expr clause) {
            return past.timeOrFuture(clause);
        }

        @Override
        public Object constant(Expr expr, SqlType type) {
            return constants(List.of(expr), List.of(type)).get(0);
        }
    }

    /** The one place that decides which virtual cluster may make which. */
    private void authorize(ControlStatement statement) {
        Optional<String> refusal = statement.refusalToTenants();
        if (refusal.isPresent() && !server.tenant().isSystem()) {
            throw new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, refusal.get());
        }
    }

    private void checkAlone(String tag) {
        boolean isReadOnly = transaction
                .open()
                .map(TransactionScope.Open::isReadOnly)
                .orElse(variables.isReadOnly());
        if (!isReadOnly && transaction.state() == SessionState.IN_TRANSACTION) {
            throw new SqlException(
                    SqlState.ACTIVE_TRANSACTION,
                    tag + " cannot be used inside a multi-statement transaction");
        }
        if (isReadOnly) {
            throw new SqlException(
                    SqlState.READ_ONLY_TRANSACTION,
                    "cannot execute " + tag + " in a read-only transaction");
        }
    }

    private void checkAlone(ControlStatement statement) {
        checkAlone(statement.tag());
        if (statement.dangerousLoss().isPresent() && variables.isOn("sql_safe_updates")) {
            throw new SqlException(
                    SqlState.WARNING,
                    "rejected (via sql_safe_updates): "
                            + statement.dangerousLoss().get());
        }
    }

    private static StatementResult controlResult(
            String tag, ControlReply reply, WorkCounters work) {
        return switch (reply) {
            case ControlReply.Refused(SqlError error) -> throw error.toException();
            case ControlReply.Rows rows ->
                StatementResult.rows(columns(rows.columns()), rows.rows(), tag, work);
            case ControlReply.Stream _ -> throw new InvariantViolation(tag + " streams its rows");
            case ControlReply.Done _ -> StatementResult.done(tag, work);
        };
    }

    private static List<ResultColumn> columns(List<ControlReply.Column> columns) {
        return columns.stream()
                .map(column -> new ResultColumn(column.name(), column.type()))
                .toList();
    }
}
