package io.biplane.cli.swarm;

import io.biplane.clustered.lease.Leases;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.runner.swarm.Exploration;
import io.biplane.testbed.runner.swarm.SwarmRun;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Opens the runs of a swarm, a generation at a time, and says which seeds draw the faults and
 * conditions of each. A generation learns from those before the last one, run by run in order of
 * their numbers: so what it is made of does not depend on who was quicker, and nobody waits for the
 * slowest run.
 *
 * <p>Thread-safe.
 */
final class Generations {
    /** Runs of a generation. Our choice: some minutes of one processor. */
    static final int SIZE = 256;

    private final Orders orders;
    private final Leases leases;
    private final Set<Integer> own;
    /** By file. */
    private final Map<String, Exploration> explorations = new TreeMap<>();
    /** By number; of those that are learnt from only what is needed no more is gone. */
    private final Map<Integer, SwarmRun> ended = new TreeMap<>();
    /** By number; runs that draw for themselves have none. */
    private final Map<Integer, List<Long>> drawsOf = new TreeMap<>();
    /** Runs that were learnt from. */
    private int learnt;

    /**
     * The first two generations are open.
     *
     * @param own runs that draw for themselves whatever was learnt: so they were broken before
     */
    Generations(Orders orders, Leases leases, Set<Integer> own) {
        this.own = own;
        this.orders = orders;
        this.leases = leases;
        orders.files().forEach(file -> explorations.put(file.file(), new Exploration()));
        leases.open(2 * SIZE);
    }

    /** Seeds that draw the faults and conditions of a run that is open; empty: its own. */
    synchronized List<Long> drawsOf(int number) {
        return drawsOf.getOrDefault(number, List.of());
    }

    /** A run is over. */
    synchronized void ended(int number, SwarmRun run) {
        ended.put(number, run);
        while (isNextComplete()) {
            for (int end = learnt + SIZE; learnt < end; learnt++) {
                SwarmRun next = ended.remove(learnt);
                explorations.get(next.file()).learn(next);
            }
            int from = learnt + SIZE;
            for (int later = from; later < Math.min(from + SIZE, orders.count()); later++) {
                if (!own.contains(later)) {
                    drawsOf.put(later, draw(orders.file(later), orders.seed(later)));
                }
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

    private List<Long> draw(ScenarioFile file, long seed) {
        List<Long> found = explorations.get(file.file()).drawsOf(seed);
        try {
            file.swarming(found).scenarios(seed);
            return found;
        } catch (InvalidScenario together) {
            // What each of two runs had need not be possible at once.
            return List.of();
        }
    }
}
