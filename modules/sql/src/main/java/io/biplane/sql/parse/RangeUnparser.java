package io.biplane.sql.parse;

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
        return switch (statement) {
            case RangeStatement.Show(RangeStatement.Target target, boolean hasDetails) ->
                "SHOW RANGES FROM " + target(target) + (hasDetails ? " WITH DETAILS" : "");
            case RangeStatement.Split(Statement.SplitPoints points) -> alter("SPLIT", points);
            case RangeStatement.Unsplit(Statement.SplitPoints points) -> alter("UNSPLIT", points);
            case RangeStatement.UnsplitAll(RangeStatement.Relation relation) ->
                "ALTER " + target(relation) + " UNSPLIT ALL";
            case RangeStatement.Scatter(RangeStatement.Relation relation) ->
                "ALTER " + target(relation) + " SCATTER";
            case RangeStatement.Relocate move ->
                "ALTER RANGE " + move.range() + " RELOCATE "
                        + move.from().map(from -> "VOTERS FROM " + from).orElse("LEASE") + " TO "
                        + move.to();
            case FingerprintStatement.FromTable show ->
                show.tag() + " FROM " + target(show.table());
            case FingerprintStatement.FromVirtualCluster show ->
                show.tag() + " FROM VIRTUAL CLUSTER " + show.text(Unparser.QUOTING)
                        + Unparser.clause(" WITH START TIMESTAMP = ", show.start());
            case ZoneStatement zone -> zone(zone);
        };
    }

    private static String zone(ZoneStatement statement) {
        return switch (statement) {
            case ZoneStatement.ShowAll _ -> "SHOW ALL ZONE CONFIGURATIONS";
            case ZoneStatement.ShowOne(Optional<RangeStatement.Target> target) ->
                "SHOW ZONE CONFIGURATION FROM " + zoneTarget(target);
            case ZoneStatement.Discard(Optional<RangeStatement.Target> target) ->
                "ALTER " + zoneTarget(target) + " CONFIGURE ZONE DISCARD";
            case ZoneStatement.Configure configure -> {
                String assignments = configure.assignments().stream()
                        .map(RangeUnparser::assignment)
                        .collect(Collectors.joining(", "));
                yield "ALTER " + zoneTarget(configure.target()) + " CONFIGURE ZONE USING "
                        + (assignments.isEmpty() ? "DEFAULT" : assignments);
            }
        };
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
        return switch (target) {
            case RangeStatement.OfTable table -> "TABLE " + Unparser.table(table.name());
            case RangeStatement.OfIndex index ->
                "INDEX "
                        + index.table()
                                .map(table -> Unparser.table(table) + "@")
                                .orElse("")
                        + Unparser.name(index.index().text());
            case RangeStatement.OfNamedRange range -> "RANGE " + range.name();
            case RangeStatement.OfDatabase database ->
                (database)
                        .name()
                        .map(name -> "DATABASE " + Unparser.name(name.text()))
                        .orElse("CURRENT_CATALOG");
        };
    }
}
