package io.biplane.kernel.trace;

import java.util.List;

/**
 * The kinds of {@link TraceEvent.Fault}. The trace takes no other, so whoever counts one that is
 * not here can be told that it never happens.
 */
public final class FaultKinds {
    /** In ascending order. */
    public static final List<String> ALL = List.of("""
            actor.resume actor.stall clients.abandon clients.hostile clients.storm
            clock.drift clock.offset commits.arm commits.disarm commits.strike
            cpu.cores cpu.slow disk.capacity
            disk.damage disk.damage_found disk.lost_sync disk.move disk.partly_written
            disk.power_loss disk.release disk.stall disk.sync_error disk.sync_latency
            disk.torn_tail disk.wipe host.boot host.exit host.kill host.pause host.power_off
            host.resume network.damage_found network.forget network.heal network.rule
            object_store.fail object_store.recover
            """.strip().split("\\s+"));

    private FaultKinds() {}
}
