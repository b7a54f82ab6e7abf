package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.BudgetKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.NodeSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.FaultBudget.Quiet;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts.Cost;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Binds what faults may do, and finds steps that could never have leave to begin. */
record BudgetBinder(Fields fields, long horizonNanos, ReadContext context) {
    /** Voters of system ranges where the nodes suffice. Source: num_replicas of their zones. */
    private static final int SYSTEM_VOTERS = 5;

    FaultBudget bind() {
        List<Quiet> quiet = quiet();
        boolean isSafetyOnly = fields.value(BudgetKeys.SAFETY_ONLY);
        if (isSafetyOnly && !quiet.isEmpty()) {
            report(
                    fields.position(BudgetKeys.QUIET),
                    "the cluster must have recovered by the end of a quiet window, and"
                            + " 'safety_only' does not check that",
                    "leave one of them out");
        }
        return new FaultBudget(
                fields.value(BudgetKeys.RECOVERABLE),
                fields.optional(BudgetKeys.MAX_UNAVAILABLE)
                        .map(OptionalInt::of)
                        .orElse(OptionalInt.empty()),
                isSafetyOnly,
                quiet);
    }

    private List<Quiet> quiet() {
        SourcePosition position = fields.position(BudgetKeys.QUIET);
        List<Quiet> windows = new ArrayList<>();
        long lastNanos = 0;
        for (List<Long> times : fields.optional(BudgetKeys.QUIET).orElse(List.of())) {
            if (times.size() != 2 || times.get(0) >= times.get(1)) {
                report(position, "a quiet window is a beginning and a later end", "[20s, 40s]");
            } else if (times.get(0) < lastNanos) {
                report(
                        position,
                        "the quiet window from " + DurationText.print(times.get(0))
                                + " begins before the one in front of it has ended",
                        "write them in their order, without overlap");
            } else if (times.get(1) > horizonNanos) {
                context.reportShortHorizon(
                        position,
                        "the quiet window ends at " + DurationText.print(times.get(1))
                                + ", after the horizon " + DurationText.print(horizonNanos),
                        times.get(1));
            } else {
                windows.add(new Quiet(times.get(0), times.get(1), position));
                lastNanos = times.get(1);
            }
        }
        return windows;
    }

    /**
     * The steps without the firings of repeated faults, restarts and hand-overs that are due in a
     * quiet window, and without steps that wait for or heal only those.
     */
    static List<TimelineStep> kept(List<TimelineStep> timeline, FaultBudget budget) {
        List<TimelineStep> kept = new ArrayList<>(timeline);
        boolean isShorter = kept.removeIf(step ->
                FaultBudget.isKeptOutOfQuiet(step) && !quietAt(step, budget).isEmpty());
        while (isShorter) {
            List<TimelineStep> before = List.copyOf(kept);
            isShorter = kept.removeIf(step -> Remedies.needs(step).stream()
                    .anyMatch(name -> before.stream().noneMatch(other -> other.isCalled(name))
                            && timeline.stream().anyMatch(other -> other.isCalled(name))));
        }
        return List.copyOf(kept);
    }

    private static List<Quiet> quietAt(TimelineStep step, FaultBudget budget) {
        return step.trigger() instanceof StepTrigger.At at
                ? budget.quietAt(at.atNanos()).stream().toList()
                : List.of();
    }

    /** Reports steps that could never begin, and notes those that certainly have to wait. */
    void check(List<TimelineStep> timeline, FaultBudget budget, List<ClusterSpec> clusters) {
        Set<String> groups = new TreeSet<>();
        kept(timeline, budget).forEach(step -> groups.add(step.group()));
        // Where members change, only the run knows how many there are.
        List<ClusterSpec> counted =
                timeline.stream().anyMatch(step -> step.verb().changesMembers())
                        ? List.of()
                        : clusters;
        for (TimelineStep step : timeline) {
            if (groups.add(step.group())) {
                context.note(
                        step.position(),
                        step.id().equals(step.group())
                                ? "it needs a step that is left out where it is quiet: it is left out too"
                                : "it is quiet whenever the step is due: it is left out");
            }
            if (step.verb().facts().fault()) {
                if (step.id().equals(step.group())) {
                    quietAt(step, budget).forEach(window -> checkQuiet(step, window));
                }
                counted.forEach(cluster -> checkNodes(step, budget, cluster, clusters.size() > 1));
            }
        }
    }

    /**
     * Notes quiet windows that may end before a node is back. Whether one is down only a run shows.
     *
     * @param startNanos the longest that a node takes to start
     */
    static void noteShortWindows(
            List<TimelineStep> timeline, FaultBudget budget, long startNanos, ReadContext context) {
        long wellNanos = 0;
        for (Quiet window : budget.quiet()) {
            long since = wellNanos;
            timeline.stream()
                    .filter(step -> startsAgainAt(step, since, window).stream()
                            .anyMatch(at -> at + startNanos > window.untilNanos()))
                    .findFirst()
                    .ifPresent(step -> context.note(
                            step.position(),
                            "a node takes up to " + DurationText.print(startNanos)
                                    + " to start (timings.start), and has to be well at "
                                    + DurationText.print(window.untilNanos())
                                    + ", when the quiet ends: make that window longer"));
            wellNanos = window.untilNanos();
        }
    }

