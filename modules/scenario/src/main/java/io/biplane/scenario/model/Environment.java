package io.biplane.scenario.model;

import io.biplane.base.random.DrawOverride;
import io.biplane.settings.kv.KvConfig;

import java.util.List;
import java.util.Optional;

/**
 * What the cluster runs on.
 *
 * @param network latencies and loss of all links
 * @param clocks how far the machines' clocks are apart
 * @param disk the machines' disks
 * @param objectStore where backups can go
 * @param timings of every node, the clocks' limits among them
 * @param processes how long nodes take to start, and how clients find them
 * @param lockstep whether all machines start together and do everything in step
 * @param exploresInterleavings whether the order of actors that are ready at one instant is drawn
 * @param fork where a search begins, by the key {@code from}
 * @param pasts all seeds that draw before the run's own, in order of time; those of the fork too
 * @param overrides values in place of what the seed draws
 */
public record Environment(
        NetworkSpec network,
        ClockSpec clocks,
        DiskSpec disk,
        ObjectStoreSpec objectStore,
        KvConfig timings,
        ProcessSpec processes,
        boolean lockstep,
        boolean exploresInterleavings,
        Optional<Fork> fork,
        List<Fork> pasts,
        List<DrawOverride> overrides) {
    public Environment {
        pasts = List.copyOf(pasts);
        overrides = List.copyOf(overrides);
    }

    /**
     * How much longer than with the default timings it may take until a node is back and its ranges
     * are served; not negative. Whoever waits for that waits so much longer.
     */
    public long slackNanos() {
        long own = processes.start().maxNanos() + timings.failoverNanos();
        long usual = ProcessSpec.START_DEFAULT.maxNanos() + KvConfig.defaults().failoverNanos();
        return Math.max(0, own - usual);
    }
}
