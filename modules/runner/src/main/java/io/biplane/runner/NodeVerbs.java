package io.biplane.runner;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.ClusterVersion;
import io.biplane.kernel.fault.HostFault;
import io.biplane.node.drain.DrainListener;
import io.biplane.node.drain.DrainOptions;
import io.biplane.node.drain.DrainOutcome;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.budget.BudgetGuard;
import io.biplane.runner.step.DisruptedNode;
import io.biplane.runner.step.Disruptions;
import io.biplane.runner.step.Disruptions.Disruption;
import io.biplane.runner.step.StepEffects;
import io.biplane.runner.step.Waiting;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.hostile.Intruder;
import io.biplane.testbed.result.Outcome;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Verbs about a node's process: drain, stop, kill, power off, restart, upgrade, rollback. */
final class NodeVerbs {
    private final World world;
    private final Waiting waiting;

    private final BudgetGuard guard;
    private final Disruptions disruptions;
    private final StartJudge startJudge;
    private final FaultVerbs faults;
    /** Whether the run is at its end. */
    private final BooleanSupplier isOver;

    NodeVerbs(
            World world,
            Waiting waiting,
            BudgetGuard guard,
            Disruptions disruptions,
            StartJudge startJudge,
            FaultVerbs faults,
            BooleanSupplier isOver) {
        this.faults = faults;
        this.startJudge = startJudge;
        this.world = world;
        this.waiting = waiting;
        this.guard = guard;
        this.disruptions = disruptions;
        this.isOver = isOver;
    }

    void begin(ProcessVerb verb, Firing firing) {
        switch (verb) {
            case ProcessVerb.Drain drain -> drain(drain, firing);
            case ProcessVerb.Restart restart -> restart(restart, firing);
            case ProcessVerb.Stop stop -> stop(stop, firing);
            case ProcessVerb.AddNode add -> addNode(add, firing);
            case ProcessVerb.MoveNode move -> moveNode(move, firing);
            case ProcessVerb.UpgradeBinary upgrade -> upgrade(upgrade, firing);
            case ProcessVerb.Rollback rollback -> rollback(rollback, firing);
            case ProcessVerb.Rollout rollout ->
                new Rollout(
                                rollout,
                                firing,
                                new Rollout.Surroundings(world, waiting, guard, startJudge, isOver))
                        .begin();
            case ProcessVerb.Kill kill -> kill(kill, firing);
            case ProcessVerb.PowerOff off -> powerOff(off, firing);
            case ProcessVerb.Wipe wipe -> wipe(wipe, firing);
            case ProcessVerb.AbandonTransaction abandon -> abandonTransaction(abandon, firing);
            case ProcessVerb.HostileClient client -> hostileClient(client, firing);
            case ProcessVerb.CrashSqlServer crash -> faults.crashServers(crash, firing);
        }
    }

    void kill(ProcessVerb.Kill verb, Firing firing) {
        // One that another step has ended stays with that step.
        List<Location> taken = locations(firing).stream()
                .filter(node -> node.machine().isRunning() || keepsDown(node.machine(), firing))
                .toList();
        boolean meetsProcess = nodes(firing).stream().anyMatch(SimNode::isRunning);
        for (SimNode node : nodes(firing)) {
            boolean isTold = !meetsProcess || StepEffects.isNamed(node.name(), verb.nodes());
            if (!isTold || node.isRunning() || node.endedItself().isEmpty()) {
                continue;
            }
            if (keepsDown(node, firing)) {
                firing.missed(
                        StepOutcome.Ending.IN_PART,
                        node.name() + " has ended itself, and is only kept down");
            } else {
                firing.missed(StepOutcome.Ending.NO_EFFECT, node.name() + " does not run");
            }
        }
        if (firing.step().forNanos().isPresent() && !taken.isEmpty()) {
            nodes(firing).stream()
                    .filter(this::isDown)
                    .forEach(node -> firing.progress()
                            .note("step " + firing.step().id() + " leaves " + node.name()
                                    + " down: another has ended it"));
        }
        taken.forEach(node -> node.machine().kill());
        haveEnded(taken, firing);
    }

    /** The end of a kill would start a process on a disk that hangs, where it never comes up. */
    private static boolean keepsDown(SimNode node, Firing firing) {
        boolean hangs = node.host().faults().stream()
                .anyMatch(active -> active.fault().diskAnswer() == HostFault.DiskAnswer.LATE);
        return node.endedItself().isPresent()
                && !(hangs && firing.step().forNanos().isPresent());
    }

    void powerOff(ProcessVerb.PowerOff verb, Firing firing) {
        nodes(firing).forEach(SimNode::powerOff);
        haveEnded(locations(firing), firing);
    }

