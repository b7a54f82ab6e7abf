package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.Locality;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;
import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.admin.ZonePort.ZoneId;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.system.ZoneStore;
import io.biplane.sqlserver.zone.RegionZones;
import io.biplane.sqlserver.zone.ZoneTable;
import io.biplane.sqlserver.zone.ZoneTree;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The regions of the cluster, the operator's rules for them, and the zones that they take over. */
@NullMarked
public final class ClusterRegions implements RegionPort {
    private static final Setting<Boolean> IS_ENABLED = Setting.bool(
            "sql.virtual_cluster.feature_access.multiregion.enabled", SettingScope.SYSTEM_VISIBLE);
    private static final Setting<Boolean> MAY_DROP_PRIMARY =
            Setting.bool("sql.multiregion.drop_primary_region.enabled", SettingScope.APPLICATION);
    private static final Setting<String> DEFAULT_PRIMARY =
            Setting.text("sql.defaults.primary_region", SettingScope.APPLICATION);

    private final ControlContext context;
    private final boolean isOverriding;

    /** @param isOverriding whether generated zone fields replace those that were set by hand */
    public ClusterRegions(ControlContext context, boolean isOverriding) {
        this.context = context;
        this.isOverriding = isOverriding;
    }

    @Override
    public SortedMap<String, List<String>> clusterRegions() {
        AddressBook nodes = context.server().nodes();
        List<Locality> places = nodes.members().stream().map(nodes::locality).toList();
        TreeMap<String, List<String>> regions = new TreeMap<>();
        places.stream()
                .flatMap(place -> values(place, "region"))
                .forEach(region -> regions.computeIfAbsent(
                        region,
                        _ -> places.stream()
                                .filter(place -> values(place, "region").anyMatch(region::equals))
                                .flatMap(place -> values(place, "zone"))
                                .distinct()
                                .sorted()
                                .toList()));
        return regions;
    }

    private static Stream<String> values(Locality place, String key) {
        return place.tiers().stream()
                .filter(tier -> tier.key().equals(key))
                .map(Locality.Tier::value);
    }

    @Override
    public Optional<String> defaultPrimaryRegion() {
        return Optional.of(DEFAULT_PRIMARY.in(context.server().settings()))
                .filter(region -> !region.isEmpty());
    }

    @Override
    public void checkEnabled() {
        ZoneRules.checkHasZones(context.server());
        RangeRules.require(IS_ENABLED, context.server());
    }

    @Override
    public void checkMayDropPrimary() {
        if (!MAY_DROP_PRIMARY.in(context.server().settings())) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "databases in this cluster must have at least 1 region")
                    .hint("Set " + MAY_DROP_PRIMARY + " to true to drop the last one.")
                    .toException();
        }
    }

    /**
     * Also writes the row of the default zone. Servers reconcile zones only once there is a row.
     */
    @Override
    public Promise<?> claimZones(
            KvTransaction transaction,
            CatalogSnapshot catalog,
            Set<Long> objects,
            Optional<Long> unset) {
        return new ZoneStore(context).stored(transaction).then(stored -> {
            ZoneTree tree = new ZoneTree(catalog, stored);
            SortedMap<ZoneId, ZoneConfig> rows = tree.rows();
            tree.zones().forEach((zone, config) -> {
                if (!objects.contains(zone.object())) {
                    return;
                }
                TreeMap<ZoneField, String> kept = new TreeMap<>(config.values());
                for (ZoneField field : config.values().keySet()) {
                    boolean isGenerated = RegionZones.FIELDS.contains(field);
                    if (!isOverriding
                            && (isGenerated || unset.equals(Optional.of(zone.object())))) {
                        throw setByHand(tree.target(zone), field);
                    }
                    if (isGenerated) {
                        kept.remove(field);
                    }
                }
                rows.compute(zone, (_, _) -> kept.isEmpty() ? null : new ZoneConfig(kept));
            });
            new ZoneTable(context.server().tenant()).write(transaction, stored, rows);
        });
    }

    private static SqlException setByHand(String target, ZoneField field) {
        return SqlError.of(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "zone configuration for " + target + " has field \"" + field
                                + "\" set by hand")
                .hint(
                        "Run ALTER " + target
                                + " CONFIGURE ZONE DISCARD first, or SET override_multi_region_zone_config = true.")
                .toException();
    }
}
