package io.biplane.runner;

import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.budget.BudgetGuard;
import io.biplane.runner.step.Disruptions;
import io.biplane.runner.step.HandOvers;
import io.biplane.runner.step.PendingRemedies;
import io.biplane.runner.step.Spares;
import io.biplane.runner.step.Starts;
import io.biplane.runner.step.StepEffects;
import io.biplane.runner.step.StepEffects.Miss;
import io.biplane.runner.step.Waiting;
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
import io.biplane.scenario.timeline.Refusal;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Trait;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.fault.Faults;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Carries out the steps of the timeline: finds their nodes, and hands each verb to the class of its
 * family.
 */
final class VerbExecutor {
    /** How long a step waits for a role that nobody holds. Source: the language's reference. */
    private static final long ROLE_PATIENCE_NANOS = 10_000_000_000L;

    private final World world;
    private final Waiting waiting;
    private final TargetResolver targets;
    private final StepEffects effects;
    private final LastingFaults lasting;
    private final NodeVerbs nodeVerbs;
    private final AdminVerbs adminVerbs;
    private final StreamVerbs streamVerbs;
    private final FaultVerbs faultVerbs;
    private final InstanceVerbs instanceVerbs;
    private final BudgetGuard guard;
    private final PendingRemedies remedies;
    private final Disruptions disruptions = new Disruptions();
    /** All so far; a fault that waited when one meant it does not begin. */
    private final List<Remedy.Heal> heals = new ArrayList<>();

    /** Ids of the steps that wait for somebody to have a role. */
    private final Set<String> seeking = new TreeSet<>();

    /** Whether the run is at its end: steps that still wait do not begin. */
    private boolean isOver;

    /** Told how a step goes on. */
    interface Progress {
        /** It acts now, on the machines of these sides; the label says so for people. */
        void began(String label, List<List<String>> sides);

        /** Its effect has come about, or its fault was healed. */
        void complete();

        /** Its fault is healed; it may still wait for nodes to start. */
        void healed();

        /** Nothing has come of it: what waits for it goes on, and it has no time to measure. */
        void giveUp();

        /** Who was asked for it said no: what its label names did not come about. */
        void refused();

        /** Something that a reader of the timeline should know. */
        void note(String text);

        /** Sets the step's line in the summary. It does not affect the verdict. */
        void remark(String text);

        /** One of its demands was met or not. */
        void check(Outcome outcome, String name, String detail);

        /** It did not happen as written, or not all of it. */
        void missed(StepOutcome.Ending ending, String why);

        /**
         * It is complete when something arrives; {@code ending} and {@code otherwise} say what
         * happened if that never does.
         */
        void awaits(StepOutcome.Ending ending, String otherwise);

        /** Says how far it is, if the run ends before it. A later {@link #awaits} replaces that. */
        void reports(Supplier<String> progress);

        /** It waits until the cluster can bear it; with an empty text it does so no more. */
        void heldBack(String why);

        /** Now, since the run's zero. */
        long atNanos();
    }

    /**
     * A step that acts now.
     *
     * @param sides names of the nodes of each of the verb's sides; none when it names no node
     */
    record Firing(TimelineStep step, List<List<String>> sides, Progress progress) {
        /** Judges a step that has to be refused in words, without a SQLSTATE. */
        void demands(Refusal wanted, Optional<String> refused, String otherwise) {
            boolean asWanted = refused.filter(text -> wanted.matches("", text)).isPresent();
            progress.check(
                    asWanted ? Outcome.HELD : Outcome.BROKEN,
                    demand(),
                    refused.map(text -> "refused: " + text).orElse(otherwise));
        }

        /**
         * A node does not start, and that is right; a step that is there to start it has missed.
         */
        void staysDown(String why) {
            if (step.verb() instanceof ProcessVerb.Restart) {
                missed(StepOutcome.Ending.NO_EFFECT, why + " and stays down");
            } else {
                progress.note(why + " and stays down");
            }
        }

        /** Nodes of the only side. */
        List<String> nodes() {
            return sides.get(0);
        }

