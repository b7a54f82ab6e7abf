package io.biplane.clustered.worker;

import io.biplane.clustered.message.ToWorker;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The runs that this process makes. They outlive the actor system through which they came: whoever
 * listens when one is over tells the coordinator of that time.
 */
final class Runs implements AutoCloseable {
    private final Simulator simulator;
    private final Spool spool;
    private final ExecutorService threads;
    private final TreeSet<Spool.Place> underWay = new TreeSet<>();
    private final AtomicBoolean over = new AtomicBoolean();
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
    private Consumer<Spool.Place> listener = place -> {};

    Runs(Simulator simulator, Spool spool, int slots) {
        this.simulator = simulator;
        this.spool = spool;
        this.threads = Executors.newFixedThreadPool(slots, task -> {
            Thread thread = new Thread(task, "biplane-worker");
            thread.setDaemon(true);
            return thread;
        });
    }

    Spool spool() {
        return spool;
    }

    /** Why this process cannot make runs; empty while it can. */
    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Who is told of each run that is over or given up, by the thread that made it. */
    synchronized void onMade(Consumer<Spool.Place> told) {
        listener = told;
    }

    /** Makes a run, unless it was made or is being made. */
    synchronized void start(ToWorker.Order order, ToWorker.Job job) {
        Spool.Place place = new Spool.Place(order.id(), job.number());
        if (!spool.has(place) && underWay.add(place)) {
            threads.execute(() -> make(order, job, place));
        }
    }

    /** Runs of an order that were leased and are not made yet. */
    synchronized List<Integer> underWay(String order) {
        return underWay.stream()
                .filter(place -> place.order().equals(order))
                .map(Spool.Place::job)
                .toList();
    }

    private void make(ToWorker.Order order, ToWorker.Job job, Spool.Place place) {
        BooleanSupplier isOver = over::get;
        try {
            if (!isOver.getAsBoolean()) {
                // A swarm that goes on without this worker makes the run to its end.
                simulator
                        .run(order, job, isOver)
                        .filter(run -> !threads.isShutdown())
                        .ifPresent(run -> spool.add(place, run));
            }
        } catch (RuntimeException failed) {
            failure.compareAndSet(null, failed);
            return;
        } catch (Error fatal) {
            // Else the run would stay under way, and nobody else would get it.
            failure.compareAndSet(null, new IllegalStateException("a run has no result", fatal));
            return;
        }
        Consumer<Spool.Place> told;
        synchronized (this) {
            underWay.remove(place);
            told = listener;
        }
        told.accept(place);
    }

    /** The swarm is over: all runs are given up, and what they have found so far is kept. */
    void giveUp() {
        over.set(true);
    }

    boolean isGivenUp() {
        return over.get();
    }

    /** Whether no run of an order is under way, and all its results have arrived. */
    synchronized boolean isSettled(String order) {
        return underWay(order).isEmpty()
                && spool.all().keySet().stream()
                        .noneMatch(place -> place.order().equals(order));
    }

    /** Gives up all runs, and keeps nothing of them. */
    @Override
    public void close() {
        threads.shutdown();
        giveUp();
    }
}
