package io.biplane.runner.swarm;

import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.api.VariantResult.AfterFaults;
import io.biplane.runner.expect.UnmetOverrides;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.ChangesSeen;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.OperationTotal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far a run got: a run in which nothing happened holds every promise. Operations, state changes
 * and points count from its zero on, or from the mark of {@code from}.
 *
 * @param faults how often each kind of fault took effect, by verb, over all variants; of those that
 *     are {@link TriedFaults tried}
 * @param acknowledged operations that ended ok, of the variant that had fewest
 * @param recovery what clients had after the last fault, of the variant that had least
 * @param unserved what a load did not get then, in words; empty unless one was not served
 * @param changes kinds of state change that any variant saw, and during which faults
 * @param byVariant what single variants saw otherwise
 * @param buggified how often each active point of {@code buggify} has fired, over all variants
 * @param outages the longest of each phase that the run had, in nanoseconds ({@link PhaseOutages})
 * @param fired of each step that the run had, by the id that the file gives it and its variant,
 *     what became of it; with {@code safety_only} of those that try the cluster
 * @param untaken items of {@code decisions} that no draw took, each with its variant
 */
public record Reach(
        Map<String, Integer> faults,
        long acknowledged,
        Recovery recovery,
        String unserved,
        ChangesSeen changes,
        ByVariant byVariant,
        Map<String, Long> buggified,
        Map<String, Long> outages,
        Map<String, Firing> fired,
        List<String> untaken) {
    /** A run of which nothing is known. */
    public static final Reach NONE = new Reach(
            new TreeMap<>(),
            0,
            Recovery.NO_CALM,
            "",
            ChangesSeen.NONE,
            ByVariant.NONE,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            List.of());

    /** What clients had after the last fault was over. The least comes first. */
    public enum Recovery {
        /**
         * A load had operations due and none acknowledged, or none of one kind, or some unanswered
         * long after, or errors to its end, or it ends amid an outage.
         */
        NOT_SERVED,
        /** The last fault lasted to the end, or no operation was due after it. */
        NO_CALM,
        /** Every load was served again. */
        SERVED
    }

    /** What became of a step. The least comes first. */
    public enum Firing {
        NEVER,
        /** It is there to try the cluster, and has left it as it was. */
        WITHOUT_EFFECT,
        DONE;

        Firing or(Firing other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /**
     * Kinds of state change, by the label of each variant that has any.
     *
     * @param unseen those of the run that it did not see
     * @param beforeMark those that it saw before the mark
     */
    public record ByVariant(
            Map<String, List<String>> unseen, Map<String, List<String>> beforeMark) {
        static final ByVariant NONE = new ByVariant(new TreeMap<>(), new TreeMap<>());

        public ByVariant {
            unseen = Collections.unmodifiableMap(new TreeMap<>(unseen));
            beforeMark = Collections.unmodifiableMap(new TreeMap<>(beforeMark));
        }
    }

    public Reach {
        faults = Collections.unmodifiableMap(new TreeMap<>(faults));
        buggified = Collections.unmodifiableMap(new TreeMap<>(buggified));
        outages = Collections.unmodifiableMap(new TreeMap<>(outages));
        fired = Collections.unmodifiableMap(new TreeMap<>(fired));
        untaken = List.copyOf(untaken);
    }

    /** Whether the variant of that label saw a kind of state change. */
    boolean hasSeen(String variant, String kind) {
        return changes.kinds().contains(kind)
                && !byVariant.unseen().getOrDefault(variant, List.of()).contains(kind);
    }

    /** The same before the mark. */
    boolean hadSeen(String variant, String kind) {
        return byVariant.beforeMark().getOrDefault(variant, List.of()).contains(kind);
    }

    /** The faults that took effect, and the points that fired. */
    Set<String> traits() {
        Set<String> traits = new TreeSet<>(faults.keySet());
        buggified.keySet().stream().filter(point -> buggified.get(point) > 0).forEach(traits::add);
        return traits;
    }

    /** Of a run, as far as it came. */
    static Reach of(RunResult result) {
        TreeMap<String, Integer> faults = new TreeMap<>();
        Set<String> disturbing = result.header().scenarios().stream()
                .flatMap(scenario -> scenario.timeline().stream())
                .filter(TimelineStep::disturbs)
                .map(TimelineStep::id)
                .collect(Collectors.toCollection(TreeSet::new));
        long searchNanos = TriedFaults.beginsAtNanos(result.header().first());
        result.variants().stream()
                .flatMap(Reach::effective)
                .filter(step -> step.fromNanos() >= searchNanos)
                .filter(step -> step.action().isFault() || disturbing.contains(step.step()))
                .forEach(fault -> faults.merge(fault.action().verb(), 1, Integer::sum));
        TreeMap<String, Long> outages = new TreeMap<>();
        for (VariantResult variant : result.variants()) {
            outages(scenarioOf(variant, result), variant)
                    .forEach((phase, nanos) -> outages.merge(phase, nanos, Math::max));
        }
        Recovery recovery = result.variants().stream()
                .map(Reach::recovery)
                .min(Recovery::compareTo)
                .orElse(Recovery.NO_CALM);
        // Who was served all along has not recovered from anything.
        boolean isUntried = faults.isEmpty() && !disturbing.isEmpty();
        ChangesSeen changes = result.variants().stream()
                .map(variant -> variant.course().changes())
                .reduce(ChangesSeen.NONE, ChangesSeen::or);
        return new Reach(
                faults,
                result.variants().stream()
                        .mapToLong(variant -> ok(variant.traffic().operations())
                                - variant.course().past().acknowledged())
                        .min()
                        .orElse(0),
                isUntried && recovery == Recovery.SERVED ? Recovery.NO_CALM : recovery,
                result.variants().stream()
                        .flatMap(variant -> unserved(variant).stream())
                        .findFirst()
                        .orElse(""),
                changes,
                new ByVariant(unseen(result, changes), beforeMark(result)),
                buggified(result),
                outages,
                fired(result),
                untaken(result));
    }

    private static Map<String, Long> buggified(RunResult result) {
        TreeMap<String, Long> counts = new TreeMap<>();
        for (VariantResult variant : result.variants()) {
            VariantResult.Course course = variant.course();
            course.buggified().forEach((point, fired) -> counts.merge(point, fired, Long::sum));
            course.past()
                    .buggified()
                    .forEach((point, fired) -> counts.merge(point, -fired, Long::sum));
        }
        return counts;
    }

    private static Map<String, List<String>> beforeMark(RunResult result) {
        TreeMap<String, List<String>> kinds = new TreeMap<>();
        result.variants()
                .forEach(variant -> kinds.put(
                        variant.variant().label(), variant.course().past().kinds()));
        kinds.values().removeIf(List::isEmpty);
        return kinds;
    }

    private static List<String> untaken(RunResult result) {
        List<String> untaken = new ArrayList<>();
        for (VariantResult variant : result.variants()) {
            String label = variant.variant().label();
            UnmetOverrides.toldBy(
                            variant.findings().notes(),
                            scenarioOf(variant, result).environment().overrides())
                    .forEach(item -> untaken.add(item + (label.isEmpty() ? "" : " with " + label)));
        }
        return untaken;
    }

    private static Scenario scenarioOf(VariantResult variant, RunResult result) {
        return result.header().scenarios().stream()
                .filter(scenario -> scenario.variant().equals(variant.variant()))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, Long> outages(Scenario scenario, VariantResult variant) {
        Disturbances disturbances = new Disturbances(scenario, variant.course().faults());
        return PhaseOutages.longest(
                effective(variant)
                        .filter(step -> step.lasting() || disturbances.has(step))
                        .map(disturbances::whole)
                        .toList(),
                variant.traffic().outages(),
                variant.trace().endedAtNanos());
    }

    private static Map<String, Firing> fired(RunResult result) {
        Map<String, Firing> fired = new TreeMap<>();
        for (VariantResult variant : result.variants()) {
            Set<String> begun = ids(variant.course().faults().stream());
            Set<String> effective = ids(effective(variant));
            Scenario scenario = scenarioOf(variant, result);
            addFired(fired, scenario, scenario.timeline().stream(), step -> {
                if (!begun.contains(step.id())) {
                    return Firing.NEVER;
                }
                // A heal has nothing to do where a seed has left its fault out.
                boolean isIdle = step.disturbs() && !effective.contains(step.id());
                return isIdle ? Firing.WITHOUT_EFFECT : Firing.DONE;
            });
        }
        return fired;
    }

    private static Set<String> ids(Stream<FaultWindow> windows) {
        return windows.map(FaultWindow::step).collect(Collectors.toCollection(TreeSet::new));
    }

    static void addFired(
            Map<String, Firing> fired,
            Scenario scenario,
            Stream<TimelineStep> steps,
            Function<TimelineStep, Firing> firing) {
        String label = scenario.variant().label();
        String with = label.isEmpty() ? "" : " with " + label;
        steps.filter(step -> step.disturbs() || !scenario.budget().isSafetyOnly())
                .forEach(step -> fired.merge(step.group() + with, firing.apply(step), Firing::or));
    }

    private static Map<String, List<String>> unseen(RunResult result, ChangesSeen byAny) {
        TreeMap<String, List<String>> unseen = new TreeMap<>();
        for (VariantResult variant : result.variants()) {
            List<String> own = variant.course().changes().kinds();
            List<String> others =
                    byAny.kinds().stream().filter(kind -> !own.contains(kind)).toList();
            if (!others.isEmpty()) {
                unseen.put(variant.variant().label(), others);
            }
        }
        return unseen;
    }

    private static Stream<FaultWindow> effective(VariantResult variant) {
        return variant.findings().effective(variant.course().faults()).stream();
    }

    static long ok(List<OperationTotal> totals) {
        return totals.stream().mapToLong(OperationTotal::ok).sum();
    }

    private static Recovery recovery(VariantResult variant) {
        if (unserved(variant).isPresent()) {
            return Recovery.NOT_SERVED;
        }
        return variant.traffic().afterFaults().stream().anyMatch(AfterFaults::isAsked)
                ? Recovery.SERVED
                : Recovery.NO_CALM;
    }

    private static Optional<String> unserved(VariantResult variant) {
        String label = variant.variant().label();
        return variant.traffic().afterFaults().stream()
                .flatMap(load -> load.unserved().stream())
                .findFirst()
                .map(what -> label.isEmpty() ? what : what + " with " + label);
    }
}
