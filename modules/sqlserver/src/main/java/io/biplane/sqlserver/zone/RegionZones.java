package io.biplane.sqlserver.zone;

import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;
import io.biplane.sql.admin.ZonePort.ZoneId;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.TableLocality;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The zones that regions and localities generate. They are derived from descriptors and never
 * stored, so they cannot fall out of step. Source: CockroachDB "Multi-Region Survival Goals" and
 * "Table Localities".
 */
@NullMarked
public final class RegionZones {
    /** The fields that are generated. */
    public static final List<ZoneField> FIELDS = List.of(
            ZoneField.GLOBAL_READS,
            ZoneField.NUM_REPLICAS,
            ZoneField.NUM_VOTERS,
            ZoneField.CONSTRAINTS,
            ZoneField.VOTER_CONSTRAINTS,
            ZoneField.LEASE_PREFERENCES);

    private static final int VOTERS_TO_SURVIVE_ZONE = 3;
    private static final int VOTERS_TO_SURVIVE_REGION = 5;

    /** The most of five voters that can be lost. */
    private static final int VOTERS_PER_REGION = 2;

    private RegionZones() {}

    /** The zone of data whose leases belong in {@code home}. */
    public static ZoneConfig of(RegionConfig config, String home) {
        List<String> preferred = Stream.concat(Stream.of(home), config.secondary().stream())
                .distinct()
                .toList();
        int others = config.regions().size() - 1;
        ZoneConfig sized = switch (config.goal()) {
            case ZONE ->
                sized(VOTERS_TO_SURVIVE_ZONE, VOTERS_TO_SURVIVE_ZONE + others)
                        .with(ZoneField.VOTER_CONSTRAINTS, all(home));
            case REGION ->
                sized(
                                VOTERS_TO_SURVIVE_REGION,
                                others + 1 + preferred.size() * (VOTERS_PER_REGION - 1))
                        .with(ZoneField.VOTER_CONSTRAINTS, counted(preferred, VOTERS_PER_REGION));
        };
        // The longest field comes last, since each step parses the fields so far.
        return sized.with(
                        ZoneField.LEASE_PREFERENCES,
                        preferred.stream()
                                .map(RegionZones::all)
                                .collect(Collectors.joining(", ", "[", "]")))
                .with(ZoneField.CONSTRAINTS, counted(config.sorted(), 1));
    }

    private static ZoneConfig sized(int voters, int replicas) {
        return ZoneConfig.EMPTY
                .with(ZoneField.NUM_VOTERS, Integer.toString(voters))
                .with(ZoneField.NUM_REPLICAS, Integer.toString(Math.max(voters, replicas)));
    }

    private static String all(String region) {
        return "[+region=" + region + "]";
    }

    private static String counted(List<String> regions, int replicas) {
        return regions.stream()
                .map(region -> "+region=" + region + ": " + replicas)
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** The zones of the multi-region databases, and of those tables that differ from them. */
    static SortedMap<ZoneId, ZoneConfig> of(CatalogSnapshot catalog) {
        TreeMap<ZoneId, ZoneConfig> zones = new TreeMap<>();
        for (DatabaseDescriptor database : catalog.databases()) {
            database.regions().ifPresent(config -> {
                zones.put(ZoneId.of(database.id()), of(config, config.primary()));
                for (TableDescriptor table : catalog.tables(database.id())) {
                    ofTable(config, table.locality())
                            .ifPresent(zone -> zones.put(ZoneId.of(table.id()), zone));
                }
            });
        }
        return zones;
    }

    private static Optional<ZoneConfig> ofTable(RegionConfig config, TableLocality locality) {
        return switch (locality) {
            case TableLocality.Global _ ->
                Optional.of(ZoneConfig.EMPTY.with(ZoneField.GLOBAL_READS, "true"));
            case TableLocality.ByTable table -> table.region().map(home -> of(config, home));
            case TableLocality.ByRow _ -> Optional.empty();
        };
    }
}
