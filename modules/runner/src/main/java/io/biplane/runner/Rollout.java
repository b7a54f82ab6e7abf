package io.biplane.runner;

import io.biplane.base.async.Async;
import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.node.drain.DrainOptions;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.budget.BudgetGuard;
import io.biplane.runner.step.Waiting;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.metrics.RangeCensus;
import io.biplane.testbed.result.Outcome;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One firing of the verb {@code rollout}: the rolling update of a Kubernetes StatefulSet. It goes
 * on only while all nodes that it has replaced are ready, and restarts those that exit by
 * themselves.
 *
 * <pre>
 *   [replication] → SIGTERM → exit, or SIGKILL after the grace → start → probes → min_ready → next
 * </pre>
 *
 * <p>Source: CockroachDB's "Node Shutdown", section "Termination grace period on Kubernetes".
 */
@NullMarked
final class Rollout {
    /** A process that gets SIGTERM drains without a time limit of its own. */
    private static final DrainOptions SIGTERM = new DrainOptions(Duration.ZERO, true);

    /** Source: Kubernetes, "Pod Lifecycle": the back-off starts at 10 s and doubles up to 5 min. */
    private static final long BACK_OFF_NANOS_MIN = 10_000_000_000L;

    private static final long BACK_OFF_NANOS_MAX = 300_000_000_000L;

    private final ProcessVerb.Rollout verb;
    private final Firing firing;
    private final Surroundings run;
    private final Simulation simulation;

    /** The nodes that have not had their turn, the next one first. */
    private final Deque<Location> left = new ArrayDeque<>();

    /** The nodes that have had their turn, in that order. */
    private final List<Location> replaced = new ArrayList<>();

    private boolean hasEnded;

    /** The nodes that were killed before their drains had ended. */
    private final List<String> killed = new ArrayList<>();

    /** @param isOver whether the run is at its end */
    record Surroundings(
            World world,
            Waiting waiting,
            BudgetGuard guard,
            StartJudge starts,
            BooleanSupplier isOver) {}

    /** @param isPermanent whether waiting cannot help */
    private record Obstacle(String cause, boolean isPermanent) {}

    /** Why the rollout stops before its end. */
    private record Stuck(String message) implements Problem {}

    Rollout(ProcessVerb.Rollout verb, Firing firing, Surroundings run) {
        this.verb = verb;
        this.firing = firing;
        this.run = run;
        this.simulation = run.world().simulation();
    }

    void begin() {
        run.world().clusters().nodes().reversed().stream()
                .filter(node -> firing.nodes().contains(node.name()))
                .map(SimNode::location)
                .forEach(left::add);
        Async.during(() -> !hasEnded, this::turn)
                .recover(Stuck.class, this::fail)
                .detach();
    }

    /** Replaces the next node, or waits for something after which the turn starts again. */
    private Promise<Unit> turn() {
        left.removeIf(node -> !node.isMember());
        // Starting a node that is down takes nothing from the cluster.
        boolean isHarmless = !left.isEmpty() && !left.element().machine().isRunning();
        long deadlineNanos = deadlineNanos();
        return await(
                        () -> verb.waitsForReplication()
                                        && !isHarmless
                                        && unreadiness().isEmpty()
                                ? underReplication()
                                : Optional.empty(),
                        deadlineNanos)
                .andThen(() -> unreadiness().isPresent()
                        ? awaitReady(deadlineNanos)
                        : left.isEmpty() ? end() : withinBudget(left.element()));
    }

    private Promise<Unit> withinBudget(Location node) {
        Optional<String> objection = objection(node);
        if (objection.isPresent()) {
            firing.progress().heldBack(objection.get());
            return until(() -> objection(node).isEmpty())
                    .then(_ -> firing.progress().heldBack(""));
        }
        return await(() -> lackOfPower(node.machine()), deadlineNanos())
                .andThen(() -> unreadiness().isEmpty() ? terminate(node) : Promise.done());
    }

    private Optional<String> objection(Location node) {
        return run.guard()
                .objection(
                        firing.step(),
                        List.of(List.of(node.machine().name())),
                        firing.progress().atNanos());
    }

