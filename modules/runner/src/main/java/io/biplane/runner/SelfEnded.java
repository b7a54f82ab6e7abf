package io.biplane.runner;

import io.biplane.kernel.trace.StateChange;
import io.biplane.node.change.NodeChange;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.settings.kv.ClockLimits;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Nodes whose processes ended themselves, over their clocks or over disks that hang. Nobody starts
 * such a process by itself, as no operator's tool would: it stays down until {@code restart}, until
 * the fault that was in force when it ended is over, or until {@code heal}; one that a fault ends
 * when that is over already comes back at once.
 */
final class SelfEnded {
    private final World world;
    private final StartJudge startJudge;

    /** Their own fault is over, and another would end them again. */
    private final List<SimNode> keptDown = new ArrayList<>();

    SelfEnded(World world, StartJudge startJudge) {
        this.world = world;
        this.startJudge = startJudge;
    }

    /** Those that ended at an instant or later. */
    List<SimNode> since(long atNanos) {
        return world.clusters().nodes().stream()
                .filter(node -> node.endedItselfSince(atNanos) && !node.isRunning())
                .toList();
    }

    /** Names of those that the end of a fault of clocks, in force since an instant, may start. */
    Stream<String> overClocksSince(long atNanos) {
        return since(0).stream()
                .filter(node -> !node.hasEndedOverDisk())
                .filter(node -> node.endedItselfSince(atNanos) || keptDown.contains(node))
                .map(SimNode::name);
    }

    /**
     * Who may come back now: of those whose fault has just ended, and of those that another fault
     * has kept down before. The rest waits for the next time.
     */
    List<SimNode> release(List<SimNode> due, Predicate<SimNode> isKeptDown) {
        List<SimNode> all = since(0).stream()
                .filter(node -> due.contains(node) || keptDown.contains(node))
                .toList();
        keptDown.clear();
        keptDown.addAll(all.stream().filter(isKeptDown).toList());
        return all.stream().filter(node -> !keptDown.contains(node)).toList();
    }

    /** Whether its clock is too far from those of half of the others for a process to go on. */
    boolean hasClockBeyondLimit(SimNode node) {
        ClockLimits limits = world.scenario().environment().clocks().limits();
        List<SimNode> all = world.clusters().of(node.name()).nodes();
        long wallNanos = node.host().clock().wallNanos();
        long far = all.stream()
                .mapToLong(other -> Math.abs(other.host().clock().wallNanos() - wallNanos))
                .filter(nanos -> nanos > limits.toleratedNanos())
                .count();
        return limits.endsProcess() && far > 0 && 2 * far >= all.size() - 1;
    }

    /**
     * A process may learn late of what a fault has done: a write that found no room is answered
     * when the disk hangs no more, or the pause is over; offsets of clocks that were measured count
     * for a while. Who ends itself then is started again.
     *
     * @param machines which a fault that has just ended has endangered; only the processes that run
     *     now are meant
     * @param isOverDisk whether ends over a disk are meant, or those over a clock
     * @param isKeptDown whether another fault would end a process again
     */
    void bringBackLate(
            List<SimNode> machines,
            boolean isOverDisk,
            Predicate<SimNode> isKeptDown,
            String why,
            Firing firing) {
        for (SimNode node : machines) {
            node.onSelfEnd(() -> {
                if (node.isRunning() || node.hasEndedOverDisk() != isOverDisk) {
                    return;
                }
                if (isKeptDown.test(node)) {
                    keptDown.add(node);
                } else {
                    bringBack(List.of(node), why, firing, () -> {});
                }
            });
        }
    }

    /** Starts them; goes on once each serves, or has ended again. */
    void bringBack(List<SimNode> ended, String why, Firing firing, Runnable next) {
        if (ended.isEmpty()) {
            next.run();
            return;
        }
        for (SimNode node : ended) {
            firing.progress().note(node.name() + " is started again: " + why);
            node.boot();
        }
        startJudge.judgeWithinRun(ended.stream().map(SimNode::location).toList(), firing, next);
    }

    /** For a note; empty unless the change says that a node ends itself. */
    static Optional<String> words(String host, StateChange change) {
        if (change instanceof NodeChange.EndedOverClock ended) {
            return Optional.of(host + " ends itself: " + ended.reason());
        }
        return change instanceof NodeChange.EndedOverDisk ended
                ? Optional.of(host + " ends itself: " + ended.reason())
                : Optional.empty();
    }
}
