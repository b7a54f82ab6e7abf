package io.biplane.sql.rewrite;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.ast.Query.Combination;
import io.biplane.sql.ast.Query.SetOperator;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rel.JoinKind;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalar.Form;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes the subqueries out of one node's scalars: each becomes an Apply below the node, and its
 * value a further column. State: the relation below, as far as it has grown.
 */
final class Hoisting {
    private static final Scalar TRUE = new Scalar.Constant(true, SqlType.BOOL);
    private static final Scalar FALSE = new Scalar.Constant(false, SqlType.BOOL);

    private final Rewriter rewriter;
    private Rel input = new Rel.Values(List.of(List.of()));
    private int width;

    Hoisting(Rewriter rewriter) {
        this.rewriter = rewriter;
    }

    void begin(Rel newInput, int newWidth) {
        input = newInput;
        width = newWidth;
    }

    /** What the node has to stand on now. */
    Rel input() {
        return input;
    }

    private static boolean hasQuery(Scalar scalar) {
        return Scalars.any(scalar, node -> node instanceof Scalar.Subquery);
    }

    /** An equal relation for {@code rel} whose own scalars have no subqueries. */
    Rel hoist(Rel rel) {
        if (Rels.scalars(rel).stream().noneMatch(Hoisting::hasQuery)) {
            return rel;
        }
        if (rel instanceof Rel.Values values) {
            return values(values);
        }
        if (rel instanceof Rel.Join join) {
            return join(join);
        }
        if (rel instanceof Rel.Apply apply) {
            return onWithin(apply.kind(), apply.left(), apply.right(), apply.passing(), apply.on());
        }
        Rel below = Rels.inputs(rel).get(0);
        int widthBefore = Rels.types(below).size();
        begin(below, widthBefore);
        if (rel instanceof Rel.Filter filter) {
            return filter(filter, widthBefore);
        }
        Rel changed = Rels.mapInputs(Rels.mapScalars(rel, this::take), old -> input);
        boolean showsInput = rel instanceof Rel.ProjectSet || rel instanceof Rel.Window;
        return showsInput ? without(changed, widthBefore) : changed;
    }

    /** The relation without the columns that were added to its input. */
    private Rel without(Rel rel, int widthBefore) {
        List<Scalar> all = Rels.columns(rel);
        List<Scalar> kept = new ArrayList<>(all.subList(0, widthBefore));
        kept.addAll(all.subList(width, all.size()));
        return new Rel.Project(rel, kept);
    }

    /** One row after the other, since each has subqueries of its own. */
    private Rel values(Rel.Values values) {
        List<Rel> all = new ArrayList<>();
        for (List<Scalar> row : values.rows()) {
            begin(new Rel.Values(List.of(List.of())), 0);
            List<Scalar> columns = row.stream().map(this::take).toList();
            all.add(new Rel.Project(input, columns));
        }
        Combination both = new Combination(SetOperator.UNION, true);
        return Scalars.joined(all, (first, second) -> new Rel.SetOperation(both, first, second));
    }

    /** A condition with a subquery is one of WHERE, unless the join is an outer one. */
    private Rel join(Rel.Join join) {
        if (join.kind() != JoinKind.LEFT) {
            Rel all = new Rel.Join(
                    JoinKind.CROSS, join.left(), join.right(), join.leftWidth(), Optional.empty());
            return new Hoisting(rewriter).hoist(new Rel.Filter(all, join.on().orElseThrow()));
        }
        List<Scalar> arguments = new ArrayList<>();
        Rel right = Rels.mapArguments(join.right(), outer -> pass(outer, arguments));
        Rel.Passing passing = new Rel.Passing(join.leftWidth(), arguments);
        return onWithin(join.kind(), join.left(), right, passing, join.on());
    }