    private Promise<Unit> terminate(Location location) {
        SimNode node = location.machine();
        if (!node.isRunning()) {
            return start(location);
        }
        BooleanSupplier isTakenOver = node.isTakenOverFromNow();
        long killAtNanos = simulation.nowNanos() + verb.graceNanos();
        awaits(node.name() + " was still draining");
        node.drain(SIGTERM, _ -> {});
        return run.waiting()
                .until(() -> !node.isRunning()
                        || isTakenOver.getAsBoolean()
                        || simulation.nowNanos() >= killAtNanos)
                .andThen(() -> {
                    if (!isTakenOver.getAsBoolean()) {
                        if (node.isRunning() && !node.isDrained() && !isOver()) {
                            noteKill(node);
                        }
                        return start(location);
                    }
                    if (!isOver()) {
                        // The SIGKILL was for the process that is gone, not for its successor.
                        firing.missed(
                                StepOutcome.Ending.OVERLAPPED,
                                "another step ended " + node.name() + " amid its drain");
                    }
                    return Promise.done();
                });
    }

    private void noteKill(SimNode node) {
        killed.add(node.name());
        String grace = "the grace period of " + DurationText.print(verb.graceNanos());
        firing.progress().note(node.name() + " is killed: its drain has outlasted " + grace);
        firing.progress()
                .remark(firing.demand() + " killed " + String.join(", ", killed) + " before "
                        + (killed.size() == 1 ? "its drain" : "their drains") + " had ended, after "
                        + grace);
    }

    /** Kills the process if it still runs. */
    private Promise<Unit> start(Location location) {
        SimNode node = location.machine();
        node.restart(verb.version().orElse(node.binary()));
        replaced.add(left.remove());
        restartOnExit(location, BACK_OFF_NANOS_MIN).detach();
        awaits(node.name() + " had not been probed yet");
        long deadlineNanos = deadlineNanos();
        return run.waiting()
                .sleep(verb.readiness().delayNanos())
                .andThen(() -> awaitReady(deadlineNanos));
    }

    /**
     * Restarts a process that has exited by itself, as a kubelet does. One that a step has killed
     * stays down.
     *
     * @param backOffNanos from the exit until the restart
     */
    private Promise<Unit> restartOnExit(Location location, long backOffNanos) {
        BooleanSupplier hasExited = () -> location.isMember()
                && !location.machine().isRunning()
                && location.machine().endedItself().isPresent();
        return until(() -> hasEnded || hasExited.getAsBoolean())
                .andThen(() ->
                        hasEnded ? Promise.<Unit>pending() : run.waiting().sleep(backOffNanos))
                .andThen(() -> {
                    if (!hasEnded && !isOver() && hasExited.getAsBoolean()) {
                        firing.progress()
                                .note(location.machine().name()
                                        + " is started again by the rollout");
                        location.machine().boot();
                    }
                    return restartOnExit(location, Math.min(2 * backOffNanos, BACK_OFF_NANOS_MAX));
                });
    }

    private Promise<Unit> awaitReady(long deadlineNanos) {
        return await(this::unreadiness, deadlineNanos)
                .andThen(() -> stayReady(verb.readiness().minReadyNanos(), deadlineNanos));
    }

    /** A probe of any replaced node that fails starts {@code min_ready} again. */
    private Promise<Unit> stayReady(long leftNanos, long deadlineNanos) {
        long periodNanos = verb.readiness().periodNanos();
        awaits(replaced.getLast().machine().name() + " had not been ready for min_ready yet");
        return leftNanos < periodNanos
                ? run.waiting().sleep(leftNanos)
                : run.waiting()
                        .sleep(periodNanos)
                        .andThen(() -> unreadiness().isPresent()
                                ? awaitReady(deadlineNanos)
                                : stayReady(leftNanos - periodNanos, deadlineNanos));
    }

    /** Never completes if the run ends first. */
    private Promise<Unit> until(BooleanSupplier condition) {
        return run.waiting()
                .until(() -> isOver() || condition.getAsBoolean())
                .andThen(() -> isOver() ? Promise.pending() : Promise.done());
    }

    /** Looks now and then once per probe period. If it gives up, the rollout stops and fails. */
    private Promise<Unit> await(Supplier<Optional<Obstacle>> look, long deadlineNanos) {
        return run.waiting()
                .repeat(
                        verb.readiness().periodNanos(),
                        () -> isOver()
                                ? Promise.pending()
                                : look.get()
                                        .map(found -> onObstacle(found, deadlineNanos))
                                        .orElse(Promise.ready(Optional.of(Unit.UNIT))));
    }