    void wipe(ProcessVerb.Wipe verb, Firing firing) {
        for (SimNode node : nodes(firing)) {
            if (world.clusters().nodes().contains(node)) {
                node.kill();
                node.wipe();
            }
        }
        haveEnded(locations(firing), firing);
    }

    private void haveEnded(List<Location> nodes, Firing firing) {
        Disruption disruption = disruptions.begin(firing.step(), nodes);
        nodes.forEach(disruption::add);
        bringBack(firing, disruption);
    }

    void abandonTransaction(ProcessVerb.AbandonTransaction verb, Firing firing) {
        String name = world.clusters().addressOf(verb.virtualCluster());
        firing.progress().awaits(StepOutcome.Ending.NO_EFFECT, "the statement was not answered");
        Consumer<String> spared =
                firing.sparing(nodes(firing).stream().filter(SimNode::isRunning).count());
        completeAfter(
                firing,
                inTurn(
                        locations(firing),
                        node -> Waiting.called(done -> {
                            if (!node.isRunning()) {
                                done.accept(Unit.UNIT); // what it does nothing to was told already
                                return;
                            }
                            world.traceFault(node.name(), "clients.abandon");
                            node.abandonTransaction(name, verb.statement(), result -> {
                                result.error()
                                        .map(error -> error.code() + " " + error.message())
                                        .or(() -> Optional.of(result.commandTag())
                                                .filter(List.of("COMMIT", "ROLLBACK")::contains)
                                                .map(tag -> "the statement ends it with " + tag))
                                        .ifPresent(
                                                why -> spared.accept("there is no transaction on "
                                                        + node.name() + ": " + why));
                                done.accept(Unit.UNIT);
                            });
                        })));
    }

    void hostileClient(ProcessVerb.HostileClient verb, Firing firing) {
        SimClusters clusters = world.clusters();
        Intruder intruder = new Intruder(clusters.of(verb.virtualCluster()));
        firing.nodes().forEach(node -> world.traceFault(node, "clients.hostile"));
        firing.progress()
                .awaits(StepOutcome.Ending.NO_EFFECT, "nobody answered the hostile client");
        Consumer<String> spared = firing.sparing(firing.nodes().size());
        completeAfter(
                firing,
                inTurn(
                        locations(firing),
                        node -> Waiting.called(done -> intruder.attack(
                                node,
                                clusters.within(verb.virtualCluster()),
                                clusters.within(verb.against()),
                                outcome -> {
                                    outcome.failure()
                                            .ifPresentOrElse(
                                                    spared,
                                                    () -> firing.progress()
                                                            .note(outcome.refused()
                                                                    + " batches of a hostile client on "
                                                                    + node.name()
                                                                    + " were refused"));
                                    done.accept(Unit.UNIT);
                                }))));
    }

    void drain(ProcessVerb.Drain drain, Firing firing) {
        DrainOptions options =
                new DrainOptions(Duration.ofNanos(drain.waitNanos()), drain.shutdown());
        Disruption disruption = disruptions.begin(firing.step(), locations(firing));
        completeAfter(firing, drainAll(options, firing, disruption));
    }

    void stop(ProcessVerb.Stop verb, Firing firing) {
        Disruption disruption = disruptions.begin(firing.step(), locations(firing));
        drainAll(DrainOptions.DEFAULT.withShutdown(), firing, disruption)
                .then(_ -> bringBack(firing, disruption))
                .detach();
    }

    /** A drain cannot be taken back half-way; none begins behind the end of its disruption. */
    private Promise<Unit> drainAll(DrainOptions options, Firing firing, Disruption disruption) {
        return inTurn(locations(firing), node -> {
            Location taken = node.location();
            if (disruption.isEnded() || !node.isRunning()) {
                disruption.passOver(taken);
                return Promise.done();
            }
            disruption.add(taken);
            return drain(node, options, firing).then(_ -> {
                // Not behind the last: that one may have nobody to give its leases to.
                disruption.onEnd(() -> disruption
                        .kept(taken)
                        .filter(own -> own.isDraining() || isDown(own))
                        .ifPresent(own -> {
                            own.restart();
                            if (firing.step().forNanos().isEmpty()) {
                                startJudge.judgeBehind(List.of(own.location()), firing);
                            }
                        }));
            });
        });
    }

    void restart(ProcessVerb.Restart restart, Firing firing) {
        roll(restart.version(), firing, node -> boot(node, restart.version(), firing));
    }

