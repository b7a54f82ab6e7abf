package io.biplane.testbed.result;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Which kinds of state change a run saw, and about how often: in all, and while a kind of fault was
 * active. Small enough to be kept of thousands of runs.
 *
 * @param kinds all that were seen, ascending
 * @param during for each of {@code kinds} its magnitude, by the verb of the fault; under
 *     {@link #WHOLE_RUN} that of the whole run. A magnitude is the number of binary digits of a
 *     count: 0 for never, 1 for once, 2 for two or three times, 3 for four to seven
 * @param sinceMillis for each of those the first whole millisecond since the run's zero by which
 *     the count had that magnitude
 */
public record ChangesSeen(
        List<String> kinds,
        Map<String, List<Integer>> during,
        Map<String, List<Integer>> sinceMillis) {
    /** Stands where a fault's verb does. */
    public static final String WHOLE_RUN = "";

    /** Of a run that saw nothing. */
    public static final ChangesSeen NONE =
            new ChangesSeen(List.of(), new TreeMap<>(), new TreeMap<>());

    /** Takes one combination. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Takes a kind of change that was seen during a kind of fault, or at all.
         *
         * @param fault its verb, or {@link #WHOLE_RUN}
         * @param magnitude at least 1
         */
        void accept(String fault, String kind, int magnitude);
    }

    /** Counts one kind of change. Not thread-safe. */
    public static final class Count {
        private long count;
        private long doubledAtNanos;

        /** One more, at an instant since the run's zero that is no earlier than the last. */
        public Count add(long atNanos) {
            if (Long.bitCount(++count) == 1) {
                doubledAtNanos = atNanos;
            }
            return this;
        }

        private int magnitude() {
            return Long.SIZE - Long.numberOfLeadingZeros(count);
        }

        private int sinceMillis() {
            return count == 0 ? 0 : Math.toIntExact(doubledAtNanos / 1_000_000 + 1);
        }
    }

    public ChangesSeen {
        // Read back from files and other machines, each would have texts of its own.
        kinds = kinds.stream().map(String::intern).toList();
        during = copy(during);
        sinceMillis = copy(sinceMillis);
    }

    private static Map<String, List<Integer>> copy(Map<String, List<Integer>> rows) {
        TreeMap<String, List<Integer>> copy = new TreeMap<>();
        rows.forEach((fault, row) -> copy.put(fault.intern(), List.copyOf(row)));
        return Collections.unmodifiableMap(copy);
    }

    /** From counts by fault and kind; those of the whole run are complete. */
    public static ChangesSeen of(Map<String, Map<String, Count>> counts) {
        List<String> kinds = List.copyOf(
                new TreeSet<>(counts.getOrDefault(WHOLE_RUN, new TreeMap<>()).keySet()));
        TreeMap<String, List<Integer>> during = new TreeMap<>();
        TreeMap<String, List<Integer>> since = new TreeMap<>();
        counts.forEach((fault, byKind) -> {
            List<Count> row = kinds.stream()
                    .map(kind -> byKind.getOrDefault(kind, new Count()))
                    .toList();
            during.put(fault, row.stream().map(Count::magnitude).toList());
            since.put(fault, row.stream().map(Count::sinceMillis).toList());
        });
        return new ChangesSeen(kinds, during, since);
    }

    /** By when a combination that was seen had its magnitude, since the run's zero. */
    public long sinceNanos(String fault, String kind) {
        return sinceMillis.get(fault).get(kinds.indexOf(kind)) * 1_000_000L;
    }

    /** Visits what was seen, by fault and kind. */
    public void forEach(Visitor visitor) {
        during.forEach((fault, magnitudes) -> {
            for (int i = 0; i < magnitudes.size(); i++) {
                if (magnitudes.get(i) > 0) {
                    visitor.accept(fault, kinds.get(i), magnitudes.get(i));
                }
            }
        });
    }

    /** What either saw, at the greater magnitude, and since when that one did. */
    public ChangesSeen or(ChangesSeen other) {
        TreeSet<String> all = new TreeSet<>(kinds);
        all.addAll(other.kinds);
        List<String> both = List.copyOf(all);
        TreeMap<String, List<Integer>> greater = new TreeMap<>();
        TreeMap<String, List<Integer>> since = new TreeMap<>();
        Function<String, List<Integer>> zeros =
                fault -> new ArrayList<>(Collections.nCopies(both.size(), 0));
        for (ChangesSeen one : List.of(this, other)) {
            one.forEach((fault, kind, magnitude) -> {
                int column = both.indexOf(kind);
                List<Integer> row = greater.computeIfAbsent(fault, zeros);
                if (magnitude > row.get(column)) {
                    row.set(column, magnitude);
                    since.computeIfAbsent(fault, zeros)
                            .set(column, one.sinceMillis.get(fault).get(one.kinds.indexOf(kind)));
                }
            });
        }
        return new ChangesSeen(both, greater, since);
    }
}
