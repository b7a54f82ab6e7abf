package io.biplane.sql.bind;

import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Binds a WITH that precedes or contains a change. Each part is a statement of its own. */
@NullMarked
final class WithChangesBinder {
    private WithChangesBinder() {}

    static BoundStatement bind(Statement.WithChanges with, BindingContext outer) {
        BindingContext context = outer;
        List<BoundStatement.Step> steps = new ArrayList<>();
        TreeSet<String> names = new TreeSet<>();
        for (Statement.WithPart part : with.parts()) {
            Query.Name name = part.name();
            if (!names.add(name.text())) {
                throw new SqlException(
                        SqlState.DUPLICATE_ALIAS,
                        "WITH query name \"" + name.text() + "\" specified more than once",
                        name.position());
            }
            BindingContext inner = context.deeper(name.position());
            Statement.Plannable statement = part.statement();
            if (with.isRecursive()) {
                for (Statement.WithPart later :
                        with.parts().subList(steps.size(), with.parts().size())) {
                    inner = inner.with(BindingContext.CommonTable.refused(
                            later.name().text(), Unsupported.LATER_COMMON_TABLE.at(0)));
                }
                statement = statement instanceof Statement.Select query
                        ? recursive(part, query)
                        : statement;
            }
            BoundStatement bound = Binder.bind(statement, inner);
            int id = context.nextId();
            steps.add(new BoundStatement.Step(id, bound));
            context = context.with(named(part, id, bound.outputs()));
        }
        return new BoundStatement.With(steps, Binder.bind(with.body(), context));
    }

    /** {@code WITH RECURSIVE name AS (query) SELECT * FROM name}. */
    private static Statement.Select recursive(Statement.WithPart part, Statement.Select query) {
        int position = part.name().position();
        Query.TableName name = new Query.TableName(List.of(part.name().text()), position);
        return new Statement.Select(
                List.of(new Query.CommonTable(part.name(), part.columns(), query, true)),
                new Query.Block(
                        new Query.Projection(
                                false, List.of(new Query.Star(Optional.empty(), position))),
                        Optional.of(new Query.Table(name, Optional.empty())),
                        Optional.empty(),
                        Optional.empty(),
                        new Query.Grouping(List.of(), Optional.empty()),
                        position),
                Query.Ordering.NONE);
    }

    private static BindingContext.CommonTable named(
            Statement.WithPart part, int id, List<Output> outputs) {
        String name = part.name().text();
        return outputs.isEmpty()
                ? BindingContext.CommonTable.refused(
                        name,
                        SqlError.of(
                                SqlState.FEATURE_NOT_SUPPORTED,
                                "WITH query \"" + name + "\" does not have a RETURNING clause"))
                : QueryBinder.named(part.name(), part.columns(), id, outputs);
    }
}
