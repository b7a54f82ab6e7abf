package io.biplane.sql.plan;

import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names and types of what each node of a plan gives, for EXPLAIN (VERBOSE). State: what the WITHs
 * met so far have defined.
 */
final class OutputColumns {
    private final TreeMap<Integer, List<String>> defined = new TreeMap<>();

    /** The columns of {@code node}, each as name and type. */
    List<String> of(PlanNode node) {
        return switch (node) {
            case PlanNode.Scan scan -> held(scan.index());
            case PlanNode.SystemScan scan -> of(scan.table());
            case PlanNode.IndexJoin join -> of(join.table().descriptor());
            case PlanNode.Values(List<List<Scalar>> rows) ->
                rows.isEmpty() ? List.of() : of(rows.get(0));
            case PlanNode.Project project -> of(project.columns());
            case PlanNode.Group group -> {
                List<String> columns = new ArrayList<>(of(group.keys()));
                for (Aggregate aggregate : group.aggregates()) {
                    columns.add(column(aggregate.text(), aggregate.type()));
                }
                yield columns;
            }
            case PlanNode.With with -> {
                defined.put(with.id(), of(with.definition()));
                yield of(with.body());
            }
            case PlanNode.WithScan(int id) -> defined.getOrDefault(id, List.of());
            case PlanNode.Recursion recursion -> {
                List<String> columns = of(recursion.initial());
                defined.put(recursion.id(), columns);
                yield columns;
            }
            case PlanNode.WorkScan(int id) -> defined.getOrDefault(id, List.of());
            case PlanNode.WriteTimes _ ->
                both(first(node), List.of(column(Rel.WriteTimes.COLUMN, SqlType.DECIMAL)));
            case PlanNode.ProjectSet set -> {
                List<String> columns = new ArrayList<>(of(set.input()));
                String name = set.function().name();
                set.function().columns().forEach(type -> columns.add(column(name, type)));
                if (set.hasOrdinality()) {
                    columns.add(column("ordinality", SqlType.INT8));
                }
                yield columns;
            }
            case PlanNode.Window window -> both(first(node), of(List.copyOf(window.calls())));
            case PlanNode.Join join
            when join.kind().isWide() -> both(first(node), of(join.right().input()));
            case PlanNode.LookupJoin join
            when join.join().kind().isWide() ->
                both(first(node), of(join.join().right().input()));
            case PlanNode.Apply apply
            when apply.kind().isWide() -> both(first(node), of(apply.right().input()));
            case PlanNode.Filter _,
                    PlanNode.Distinct _,
                    PlanNode.Sort _,
                    PlanNode.Take _,
                    PlanNode.Lock _,
                    PlanNode.Single _,
                    PlanNode.Append _,
                    PlanNode.Match _,
                    PlanNode.Once _,
                    PlanNode.Apply _,
                    PlanNode.Join _,
                    PlanNode.LookupJoin _ -> first(node);
        };
    }

    /** Of the table's columns those that the index's entries hold. */
    private static List<String> held(StoredIndex index) {
        List<String> columns = of(index.table());
        return IntStream.range(0, columns.size())
                .filter(index::holds)
                .mapToObj(columns::get)
                .toList();
    }

    private List<String> first(PlanNode node) {
        return of(PlanNodes.inputs(node).get(0));
    }

    private static List<String> both(List<String> left, List<String> right) {
        return Stream.concat(left.stream(), right.stream()).toList();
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
