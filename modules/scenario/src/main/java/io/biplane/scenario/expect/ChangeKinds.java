package io.biplane.scenario.expect;

import java.util.List;

/**
 * The kinds of state change that a run can tell of, but for those of faults. A kind that is none
 * never happens, so whoever waits for one or counts it is told. A test holds the list to the
 * records; docs/reference/state-changes.md has their fields.
 */
public final class ChangeKinds {
    /** In ascending order. */
    public static final List<String> ALL = List.of("""
            breaker.tripped changefeed.checkpoint changefeed.restarted changefeed.started
            client.reconnected clock.ended_process clock.jumped_back
            clock.refused clock.unreliable clock.waiting cluster.refused connection.refused
            descriptor_lease.awaited descriptor_lease.ended disk.ended_process
            drain.done drain.phase drain.remaining flow.cut flow.refused flow.rerun
            job.adopted job.checkpoint_refused job.started job.status
            kv.cache_miss kv.proxy kv.redirect kv.uncertain lb.backend lease.acquired
            lease.expired lease.transferred liveness.epoch_bumped liveness.heartbeat_failed
            liveness.support_kept lock.waited node.booted
            node.disk_refused node.joined node.moved node.state plan.cold raft.leader
            raft.stepdown range.garbage_collected range.replicas range.snapshot
            range.snapshot_delivered range.snapshot_failed range.split range.transfer_refused
            replication.failback_started replication.failover_started
            replication.reader_starting replication.replicated replication.status
            session.closed session.moved
            session.opened setting.changed statistics.flushed tenant.crashed tenant.started
            tenant.stopped txn.deadlocked txn.pushed txn.recovered txn.staged
            version.finalized version.refused wall.refused
            """.strip().split("\\s+"));

    /**
     * What a fault may bring about, and need not. A run tells these among its faults, but no step
     * says that they happen, so a file can ask for them. Damage that is found on a disk has
     * {@code disk.ended_process}.
     */
    public static final List<String> OF_FAULTS =
            List.of("fault.disk.partly_written", "fault.network.damage_found");

    private ChangeKinds() {}
}
