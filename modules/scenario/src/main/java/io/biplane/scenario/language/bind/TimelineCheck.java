package io.biplane.scenario.language.bind;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Refusal;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingText;
import io.biplane.settings.registry.SettingsRegistry;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what cannot happen in a timeline, whatever the run: times, cycles, sides, versions. Node
 * states: {@link NodeWalk}.
 */
final class TimelineCheck {
    private static final Pattern OF_VIRTUAL_CLUSTER = Pattern.compile("virtual-clusters/([^/]+).*");

    private final List<TimelineStep> steps;
    private final long horizonNanos;
    private final StepTimes times;
    private final ReadContext context;

    /** A check of the steps that could be bound. */
    TimelineCheck(
            List<TimelineStep> steps, long horizonNanos, boolean hasQuiet, ReadContext context) {
        this.steps = steps;
        this.horizonNanos = horizonNanos;
        this.times = new StepTimes(steps, horizonNanos, hasQuiet);
        this.context = context;
    }

    /** What is wrong whatever other steps and the cluster may be. */
    void checkEach() {
        // Of a repeated step only the firing that ends last: a horizon for that one has all.
        Map<String, TimelineStep> beyond = new LinkedHashMap<>();
        steps.stream()
                .filter(step -> times.firesAt(step) >= horizonNanos
                        || step.trigger() instanceof StepTrigger.At
                                && endOf(step) > horizonNanos
                                && !isHealed(step))
                .forEach(step -> beyond.merge(
                        step.group(),
                        step,
                        BinaryOperator.maxBy(Comparator.comparingLong(this::endOf))));
        beyond.values().forEach(this::reportBeyondHorizon);
        steps.forEach(this::checkCycle);
        steps.forEach(this::checkSides);
        steps.forEach(this::checkHeal);
        steps.forEach(this::checkRefusal);
    }

    /**
     * What only a timeline without gaps can show: versions, and targets that are never there.
     *
     * @param beside other steps of the run, which may bring binaries
     */
    void checkWhole(Clusters clusters, List<TimelineStep> beside) {
        for (TimelineStep step : steps) {
            checkLive(step, clusters);
            checkActor(step, clusters);
        }
        List<TimelineStep> all = Stream.concat(steps.stream(), beside.stream()).toList();
        steps.forEach(step -> checkVersion(step, clusters, all));
        List<ClusterSpec> specs = clusters.bound();
        for (TimelineStep step : steps) {
            if (step.trigger() instanceof StepTrigger.When when && !specs.isEmpty()) {
                checkCondition(when.condition(), specs, all);
            }
        }
    }

    /** What no run of the file can come to. Not a mistake: a test may add steps of its own. */
    private void checkCondition(
            Condition condition, List<ClusterSpec> specs, List<TimelineStep> all) {
        Optional<ClusterVersion> wanted = condition instanceof Condition.Finalized finalized
                ? finalized.version()
                : condition instanceof Condition.AllBinaries binaries
                        ? Optional.of(binaries.version())
                        : Optional.empty();
        ClusterVersion highest = highest(specs, all);
        if (wanted.isPresent() && !highest.isAtLeast(wanted.get())) {
            note(
                    condition.position(),
                    condition + " never holds: the newest binary in this scenario is " + highest,
                    "add a step with 'upgrade_binary'");
        }
        if (wanted.filter(lowest(condition, specs)::isAtLeast).isPresent()) {
            note(
                    condition.position(),
                    condition + " holds when the run begins, so the step does not wait for that",
                    "name the version that a step brings");
        }
        boolean isNoneBehind = specs.stream()
                .flatMap(spec -> Stream.concat(
                        Stream.of(spec.version()),
                        spec.virtualClusters().stream().map(VirtualClusterSpec::version)))
                .allMatch(highest::equals);
        if (condition instanceof Condition.Finalized && wanted.isEmpty() && isNoneBehind) {
            note(
                    condition.position(),
                    condition + " never holds: all begins with the newest version, " + highest,
                    "begin with an older one, and add a step with 'upgrade_binary'");
        }
        if (condition instanceof Condition.Node node && node.state() == Condition.NodeState.DEAD) {
            checkDead(node, specs, all);
        }
    }

