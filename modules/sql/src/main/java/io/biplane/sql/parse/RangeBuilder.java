package io.biplane.sql.parse;

import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Statement;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** Range statements from their parse trees. */
@NullMarked
final class RangeBuilder {
    private RangeBuilder() {}

    static RangeStatement show(BiplaneSqlParser.ShowRangesContext context) {
        RangeStatement.Target target = new RangeStatement.OfDatabase(Optional.empty());
        if (context.relation() != null) {
            target = relation(context.relation());
        } else if (context.database != null) {

            target = new RangeStatement.OfDatabase(Optional.of(Names.name(context.database)));
        }
        if (context.option != null) {
            expect("details", context.option);
        }
        return new RangeStatement.Show(target, context.option != null);
    }

    static RangeStatement alter(BiplaneSqlParser.AlterRangesContext context, ExprBuilder exprs) {
        RangeStatement.Relation relation = relation(context.relation());
        if (context.ALL() != null) {
            return new RangeStatement.UnsplitAll(relation);
        }
        expect("at", context.at);
        if (context.option != null) {
            expect("expiration", context.option);
        }
        Statement.SplitPoints points = new Statement.SplitPoints(
                relation,
                exprs.queries().select(context.select()),
                Optional.ofNullable(context.expr()).map(exprs::expr),
                Names.position(context.select()));
        return context.SPLIT() != null
                ? new RangeStatement.Split(points)
                : new RangeStatement.Unsplit(points);
    }

    static RangeStatement.Relation relation(BiplaneSqlParser.RelationContext context) {
        return context.TABLE() != null
                ? new RangeStatement.OfTable(Names.table(context.tableName()))
                : new RangeStatement.OfIndex(
                        Optional.ofNullable(context.tableName()).map(Names::table),
                        Names.name(context.name()));
    }

    private static void expect(String word, BiplaneSqlParser.NameContext found) {
        if (!found.getText().equalsIgnoreCase(word)) {
            throw SqlParser.syntaxError(found.getStart());
        }
    }
}
