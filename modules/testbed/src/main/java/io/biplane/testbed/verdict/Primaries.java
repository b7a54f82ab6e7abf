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
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Checks a load's history for each virtual cluster that served it in turn. A failover may lose the
 * last writes, so to each primary the operations of the earlier ones have an unknown outcome.
 */
@NullMarked
public final class Primaries {
    private Primaries() {}

    /** Whether more than one virtual cluster has answered a load. */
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

    /**
     * Who answered.
     *
     * @param virtualCluster without its cluster's name
     */
    private record Primary(String cluster, String virtualCluster) {
        /** A final read names no node, and its virtual cluster in full. */
        static Primary of(HistoryEvent answer) {
            String name = answer.virtualCluster();
            return new Primary(
                    SimClusters.nameIn(answer.node().isEmpty() ? name : answer.node()),
                    name.substring(name.lastIndexOf('.') + 1));
        }

        /** Without virtualization, clients connect to {@code system} under every name. */
        boolean is(Primary other) {
            return cluster.equals(other.cluster)
                    && (virtualCluster.equals(other.virtualCluster)
                            || virtualCluster.equals("system")
                            || other.virtualCluster.equals("system"));
        }
    }

    /**
     * The index of the first answer of each primary in turn. A former primary has another turn when
     * a client comes back to it, but not for the clients that have never left it.
     */
    private static List<Integer> firstAnswers(List<HistoryEvent> events) {
        List<Integer> starts = new ArrayList<>();
        List<Primary> primaries = new ArrayList<>();
        Set<Long> served = new TreeSet<>();
        for (int i = 0; i < events.size(); i++) {
            HistoryEvent event = events.get(i);
            if (event.type() != Type.OK) {
                continue;
            }
            Primary primary = Primary.of(event);
            if (primaries.isEmpty() || !primary.is(primaries.getLast())) {
                boolean isStraggler = !event.node().isEmpty()
                        && !served.contains(event.process())
                        && primaries.stream().anyMatch(primary::is);
                if (isStraggler) {
                    continue;
                }
                starts.add(i);
                primaries.add(primary);
                served.clear();
            }
            served.add(event.process());
        }
        return starts;
    }

    /**
     * Each success before an index becomes unknown, and so gets a process of its own. So does each
     * later one of another primary than the one that answered there.
     */
    private static List<HistoryEvent> unknownBefore(List<HistoryEvent> events, int index) {
        Primary primary = Primary.of(events.get(index));
        List<HistoryEvent> changed = new ArrayList<>(events);
        long process = events.stream().mapToLong(HistoryEvent::process).max().orElse(0);
        Map<Long, Integer> open = new TreeMap<>();
        for (int i = 0; i < events.size(); i++) {
            HistoryEvent event = events.get(i);
            if (event.type() == Type.INVOKE) {
                open.put(event.process(), i);
            } else if (event.type() == Type.OK
                    && (i < index || !Primary.of(event).is(primary))
                    && open.get(event.process()) instanceof Integer at) {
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
