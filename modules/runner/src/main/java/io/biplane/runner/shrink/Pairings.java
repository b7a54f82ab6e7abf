package io.biplane.runner.shrink;

import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.CommitFault;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ObjectStoreOutage;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Which steps of a run have ended which faults, or have prepared which steps. A short pause without
 * its {@code resume} is an outage that never was, and breaks any bound.
 */
public record Pairings(List<Pair> pairs) {
    /** Of a failure that no length of a fault excuses. */
    public static final Pairings NONE = new Pairings(List.of());

    /** The name of a setting that is set or reset, or of a service that is stopped or started. */
    private static final Pattern CHANGED = Pattern.compile(
            "(?:set\\s+cluster\\s+setting\\s+|(?=[\\w-]+\\W+(?:stop|start)\\s+service))([\\w.-]+)");

    /** Ids of a step and of one that it needs, and when that has fired. */
    public record Pair(String step, String needed, long atNanos) {}

    public Pairings {
        pairs = List.copyOf(pairs);
    }

    /**
     * Of one run.
     *
     * @param fired in the order in which they have begun
     * @param steps by id
     */
    public static Pairings of(List<FaultWindow> fired, Function<String, TimelineStep> steps) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < fired.size(); i++) {
            FaultWindow fault = fired.get(i);
            TimelineStep step = steps.apply(fault.step());
            List<String> left = new ArrayList<>(fault.machines());
            Optional<String> changed = step.disturbs() ? Optional.empty() : changedBy(step.verb());
            for (FaultWindow later : fired.subList(i + 1, fired.size())) {
                Verb verb = steps.apply(later.step()).verb();
                boolean isInForce = step.verb().facts().fault()
                        && later.fromNanos() - fault.fromNanos()
                                < step.forNanos().orElse(Long.MAX_VALUE);
                boolean isHealed = Remedies.heals(verb, step);
                boolean isUndone = changed.isPresent() && changed.equals(changedBy(verb));
                if (isUndone
                        || isInForce
                                && (isHealed
                                        || Remedies.bringsBack(verb, step.verb())
                                                && left.removeAll(later.machines()))) {
                    pairs.add(new Pair(fault.step(), later.step(), later.fromNanos()));
                }
                if (isHealed || isUndone) {
                    break;
                }
            }
        }
        List<Pair> remedies = List.copyOf(pairs);
        for (int i = 0; i < fired.size(); i++) {
            FaultWindow later = fired.get(i);
            fired.subList(0, i).stream()
                    .filter(earlier -> prepares(earlier, later, steps)
                            || hasCleared(earlier, later, steps, remedies))
                    .forEach(earlier ->
                            pairs.add(new Pair(later.step(), earlier.step(), earlier.fromNanos())));
        }
        return new Pairings(pairs);
    }

    /**
     * A drain prepares the end of its node's process, a join prepares a decommission. A setting may
     * prepare whatever disturbs, and so may a hand-over to a node that this spares, unless they are
     * themselves a storm.
     */
    private static boolean prepares(
            FaultWindow earlier, FaultWindow later, Function<String, TimelineStep> steps) {
        TimelineStep before = steps.apply(earlier.step());
        TimelineStep step = steps.apply(later.step());
        Verb first = before.verb();
        Verb second = step.verb();
        boolean isApart = Collections.disjoint(earlier.machines(), later.machines());

        boolean mayPrepare =
                !before.disturbs() && (step.disturbs() || second.effect() != Effect.NONE);
        boolean endsProcess =
                second.effect() == Effect.ENDS || second instanceof ProcessVerb.Restart;
        return switch (first) {
            case AdminVerb.SetSetting _ -> mayPrepare;
            case AdminVerb.HandOver _ -> isApart && mayPrepare;
            case ProcessVerb.AddNode _ -> second instanceof AdminVerb.Decommission;
            case ProcessVerb.Drain _ -> endsProcess && !isApart;
            case ProcessVerb.Restart _,
                    ProcessVerb.MoveNode _,
                    ProcessVerb.Stop _,
                    ProcessVerb.UpgradeBinary _,
                    ProcessVerb.Rollback _,
                    ProcessVerb.Rollout _,
                    ProcessVerb.Kill _,
                    ProcessVerb.PowerOff _,
                    ProcessVerb.Wipe _,
                    ProcessVerb.CrashSqlServer _,
                    ProcessVerb.AbandonTransaction _,
                    ProcessVerb.HostileClient _,
                    AdminVerb.Finalize _,
                    AdminVerb.Sql _,
                    AdminVerb.Decommission _,
                    AdminVerb.Split _,
                    AdminVerb.Backup _,
                    AdminVerb.Restore _,
                    StreamVerb _,
                    MachineFault _,
                    NetworkFault _,
                    ClientFault _,
                    CommitFault _,
                    ApplicationFault _,
                    InstanceFault _,
                    ObjectStoreOutage _,
                    Remedy _,
                    MarkVerb _ -> false;
        };
    }

    /**
     * Whether a fault meets a node that a drain or a decommission has cleared.
     *
     * @param remedies of the run's faults
     */
    private static boolean hasCleared(
            FaultWindow earlier,
            FaultWindow later,
            Function<String, TimelineStep> steps,
            List<Pair> remedies) {
        TimelineStep before = steps.apply(earlier.step());
        boolean isClear = before.verb().has(VerbFacts.Trait.CLEARS_NODES)
                && later.fromNanos() - earlier.fromNanos()
                        < before.forNanos().orElse(Long.MAX_VALUE)
                && remedies.stream()
                        .noneMatch(remedy -> remedy.step().equals(earlier.step())
                                && remedy.atNanos() < later.fromNanos());
        return isClear
                && steps.apply(later.step()).verb().facts().fault()
                && !Collections.disjoint(earlier.machines(), later.machines());
    }

    /** The setting or the service that a statement changes; the next to change it undoes that. */
    private static Optional<String> changedBy(Verb verb) {
        return switch (verb) {
            case AdminVerb.SetSetting set ->
                Optional.of(set.virtualCluster() + " " + set.setting());
            case AdminVerb.Sql sql ->
                CHANGED.matcher(sql.statement().toLowerCase(Locale.ROOT))
                        .results()
                        .findFirst()
                        .map(changed -> sql.virtualCluster() + " " + changed.group(1));
            case AdminVerb.Finalize _,
                    AdminVerb.Decommission _,
                    AdminVerb.TransferLease _,
                    AdminVerb.TransferLeadership _,
                    AdminVerb.Split _,
                    AdminVerb.Backup _,
                    AdminVerb.Restore _,
                    ProcessVerb _,
                    StreamVerb _,
                    MachineFault _,
                    NetworkFault _,
                    ClientFault _,
                    CommitFault _,
                    ApplicationFault _,
                    InstanceFault _,
                    ObjectStoreOutage _,
                    Remedy _,
                    MarkVerb _ -> Optional.empty();
        };
    }

    /** Those of which a file has both steps. */
    public Pairings among(List<String> ids) {
        return new Pairings(pairs.stream()
                .filter(pair -> ids.contains(pair.step()) && ids.contains(pair.needed()))
                .toList());
    }

    /** Of some steps, by their ids, those that no other of them needs. */
    public List<String> withoutNeeded(List<String> ids) {
        List<String> needed = among(ids).pairs.stream().map(Pair::needed).toList();
        return ids.stream().filter(id -> !needed.contains(id)).toList();
    }

    /** Those of a run that ends then. */
    public Pairings before(long endNanos) {
        return new Pairings(
                pairs.stream().filter(pair -> pair.atNanos() < endNanos).toList());
    }

    /** Whether each step that stays has what it needs; {@code stays} is asked about ids. */
    public boolean areKept(Predicate<String> stays) {
        return pairs.stream()
                .allMatch(pair -> !stays.test(pair.step()) || stays.test(pair.needed()));
    }
}
