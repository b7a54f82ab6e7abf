package io.biplane.runner.step;

import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.cluster.SimCluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits, in virtual time, for something outside to become true. */
public final class Waiting {
    /** How often it looks. Our choice: finer than anything a report shows. */
    private static final long POLL_NANOS = 10_000_000L;

    private final Simulation simulation;

    /** Those that wait for their turn, in the order in which they came. */
    private final List<Waiter> line = new ArrayList<>();

    /** Whether a look at the line is due; one serves all of it. */
    private boolean isLookedAt;

    private record Waiter(Supplier<Object> kind, BooleanSupplier condition, Runnable then) {}

    /** In the time of that simulation. */
    public Waiting(Simulation simulation) {
        this.simulation = simulation;
    }

    /**
     * Runs {@code then} once the condition holds; at once when it does already. Waits as long as
     * the run lasts.
     */
    public void until(BooleanSupplier condition, Runnable then) {
        if (condition.getAsBoolean()) {
            then.run();
        } else {
            simulation.after(POLL_NANOS, () -> until(condition, then));
        }
    }

    /**
     * The same for a condition that may hold for an instant only.
     *
     * @param signal calls its argument at such instants, until that returns false
     */
    public void until(BooleanSupplier condition, Consumer<BooleanSupplier> signal, Runnable then) {
        boolean[] isDone = {false};
        BooleanSupplier stillWaits = () -> {
            if (!isDone[0] && condition.getAsBoolean()) {
                isDone[0] = true;
                then.run();
            }
            return !isDone[0];
        };
        signal.accept(stillWaits);
        until(() -> !stillWaits.getAsBoolean(), () -> {});
    }

    /**
     * The same for what several may wait for: of those whose conditions hold, who came first goes
     * first. One whose condition does not hold keeps nobody waiting but those of its kind.
     *
     * @param kind equal for those who wait for the same, of whom only the first is asked
     */
    public void inLine(Supplier<Object> kind, BooleanSupplier condition, Runnable then) {
        line.add(new Waiter(kind, condition, then));
        if (!isLookedAt) {
            isLookedAt = true;
            until(
                    () -> {
                        serveLine();
                        return line.isEmpty();
                    },
                    () -> isLookedAt = false);
        }
    }

    /** Lets all in the line go who can, before a newcomer takes what they have waited for. */
    public void serveLine() {
        List<Object> kept = new ArrayList<>();
        // One that goes may begin what comes here again.
        for (Waiter waiter : List.copyOf(line)) {
            if (kept.contains(waiter.kind().get()) || !line.contains(waiter)) {
                continue;
            }
            if (waiter.condition().getAsBoolean()) {
                line.remove(waiter);
                waiter.then().run();
            } else {
                kept.add(waiter.kind().get());
            }
        }
    }

    /**
     * An administrator asks as soon as a node is up, and another one if that is gone before it
     * answers; for what is the same when done twice.
     *
     * @param ask is given what asks again
     */
    public void forOperatorsNode(SimCluster cluster, Consumer<Runnable> ask) {
        until(
                () -> cluster.operatorsNode().isPresent(),
                () -> ask.accept(() -> forOperatorsNode(cluster, ask)));
    }
}
