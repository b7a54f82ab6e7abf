package io.biplane.runner;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.own.OwnClass;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.HistoryChecks;
import io.biplane.testbed.verdict.Isolation;
import io.biplane.testbed.verdict.Linearizability;
import io.biplane.testbed.verdict.Primaries;
import io.biplane.testbed.verdict.SpanCounts;
import io.biplane.testbed.verdict.records.RecordsCheck;
import io.biplane.testbed.workload.BankWorkload;
import io.biplane.testbed.workload.RecordsWorkload;

import java.util.List;
import java.util.OptionalLong;

/** Checks of one load's whole history; asked at the end of a run, and again for a stored one. */
public final class LoadChecks {
    /** What is found in the history of a run without its final reads. */
    public static final Finding INTERRUPTED = Finding.unknown("the run was interrupted");

    private LoadChecks() {}

    /**
     * What a check finds.
     *
     * @param check one whose kind needs a load
     * @param load the load it names
     * @param history of the run, other loads included
     */
    public static Finding find(Check check, LoadSpec load, List<HistoryEvent> history) {
        List<HistoryEvent> events = of(load, history);
        Finding found = check.isDefault()
                ? judgeByDefault(check, load, events)
                : judge(check, load, events);
        // A checker of one's own decides itself what a failed read means.
        return check.ownClass().isPresent() ? found : HistoryChecks.toTheEnd(events, found);
    }

    /** Allows for failovers, and for rows that a step has added to the table of a kv load. */
    private static Finding judgeByDefault(Check check, LoadSpec load, List<HistoryEvent> events) {
        if (!(load.workload() instanceof WorkloadSpec.Kv kv)) {
            return Primaries.checkEach(events, part -> judge(check, load, part));
        }
        List<HistoryEvent> own = HistoryChecks.withoutOtherRows(events);
        long rowCount = HistoryChecks.finalRowCount(events);
        // The final reads stop after as many rows as the load has keys.
        boolean isHidden = check.kind() == Check.Kind.SPAN_COUNTS || rowCount >= kv.keys();
        return isHidden && rowCount > HistoryChecks.finalRowCount(own)
                ? Finding.unknown("the table has rows that the load did not write")
                : Primaries.checkEach(own, part -> judge(check, load, part));
    }

    private static Finding judge(Check check, LoadSpec load, List<HistoryEvent> events) {
        return switch (check.kind()) {
            case NO_LOST_WRITES -> noLostWrites(load, events);
            case BANK_TOTAL ->
                HistoryChecks.bankTotal(
                        events, bank(load).options().accounts(), bank(load).total());
            case SPAN_COUNTS -> SpanCounts.check(events);
            case ROWS_CONSISTENT ->
                RecordsCheck.check(
                        events, ((RecordsWorkload) Translation.load(load).workload()).keys());
            case LINEARIZABLE ->
                load.workload().kind() == WorkloadSpec.Kind.APPEND
                        ? Isolation.linearizable(events)
                        : Linearizability.ofKv(events);
            case SERIALIZABLE -> Isolation.serializable(events);
            case OWN -> OwnClass.check(check.ownClass().orElseThrow(), events);
            case RAFT_SAFETY,
                    SINGLE_LEASEHOLDER,
                    TENANT_ISOLATION,
                    CLUSTER_ISOLATION,
                    EFFECTIVE_SETTINGS,
                    ZONES_OBEYED,
                    INDEXES_EQUAL,
                    RESTORES_EQUAL,
                    STANDBY_EQUAL,
                    CHANGEFEED_GUARANTEES,
                    SQL,
                    VERSION_ORDER ->
                throw new IllegalArgumentException("not a check of a history: " + check.kind());
        };
    }