    /** Gives each node a new process. */
    private void roll(Optional<ClusterVersion> version, Firing firing, Each booting) {
        List<Location> down = locations(firing).stream()
                .filter(node -> isDown(node.machine()) || isNeeded(node.machine()))
                .toList();
        if (down.isEmpty() || firing.nodes().size() == 1) {
            completeAfter(firing, withinBudget(locations(firing), firing, booting));
            return;
        }
        // These first and all at once: any other, or one of them alone, may lack its quorum.
        List<Location> rest =
                locations(firing).stream().filter(node -> !down.contains(node)).toList();
        down.stream()
                .map(Location::machine)
                .forEach(node -> node.restart(version.orElse(node.binary())));
        firing.progress()
                .reports(() -> down.stream()
                        .map(Location::machine)
                        .filter(node -> !node.isReady())
                        .map(SimNode::name)
                        .collect(Collectors.joining(", ", "still starting: ", "")));
        completeAfter(
                firing,
                startJudge.judge(down, firing).andThen(() -> withinBudget(rest, firing, booting)));
    }

    /**
     * Whether it has ended itself, and the others have no majority without it. If they have, it
     * waits for its turn: its fault may last.
     */
    private boolean isNeeded(SimNode node) {
        if (!hasNoProcess(node)) {
            return false;
        }
        List<SimNode> members = Availability.members(world.clusters().of(node.name()));
        long others =
                members.stream().filter(one -> one.isRunning() || isDown(one)).count();
        return 2 * others <= members.size();
    }

    /** One node after the other: in their order, but first those that the cluster can spare. */
    private Promise<Unit> withinBudget(List<Location> left, Firing firing, Each each) {
        VerbExecutor.Progress progress = firing.progress();
        if (left.isEmpty()) {
            return Promise.done();
        }
        Function<Location, Optional<String>> objection = node -> guard.objection(
                firing.step(), List.of(List.of(node.machine().name())), progress.atNanos());
        Supplier<Optional<Location>> spared = () ->
                left.stream().filter(node -> objection.apply(node).isEmpty()).findFirst();
        boolean isHeldBack = spared.get().isEmpty();
        if (isHeldBack) {
            progress.heldBack(objection.apply(left.get(0)).orElseThrow());
        }
        return waiting.until(() -> spared.get().isPresent() || isOver.getAsBoolean())
                .andThen(() -> {
                    if (isHeldBack && isOver.getAsBoolean()) {
                        return Promise.pending();
                    }
                    Location next = spared.get().orElseThrow();
                    progress.heldBack("");
                    List<Location> rest =
                            left.stream().filter(node -> node != next).toList();
                    return each.act(next.machine()).andThen(() -> withinBudget(rest, firing, each));
                });
    }

    void addNode(ProcessVerb.AddNode verb, Firing firing) {
        List<Location> down = locations(firing).stream()
                .filter(at -> !at.machine().isRunning())
                .toList();
        completeAfter(
                firing,
                inTurn(
                        down,
                        node -> boot(
                                node,
                                Optional.of(world.clusters().of(node.name()).newestBinary()),
                                firing)));
    }

    void moveNode(ProcessVerb.MoveNode verb, Firing firing) {
        SimNode from = nodes(firing).get(0);
        SimNode to = world.clusters().node(verb.to().toString());
        Optional<String> obstacle =
                StepEffects.obstacleToMoving(firing.nodes().size(), from, to, world.clusters());
        if (obstacle.isPresent()) {
            firing.missed(StepOutcome.Ending.NO_EFFECT, obstacle.get());
            firing.progress().complete();
            return;
        }
        from.powerOff();
        to.takeDiskOf(from);
        completeAfter(firing, boot(to, Optional.of(from.binary()), firing));
    }

    void upgrade(ProcessVerb.UpgradeBinary upgrade, Firing firing) {
        replaceBinaries(upgrade.version(), firing);
    }

    void rollback(ProcessVerb.Rollback rollback, Firing firing) {
        replaceBinaries(rollback.version(), firing);
    }

    private List<SimNode> nodes(Firing firing) {
        return firing.nodes().stream().map(world.clusters()::node).toList();
    }

    /** A step that takes time follows its nodes when they move. */
    private List<Location> locations(Firing firing) {
        return nodes(firing).stream().map(SimNode::location).toList();
    }

    /** One thing for each node, the next when the last is done. */
    private static Promise<Unit> inTurn(List<Location> nodes, Each each) {
        return Async.each(nodes, node -> each.act(node.machine()));
    }

    private interface Each {
        Promise<Unit> act(SimNode node);
    }

    private static void completeAfter(Firing firing, Promise<Unit> work) {
        work.then(_ -> firing.progress().complete()).detach();
    }

    private void replaceBinaries(ClusterVersion version, Firing firing) {
        roll(Optional.of(version), firing, node -> replaceBinary(node.location(), version, firing));
    }

    /**
     * A node that another step takes amid its drain is drained again when it is back. If it never
     * will be, the roll ends there: the cluster may not bear the next one.
     */
    private Promise<Unit> replaceBinary(Location node, ClusterVersion version, Firing firing) {
        DisruptedNode taken = new DisruptedNode(node);
        Each again = _ -> replaceBinary(node, version, firing);
        return drain(node.machine(), DrainOptions.DEFAULT.withShutdown(), firing)
                .andThen(() -> taken.isKept()
                        ? boot(node.machine(), Optional.of(version), firing)
                        : awaitReturn(taken, firing)
                                .andThen(() -> withinBudget(List.of(node), firing, again)));
    }

