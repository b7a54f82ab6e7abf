package io.biplane.sql.plan;

import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Names and types of what each node of a plan gives, for EXPLAIN (VERBOSE). State: what the WITHs
 * met so far have defined.
 */
final class OutputColumns {
    private final TreeMap<Integer, List<String>> defined = new TreeMap<>();

    /** The columns of {@code node}, each as name and type. */
    List<String> of(PlanNode node) {
        if (node instanceof PlanNode.Scan scan) {
            return held(scan.index());
        }
        if (node instanceof PlanNode.SystemScan scan) {
            return of(scan.table());
        }
        if (node instanceof PlanNode.IndexJoin join) {
            return of(join.table().descriptor());
        }
        if (node instanceof PlanNode.Values values) {
            return values.rows().isEmpty() ? List.of() : of(values.rows().get(0));
        }
        if (node instanceof PlanNode.Project project) {
            return of(project.columns());
        }
        if (node instanceof PlanNode.Group group) {
            List<String> columns = new ArrayList<>(of(group.keys()));
            for (Aggregate aggregate : group.aggregates()) {
                columns.add(column(aggregate.text(), aggregate.type()));
            }
            return columns;
        }
        if (node instanceof PlanNode.With with) {
            defined.put(with.id(), of(with.definition()));
            return of(with.body());
        }
        if (node instanceof PlanNode.WithScan scan) {
            return defined.getOrDefault(scan.id(), List.of());
        }
        if (node instanceof PlanNode.Recursion recursion) {
            List<String> columns = of(recursion.initial());
            defined.put(recursion.id(), columns);
            return columns;
        }
        if (node instanceof PlanNode.WorkScan scan) {
            return defined.getOrDefault(scan.id(), List.of());
        }
        return wider(node);
    }

    /** Of nodes that give their input's columns, and perhaps others behind them. */
    private List<String> wider(PlanNode node) {
        List<String> columns = new ArrayList<>(of(PlanNodes.inputs(node).get(0)));
        if (node instanceof PlanNode.ProjectSet set) {
            String name = set.function().name();
            set.function().columns().forEach(type -> columns.add(column(name, type)));
            if (set.hasOrdinality()) {
                columns.add(column("ordinality", SqlType.INT8));
            }
        } else if (node instanceof PlanNode.Window window) {
            columns.addAll(of(List.copyOf(window.calls())));
        } else if (node instanceof PlanNode.Join join && join.kind().isWide()) {
            columns.addAll(of(join.right().input()));
        } else if (node instanceof PlanNode.LookupJoin join
                && join.join().kind().isWide()) {
            columns.addAll(of(join.scan()));
        } else if (node instanceof PlanNode.Apply apply && apply.kind().isWide()) {
            columns.addAll(of(apply.right().input()));
        }
        return columns;
    }

    /** Of the table's columns those that the index's entries hold. */
    private static List<String> held(StoredIndex index) {
        List<String> columns = of(index.table());
        return IntStream.range(0, columns.size())
                .filter(index::holds)
                .mapToObj(columns::get)
                .toList();
    }

    private static List<String> of(TableDescriptor table) {
        return table.columns().stream()
                .map(column -> column(column.name(), column.type()))
                .toList();
    }

    private static List<String> of(List<Scalar> scalars) {
        return scalars.stream()
                .map(scalar -> column(Scalars.text(scalar), scalar.type()))
                .toList();
    }

    private static String column(String name, SqlType type) {
        return name + " " + type;
    }
}
