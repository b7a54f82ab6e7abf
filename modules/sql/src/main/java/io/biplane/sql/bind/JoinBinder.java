package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Binds one join of two bound sides. A RIGHT JOIN becomes a left join of the exchanged sides.
 * Source: PostgreSQL 15 manual §7.2.1.1.
 */
@NullMarked
final class JoinBinder {
    private final Query.Join join;
    private final FromBinder.Bound left;
    private final FromBinder.Bound right;
    private final int leftWidth;
    private final Scope both;
    private final ExprBinder exprs;

    /** The columns that USING or NATURAL equates, by their places in {@link #both}. */
    private final List<Integer> lefts = new ArrayList<>();

    private final List<Integer> rights = new ArrayList<>();

    JoinBinder(
            BindingContext context,
            Query.Join join,
            FromBinder.Bound left,
            FromBinder.Bound right) {
        this.join = join;
        this.left = left;
        this.right = right;
        this.leftWidth = left.scope().width();
        this.both = left.scope().join(right.scope());
        this.exprs = new ExprBinder(both, context, AggregateCollector.none("JOIN conditions"));
    }

    /**
     * @param arguments the values that the right side reads from the left one and from outer
     *     queries
     */
    FromBinder.Bound bind(List<Scalar> arguments) {
        Rel rel = joined(
                join.on().map(on -> exprs.condition(on, "JOIN/ON")).or(this::equalities),
                arguments);
        List<LockingClauses.Target> locked = new ArrayList<>(left.locked());
        right.locked().forEach(target -> locked.add(target.shifted(leftWidth)));
        if (join.kind() == Query.JoinKind.FULL && !lefts.isEmpty()) {
            return coalesced(rel, locked);
        }
        return new FromBinder.Bound(
                rel,
                join.kind() == Query.JoinKind.RIGHT
                        ? both.merged(rights, lefts)
                        : both.merged(lefts, rights),
                locked);
    }

    private Optional<Scalar> equalities() {
        List<String> ofRight = right.scope().starredNames();
        List<Query.Name> names = join.isNatural()
                ? left.scope().starredNames().stream()
                        .filter(ofRight::contains)
                        .map(name -> new Query.Name(name, 0))
                        .toList()
                : join.using();
        List<Scalar> equalities = new ArrayList<>();
        for (Query.Name name : names) {
            int first = place(name, left.scope(), "left");
            int second = leftWidth + place(name, right.scope(), "right");
            if (lefts.contains(first)) {
                throw new SqlException(
                        SqlState.DUPLICATE_COLUMN,
                        "column name \"" + name.text()
                                + "\" appears more than once in USING clause",
                        name.position());
            }
            lefts.add(first);
            rights.add(second);
            equalities.add(exprs.operator(
                    Expr.BinaryOperator.EQ,
                    both.column(first),
                    both.column(second),
                    name.position()));
        }
        return equalities.isEmpty()
                ? Optional.empty()
                : Optional.of(Scalars.conjunction(equalities));
    }

    private static int place(Query.Name name, Scope scope, String side) {
        return scope.own(new Expr.ColumnName(List.of(), name.text(), name.position()))
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + name.text()
                                + "\" specified in USING clause does not exist in " + side
                                + " table",
                        name.position()))
                .index();
    }

    private Rel joined(Optional<Scalar> on, List<Scalar> arguments) {
        Rel.JoinKind kind = switch (join.kind()) {
            case CROSS -> Rel.JoinKind.CROSS;
            case INNER -> Rel.JoinKind.INNER;
            case LEFT, RIGHT -> Rel.JoinKind.LEFT;
            case FULL -> Rel.JoinKind.FULL;
        };
        if (kind == Rel.JoinKind.FULL
                && on.filter(condition -> Scalars.any(condition, Scalar.Subquery.class::isInstance))
                        .isPresent()) {
            throw Unsupported.FULL_JOIN_SUBQUERY
                    .at(join.on().orElseThrow().position())
                    .toException();
        }
        if (arguments.stream().anyMatch(Scalar.Column.class::isInstance)) {
            if (join.kind() == Query.JoinKind.RIGHT || join.kind() == Query.JoinKind.FULL) {
                throw SqlError.of(
                                SqlState.INVALID_COLUMN_REFERENCE,
                                "the right side of a " + join.kind()
                                        + " JOIN cannot refer to its left side")
                        .hint("Use an INNER or LEFT join for a LATERAL reference.")
                        .toException();
            }
            return new Rel.Apply(
                    kind, left.rel(), right.rel(), new Rel.Passing(leftWidth, arguments), on);
        }
        Rel other = arguments.isEmpty()
                ? right.rel()
                : Rels.mapArguments(right.rel(), argument -> arguments.get(argument.index()));
        Rel.Join plain = new Rel.Join(kind, left.rel(), other, leftWidth, on);
        return join.kind() == Query.JoinKind.RIGHT ? Rels.exchanged(plain) : plain;
    }

    /** In a full join, each column of USING is a further column with the value of either side. */
    private FromBinder.Bound coalesced(Rel rel, List<LockingClauses.Target> locked) {
        List<Scalar> columns = new ArrayList<>();
        for (int i = 0; i < both.width(); i++) {
            columns.add(both.column(i));
        }
        List<BoundStatement.Output> added = new ArrayList<>();
        List<Integer> kept = new ArrayList<>();
        for (int i = 0; i < lefts.size(); i++) {
            Scalar.Column first = both.column(lefts.get(i));
            Scalar either = new Scalar.Coalesce(
                    exprs.sameType(List.of(first, both.column(rights.get(i))), "JOIN/USING", 0));
            kept.add(columns.size());
            columns.add(either);
            added.add(new BoundStatement.Output(first.name(), either.type()));
        }
        Scope scope = both.join(Scope.of(added, ""))
                .merged(kept, Stream.concat(lefts.stream(), rights.stream()).toList());
        return new FromBinder.Bound(new Rel.Project(rel, columns), scope, locked);
    }
}
