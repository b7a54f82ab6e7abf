package io.biplane.recovery.standby;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.recovery.failover.FailoverRequest;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.StreamOptions;
import io.biplane.recovery.producer.ProducerJobs;
import io.biplane.recovery.reader.Readers;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.List;

/** Checks who may run a statement on replication, and passes it to the class that runs it. */
public final class ReplicationStatements {
    /**
     * The release that moved EXPIRATION WINDOW. Source:
     * docs/reference/cockroachdb-virtual-clusters.md §2.
     */
    private static final ClusterVersion SET_SOURCE = new ClusterVersion(25, 2);

    private final ControlContext context;

    public ReplicationStatements(ControlContext context) {
        this.context = context;
    }

    public List<ControlReply.Column> columns(ReplicationStatement statement) {
        return switch (statement) {
            case ReplicationStatement.Show show -> new StatusRows(context, show).describe();
            case ReplicationStatement.Complete _ -> FailoverRequest.columns(context);
            case ReplicationStatement.Create _,
                    ReplicationStatement.Start _,
                    ReplicationStatement.Pause _,
                    ReplicationStatement.Resume _,
                    ReplicationStatement.SetOptions _,
                    ReplicationStatement.SetSource _ -> List.of();
        };
    }

    public Promise<ControlReply> run(ReplicationStatement statement, RecoveryPort.Session session) {
        if (!context.server().tenant().isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "only the system tenant can " + action(statement) + " other tenants");
        }
        statement.check();
        return dispatch(statement, session);
    }

    /** The {@code data_state} of a virtual cluster into which a job replicates. */
    public Promise<String> status(long ingestionJob) {
        return Transactions.run(
                        context.kv(),
                        transaction -> new Jobs(context).table().get(transaction, ingestionJob))
                .map(job -> Ingestions.status(job).word(context.server().binary()));
    }

    private static String action(ReplicationStatement statement) {
        if (statement instanceof ReplicationStatement.Create) {
            return "create";
        }
        return statement.isChange() ? "alter" : "show";
    }

    private Promise<ControlReply> dispatch(
            ReplicationStatement statement, RecoveryPort.Session session) {
        return switch (statement) {
            case ReplicationStatement.Show show -> new StatusRows(context, show).read();
            case ReplicationStatement.Pause(TenantSpec target) ->
                new StreamControl(context, target).pause();
            case ReplicationStatement.Resume(TenantSpec target) ->
                new StreamControl(context, target).resume();
            case ReplicationStatement.Create create ->
                new StreamCreation(context, create, options(create.options(), session)).run();
            case ReplicationStatement.SetOptions(TenantSpec target, var written) ->
                set(target, options(written, session));
            case ReplicationStatement.SetSource(TenantSpec target, var window) -> {
                if (!hasSetSource()) {
                    throw misplaced(
                            "SET REPLICATION SOURCE needs release " + SET_SOURCE,
                            "SET REPLICATION EXPIRATION WINDOW");
                }
                yield setWindow(target, StreamOptions.expirationWindow(window, session));
            }
            case ReplicationStatement.Complete(TenantSpec target, var time) ->
                FailoverRequest.run(context, target, time.map(session::anyTime));
            case ReplicationStatement.Start start ->
                new StreamRestart(context, start, options(start.options(), session)).run();
        };
    }

    private StreamOptions options(
            ReplicationStatement.Options written, RecoveryPort.Session session) {
        if (written.hasReader()) {
            Readers.checkVersion(context);
        }
        return StreamOptions.of(written, session);
    }

    private Promise<ControlReply> set(TenantSpec target, StreamOptions options) {
        if (options.expirationWindow().isPresent()) {
            if (hasSetSource()) {
                throw misplaced(
                        "EXPIRATION WINDOW is an option of the source",
                        "SET REPLICATION SOURCE EXPIRATION WINDOW");
            }
            if (options.retention().isPresent() || options.hasReader()) {
                throw misplaced(
                        "EXPIRATION WINDOW cannot be combined with options of the standby",
                        "SET REPLICATION EXPIRATION WINDOW");
            }
            return setWindow(target, options.expirationWindow().get());
        }
        StreamControl control = new StreamControl(context, target);
        Promise<ControlReply> added =
                options.hasReader() ? control.addReader() : Promise.ready(ControlReply.Done.DONE);
        return added.flatMap(
                done -> options.retention().map(control::setRetention).orElse(added));
    }

    private boolean hasSetSource() {
        return context.server().binary().isAtLeast(SET_SOURCE);
    }

    private static SqlException misplaced(String message, String clause) {
        return SqlError.of(SqlState.SYNTAX_ERROR, message)
                .hint("On the source, run ALTER VIRTUAL CLUSTER name " + clause + " = '24h'.")
                .toException();
    }

    private Promise<ControlReply> setWindow(TenantSpec target, Duration window) {
        return Transactions.run(
                        context.kv(),
                        transaction -> TenantData.find(transaction, target)
                                .flatMap(row -> new ProducerJobs(context)
                                        .setWindow(transaction, row.id(), window)
                                        .unit()))
                .map(done -> ControlReply.Done.DONE);
    }
}