    /** The oldest version that a condition may look at when the run begins. */
    private static ClusterVersion lowest(Condition condition, List<ClusterSpec> specs) {
        Stream<ClusterVersion> inside = specs.stream()
                .filter(spec -> spec.virtualized() && condition instanceof Condition.Finalized)
                .flatMap(spec -> spec.virtualClusters().stream())
                .map(VirtualClusterSpec::version);
        return Stream.concat(specs.stream().map(ClusterSpec::version), inside)
                .min(ClusterVersion::compareTo)
                .orElseThrow();
    }

    private void checkDead(Condition.Node dead, List<ClusterSpec> specs, List<TimelineStep> all) {
        String setting = SettingNames.STORE_DEAD;
        boolean isSet = specs.stream()
                        .flatMap(spec -> spec.settings().stream())
                        .anyMatch(one -> one.name().equals(setting))
                || all.stream()
                        .map(TimelineStep::verb)
                        .anyMatch(verb -> verb instanceof AdminVerb admin && admin.maySet(setting));
        long soonestNanos = isSet
                ? SettingDefinition.STORE_DEAD_NANOS_MIN
                : SettingText.durationNanos(
                        SettingsRegistry.instance().find(setting).orElseThrow().defaultValue());
        // Silence is measured by clocks.
        boolean areClocksTrue =
                all.stream().noneMatch(step -> step.verb() instanceof MachineFault.OfClock);
        if (areClocksTrue && horizonNanos <= soonestNanos) {
            note(
                    dead.position(),
                    dead + " does not hold before the horizon " + DurationText.print(horizonNanos)
                            + ": that takes " + setting + ", " + DurationText.print(soonestNanos)
                            + (isSet ? " at least" : " by default"),
                    "wait for suspect(…) or down(…), or give a later horizon");
        }
    }

    private static ClusterVersion highest(List<ClusterSpec> clusters, List<TimelineStep> steps) {
        return Stream.concat(
                        clusters.stream().map(ClusterSpec::version),
                        steps.stream().flatMap(step -> binary(step.verb()).stream()))
                .max(ClusterVersion::compareTo)
                .orElseThrow();
    }

    /** A step that names no cluster is wrong only if it is in each that it may meet. */
    private void checkVersion(TimelineStep step, Clusters clusters, List<TimelineStep> all) {
        if (!step.verb().has(VerbFacts.Trait.SETS_VERSION)
                || step.verb().refusal().isPresent()) {
            return;
        }
        Function<ClusterNames, Optional<Mistake>> mistake = names -> clusters.spec(names)
                .flatMap(spec -> mistakeOfVersion(
                        step,
                        spec,
                        all.stream()
                                .filter(other ->
                                        clusters.mayBeTouchedBy(other.verb()).contains(names))
                                .toList()));
        List<ClusterNames> named = clusters.names().stream()
                .filter(names -> !clusters.areSeveral() || isAbout(step.verb(), names.cluster()))
                .toList();
        Consumer<Mistake> tell = one -> report(step.position(), one.message(), one.remedy());
        named.forEach(names -> mistake.apply(names).ifPresent(tell));
        if (named.isEmpty()) {
            List<Optional<Mistake>> each =
                    clusters.mayBeTouchedBy(step.verb()).stream().map(mistake).toList();
            if (!each.isEmpty() && each.stream().allMatch(Optional::isPresent)) {
                each.get(0).ifPresent(tell);
            }
        }
    }

    private record Mistake(String message, String remedy) {}

    /** Whether a {@code heal} of a fixed time ends it; one without a step starts no node. */
    private boolean isHealed(TimelineStep fault) {

        return steps.stream()
                .anyMatch(step -> Remedies.heals(step.verb(), fault)
                        && step.trigger() instanceof StepTrigger.At at
                        && at.atNanos() > times.firesAt(fault)
                        && at.atNanos() < horizonNanos);
    }

    private long endOf(TimelineStep step) {
        return times.firesAt(step) + step.forNanos().orElse(0);
    }

