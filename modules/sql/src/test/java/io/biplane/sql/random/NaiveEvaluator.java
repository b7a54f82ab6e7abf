package io.biplane.sql.random;

import io.biplane.sql.ast.Query.SetOperator;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Evaluators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.AggregateSignature.Accumulator;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Computes a relational tree by the book: every subquery anew for every row, joins by nested loops,
 * groups by comparing with each group so far. Nothing is planned, remembered or moved.
 */
final class NaiveEvaluator {
    private static final Object[] NO_ROW = new Object[0];

    /** Rows by table name. */
    private final Map<String, List<Object[]>> tables;

    private final Map<Integer, List<Object[]>> common;
    private final EvalContext context;

    NaiveEvaluator(Map<String, List<Object[]>> tables) {
        this(tables, Map.of(), new EvalContext(NO_ROW, 0, () -> 0L, Evaluators.create()));
    }

    private NaiveEvaluator(
            Map<String, List<Object[]>> tables,
            Map<Integer, List<Object[]>> common,
            EvalContext context) {
        this.tables = tables;
        this.common = common;
        this.context = context;
    }

    List<Object[]> rows(Rel rel) {
        if (rel instanceof Rel.Table table) {
            return tables.get(table.table().name());
        }
        if (rel instanceof Rel.Lock lock) {
            return rows(lock.input());
        }
        if (rel instanceof Rel.Values values) {
            return values.rows().stream().map(row -> values(row, NO_ROW)).toList();
        }
        if (rel instanceof Rel.Filter filter) {
            return rows(filter.input()).stream()
                    .filter(row -> isTrue(filter.predicate(), row))
                    .toList();
        }
        if (rel instanceof Rel.Project project) {
            return rows(project.input()).stream()
                    .map(row -> values(project.columns(), row))
                    .toList();
        }
        if (rel instanceof Rel.Group group) {
            return groups(group);
        }
        if (rel instanceof Rel.Distinct distinct) {
            return distinct(rows(distinct.input()));
        }
        if (rel instanceof Rel.Sort sort) {
            return sorted(sort);
        }
        if (rel instanceof Rel.Limit limit) {
            List<Object[]> all = rows(limit.input());
            long skip = limit.offset().map(o -> (Long) value(o, NO_ROW)).orElse(0L);
            long most = limit.limit().map(o -> (Long) value(o, NO_ROW)).orElse(Long.MAX_VALUE);
            return all.stream().skip(skip).limit(most).toList();
        }
        return pairs(rel);
    }

    private List<Object[]> pairs(Rel rel) {
        if (rel instanceof Rel.Join join) {
            List<Object[]> right = rows(join.right());
            int width = Rels.types(join.right()).size();
            List<Object[]> joined = new ArrayList<>();
            for (Object[] row : rows(join.left())) {
                boolean hasMatch = false;
                for (Object[] other : right) {
                    Object[] both = both(row, other, width);
                    if (join.on().isEmpty() || isTrue(join.on().get(), both)) {
                        hasMatch = true;
                        joined.add(both);
                    }
                }
                if (!hasMatch && join.kind() == Rel.JoinKind.LEFT) {
                    joined.add(both(row, NO_ROW, width));
                }
            }
            return joined;
        }
        if (rel instanceof Rel.Apply apply) {
            return applied(apply);
        }
        if (rel instanceof Rel.SetOperation operation) {
            return combined(operation);
        }
        if (rel instanceof Rel.With with) {
            Map<Integer, List<Object[]>> more = new TreeMap<>(common);
            more.put(with.id(), rows(with.definition()));
            return new NaiveEvaluator(tables, more, context).rows(with.body());
        }
        if (rel instanceof Rel.ProjectSet set) {
            return called(set);
        }
        if (rel instanceof Rel.WithScan scan) {
            return common.get(scan.id());
        }
        throw new IllegalArgumentException("random queries have no " + rel);
    }

