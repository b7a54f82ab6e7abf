package io.biplane.recovery.standby;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.failover.Failback;
import io.biplane.recovery.ingestion.StreamOptions;
import io.biplane.recovery.producer.ProducerJobs;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceStream;
import io.biplane.recovery.source.SourceTenant;
import io.biplane.recovery.source.SourceUri;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import java.util.Optional;

/**
 * ALTER VIRTUAL CLUSTER … START REPLICATION OF. The checks run before the source creates a producer
 * job, and again in the transaction that adds the ingestion job. The job does the revert.
 */
final class StreamRestart {
    private final ControlContext context;
    private final ReplicationStatement.Start statement;
    private final StreamOptions options;

    private record Checked(TenantRecord destination, Timestamp divergence) {}

    StreamRestart(
            ControlContext context, ReplicationStatement.Start statement, StreamOptions options) {
        this.context = context;
        this.statement = statement;
        this.options = options;
    }

    Promise<ControlReply> run() {
        if (options.expirationWindow().isPresent()) {
            throw SqlError.of(
                            SqlState.SYNTAX_ERROR,
                            "cannot specify EXPIRATION WINDOW option while starting a physical replication stream")
                    .hint("Leave it out, and set it on the source once the stream runs.")
                    .toException();
        }
        return Transactions.run(context.kv(), this::stopped)
                .andThen(() -> SourceUri.resolve(statement.source().uri(), context))
                .map(uri -> new StreamSetup(context, options, statement.source().name(), uri))
                .flatMap(setup ->
                        createProducer(setup.source()).flatMap(stream -> addJob(setup, stream)))
                .andThen(() -> context.coordinator().ask(CoordinatorPort.RefreshSystem.INSTANCE))
                .map(_ -> ControlReply.Done.DONE);
    }

    private Promise<TenantRecord> stopped(KvTransaction transaction) {
        return TenantData.find(transaction, statement.target()).then(Failback::checkStopped);
    }

    private Promise<SourceStream> createProducer(SourceClient source) {
        String name = statement.source().name();
        return source.describe(name)
                .flatMap(tenant ->
                        Transactions.run(context.kv(), transaction -> check(transaction, tenant)))
                .flatMap(checked ->
                        source.create(name, Optional.of(checked.divergence()), Optional.empty()));
    }

    private Promise<Checked> check(KvTransaction transaction, SourceTenant source) {
        return stopped(transaction).flatMap(row -> {
            Timestamp divergence = Failback.divergence(context.server().clusterId(), row, source);
            return new Jobs(context)
                    .all(transaction)
                    .then(jobs -> Failback.checkNoBackup(row, jobs))
                    .flatMap(jobs -> new ProducerJobs(context).retained(transaction, row.id()))
                    .then(retained -> Failback.checkHistory(row, divergence, retained))
                    .map(retained -> new Checked(row, divergence));
        });
    }

    private Promise<Unit> addJob(StreamSetup setup, SourceStream stream) {
        return setup.addJob(
                stream,
                new ReplicationStatement.Start(
                        statement.target(), setup.redactedSource(), statement.options()),
                transaction -> check(transaction, stream.tenant())
                        .map(checked -> destination(checked, stream)));
    }

    private static StreamSetup.Destination destination(Checked checked, SourceStream stream) {
        if (!checked.divergence().equals(stream.start())) {
            throw SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "another failover completed while the stream was being started")
                    .hint("Run the statement again.")
                    .toException();
        }
        return new StreamSetup.Destination(
                checked.destination(), true, checked.destination().epoch() + 1);
    }
}
