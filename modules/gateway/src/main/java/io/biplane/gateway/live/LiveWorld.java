package io.biplane.gateway.live;

import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.pace.WallClock;
import io.biplane.kernel.sim.Simulation;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * One history of a live session: its simulation, and the state that follows the simulation from its
 * boot. A rewind builds a second one, which has no effect outside until the session adopts it.
 */
@NullMarked
final class LiveWorld implements AutoCloseable {
    private final Exchanges exchanges = new Exchanges();
    private final Set<String> upNodes = new TreeSet<>();
    private final Set<String> unfiredFaults = new LinkedHashSet<>();
    private final SessionWorld world;
    private final PacerTempo tempo;
    private Runnable showInPages = () -> {};
    private BiConsumer<String, Boolean> processListener = (node, isUp) -> {};

    /** Attaches observers to clusters that have not booted yet. */
    @FunctionalInterface
    interface Observers {
        /** Returns the action that makes the web console show this world. */
        Runnable attach(SessionWatch watch, Map<SimCluster, String> homes);
    }

    /**
     * Boots the clusters, up to the session's zero.
     *
     * @param between is called between two stretches of the paced simulation
     */
    LiveWorld(SessionPlan plan, SourceUris uris, Observers observers, Runnable between) {
        PacerTempo[] made = new PacerTempo[1];
        this.world = new SessionWorld(plan, uris, (watch, homes) -> {
            Simulation simulation = watch.run().simulation();
            watch.run().scenario().timeline().stream()
                    .filter(TimelineStep::disturbs)
                    .forEach(step -> unfiredFaults.add(step.id()));
            watch.faults().onChange(window -> unfiredFaults.remove(window.step()));
            showInPages = observers.attach(watch, homes);
            made[0] = new PacerTempo(
                    simulation,
                    WallClock.system(),
                    () -> exchanges.isAnyDue(simulation.nowNanos()),
                    between);
            return made[0];
        });
        this.tempo = made[0];
        world.clusters().nodes().forEach(node -> upNodes.add(node.name()));
        world.border().onProcess((node, isUp) -> {
            if (isUp) {
                upNodes.add(node);
            } else {
                upNodes.remove(node);
            }
            processListener.accept(node, isUp);
        });
    }

    SessionWorld world() {
        return world;
    }

    Simulation simulation() {
        return world.simulation();
    }

    PacerTempo tempo() {
        return tempo;
    }

    Exchanges exchanges() {
        return exchanges;
    }

    List<String> unfiredFaults() {
        return List.copyOf(unfiredFaults);
    }

    boolean isUp(String node) {
        return upNodes.contains(node);
    }

    /** As {@link Border#onProcess}, but silent about the processes that end with this world. */
    void onProcess(BiConsumer<String, Boolean> listener) {
        processListener = listener;
    }

    void showInPages() {
        showInPages.run();
    }

    /** Lets in all submitted input at the current instant. */
    void letIn() {
        tempo.pacer().letIn();
    }

    @Override
    public void close() {
        processListener = (node, isUp) -> {};
        world.close();
    }
}
