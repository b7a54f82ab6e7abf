package io.biplane.testbed.runner;

import io.biplane.testbed.cluster.SimNode;

import java.util.List;
import java.util.function.Predicate;

/**
 * Nodes whose processes ended themselves, over their clocks or over disks that hang. Nobody starts
 * such a process by itself, as no operator's tool would: it stays down until {@code restart}, until
 * the fault that was in force when it ended is over, or until {@code heal}; one that a fault ends
 * when that is over already comes back at once.
 */
final class SelfEnded {
    private final World world;
    private final NodeVerbs nodes;

    SelfEnded(World world, NodeVerbs nodes) {
        this.world = world;
        this.nodes = nodes;
    }

    /** Those that ended at an instant or later, and are not on one of the machines to leave out. */
    List<SimNode> since(long atNanos, List<String> leftOut) {
        return world.clusters().nodes().stream()
                .filter(node -> node.endedItselfSince(atNanos) && !node.isRunning())
                .filter(node -> !leftOut.contains(node.name()))
                .toList();
    }

    /**
     * A process may learn late of what a fault has done: a write that found no room is answered
     * when the disk hangs no more, or the pause is over. Who ends itself then is started again.
     *
     * @param machines on which a fault has just ended; only the processes that run now are meant
     * @param isUnderAnother whether a machine has another such fault in force, whose end sees to it
     */
    void bringBackLate(
            List<String> machines,
            Predicate<String> isUnderAnother,
            String why,
            VerbExecutor.Progress progress) {
        for (String machine : machines) {
            SimNode node = world.clusters().node(machine);
            node.onEndOverDisk(() -> {
                if (!node.isRunning() && !isUnderAnother.test(machine)) {
                    bringBack(List.of(node), why, progress, () -> {});
                }
            });
        }
    }

    /** Starts them; goes on once each serves, or has ended again. */
    void bringBack(List<SimNode> ended, String why, VerbExecutor.Progress progress, Runnable next) {
        if (ended.isEmpty()) {
            next.run();
            return;
        }
        for (SimNode node : ended) {
            progress.note(node.name() + " is started again: " + why);
            node.boot();
        }
        nodes.awaitUp(ended.stream().map(SimNode::location).toList(), next);
    }
}
