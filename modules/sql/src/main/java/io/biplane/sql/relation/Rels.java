package io.biplane.sql.relation;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Walks over {@link Rel} trees. */
public final class Rels {
    private Rels() {}

    /** The types of a relation's columns. */
    public static List<SqlType> types(Rel rel) {
        List<SqlType> types = new ArrayList<>();
        if (rel instanceof Rel.Table table) {
            table.table().columns().forEach(column -> types.add(column.type().base()));
        } else if (rel instanceof Rel.Values values) {
            values.rows().get(0).forEach(scalar -> types.add(scalar.type()));
        } else if (rel instanceof Rel.Project project) {
            project.columns().forEach(scalar -> types.add(scalar.type()));
        } else if (rel instanceof Rel.Group group) {
            group.keys().stream().map(Scalar::type).forEach(types::add);
            group.aggregates().forEach(aggregate -> types.add(aggregate.type()));
        } else if (rel instanceof Rel.ProjectSet set) {
            types.addAll(types(set.input()));
            types.addAll(set.call().function().columns());
            types.addAll(set.hasOrdinality() ? List.of(SqlType.INT8) : List.of());
        } else if (rel instanceof Rel.Window window) {
            types.addAll(types(window.input()));
            window.calls().forEach(call -> types.add(call.type()));
        } else if (rel instanceof Rel.WithScan scan) {
            return scan.types();
        } else if (rel instanceof Rel.With with) {
            return types(with.body());
        } else if (rel instanceof Rel.Join join) {
            return joined(join.kind(), join.left(), join.right());
        } else if (rel instanceof Rel.Apply apply) {
            return joined(apply.kind(), apply.left(), apply.right());
        } else {
            return types(inputs(rel).get(0));
        }
        return types;
    }

    private static List<SqlType> joined(Rel.JoinKind kind, Rel left, Rel right) {
        List<SqlType> types = new ArrayList<>(types(left));
        if (kind.isWide()) {
            types.addAll(types(right));
        }
        return types;
    }

    /** The relations directly below. */
    public static List<Rel> inputs(Rel rel) {
        if (rel instanceof Rel.Table || rel instanceof Rel.Values || rel instanceof Rel.WithScan) {
            return List.of();
        }
        if (rel instanceof Rel.Filter filter) {
            return List.of(filter.input());
        }
        if (rel instanceof Rel.Project project) {
            return List.of(project.input());
        }
        if (rel instanceof Rel.Group group) {
            return List.of(group.input());
        }
        if (rel instanceof Rel.Distinct distinct) {
            return List.of(distinct.input());
        }
        if (rel instanceof Rel.Sort sort) {
            return List.of(sort.input());
        }
        if (rel instanceof Rel.Limit limit) {
            return List.of(limit.input());
        }
        if (rel instanceof Rel.Lock lock) {
            return List.of(lock.input());
        }
        if (rel instanceof Rel.Single single) {
            return List.of(single.input());
        }
        if (rel instanceof Rel.ProjectSet set) {
            return List.of(set.input());
        }
        if (rel instanceof Rel.Window window) {
            return List.of(window.input());
        }
        if (rel instanceof Rel.Join join) {
            return List.of(join.left(), join.right());
        }
        if (rel instanceof Rel.Apply apply) {
            return List.of(apply.left(), apply.right());
        }
        if (rel instanceof Rel.SetOperation operation) {
            return List.of(operation.left(), operation.right());
        }
        if (rel instanceof Rel.Recursion recursion) {
            return List.of(recursion.initial(), recursion.step());
        }
        if (rel instanceof Rel.Once once) {
            return List.of(once.input());
        }
        if (rel instanceof Rel.With with) {
            return List.of(with.definition(), with.body());
        }
        throw InvariantViolation.noCase(rel);
    }

