package io.biplane.gateway.http;

import io.biplane.kernel.trace.TraceEvent;
import io.biplane.node.change.NodeChange;
import io.biplane.sqlserver.change.SqlServerChange;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds back the start of a SQL server until its node accepts connections. Without the control
 * plane, that is never. The simulation's thread.
 */
@NullMarked
final class NodeStarts {
    private final Set<String> ready = new TreeSet<>();
    private final Map<String, List<TraceEvent>> held = new TreeMap<>();

    /** The events to show now that this one has happened. */
    List<TraceEvent> due(TraceEvent event) {
        String host = event.host();
        if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
            ready.remove(host);
            held.remove(host);
        } else if (event instanceof TraceEvent.StateChanged changed) {
            if (changed.change() instanceof NodeChange.NodeBooted) {
                ready.add(host);
                List<TraceEvent> due = new ArrayList<>(List.of(event));
                due.addAll(held.getOrDefault(host, List.of()));
                held.remove(host);
                return due;
            }
            if (changed.change() instanceof SqlServerChange.TenantStarted
                    && !ready.contains(host)) {
                held.computeIfAbsent(host, _ -> new ArrayList<>()).add(event);
                return List.of();
            }
        }
        return List.of(event);
    }
}
