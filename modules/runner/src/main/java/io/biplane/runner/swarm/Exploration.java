package io.biplane.runner.swarm;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.model.Lineage;
import io.biplane.testbed.result.ChangesSeen;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the runs of one file have reached so far, and what further runs are made of. What is reached
 * is a kind of state change, at all or during a kind of fault, so and so often. A run that reaches
 * something first is kept: later ones have its faults and conditions again, a part of them drawn
 * anew, and their own seed for all else. Others are spliced: they have all decisions of the run
 * that reached a rare thing soonest until it had, and their own from there on.
 *
 * <p>Whoever learns from the same runs in the same order draws the same. Sources: coverage-guided
 * fuzzing with counts in powers of two, as in AFL (Zalewski, "Technical 'whitepaper' for
 * afl-fuzz"); going back to what is seldom reached by the shortest way known, as in Ecoffet et al.,
 * "First return, then explore", Nature 590, 2021.
 */
public final class Exploration {
    /**
     * Seeds that a run's draws come from at most. Our choice: the command to repeat a run has to be
     * readable.
     */
    private static final int SEEDS_MAX = 12;

    /** Runs that go on drawing for themselves: what was kept may lead nowhere. Our choice. */
    private static final double OWN_SHARE = 0.25;

    /** Of the others, those that are spliced. Our choice. */
    private static final double SPLICED_SHARE = 0.25;

    /** Splices of a run at most. Our choice, as {@link #SEEDS_MAX}. */
    private static final int SPLICES_MAX = 8;

    /** By fault, kind and magnitude, the runs that have reached it. */
    private final TreeMap<String, Integer> reached = new TreeMap<>();

    /** Of those, the soonest way there that has broken nothing. */
    private final TreeMap<String, Way> ways = new TreeMap<>();

    /** Which seeds drew what the runs had that were kept; never empty lists. */
    private final List<List<Long>> kept = new ArrayList<>();

    /** A run, and the instant since its zero by which it had reached something. */
    private record Way(long seed, Lineage drawsOf, long atNanos) {
        Lineage spliced() {
            return drawsOf.splicedAt(atNanos, seed);
        }
    }

    /** Different things that were reached. */
    public int reachedCount() {
        return reached.size();
    }

    /** Takes a run into account. */
    public void learn(SwarmRun run) {
        int before = reached.size();
        ChangesSeen changes = run.reach().changes();
        changes.forEach((fault, kind, magnitude) -> {
            // Who has seen it eight times has also seen it once.
            for (int less = magnitude; less > 0; less--) {
                reached.merge(fault + ' ' + kind + ' ' + less, 1, Integer::sum);
            }
            Way way = new Way(run.seed(), run.drawsOf(), changes.sinceNanos(fault, kind));
            // Behind a broken run its failure would only come back.
            if (run.verdict() != SwarmRun.Verdict.BROKEN
                    && way.spliced().splices().size() <= SPLICES_MAX) {
                ways.merge(
                        fault + ' ' + kind + ' ' + magnitude,
                        way,
                        (known, other) -> other.atNanos() < known.atNanos() ? other : known);
            }
        });
        if (reached.size() > before) {
            kept.add(run.drawsOf().drawers(run.seed()));
        }
    }

    /** What the run of a seed is to have of others. */
    public Lineage drawsOf(long seed) {
        SimRandom random = new SimRandom(seed, "swarm.explore");
        if (kept.isEmpty() || random.chance(OWN_SHARE)) {
            return Lineage.NONE;
        }
        List<Long> parent = any(random);
        if (parent.size() == SEEDS_MAX || random.chance(SPLICED_SHARE)) {
            return ways.isEmpty() ? Lineage.of(parent) : anyWay(random).spliced();
        }
        List<Long> child = new ArrayList<>(parent);
        child.add(random.chance(0.5) ? seed : any(random).get(0));
        return Lineage.of(child);
    }

    /** One that was kept; later ones more often, since what they reached is rarer. */
    private List<Long> any(SimRandom random) {
        return kept.get(Math.max(random.nextInt(kept.size()), random.nextInt(kept.size())));
    }

    /**
     * The fewer runs have reached a thing, the more often. Spliced runs reach it too, so none is
     * gone back to for ever.
     */
    private Way anyWay(SimRandom random) {
        long rest =
                random.nextLong(ways.keySet().stream().mapToLong(this::weight).sum());
        for (Map.Entry<String, Way> way : ways.entrySet()) {
            rest -= weight(way.getKey());
            if (rest < 0) {
                return way.getValue();
            }
        }
        throw new IllegalStateException("a draw lies below the sum of the weights");
    }

    private long weight(String thing) {
        return Integer.MAX_VALUE / reached.get(thing);
    }
}