    /** {@code rel} over the relations that {@code change} makes of those directly below. */
    public static Rel mapInputs(Rel rel, UnaryOperator<Rel> change) {
        if (rel instanceof Rel.Filter filter) {
            return new Rel.Filter(change.apply(filter.input()), filter.predicate());
        }
        if (rel instanceof Rel.Project project) {
            return new Rel.Project(change.apply(project.input()), project.columns());
        }
        if (rel instanceof Rel.Group group) {
            return new Rel.Group(change.apply(group.input()), group.keys(), group.aggregates());
        }
        if (rel instanceof Rel.Distinct distinct) {
            return new Rel.Distinct(change.apply(distinct.input()));
        }
        if (rel instanceof Rel.Sort sort) {
            return new Rel.Sort(change.apply(sort.input()), sort.keys());
        }
        if (rel instanceof Rel.Limit limit) {
            return new Rel.Limit(change.apply(limit.input()), limit.limit(), limit.offset());
        }
        if (rel instanceof Rel.Lock lock) {
            return new Rel.Lock(change.apply(lock.input()), lock.tables());
        }
        if (rel instanceof Rel.Single single) {
            return new Rel.Single(change.apply(single.input()));
        }
        if (rel instanceof Rel.ProjectSet set) {
            return new Rel.ProjectSet(change.apply(set.input()), set.call(), set.hasOrdinality());
        }
        if (rel instanceof Rel.Window window) {
            return new Rel.Window(change.apply(window.input()), window.calls());
        }
        if (rel instanceof Rel.Once once) {
            return new Rel.Once(change.apply(once.input()));
        }
        return mapPair(rel, change);
    }

    private static Rel mapPair(Rel rel, UnaryOperator<Rel> change) {
        if (rel instanceof Rel.Join join) {
            Rel left = change.apply(join.left());
            return new Rel.Join(
                    join.kind(), left, change.apply(join.right()), join.leftWidth(), join.on());
        }
        if (rel instanceof Rel.Apply apply) {
            Rel left = change.apply(apply.left());
            return new Rel.Apply(
                    apply.kind(), left, change.apply(apply.right()), apply.passing(), apply.on());
        }
        if (rel instanceof Rel.SetOperation operation) {
            Rel left = change.apply(operation.left());
            return new Rel.SetOperation(operation.kind(), left, change.apply(operation.right()));
        }
        if (rel instanceof Rel.Recursion recursion) {
            Rel initial = change.apply(recursion.initial());
            return new Rel.Recursion(
                    recursion.id(), initial, change.apply(recursion.step()), recursion.isAll());
        }
        if (rel instanceof Rel.With with) {
            Rel definition = change.apply(with.definition());
            return new Rel.With(with.id(), definition, change.apply(with.body()));
        }
        return rel;
    }

    /**
     * The scalars of one node. What an Apply passes on is among them, what its right side makes of
     * it is not.
     */
    public static List<Scalar> scalars(Rel rel) {
        List<Scalar> scalars = new ArrayList<>();
        mapScalars(rel, scalar -> {
            scalars.add(scalar);
            return scalar;
        });
        return scalars;
    }

    /** The node with {@code change} made to each of its scalars. */
    public static Rel mapScalars(Rel rel, UnaryOperator<Scalar> change) {
        if (rel instanceof Rel.Values values) {
            return new Rel.Values(
                    values.rows().stream().map(row -> map(row, change)).toList());
        }
        if (rel instanceof Rel.Filter filter) {
            return new Rel.Filter(filter.input(), change.apply(filter.predicate()));
        }
        if (rel instanceof Rel.Project project) {
            return new Rel.Project(project.input(), map(project.columns(), change));
        }
        if (rel instanceof Rel.Group group) {
            List<Aggregate> aggregates = group.aggregates().stream()
                    .map(aggregate -> aggregate.over(aggregate.operand().map(change)))
                    .toList();
            return new Rel.Group(group.input(), map(group.keys(), change), aggregates);
        }
        if (rel instanceof Rel.ProjectSet set) {
            Rel.SetCall call =
                    new Rel.SetCall(set.call().function(), map(set.call().arguments(), change));
            return new Rel.ProjectSet(set.input(), call, set.hasOrdinality());
        }
        if (rel instanceof Rel.Window window) {
            // A call of a window stays one whatever is changed below it.
            return new Rel.Window(
                    window.input(),
                    window.calls().stream().map(call -> call.map(change)).toList());
        }
        if (rel instanceof Rel.Limit limit) {
            return new Rel.Limit(
                    limit.input(), limit.limit().map(change), limit.offset().map(change));
        }
        if (rel instanceof Rel.Join join) {
            return new Rel.Join(
                    join.kind(),
                    join.left(),
                    join.right(),
                    join.leftWidth(),
                    join.on().map(change));
        }
        if (rel instanceof Rel.Apply apply) {
            Rel.Passing passing = new Rel.Passing(
                    apply.passing().leftWidth(), map(apply.passing().arguments(), change));
            return new Rel.Apply(
                    apply.kind(),
                    apply.left(),
                    apply.right(),
                    passing,
                    apply.on().map(change));
        }
        return rel;
    }

