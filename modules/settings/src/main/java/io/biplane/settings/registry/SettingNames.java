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
    public static final String SERIAL = "sql.defaults.serial_normalization";
    /** Memory of a statement. */
    public static final String WORKMEM = "sql.distsql.temp_storage.workmem";

    /** What may move to even out load. */
    public static final String LOAD_REBALANCING = "kv.allocator.load_based_rebalancing";

    /** How often a store compares its load with the mean. */
    public static final String LOAD_REBALANCING_INTERVAL =
            "kv.allocator.load_based_rebalancing_interval";

    /** Whether load is CPU time or requests. */
    public static final String LOAD_OBJECTIVE = "kv.allocator.load_based_rebalancing.objective";

    /** The share by which a store's CPU time may exceed the mean. */
    public static final String REBALANCE_CPU = "kv.allocator.store_cpu_rebalance_threshold";

    /** The share by which a store's requests may exceed the mean. */
    public static final String REBALANCE_QPS = "kv.allocator.qps_rebalance_threshold";

    /** The CPU time per second above which a range splits. */
    public static final String SPLIT_CPU = "kv.range_split.load_cpu_threshold";

    /** The requests per second above which a range splits. */
    public static final String SPLIT_QPS = "kv.range_split.load_qps_threshold";

    private SettingNames() {}
}
