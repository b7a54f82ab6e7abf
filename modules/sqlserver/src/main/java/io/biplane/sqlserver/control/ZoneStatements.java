package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;
import io.biplane.sql.admin.ZonePort;
import io.biplane.sql.ast.Query;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.system.ZoneStore;
import io.biplane.sqlserver.zone.RegionZones;
import io.biplane.sqlserver.zone.ZoneTable;
import io.biplane.sqlserver.zone.ZoneTree;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes {@code system.zones} for a session. A change is done when its row is written;
 * the zone reconciler passes it on to the ranges.
 */
@NullMarked
final class ZoneStatements implements ZonePort {
    private final ControlContext context;
    private final ZoneTable table;
    private final ZoneStore store;
    private final ControlPlaneZones controlPlane;
    private final SpanConfig defaults;

    ZoneStatements(ControlContext context) {
        this.context = context;
        this.table = new ZoneTable(context.server().tenant());
        this.store = new ZoneStore(context);
        this.controlPlane = new ControlPlaneZones(context);
        this.defaults = context.server().zoneDefaults().config();
    }

    @Override
    public SqlType fieldType(Query.Name field) {
        return switch (ZoneRules.field(field).kind()) {
            case INTEGER -> SqlType.INT8;
            case BOOLEAN -> SqlType.BOOL;
            case STRING -> SqlType.STRING;
        };
    }

    @Override
    public Promise<Unit> configure(
            ZoneId zone, List<Assignment> assignments, boolean isOverriding) {
        Optional<ControlPlaneZones.Named> named = named(zone);
        if (named.isPresent()) {
            return controlPlane.change(
                    named.get(),
                    before -> assignments.isEmpty()
                            ? ControlPlaneZones.INITIAL
                            : before.with(assigned(assignments, false, defaults::value)));
        }
        return change(
                zone,
                tree -> Optional.of(
                        assignments.isEmpty()
                                ? ZoneConfig.EMPTY
                                : tree.zones()
                                        .getOrDefault(zone, ZoneConfig.EMPTY)
                                        .with(assigned(
                                                assignments,
                                                !isOverriding && tree.isMultiRegion(zone),
                                                field -> inherited(tree, zone, field)))));
    }

    /** The control plane's zone with that id. Any other needs a cluster that has zones. */
    private Optional<ControlPlaneZones.Named> named(ZoneId zone) {
        Optional<ControlPlaneZones.Named> named = controlPlane.find(zone);
        if (named.isEmpty()) {
            ZoneRules.checkHasZones(context.server());
        }
        return named;
    }

    /** @param isProtected whether the fields that regions generate are refused */
    private ZoneConfig assigned(
            List<Assignment> assignments,
            boolean isProtected,
            Function<ZoneField, String> inherited) {
        ZoneConfig set = ZoneConfig.EMPTY;
        for (Assignment assignment : assignments) {
            ZoneField field = ZoneRules.field(assignment.field());
            int position = assignment.field().position();
            if (isProtected && RegionZones.FIELDS.contains(field)) {
                throw SqlError.of(
                                SqlState.INVALID_PARAMETER_VALUE,
                                "attempting to modify protected field \"" + field
                                        + "\" of a multi-region zone configuration")
                        .at(position)
                        .hint(
                                "Change the regions or the locality, or SET override_multi_region_zone_config = true.")
                        .toException();
            }
            if (set.value(field).isPresent()) {
                throw new SqlException(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "duplicate zone config parameter: \"" + field + "\"",
                        position);
            }
            try {
                set = set.with(field, assignment.value().orElseGet(() -> inherited.apply(field)));
            } catch (IllegalArgumentException malformed) {
                throw SqlError.of(
                                SqlState.INVALID_PARAMETER_VALUE,
                                "invalid " + field + ": " + malformed.getMessage())
                        .at(position)
                        .hint("Write it as in " + field + " = " + field.example() + ".")
                        .toException();
            }
        }
        ZoneRules.checkAssigned(set, context.server());
        return set;
    }

    private String inherited(ZoneTree tree, ZoneId zone, ZoneField field) {
        ZoneId parent = tree.parent(zone)
                .orElseThrow(() -> ZoneRules.invalid(
                        "RANGE default has no parent to copy " + field + " from"));
        return defaults.with(tree.resolved(parent)).value(field);
    }