        /**
         * Its sides, with the machines that its verb acts on and names otherwise than as a target.
         */
        List<List<String>> machines(World world) {
            Verb verb = step.verb();
            List<List<String>> all = new ArrayList<>(sides);
            switch (verb) {
                case ClientFault fault -> all.add(world.loads().hostsOf(fault.load()));
                case CommitFault fault ->
                    all.add(fault.aim()
                            .load()
                            .map(world.loads()::hostsOf)
                            .orElseGet(world.loads()::clientHosts));
                case ApplicationFault _ -> all.add(List.of(Border.HOST));
                case InstanceFault fault -> all.add(List.of(fault.host()));
                case ProcessVerb.MoveNode move -> all.add(List.of(move.to().toString()));
                case NetworkFault.Partition partition ->
                    partition
                            .clientsSide()
                            .ifPresent(side -> all.set(
                                    side,
                                    Stream.concat(
                                                    all.get(side).stream(),
                                                    world.loads().hostsOf(all.get(side)).stream())
                                            .toList()));
                case ProcessVerb _,
                        AdminVerb _,
                        StreamVerb _,
                        MachineFault _,
                        NetworkFault _,
                        ObjectStoreOutage _,
                        Remedy _,
                        MarkVerb _ -> {}
            }
            return Spares.addTo(all, verb, world.clusters());
        }

        /** What the step's demands are called in the list of checks. */
        String demand() {
            return "step " + step.id();
        }

        /** Tells at once, and in the results, what did not happen as written. */
        void missed(StepOutcome.Ending ending, String why) {
            progress.missed(ending, why);
            progress.note(demand() + ": " + why);
        }

        /**
         * Takes why it does nothing to one of so many nodes; with the last it has had no effect.
         */
        Consumer<String> sparing(long count) {
            long[] left = {count};
            return why -> missed(
                    --left[0] == 0 ? StepOutcome.Ending.NO_EFFECT : StepOutcome.Ending.IN_PART,
                    why);
        }
    }

    VerbExecutor(World world, Waiting waiting, TargetResolver targets) {
        this.world = world;
        this.waiting = waiting;
        this.targets = targets;
        this.remedies = new PendingRemedies(world.scenario());
        this.effects = new StepEffects(world.clusters(), world.scenario(), targets::range);
        Faults faults = new Faults(world.simulation());
        this.guard = new BudgetGuard(
                world.scenario(),
                world.clusters(),
                targets::nameOf,
                disruptions::awaited,
                faults::isCollecting);
        Starts starts = new Starts(
                world.clusters(),
                world.scenario().environment().slackNanos(),
                world.simulation()::nowNanos,
                this::underFaults);
        StartJudge judge =
                new StartJudge(world, waiting, starts, this::isWorthWaiting, () -> isOver);

        this.lasting =
                new LastingFaults(world, new SelfEnded(world, judge), disruptions, starts, waiting);
        HandOvers handOvers = HandOvers.watching(world.simulation());
        this.adminVerbs = new AdminVerbs(world, targets, effects, waiting, handOvers);
        this.streamVerbs = new StreamVerbs(world, waiting);
        this.faultVerbs = new FaultVerbs(faults, lasting, targets::range, world);
        this.instanceVerbs = new InstanceVerbs(faults, lasting, world);
        this.nodeVerbs =
                new NodeVerbs(world, waiting, guard, disruptions, judge, faultVerbs, () -> isOver);
    }

    private Set<String> underFaults() {
        return lasting.underFaults(remedies);
    }

    private boolean isWorthWaiting(SimNode node, TimelineStep waiter) {
        PendingRemedies inTime = remedies.notBehind(waiter);
        return remedies.mayDecommission(node.name(), waiter)
                || inTime.mayCycle(node.name())
                || disruptions.isGivenBack(node)
                || lasting.underFaults(inTime).contains(node.name());
    }

