package io.biplane.kvserver.load;

import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;

import java.time.Duration;

/** The measure of load by which ranges split and move. */
public enum Objective {
    /** Milliseconds of CPU time per second. */
    CPU,
    /** Requests per second. */
    QPS;

    private static final Setting<String> OBJECTIVE =
            Setting.word(SettingNames.LOAD_OBJECTIVE, SettingScope.SYSTEM_ONLY);
    private static final Setting<Duration> CPU_SPLIT =
            Setting.duration(SettingNames.SPLIT_CPU, SettingScope.SYSTEM_ONLY);
    private static final Setting<Long> QPS_SPLIT =
            Setting.integer(SettingNames.SPLIT_QPS, SettingScope.SYSTEM_ONLY);
    private static final Setting<Double> CPU_REBALANCE =
            Setting.fraction(SettingNames.REBALANCE_CPU, SettingScope.SYSTEM_ONLY);
    private static final Setting<Double> QPS_REBALANCE =
            Setting.fraction(SettingNames.REBALANCE_QPS, SettingScope.SYSTEM_ONLY);

    private static final double NANOS_PER_MILLI = 1e6;

    public static Objective of(LiveSettings settings) {
        return settings.value(OBJECTIVE).equals("qps") ? QPS : CPU;
    }

    /** The load above which a range looks for a split key. */
    public double splitThreshold(LiveSettings settings) {
        return this == CPU
                ? settings.value(CPU_SPLIT).toNanos() / NANOS_PER_MILLI
                : settings.value(QPS_SPLIT);
    }

    /** The share by which a store's load may exceed the mean. */
    public double rebalanceThreshold(LiveSettings settings) {
        return settings.value(this == CPU ? CPU_REBALANCE : QPS_REBALANCE);
    }

    /** What one batch adds to the load of a second. */
    double weight(int requests, long cpuNanos) {
        return this == CPU ? cpuNanos / NANOS_PER_MILLI : requests;
    }
}
