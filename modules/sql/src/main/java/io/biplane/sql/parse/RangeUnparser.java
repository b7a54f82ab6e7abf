package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Statement;

import org.jspecify.annotations.NullMarked;

/** Range statements to canonical text. */
@NullMarked
final class RangeUnparser {
    private RangeUnparser() {}

    static String unparse(RangeStatement statement) {
        if (statement instanceof RangeStatement.Show show) {
            return "SHOW RANGES FROM " + target(show.target())
                    + (show.hasDetails() ? " WITH DETAILS" : "");
        }
        if (statement instanceof RangeStatement.Split split) {
            return alter("SPLIT", split.points());
        }
        if (statement instanceof RangeStatement.Unsplit unsplit) {
            return alter("UNSPLIT", unsplit.points());
        }
        if (statement instanceof RangeStatement.UnsplitAll all) {
            return "ALTER " + target(all.relation()) + " UNSPLIT ALL";
        }
        throw InvariantViolation.noCase(statement);
    }

    private static String alter(String action, Statement.SplitPoints points) {
        return "ALTER " + target(points.relation()) + " " + action + " AT "
                + QueryUnparser.unparse(points.rows())
                + Unparser.clause(" WITH EXPIRATION ", points.expiration());
    }

    static String target(RangeStatement.Target target) {
        if (target instanceof RangeStatement.OfTable table) {
            return "TABLE " + Unparser.table(table.name());
        }
        if (target instanceof RangeStatement.OfIndex index) {
            return "INDEX "
                    + index.table().map(table -> Unparser.table(table) + "@").orElse("")
                    + Unparser.name(index.index().text());
        }
        return ((RangeStatement.OfDatabase) target)
                .name()
                .map(name -> "DATABASE " + Unparser.name(name.text()))
                .orElse("CURRENT_CATALOG");
    }
}