    private Promise<Optional<Unit>> onObstacle(Obstacle found, long deadlineNanos) {
        if (found.isPermanent()) {
            return Promise.failed(new Stuck("the rollout cannot go on: " + found.cause()));
        }
        if (simulation.nowNanos() >= deadlineNanos) {
            return Promise.failed(new Stuck("the rollout timed out after "
                    + DurationText.print(verb.timeoutNanos()) + ": " + found.cause()));
        }
        awaits(found.cause());
        return Promise.ready(Optional.empty());
    }

    private Promise<Unit> fail(Stuck why) {
        firing.progress().check(Outcome.BROKEN, firing.demand(), why.message());
        firing.progress().missed(StepOutcome.Ending.IN_PART, "the rollout stopped before its end");
        return end();
    }

    private Promise<Unit> end() {
        hasEnded = true;
        firing.progress().complete();
        return Promise.done();
    }

    private Optional<Obstacle> lackOfPower(SimNode node) {
        return node.host().isPowered()
                ? Optional.empty()
                : Optional.of(new Obstacle(node.name() + " is switched off", isLost(node)));
    }

    /** The first replaced node that is not ready; one that never will be has priority. */
    private Optional<Obstacle> unreadiness() {
        return replaced.stream()
                .flatMap(node -> unreadiness(node).stream())
                .min(Comparator.comparing(obstacle -> !obstacle.isPermanent()));
    }

    /** Why {@code /health?ready=1} would fail. A node that has left the cluster needs no probe. */
    private Optional<Obstacle> unreadiness(Location location) {
        SimNode node = location.machine();
        if (!location.isMember()) {
            return Optional.empty();
        }
        if (node.endedItself().isPresent()) {
            return Optional.of(new Obstacle(
                    node.name() + " ended itself: " + node.endedItself().get(), false));
        }
        Optional<String> refusal = node.refusal()
                .map(why -> node.name() + " refused to start: " + why)
                .or(node::serverRefusal);
        if (refusal.isPresent()) {
            return Optional.of(new Obstacle(refusal.get(), true));
        }
        return clusterOf(node).status().stream()
                .filter(status -> status.name().equals(node.name()))
                .filter(status -> !status.isLive() || status.isDraining() || isPaused(node))
                .map(status -> new Obstacle(
                        node.name() + " is " + (isPaused(node) ? "paused" : status.state()),
                        isLost(node)))
                .findFirst();
    }

    private Optional<Obstacle> underReplication() {
        return run.world().clusters().all().stream()
                .filter(cluster -> firing.nodes().stream().anyMatch(cluster::has))
                .flatMap(cluster -> underReplication(cluster).stream())
                .findFirst();
    }

    /** It is permanent if a range has more voters than there are machines left for them. */
    private Optional<Obstacle> underReplication(SimCluster cluster) {
        List<RangeDescriptor> ranges = RangeCensus.underreplicated(cluster);
        if (ranges.isEmpty()) {
            return Optional.empty();
        }
        Stream<String> notLive = cluster.status().stream()
                .filter(node ->
                        !node.isLive() && cluster.node(node.name()).location().isMember())
                .map(node -> node.name() + " is " + node.state());
        Stream<String> gone = Availability.former(cluster).stream().map(node -> node + " is gone");
        long machines = cluster.machines().stream()
                .filter(machine -> cluster.isSpare(machine) || !isLost(machine))
                .count();
        boolean lacksMachines = ranges.stream()
                .anyMatch(range -> range.replicas().stream()
                                .filter(replica -> replica.isVoter() || replica.isNonVoter())
                                .count()
                        > machines);
        return Optional.of(new Obstacle(
                ranges.size() + (ranges.size() == 1 ? " range is" : " ranges are")
                        + " under-replicated"
                        + Stream.concat(notLive, gone)
                                .map(why -> "; " + why)
                                .collect(Collectors.joining())
                        + (lacksMachines ? "; no node is left to take the replicas" : ""),
                lacksMachines));
    }

    private SimCluster clusterOf(SimNode node) {
        return run.world().clusters().of(node.name());
    }

    private static boolean isPaused(SimNode node) {
        return node.host().cpu().isPaused();
    }

    private boolean isLost(SimNode node) {
        return run.starts().isLost(node, firing);
    }

    private boolean isOver() {
        return run.isOver().getAsBoolean();
    }

    private long deadlineNanos() {
        return simulation.nowNanos() + verb.timeoutNanos();
    }

    private void awaits(String otherwise) {
        firing.progress().awaits(StepOutcome.Ending.CUT_OFF, otherwise);
    }
}
