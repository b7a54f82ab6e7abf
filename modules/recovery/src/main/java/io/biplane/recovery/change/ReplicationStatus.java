package io.biplane.recovery.change;

import io.biplane.base.id.ClusterVersion;

/**
 * The status of a stream on the standby. Source: docs/reference/cockroachdb-virtual-clusters.md §3.
 */
public enum ReplicationStatus {
    INITIALIZING("initializing replication"),
    CREATING_SPLITS("creating initial splits"),
    INITIAL_SCAN("running initial scan"),
    REPLICATING("replicating"),
    PAUSED("replication paused"),
    PENDING_FAILOVER("replication pending failover"),
    FAILING_OVER("replication failing over"),
    ERROR("replication error");

    /** Earlier releases say "cutover". */
    private static final ClusterVersion FAILOVER_WORDS = new ClusterVersion(24, 2);

    /**
     * Earlier releases are "initializing" until the initial scan ends. The release is our choice.
     */
    private static final ClusterVersion FINE_PHASES = new ClusterVersion(25, 1);

    private final String word;

    ReplicationStatus(String word) {
        this.word = word;
    }

    /** The name of the column that holds the failover time. */
    public static String timeColumn(ClusterVersion release) {
        return release.isAtLeast(FAILOVER_WORDS) ? "failover_time" : "cutover_time";
    }

    /** As the newest release prints it. */
    public String word() {
        return word;
    }

    /** As a release prints it. */
    public String word(ClusterVersion release) {
        return switch (this) {
            case CREATING_SPLITS, INITIAL_SCAN ->
                release.isAtLeast(FINE_PHASES) ? word : INITIALIZING.word;
            case PENDING_FAILOVER ->
                release.isAtLeast(FAILOVER_WORDS) ? word : "replication pending cutover";
            case FAILING_OVER ->
                release.isAtLeast(FAILOVER_WORDS) ? word : "replication cutting over";
            case INITIALIZING, REPLICATING, PAUSED, ERROR -> word;
        };
    }
}
