package io.biplane.testbed.verdict;

import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.RegionTotal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Cuts a run into the stretches a reader thinks in: before, during each step, after it. */
public final class Phases {
    /** Of a run without steps, which has nothing that its phases come before. */
    private static final String AFTER_WARM_UP = "after the warm-up";

    private static final String ALL = "the whole run";

    /** What has waited so long does not just happen to be under way. Our choice. */
    public static final long HANGS_NANOS = 100_000_000L;

    private final List<Phase> phases = new ArrayList<>();

    /** How many phases have had each name. */
    private final Map<String, Integer> named = new TreeMap<>();

    /** Of each load and operation. */
    private final List<Function<Samples.Window, OperationTotal>> totals;

    private final List<Function<Samples.Window, RegionTotal>> regions = new ArrayList<>();

    private Phases(List<Samples> loads) {
        for (Samples load : loads) {
            for (String region : load.regions()) {
                Stream.concat(Stream.of(""), load.operations().stream())
                        .map(operation -> load.totals(region, operation))
                        .forEach(totals -> regions.add(
                                totals.andThen(total -> new RegionTotal(region, total))));
            }
        }
        totals = loads.stream()
                .flatMap(samples -> samples.operations().stream().map(samples::totals))
                .toList();
    }

    /**
     * The phases of a run.
     *
     * @param span from the end of the warm-up, which is a phase of its own, to the end of the run
     */
    public static List<Phase> of(
            List<FaultWindow> faults, List<Samples> loads, Samples.Window span) {
        Phases all = new Phases(loads);
        long endNanos = span.untilNanos();
        long first = faults.stream().mapToLong(FaultWindow::fromNanos).min().orElse(endNanos);
        long reached = Math.min(span.fromNanos(), first);
        all.add(Phase.WARM_UP, "", 0, reached);
        String quiet = first < endNanos ? Phase.BEFORE : reached > 0 ? AFTER_WARM_UP : ALL;
        String last = "";
        long healed = 0;
        for (FaultWindow fault : inOrder(faults)) {
            if (fault.fromNanos() >= endNanos) {
                break;
            }
            all.add(quiet, last, reached, fault.fromNanos());
            // A statement that is sent amid a fault waits for that one, whose recovery it is.
            boolean takesTime = fault.lasting() || fault.takesTime() && fault.fromNanos() >= healed;
            long until = takesTime
                    ? Math.min(endNanos, fault.untilNanos().orElse(endNanos))
                    : fault.fromNanos();
            if (takesTime) {
                all.add("during " + fault.label(), fault.step(), fault.fromNanos(), until);
            }
            if (until >= reached) {
                quiet = "after " + fault.label();
                last = fault.step();
            }
            reached = Math.max(reached, until);
            healed = fault.lasting() ? Math.max(healed, until) : healed;
        }
        all.add(quiet, last, reached, endNanos);
        return all.phases;
    }

    /** The stretches in which nothing was going on and that ended because a step fired. */
    public static List<Samples.Window> calms(List<FaultWindow> faults, long endNanos) {
        List<Samples.Window> calms = new ArrayList<>();
        long reached = 0;
        for (FaultWindow fault : inOrder(faults)) {
            if (fault.fromNanos() > reached) {
                calms.add(new Samples.Window(reached, fault.fromNanos()));
            }
            reached = Math.max(reached, fault.endNanos(endNanos));
        }
        return calms;
    }

    /**
     * Of the calms, those whose operations a step can catch under way. A mark catches none, nor
     * does a step at the run's end; and what hangs just behind a fault that is over at once, such
     * as a kill for good, hangs because of that one. So does what has waited for a while just
     * behind the end of a step that lasted.
     */
    public static List<Samples.Window> caught(List<FaultWindow> faults, long endNanos) {
        List<FaultWindow> acts = faults.stream()
                .filter(step -> !step.isMark() && step.fromNanos() < endNanos)
                .toList();
        List<Samples.Window> caught = new ArrayList<>();
        for (Samples.Window calm : calms(acts, endNanos)) {
            long from = acts.stream()
                    .filter(step -> step.action().isFault() && !step.lasting())
                    .filter(step -> step.fromNanos() < calm.untilNanos())
                    .mapToLong(step -> step.fromNanos() + Silences.OUTAGE_NANOS_MIN)
                    .reduce(calm.fromNanos(), Math::max);
            long recovered = acts.stream()
                    .filter(step -> step.lasting() && step.endNanos(endNanos) <= calm.fromNanos())
                    .mapToLong(step -> step.endNanos(endNanos) + Silences.OUTAGE_NANOS_MIN)
                    .reduce(from, Math::max);
            from = Math.max(from, Math.min(recovered, calm.untilNanos() - HANGS_NANOS));
            if (from < calm.untilNanos()) {
                caught.add(new Samples.Window(from, calm.untilNanos()));
            }
        }
        return caught;
    }

    private static List<FaultWindow> inOrder(List<FaultWindow> faults) {
        return faults.stream()
                .sorted(Comparator.comparingLong(FaultWindow::fromNanos))
                .toList();
    }

    private void add(String name, String step, long from, long until) {
        if (from >= until) {
            return;
        }
        // The same may happen again; readers tell phases apart by their names.
        int number = named.merge(name, 1, Integer::sum);
        Samples.Window window = new Samples.Window(from, until);
        phases.add(new Phase(
                number == 1 ? name : name + " (" + number + ")",
                step,
                from,
                until,
                totals.stream().map(total -> total.apply(window)).toList(),
                regions.stream().map(total -> total.apply(window)).toList()));
    }
}
