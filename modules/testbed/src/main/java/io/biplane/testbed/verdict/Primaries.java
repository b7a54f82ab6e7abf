package io.biplane.testbed.verdict;

import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.history.HistoryEvent.Type;
import io.biplane.testbed.result.Outcome;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks a load's history for each cluster that served it in turn. A failover may lose the last
 * writes, so to each primary the operations of the earlier ones have an unknown outcome.
 */
@NullMarked
public final class Primaries {
    private Primaries() {}

    /** Whether more than one cluster has answered a load. */
    public static boolean areSeveral(List<HistoryEvent> events) {
        return firstAnswers(events).size() > 1;
    }

    /**
     * The first violation under any primary, or else the finding under the last.
     *
     * @param check takes an operation without an end as one of unknown outcome
     */
    public static Finding checkEach(
            List<HistoryEvent> events, Function<List<HistoryEvent>, Finding> check) {
        List<Integer> starts = firstAnswers(events);
        if (starts.size() <= 1) {
            return check.apply(events);
        }
        for (int i = 0; ; i++) {
            boolean isLast = i + 1 == starts.size();
            List<HistoryEvent> known = isLast ? events : events.subList(0, starts.get(i + 1));
            Finding found = check.apply(unknownBefore(known, starts.get(i)));
            if (found.outcome() == Outcome.BROKEN) {
                Set<HistoryEvent> real = new LinkedHashSet<>(known);
                return found.shownBy(
                        found.witnesses().stream().filter(real::contains).toList());
            }
            if (isLast) {
                return found.reworded("after the last failover, " + found.detail());
            }
        }
    }

    /** The index of each answer whose cluster is not that of the answer before it. */
    private static List<Integer> firstAnswers(List<HistoryEvent> events) {
        List<Integer> starts = new ArrayList<>();
        String primary = "";
        for (int i = 0; i < events.size(); i++) {
            HistoryEvent event = events.get(i);
            if (event.type() == Type.OK) {
                // A final read names no node, and its virtual cluster in full.
                String cluster = SimClusters.nameIn(
                        event.node().isEmpty() ? event.virtualCluster() : event.node());
                if (starts.isEmpty() || !cluster.equals(primary)) {
                    starts.add(i);
                    primary = cluster;
                }
            }
        }
        return starts;
    }

    /** Each success before an index becomes unknown, and so gets a process of its own. */
    private static List<HistoryEvent> unknownBefore(List<HistoryEvent> events, int index) {
        List<HistoryEvent> changed = new ArrayList<>(events);
        long process = events.stream().mapToLong(HistoryEvent::process).max().orElse(0);
        Map<Long, Integer> open = new TreeMap<>();
        for (int i = 0; i < index; i++) {
            HistoryEvent event = events.get(i);
            if (event.type() == Type.INVOKE) {
                open.put(event.process(), i);
            } else if (event.type() == Type.OK && open.get(event.process()) instanceof Integer at) {
                HistoryEvent invoked = under(++process, events.get(at));
                changed.set(at, invoked);
                changed.set(i, invoked.ended(Type.INFO, event.atNanos(), invoked.value(), ""));
            }
        }
        return changed;
    }

    private static HistoryEvent under(long process, HistoryEvent event) {
        return new HistoryEvent(
                event.atNanos(),
                process,
                event.type(),
                event.f(),
                event.value(),
                event.node(),
                event.virtualCluster(),
                event.load(),
                event.error(),
                event.dueAtNanos());
    }
}
