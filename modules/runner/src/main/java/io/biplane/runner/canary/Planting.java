package io.biplane.runner.canary;

import io.biplane.base.id.NodeId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.runner.api.Canary;
import io.biplane.runner.driven.DrivenRun;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.history.History;
import io.biplane.testbed.history.HistoryEvent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Leads a run to its horizon, and plants a violation half-way. */
public record Planting(Canary canary) implements Driver {
    /** Of no write: the kv load spreads its keys by a function that is never 0. */
    private static final long KEY = 0;

    /** More than all doubtful transfers of a run together. */
    private static final long AMOUNT = 1_000_000_007;

    /** No log is as long. */
    private static final long INDEX = Long.MAX_VALUE / 2;

    /**
     * The load whose history can be added to: one that a check reads, else any. Empty when there
     * are only workloads of the user's own.
     */
    public static Optional<LoadSpec> load(Scenario scenario) {
        return checked(scenario)
                .or(() -> scenario.loads().stream().filter(Planting::isKnown).findFirst());
    }

    /** A check that finds what is planted in that load, as a file would name it. */
    public static Optional<String> finder(Scenario scenario) {
        return load(scenario)
                .map(load -> switch (load.workload().kind()) {
                            case APPEND -> "serializable";
                            case RECORDS -> "rows_consistent";
                            default -> "no_lost_writes";
                        }
                        + "(" + load.name() + ")");
    }

    /** The loads of the user's own workloads that no check reads: that is seen without a canary. */
    public static List<String> ownAndUnread(Scenario scenario) {
        List<String> read = scenario.expectations().always().stream()
                .flatMap(check -> check.load().stream())
                .toList();
        return scenario.loads().stream()
                .filter(load -> load.workload().kind() == WorkloadSpec.Kind.OWN
                        && !read.contains(load.name()))
                .map(LoadSpec::name)
                .toList();
    }

    private static Optional<LoadSpec> checked(Scenario scenario) {
        return scenario.expectations().always().stream()
                .filter(Check::hasToHold)
                .flatMap(check -> check.load().stream())
                .flatMap(name -> scenario.load(name).stream())
                .filter(Planting::isKnown)
                .findFirst();
    }

    private static boolean isKnown(LoadSpec load) {
        return !load.workload().isOwn() || load.writesBySql();
    }

    @Override
    public void drive(DrivenRun run) {
        run.runUntil(run.scenario().times().lengthNanosMin() / 2);
        switch (canary) {
            case HISTORY -> load(run.scenario()).ifPresent(load -> addWrite(run, load));
            case INVARIANT -> run.clusters().all().forEach(Planting::tellInvariants);
        }
        Driver.TO_HORIZON.drive(run);
    }

    private static void tellInvariants(SimCluster cluster) {
        for (RangeDescriptor range : cluster.ranges()) {
            NodeId any = range.replicas().get(0).node();
            cluster.invariants().acknowledges(range.id(), any, INDEX);
        }
    }

    /**
     * A client writes, has its answer, and does not see what it wrote. Of a records load, whose
     * table may just be replaced by an empty one, it sees what nobody wrote.
     */
    private static void addWrite(DrivenRun run, LoadSpec load) {
        History history = run.loads().history();
        long process = history.newProcess();
        switch (load.workload().kind()) {
            case KV -> {
                List<Object> written = List.of(KEY, "canary");
                add(run, process, load, "write", written, written);
                add(run, process, load, "read", List.of(KEY), List.of(KEY));
            }
            case BANK -> {
                Map<String, Object> moved = new LinkedHashMap<>();
                moved.put("from", 0L);
                moved.put("to", 1L);
                moved.put("amount", AMOUNT);
                add(run, process, load, "transfer", moved, moved);
                add(run, process, load, "balance", List.of(), List.of(List.of(0L, 0L)));
            }
            case RECORDS -> {
                List<Object> row = List.of(KEY, "label", "canary");
                add(run, process, load, "read", List.of(KEY), List.of(row));
            }
            case APPEND -> {
                List<Object> append = List.of("append", KEY, "canary");
                List<Object> asked = List.of(append, List.of("r", KEY));
                List<Object> told = List.of(append, List.of("r", KEY, List.of()));
                add(run, process, load, "txn", asked, told);
            }
            case SQL ->
                run.loads()
                        .commits()
                        .plant(
                                load.name(),
                                run.clusters().of(run.loads().load(load.name()).virtualCluster()));
            case OWN -> throw new InvariantViolation("nobody knows what to add to " + load.name());
        }
    }

    private static void add(
            DrivenRun run, long process, LoadSpec load, String f, Object asked, Object answered) {
        HistoryEvent begin = new HistoryEvent(
                run.nowNanos(),
                process,
                HistoryEvent.Type.INVOKE,
                f,
                asked,
                "",
                load.virtualCluster(),
                load.name(),
                "",
                run.nowNanos());
        History history = run.loads().history();
        history.append(begin);
        history.append(begin.ended(HistoryEvent.Type.OK, run.nowNanos(), answered, ""));
    }
}
