package io.biplane.sql.parse;

import static io.biplane.sql.parse.RangeBuilder.expect;

import io.biplane.sql.admin.ZonePort;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Zone statements from their parse trees. */
@NullMarked
final class ZoneBuilder {
    /** Named zones of CockroachDB whose ranges do not exist here. */
    private static final List<String> ABSENT_ZONES = List.of("tenants", "timeseries");

    private ZoneBuilder() {}

    static ZoneStatement show(BiplaneSqlParser.ShowZonesContext context) {
        if (context.zoneTarget() == null) {
            expect("configurations", context.word);
            return ZoneStatement.ShowAll.INSTANCE;
        }
        expect("configuration", context.word);
        return new ZoneStatement.ShowOne(target(context.zoneTarget()));
    }

    static ZoneStatement configure(
            BiplaneSqlParser.ConfigureZoneContext context, ExprBuilder exprs) {
        Optional<RangeStatement.Target> target = target(context.zoneTarget());
        if (context.DISCARD() != null) {
            return new ZoneStatement.Discard(target);
        }
        return new ZoneStatement.Configure(
                target,
                context.zoneAssignment().stream()
                        .map(each -> assignment(each, exprs))
                        .toList());
    }

    private static ZoneStatement.Assignment assignment(
            BiplaneSqlParser.ZoneAssignmentContext context, ExprBuilder exprs) {
        String field = context.parts.stream()
                .map(part -> Names.name(part).text())
                .collect(Collectors.joining("."));
        if (context.expr() == null) {
            expect("copy", context.copy);
            expect("parent", context.source);
        }
        return new ZoneStatement.Assignment(
                new Query.Name(field, Names.position(context)),
                Optional.ofNullable(context.expr()).map(exprs::expr));
    }

    private static Optional<RangeStatement.Target> target(
            BiplaneSqlParser.ZoneTargetContext context) {
        if (context.relation() != null) {
            return Optional.of(RangeBuilder.relation(context.relation()));
        }
        if (context.database != null) {
            return Optional.of(
                    new RangeStatement.OfDatabase(Optional.of(Names.name(context.database))));
        }
        expect("range", context.kind);
        if (context.zone == null || Names.name(context.zone).text().equals("default")) {
            return Optional.empty();
        }
        Query.Name zone = Names.name(context.zone);
        if (ZonePort.ZoneId.ofNamedRange(zone.text()).isPresent()) {
            return Optional.of(new RangeStatement.OfNamedRange(zone.text()));
        }
        if (ABSENT_ZONES.contains(zone.text())) {
            throw SqlError.unsupported(
                            "the zone of RANGE " + zone.text(),
                            "The named ranges are default, meta, liveness and system.",
                            zone.position())
                    .toException();
        }
        throw SqlError.of(
                        SqlState.UNDEFINED_OBJECT, "\"" + zone.text() + "\" is not a built-in zone")
                .at(zone.position())
                .hint("Name RANGE default, a DATABASE, a TABLE or an INDEX.")
                .toException();
    }
}
