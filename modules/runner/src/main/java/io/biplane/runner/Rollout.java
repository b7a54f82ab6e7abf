package io.biplane.runner;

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
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One firing of the verb {@code rollout}: the rolling update of a Kubernetes StatefulSet. Like one
 * with {@code podManagementPolicy: Parallel}, it watches only the node that it has replaced last.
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

    private final ProcessVerb.Rollout verb;
    private final Firing firing;
    private final Surroundings run;
    private final Simulation simulation;

    /** The nodes that have not had their turn, the next one first. */
    private final Deque<Location> left = new ArrayDeque<>();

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
        next();
    }

    private void next() {
        left.removeIf(node -> !node.isMember());
        // Starting a node that is down takes nothing from the cluster.
        boolean isHarmless = !left.isEmpty() && !left.element().machine().isRunning();
        await(
                () -> verb.waitsForReplication() && !isHarmless
                        ? underReplication()
                        : Optional.empty(),
                deadlineNanos(),
                () -> {
                    if (left.isEmpty()) {
                        firing.progress().complete();
                    } else {
                        withinBudget(left.remove());
                    }
                });
    }

    private void withinBudget(Location node) {
        Optional<String> objection = objection(node);
        if (objection.isEmpty()) {
            await(() -> lackOfPower(node.machine()), deadlineNanos(), () -> terminate(node));
            return;
        }
        firing.progress().heldBack(objection.get());
        run.waiting().until(() -> isOver() || objection(node).isEmpty(), () -> {
            if (!isOver()) {
                firing.progress().heldBack("");
                left.addFirst(node);
                next();
            }
        });
    }

    private Optional<String> objection(Location node) {
        return run.guard()
                .objection(
                        firing.step(),
                        List.of(List.of(node.machine().name())),
                        firing.progress().atNanos());
    }

    private void terminate(Location location) {
        SimNode node = location.machine();
        if (!node.isRunning()) {
            start(location);
            return;
        }
        BooleanSupplier isTakenOver = node.isTakenOverFromNow();
        long killAtNanos = simulation.nowNanos() + verb.graceNanos();
        awaits(node.name() + " was still draining");
        node.drain(SIGTERM, _ -> {});
        BooleanSupplier isGone = () -> !node.isRunning() || isTakenOver.getAsBoolean();
        run.waiting()
                .until(() -> isGone.getAsBoolean() || simulation.nowNanos() >= killAtNanos, () -> {
                    if (!isTakenOver.getAsBoolean()) {
                        if (node.isRunning() && !node.isDrained() && !isOver()) {
                            noteKill(node);
                        }
                        start(location);
                    } else if (!isOver()) {
                        // The SIGKILL was for the process that is gone, not for its successor.
                        firing.missed(
                                StepOutcome.Ending.OVERLAPPED,
                                "another step ended " + node.name() + " amid its drain");
                        left.addFirst(location);
                        next();
                    }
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
    private void start(Location location) {
        SimNode node = location.machine();
        node.restart(verb.version().orElse(node.binary()));
        awaits(node.name() + " had not been probed yet");
        long deadlineNanos = deadlineNanos();
        simulation.after(verb.readiness().delayNanos(), () -> awaitReady(location, deadlineNanos));
    }

    private void awaitReady(Location node, long deadlineNanos) {
        await(
                () -> unreadiness(node),
                deadlineNanos,
                () -> stayReady(node, verb.readiness().minReadyNanos(), deadlineNanos));
    }

    /** A probe that fails starts {@code min_ready} again. */
    private void stayReady(Location node, long leftNanos, long deadlineNanos) {
        long periodNanos = verb.readiness().periodNanos();
        awaits(node.machine().name() + " had not been ready for min_ready yet");
        if (leftNanos < periodNanos) {
            simulation.after(leftNanos, this::next);
            return;
        }
        simulation.after(periodNanos, () -> {
            if (unreadiness(node).isPresent()) {
                awaitReady(node, deadlineNanos);
            } else {
                stayReady(node, leftNanos - periodNanos, deadlineNanos);
            }
        });
    }

    /** Looks now and then once per probe period. If it gives up, the rollout stops and fails. */
    private void await(Supplier<Optional<Obstacle>> look, long deadlineNanos, Runnable then) {
        if (isOver()) {
            return;
        }
        Optional<Obstacle> found = look.get();
        if (found.isEmpty()) {
            then.run();
        } else if (found.get().isPermanent()) {
            fail("the rollout cannot go on: " + found.get().cause());
        } else if (simulation.nowNanos() >= deadlineNanos) {
            fail("the rollout timed out after " + DurationText.print(verb.timeoutNanos()) + ": "
                    + found.get().cause());
        } else {
            awaits(found.get().cause());
            simulation.after(
                    verb.readiness().periodNanos(), () -> await(look, deadlineNanos, then));
        }
    }

    private void fail(String why) {
        firing.progress().check(Outcome.BROKEN, firing.demand(), why);
        firing.progress().missed(StepOutcome.Ending.IN_PART, "the rollout stopped before its end");
        firing.progress().complete();
    }

    private Optional<Obstacle> lackOfPower(SimNode node) {
        return node.host().isPowered()
                ? Optional.empty()
                : Optional.of(new Obstacle(node.name() + " is switched off", isLost(node)));
    }

    /** Why {@code /health?ready=1} would fail. A node that has left the cluster needs no probe. */
    private Optional<Obstacle> unreadiness(Location location) {
        SimNode node = location.machine();
        if (!location.isMember()) {
            return Optional.empty();
        }
        if (node.endedItself().isPresent()) {
            return Optional.of(new Obstacle(
                    node.name() + " ended itself: " + node.endedItself().get(), isLost(node)));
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
