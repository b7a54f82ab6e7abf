package io.biplane.sql.rewrite;

import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rel.JoinKind;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.rewrite.Flat.Need;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Tries to make one Apply a join. Made for one node; stateless but for it. */
final class Decorrelation {
    private static final Scalar TRUE = new Scalar.Constant(true, SqlType.BOOL);

    private final Rewriter rewriter;
    private final Rel.Apply apply;
    private final int leftWidth;

    Decorrelation(Rewriter rewriter, Rel.Apply apply) {
        this.rewriter = rewriter;
        this.apply = apply;
        this.leftWidth = apply.passing().leftWidth();
    }

    /** The join that gives the same rows; empty if no rule fits. */
    Optional<Rel> tryJoin() {
        if (Rels.isVolatile(apply.right())) {
            return Optional.empty();
        }
        if (!apply.kind().isWide()) {
            return rewriter.uses(RewriteRule.SEMI_JOIN) ? semiJoin() : Optional.empty();
        }
        if (apply.right() instanceof Rel.Single single) {
            return keyJoin(single.input()).or(() -> groupJoin(single.input()));
        }
        if (rewriter.uses(RewriteRule.LATERAL_JOIN)
                && apply.kind() != JoinKind.LEFT
                && apply.on().isEmpty()
                && apply.right() instanceof Rel.ProjectSet set
                && set.input() instanceof Rel.Values one
                && one.equals(new Rel.Values(List.of(List.of())))) {
            // A function of the left row alone needs no query of its own.
            List<Scalar> arguments =
                    set.call().arguments().stream().map(this::outside).toList();
            Rel.SetCall call = new Rel.SetCall(set.call().function(), arguments);
            return Optional.of(new Rel.ProjectSet(apply.left(), call, set.hasOrdinality()));
        }
        Optional<Rel> grouped = groupJoin(apply.right());
        return grouped.isPresent() || !rewriter.uses(RewriteRule.LATERAL_JOIN)
                ? grouped
                : Flat.of(apply.right(), Need.ROWS)
                        .flatMap(this::plainJoin)
                        .or(() -> apply.kind() == JoinKind.CROSS && apply.on().isEmpty()
                                ? reassociated(apply.right())
                                : Optional.empty());
    }

    /** {@code a, b JOIN LATERAL c} as {@code (a, b) JOIN LATERAL c}, so that b is read once. */
    private Optional<Rel> reassociated(Rel right) {
        if (right instanceof Rel.Project project) {
            List<Scalar> all = new ArrayList<>(columns(apply.left(), 0, leftWidth));
            all.addAll(outside(project.columns()));
            return reassociated(project.input()).map(input -> new Rel.Project(input, all));
        }
        if (right instanceof Rel.Apply inner && !Rels.isCorrelated(inner.left())) {
            Rel.Passing passing = new Rel.Passing(
                    leftWidth + inner.passing().leftWidth(),
                    outside(inner.passing().arguments()));
            return Optional.of(new Rel.Apply(
                    inner.kind(),
                    crossed(inner.left()),
                    inner.right(),
                    passing,
                    inner.on().map(this::outside)));
        }
        if (right instanceof Rel.Join join
                && join.kind().isWide()
                && join.kind() != JoinKind.FULL
                && !Rels.isCorrelated(join.left())) {
            int width = leftWidth + join.leftWidth();
            Optional<Scalar> on = join.on().map(this::outside);
            return Optional.of(
                    Rels.isCorrelated(join.right())
                            ? new Rel.Apply(
                                    join.kind(),
                                    crossed(join.left()),
                                    join.right(),
                                    new Rel.Passing(width, apply.passing().arguments()),
                                    on)
                            : new Rel.Join(
                                    join.kind(), crossed(join.left()), join.right(), width, on));
        }
        return Optional.empty();
    }

    private Rel crossed(Rel right) {
        return new Rel.Join(JoinKind.CROSS, apply.left(), right, leftWidth, Optional.empty());
    }

    /** A scalar of the right side, as one over the columns of both. */
    private Scalar outside(Scalar scalar) {
        if (scalar instanceof Scalar.Argument argument) {
            return apply.passing().arguments().get(argument.index());
        }
        return scalar instanceof Scalar.Column
                ? Scalars.shift(scalar, leftWidth)
                : Scalars.mapChildren(scalar, this::outside);
    }

    private List<Scalar> outside(List<Scalar> scalars) {
        return scalars.stream().map(this::outside).toList();
    }