    /** The condition moves into the right side, where the left columns are arguments. */
    private Rel onWithin(
            JoinKind kind, Rel left, Rel right, Rel.Passing passing, Optional<Scalar> on) {
        List<Scalar> arguments = new ArrayList<>(passing.arguments());
        Scalar within = inside(on.orElseThrow(), passing.leftWidth(), arguments);
        Rel filtered = new Hoisting(rewriter).hoist(new Rel.Filter(right, within));
        return rewriter.simplify(new Rel.Apply(
                kind,
                left,
                filtered,
                new Rel.Passing(passing.leftWidth(), List.copyOf(arguments)),
                Optional.empty()));
    }

    private static Scalar inside(Scalar scalar, int leftWidth, List<Scalar> arguments) {
        if (scalar instanceof Scalar.Column column) {
            return column.index() < leftWidth
                    ? pass(column, arguments)
                    : Scalars.shift(column, -leftWidth);
        }
        return scalar instanceof Scalar.Argument
                ? pass(scalar, arguments)
                : Scalars.mapChildren(scalar, child -> inside(child, leftWidth, arguments));
    }

    private static Scalar pass(Scalar value, List<Scalar> arguments) {
        int index = arguments.indexOf(value);
        if (index < 0) {
            index = arguments.size();
            arguments.add(value);
        }
        return new Scalar.Argument(index, value.type(), Scalars.text(value));
    }

    /** Conditions that are a subquery become semi and anti joins; the others go first. */
    private Rel filter(Rel.Filter filter, int widthBefore) {
        List<Scalar> plain = new ArrayList<>();
        List<Scalar> queries = new ArrayList<>();
        for (Scalar conjunct : Scalars.conjuncts(filter.predicate())) {
            (hasQuery(conjunct) ? queries : plain).add(conjunct);
        }
        if (!plain.isEmpty()) {
            input = new Rel.Filter(input, Scalars.conjunction(plain));
        }
        List<Scalar> rest = new ArrayList<>();
        for (Scalar conjunct : queries) {
            if (!tryMatch(conjunct)) {
                rest.add(take(conjunct));
            }
        }
        if (!rest.isEmpty()) {
            input = new Rel.Filter(input, Scalars.conjunction(rest));
        }
        return width == widthBefore
                ? input
                : new Rel.Project(input, Rels.columns(input).subList(0, widthBefore));
    }

    /** {@code [NOT] EXISTS}, ANY and ALL as a whole condition, where NULL is as good as false. */
    private boolean tryMatch(Scalar conjunct) {
        boolean isNegated =
                conjunct instanceof Scalar.Call call && call.function().equals(Operators.NOT);
        Scalar inner = isNegated ? ((Scalar.Call) conjunct).arguments().get(0) : conjunct;
        if (!(inner instanceof Scalar.Subquery subquery) || subquery.form() == Form.VALUE) {
            return false;
        }
        Rel right = SubqueryRows.of(subquery, rewriter, false);
        Scalar condition = new Scalar.Column(0, SqlType.BOOL, "matches");
        boolean isAnti = isNegated;
        if (subquery.form() == Form.ANY) {
            // No row may be true or NULL for NOT ANY to hold.
            right = new Rel.Filter(
                    right, isNegated ? not(call(Operators.IS_FALSE, condition)) : condition);
        } else if (subquery.form() == Form.ALL) {
            isAnti = !isNegated;
            right = new Rel.Filter(
                    right,
                    isNegated
                            ? call(Operators.IS_FALSE, condition)
                            : not(call(Operators.IS_TRUE, condition)));
        }
        List<Scalar> arguments = subquery.arguments().stream().map(this::take).toList();
        input = rewriter.simplify(new Rel.Apply(
                isAnti ? JoinKind.ANTI : JoinKind.SEMI,
                input,
                right,
                new Rel.Passing(width, arguments),
                Optional.empty()));
        return true;
    }

    private static Scalar call(io.biplane.sql.scalar.Function function, Scalar operand) {
        return new Scalar.Call(function, List.of(operand));
    }

    private static Scalar not(Scalar condition) {
        return call(Operators.NOT, condition);
    }

    /** {@code scalar} with columns in place of its subqueries. */
    Scalar take(Scalar scalar) {
        return take(scalar, List.of());
    }

