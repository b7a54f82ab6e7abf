package io.biplane.sql.parse;

import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.Token;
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
        for (BiplaneSqlParser.NameContext word : context.words) {
            if (word.getText().matches("(?i)keys|tables|indexes|explain")) {
                throw SqlError.unsupported(
                                "SHOW RANGES WITH " + word.getText(),
                                "Use WITH DETAILS, or no option.",
                                Names.position(word))
                        .toException();
            }
            expect("details", word);
        }
        return new RangeStatement.Show(target, !context.words.isEmpty());
    }

    static RangeStatement fingerprints(
            BiplaneSqlParser.ShowFingerprintsContext context, ExprBuilder exprs) {
        return context.TABLE() != null
                ? new FingerprintStatement.FromTable(
                        new RangeStatement.OfTable(Names.table(context.tableName())))
                : new FingerprintStatement.FromVirtualCluster(
                        ControlBuilder.spec(context.clusterSpec()),
                        Optional.ofNullable(context.expr()).map(exprs::expr));
    }

    static RangeStatement alter(BiplaneSqlParser.AlterRangesContext context, ExprBuilder exprs) {
        RangeStatement.Relation relation = relation(context.relation());
        if (context.scatterFrom != null) {
            throw SqlError.unsupported(
                            "SCATTER FROM … TO",
                            "Scatter the whole table or index.",
                            Names.position(context.scatterFrom))
                    .toException();
        }
        if (context.SCATTER() != null) {
            return new RangeStatement.Scatter(relation);
        }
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
                context.expr().stream().findFirst().map(exprs::expr),
                Names.position(context.select()));
        return context.SPLIT() != null
                ? new RangeStatement.Split(points)
                : new RangeStatement.Unsplit(points);
    }

    static RangeStatement relocate(BiplaneSqlParser.RelocateRangeContext context) {
        expect("range", context.kind);
        if (context.from == null && context.subject == null) {
            throw SqlParser.syntaxError(context.TO().getSymbol());
        }
        if (context.subject != null && context.subject.getText().equalsIgnoreCase("nonvoters")) {
            throw SqlError.unsupported(
                            "RELOCATE NONVOTERS",
                            "Place non-voters with the constraints of a zone.",
                            Names.position(context.subject))
                    .toException();
        }
        if (context.subject != null) {
            expect(context.from == null ? "lease" : "voters", context.subject);
        }
        return new RangeStatement.Relocate(
                id(context.range),
                Optional.ofNullable(context.from).map(RangeBuilder::id),
                id(context.to));
    }

    private static int id(Token digits) {
        try {
            return Integer.parseInt(digits.getText());
        } catch (NumberFormatException tooLarge) {
            throw new SqlException(
                    SqlState.NUMERIC_OUT_OF_RANGE,
                    "id " + digits.getText() + " is out of range",
                    digits.getStartIndex() + 1);
        }
    }

    static RangeStatement.Relation relation(BiplaneSqlParser.RelationContext context) {
        return context.TABLE() != null
                ? new RangeStatement.OfTable(Names.table(context.tableName()))
                : new RangeStatement.OfIndex(
                        Optional.ofNullable(context.tableName()).map(Names::table),
                        Names.name(context.name()));
    }

    static void expect(String word, BiplaneSqlParser.NameContext found) {
        if (!found.getText().equalsIgnoreCase(word)) {
            throw SqlParser.syntaxError(found.getStart());
        }
    }
}
