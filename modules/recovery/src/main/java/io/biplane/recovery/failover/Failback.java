package io.biplane.recovery.failover;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.server.ServiceMode;
import io.biplane.recovery.backup.BackupJob;
import io.biplane.recovery.backup.BackupPlan;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.Phase;
import io.biplane.recovery.source.SourceTenant;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.TenantReplication;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Replication into a virtual cluster that shares its past with the source. The destination is
 * reverted to the time at which the two diverged, and only later writes are streamed. Source of the
 * errors: docs/reference/cockroachdb-replication.md §6.
 */
public final class Failback {
    private static final String FULL_COPY =
            "For a full copy, drop it and run CREATE VIRTUAL CLUSTER ... FROM REPLICATION.";

    private Failback() {}

    /** Fails unless the virtual cluster is ready and stopped. */
    public static void checkStopped(TenantRecord row) {
        String refused = "cannot start replication for tenant " + name(row);
        if (row.dataState() != DataState.READY) {
            throw refusal(
                    refused + " in state " + row.dataState().word()
                            + " (is replication or a restore already running?)",
                    "Only a virtual cluster in state ready can become a standby.");
        }
        if (row.serviceMode() != ServiceMode.NONE) {
            throw refusal(
                    refused + " in service mode " + row.serviceMode()
                            + "; service mode must be none",
                    "Run ALTER VIRTUAL CLUSTER ... STOP SERVICE first.");
        }
    }

    /**
     * The time up to which both have the same history: that of the last failover from one to the
     * other, in either direction.
     *
     * @param cluster the id of the destination's cluster
     */
    public static Timestamp divergence(
            ClusterId cluster, TenantRecord destination, SourceTenant source) {
        Optional<Timestamp> sourceCopied = copiedAt(source.record(), cluster, destination);
        Optional<Timestamp> destinationCopied =
                copiedAt(destination, source.cluster(), source.record());
        if (sourceCopied.isPresent() && destinationCopied.isPresent()) {
            return sourceCopied.get().max(destinationCopied.get());
        }
        return sourceCopied
                .filter(time -> isIntact(destination, time))
                .or(() -> destinationCopied.filter(time -> isIntact(source.record(), time)))
                .orElseThrow(() -> refusal(
                        "cannot reconfigure existing tenant to replicate from specified source: neither tenant "
                                + name(destination) + " nor the source's tenant "
                                + name(source.record())
                                + " was replicated from the other",
                        FULL_COPY));
    }

    private static Optional<Timestamp> copiedAt(
            TenantRecord copy, ClusterId cluster, TenantRecord original) {
        return copy.replication()
                .prior()
                .filter(prior -> prior.sourceCluster().equals(cluster.toString())
                        && prior.sourceTenant().equals(original.id()))
                .map(TenantReplication.Prior::asOf);
    }

    /** False if a stream from a third virtual cluster has rewritten the original since. */
    private static boolean isIntact(TenantRecord original, Timestamp copiedAt) {
        return original.replication().prior().stream()
                .noneMatch(prior -> prior.activatedAt().isAfter(copiedAt));
    }

    /**
     * Fails unless the destination's history is protected from the divergence on.
     *
     * @param retained the protected time of each of its producer jobs
     */
    public static void checkHistory(
            TenantRecord destination, Timestamp divergence, List<Timestamp> retained) {
        String refused = "cannot resume replication into tenant " + name(destination)
                + " at timestamp " + divergence + ": ";
        if (retained.isEmpty()) {
            throw refusal(refused + "no history is retained by 0 producer jobs", FULL_COPY);
        }
        Timestamp earliest = Collections.min(retained);
        if (earliest.isAfter(divergence)) {
            throw refusal(refused + "history retained since " + earliest, FULL_COPY);
        }
    }

    /** Fails while a backup reads the virtual cluster, whose past the revert would change. */
    public static void checkNoBackup(TenantRecord destination, List<JobRecord> jobs) {
        for (JobRecord job : jobs) {
            if (job.spec().type().equals(BackupJob.NAME)
                    && !job.status().isFinished()
                    && BackupPlan.of(job).coverage().tenant().equals(destination.id())) {
                throw refusal(
                        "cannot start replication for tenant " + name(destination) + " while job "
                                + job.id() + " backs it up",
                        "Wait for the job, or cancel it.");
            }
        }
    }

    /** The first phase of the job. It needs nothing from the source. */
    public static Promise<?> reset(JobContext job) {
        IngestionPlan plan = IngestionPlan.of(job.record());
        job.services()
                .emit(new ReplicationChange.FailbackStarted(
                        plan.destination(), job.id(), plan.start()));
        return new Reversion(job, plan.start(), plan.epoch() - 1)
                .run()
                .flatMap(reverted ->
                        Ingestions.checkpoint(job, state -> state.withPhase(Phase.REPLICATING)));
    }

    private static String name(TenantRecord row) {
        return "\"" + row.name() + "\" (" + row.id().value() + ")";
    }

    private static SqlException refusal(String message, String hint) {
        return SqlError.of(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, message)
                .hint(hint)
                .toException();
    }
}