    /** @param guards conditions under which {@code scalar} is looked at */
    private Scalar take(Scalar scalar, List<Scalar> guards) {
        if (!hasQuery(scalar)) {
            return scalar;
        }
        if (scalar instanceof Scalar.Subquery subquery) {
            return column(subquery, guards);
        }
        if (scalar instanceof Scalar.Choice choice) {
            return choice(choice, guards);
        }
        if (scalar instanceof Scalar.Coalesce coalesce) {
            List<Scalar> soFar = new ArrayList<>(guards);
            List<Scalar> items = new ArrayList<>();
            for (Scalar item : coalesce.items()) {
                items.add(take(item, soFar));
                soFar.add(call(Operators.IS_NULL, items.get(items.size() - 1)));
            }
            return new Scalar.Coalesce(items);
        }
        return Scalars.mapChildren(scalar, child -> take(child, guards));
    }

    private Scalar choice(Scalar.Choice choice, List<Scalar> guards) {
        List<Scalar> soFar = new ArrayList<>(guards);
        List<Scalar> conditions = new ArrayList<>();
        List<Scalar> results = new ArrayList<>();
        for (int i = 0; i < choice.conditions().size(); i++) {
            Scalar condition = take(choice.conditions().get(i), soFar);
            Scalar holds = call(Operators.IS_TRUE, condition);
            List<Scalar> taken = new ArrayList<>(soFar);
            taken.add(holds);
            conditions.add(condition);
            results.add(take(choice.results().get(i), taken));
            soFar.add(not(holds));
        }
        return new Scalar.Choice(conditions, results, take(choice.otherwise(), soFar));
    }

    /** Adds the subquery's value to the input, for those rows where it is looked at. */
    private Scalar column(Scalar.Subquery subquery, List<Scalar> guards) {
        List<Scalar> arguments =
                subquery.arguments().stream().map(a -> take(a, guards)).toList();
        Rel rows = SubqueryRows.of(subquery, rewriter, true);
        Rel value = switch (subquery.form()) {
            case VALUE -> new Rel.Single(rows);
            case EXISTS ->
                new Rel.Project(
                        new Rel.Limit(
                                rows,
                                Optional.of(new Scalar.Constant(1L, SqlType.INT8)),
                                Optional.empty()),
                        List.of(TRUE));
            case ANY, ALL -> quantified(rows, subquery.form() == Form.ALL);
        };
        Scalar column = new Scalar.Column(width, subquery.type(), Scalars.text(subquery));
        input = rewriter.simplify(new Rel.Apply(
                JoinKind.LEFT,
                input,
                value,
                new Rel.Passing(width, arguments),
                guards.isEmpty() ? Optional.empty() : Optional.of(Scalars.conjunction(guards))));
        width++;
        return subquery.form() == Form.EXISTS ? call(Operators.IS_TRUE, column) : column;
    }

    /** One row: the OR or the AND of a column of conditions, with NULLs among them. */
    private static Rel quantified(Rel rows, boolean isAll) {
        Scalar condition = new Scalar.Column(0, SqlType.BOOL, "matches");
        Rel group = new Rel.Group(
                rows,
                List.of(),
                List.of(
                        Aggregate.of(isAll ? "bool_and" : "bool_or", condition).orElseThrow(),
                        Aggregate.countRows(),
                        Aggregate.of("count", condition).orElseThrow()));
        Scalar known = new Scalar.Column(0, SqlType.BOOL, "known");
        Scalar isSettled = call(isAll ? Operators.IS_FALSE : Operators.IS_TRUE, known);
        Scalar hasNull = new Scalar.Call(
                Operators.comparison(BinaryOperator.GT, Kind.INT8),
                List.of(
                        new Scalar.Column(1, SqlType.INT8, "count"),
                        new Scalar.Column(2, SqlType.INT8, "count")));
        return new Rel.Project(
                group,
                List.of(new Scalar.Choice(
                        List.of(isSettled, hasNull),
                        List.of(isAll ? FALSE : TRUE, new Scalar.Constant(Null.NULL, SqlType.BOOL)),
                        isAll ? TRUE : FALSE)));
    }
}