    /** Begins a step; what it does goes on in virtual time. */
    void begin(TimelineStep step, Progress progress) {
        remedies.fired(step);
        List<SimNode> justStarted = endWhatIsDue(step);
        long patienceNanos =
                step.drawsNode() || ambiguity(step).isPresent() ? 0 : ROLE_PATIENCE_NANOS;
        long deadline = world.simulation().nowNanos() + patienceNanos;
        List<List<String>> sides = new ArrayList<>();
        BooleanSupplier isHealed = isHealedFromNow(step);
        seeking.add(step.id());
        waiting.until(
                () -> {
                    if (!isOver) {
                        resolve(step, progress, node -> !justStarted.contains(node))
                                .ifPresent(sides::addAll);
                    }
                    return isOver
                            || isHealed.getAsBoolean()
                            || !sides.isEmpty()
                            || step.verb().sides().isEmpty()
                            || world.simulation().nowNanos() >= deadline;
                },
                look -> {
                    if (step.verb().targets().anyMatch(Target.StagedGateway.class::isInstance)) {
                        world.stagings().onStaging(look);
                    }
                },
                () -> {
                    if (isOver) {
                        return; // still seeking: its outcome says so
                    }
                    seeking.remove(step.id());
                    Firing firing = new Firing(step, List.copyOf(sides), progress);
                    if (isHealed.getAsBoolean()) {
                        progress.began(step.verb().name() + " (nobody has the role)", List.of());
                        firing.missed(
                                StepOutcome.Ending.NOBODY,
                                "it was healed before a node had the role it names");
                        progress.complete();
                    } else if (sides.size() < step.verb().sides().size()) {
                        findsNobody(firing);
                    } else {
                        admit(firing);
                    }
                });
    }

    /** Whether a step has fired, and nobody has a role that it names. */
    boolean waitsForRole(String stepId) {
        return seeking.contains(stepId);
    }

    /**
     * Gives the nodes that this starts; faults that have waited go before another. A remedy finds
     * in force what it is there to end.
     */
    private List<SimNode> endWhatIsDue(TimelineStep next) {
        List<SimNode> down = world.clusters().nodes().stream()
                .filter(node -> !node.isRunning())
                .toList();
        if (!(next.verb() instanceof Remedy)) {
            disruptions.endDue(world.simulation().nowNanos());
        }
        if (next.verb().facts().fault() || next.verb().cost() == Cost.NODES_IN_TURN) {
            waiting.serveLine();
        }
        return down.stream().filter(SimNode::isRunning).toList();
    }

    /**
     * The nodes of each side; drawn ones are among those that the verb does something to, and that
     * the cluster can spare if there are any.
     *
     * @param mayBeDrawn not those that have just started: a budget has nothing against them, so
     *     kills back to back would all hit one node
     */
    private Optional<List<List<String>>> resolve(
            TimelineStep step, Progress progress, Predicate<SimNode> mayBeDrawn) {
        Verb verb = step.verb();
        Predicate<SimNode> isTouched = node -> mayBeDrawn.test(node)
                && effects.idle(verb, node).isEmpty()
                && !lasting.isUnder(verb, node.name());
        Predicate<SimNode> isSpared = node -> verb.sides().size() == 1
                && guard.objection(step, List.of(List.of(node.name())), progress.atNanos())
                        .isPresent();
        Predicate<SimNode> isFree = isTouched.and(isSpared.negate());
        // Nor has it anything against one that is still starting, which is soon spared no more.
        List<SimNode> amongStarting = world.clusters().all().stream()
                .map(SimCluster::nodes)
                .filter(nodes ->
                        Starts.areUnderWay(nodes.stream().filter(isFree).toList()))
                .flatMap(List::stream)
                .toList();
        Predicate<SimNode> isLegal =
                node -> (amongStarting.contains(node) ? isTouched : isFree).test(node);
        return targets.resolve(step.id(), verb.sides(), isLegal)
                .or(() -> targets.resolve(step.id(), verb.sides(), isTouched));
    }

    /** Begins a step as soon as the cluster can bear it; roles are those of that moment. */
    private void admit(Firing firing) {
        Optional<String> objection = objection(firing);
        if (objection.isEmpty()) {
            act(firing);
            return;
        }
        firing.progress().heldBack(objection.get());
        int healsBefore = heals.size();
        BooleanSupplier isHealed = isHealedFromNow(firing.step());
        Firing[] latest = {firing};
        waiting.inLine(
                () -> List.of(firing.step().group(), firing.step().verb(), latest[0].sides()),
                () -> {
                    Optional<Firing> now = later(latest[0]);
                    now.ifPresent(found -> latest[0] = found);
                    return isOver
                            || isHealed.getAsBoolean()
                            || now.isPresent() && objection(latest[0]).isEmpty();
                },
                () -> {
                    if (!isOver && !isHealed.getAsBoolean()) {
                        firing.progress().heldBack("");
                        act(latest[0]);
                    } else if (!isOver
                            && healsSince(healsBefore)
                                    .noneMatch(heal -> heal.stepId().isEmpty())) {
                        giveUp(firing);
                    }
                });
    }

