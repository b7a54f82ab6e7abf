package io.biplane.sql.plan;

import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.relation.Rel.SortKey;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Plans as text, one line per node and attribute. The lines are the golden-file surface. */
public final class Explain {
    private final List<String> lines = new ArrayList<>();
    /** What is told of a node beside its own attributes; empty for the plain form. */
    private final List<Function<PlanNode, List<String>>> notes;

    private Explain(List<Function<PlanNode, List<String>>> notes) {
        this.notes = notes;
    }

    /**
     * The lines of EXPLAIN for {@code plan}; a read begins with whether other instances would help.
     *
     * @param mode what the session wants in that matter
     */
    public static List<String> lines(PhysicalPlan plan, Distribution.Mode mode) {
        return lines(plan, mode, List.of());
    }

    /**
     * The same, with more to each node.
     *
     * @param isVerbose tells the columns it gives, with their types
     * @param statistics of a run, whose nodes are told apart by identity: what each did
     */
    public static List<String> lines(
            PhysicalPlan plan,
            Distribution.Mode mode,
            boolean isVerbose,
            Optional<PlanStatistics> statistics) {
        List<Function<PlanNode, List<String>>> notes = new ArrayList<>();
        statistics.ifPresent(actual -> notes.add(actual::lines));
        if (isVerbose) {
            OutputColumns columns = new OutputColumns();
            notes.add(node -> List.of("gives: " + String.join(", ", columns.of(node))));
        }
        return lines(plan, mode, notes);
    }

    private static List<String> lines(
            PhysicalPlan plan,
            Distribution.Mode mode,
            List<Function<PlanNode, List<String>>> notes) {
        Explain explain = new Explain(notes);
        if (plan.action() instanceof PhysicalPlan.Read read) {
            explain.add(0, "distribution: " + (isDistributed(plan, read, mode) ? "full" : "local"));
        }
        explain.action(plan.action(), 0);
        return explain.lines;
    }

    private static boolean isDistributed(
            PhysicalPlan plan, PhysicalPlan.Read read, Distribution.Mode mode) {
        return read.distribution().applies(mode) && !plan.isOfSession();
    }

    private void action(PhysicalPlan.Action action, int depth) {
        switch (action) {
            case PhysicalPlan.Read read -> {
                if (read.point().isPresent() && notes.isEmpty()) {
                    PhysicalPlan.PointGet point = read.point().get();
                    add(depth, "point get");
                    add(depth + 1, "columns: " + list(point.columns()));
                    scanAttributes(point.scan(), depth + 1);
                } else {
                    node(read.root(), depth);
                }
            }
            case PhysicalPlan.With with -> {
                for (PhysicalPlan.Step step : with.steps()) {
                    add(depth, "with " + step.id());
                    action(step.action(), depth + 1);
                }
                action(with.body(), depth);
            }
            case PhysicalPlan.Change change -> change(change, depth);
        }
    }

    private void change(PhysicalPlan.Change change, int depth) {
        TableDescriptor table = change.table().descriptor();
        Optional<PhysicalPlan.ConflictUpdate> conflict = Optional.empty();
        switch (change) {
            case PhysicalPlan.Insert insert -> {
                String kind = switch (insert.onConflict()) {
                    case FAIL -> "insert";
                    case DO_NOTHING -> "insert, skip existing";
                    case OVERWRITE -> insert.isWhole() ? "upsert, blind" : "upsert, read first";
                    case UPDATE -> "insert, update existing";
                };
                add(depth, kind);
                add(depth + 1, "into: " + table.name());
                conflict = insert.update();
            }
            case PhysicalPlan.Update update -> {
                add(depth, "update");
                add(depth + 1, "table: " + table.name());
                sets(table, update.sets(), depth + 1);
            }
            case PhysicalPlan.Delete _ -> {
                add(depth, "delete");
                add(depth + 1, "from: " + table.name());
            }
        }
        conflict.ifPresent(update -> sets(table, update.sets(), depth + 1));
        change.rules().checks().forEach(check -> add(depth + 1, "check: " + check.name()));
        change.rules()
                .foreignKeys()
                .forEach(key -> add(
                        depth + 1,
                        "foreign key: "
                                + change.rules()
                                        .target(key.childId())
                                        .table()
                                        .descriptor()
                                        .constraints()
                                        .foreignKeys()
                                        .get(key.number())
                                        .name()));
        node(change.source(), depth + 1);
    }

