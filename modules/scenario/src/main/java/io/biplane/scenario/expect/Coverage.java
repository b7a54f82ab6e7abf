package io.biplane.scenario.expect;

import io.biplane.scenario.source.SourcePosition;

import java.util.Locale;
import java.util.Optional;

/**
 * Something that has to happen at least once between scenario zero and the horizon.
 *
 * @param label as written, without the variant
 * @param stateChange kind of the traced state change that proves it
 * @param variant {@code key=value} of the only variant it is about; empty for all
 * @param position where it was asked for
 */
public record Coverage(
        String label, String stateChange, Optional<String> variant, SourcePosition position) {

    /**
     * Words of the language and the state changes they stand for; {@code event(kind)} names any
     * other.
     */
    public enum Word {
        LEASE_TRANSFERRED("lease.transferred", "a lease was transferred"),
        LEASE_ACQUIRED(
                "lease.acquired",
                "a node acquired a lease, also by a transfer, or changed the kind of its lease"),
        LEASE_EXPIRED("lease.expired", "a node took over another node's expired lease"),
        LEADER_CHANGED("raft.leader", "a Raft group got a new leader"),
        LEADER_STEPPED_DOWN("raft.stepdown", "a Raft leader stepped down"),
        SNAPSHOT_SENT(
                "range.snapshot",
                "a leader began to send a snapshot; event(range.snapshot_delivered) says that one arrived"),
        REPLICAS_CHANGED("range.replicas", "a range's set of replicas changed"),
        GARBAGE_COLLECTED(
                "range.garbage_collected",
                "garbage collection ran on a range, for versions older than timings.gc_ttl"),
        HEARTBEAT_FAILED("liveness.heartbeat_failed", "a node could not renew its liveness"),
        EPOCH_BUMPED("liveness.epoch_bumped", "a node's liveness epoch was raised by another"),
        CLOCK_JUMPED_BACK(
                "clock.jumped_back",
                "a node saw its clock go back by more than a tenth of max_offset"),
        READ_UNCERTAIN(
                "kv.uncertain",
                "a read met a later value that may have been written before it began"),
        LOCK_WAIT("lock.waited", "a request waited for a row lock"),
        DEADLOCK("txn.deadlocked", "a transaction was aborted to break a deadlock"),
        TXN_PUSHED("txn.pushed", "a transaction that had expired or lost a conflict was aborted"),
        TXN_RECOVERED("txn.recovered", "a staging transaction was ended without its coordinator"),
        CLOCK_REFUSED("clock.refused", "a timestamp was too far ahead of a node's clock"),
        CLOCK_STOPPED("clock.ended_process", "a node shut itself down because of its clock"),
        DISK_STOPPED("disk.ended_process", "a node shut itself down because of its disk"),
        NODE_JOINED("node.joined", "a new node joined the cluster"),
        SESSION_MOVED("session.moved", "a client reconnected to another node"),
        SESSION_CLOSED(
                "session.closed", "a server closed a SQL session; one that dies closes none"),
        TENANT_CRASHED("tenant.crashed", "the SQL server of a virtual cluster failed"),
        TENANT_STARTED("tenant.started", "the SQL server of a virtual cluster came up"),
        DRAINED("drain.done", "a drain ended with nothing remaining"),
        VERSION_FINALIZED("version.finalized", "a version was finalized"),
        VERSION_REFUSED("version.refused", "a finalization or a binary was refused"),
        SETTING_CHANGED("setting.changed", "a cluster setting changed"),
        REDIRECTED("kv.redirect", "a request was redirected to the leaseholder"),
        PROXIED("kv.proxy", "a request was proxied around a cut link through another replica"),
        CACHE_MISSED("kv.cache_miss", "a range, a user or a descriptor was not in its cache"),
        PLAN_COLD("plan.cold", "a statement's plan was not cached"),
        FLOW_REFUSED("flow.refused", "a draining SQL server refused a flow"),
        FLOW_CUT("flow.cut", "a draining SQL server cancelled a flow that ran too long"),
        FLOW_RERUN("flow.rerun", "a distributed query ran again on its gateway alone"),
        RANGE_SPLIT("range.split", "a range was split"),
        JOB_ADOPTED("job.adopted", "a node took over a job whose coordinator was gone");

        private final String stateChange;
        private final String summary;

        Word(String stateChange, String summary) {
            this.stateChange = stateChange;
            this.summary = summary;
        }

        /** Kind of the state change. */
        public String stateChange() {
            return stateChange;
        }

        /** One line for the reference. */
        public String summary() {
            return summary;
        }

        /** The word in the language. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
