package io.biplane.runner.swarm;

import io.biplane.testbed.measure.Samples.Window;
import io.biplane.testbed.measure.Silences.Silence;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.verdict.Phases;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A histogram of one phase over a swarm: of each run that had the phase, the longest outage in it.
 *
 * <p>An outage counts in every phase it reaches into, with the part that lies there; so what is
 * left of one after the last fault is the time to recover. Where faults overlap it counts for each:
 * a phase says when, not why.
 *
 * @param phase {@code before the first fault}, {@code during kill}
 * @param runs in each bin; the bins end at {@link #BIN_SECONDS}, excluded, and the last has no end
 * @param longest the run with the longest of all; of several, the first
 */
public record PhaseOutages(String phase, List<Integer> runs, SwarmRun longest) {
    /** Where the bins end. Our choice: from where an outage begins, doubling as timeouts do. */
    public static final List<Integer> BIN_SECONDS = List.of(1, 2, 4, 8, 16);

    private static final String BEFORE = "before the first fault";
    private static final String DURING = "during ";
    private static final String BETWEEN = "between faults";
    private static final String AFTER = "after the last fault";
    private static final List<String> ORDER = List.of(BEFORE, DURING, BETWEEN, AFTER);

    public PhaseOutages {
        runs = List.copyOf(runs);
    }

    /** The length of the {@link #longest} run's outage. */
    public long longestNanos() {
        return longest.reach().outages().get(phase);
    }

    /** One for each phase that some run had, in order of time; faults by name. */
    public static List<PhaseOutages> of(List<SwarmRun> runs) {
        return runs.stream()
                .flatMap(run -> run.reach().outages().keySet().stream())
                .distinct()
                .sorted(Comparator.comparingInt(PhaseOutages::rank).thenComparing(phase -> phase))
                .map(phase -> of(phase, runs))
                .toList();
    }

    private static int rank(String phase) {
        return ORDER.indexOf(phase.startsWith(DURING) ? DURING : phase);
    }

    private static PhaseOutages of(String phase, List<SwarmRun> all) {
        List<SwarmRun> runs = all.stream()
                .filter(run -> run.reach().outages().containsKey(phase))
                .toList();
        List<Integer> counts = new ArrayList<>(Collections.nCopies(BIN_SECONDS.size() + 1, 0));
        for (SwarmRun run : runs) {
            long seconds = run.reach().outages().get(phase) / 1_000_000_000L;
            int bin = (int) BIN_SECONDS.stream().filter(end -> end <= seconds).count();
            counts.set(bin, counts.get(bin) + 1);
        }
        return new PhaseOutages(
                phase,
                counts,
                Collections.max(
                        runs, Comparator.comparing(run -> run.reach().outages().get(phase))));
    }

    /** Of one run that ended at an instant: nanoseconds by phase, 0 where there was no outage. */
    static Map<String, Long> longest(
            List<FaultWindow> faults, List<Silence> outages, long endNanos) {
        Map<String, Long> longest = new TreeMap<>();
        long first = faults.stream().mapToLong(FaultWindow::fromNanos).min().orElse(endNanos);
        long last = faults.stream()
                .mapToLong(fault -> fault.endNanos(endNanos))
                .max()
                .orElse(endNanos);
        add(longest, BEFORE, new Window(0, first), outages);
        for (FaultWindow fault : faults) {
            Window during = new Window(fault.fromNanos(), fault.endNanos(endNanos));
            add(longest, DURING + fault.action().verb(), during, outages);
        }
        Phases.calms(faults, endNanos).stream()
                .filter(calm -> calm.fromNanos() >= first)
                .forEach(calm -> add(longest, BETWEEN, calm, outages));
        add(longest, AFTER, new Window(last, endNanos), outages);
        return longest;
    }

    private static void add(
            Map<String, Long> longest, String phase, Window window, List<Silence> outages) {
        if (window.fromNanos() < window.untilNanos()) {
            long nanos = outages.stream()
                    .mapToLong(outage -> outage.nanosIn(window))
                    .max()
                    .orElse(0);
            longest.merge(phase, nanos, Math::max);
        }
    }
}