    /** What a finding means to a check that has to be found broken, or may be. */
    public static Finding demanded(Check check, Finding found) {
        if (check.hasToHold()
                || found.outcome() == Outcome.UNKNOWN
                || found.signature().equals(CheckResult.CHECKER_FAILED)) {
            return found;
        }
        if (check.demand() == Check.Demand.EITHER) {
            String how = found.outcome() == Outcome.BROKEN ? "failed, as allowed: " : "passed: ";
            return new Finding(Outcome.HELD, how + found.detail(), found.atNanos());
        }
        return found.outcome() == Outcome.BROKEN
                ? new Finding(
                        Outcome.HELD, "failed, as expected: " + found.detail(), found.atNanos())
                : new Finding(
                                Outcome.BROKEN,
                                CheckResult.NOT_BROKEN + ": " + found.detail(),
                                found.atNanos())
                        .signed(CheckResult.NOT_BROKEN);
    }

    private static Finding noLostWrites(LoadSpec load, List<HistoryEvent> events) {
        if (load.workload() instanceof WorkloadSpec.Sql) {
            return Finding.unknown("only the run can check the writes of SQL scripts");
        }
        return load.workload().kind() == WorkloadSpec.Kind.BANK
                ? HistoryChecks.noLostTransfers(
                        events,
                        bank(load).options().accounts(),
                        bank(load).options().initialBalance())
                : HistoryChecks.noLostKvWrites(events);
    }

    private static BankWorkload bank(LoadSpec load) {
        return (BankWorkload) Translation.load(load).workload();
    }

    /**
     * As {@link #find}, but nothing holds of a load that was never served. Final reads name no
     * node.
     */
    public static Finding ofServed(Check check, LoadSpec load, List<HistoryEvent> history) {
        Finding found = find(check, load, history);
        boolean isServed = history.stream()
                .anyMatch(event -> event.type() == HistoryEvent.Type.OK
                        && event.load().equals(load.name())
                        && !event.node().isEmpty());
        // A checker of one's own may be about what has failed.
        return found.outcome() == Outcome.HELD && !isServed && check.ownClass().isEmpty()
                ? Finding.unknown("no operation was acknowledged")
                : found;
    }

    /**
     * As {@link #ofServed}, but nothing holds of a run that was stopped before its final reads, as
     * by an invariant. A workload of one's own need have none, so its history does not tell.
     *
     * @param isStopped whether the run's results say that it was
     */
    public static Finding ofStored(
            Check check, LoadSpec load, List<HistoryEvent> history, boolean isStopped) {
        Finding found = ofServed(check, load, history);
        boolean hasEnd =
                load.workload().isOwn() ? !isStopped : HistoryChecks.hasEnd(of(load, history));
        return found.outcome() == Outcome.HELD && !hasEnd
                ? Finding.unknown("the run has stopped before its final reads")
                : found;
    }

    /**
     * Completes what a stored history shows with the result of its run. Only the run sees the
     * writes that a failover lost and clients overwrote later.
     *
     * @param inTheRun the stored outcome of the check, with its {@code not} applied
     */
    public static Finding withFailovers(
            Scenario scenario, Check check, Finding found, Outcome inTheRun) {
        if (!scenario.mayMoveClients()
                || check.kind() != Check.Kind.NO_LOST_WRITES
                || check.isDefault()
                || found.outcome() == Outcome.BROKEN) {
            return found;
        }
        if (inTheRun == Outcome.UNKNOWN || check.demand() == Check.Demand.EITHER) {
            return found.outcome() == Outcome.UNKNOWN
                    ? found
                    : Finding.unknown("the history does not show whether a failover lost writes");
        }
        return (inTheRun == Outcome.BROKEN) == check.hasToHold()
                ? new Finding(
                        Outcome.BROKEN,
                        "a failover lost acknowledged writes, as the run's results.json records",
                        OptionalLong.empty())
                : found;
    }

    /** Whether a failover has moved a load's clients to another cluster. */
    static boolean hasFailedOver(LoadSpec load, List<HistoryEvent> history) {
        return Primaries.areSeveral(of(load, history));
    }

    private static List<HistoryEvent> of(LoadSpec load, List<HistoryEvent> history) {
        return history.stream()
                .filter(event -> event.load().equals(load.name()))
                .toList();
    }
}
