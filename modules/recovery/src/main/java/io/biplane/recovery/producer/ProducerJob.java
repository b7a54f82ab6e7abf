package io.biplane.recovery.producer;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.JobEnd;
import io.biplane.sqlserver.job.JobType;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Holds a stream's protected timestamp until the job expires, is canceled, or its virtual cluster
 * is dropped. It never writes its progress before its end, so it cannot undo a heartbeat.
 */
public final class ProducerJob implements JobType {
    private static final Setting<Duration> CHECK_INTERVAL = Setting.duration(
            "physical_replication.producer.stream_liveness_track_frequency",
            SettingScope.APPLICATION);
    /** The setting may be zero. Our choice. */
    private static final Duration CHECK_INTERVAL_MIN = Duration.ofMillis(100);

    @Override
    public String name() {
        return ProducerJobs.TYPE;
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        return Async.<Unit, JobEnd>loop(
                Unit.UNIT,
                _ -> check(job)
                        .flatMap(end -> end.isPresent()
                                ? Promise.ready(Async.end(end.get()))
                                : job.sleep(checkInterval(job)).map(Async::again)));
    }

    private static Duration checkInterval(JobContext job) {
        return Collections.max(
                List.of(CHECK_INTERVAL.in(job.control().server().settings()), CHECK_INTERVAL_MIN));
    }

    private static Promise<Optional<JobEnd>> check(JobContext job) {
        Jobs jobs = new Jobs(job.control());
        return Transactions.run(
                        job.control().kv(),
                        transaction -> jobs.table()
                                .get(transaction, job.id())
                                .map(ProducerState::of)
                                .flatMap(state -> ProducerJobs.requireTenant(
                                                transaction,
                                                state.tenant(),
                                                row -> row.dataState() != DataState.DROPPING)
                                        .map(row -> state)))
                .map(state -> {
                    if (jobs.nowNanos() < state.expiresAtNanos()) {
                        return Optional.empty();
                    }
                    if (!state.isCompleted()) {
                        throw ProducerJobs.lost("replication stream " + job.id() + " timed out");
                    }
                    return Optional.of(new JobEnd.Succeeded(
                            state.encode(), transaction -> release(transaction, job)));
                });
    }

    @Override
    public Promise<Unit> revert(JobContext job) {
        return Transactions.run(job.control().kv(), transaction -> release(transaction, job));
    }

    private static Promise<Unit> release(KvTransaction transaction, JobContext job) {
        ProtectedTimestamps.release(transaction, TenantId.SYSTEM, job.id());
        return Promise.done();
    }
}