    @Override
    public Promise<Unit> discard(ZoneId zone) {
        Optional<ControlPlaneZones.Named> named = named(zone);
        if (named.isPresent()) {
            return controlPlane.change(named.get(), _ -> ControlPlaneZones.INITIAL);
        }
        if (zone.equals(ZoneId.DEFAULT)) {
            throw SqlError.of(SqlState.CHECK_VIOLATION, "cannot remove default zone")
                    .hint("Reset it with CONFIGURE ZONE USING DEFAULT.")
                    .toException();
        }
        return change(zone, tree -> Optional.empty());
    }

    /**
     * Also deletes the rows of dropped objects, and writes that of the default zone. That row
     * stays, so the servers keep reconciling after the last other zone is gone.
     */
    private Promise<Unit> change(ZoneId zone, Function<ZoneTree, Optional<ZoneConfig>> next) {
        return Transactions.run(
                        context.kv(),
                        transaction -> store.stored(transaction)
                                .flatMap(stored -> store.catalog(transaction).then(catalog -> {
                                    ZoneTree before = new ZoneTree(catalog, stored);
                                    if (!before.exists(zone)) {
                                        throw new SqlException(
                                                SqlState.UNDEFINED_OBJECT,
                                                "the object of the zone has just been dropped");
                                    }
                                    ZoneTree after = before.with(zone, next.apply(before));
                                    ZoneRules.checkChange(before, after, zone, context.server());
                                    table.write(transaction, stored, after.rows());
                                })))
                .unit();
    }

    @Override
    public Promise<Zone> effective(ZoneId zone, CatalogSnapshot catalog) {
        Optional<ControlPlaneZones.Named> named = named(zone);
        if (named.isPresent()) {
            return controlPlane.read().map(records -> shown(named.get(), records));
        }
        return tree(catalog).map(tree -> shown(tree, tree.nearest(zone), true));
    }

    @Override
    public Promise<List<Zone>> all(CatalogSnapshot catalog) {
        if (!context.server().tenant().isSystem()) {
            return ofTree(catalog);
        }
        Promise<List<Zone>> own = context.server().zoneDefaults().isVirtualized()
                ? Promise.ready(List.of())
                : ofTree(catalog);
        return own.flatMap(zones -> controlPlane
                .read()
                .map(records -> Stream.concat(
                                zones.stream(),
                                ControlPlaneZones.ALL.stream().map(zone -> shown(zone, records)))
                        .toList()));
    }

    private Promise<List<Zone>> ofTree(CatalogSnapshot catalog) {
        return tree(catalog)
                .map(tree -> tree.all().stream()
                        .map(zone -> shown(tree, zone, zone.equals(ZoneId.DEFAULT)))
                        .toList());
    }

    private Zone shown(ZoneTree tree, ZoneId zone, boolean withInherited) {
        SpanConfig config = defaults.with(tree.resolved(zone));
        Collection<ZoneField> fields =
                withInherited ? config.shownFields() : tree.own(zone).values().keySet();
        return shown(tree.target(zone), config, fields);
    }

    private Zone shown(ControlPlaneZones.Named zone, Map<Key, ZoneConfig> records) {
        SpanConfig config =
                defaults.with(records.getOrDefault(zone.start(), ControlPlaneZones.INITIAL));
        return shown(zone.target(), config, config.shownFields());
    }

    private static Zone shown(String target, SpanConfig config, Collection<ZoneField> fields) {
        // The syntax of constraints has no single quotes.
        String assignments = fields.stream()
                .map(field -> "\n\t" + field + " = "
                        + (field.kind() != ZoneField.Kind.STRING
                                ? config.value(field)
                                : "'" + config.value(field) + "'"))
                .collect(Collectors.joining(","));
        return new Zone(
                target,
                "ALTER " + target + " CONFIGURE ZONE USING"
                        + (fields.isEmpty() ? " DEFAULT" : assignments));
    }

    private Promise<ZoneTree> tree(CatalogSnapshot catalog) {
        return Transactions.run(context.kv(), store::stored)
                .map(stored -> new ZoneTree(catalog, stored));
    }
}
