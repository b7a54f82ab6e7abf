package io.biplane.testbed.invariant;

import io.biplane.base.id.ClusterVersion;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.node.change.VersionStored;
import io.biplane.sqlserver.change.FinalizationBegun;
import io.biplane.sqlserver.change.SqlServerChange;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Watches that no node stores a version while a member runs a binary that does not know it: who has
 * stored one cannot go back. A process counts that has served since before the finalization was
 * first tried; a later one may come too late to be asked.
 */
final class OlderBinaries {
    private final Supplier<Map<String, ClusterVersion>> members;
    private final FirstBreak broken;

    /** The machines of those processes; empty when no finalization has begun since the last. */
    private final Set<String> asked = new TreeSet<>();

    /** @param members the binaries of the members that serve, by machine */
    OlderBinaries(Supplier<Map<String, ClusterVersion>> members, FirstBreak broken) {
        this.members = members;
        this.broken = broken;
    }

    void watch(Trace trace, Predicate<String> isOurs) {
        trace.onRareMeasurement((host, measurement) -> {
            if (measurement instanceof FinalizationBegun && isOurs.test(host)) {
                if (asked.isEmpty()) {
                    asked.addAll(members.get().keySet());
                }
            } else if (measurement instanceof VersionStored stored && isOurs.test(host)) {
                check(host, stored.version());
            }
        });
        trace.onStateChange(event -> {
            if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
                asked.remove(fault.host());
            } else if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof SqlServerChange.VersionFinalized finalized
                    && finalized.virtualCluster().equals("system")
                    && isOurs.test(changed.host())) {
                asked.clear();
            }
        });
    }

    private void check(String host, ClusterVersion version) {
        members.get().forEach((other, binary) -> {
            if (!binary.isAtLeast(version) && asked.contains(other)) {
                broken.found(host + " stores version " + version + " while " + other + " runs "
                        + binary);
            }
        });
    }
}
