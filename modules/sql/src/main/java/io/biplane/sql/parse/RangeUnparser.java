package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.ZoneStatement;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        if (statement instanceof RangeStatement.Scatter scatter) {
            return "ALTER " + target(scatter.relation()) + " SCATTER";
        }
        if (statement instanceof RangeStatement.Relocate move) {
            return "ALTER RANGE " + move.range() + " RELOCATE "
                    + move.from().map(from -> "VOTERS FROM " + from).orElse("LEASE") + " TO "
                    + move.to();
        }
        if (statement instanceof FingerprintStatement.FromTable show) {
            return show.tag() + " FROM " + target(show.table());
        }
        if (statement instanceof FingerprintStatement.FromVirtualCluster show) {
            return show.tag() + " FROM VIRTUAL CLUSTER " + show.text(Unparser.QUOTING)
                    + Unparser.clause(" WITH START TIMESTAMP = ", show.start());
        }
        if (statement instanceof ZoneStatement zone) {
            return zone(zone);
        }
        throw InvariantViolation.noCase(statement);
    }

    private static String zone(ZoneStatement statement) {
        if (statement instanceof ZoneStatement.ShowAll) {
            return "SHOW ALL ZONE CONFIGURATIONS";
        }
        if (statement instanceof ZoneStatement.ShowOne one) {
            return "SHOW ZONE CONFIGURATION FROM " + zoneTarget(one.target());
        }
        if (statement instanceof ZoneStatement.Discard discard) {
            return "ALTER " + zoneTarget(discard.target()) + " CONFIGURE ZONE DISCARD";
        }
        if (statement instanceof ZoneStatement.Configure configure) {
            String assignments = configure.assignments().stream()
                    .map(RangeUnparser::assignment)
                    .collect(Collectors.joining(", "));
            return "ALTER " + zoneTarget(configure.target()) + " CONFIGURE ZONE USING "
                    + (assignments.isEmpty() ? "DEFAULT" : assignments);
        }
        throw InvariantViolation.noCase(statement);
    }

    private static String assignment(ZoneStatement.Assignment assignment) {
        String field = Stream.of(assignment.field().text().split("\\.", -1))
                .map(Unparser::name)
                .collect(Collectors.joining("."));
        return field
                + (assignment.value().isEmpty()
                        ? " = COPY FROM PARENT"
                        : Unparser.clause(" = ", assignment.value()));
    }

    private static String zoneTarget(Optional<RangeStatement.Target> target) {
        return target.map(RangeUnparser::target).orElse("RANGE default");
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
