package io.biplane.testbed.verdict;

import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Cuts a run into the stretches a reader thinks in: before, during each step, after it. */
public final class Phases {
    /** Of a run without steps, which has nothing that its phases come before. */
    private static final String AFTER_WARM_UP = "after the warm-up";

    private static final String ALL = "the whole run";

    private Phases() {}

    /**
     * The phases of a run.
     *
     * @param span from the end of the warm-up, which is a phase of its own, to the end of the run
     */
    public static List<Phase> of(
            List<FaultWindow> faults, List<Samples> loads, Samples.Window span) {
        List<Phase> phases = new ArrayList<>();
        long endNanos = span.untilNanos();
        long first = faults.stream().mapToLong(FaultWindow::fromNanos).min().orElse(endNanos);
        long reached = Math.min(span.fromNanos(), first);
        add(phases, Phase.WARM_UP, "", 0, reached, loads);
        String quiet = first < endNanos ? Phase.BEFORE : reached > 0 ? AFTER_WARM_UP : ALL;
        String last = "";
        for (FaultWindow fault : inOrder(faults)) {
            if (fault.fromNanos() >= endNanos) {
                break;
            }
            add(phases, quiet, last, reached, fault.fromNanos(), loads);
            long until = fault.lasting()
                    ? Math.min(endNanos, fault.untilNanos().orElse(endNanos))
                    : fault.fromNanos();
            if (fault.lasting()) {
                add(
                        phases,
                        "during " + fault.label(),
                        fault.step(),
                        fault.fromNanos(),
                        until,
                        loads);
            }
            if (until >= reached) {
                quiet = "after " + fault.label();
                last = fault.step();
            }
            reached = Math.max(reached, until);
        }
        add(phases, quiet, last, reached, endNanos, loads);
        return phases;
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
     * as a kill for good, hangs because of that one.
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

    private static void add(
            List<Phase> phases,
            String name,
            String step,
            long from,
            long until,
            List<Samples> loads) {
        if (from >= until) {
            return;
        }
        List<OperationTotal> totals = new ArrayList<>();
        for (Samples samples : loads) {
            for (String operation : samples.operations()) {
                totals.add(samples.total(operation, new Samples.Window(from, until)));
            }
        }
        phases.add(new Phase(unique(name, phases), step, from, until, totals));
    }

    /** The same may happen again; readers tell phases apart by their names. */
    private static String unique(String name, List<Phase> phases) {
        Set<String> taken =
                phases.stream().map(Phase::name).collect(Collectors.toCollection(TreeSet::new));
        String unique = name;
        for (int number = 2; taken.contains(unique); number++) {
            unique = name + " (" + number + ")";
        }
        return unique;
    }
}
