package io.biplane.runner.expect;

import io.biplane.kvserver.invariant.SimulationInvariants;
import io.biplane.runner.budget.Convergence;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/** What the watches over a run's clusters have found, as its checks tell it. */
public final class WatchedChecks {
    private final Scenario scenario;
    private final LongFunction<OptionalLong> sinceZero;

    /**
     * @param sinceZero the run's time of an instant of its simulation; empty of one in the set-up
     */
    public WatchedChecks(Scenario scenario, LongFunction<OptionalLong> sinceZero) {
        this.scenario = scenario;
        this.sinceZero = sinceZero;
    }

    /** What was found in each cluster; where there are several, the worst and all that is told. */
    public static Finding ofEach(List<SimCluster> clusters, Function<SimCluster, Finding> find) {
        List<Finding> findings = clusters.stream().map(find).toList();
        if (findings.size() == 1) {
            return findings.get(0);
        }
        List<String> details = new ArrayList<>();
        for (int i = 0; i < clusters.size(); i++) {
            details.add(clusters.get(i).name() + ": " + findings.get(i).detail());
        }
        return Finding.worst(findings).orElse(findings.get(0)).reworded(String.join("; ", details));
    }

    /**
     * What a check of stored data finds in the clusters that still have any. It is undecided if
     * none of them has anything to check.
     *
     * @param find empty for a cluster without a row to check
     */
    public static Finding ofStored(
            List<SimCluster> clusters, Function<SimCluster, Optional<Finding>> find) {
        List<Finding> findings = new ArrayList<>();
        Finding all = ofEach(clusters, cluster -> {
            if (!cluster.storedTables().hasCatalog()) {
                return Finding.unknown("no running node has the catalog");
            }
            Optional<Finding> found = find.apply(cluster);
            found.ifPresent(findings::add);
            return found.orElse(Finding.unknown("there is no row to check"));
        });
        return findings.isEmpty()
                ? all
                : Finding.worst(findings).orElse(findings.getFirst()).reworded(all.detail());
    }

    /**
     * Beyond the max offset two nodes may serve at a time; that is told, and does not end the run.
     * Where nodes end themselves over their clocks, nothing is promised of what they do until then:
     * such times are left out. Where they do not, the promise is broken for good.
     */
    public Finding leaseholders(SimCluster cluster, UnaryOperator<String> rangeNames) {
        SimulationInvariants invariants = cluster.invariants();
        long beyond = invariants.beyondLimitCount();
        if (beyond == 0) {
            return watched(invariants.checkCount());
        }
        String times =
                beyond + (beyond == 1 ? " time" : " times") + " with a clock beyond max_offset";
        SimulationInvariants.BeyondLimit found = invariants.beyondLimit().orElseThrow();
        String range = rangeNames.apply(cluster.fullName(found.range().toString()));
        String first = ", first: " + found.told().apply(range);
        return scenario.environment().clocks().limits().endsProcess()
                ? new Finding(
                        Outcome.HELD,
                        "checked " + invariants.checkCount() + " times; left out " + times
                                + ", because nothing is guaranteed before its node shuts itself down"
                                + first,
                        OptionalLong.empty())
                : new Finding(Outcome.BROKEN, times + first, sinceZero.apply(found.atNanos()));
    }

    /**
     * What is compared once, at the end, beside what was watched all the time.
     *
     * @param lagging a replica that has not caught up
     */
    public Finding safety(SimulationInvariants invariants, Optional<Convergence.Lag> lagging) {
        return invariants
                .differentRows()
                .map(found ->
                        new Finding(Outcome.BROKEN, found.told(), sinceZero.apply(found.atNanos())))
                .or(() -> lagging.map(lag -> uncompared(lag, invariants.checkCount())))
                .orElseGet(() -> watched(invariants.checkCount()));
    }

    private static Finding uncompared(Convergence.Lag lag, long checkCount) {
        return lag.standsStill()
                ? Finding.unknown(
                        "with all healed " + lag.words() + ", so its rows were not compared")
                : new Finding(
                        Outcome.HELD,
                        watched(checkCount).detail() + "; " + lag.words()
                                + " and still catches up, so its rows were not compared",
                        OptionalLong.empty());
    }

    /** Of a watch that ends the run when it finds something. */
    public static Finding watched(long checkCount) {
        return checkCount == 0
                ? new Finding(Outcome.UNKNOWN, "nothing was there to check", OptionalLong.empty())
                : new Finding(
                        Outcome.HELD, "checked " + checkCount + " times", OptionalLong.empty());
    }
}
