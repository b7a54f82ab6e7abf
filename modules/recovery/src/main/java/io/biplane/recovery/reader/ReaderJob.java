package io.biplane.recovery.reader;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.server.ServiceMode;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.JobEnd;
import io.biplane.sqlserver.job.JobType;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;

/**
 * Moves a reader's time to its stream's replicated time, and starts the reader's service once there
 * is one. It is suspended between polls, and succeeds when the reader is dropped. Each step can be
 * repeated.
 */
public final class ReaderJob implements JobType {
    private static final String TYPE = "STANDBY READ TS POLLER";

    /** The value of the system cluster counts, because the job runs there. */
    private static final Setting<Duration> POLL_INTERVAL = Setting.duration(
            "bulkio.stream_ingestion.standby_read_ts_poll_interval", SettingScope.APPLICATION);

    /** Until the initial scan ends. Our choice. */
    private static final Duration FIRST_POLL_INTERVAL = Duration.ofSeconds(2);

    private static final int FORMAT = 1;

    /** @param replicated zero during the initial scan, and once the stream has ended */
    private record Poll(TenantRecord reader, TenantId standby, Timestamp replicated) {}

    /** The job cannot be canceled: the reader would stay at its time for good. */
    static JobSpec spec(TenantId reader, String name) {
        byte[] payload =
                new ByteWriter(16).varint(FORMAT).varint(reader.value()).toBytes();
        return new JobSpec(TYPE, "update the read time of " + name, payload, false, 0);
    }

    private static TenantId readerOf(JobSpec spec) {
        ByteReader in = new ByteReader(spec.payload());
        in.version(FORMAT);
        return new TenantId(in.varint());
    }

    @Override
    public String name() {
        return TYPE;
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        ControlContext context = job.control();
        TenantId id = readerOf(job.record().spec());
        return Transactions.run(context.kv(), transaction -> poll(context, transaction, id))
                .flatMap(poll -> {
                    if (poll.reader().dataState() == DataState.DROPPING) {
                        return Promise.<JobEnd>ready(new JobEnd.Succeeded(new byte[0]));
                    }
                    if (poll.replicated().isZero()) {
                        return Promise.ready(suspended(
                                context, FIRST_POLL_INTERVAL, "waiting for a replicated time"));
                    }
                    Promise<?> moved = poll.reader().dataState() == DataState.ADD
                            ? start(context, poll)
                            : move(context, poll);
                    return moved.map(done -> suspended(
                            context,
                            POLL_INTERVAL.in(context.server().settings()),
                            "reading at " + poll.replicated()));
                });
    }

    private static Promise<Poll> poll(
            ControlContext context, KvTransaction transaction, TenantId id) {
        return row(transaction, id).flatMap(reader -> {
            TenantId standby = reader.replication().readerOf().orElseThrow();
            return row(transaction, standby)
                    .flatMap(row -> reader.dataState() != DataState.DROPPING
                                    && row.replication().hasIngestionJob()
                            ? new Ingestions(context)
                                    .read(transaction, row)
                                    .map(stream -> stream.state().replicatedTime())
                            : Promise.ready(Timestamp.ZERO))
                    .map(replicated -> new Poll(reader, standby, replicated));
        });
    }

    private static Promise<TenantRecord> row(KvTransaction transaction, TenantId id) {
        return TenantData.find(transaction, new TenantSpec.ById(id.value()));
    }

    private static Promise<?> move(ControlContext context, Poll poll) {
        return new ReaderRows(context, poll.reader().id(), poll.standby())
                .moveTo(poll.replicated());
    }

    private static Promise<?> start(ControlContext context, Poll poll) {
        TenantId id = poll.reader().id();
        context.server().services().emit(new ReplicationChange.ReaderStarting(id, poll.standby()));
        return TenantData.splitOff(context, id)
                .flatMap(split -> move(context, poll))
                .flatMap(moved -> Transactions.run(
                        context.kv(),
                        transaction -> TenantData.markReady(transaction, id)
                                .then(row -> TenantData.put(
                                        transaction,
                                        row.withDataState(DataState.READY)
                                                .withServiceMode(ServiceMode.SHARED)))))
                .flatMap(ready -> TenantData.publish(context));
    }

    private static JobEnd suspended(ControlContext context, Duration delay, String status) {
        return new JobEnd.Suspended(
                new Jobs(context).nowNanos() + delay.toNanos(),
                new JobProgress(0, status, new byte[0]));
    }

    /** Never called: the job cannot be canceled, and no error is permanent. */
    @Override
    public Promise<Unit> revert(JobContext job) {
        return Promise.done();
    }

    @Override
    public boolean isTransient(SqlError error, int failures) {
        return true;
    }
}