    private void reportBeyondHorizon(TimelineStep step) {
        long atNanos = times.firesAt(step);
        long endNanos = endOf(step);
        boolean isFixed = step.trigger() instanceof StepTrigger.At;
        String horizon = "the horizon " + DurationText.print(horizonNanos);
        String message = atNanos >= horizonNanos
                ? "the step fires at " + DurationText.print(atNanos) + (isFixed ? "" : " or later")
                        + ", not before " + horizon
                : horizon + " is too short: the fault lasts until " + DurationText.print(endNanos);
        Optional<TimelineStep> endless =
                atNanos >= horizonNanos ? times.endlessBefore(step) : Optional.empty();
        if (endless.isPresent()) {
            report(
                    step.position(),
                    message,
                    "'" + endless.get().id() + "' lasts until the horizon; give it a 'for'");
        } else {
            context.reportShortHorizon(step.position(), message, endNanos + StepTimes.SPARE_NANOS);
        }
    }

    private void checkCycle(TimelineStep step) {
        Set<String> seen = new LinkedHashSet<>();
        Optional<TimelineStep> current = Optional.of(step);
        while (current.isPresent() && current.get().trigger() instanceof StepTrigger.After after) {
            if (!seen.add(current.get().id())) {
                if (current.get() == step) {
                    report(
                            step.position(),
                            "the step can never fire: it waits for itself by way of "
                                    + String.join(", ", seen),
                            "give one of them a time ('at')");
                }
                return;
            }
            current = byId(after.stepId());
        }
    }

    private Optional<TimelineStep> byId(String id) {
        return steps.stream().filter(step -> step.isCalled(id)).findFirst();
    }

    private void checkSides(TimelineStep step) {
        List<List<Target>> sides = step.verb().sides();
        if (sides.size() < 2 || step.verb() instanceof NetworkFault links && links.isOnAllLinks()) {
            return;
        }
        if (sides.size() == 2
                && isAll(Target.GroupKind.ALL_NODES, sides.get(0))
                && isAll(Target.GroupKind.OTHERS, sides.get(1))) {
            note(
                    step.position(),
                    "'" + step.verb().name()
                            + "' does nothing: beside all nodes there are no others",
                    "for all links between nodes write 'slow_network: { from: all_nodes, loss: 100% }'");
        }
        Set<String> seen = new LinkedHashSet<>();
        for (List<Target> side : sides) {
            Set<String> own = new LinkedHashSet<>();
            for (Target target : side) {
                if (!own.add(target.toString())) {
                    report(
                            target.position(),
                            "'" + target + "' is named twice on one side",
                            "name it once");
                } else if (!seen.add(target.toString())) {
                    report(
                            target.position(),
                            "'" + target + "' stands on both sides",
                            "a node cannot be cut off from itself");
                }
            }
        }
    }

    /** Whether a side is that group alone, of all clusters. */
    private static boolean isAll(Target.GroupKind kind, List<Target> side) {
        return kind.isAllOf(side) && ((Target.Group) side.get(0)).cluster().isEmpty();
    }

    private void checkRefusal(TimelineStep step) {
        Verb verb = step.verb();
        if (verb.facts().course() != VerbFacts.Course.STATEMENT
                && !(verb instanceof StreamVerb)
                && verb.refusal().orElse(null) instanceof Refusal.BySqlState state) {
            report(
                    step.position(),
                    (verb instanceof ProcessVerb
                                    ? "a node that refuses to start"
                                    : "a refused " + verb.name())
                            + " has no SQLSTATE, such as " + state.sqlState(),
                    "write a part of its message");
        }
        if (verb instanceof AdminVerb.Decommission leave
                && leave.checks() == AdminVerb.Decommission.Checks.SKIP
                && leave.refusal().isPresent()) {
            report(
                    step.position(),
                    "a decommission without checks is never refused",
                    "leave out 'checks' or 'expect_error'");
        }
    }

    private void checkHeal(TimelineStep step) {
        if (!(step.verb() instanceof Remedy.Heal heal) || heal.stepId().isEmpty()) {
            return;
        }
        String name = heal.stepId().get();
        for (TimelineStep healed : steps) {
            if (!healed.isCalled(name)) {
                continue;
            }
            if (!healed.verb().facts().takesFor()) {
                report(
                        step.position(),
                        "'" + healed.verb().name() + "' of step '" + name
                                + "' leaves nothing to heal",
                        "verbs that last: " + String.join(", ", VerbKeys.wordsWithFor()));
            } else if (healed.trigger() instanceof StepTrigger.At fault
                    && step.trigger() instanceof StepTrigger.At end
                    && end.atNanos() <= fault.atNanos()) {
                report(
                        step.position(),
                        "the fault '" + healed.id() + "' is healed at "
                                + DurationText.print(end.atNanos()) + ", before it begins at "
                                + DurationText.print(fault.atNanos()),
                        "heal it later");
            }
            return;
        }
    }

