package io.biplane.testbed.metrics;

import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.sqlserver.change.ServerMeasurement;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.change.StatementEnded;
import io.biplane.sqlserver.record.JobStatus;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/** The metrics of one virtual cluster's SQL server on one node, since it started. */
final class ServerMeters {
    private static final String INGESTION = "REPLICATION STREAM INGESTION";
    private static final List<String> JOB_TYPES = List.of(
            "BACKUP",
            "RESTORE",
            "SCHEMA CHANGE",
            "SCHEMA CHANGE GC",
            "MIGRATION",
            INGESTION,
            "REPLICATION STREAM PRODUCER",
            "STANDBY READ TS POLLER");
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final Meters meters = new Meters(Metric.Scope.SERVER);
    private final TreeMap<String, Meters> byJobType = new TreeMap<>();

    /** The type of each job that runs here, by id. */
    private final TreeMap<Long, String> running = new TreeMap<>();

    /** By the id of a running ingestion job. */
    private final TreeMap<Long, Long> replicatedNanos = new TreeMap<>();

    private final TreeMap<Long, Long> rangesToRevert = new TreeMap<>();

    ServerMeters() {
        JOB_TYPES.forEach(type -> byJobType.put(type, new Meters(Metric.Scope.JOB_TYPE)));
    }

    void onSession(boolean isOpened) {
        meters.add(Metric.SQL_CONNS, isOpened ? 1 : -1);
        meters.add(Metric.SQL_NEW_CONNS, isOpened ? 1 : 0);
    }

    void onStatement(StatementEnded ended) {
        meters.add(Metric.SQL_QUERY_COUNT, 1);
        meters.add(counterOf(ended.commandTag()), 1);
        meters.observe(Metric.SQL_SERVICE_LATENCY, ended.tookNanos());
    }

    /** A statement that failed has no tag. */
    private static Metric counterOf(String commandTag) {
        int blank = commandTag.indexOf(' ');
        return switch (blank < 0 ? commandTag : commandTag.substring(0, blank)) {
            case "SELECT" -> Metric.SQL_SELECT_COUNT;
            case "INSERT" -> Metric.SQL_INSERT_COUNT;
            case "UPDATE" -> Metric.SQL_UPDATE_COUNT;
            case "DELETE" -> Metric.SQL_DELETE_COUNT;
            case "BEGIN" -> Metric.SQL_TXN_BEGIN_COUNT;
            case "COMMIT" -> Metric.SQL_TXN_COMMIT_COUNT;
            case "ROLLBACK" -> Metric.SQL_TXN_ROLLBACK_COUNT;
            case "CREATE", "ALTER", "DROP" -> Metric.SQL_DDL_COUNT;
            case "" -> Metric.SQL_FAILURE_COUNT;
            default -> Metric.SQL_MISC_COUNT;
        };
    }

    void onMeasurement(ServerMeasurement measurement) {
        if (measurement instanceof ServerMeasurement.TransactionEnded ended) {
            meters.observe(Metric.SQL_TXN_LATENCY, ended.tookNanos());
        } else if (measurement instanceof ServerMeasurement.TransactionOpen open) {
            meters.add(Metric.SQL_TXNS_OPEN, open.isOpen() ? 1 : -1);
        } else if (measurement instanceof ServerMeasurement.TransactionAborted) {
            meters.add(Metric.SQL_TXN_ABORT_COUNT, 1);
        } else if (measurement instanceof ServerMeasurement.JobAttemptEnded ended) {
            running.remove(ended.job());
            replicatedNanos.remove(ended.job());
            rangesToRevert.remove(ended.job());
        }
    }

    void onReplication(ReplicationMeasurement measurement) {
        if (measurement instanceof ReplicationMeasurement.Flushed flushed) {
            meters.add(Metric.PHYSICAL_REPLICATION_FLUSHES, 1);
            meters.add(Metric.PHYSICAL_REPLICATION_EVENTS_INGESTED, flushed.events());
            meters.add(Metric.PHYSICAL_REPLICATION_LOGICAL_BYTES, flushed.logicalBytes());
            meters.observe(Metric.PHYSICAL_REPLICATION_FLUSH_HIST_NANOS, flushed.tookNanos());
            meters.observe(
                    Metric.PHYSICAL_REPLICATION_COMMIT_LATENCY,
                    Math.max(0, flushed.oldestAgeNanos()));
        } else if (measurement instanceof ReplicationMeasurement.Admitted admitted) {
            meters.observe(
                    Metric.PHYSICAL_REPLICATION_ADMIT_LATENCY,
                    Math.max(0, admitted.oldestAgeNanos()));
        } else if (measurement instanceof ReplicationMeasurement.Resolved) {
            meters.add(Metric.PHYSICAL_REPLICATION_RESOLVED_EVENTS_INGESTED, 1);
        } else if (measurement instanceof ReplicationMeasurement.Replanned) {
            meters.add(Metric.PHYSICAL_REPLICATION_DISTSQL_REPLAN_COUNT, 1);
        } else if (measurement instanceof ReplicationMeasurement.Replicated replicated) {
            replicatedNanos.put(replicated.job(), replicated.wallNanos());
        } else if (measurement instanceof ReplicationMeasurement.Reverting reverting) {
            rangesToRevert.put(reverting.job(), reverting.rangesLeft());
        }
    }

    void onJobStarted(SqlServerChange.JobStarted started) {
        running.put(started.job(), started.type());
    }

    void onJobStatus(SqlServerChange.JobStatusChanged changed) {
        Meters ofType = byJobType.get(changed.type());
        if (ofType != null) {
            boolean hasFailed = changed.status().equals(JobStatus.FAILED.word());
            boolean isCanceled = changed.status().equals(JobStatus.CANCELED.word());
            boolean hasSucceeded = changed.status().equals(JobStatus.SUCCEEDED.word());
            ofType.add(Metric.JOBS_RESUME_COMPLETED, hasSucceeded ? 1 : 0);
            ofType.add(Metric.JOBS_RESUME_FAILED, hasFailed ? 1 : 0);
            ofType.add(Metric.JOBS_FAIL_OR_CANCEL_COMPLETED, hasFailed || isCanceled ? 1 : 0);
        }
    }

    /** @param paused the types of the paused jobs that this server counts */
    List<NodeMetrics.Sample> read(String tenant, Collection<String> paused) {
        meters.set(
                Metric.PHYSICAL_REPLICATION_RUNNING,
                Collections.frequency(running.values(), INGESTION));
        meters.set(
                Metric.PHYSICAL_REPLICATION_REPLICATED_TIME_SECONDS,
                replicatedNanos.values().stream().min(Long::compare).orElse(0L) / SECOND_NANOS);
        meters.set(
                Metric.PHYSICAL_REPLICATION_FAILOVER_PROGRESS,
                rangesToRevert.values().stream().mapToLong(Long::longValue).sum());
        List<NodeMetrics.Sample> samples =
                new ArrayList<>(meters.read(tenant, Metric::exportedName));
        byJobType.forEach((type, ofType) -> {
            ofType.set(
                    Metric.JOBS_CURRENTLY_RUNNING, Collections.frequency(running.values(), type));
            ofType.set(Metric.JOBS_CURRENTLY_PAUSED, Collections.frequency(paused, type));
            samples.addAll(ofType.read(tenant, metric -> metric.exportedName(type)));
        });
        return samples;
    }
}