    /** Whether a step was healed while it waited; only a fault is given up for that. */
    private BooleanSupplier isHealedFromNow(TimelineStep step) {
        int healsBefore = heals.size();
        return () -> step.verb().facts().fault()
                && healsSince(healsBefore)
                        .anyMatch(heal -> heal.stepId().map(step::isCalled).orElse(true));
    }

    private Stream<Remedy.Heal> healsSince(int count) {
        return heals.subList(count, heals.size()).stream();
    }

    /** A step that was healed by its name is over, so that what waits for it goes on. */
    private static void giveUp(Firing firing) {
        Progress progress = firing.progress();
        progress.heldBack("");
        progress.began(firing.step().verb().name() + " (given up)", List.of());
        firing.missed(StepOutcome.Ending.NO_EFFECT, "it was healed while it waited");
        progress.complete();
    }

    private Optional<String> objection(Firing firing) {
        return switch (firing.step().verb()) {
            // One has happened already, and the other spares the cluster, which the budget
            // protects.
            case ApplicationFault _, InstanceFault _ -> Optional.empty();
            case ProcessVerb _,
                    AdminVerb _,
                    StreamVerb _,
                    MachineFault _,
                    NetworkFault _,
                    ClientFault _,
                    CommitFault _,
                    ObjectStoreOutage _,
                    Remedy _,
                    MarkVerb _ ->
                guard.objection(
                        firing.step(),
                        effects.withoutClients(firing.sides()),
                        firing.progress().atNanos());
        };
    }

    /**
     * The same with those who have the roles now. Drawn nodes stay while the step has to wait for
     * them, and then if they could still be drawn.
     */
    private Optional<Firing> later(Firing firing) {
        TimelineStep step = firing.step();
        List<String> before = firing.sides().stream().flatMap(List::stream).toList();
        // A side of a cut may have a node that is down; a fault of one node needs it to run.
        boolean hasLostNode = firing.sides().size() == 1
                && world.clusters().nodes().stream()
                        .anyMatch(node -> !node.isRunning() && before.contains(node.name()));
        boolean isKept = step.drawsNode() && !hasLostNode && objection(firing).isPresent();
        return isKept || firing.sides().isEmpty()
                ? Optional.of(firing)
                : resolve(step, firing.progress(), node -> before.contains(node.name()))
                        .or(() -> resolve(step, firing.progress(), node -> true))
                        .map(sides -> new Firing(step, sides, firing.progress()));
    }

    private Optional<String> ambiguity(TimelineStep step) {
        return targets.ambiguity(step.verb().targets());
    }

    private void findsNobody(Firing firing) {
        Progress progress = firing.progress();
        progress.began(firing.step().verb().name() + " (nobody has the role)", List.of());
        Optional<String> ambiguity = ambiguity(firing.step());
        if (ambiguity.isPresent()) {
            progress.missed(StepOutcome.Ending.NOBODY, ambiguity.get());
            progress.check(Outcome.BROKEN, firing.demand(), ambiguity.get());
        } else if (firing.step().isDrawn()) {
            firing.missed(StepOutcome.Ending.NOBODY, "there was no node to choose");
        } else {
            String why = "no node had the role it names for 10 s";
            progress.missed(StepOutcome.Ending.NOBODY, why);
            progress.check(Outcome.UNKNOWN, firing.demand(), why);
        }
        progress.complete();
    }

    /**
     * No step fires any more, nor begins one that still waits; so none takes a machine's power or
     * starts a node.
     */
    void lastStepHasFired() {
        isOver = true;
        lasting.judgeAll();
    }

