package io.biplane.runner;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.step.DisruptedNode;
import io.biplane.runner.step.Starts;
import io.biplane.runner.step.Waiting;
import io.biplane.scenario.timeline.Refusal;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Says of a step what has become of the processes that it has started. */
final class StartJudge {
    private final World world;
    private final Waiting waiting;
    private final Starts starts;
    /** Whether something may start or decommission a node while a step is not over. */
    private final BiPredicate<SimNode, TimelineStep> isWorthWaiting;
    /** Whether the run is at its end. */
    private final BooleanSupplier isOver;

    StartJudge(
            World world,
            Waiting waiting,
            Starts starts,
            BiPredicate<SimNode, TimelineStep> isWorthWaiting,
            BooleanSupplier isOver) {
        this.isWorthWaiting = isWorthWaiting;
        this.world = world;
        this.waiting = waiting;
        this.starts = starts;
        this.isOver = isOver;
    }

    /** Whether a node is down or drained, and stays so for as long as a step waits for it. */
    boolean isLost(SimNode node, Firing firing) {
        return (!node.isRunning() || node.isAskedToDrain())
                && !isWorthWaiting.test(node, firing.step());
    }

    /** Completes when the nodes, which have just been started, are up or will not be. */
    Promise<Unit> judge(List<Location> nodes, Firing firing) {
        return waiting.until(starts.areOver(nodes, one -> judge(one, firing)));
    }

    /** The same, but what comes of them behind the run is only waited for. */
    void judgeWithinRun(List<Location> nodes, Firing firing, Runnable next) {
        Consumer<DisruptedNode> verdict = one -> {
            if (!isOver.getAsBoolean()) {
                judge(one, firing);
            }
        };
        waiting.until(starts.areOver(nodes, verdict), next);
    }

    /** For a step that is done already, and which no other can overlap any more. */
    void judgeBehind(List<Location> nodes, Firing firing) {
        Consumer<DisruptedNode> verdict = one -> {
            if (!isOver.getAsBoolean() && overlap(one, firing).isEmpty()) {
                judge(one.machine(), firing);
            }
        };
        if (!isOver.getAsBoolean()) {
            waiting.until(starts.areOver(nodes, verdict), () -> {});
        }
    }

    private void judge(DisruptedNode one, Firing firing) {
        overlap(one, firing)
                .ifPresentOrElse(
                        why -> firing.missed(StepOutcome.Ending.OVERLAPPED, why),
                        () -> judge(one.machine(), firing));
    }

    /** Whoever has started a node's present process answers for that one. */
    private Optional<String> overlap(DisruptedNode one, Firing firing) {
        SimNode node = one.machine();
        if (one.isDrainedEarly()) {
            return Optional.of("another step drained " + node.name() + " amid its start");
        }
        boolean isOpen = node.isRunning()
                ? !node.isReady()
                : node.endedItself().isEmpty() && world.clusters().nodes().contains(node);
        boolean isAsWanted =
                node.refusal().isPresent() && firing.step().verb().refusal().isPresent();
        return isOpen && !isAsWanted && !one.isKept()
                ? Optional.of("another step ended " + node.name() + " amid its start")
                : Optional.empty();
    }

    private void judge(SimNode node, Firing firing) {
        Optional<Refusal> refusal = firing.step().verb().refusal();
        VerbExecutor.Progress progress = firing.progress();
        String name = firing.demand();
        Optional<String> refused = node.refusal();
        boolean isSuccessor = node.id().filter(node.wipedNodes()::contains).isPresent();
        if (refusal.isEmpty()
                && !isSuccessor
                && !Availability.members(world.clusters().of(node.name())).contains(node)) {
            refused.ifPresent(text -> firing.staysDown(node.name() + " is decommissioned"));
            return;
        }
        // A fault has taken place whatever becomes of the start behind it.
        boolean isFault = firing.step().verb().facts().fault();
        if (refused.isPresent() && !isFault && node.endedItself().isEmpty()) {
            progress.refused();
        }
        if (refusal.isPresent()) {
            String otherwise = node.name() + " was not refused with " + node.binary();
            firing.demands(refusal.get(), refused.or(node::serverRefusal), otherwise);
        } else if (node.endedItself().isPresent()) {
            progress.note(node.name() + " has not come up: it has ended itself");
        } else if (node.hasMetDamage()) {
            String why = node.name() + " stays down with its damaged disk: " + refused.get();
            if (firing.step().verb().cost() == Cost.NODES_IN_TURN) {
                firing.missed(StepOutcome.Ending.OVERLAPPED, why); // it was meant to start it
            } else {
                progress.note(why);
            }
        } else if (refused.isPresent()) {
            progress.check(
                    Outcome.BROKEN, name, node.name() + " refused to start: " + refused.get());
        } else if (!node.isReady()) {
            progress.check(Outcome.BROKEN, name, starts.lateness(node));
        } else if (!isFault) {
            node.serverRefusal().ifPresent(why -> firing.missed(StepOutcome.Ending.IN_PART, why));
        }
    }
}
