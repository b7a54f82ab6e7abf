package io.biplane.sql.parse;

import io.biplane.sql.ast.Query.Item;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parse trees of INSERT, UPDATE and DELETE to {@link Statement}. */
final class ChangeBuilder {
    private final QueryBuilder queries;

    ChangeBuilder(QueryBuilder queries) {
        this.queries = queries;
    }

    Statement.Insert insert(BiplaneSqlParser.InsertContext context) {
        ConflictAction onConflict =
                context.UPSERT() != null ? ConflictAction.OVERWRITE : ConflictAction.FAIL;
        if (context.CONFLICT() != null) {
            int position = context.CONFLICT().getSymbol().getStartIndex() + 1;
            if (context.DO() == null || context.NOTHING() == null) {
                throw Unsupported.ON_CONFLICT_UPDATE.at(position).toException();
            }
            if (onConflict == ConflictAction.OVERWRITE) {
                throw new SqlException(
                        SqlState.SYNTAX_ERROR, "syntax error at or near \"on\"", position);
            }
            onConflict = ConflictAction.DO_NOTHING;
        }
        boolean hasColumns = !context.nameList().isEmpty()
                && (context.CONFLICT() == null
                        || context.nameList(0).getStart().getStartIndex()
                                < context.CONFLICT().getSymbol().getStartIndex());
        int target = hasColumns ? 1 : 0;
        return new Statement.Insert(
                onConflict,
                context.nameList().size() > target
                        ? Names.names(context.nameList(target).name())
                        : List.of(),
                Names.table(context.tableName()),
                hasColumns ? Names.names(context.nameList(0).name()) : List.of(),
                context.select() == null
                        ? Statement.DefaultValues.DEFAULT_VALUES
                        : new Statement.FromSelect(queries.select(context.select())),
                returning(context.returning()));
    }

    private List<Item> returning(BiplaneSqlParser.ReturningContext context) {
        return context == null ? List.of() : queries.items(context.selectItem());
    }

    Statement.Update update(BiplaneSqlParser.UpdateContext context) {
        List<Statement.Assignment> assignments = new ArrayList<>();
        for (BiplaneSqlParser.AssignmentContext assignment : context.assignment()) {
            assignments.add(new Statement.Assignment(
                    Names.name(assignment.name()), queries.value(assignment.valueItem())));
        }
        return new Statement.Update(
                Names.table(context.tableName()),
                alias(context.name(), context.bareAlias()),
                assignments,
                queries.where(context.where()),
                returning(context.returning()));
    }

    Statement.Delete delete(BiplaneSqlParser.DeleteContext context) {
        return new Statement.Delete(
                Names.table(context.tableName()),
                alias(context.name(), context.bareAlias()),
                queries.where(context.where()),
                returning(context.returning()));
    }

    private static Optional<String> alias(
            BiplaneSqlParser.NameContext name, BiplaneSqlParser.BareAliasContext bare) {
        if (name != null) {
            return Optional.of(Names.text(name));
        }
        return bare == null ? Optional.empty() : Optional.of(Names.text(bare));
    }
}