    private List<Object[]> applied(Rel.Apply apply) {
        int width = Rels.types(apply.right()).size();
        List<Object[]> joined = new ArrayList<>();
        for (Object[] row : rows(apply.left())) {
            boolean hasMatch = false;
            for (Object[] other : within(apply.passing().arguments(), row).rows(apply.right())) {
                Object[] both = both(row, other, width);
                if (apply.on().isEmpty() || isTrue(apply.on().get(), both)) {
                    hasMatch = true;
                    joined.add(both);
                }
            }
            if (!hasMatch && apply.kind() == Rel.JoinKind.LEFT) {
                joined.add(both(row, NO_ROW, width));
            }
        }
        return joined;
    }

    private List<Object[]> called(Rel.ProjectSet set) {
        List<Object[]> result = new ArrayList<>();
        for (Object[] row : rows(set.input())) {
            Object[] arguments = values(set.call().arguments(), row);
            long count = 0;
            Iterator<Object[]> rows = Arrays.asList(arguments).contains(Null.NULL)
                    ? Collections.emptyIterator()
                    : set.call().function().body().rows(arguments, ZoneOffset.UTC);
            while (rows.hasNext()) {
                Object[] both =
                        both(row, rows.next(), set.call().function().columns().size());
                Object[] number = set.hasOrdinality() ? new Object[] {++count} : NO_ROW;
                result.add(both(both, number, number.length));
            }
        }
        return result;
    }

    private NaiveEvaluator within(List<Scalar> arguments, Object[] row) {
        return new NaiveEvaluator(tables, common, context.with(values(arguments, row)));
    }

    private static Object[] both(Object[] left, Object[] right, int rightWidth) {
        Object[] both = Arrays.copyOf(left, left.length + rightWidth);
        Arrays.fill(both, left.length, both.length, Null.NULL);
        System.arraycopy(right, 0, both, left.length, right.length);
        return both;
    }

    private List<Object[]> combined(Rel.SetOperation operation) {
        List<Object[]> left = rows(operation.left());
        List<Object[]> right = new ArrayList<>(rows(operation.right()));
        List<Object[]> result = new ArrayList<>();
        boolean isAll = operation.kind().isAll();
        if (operation.kind().operator() == SetOperator.UNION) {
            result.addAll(left);
            result.addAll(right);
            return isAll ? result : distinct(result);
        }
        boolean wantsMatch = operation.kind().operator() == SetOperator.INTERSECT;
        for (Object[] row : isAll ? left : distinct(left)) {
            int match = 0;
            while (match < right.size() && !areEqual(row, right.get(match))) {
                match++;
            }
            boolean hasMatch = match < right.size();
            if (hasMatch) {
                right.remove(match);
            }
            if (hasMatch == wantsMatch) {
                result.add(row);
            }
        }
        return result;
    }

    private static List<Object[]> distinct(List<Object[]> rows) {
        List<Object[]> kept = new ArrayList<>();
        for (Object[] row : rows) {
            if (kept.stream().noneMatch(other -> areEqual(row, other))) {
                kept.add(row);
            }
        }
        return kept;
    }

    private static boolean areEqual(Object[] a, Object[] b) {
        for (int i = 0; i < a.length; i++) {
            if (!Datums.hashable(a[i]).equals(Datums.hashable(b[i]))) {
                return false;
            }
        }
        return true;
    }

    private List<Object[]> sorted(Rel.Sort sort) {
        List<SqlType> types = Rels.types(sort.input());
        List<Object[]> rows = new ArrayList<>(rows(sort.input()));
        rows.sort((a, b) -> {
            for (Rel.SortKey key : sort.keys()) {
                Object x = a[key.index()];
                Object y = b[key.index()];
                int order;
                if (x == Null.NULL || y == Null.NULL) {
                    order = x == y ? 0 : (x == Null.NULL) == key.isNullsFirst() ? -1 : 1;
                } else {
                    order = Datums.compare(types.get(key.index()).kind(), x, y);
                    order = key.isDescending() ? -order : order;
                }
                if (order != 0) {
                    return order;
                }
            }
            return 0;
        });
        return rows;
    }

