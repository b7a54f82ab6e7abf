package io.biplane.runner.step;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.kernel.sim.Simulation;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits, in virtual time, for something outside to become true. */
public final class Waiting {
    /** How often it looks. Our choice: finer than anything a report shows. */
    private static final long POLL_NANOS = 10_000_000L;

    /** After so long a silent node is given up, if another would be asked by then. Our choice. */
    private static final long ANSWER_NANOS = 10_000_000_000L;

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

    /** Completes once the condition holds; at once when it does already. */
    public Promise<Unit> until(BooleanSupplier condition) {
        return called(done -> until(condition, () -> done.accept(Unit.UNIT)));
    }

    public Promise<Unit> sleep(long nanos) {
        return called(done -> simulation.after(nanos, () -> done.accept(Unit.UNIT)));
    }

    /** The first value that {@code request} passes to its callback. */
    public static <T> Promise<T> called(Consumer<Consumer<T>> request) {
        Promise<T> first = Promise.pending();
        request.accept(value -> first.settleIfPending(new Promise.Success<>(value)));
        return first;
    }

    /** Makes attempts, with a pause after each, until one has a result. */
    public <T> Promise<T> repeat(long pauseNanos, Supplier<Promise<Optional<T>>> attempt) {
        return Async.<Unit, T>loop(
                Unit.UNIT,
                _ -> attempt.get()
                        .flatMap(result -> result.isPresent()
                                ? Promise.ready(Async.end(result.get()))
                                : sleep(pauseNanos).map(Async::again)));
    }

    /** The answer to a request. Empty if, after some patience, {@code isLost} holds first. */
    public <T> Promise<Optional<T>> answer(
            Consumer<Consumer<T>> request, long patienceNanos, BooleanSupplier isLost) {
        Promise<Optional<T>> first = Promise.pending();
        Consumer<Optional<T>> end = value -> first.settleIfPending(new Promise.Success<>(value));
        request.accept(answer -> end.accept(Optional.of(answer)));
        simulation.after(
                patienceNanos,
                () -> until(
                        () -> first.isComplete() || isLost.getAsBoolean(),
                        () -> end.accept(Optional.empty())));
        return first;
    }

    /** The node that an administrator asks, as soon as one is up. */
    public Promise<SimNode> operatorsNode(SimCluster cluster) {
        return until(() -> cluster.operatorsNode().isPresent())
                .map(_ -> cluster.operatorsNode().orElseThrow());
    }

    /**
     * Asks the administrator's node. One that does not answer may be cut off or paused: then the
     * next one is asked, so the request must be safe to repeat.
     */
    public <T> Promise<T> ask(SimCluster cluster, BiConsumer<SimNode, Consumer<T>> request) {
        return operatorsNode(cluster)
                .flatMap(asked -> this.<T>answer(
                        done -> request.accept(asked, done),
                        ANSWER_NANOS,
                        () -> !cluster.operatorsNode().equals(Optional.of(asked))))
                .flatMap(answer ->
                        answer.map(Promise::ready).orElseGet(() -> ask(cluster, request)));
    }

    /** Runs a statement as soon as a node is up. */
    public Promise<StatementResult> runSql(SimCluster cluster, String virtualCluster, String sql) {
        return operatorsNode(cluster)
                .andThen(() -> called(done -> cluster.runSql(virtualCluster, sql, done)));
    }
}