    /** It reads like "when it is back", and fires before the node has gone. */
    private void checkLive(TimelineStep step, Clusters clusters) {
        if (step.trigger() instanceof StepTrigger.When when
                && when.condition() instanceof Condition.Node node
                && node.state() == Condition.NodeState.LIVE
                && (node.node() instanceof Target.Group
                        || node.node() instanceof Target.Named named
                                && !clusters.spareMachines().contains(named.node()))) {
            note(
                    node.position(),
                    node.node()
                            + " is live when the run begins, so the step does not wait for that",
                    "to wait until a node is back, write 'after:' and the id of the step that starts it");
        }
    }

    /** A statement may make a virtual cluster that the file does not have. */
    private void checkActor(TimelineStep step, Clusters clusters) {
        if (!(step.verb() instanceof MachineFault.StallActor stall)) {
            return;
        }
        Matcher path = OF_VIRTUAL_CLUSTER.matcher(stall.actor().toString());
        if (!path.matches()) {
            return;
        }
        String name = path.group(1);
        boolean mayBeMade = steps.stream()
                .anyMatch(other -> other.verb() instanceof AdminVerb.Sql sql
                        && sql.statement().toLowerCase(Locale.ROOT).contains(name));
        List<String> known = clusters.mayBeTouchedBy(stall).stream()
                .flatMap(cluster -> cluster.virtualClusters().stream())
                .flatMap(List::stream)
                .distinct()
                .toList();
        // None is known of a cluster that is not there, which is told elsewhere.
        if (!mayBeMade && !known.isEmpty() && !known.contains(name)) {
            report(
                    step.position(),
                    "there is no actor " + stall.actor() + ": there is no virtual cluster '" + name
                            + "'" + Suggestion.hint(name, known),
                    "known: " + String.join(", ", known));
        }
    }

    /** Whether one of several clusters is certainly touched by a verb. */
    private static boolean isAbout(Verb verb, String cluster) {
        String prefix = cluster + ".";
        return verb instanceof AdminVerb.Finalize finalize
                ? finalize.virtualCluster().startsWith(prefix)
                : verb.targets().anyMatch(target -> target.isIn(cluster));
    }

    private static Optional<Mistake> mistakeOfVersion(
            TimelineStep step, ClusterSpec cluster, List<TimelineStep> ofCluster) {
        ClusterVersion highest = highest(List.of(cluster), ofCluster);
        if (step.verb() instanceof ProcessVerb.UpgradeBinary upgrade
                && cluster.version().isAtLeast(upgrade.version())) {
            return Optional.of(new Mistake(
                    upgrade.version() + " is no upgrade: the cluster starts with "
                            + cluster.version(),
                    "use 'rollback' to go back"));
        } else if (step.verb() instanceof ProcessVerb.Rollback rollback
                && rollback.version().isAtLeast(highest)) {
            return Optional.of(new Mistake(
                    rollback.version() + " is no rollback: no binary in this scenario is newer",
                    "use 'upgrade_binary' to go forward"));
        } else if (step.verb() instanceof AdminVerb.Finalize finalize
                && !highest.isAtLeast(finalize.version())) {
            return Optional.of(new Mistake(
                    "no binary in this scenario is of " + finalize.version()
                            + ", so it cannot be finalized",
                    "the newest is " + highest + "; if a refusal is meant, add expect_error"));
        }
        return Optional.empty();
    }

    private static Optional<ClusterVersion> binary(Verb verb) {
        return verb instanceof ProcessVerb process ? process.newBinary() : Optional.empty();
    }

    /** No mistake: another seed or variant of the file may have the nodes. */
    private void note(SourcePosition position, String message, String remedy) {
        context.note(position, message + "; " + remedy);
    }

    private void report(SourcePosition position, String message, String remedy) {
        context.mistake(position, message, remedy);
    }
}
