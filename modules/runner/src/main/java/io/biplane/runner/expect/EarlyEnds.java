package io.biplane.runner.expect;

import io.biplane.kvserver.replica.Replica;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** What ends a run before its time, as a broken check that no file has to ask for. */
public final class EarlyEnds {
    private EarlyEnds() {}

    /** A cluster that cannot be set up as it is written. */
    public static CheckResult check(Scenario scenario, SetUpFailed failure) {
        return new CheckResult(
                CheckResult.SET_UP,
                CheckResult.Kind.ALWAYS,
                Outcome.BROKEN,
                failure.getMessage(),
                OptionalLong.empty(),
                Optional.empty(),
                failure.getMessage(),
                position(scenario));
    }

    /**
     * An invariant, or code that threw.
     *
     * @param rangeNames what people call a range, by its id
     */
    public static CheckResult check(
            Scenario scenario,
            RunCrashed crash,
            SimClusters clusters,
            UnaryOperator<String> rangeNames) {
        String signature = crash.kind() == CheckResult.Kind.INVARIANT
                ? crash.getMessage()
                : FailureClass.ofException(crash.origin()).name();
        // Invariants and workloads say who they are.
        String who = crash.kind() == CheckResult.Kind.CRASH ? signature + ": " : "";
        String group = crash.origin() instanceof Replica.GroupViolation broken
                ? "in the Raft group of "
                        + rangeNames.apply(
                                SimClusters.beside(crash.host(), broken.range().toString()))
                        + ", "
                : "";
        String where =
                group + (crash.host().isEmpty() ? "" : "on " + crash.host() + ", ") + "event "
                        + crash.eventNumber() + (crash.atNanos().isEmpty() ? " of the set-up" : "");
        return new CheckResult(
                crash.kind().name().toLowerCase(Locale.ROOT),
                crash.kind(),
                Outcome.BROKEN,
                who + crash.getMessage() + " (" + where + forgotten(crash, clusters) + ")",
                crash.atNanos(),
                Optional.empty(),
                signature,
                position(scenario));
    }

    /** Who reads of a broken invariant looks for a bug, unless told that Raft's premise is gone. */
    private static String forgotten(RunCrashed crash, SimClusters clusters) {
        List<String> names = clusters.machines().stream()
                .filter(machine -> machine.location().hasForgotten())
                .map(SimNode::name)
                .filter(name -> !clusters.areOfDifferentOnes(name, crash.host()))
                .toList();
        return names.isEmpty() || crash.kind() != CheckResult.Kind.INVARIANT
                ? ""
                : "; " + String.join(", ", names)
                        + " had lost synced writes, which Raft need not survive";
    }

    private static SourcePosition position(Scenario scenario) {
        return scenario.clusters().get(0).position();
    }
}
