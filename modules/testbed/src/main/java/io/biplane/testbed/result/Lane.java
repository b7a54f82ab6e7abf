package io.biplane.testbed.result;

import java.util.List;

/**
 * Who had something over time.
 *
 * @param subject range ({@code main.kv/3}) or node ({@code n3})
 * @param segments in order of time, not overlapping; what lies between is a gap, in which nobody
 *     had it. A lease that a step ends at zero has one of no length
 */
public record Lane(Kind kind, String subject, List<Segment> segments) {
    public Lane {
        segments = List.copyOf(segments);
    }

    /** What the lane is about. */
    public enum Kind {
        /**
         * Who may serve a range under its lease; detail is the lease's kind. In a gap nobody may.
         */
        LEASE,
        /** Leader of a range's Raft group; detail is the term. */
        LEADER,
        /**
         * A range of which no majority of voters is up and connected: LOST. Sampled once a second;
         * a range that always had a quorum has no lane.
         */
        QUORUM,
        /**
         * What a node's process does; the value is STARTING, LIVE, DRAINING, DOWN …; detail is its
         * binary.
         */
        NODE,
        /**
         * A node as node liveness shows it: LIVE, SUSPECT, UNAVAILABLE, DEAD, DRAINING,
         * DECOMMISSIONING or DECOMMISSIONED. A node that is not live is shown so up to one
         * heartbeat late.
         */
        LIVENESS,
        /**
         * A machine's disk where requests may wait for it: STALLED, SLOW with the latency of a sync
         * as detail, or BUSY with how much.
         */
        DISK,
        /**
         * A machine's processors where requests may wait for them: SLOW or BUSY, with how much as
         * detail.
         */
        PROCESSOR,
        /** Clients' sessions on a node; the value is their number. */
        CONNECTIONS,
        /**
         * A node to which the load balancer sends no new connections: DOWN. The subject names the
         * virtual cluster, too, as each has health checks of its own: {@code n3 for main}.
         */
        BACKEND,
        /**
         * A SQL server whose descriptor lease schema changes wait for, from half a second after the
         * first began: AWAITED. The subject is as {@code n3 for main}; the detail says how the wait
         * ends: {@code has run out}, {@code is released}, or empty if it is cut short with the run
         * or the process that waits. Times are those at which that process notices: one that stands
         * still waits on.
         */
        DESCRIPTOR_LEASE
    }

    /**
     * A stretch with one holder.
     *
     * @param value node name for leases and leaders, else as the kind says
     * @param detail shown on hover; may be empty
     */
    public record Segment(String value, String detail, long fromNanos, long untilNanos) {}
}
