package io.biplane.sql.parse;

import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Builds and prints the statements on sessions and nodes. */
@NullMarked
final class StatusSyntax {
    private StatusSyntax() {}

    static Statement build(BiplaneSqlParser.StatusStatementContext context, ExprBuilder exprs) {
        if (context.showSessions() != null) {
            return shown(context.showSessions(), exprs);
        }
        if (context.ALTER() != null) {
            RangeBuilder.expect("node", context.kind);
            return new StatusStatement.AlterNodes(
                    context.INTEGER().stream()
                            .map(StatusSyntax::node)
                            .distinct()
                            .toList(),
                    action(context));
        }
        boolean isQuery = context.QUERY() != null || context.QUERIES() != null;
        return new StatusStatement.Cancel(
                isQuery ? StatusStatement.Work.QUERIES : StatusStatement.Work.SESSIONS,
                context.IF() != null,
                context.expr() != null
                        ? new JobBuilder(exprs, context).single(context.expr(), "text")
                        : exprs.queries().select(context.select()));
    }

    static Statement.Select shown(BiplaneSqlParser.ShowSessionsContext context, ExprBuilder exprs) {
        JobBuilder queries = new JobBuilder(exprs, context);
        String table = (context.LOCAL() != null ? "node_" : "cluster_")
                + (context.SESSIONS() != null ? "sessions" : "queries");
        return queries.select(
                List.of(new Query.Star(Optional.empty(), Names.position(context))),
                Optional.of(queries.table(table)),
                Optional.empty());
    }

    private static int node(TerminalNode id) {
        if (!id.getText().matches("[1-9][0-9]{0,8}")) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "invalid node ID " + id.getText(),
                    id.getSymbol().getStartIndex() + 1);
        }
        return Integer.parseInt(id.getText());
    }

    private static StatusStatement.NodeAction action(
            BiplaneSqlParser.StatusStatementContext context) {
        String words = (context.phase == null ? "" : context.phase.getText() + " ")
                + context.action.getText();
        return Arrays.stream(StatusStatement.NodeAction.values())
                .filter(action -> action.words().equalsIgnoreCase(words))
                .findFirst()
                .orElseThrow(
                        () -> SqlError.of(SqlState.SYNTAX_ERROR, "unknown action \"" + words + "\"")
                                .at(context.action.getStartIndex() + 1)
                                .hint("Write DRAIN, CHECK DECOMMISSION, START DECOMMISSION,"
                                        + " END DECOMMISSION or RECOMMISSION.")
                                .toException());
    }

    static String unparse(StatusStatement statement) {
        return switch (statement) {
            case StatusStatement.Cancel cancel ->
                cancel.tag()
                        + (cancel.isIfExists() ? " IF EXISTS " : " ")
                        + QueryUnparser.unparse(cancel.ids());
            case StatusStatement.AlterNodes alter ->
                "ALTER NODE " + Unparser.list(alter.nodes(), String::valueOf) + " " + alter.tag();
        };
    }
}
