package io.biplane.settings.registry;

/** Settings that are written or checked by name; those that are read are {@link Setting}s. */
public final class SettingNames {
    public static final String VERSION = "version";
    public static final String PRESERVE_DOWNGRADE = "cluster.preserve_downgrade_option";

    /** Whether a virtual cluster finalizes by itself. */
    public static final String AUTO_UPGRADE = "cluster.auto_upgrade.enabled";

    public static final String DEFAULT_TARGET = "server.controller.default_target_cluster";
    public static final String STORE_DEAD = "server.time_until_store_dead";
    public static final String SNAPSHOT_RATE = "kv.snapshot_rebalance.max_rate";
    public static final String RANGEFEED = "kv.rangefeed.enabled";
    public static final String BREAKERS = "kv.dist_sender.circuit_breakers.mode";
    public static final String BREAKER_THRESHOLD =
            "kv.replica_circuit_breaker.slow_replication_threshold";
    public static final String DISTSQL = "sql.defaults.distsql";
    /** Memory of a statement. */
    public static final String WORKMEM = "sql.distsql.temp_storage.workmem";

    private SettingNames() {}
}