    private static List<Scalar> map(List<Scalar> scalars, UnaryOperator<Scalar> change) {
        return scalars.stream().map(change).toList();
    }

    /** Whether a scalar of this query, queries within it aside, satisfies {@code predicate}. */
    public static boolean any(Rel rel, Predicate<Scalar> predicate) {
        if (scalars(rel).stream().anyMatch(scalar -> Scalars.any(scalar, predicate))) {
            return true;
        }
        return own(rel).stream().anyMatch(input -> any(input, predicate));
    }

    /** The inputs that see the same arguments as the node itself. */
    private static List<Rel> own(Rel rel) {
        return rel instanceof Rel.Apply apply ? List.of(apply.left()) : inputs(rel);
    }

    /** Whether rows depend on what the query around passes in. */
    public static boolean isCorrelated(Rel rel) {
        return any(rel, scalar -> scalar instanceof Scalar.Argument);
    }

    /** Whether the same query gives other rows each time it runs. */
    public static boolean isVolatile(Rel rel) {
        if (rel instanceof Rel.Once) {
            return false;
        }
        boolean isOwn =
                scalars(rel).stream().anyMatch(scalar -> Scalars.any(scalar, Scalars::isVolatile));
        return isOwn || inputs(rel).stream().anyMatch(Rels::isVolatile);
    }

    /** The same query with each argument replaced by what {@code change} makes of it. */
    public static Rel mapArguments(Rel rel, Function<Scalar.Argument, Scalar> change) {
        Rel changed = mapScalars(rel, scalar -> mapArguments(scalar, change));
        if (changed instanceof Rel.Apply apply) {
            return new Rel.Apply(
                    apply.kind(),
                    mapArguments(apply.left(), change),
                    apply.right(),
                    apply.passing(),
                    apply.on());
        }
        return mapInputs(changed, input -> mapArguments(input, change));
    }

    /** The same scalar with each argument replaced by what {@code change} makes of it. */
    public static Scalar mapArguments(Scalar scalar, Function<Scalar.Argument, Scalar> change) {
        return scalar instanceof Scalar.Argument argument
                ? change.apply(argument)
                : Scalars.mapChildren(scalar, child -> mapArguments(child, change));
    }

    /** The columns of {@code rel} as scalars. */
    public static List<Scalar> columns(Rel rel) {
        List<SqlType> types = types(rel);
        List<Scalar> columns = new ArrayList<>(types.size());
        for (int i = 0; i < types.size(); i++) {
            columns.add(new Scalar.Column(i, types.get(i), "column" + (i + 1)));
        }
        return columns;
    }

    /**
     * A join of the same kind with the sides exchanged, and the columns in their original order.
     */
    public static Rel exchanged(Rel.Join join) {
        int rightWidth = types(join.right()).size();
        UnaryOperator<Scalar> moved = scalar -> exchanged(scalar, join.leftWidth(), rightWidth);
        return new Rel.Project(
                new Rel.Join(
                        join.kind(),
                        join.right(),
                        join.left(),
                        rightWidth,
                        join.on().map(moved)),
                map(columns(join), moved));
    }

    private static Scalar exchanged(Scalar scalar, int leftWidth, int rightWidth) {
        return scalar instanceof Scalar.Column column
                ? Scalars.shift(column, column.index() < leftWidth ? rightWidth : -leftWidth)
                : Scalars.mapChildren(scalar, child -> exchanged(child, leftWidth, rightWidth));
    }
}
