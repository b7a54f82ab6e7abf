package io.biplane.sql.relation;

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
        switch (rel) {
            case Rel.Table table ->
                table.table()
                        .columns()
                        .forEach(column -> types.add(column.type().base()));
            case Rel.Values(List<List<Scalar>> rows) ->
                rows.get(0).forEach(scalar -> types.add(scalar.type()));
            case Rel.Project project ->
                project.columns().forEach(scalar -> types.add(scalar.type()));
            case Rel.Group group -> {
                group.keys().stream().map(Scalar::type).forEach(types::add);
                group.aggregates().forEach(aggregate -> types.add(aggregate.type()));
            }
            case Rel.WriteTimes times -> {
                types.addAll(types(times.input()));
                types.add(SqlType.DECIMAL);
            }
            case Rel.ProjectSet set -> {
                types.addAll(types(set.input()));
                types.addAll(set.call().function().columns());
                types.addAll(set.hasOrdinality() ? List.of(SqlType.INT8) : List.of());
            }
            case Rel.Window(Rel input, List<Scalar.WindowCall> calls) -> {
                types.addAll(types(input));
                calls.forEach(call -> types.add(call.type()));
            }
            case Rel.WithScan scan -> {
                return scan.types();
            }
            case Rel.With with -> {
                return types(with.body());
            }
            case Rel.Join join -> {
                return joined(join.kind(), join.left(), join.right());
            }
            case Rel.Apply apply -> {
                return joined(apply.kind(), apply.left(), apply.right());
            }
            case Rel.Filter _,
                    Rel.Distinct _,
                    Rel.Sort _,
                    Rel.Limit _,
                    Rel.Lock _,
                    Rel.Single _,
                    Rel.SetOperation _,
                    Rel.Recursion _,
                    Rel.Once _ -> {
                return types(inputs(rel).get(0));
            }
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
        return switch (rel) {
            case Rel.Table _, Rel.Values _, Rel.WithScan _ -> List.of();
            case Rel.Filter filter -> List.of(filter.input());
            case Rel.Project project -> List.of(project.input());
            case Rel.Group group -> List.of(group.input());
            case Rel.Distinct(Rel input) -> List.of(input);
            case Rel.Sort sort -> List.of(sort.input());
            case Rel.Limit limit -> List.of(limit.input());
            case Rel.Lock lock -> List.of(lock.input());
            case Rel.Single(Rel input) -> List.of(input);
            case Rel.WriteTimes times -> List.of(times.input());
            case Rel.ProjectSet set -> List.of(set.input());
            case Rel.Window window -> List.of(window.input());
            case Rel.Join join -> List.of(join.left(), join.right());
            case Rel.Apply apply -> List.of(apply.left(), apply.right());
            case Rel.SetOperation operation -> List.of(operation.left(), operation.right());
            case Rel.Recursion recursion -> List.of(recursion.initial(), recursion.step());
            case Rel.Once(Rel input) -> List.of(input);
            case Rel.With with -> List.of(with.definition(), with.body());
        };
    }

    /** {@code rel} over the relations that {@code change} makes of those directly below. */
    public static Rel mapInputs(Rel rel, UnaryOperator<Rel> change) {
        return switch (rel) {
            case Rel.Filter(Rel input, Scalar predicate) ->
                new Rel.Filter(change.apply(input), predicate);
            case Rel.Project(Rel input, List<Scalar> columns) ->
                new Rel.Project(change.apply(input), columns);
            case Rel.Group group ->
                new Rel.Group(change.apply(group.input()), group.keys(), group.aggregates());
            case Rel.Distinct(Rel input) -> new Rel.Distinct(change.apply(input));
            case Rel.Sort sort -> new Rel.Sort(change.apply(sort.input()), sort.keys());
            case Rel.Limit limit ->
                new Rel.Limit(change.apply(limit.input()), limit.limit(), limit.offset());
            case Rel.Lock lock -> new Rel.Lock(change.apply(lock.input()), lock.tables());
            case Rel.WriteTimes times ->
                new Rel.WriteTimes(change.apply(times.input()), times.table());
            case Rel.Single(Rel input) -> new Rel.Single(change.apply(input));
            case Rel.ProjectSet set ->
                new Rel.ProjectSet(change.apply(set.input()), set.call(), set.hasOrdinality());
            case Rel.Window window -> new Rel.Window(change.apply(window.input()), window.calls());
            case Rel.Once(Rel input) -> new Rel.Once(change.apply(input));
            case Rel.Join join -> {
                Rel left = change.apply(join.left());
                yield new Rel.Join(
                        join.kind(), left, change.apply(join.right()), join.leftWidth(), join.on());
            }
            case Rel.Apply apply -> {
                Rel left = change.apply(apply.left());
                yield new Rel.Apply(
                        apply.kind(),
                        left,
                        change.apply(apply.right()),
                        apply.passing(),
                        apply.on());
            }
            case Rel.SetOperation operation -> {
                Rel left = change.apply(operation.left());
                yield new Rel.SetOperation(operation.kind(), left, change.apply(operation.right()));
            }
            case Rel.Recursion recursion -> {
                Rel initial = change.apply(recursion.initial());
                yield new Rel.Recursion(
                        recursion.id(), initial, change.apply(recursion.step()), recursion.isAll());
            }
            case Rel.With with -> {
                Rel definition = change.apply(with.definition());
                yield new Rel.With(with.id(), definition, change.apply(with.body()));
            }
            case Rel.Table _, Rel.Values _, Rel.WithScan _ -> rel;
        };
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
        return switch (rel) {
            case Rel.Values(List<List<Scalar>> rows) ->
                new Rel.Values(rows.stream().map(row -> map(row, change)).toList());
            case Rel.Filter(Rel input, Scalar predicate) ->
                new Rel.Filter(input, change.apply(predicate));
            case Rel.Project(Rel input, List<Scalar> columns) ->
                new Rel.Project(input, map(columns, change));
            case Rel.Group group -> {
                List<Aggregate> aggregates = group.aggregates().stream()
                        .map(aggregate -> aggregate.over(aggregate.operand().map(change)))
                        .toList();
                yield new Rel.Group(group.input(), map(group.keys(), change), aggregates);
            }
            case Rel.ProjectSet set -> {
                Rel.SetCall call =
                        new Rel.SetCall(set.call().function(), map(set.call().arguments(), change));
                yield new Rel.ProjectSet(set.input(), call, set.hasOrdinality());
            }
            // A call of a window stays one whatever is changed below it.
            case Rel.Window(Rel input, List<Scalar.WindowCall> calls) ->
                new Rel.Window(
                        input, calls.stream().map(call -> call.map(change)).toList());
            case Rel.Limit limit ->
                new Rel.Limit(
                        limit.input(), limit.limit().map(change), limit.offset().map(change));
            case Rel.Join join ->
                new Rel.Join(
                        join.kind(),
                        join.left(),
                        join.right(),
                        join.leftWidth(),
                        join.on().map(change));
            case Rel.Apply apply -> {
                Rel.Passing passing = new Rel.Passing(
                        apply.passing().leftWidth(), map(apply.passing().arguments(), change));
                yield new Rel.Apply(
                        apply.kind(),
                        apply.left(),
                        apply.right(),
                        passing,
                        apply.on().map(change));
            }
            case Rel.Table _,
                    Rel.Distinct _,
                    Rel.Sort _,
                    Rel.Lock _,
                    Rel.Single _,
                    Rel.WriteTimes _,
                    Rel.SetOperation _,
                    Rel.With _,
                    Rel.WithScan _,
                    Rel.Recursion _,
                    Rel.Once _ -> rel;
        };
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

    /** A scalar over a join's row, for the row of the join with its sides exchanged. */
    public static Scalar exchanged(Scalar scalar, int leftWidth, int rightWidth) {
        return scalar instanceof Scalar.Column column
                ? Scalars.shift(column, column.index() < leftWidth ? rightWidth : -leftWidth)
                : Scalars.mapChildren(scalar, child -> exchanged(child, leftWidth, rightWidth));
    }
}
