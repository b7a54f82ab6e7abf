package io.biplane.runner.audit;

import io.biplane.base.key.Span;
import io.biplane.checker.history.Operation;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.runner.sql.SqlErrors;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.types.Null;
import io.biplane.testbed.client.Load;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.StoredTables;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.workload.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The final read of a built-in workload, made on the surviving disks.
 *
 * @param history the run's, with this read in place of the load's final reads
 * @param isCurrent whether the replicas that were read show every acknowledged write. If not, a
 *     missing write may be in a log or an intent.
 */
record DiskRead(List<HistoryEvent> history, boolean isCurrent) {
    /** The error of a final read that the cluster did not answer. A refusal is an answer. */
    static Optional<String> unanswered(LoadSpec load, List<HistoryEvent> history) {
        return history.stream()
                .filter(event -> isFinal(event, load) && event.type() == HistoryEvent.Type.FAIL)
                .map(HistoryEvent::error)
                .filter(error -> !SqlErrors.isOwn(error))
                .findFirst();
    }

    private static boolean isFinal(HistoryEvent event, LoadSpec load) {
        return event.load().equals(load.name()) && event.f().equals(Operation.FINAL_READ);
    }

    /** Empty if no running node has the catalog or some range of the load's table. */
    static Optional<DiskRead> of(Audit.Subject run, LoadSpec spec) {
        Load load = run.loads().load(spec.name());
        SimCluster cluster = run.clusters().of(load.virtualCluster());
        StoredTables stores = cluster.storedTables();
        return table(stores, run.clusters().within(load.virtualCluster()), spec.name())
                .filter(table -> stores.isReadable(table.primary().span()))
                .filter(table -> columns(spec).stream()
                        .allMatch(name -> table.descriptor().ordinal(name).isPresent()))
                .map(table -> {
                    Span span = table.primary().span();
                    List<List<Object>> rows = new ArrayList<>();
                    stores.values(span)
                            .forEach((key, value) ->
                                    rows.add(selected(table, table.row(key, value), spec)));
                    Step read = load.config()
                            .workload()
                            .finalReads()
                            .getFirst()
                            .first()
                            .then()
                            .apply(rows);
                    return new DiskRead(
                            with(
                                    ((Step.Result) read).value(),
                                    spec,
                                    run.loads().history().events()),
                            cluster.ranges(span).stream()
                                    .allMatch(range -> cluster.invariants()
                                            .contents()
                                            .showsAllAcknowledged(
                                                    range, span.intersection(range.span()))));
                });
    }

    private static Optional<StoredTable> table(
            StoredTables stores, String virtualCluster, String name) {
        return stores.tenantOf(virtualCluster).flatMap(tenant -> {
            CatalogSnapshot catalog = stores.catalogOf(tenant);
            return catalog.tables().stream()
                    .filter(table -> table.name().equals(name)
                            && catalog.qualifiedName(table)
                                    .database()
                                    .equals(DatabaseDescriptor.DEFAULT.name()))
                    .findFirst()
                    .map(table -> new StoredTable(TenantKeys.prefix(tenant), table));
        });
    }

    /** Those that the workload's final read selects. */
    private static List<String> columns(LoadSpec load) {
        return switch (load.workload()) {
            case WorkloadSpec.Bank _ -> List.of("id", "balance");
            case WorkloadSpec.Records _ -> List.of("id", "label", "value");
            default -> List.of("k", "v");
        };
    }

    private static List<Object> selected(StoredTable table, Object[] row, LoadSpec load) {
        return columns(load).stream()
                .map(name -> row[table.descriptor().ordinal(name).orElseThrow()])
                .map(value -> value == Null.NULL ? null : value)
                .toList();
    }

    private static List<HistoryEvent> with(
            Object value, LoadSpec load, List<HistoryEvent> history) {
        List<HistoryEvent> changed = new ArrayList<>(history);
        HistoryEvent asked = history.stream()
                .filter(event -> isFinal(event, load))
                .findFirst()
                .orElseThrow();
        changed.removeIf(event -> isFinal(event, load));
        changed.add(asked);
        changed.add(asked.ended(HistoryEvent.Type.OK, history.getLast().atNanos(), value, ""));
        return changed;
    }
}