    private void sets(TableDescriptor table, List<PhysicalPlan.Set> sets, int depth) {
        for (PhysicalPlan.Set set : sets) {
            add(
                    depth,
                    "set: " + table.column(set.ordinal()).name() + " = "
                            + Scalars.text(set.value()));
        }
    }

    /** The notes stand first, whatever else there is to say of the node. */
    private void node(PlanNode node, int depth) {
        int next = lines.size() + 1;
        List<String> told = new ArrayList<>();
        for (Function<PlanNode, List<String>> note : notes) {
            note.apply(node).forEach(line -> told.add("  ".repeat(depth + 1) + line));
        }
        plain(node, depth);
        lines.addAll(next, told);
        for (PlanNode input : PlanNodes.inputs(node)) {
            node(input, depth + 1);
        }
    }

    private void plain(PlanNode node, int depth) {
        switch (node) {
            case PlanNode.Scan scan -> {
                boolean isPoints = scan.constraint().isPoints(scan.index().keyLength());
                add(depth, isPoints ? "get" : scan.isReverse() ? "reverse scan" : "scan");
                scanAttributes(scan, depth + 1);
            }
            case PlanNode.Values values -> {
                add(depth, "values");
                add(depth + 1, "rows: " + values.rows().size());
            }
            case PlanNode.Filter filter -> {
                add(depth, "filter");
                add(depth + 1, "condition: " + Scalars.text(filter.condition()));
            }
            case PlanNode.Project project -> {
                add(depth, "render");
                add(depth + 1, "columns: " + list(project.columns()));
            }
            case PlanNode.Group group -> group(group, depth);
            case PlanNode.Distinct _ -> add(depth, "distinct");
            case PlanNode.Sort sort -> sort(sort, depth);
            case PlanNode.Take take -> {
                add(depth, "limit");
                limit(take.limit(), depth + 1);
            }
            case PlanNode.Join join -> join(join, depth);

            case PlanNode.LookupJoin lookup -> lookupJoin(lookup, depth);
            case PlanNode.IndexJoin join -> {
                add(depth, "index join");
                add(depth + 1, "table: " + join.table().descriptor().name());
                join.filter()
                        .ifPresent(filter -> add(depth + 1, "filter: " + Scalars.text(filter)));
            }
            case PlanNode.SystemScan scan -> {
                add(depth, "system table");
                add(depth + 1, "table: " + scan.table().name());
                scan.filter()
                        .ifPresent(filter -> add(depth + 1, "filter: " + Scalars.text(filter)));
            }
            case PlanNode.Lock lock -> {
                add(depth, "lock");
                for (PlanNode.Locked of : lock.tables()) {
                    add(
                            depth + 1,
                            "table: " + of.table().descriptor().name() + " "
                                    + of.lock().clause() + of.lock().policyClause());
                }
            }
            case PlanNode.Single _ -> add(depth, "at most one row");
            case PlanNode.WriteTimes _ -> add(depth, "read mvcc timestamps");
            case PlanNode.ProjectSet set -> {
                add(depth, "project set");
                String call = set.function().name() + "(" + list(set.arguments()) + ")";
                add(
                        depth + 1,
                        "rows of: " + call + (set.hasOrdinality() ? " with ordinality" : ""));
            }
            case PlanNode.Window window -> {
                add(depth, "window");
                add(depth + 1, "calls: " + Scalars.list(List.copyOf(window.calls())));
            }
            case PlanNode.Append _ -> add(depth, "union all");
            case PlanNode.Match match -> {
                String operator = match.kind().operator().name().toLowerCase(Locale.ROOT);
                add(depth, operator + (match.kind().isAll() ? " all" : ""));
            }
            case PlanNode.With with -> add(depth, "with " + with.id());
            case PlanNode.WithScan scan -> add(depth, "scan with " + scan.id());
            case PlanNode.Recursion recursion -> {
                add(
                        depth,
                        "recursive union" + (recursion.isAll() ? " all " : " ") + recursion.id());
            }
            case PlanNode.WorkScan scan -> add(depth, "scan working table " + scan.id());
            case PlanNode.Once _ -> add(depth, "once");
            case PlanNode.Apply apply -> apply(apply, depth);
        }
    }

    private void apply(PlanNode.Apply apply, int depth) {
        add(depth, "apply (" + apply.kind().name().toLowerCase(Locale.ROOT) + ")");
        if (!apply.right().keys().isEmpty()) {
            add(depth + 1, "outer: " + list(apply.right().keys()));
        }
        apply.when().guard().ifPresent(g -> add(depth + 1, "if: " + Scalars.text(g)));
        apply.when().condition().ifPresent(c -> add(depth + 1, "condition: " + Scalars.text(c)));
    }

