package io.biplane.report.sequence;

import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.SvgNumber;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.history.HistoryEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The operations of a run, each in its client's column. */
final class Tracks {
    /** From this factor over the median on, an answer is out of the ordinary. Our choice. */
    private static final long SLOW_FACTOR = 5;

    private final VariantResult variant;
    private final List<Track> all = new ArrayList<>();
    private final Map<Long, Integer> columnByProcess = new LinkedHashMap<>();
    private final List<List<Long>> processesByColumn = new ArrayList<>();
    /** Since when each column is free; far in the future while it is taken. */
    private final List<Long> retiredAt = new ArrayList<>();
    /** When operations were due, by load, operation and end. */
    private final Map<String, ArrayDeque<Long>> dues = new TreeMap<>();

    Tracks(VariantResult variant) {
        this.variant = variant;
        for (RawSample sample : variant.details().operations()) {
            dues.computeIfAbsent(
                            key(sample.load(), sample.operation(), sample.doneAtNanos()),
                            key -> new ArrayDeque<>())
                    .add(sample.dueAtNanos());
        }
        read();
    }

    private static String key(String load, String operation, long doneAtNanos) {
        return load + " " + operation + " " + doneAtNanos;
    }

    private void read() {
        Map<Long, HistoryEvent> open = new TreeMap<>();
        List<HistoryEvent[]> found = new ArrayList<>();
        for (HistoryEvent event : variant.details().history()) {
            if (event.atNanos() > variant.trace().endedAtNanos()) {
                break;
            }
            if (event.type() == HistoryEvent.Type.INVOKE) {
                open.put(event.process(), event);
            } else if (open.containsKey(event.process())) {
                found.add(new HistoryEvent[] {open.remove(event.process()), event});
            }
        }
        open.values().forEach(begun -> found.add(new HistoryEvent[] {begun, begun}));
        found.sort(Comparator.comparingLong((HistoryEvent[] pair) -> pair[0].atNanos())
                .thenComparingLong(pair -> pair[0].process()));
        placeFirst(found);
        for (HistoryEvent[] pair : found) {
            boolean isOver = pair[1].type() != HistoryEvent.Type.INVOKE;
            long until = isOver ? pair[1].atNanos() : variant.trace().endedAtNanos();
            ArrayDeque<Long> due = dues.get(key(pair[1].load(), pair[1].f(), until));
            long dueAt = due == null || due.isEmpty() ? pair[0].atNanos() : due.remove();
            all.add(new Track(pair[0], pair[1], until, dueAt, place(pair)));
        }
    }

    /** In the order they were sent. */
    List<Track> all() {
        return all;
    }

    int columns() {
        return processesByColumn.size();
    }

    /** Name of a column. */
    String name(int column) {
        List<Long> processes = processesByColumn.get(column);
        return "process " + processes.get(0) + (processes.size() == 1 ? "" : " …");
    }

    /** Those out of the ordinary: first what did not end ok, by time, then the slowest. */
    List<Track> remarkable() {
        Map<String, Long> medians = new TreeMap<>();
        all.stream().map(Tracks::nameOf).distinct().forEach(name -> {
            long[] sorted = all.stream()
                    .filter(track -> track.isOk() && nameOf(track).equals(name))
                    .mapToLong(Track::latencyNanos)
                    .sorted()
                    .toArray();
            medians.put(name, sorted.length == 0 ? 0 : sorted[sorted.length / 2]);
        });
        return all.stream()
                .filter(track -> !track.isOk()
                        || track.latencyNanos() > SLOW_FACTOR * medians.get(nameOf(track)))
                .sorted(Comparator.comparing(Track::isOk)
                        .thenComparing(track -> track.isOk() ? -track.latencyNanos() : 0)
                        .thenComparing(Track::fromNanos))
                .toList();
    }

    private static String nameOf(Track track) {
        return track.begun().load() + " " + track.begun().f();
    }

    /** What ended in a stretch of time, in words. */
    String sumUp(long fromNanos, long untilNanos) {
        return variant.details().explanations().outages().stream()
                        .filter(outage ->
                                outage.fromNanos() < untilNanos && outage.untilNanos() > fromNanos)
                        .max(Comparator.comparingLong(
                                outage -> outage.untilNanos() - outage.fromNanos()))
                        .map(outage -> "outage of " + outage.load() + " from "
                                + TimeAxis.seconds(outage.fromNanos()) + " to "
                                + TimeAxis.seconds(outage.untilNanos()) + "; ")
                        .orElse("")
                + ended(fromNanos, untilNanos);
    }

    private String ended(long fromNanos, long untilNanos) {
        List<Track> ended = all.stream()
                .filter(track -> track.untilNanos() > fromNanos && track.untilNanos() <= untilNanos)
                .toList();
        if (ended.isEmpty()) {
            return "no operation ended";
        }
        long errors = ended.stream().filter(track -> !track.isOk()).count();
        long fastest = ended.stream().mapToLong(Track::latencyNanos).min().orElse(0);
        long slowest = ended.stream().mapToLong(Track::latencyNanos).max().orElse(0);
        return ended.size() + (ended.size() == 1 ? " operation, " : " operations, ")
                + (errors == 0 ? "all ok" : errors + " not ok") + ", "
                + SvgNumber.millis(fastest, 1) + " to " + SvgNumber.millis(slowest, 1) + " ms";
    }

    /** Those that are there before any is retired stand in the order of their numbers. */
    private void placeFirst(List<HistoryEvent[]> operations) {
        long firstRetired = operations.stream()
                .filter(pair -> pair[1].type() == HistoryEvent.Type.INFO)
                .mapToLong(pair -> pair[1].atNanos())
                .min()
                .orElse(Long.MAX_VALUE);
        operations.stream()
                .map(pair -> pair[0])
                .filter(begun -> begun.atNanos() < firstRetired)
                .map(HistoryEvent::process)
                .distinct()
                .sorted()
                .forEach(this::placeAtEnd);
    }

    private void placeAtEnd(long process) {
        columnByProcess.put(process, processesByColumn.size());
        processesByColumn.add(new ArrayList<>(List.of(process)));
        retiredAt.add(Long.MAX_VALUE);
    }

    /**
     * A process whose operation ended unknown is retired, as in Jepsen; who comes next takes its
     * column.
     */
    private int place(HistoryEvent[] operation) {
        long process = operation[0].process();
        if (!columnByProcess.containsKey(process)) {
            int column = freeColumn(operation[0].atNanos());
            if (column == processesByColumn.size()) {
                placeAtEnd(process);
            } else {
                columnByProcess.put(process, column);
                processesByColumn.get(column).add(process);
                retiredAt.set(column, Long.MAX_VALUE);
            }
        }
        if (operation[1].type() == HistoryEvent.Type.INFO) {
            retiredAt.set(columnByProcess.get(process), operation[1].atNanos());
        }
        return columnByProcess.get(process);
    }

    private int freeColumn(long atNanos) {
        for (int i = 0; i < retiredAt.size(); i++) {
            if (retiredAt.get(i) <= atNanos) {
                return i;
            }
        }
        return retiredAt.size();
    }
}
