package io.biplane.testbed.replication;

import io.biplane.base.key.Timestamp;
import io.biplane.recovery.change.ReplicationStatus;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.Phase;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** One ingestion job of a stream: the first, or that of a failback. */
public final class Leg {
    private final long job;
    private final String from;
    private final String to;
    private final IngestionPlan plan;
    private final long beganAtNanos;

    /** When each replicated time was stored. */
    private final TreeMap<Timestamp, Long> checkpoints = new TreeMap<>();

    /** The bytes written at each instant, including versions that the standby had already. */
    private final TreeMap<Long, Long> flushedBytes = new TreeMap<>();

    private final List<Entered> statuses = new ArrayList<>();

    /** Zero until a failover is requested. */
    private Timestamp failoverTime = Timestamp.ZERO;

    /** When the standby's virtual cluster became ready. */
    private OptionalLong completedAtNanos = OptionalLong.empty();

    /** When it became ready, or else its job ended. */
    private long endedAtNanos = CommittedVersions.NEVER;

    /** Why its job was canceled or failed. */
    private Optional<String> failure = Optional.empty();

    /** When the next job into the same virtual cluster began. */
    private long replacedAtNanos = CommittedVersions.NEVER;

    /** Whether a step moves the source's clients once the failover is complete. */
    private boolean movesClients;

    /** Whether a step holds the source's clients, and fails over to a time after their writes. */
    private boolean isPlanned;

    /** Empty until a step has sent the clients to the standby. */
    private Optional<Switch> clientSwitch = Optional.empty();

    private Optional<String> abandonment = Optional.empty();

    /** @param decidedAtNanos when the step fired */
    record Switch(List<String> loads, long decidedAtNanos, long atNanos) {}

    record Entered(ReplicationStatus status, long atNanos) {}

    Leg(JobRecord job, String from, String to, long nowNanos) {
        this.job = job.id();
        this.from = from;
        this.to = to;
        this.plan = IngestionPlan.of(job);
        this.beganAtNanos = nowNanos;
    }

    void onJob(JobRecord record, long nowNanos) {
        if (endedAtNanos != CommittedVersions.NEVER) {
            return;
        }
        if (record.status().isFinished()) {
            endedAtNanos = nowNanos;
            if (record.status() != JobStatus.SUCCEEDED) {
                failure = Optional.of(record.error()
                        .map(SqlError::message)
                        .orElse("job " + record.status().word()));
            }
            return;
        }
        IngestionState state = IngestionState.of(record);
        if (state.phase() == Phase.REPLICATING) {
            checkpoints.putIfAbsent(state.replicatedTime(), nowNanos);
        }
        failoverTime = state.failoverTime();
        ReplicationStatus status = Ingestions.status(record);
        if (statuses.isEmpty() || statuses.get(statuses.size() - 1).status() != status) {
            statuses.add(new Entered(status, nowNanos));
        }
    }

    void onFlushed(long bytes, long nowNanos) {
        flushedBytes.merge(nowNanos, bytes, Long::sum);
    }

    /** The bytes that were flushed after one instant, and up to another. */
    long flushedBytes(long fromNanos, long untilNanos) {
        return flushedBytes.subMap(fromNanos, false, untilNanos, true).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    void onReady(long nowNanos) {
        if (completedAtNanos.isEmpty() && !failoverTime.isZero()) {
            completedAtNanos = OptionalLong.of(nowNanos);
            endedAtNanos = Math.min(endedAtNanos, nowNanos);
        }
    }

    void onReplaced(long nowNanos) {
        replacedAtNanos = Math.min(replacedAtNanos, nowNanos);
    }

    /** Notes that the source's clients will follow the failover. */
    public void onClientsFollow(boolean wereHeld) {
        movesClients = true;
        isPlanned |= wereHeld;
    }

    boolean isPlanned() {
        return isPlanned;
    }

    /**
     * Notes that a step, which fired at {@code decidedAtNanos}, sends the clients to the standby.
     */
    public void onClientsSwitched(List<String> loads, long decidedAtNanos, long nowNanos) {
        clientSwitch =
                clientSwitch.or(() -> Optional.of(new Switch(loads, decidedAtNanos, nowNanos)));
    }

    /** Whether a step has sent the clients to the standby. */
    public boolean hasSwitchedClients() {
        return clientSwitch.isPresent();
    }

    /** Notes that a planned failover or a failback on this job has ended unfinished. */
    public void onAbandoned(String sentence) {
        abandonment = Optional.of(sentence);
    }

    /** Which step was abandoned, and why. */
    public Optional<String> abandonment() {
        return abandonment;
    }

    Optional<Switch> clientSwitch() {
        return clientSwitch;
    }

    /** The id of the ingestion job. */
    public long job() {
        return job;
    }

    /** The source, such as {@code east.main}. */
    public String from() {
        return from;
    }

    /** The standby's virtual cluster. */
    public String to() {
        return to;
    }

    /** When it first had one of these statuses. */
    public OptionalLong enteredAtNanos(ReplicationStatus... meant) {
        return statuses.stream()
                .filter(entered -> List.of(meant).contains(entered.status()))
                .mapToLong(Entered::atNanos)
                .findFirst();
    }

    /** Zero until the initial scan has ended. */
    public Timestamp replicatedTime() {
        return checkpoints.isEmpty() ? Timestamp.ZERO : checkpoints.lastKey();
    }

    /** Whether a {@code COMPLETE REPLICATION} has committed. */
    public boolean hasFailoverTime() {
        return !failoverTime.isZero();
    }

    /** Whether it has a replicated time, and no failover has stopped it. */
    public boolean hasLag() {
        return !checkpoints.isEmpty()
                && !isComplete()
                && enteredAtNanos(ReplicationStatus.FAILING_OVER).isEmpty();
    }

    /** Whether the failover is complete. */
    public boolean isComplete() {
        return completedAtNanos.isPresent();
    }

    /** Whether its failover is complete, or its job has ended otherwise. */
    public boolean hasEnded() {
        return endedAtNanos != CommittedVersions.NEVER;
    }

    public IngestionPlan plan() {
        return plan;
    }

    long beganAtNanos() {
        return beganAtNanos;
    }

    long replacedAtNanos() {
        return replacedAtNanos;
    }

    boolean movesClients() {
        return movesClients;
    }

    long endedAtNanos() {
        return endedAtNanos;
    }

    Optional<String> failure() {
        return failure;
    }

    /** When the failover was complete, in the simulation's time. */
    public OptionalLong completedAtNanos() {
        return completedAtNanos;
    }

    Timestamp failoverTime() {
        return failoverTime;
    }

    NavigableMap<Timestamp, Long> checkpoints() {
        return checkpoints;
    }

    List<Entered> statuses() {
        return statuses;
    }
}
