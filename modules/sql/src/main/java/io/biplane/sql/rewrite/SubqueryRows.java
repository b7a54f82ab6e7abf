package io.biplane.sql.rewrite;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** The rows that a subquery's value is computed from, reduced to those that can affect it. */
@NullMarked
final class SubqueryRows {
    private static final List<String> ORDERINGS = List.of("<", "<=", ">", ">=");

    private SubqueryRows() {}

    /** @param isValue the subquery becomes a column, and not a semi or anti join */
    static Rel of(Scalar.Subquery subquery, Rewriter rewriter, boolean isValue) {
        Rel rows = rewriter.rewrite((Rel) subquery.relation());
        boolean isAll = subquery.form() == Scalar.Form.ALL;
        // The binder computes the comparison of ANY and ALL in a projection above the query.
        if (!(isAll || subquery.form() == Scalar.Form.ANY)
                || !(rows instanceof Rel.Project project)) {
            return once(rows);
        }
        Rel query = once(project.input());
        Scalar comparison = project.columns().get(0);
        if (!rewriter.uses(RewriteRule.REUSE_ROWS) || Rels.isCorrelated(query)) {
            return new Rel.Project(query, project.columns());
        }
        if (comparison instanceof Scalar.Call call
                && ORDERINGS.contains(call.function().name())) {
            return extremes(query, call, isAll);
        }
        if (!isValue) {
            return new Rel.Project(query, project.columns());
        }
        // Rows that are false for ANY, or true for ALL, change nothing. A null-aware hash join
        // finds the others.
        Scalar isNeutral = new Scalar.Call(
                isAll ? Operators.IS_TRUE : Operators.IS_FALSE,
                List.of(new Scalar.Column(0, SqlType.BOOL, "matches")));
        return new Rel.Filter(
                new Rel.Project(new Rel.Distinct(query), project.columns()),
                new Scalar.Call(Operators.NOT, List.of(isNeutral)));
    }

    /**
     * An uncorrelated query has one result for the statement, also if it calls {@code random()}.
     */
    private static Rel once(Rel query) {
        return Rels.isVolatile(query) && !Rels.isCorrelated(query) ? new Rel.Once(query) : query;
    }

    /** The comparison with at most two values of the query: the deciding extreme, and NULL. */
    private static Rel extremes(Rel query, Scalar.Call comparison, boolean isAll) {
        Scalar value = comparison.arguments().get(1);
        Aggregate extreme = Aggregate.of(
                        comparison.function().name().startsWith(">") == isAll ? "max" : "min",
                        value)
                .orElseThrow();
        Rel group = new Rel.Group(
                query,
                List.of(new Scalar.Call(Operators.IS_NULL, List.of(value))),
                List.of(extreme));
        return new Rel.Project(
                group,
                List.of(new Scalar.Call(
                        comparison.function(),
                        List.of(
                                comparison.arguments().get(0),
                                new Scalar.Column(1, value.type(), extreme.text())))));
    }
}