    /** When the nodes of a step begin to start, if it takes them away between two windows. */
    private static OptionalLong startsAgainAt(TimelineStep step, long sinceNanos, Quiet next) {
        if (step.verb() instanceof ProcessVerb.Restart
                && step.trigger() instanceof StepTrigger.At at
                && at.atNanos() >= sinceNanos
                && at.atNanos() < next.untilNanos()) {
            return OptionalLong.of(at.atNanos());
        }
        boolean isDown = switch (step.verb().effect()) {
            case ENDS, DRAINS, DRAINS_AND_ENDS -> true;
            case NONE, PAUSES, RESUMES, BOOTS, REPLACES -> false;
        };
        if (isDown
                && step.trigger() instanceof StepTrigger.At at
                && at.atNanos() >= sinceNanos
                && at.atNanos() < next.fromNanos()) {
            long left = next.fromNanos() - at.atNanos();
            return OptionalLong.of(at.atNanos() + Math.min(left, step.forNanos().orElse(left)));
        }
        return OptionalLong.empty();
    }

    private void checkQuiet(TimelineStep step, Quiet window) {
        String quiet = "it is quiet from " + DurationText.print(window.fromNanos()) + " to "
                + DurationText.print(window.untilNanos());
        if (window.untilNanos() >= horizonNanos) {
            report(
                    step.position(),
                    "the step can never begin: " + quiet + ", the horizon",
                    window.fromNanos() > 0
                            ? "let it fire before " + DurationText.print(window.fromNanos())
                            : "let the window begin later than "
                                    + DurationText.print(
                                            ((StepTrigger.At) step.trigger()).atNanos()));
        } else {
            boolean isCutOff = window.untilNanos() + step.forNanos().orElse(0) > horizonNanos;
            context.note(
                    step.position(),
                    quiet + ": the step waits until then"
                            + (isCutOff ? ", and its 'for' ends after the horizon" : ""));
        }
    }

    private void checkNodes(
            TimelineStep step, FaultBudget budget, ClusterSpec cluster, boolean isOneOfSeveral) {
        List<NodeSpec> founders = cluster.founders();
        if (step.verb().cost() == Cost.LINKS
                && !((NetworkFault) step.verb()).isOnAllLinks()
                && founders.size() < cluster.nodes().size()) {
            return; // what a majority is depends on who has joined
        }
        int taken = takenAtLeast(step.verb(), founders, isOneOfSeveral ? cluster.name() + "." : "");
        int most = budget.unavailableMax().orElse(Integer.MAX_VALUE);
        if (taken > most) {
            report(
                    step.position(),
                    "the step can never begin: it takes " + taken + " nodes, and the budget allows "
                            + most + " at a time",
                    "max_unavailable: " + taken);
        }
        int voters = founders.size() >= SYSTEM_VOTERS
                ? Math.max(SYSTEM_VOTERS, cluster.storage().replicationFactor())
                : Math.min(founders.size(), cluster.storage().replicationFactor());
        int left = founders.size() - taken;
        if (budget.isRecoverable()
                && step.verb().cost() == Cost.NODES_FOR_GOOD
                && taken > 0
                && left < voters / 2 + 1) {
            report(
                    step.position(),
                    "the step can never begin: of " + founders.size() + " nodes " + left
                            + " would be left with their disks, and ranges with " + voters
                            + " replicas need " + (voters / 2 + 1),
                    "name fewer nodes, or leave 'recoverable' out");
        }
    }

    /** How many nodes of a whole cluster a verb certainly takes away at once. */
    private static int takenAtLeast(Verb verb, List<NodeSpec> nodes, String prefix) {
        List<Integer> sizes = verb.sides().stream()
                .map(side -> sizeAtLeast(side, nodes, prefix))
                .toList();
        if (verb.cost().takesNodes()) {
            return sizes.get(0);
        }
        if (verb.cost() != Cost.LINKS) {
            return 0;
        }
        int placed = sizes.stream().mapToInt(size -> size).sum();
        int largest = Collections.max(sizes);
        // Who is on no side reaches all.
        boolean isMajorityLeft = 2 * (largest + nodes.size() - placed) > nodes.size();
        return isMajorityLeft ? placed - largest : Math.min(placed, nodes.size());
    }

    /** Followers and drawn nodes are others than those named besides; a minority includes those. */
    private static int sizeAtLeast(List<Target> whole, List<NodeSpec> nodes, String prefix) {
        int size = (int) nodes.stream()
                .filter(node -> whole.stream().anyMatch(target -> node.isMeantBy(target, prefix)))
                .count();
        // A minority that names no cluster is one of each.
        List<Target> side = whole.stream()
                .filter(target -> prefix.isEmpty()
                        || target.isIn(prefix.substring(0, prefix.length() - 1))
                        || isOf(Target.GroupKind.ANY_MINORITY, target)
                                && ((Target.Group) target).cluster().isEmpty())
                .toList();
        boolean hasHolder = side.stream()
                .anyMatch(target -> target instanceof Target.OfRange range
                        && range.role() != Target.RangeRole.FOLLOWER);
        size = Math.max(size, hasHolder ? 1 : 0);
        size += (int) side.stream().distinct().filter(BudgetBinder::isAnother).count();
        boolean hasMinority =
                side.stream().anyMatch(target -> isOf(Target.GroupKind.ANY_MINORITY, target));
        return Math.min(Math.max(size, hasMinority ? (nodes.size() - 1) / 2 : 0), nodes.size());
    }

    private static boolean isAnother(Target target) {
        return isOf(Target.GroupKind.ANY_NODE, target)
                || target instanceof Target.OfRange range
                        && range.role() == Target.RangeRole.FOLLOWER;
    }

    private static boolean isOf(Target.GroupKind kind, Target target) {
        return target instanceof Target.Group group && group.kind() == kind;
    }

    private void report(SourcePosition position, String message, String remedy) {
        context.mistake(position, message, remedy);
    }
}
