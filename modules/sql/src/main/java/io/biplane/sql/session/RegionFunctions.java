package io.biplane.sql.session;

import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The functions on regions. They are in the default of every row that has a region, so they use the
 * catalog that the statement was planned by, and read nothing.
 *
 * @param tables those of the statement
 */
@NullMarked
record RegionFunctions(CatalogSnapshot catalog, List<TableDescriptor> tables) {
    private static final String TIER = "region=";

    /** @param locality of a node, as in {@code region=a,zone=b} */
    static Optional<String> region(String locality) {
        return Stream.of(locality.split(","))
                .filter(tier -> tier.startsWith(TIER))
                .map(tier -> tier.substring(TIER.length()))
                .findFirst();
    }

    static String gatewayRegion(String locality) {
        return region(locality)
                .orElseThrow(() -> new SqlException(
                        SqlState.CONFIG_FILE_ERROR,
                        "no region set on the locality flag on this node"));
    }

    /** By the database of the first table with a column of regions, or else by the current one. */
    String defaultToPrimary(String region, String current) {
        RegionConfig regions = tables.stream()
                .filter(this::hasRegionColumn)
                .findFirst()
                .flatMap(table -> catalog.database(table.databaseId()))
                .or(() -> catalog.database(current))
                .flatMap(DatabaseDescriptor::regions)
                .orElseThrow(() -> new SqlException(
                        SqlState.INVALID_DATABASE_DEFINITION,
                        "current database " + current + " is not multi-region enabled"));
        return regions.has(region) ? region : regions.primary();
    }

    private boolean hasRegionColumn(TableDescriptor table) {
        return catalog.regionType(table.databaseId())
                .filter(type -> table.columns().stream()
                        .anyMatch(column -> column.type()
                                .kind()
                                .equals(type.column(0).type().kind())))
                .isPresent();
    }
}
