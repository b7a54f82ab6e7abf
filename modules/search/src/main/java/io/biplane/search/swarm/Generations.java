package io.biplane.search.swarm;

import io.biplane.clustered.lease.Leases;
import io.biplane.runner.swarm.Exploration;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.model.Lineage;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Opens the runs of a swarm, a generation at a time, and says what each has of other seeds. A
 * generation learns from those before the last one, run by run in order of their numbers: so what
 * it is made of does not depend on who was quicker, and nobody waits for the slowest run.
 *
 * <p>Thread-safe.
 */
public final class Generations {
    /** Runs of a generation. Our choice: some minutes of one processor. */
    static final int SIZE = 256;

    private final Orders orders;
    private final Leases leases;
    /** By file. */
    private final Map<String, Exploration> explorations = new TreeMap<>();
    /** By number; of those that are learnt from only what is needed no more is gone. */
    private final Map<Integer, SwarmRun> ended = new TreeMap<>();
    /** By number; of runs that were broken before, and of those that are open and have learnt. */
    private final Map<Integer, Lineage> drawsOf = new TreeMap<>();
    /** Runs that were learnt from. */
    private int learnt;

    /**
     * The first two generations are open.
     *
     * @param kept by number, the draws with which runs were broken before: they have them again,
     *     whatever is learnt
     */
    public Generations(Orders orders, Leases leases, Map<Integer, Lineage> kept) {
        this.orders = orders;
        this.leases = leases;
        kept.forEach((number, draws) -> drawsOf.put(number, ifPossible(number, draws)));
        orders.files().forEach(file -> explorations.put(file.file(), new Exploration()));
        leases.open(2 * SIZE);
    }

    /** What a run that is open has of other seeds. */
    public synchronized Lineage drawsOf(int number) {
        return drawsOf.getOrDefault(number, Lineage.NONE);
    }

    /**
     * What takes each run that is over. A swarm that does not explore has all runs open at once.
     */
    public Consumer<SwarmRun> learning(boolean explores, ToIntFunction<SwarmRun> numberOf) {
        if (!explores) {
            leases.open(orders.count());
            return run -> {};
        }
        return run -> ended(numberOf.applyAsInt(run), run);
    }

    private synchronized void ended(int number, SwarmRun run) {
        ended.put(number, run);
        while (isNextComplete()) {
            for (int end = learnt + SIZE; learnt < end; learnt++) {
                SwarmRun next = ended.remove(learnt);
                explorations.get(next.file()).learn(next);
            }
            int from = learnt + SIZE;
            for (int later = from; later < Math.min(from + SIZE, orders.count()); later++) {
                drawsOf.computeIfAbsent(later, this::draw);
            }
            leases.open(from + SIZE);
        }
    }

    private boolean isNextComplete() {
        for (int number = learnt; number < learnt + SIZE; number++) {
            if (!ended.containsKey(number)) {
                return false;
            }
        }
        return true;
    }

    private Lineage draw(int number) {
        Exploration exploration = explorations.get(orders.file(number).file());
        return ifPossible(number, exploration.drawsOf(orders.seed(number)));
    }

    private Lineage ifPossible(int number, Lineage draws) {
        return orders.isPossible(number, draws) ? draws : Lineage.NONE;
    }
}
