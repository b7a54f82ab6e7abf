package io.biplane.sql.bind;

import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.typing.Coercion;

import java.util.ArrayList;
import java.util.List;

/** Binds UNION, INTERSECT and EXCEPT: both sides get the same number of columns and kinds. */
final class SetOperationBinder {
    private final BindingContext context;
    private final Coercion coercion;

    SetOperationBinder(BindingContext context) {
        this.context = context;
        this.coercion = new Coercion(context.parameters());
    }

    BoundStatement.Select bind(Query.SetOperation operation) {
        return combine(operation, arm(operation.left()), arm(operation.right()));
    }

    BoundStatement.Select combine(
            Query.SetOperation operation, BoundStatement.Select left, BoundStatement.Select right) {
        String name = operation.kind().operator().name();
        int position = operation.right().position();
        if (left.outputs().size() != right.outputs().size()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "each " + name + " query must have the same number of columns",
                    Positions.column(operation.right(), 0));
        }
        List<Output> outputs = new ArrayList<>();
        for (int i = 0; i < left.outputs().size(); i++) {
            SqlType a = left.outputs().get(i).type();
            SqlType b = right.outputs().get(i).type();
            int column = Positions.column(operation.right(), i);
            SqlType common = Coercion.common(a, b)
                    .orElseThrow(() -> new SqlException(
                            SqlState.DATATYPE_MISMATCH,
                            name + " types " + a.kind().sqlName() + " and "
                                    + b.kind().sqlName() + " cannot be matched",
                            column));
            SqlType settled = common.kind() == Kind.UNKNOWN ? SqlType.STRING : common;
            outputs.add(new Output(left.outputs().get(i).name(), settled));
        }
        return new BoundStatement.Select(
                new Rel.SetOperation(
                        operation.kind(),
                        converted(left, outputs, operation.left().position()),
                        converted(right, outputs, position)),
                outputs);
    }

    BoundStatement.Select arm(Query.Arm arm) {
        return new QueryBinder(context.deeper(arm.position())).bindOpen(arm.query());
    }

    /** The query with its columns as values of the common types. */
    Rel converted(BoundStatement.Select query, List<Output> outputs, int position) {
        boolean isProject = query.rel() instanceof Rel.Project;
        List<Scalar> columns = new ArrayList<>();
        boolean isChanged = false;
        for (int i = 0; i < outputs.size(); i++) {
            Output output = query.outputs().get(i);
            Scalar column = query.rel() instanceof Rel.Project project
                    ? project.columns().get(i)
                    : new Scalar.Column(i, output.type(), output.name());
            Scalar converted =
                    coercion.implicit(column, outputs.get(i).type(), position).orElse(column);
            isChanged |= !converted.equals(column);
            columns.add(converted);
        }
        if (!isChanged) {
            return query.rel();
        }
        Rel below = isProject ? ((Rel.Project) query.rel()).input() : query.rel();
        return new Rel.Project(below, columns);
    }
}