    /** Never completes if the run ends first, or if the node is lost, which completes the step. */
    private Promise<Unit> awaitReturn(DisruptedNode taken, Firing firing) {
        Location node = taken.node();
        BooleanSupplier isSettled = () -> taken.isBackOrShutOut()
                || isOver.getAsBoolean()
                || startJudge.isLost(node.machine(), firing);
        return waiting.until(isSettled).andThen(() -> {
            if (isOver.getAsBoolean()) {
                return Promise.pending();
            }
            if (taken.isBackOrShutOut()) {
                return Promise.done();
            }
            firing.missed(
                    StepOutcome.Ending.IN_PART,
                    "it ends at " + node.machine().name() + ", which nothing brings back");
            firing.progress().complete();
            return Promise.pending();
        });
    }

    private Promise<Unit> drain(SimNode node, DrainOptions options, Firing firing) {
        if (!node.isRunning()) {
            return Promise.done();
        }
        BooleanSupplier isTakenOver = node.isTakenOverFromNow();
        Promise<DrainOutcome> drained =
                Waiting.called(done -> node.drain(options, reporting(node, firing, done)));
        return drained.flatMap(outcome -> {
            boolean isOwnEnd = node.endedItself().or(node::refusal).isPresent();
            if (outcome instanceof DrainOutcome.NotRunning
                    && (isTakenOver.getAsBoolean() || isOwnEnd)) {
                firing.missed(
                        StepOutcome.Ending.OVERLAPPED,
                        isOwnEnd
                                ? node.name() + " ended itself amid its drain"
                                : "another step ended " + node.name() + " amid its drain");
            } else if (!(outcome instanceof DrainOutcome.Drained)) {
                firing.progress()
                        .check(
                                Outcome.BROKEN,
                                firing.demand(),
                                "drain of " + node.name() + " ended as " + outcome);
            }
            return options.shutdown() && outcome instanceof DrainOutcome.Drained
                    ? waiting.until(() -> !node.isRunning() || isTakenOver.getAsBoolean())
                    : Promise.done();
        });
    }

    private static DrainListener reporting(
            SimNode node, Firing firing, Consumer<DrainOutcome> listener) {
        firing.progress().reports(() -> node.name() + " was still draining");
        return new DrainListener() {
            @Override
            public void onProgress(String line) {
                firing.progress().reports(() -> node.name() + " last printed '" + line + "'");
            }

            @Override
            public void onEnd(DrainOutcome outcome) {
                listener.accept(outcome);
            }
        };
    }

    private Promise<Unit> boot(SimNode node, Optional<ClusterVersion> version, Firing firing) {
        node.restart(version.orElse(node.binary()));
        firing.progress().reports(() -> node.name() + " was still starting");
        return startJudge.judge(List.of(node.location()), firing);
    }

    /**
     * Boots nodes whose process is gone when the disruption ends, all at once: nodes that lack each
     * other's quorum would wait for ever if they came one by one. Without {@code for} the step is
     * complete now, and they stay down until somebody ends it.
     */
    private void bringBack(Firing firing, Disruption disruption) {
        OptionalLong forNanos = firing.step().forNanos();
        disruption.onEnd(() -> {
            // One that ended itself, or that another step has had since, is none of this step's.
            List<Location> gone = disruption.nodes().stream()
                    .filter(node -> node.machine().isRunning()
                            ? !node.machine().isAskedToDrain()
                            : isDown(node.machine()) && node.isKept())
                    .map(DisruptedNode::node)
                    .toList();
            List<Location> down =
                    gone.stream().filter(node -> !node.machine().isRunning()).toList();
            // One that was refused before the fault is refused again, and that is no news.
            List<Location> due = down.stream()
                    .filter(node -> node.machine().refusal().isEmpty())
                    .toList();
            down.forEach(node -> node.machine().boot());
            if (forNanos.isPresent()) {
                firing.progress().healed();
                completeAfter(firing, startJudge.judge(gone, firing));
            } else {
                startJudge.judgeBehind(due, firing);
            }
        });
        if (forNanos.isPresent()) {
            disruptions.endAfter(world.simulation(), forNanos.getAsLong(), disruption::end);
        } else {
            firing.progress().complete();
        }
    }

    /** Whether a machine has a node whose process somebody has ended. */
    private boolean isDown(SimNode machine) {
        return hasNoProcess(machine) && machine.endedItself().isEmpty();
    }

    private boolean hasNoProcess(SimNode machine) {
        return !machine.isRunning() && world.clusters().nodes().contains(machine);
    }
}