    /** The condition of a join, from conditions over the columns of both sides. */
    private Optional<Scalar> on(List<Scalar> conditions) {
        return conditions.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Scalars.conjunction(FallibleConditions.guarded(conditions, leftWidth)));
    }

    private Optional<Rel> semiJoin() {
        return Flat.of(apply.right(), Need.EXISTENCE)
                .map(flat -> new Rel.Join(
                        apply.kind(),
                        apply.left(),
                        flat.base(),
                        leftWidth,
                        on(outside(flat.conditions()))));
    }

    /** {@code (SELECT … FROM t WHERE t.key = outer)}: no second row can come. */
    private Optional<Rel> keyJoin(Rel rows) {
        if (!rewriter.uses(RewriteRule.KEY_JOIN)) {
            return Optional.empty();
        }
        return Flat.of(rows, Need.ROWS).filter(Decorrelation::isOneRow).flatMap(this::plainJoin);
    }

    private static boolean isOneRow(Flat flat) {
        if (!(flat.base() instanceof Rel.Table table)) {
            return false;
        }
        TreeSet<Integer> fixed = new TreeSet<>();
        for (Scalar condition : flat.conditions()) {
            Equality.of(condition)
                    .filter(equality -> equality.inner() instanceof Scalar.Column)
                    .ifPresent(equality -> fixed.add(((Scalar.Column) equality.inner()).index()));
        }
        TableDescriptor descriptor = table.table();
        return fixed.containsAll(descriptor.declaredKey());
    }

    /** {@code inner = outer}, the first over columns alone, the second over arguments alone. */
    private record Equality(Scalar inner, Scalar outer) {
        static Optional<Equality> of(Scalar condition) {
            if (!(condition instanceof Scalar.Call call)
                    || !call.function().name().equals("=")
                    || call.arguments().size() != 2) {
                return Optional.empty();
            }
            Scalar first = call.arguments().get(0);
            Scalar second = call.arguments().get(1);
            if (hasColumn(first) && !hasArgument(first) && !hasColumn(second)) {
                return Optional.of(new Equality(first, second));
            }
            return hasColumn(second) && !hasArgument(second) && !hasColumn(first)
                    ? Optional.of(new Equality(second, first))
                    : Optional.empty();
        }
    }

    private static boolean hasColumn(Scalar scalar) {
        return Scalars.any(scalar, node -> node instanceof Scalar.Column);
    }

    private static boolean hasArgument(Scalar scalar) {
        return Scalars.any(scalar, node -> node instanceof Scalar.Argument);
    }

    /**
     * The right side's base joined, with the outputs computed above. Of a left join a row without a
     * match has NULLs, whatever they would make of them. So they are computed below if all left
     * rows ask for the same; else above, where a further column tells of a match, since a row that
     * nobody asks for must not make them fail.
     */
    private Optional<Rel> plainJoin(Flat flat) {
        Rel base = flat.base();
        List<Scalar> outputs = flat.outputs();
        boolean isPlain = outputs.stream().allMatch(output -> output instanceof Scalar.Column);
        if (apply.kind() == JoinKind.LEFT && !isPlain) {
            if (outputs.stream().anyMatch(Decorrelation::hasArgument)) {
                return Optional.empty();
            }
            int baseWidth = Rels.types(base).size();
            List<Scalar> both = new ArrayList<>(columns(base, 0, baseWidth));
            boolean isSameForAll = apply.on().isEmpty()
                    && flat.conditions().stream().noneMatch(Decorrelation::hasArgument);
            both.addAll(isSameForAll ? outputs : List.of(TRUE));
            base = new Rel.Project(base, both);
            List<Scalar> added = columns(base, baseWidth, both.size());
            outputs = isSameForAll
                    ? added
                    : outputs.stream()
                            .map(output -> onlyIf(added.get(0), output))
                            .toList();
        }
        List<Scalar> conditions = new ArrayList<>(outside(flat.conditions()));
        List<Scalar> visible = new ArrayList<>(columns(apply.left(), 0, leftWidth));
        outputs.forEach(output -> visible.add(outside(output)));
        apply.on().ifPresent(on -> conditions.addAll(Scalars.conjuncts(Scalars.over(on, visible))));
        Rel join = new Rel.Join(apply.kind(), apply.left(), base, leftWidth, on(conditions));
        return Optional.of(new Rel.Project(join, visible));
    }

    /** NULL in a row without a match, as a column is by itself. */
    private static Scalar onlyIf(Scalar isMatched, Scalar output) {
        if (output instanceof Scalar.Column) {
            return output;
        }
        return output.equals(TRUE)
                ? isMatched
                : new Scalar.Choice(
                        List.of(isMatched),
                        List.of(output),
                        new Scalar.Constant(Null.NULL, output.type()));
    }

    private static List<Scalar> columns(Rel rel, int from, int to) {
        List<SqlType> types = Rels.types(rel);
        List<Scalar> columns = new ArrayList<>(to - from);
        for (int i = from; i < to; i++) {
            columns.add(new Scalar.Column(i, types.get(i), Flat.name(rel, i)));
        }
        return columns;
    }

    /**
     * An aggregate without keys over rows that equal something outside becomes one over groups of
     * equal rows, joined to the left side. A row without a group would have counted nothing: its
     * counts are 0, all other aggregates of nothing are NULL anyway.
     */
    private Optional<Rel> groupJoin(Rel rows) {
        if (!rewriter.uses(RewriteRule.GROUP_JOIN) || apply.on().isPresent()) {
            return Optional.empty();
        }
        List<List<Scalar>> projections = new ArrayList<>();
        Rel below = rows;
        while (below instanceof Rel.Project project) {
            projections.add(0, project.columns());
            below = project.input();
        }
        if (!(below instanceof Rel.Group group)
                || !group.keys().isEmpty()
                || group.aggregates().stream().anyMatch(Aggregate::isOrdered)) {
            return Optional.empty();
        }
        return Flat.of(group.input(), Need.ROWS)
                .flatMap(flat -> grouped(group, flat))
                .map(found -> {
                    List<Scalar> outputs = found.aggregates();
                    for (List<Scalar> projection : projections) {
                        List<Scalar> current = outputs;
                        outputs = projection.stream()
                                .map(column -> computed(column, current))
                                .toList();
                    }
                    List<Scalar> all = new ArrayList<>(columns(apply.left(), 0, leftWidth));
                    all.addAll(outputs);
                    return new Rel.Project(found.join(), all);
                });
    }

    /** A scalar over the aggregates and arguments, over the columns of the join. */
    private Scalar computed(Scalar scalar, List<Scalar> columns) {
        if (scalar instanceof Scalar.Argument argument) {
            return apply.passing().arguments().get(argument.index());
        }
        return scalar instanceof Scalar.Column column
                ? columns.get(column.index())
                : Scalars.mapChildren(scalar, child -> computed(child, columns));
    }

    private record Grouped(Rel join, List<Scalar> aggregates) {}

    private Optional<Grouped> grouped(Rel.Group group, Flat flat) {
        List<Scalar> local = new ArrayList<>();
        List<Scalar> keys = new ArrayList<>();
        List<Scalar> equalities = new ArrayList<>();
        for (Scalar condition : flat.conditions()) {
            if (!hasArgument(condition)) {
                local.add(condition);
                continue;
            }
            Optional<Equality> equality = Equality.of(condition);
            if (equality.isEmpty()) {
                return Optional.empty();
            }
            Scalar inner = equality.get().inner();
            Scalar key =
                    new Scalar.Column(leftWidth + keys.size(), inner.type(), Scalars.text(inner));
            keys.add(inner);
            equalities.add(new Scalar.Call(
                    ((Scalar.Call) condition).function(),
                    List.of(outside(equality.get().outer()), key)));
        }
        List<Aggregate> aggregates = new ArrayList<>();
        for (Aggregate aggregate : group.aggregates()) {
            aggregates.add(aggregate.over(
                    aggregate.operand().map(operand -> Scalars.over(operand, flat.outputs()))));
        }
        boolean isLocal = aggregates.stream()
                .noneMatch(a -> a.operand().map(Decorrelation::hasArgument).orElse(false));
        if (keys.isEmpty() || !isLocal || canFailInOtherGroups(flat, aggregates)) {
            return Optional.empty();
        }
        Rel input = local.isEmpty()
                ? flat.base()
                : new Rel.Filter(flat.base(), Scalars.conjunction(local));
        Rel join = new Rel.Join(
                JoinKind.LEFT,
                apply.left(),
                new Rel.Group(input, keys, aggregates),
                leftWidth,
                Optional.of(Scalars.conjunction(equalities)));
        List<Scalar> results = new ArrayList<>();
        for (int i = 0; i < aggregates.size(); i++) {
            results.add(result(aggregates.get(i), leftWidth + keys.size() + i));
        }
        return Optional.of(new Grouped(join, results));
    }

    /** All groups are computed, also those that no left row matches. */
    private boolean canFailInOtherGroups(Flat flat, List<Aggregate> aggregates) {
        List<Scalar> conditions = outside(flat.conditions());
        return !FallibleConditions.guarded(conditions, leftWidth).equals(conditions)
                || aggregates.stream()
                        .flatMap(aggregate -> aggregate.operand().stream())
                        .anyMatch(
                                operand -> FallibleConditions.canFail(outside(operand), leftWidth));
    }

    private static Scalar result(Aggregate aggregate, int index) {
        Scalar column = new Scalar.Column(index, aggregate.type(), aggregate.text());
        return aggregate.isCount()
                ? new Scalar.Coalesce(List.of(column, new Scalar.Constant(0L, SqlType.INT8)))
                : column;
    }
}