    /** Heals everything; for the end of a run. */
    void end() {
        lasting.endAll();
        // One that is under way would end processes behind this.
        disruptions.endAll(step -> step.verb() instanceof ProcessVerb.Stop
                || step.verb().effect() == VerbFacts.Effect.DRAINS_AND_ENDS);
        startAll();
    }

    /**
     * Ends every lasting fault, and brings back nodes that are down or drained, or will be when
     * their drains are done; a step that waits goes on waiting.
     */
    void healAll() {
        remedies.quietBegan();
        lasting.endAll();
        disruptions.endAll(step -> true);
        startAll();
    }

    /** Whether a step still keeps a node down or drained. */
    boolean keepsNode(String stepId) {
        return disruptions.keepsNode(step -> step.id().equals(stepId));
    }

    /** The same, or a fault of its has not ended. */
    boolean isInForce(String stepId) {
        return keepsNode(stepId) || lasting.has(stepId);
    }

    private void startAll() {
        world.clusters().nodes().forEach(node -> {
            if (node.isRunning()) {
                node.host().resume();
            } else if (node.location().isMember()) {
                node.boot();
            }
        });
    }

    /** That a node does not run is told of a fault of its machine when no process has met it. */
    private void judgeEffect(Firing firing) {
        Verb verb = firing.step().verb();
        List<Miss> now = effects.misses(verb, firing.sides(), SimNode::isRunning);
        List<Miss> certain =
                verb.outlivesProcess() ? effects.misses(verb, firing.sides(), node -> true) : now;
        certain.forEach(miss -> firing.missed(miss.ending(), miss.why()));
        List<String> open = new ArrayList<>(now.stream().map(Miss::why).toList());
        open.removeAll(certain.stream().map(Miss::why).toList());
        if (!open.isEmpty()) {
            Predicate<SimNode> runs = effects.runsFromNowOn();
            lasting.atItsEnd(
                    firing,
                    () -> effects.misses(verb, firing.sides(), runs).stream()
                            .filter(miss -> open.contains(miss.why()))
                            .forEach(miss -> firing.missed(miss.ending(), miss.why())));
        }
    }

    private void act(Firing firing) {
        Verb verb = firing.step().verb();
        firing.progress().began(verb.label(firing.sides()), firing.machines(world));
        if (firing.sides().stream().anyMatch(List::isEmpty)) {
            firing.missed(StepOutcome.Ending.NOBODY, "one of its sides has no node");
            firing.progress().complete();
            return;
        }
        judgeEffect(firing);
        lasting.overlapped(firing)
                .forEach(other -> firing.missed(
                        StepOutcome.Ending.OVERLAPPED,
                        "it began while step " + other + " was in force there"));
        if (verb instanceof Remedy.Heal heal) {
            heals.add(heal);
        }
        if (verb.facts().fault()) {
            world.simulation().calm(false);
        }
        guard.begins(firing.step(), firing.sides(), firing.progress().atNanos());
        if (verb.has(Trait.CUTS_POWER)) {
            lasting.powerIsLost(firing.nodes());
        }
        world.inventory().before(verb, firing.sides(), targets::nameOf);
        switch (verb) {
            case ProcessVerb process
            when process.namesKafka() -> instanceVerbs.endKafka(process, firing);
            case ProcessVerb process -> nodeVerbs.begin(process, firing);
            case AdminVerb admin -> adminVerbs.begin(admin, firing);
            case StreamVerb stream -> streamVerbs.begin(stream, firing);
            case MachineFault fault -> faultVerbs.begin(fault, firing);
            case NetworkFault fault -> faultVerbs.begin(fault, firing);
            case ClientFault fault -> faultVerbs.begin(fault, firing);
            case CommitFault fault -> faultVerbs.begin(fault, firing);
            case ObjectStoreOutage _ -> faultVerbs.failObjectStore(firing);
            case ApplicationFault fault -> FaultVerbs.recordApplicationFault(fault, firing);
            case InstanceFault fault -> instanceVerbs.begin(fault, firing);
            case Remedy.Heal heal -> lasting.heal(heal, firing);
            case Remedy.Resume _ -> lasting.resume(firing);
            case MarkVerb _ -> firing.progress().complete();
        }
    }
}
