package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Binds the SET list of one UPDATE or ON CONFLICT DO UPDATE. State: the source, which gains the
 * columns of each subquery that is assigned to several columns.
 */
@NullMarked
final class AssignmentBinder {
    private final BindingContext context;
    private final TableDescriptor table;
    private final Scope scope;
    private final ExprBinder exprs;
    private final List<BoundStatement.Set> sets = new ArrayList<>();
    private Rel source;
    private int width;

    /** @param source has the columns of {@code scope} */
    AssignmentBinder(BindingContext context, TableDescriptor table, Rel source, Scope scope) {
        this.context = context;
        this.table = table;
        this.scope = scope;
        this.exprs = new ExprBinder(scope, context, AggregateCollector.none("UPDATE"));
        this.source = source;
        this.width = scope.width();
    }

    BoundStatement.Assigned bind(List<Statement.Assignment> assignments) {
        for (Statement.Assignment assignment : assignments) {
            if (assignment.columns().size() == 1) {
                int ordinal = ordinal(assignment.columns().get(0));
                IdentityColumns.checkUpdate(table, table.column(ordinal), assignment.value());
                sets.add(new BoundStatement.Set(
                        ordinal,
                        new ChangeBinder(context)
                                .value(exprs, assignment.value(), table.column(ordinal))));
            } else {
                fromQuery(assignment.columns(), (Expr.Subquery) assignment.value());
            }
        }
        return new BoundStatement.Assigned(source, List.copyOf(sets));
    }

    /** The query gives at most one row; without any, the columns become NULL. */
    private void fromQuery(List<Name> columns, Expr.Subquery subquery) {
        Frame frame = new Frame(scope);
        BoundStatement.Select query = new QueryBinder(
                        context.within(frame).deeper(subquery.position()))
                .bind(subquery.query());
        if (query.outputs().size() != columns.size()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "number of columns does not match number of values",
                    subquery.position());
        }
        source = new Rel.Apply(
                Rel.JoinKind.LEFT,
                source,
                new Rel.Single(query.rel()),
                new Rel.Passing(width, frame.arguments()),
                Optional.empty());
        for (int i = 0; i < columns.size(); i++) {
            int ordinal = ordinal(columns.get(i));
            IdentityColumns.checkUpdate(table, table.column(ordinal), subquery);
            BoundStatement.Output output = query.outputs().get(i);
            Scalar value = new Scalar.Column(width++, output.type(), output.name());
            sets.add(new BoundStatement.Set(
                    ordinal,
                    exprs.coercion().assign(value, table.column(ordinal), subquery.position())));
        }
    }

    private int ordinal(Name column) {
        int ordinal = ChangeBinder.ordinal(table, column);
        if (sets.stream().anyMatch(set -> set.ordinal() == ordinal)) {
            throw ChangeBinder.assignedTwice(SqlState.SYNTAX_ERROR, column);
        }
        return ordinal;
    }
}
