package io.biplane.testbed.result;

import java.util.List;

/**
 * How busy a machine was.
 *
 * @param tenants one entry for each virtual cluster and full second
 */
public record MachineUse(
        String machine, int cores, Use processors, Use disk, List<TenantSecond> tenants) {
    public MachineUse {
        tenants = List.copyOf(tenants);
    }

    /**
     * A virtual cluster's use of the machine's CPU in one second.
     *
     * @param second counted from 0
     * @param waitedNanos the sum of the waits of its SQL tasks and KV batches, for a core,
     *     admission or the rate limiter
     * @param waits the number of these tasks and batches
     */
    public record TenantSecond(
            String virtualCluster, long second, long busyNanos, long waitedNanos, long waits) {}

    /**
     * Shares of what the part can do.
     *
     * @param mean over the run
     * @param most in the busiest full second
     */
    public record Use(double mean, double most) {}
}