    private void table(PlanNode.Scan scan, int depth) {
        String table = scan.index().table().name();
        boolean isPrimary = scan.index().name().equals(scan.index().table().primaryKeyName());
        add(depth, "table: " + table + (isPrimary ? "" : "@" + scan.index().name()));
    }

    private void scanAttributes(PlanNode.Scan scan, int depth) {
        table(scan, depth);
        boolean isCut = scan.constraint().isAll() && scan.limit().isPresent();
        add(depth, "spans: " + (isCut ? "LIMITED SCAN" : scan.constraint().text()));
        if (scan.isMerged()) {
            add(depth, "partitions merged");
        } else if (scan.spansRegions() && !scan.constraint().isAll()) {
            add(depth, "locality optimized");
        }
        scan.filter().ifPresent(f -> add(depth, "filter: " + Scalars.text(f)));
        scan.limit().ifPresent(limit -> add(depth, "limit pushed down"));
    }

    private void group(PlanNode.Group group, int depth) {
        add(depth, group.keys().isEmpty() ? "aggregate" : "group");
        if (!group.keys().isEmpty()) {
            add(depth + 1, "keys: " + list(group.keys()));
        }
        List<String> aggregates = new ArrayList<>();
        group.aggregates().forEach(call -> aggregates.add(call.text()));
        add(depth + 1, "aggregates: " + String.join(", ", aggregates));
    }

    private void sort(PlanNode.Sort sort, int depth) {
        add(depth, "sort");
        List<String> keys = new ArrayList<>();
        for (SortKey key : sort.keys()) {
            boolean isUsual = key.isNullsFirst() != key.isDescending();
            String nulls = isUsual ? "" : key.isNullsFirst() ? " nulls first" : " nulls last";
            keys.add("@" + (key.index() + 1) + (key.isDescending() ? " desc" : "") + nulls);
        }
        add(depth + 1, "by: " + String.join(", ", keys));
    }

    private void limit(PlanNode.Limit limit, int depth) {
        limit.count().ifPresent(count -> add(depth, "count: " + Scalars.text(count)));
        limit.offset().ifPresent(o -> add(depth, "offset: " + Scalars.text(o)));
    }

    private void lookupJoin(PlanNode.LookupJoin lookup, int depth) {
        PlanNode.Join join = lookup.join();
        add(depth, "lookup join (" + join.kind().name().toLowerCase(Locale.ROOT) + ")");
        table(lookup.scan(), depth + 1);
        add(
                depth + 1,
                "equal: " + list(join.left().keys()) + " = " + list(join.right().keys()));
        KeyConstraint keys = lookup.scan().constraint();
        boolean isNarrowed = keys.low().isPresent()
                || keys.high().isPresent()
                || keys.equalities().stream()
                        .skip(lookup.scan().index().firstSearched())
                        .anyMatch(
                                one -> one.scalars().stream().allMatch(Scalars::isRowIndependent));
        if (isNarrowed) {
            add(depth + 1, "spans: " + keys.text());
        }
        if (lookup.scan().spansRegions()) {
            add(depth + 1, "locality optimized");
        }
        filters(join.right().input(), depth + 1);
        join.condition().ifPresent(c -> add(depth + 1, "condition: " + Scalars.text(c)));
    }

    private void filters(PlanNode node, int depth) {
        PlanNodes.inputs(node).forEach(input -> filters(input, depth));
        Optional<Scalar> filter = switch (node) {
            case PlanNode.Scan scan -> scan.filter();
            case PlanNode.IndexJoin join -> join.filter();
            case PlanNode.Filter only -> Optional.of(only.condition());
            case PlanNode _ -> Optional.empty();
        };
        filter.ifPresent(condition -> add(depth, "filter: " + Scalars.text(condition)));
    }

    private void join(PlanNode.Join join, int depth) {
        String kind = join.kind().name().toLowerCase(Locale.ROOT);
        add(
                depth,
                (join.isHash()
                                ? join.isNullAware() ? "null-aware hash join" : "hash join"
                                : "nested join")
                        + " (" + kind + ")");
        if (join.isHash()) {
            add(
                    depth + 1,
                    "equal: " + list(join.left().keys()) + " = "
                            + list(join.right().keys()));
        }
        join.condition().ifPresent(c -> add(depth + 1, "condition: " + Scalars.text(c)));
    }

    private static String list(List<Scalar> columns) {
        return Scalars.list(columns);
    }

    private void add(int depth, String line) {
        lines.add("  ".repeat(depth) + line);
    }
}