    private List<Object[]> groups(Rel.Group group) {
        List<Object[]> keys = new ArrayList<>();
        List<List<Object[]>> members = new ArrayList<>();
        for (Object[] row : rows(group.input())) {
            Object[] key = values(group.keys(), row);
            int at = 0;
            while (at < keys.size() && !areEqual(key, keys.get(at))) {
                at++;
            }
            if (at == keys.size()) {
                keys.add(key);
                members.add(new ArrayList<>());
            }
            members.get(at).add(row);
        }
        if (group.keys().isEmpty() && keys.isEmpty()) {
            keys.add(NO_ROW);
            members.add(List.of());
        }
        List<Object[]> result = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Object[] row = both(keys.get(i), NO_ROW, group.aggregates().size());
            for (int j = 0; j < group.aggregates().size(); j++) {
                row[keys.get(i).length + j] = aggregate(group.aggregates().get(j), members.get(i));
            }
            result.add(row);
        }
        return result;
    }

    private Object aggregate(Aggregate aggregate, List<Object[]> rows) {
        Accumulator accumulator = aggregate.accumulator(kept -> {});
        for (Object[] row : rows) {
            Object value = aggregate.operand().isPresent()
                    ? value(aggregate.operand().get(), row)
                    : Boolean.TRUE;
            if (value == Null.NULL) {
                accumulator.addNull();
            } else {
                accumulator.add(value);
            }
        }
        return accumulator.result();
    }

    private Object[] values(List<Scalar> scalars, Object[] row) {
        return scalars.stream().map(scalar -> value(scalar, row)).toArray();
    }

    private boolean isTrue(Scalar condition, Object[] row) {
        return Boolean.TRUE.equals(value(condition, row));
    }

    /** The scalar with its subqueries replaced by their values; branches not taken stay alone. */
    private Object value(Scalar scalar, Object[] row) {
        if (scalar instanceof Scalar.Subquery subquery) {
            return value(subquery, row);
        }
        if (!Scalars.any(scalar, node -> node instanceof Scalar.Subquery)) {
            return Evaluator.of(scalar).evaluate(row, context);
        }
        if (scalar instanceof Scalar.Choice choice) {
            for (int i = 0; i < choice.conditions().size(); i++) {
                if (isTrue(choice.conditions().get(i), row)) {
                    return value(choice.results().get(i), row);
                }
            }
            return value(choice.otherwise(), row);
        }
        if (scalar instanceof Scalar.Coalesce coalesce) {
            for (Scalar item : coalesce.items()) {
                Object value = value(item, row);
                if (value != Null.NULL) {
                    return value;
                }
            }
            return Null.NULL;
        }
        Scalar settled = Scalars.mapChildren(
                scalar, child -> new Scalar.Constant(value(child, row), child.type()));
        return Evaluator.of(settled).evaluate(row, context);
    }

    private Object value(Scalar.Subquery subquery, Object[] row) {
        List<Object[]> rows = within(subquery.arguments(), row).rows((Rel) subquery.relation());
        return switch (subquery.form()) {
            case EXISTS -> !rows.isEmpty();
            case VALUE -> {
                if (rows.size() > 1) {
                    throw new SqlException(SqlState.CARDINALITY_VIOLATION, "more than one row");
                }
                yield rows.isEmpty() ? Null.NULL : rows.get(0)[0];
            }
            case ANY -> any(rows, true);
            case ALL -> any(rows, false);
        };
    }

    /** {@code wanted} if one row says so, else NULL if one does not know, else the opposite. */
    private static Object any(List<Object[]> rows, boolean wanted) {
        Object result = !wanted;
        for (Object[] row : rows) {
            if (row[0] == Null.NULL) {
                result = Null.NULL;
            } else if ((Boolean) row[0] == wanted) {
                return wanted;
            }
        }
        return result;
    }
}
