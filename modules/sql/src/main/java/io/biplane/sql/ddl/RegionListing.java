package io.biplane.sql.ddl;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.RegionOptions;
import io.biplane.sql.ast.ShowRegions;
import io.biplane.sql.ast.SurvivalGoal;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.parse.RegionSyntax;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Answers SHOW DATABASES and each {@link ShowRegions}. Source: CockroachDB "SHOW REGIONS". */
@NullMarked
final class RegionListing {
    private static final SqlType STRINGS =
            SqlType.of(Types.arrayOf(SqlType.STRING.kind()).orElseThrow());

    private RegionListing() {}

    static SchemaStatements.Table databases(CatalogSnapshot catalog) {
        return table(
                catalog.databases(),
                database -> new Object[] {
                    database.name(),
                    database.access().database().owner(),
                    primary(database),
                    secondary(database),
                    regions(database),
                    orNull(database.regions().map(config -> config.goal().word()))
                },
                text("database_name"),
                text("owner"),
                text("primary_region"),
                text("secondary_region"),
                texts("regions"),
                text("survival_goal"));
    }

    /**
     * @param current the name of the session's database
     * @param zones of each region of the cluster
     */
    static SchemaStatements.Table show(
            ShowRegions show,
            CatalogSnapshot catalog,
            String current,
            SortedMap<String, List<String>> zones) {
        Name name = show.database().orElse(new Name(current, 0));
        return switch (show.form()) {
            case CLUSTER ->
                table(
                        zones.entrySet(),
                        region -> new Object[] {region.getKey(), array(region.getValue())},
                        text("region"),
                        texts("zones"));
            case USE ->
                table(
                        zones.entrySet(),
                        region -> new Object[] {
                            region.getKey(),
                            array(region.getValue()),
                            names(catalog, config -> config.has(region.getKey())),
                            names(catalog, config -> config.primary().equals(region.getKey())),
                            names(
                                    catalog,
                                    config ->
                                            config.secondary().equals(Optional.of(region.getKey())))
                        },
                        text("region"),
                        texts("zones"),
                        texts("database_names"),
                        texts("primary_region_of"),
                        texts("secondary_region_of"));
            case ALL_DATABASES ->
                table(
                        catalog.databases(),
                        database -> new Object[] {
                            database.name(),
                            regions(database),
                            primary(database),
                            secondary(database)
                        },
                        text("database_name"),
                        texts("regions"),
                        text("primary_region"),
                        text("secondary_region"));
            case DATABASE -> ofDatabase(TableNames.database(catalog, name), zones);
            case SURVIVAL_GOAL ->
                table(
                        List.of(TableNames.database(catalog, name)),
                        database -> new Object[] {
                            database.name(),
                            database.regions()
                                    .map(RegionConfig::goal)
                                    .orElse(SurvivalGoal.ZONE)
                                    .word()
                        },
                        text("database"),
                        text("survival_goal"));
            case CREATE ->
                table(
                        List.of(TableNames.database(catalog, name)),
                        database -> new Object[] {
                            database.name(),
                            "CREATE DATABASE " + Unparser.name(database.name())
                                    + database.regions()
                                            .map(RegionListing::clauses)
                                            .orElse("")
                        },
                        text("database_name"),
                        text("create_statement"));
        };
    }

    private static SchemaStatements.Table ofDatabase(
            DatabaseDescriptor database, Map<String, List<String>> zones) {
        return table(
                database.regions().stream()
                        .flatMap(config -> config.sorted().stream()
                                .sorted(Comparator.comparing(
                                        region -> !region.equals(config.primary()))))
                        .toList(),
                region -> new Object[] {
                    database.name(),
                    region,
                    region.equals(primary(database)),
                    region.equals(secondary(database)),
                    array(zones.getOrDefault(region, List.of()))
                },
                text("database"),
                text("region"),
                new Output("primary", SqlType.BOOL),
                new Output("secondary", SqlType.BOOL),
                texts("zones"));
    }

    /**
     * The regions keep the order in which they were added, on which a restore of tables depends.
     */
    private static String clauses(RegionConfig config) {
        return RegionSyntax.unparse(new RegionOptions(
                Optional.of(new Name(config.primary(), 0)),
                config.regions().stream().map(region -> new Name(region, 0)).toList(),
                Optional.of(config.goal()),
                config.secondary().map(region -> new Name(region, 0))));
    }

    private static SqlArray names(CatalogSnapshot catalog, Predicate<RegionConfig> isMeant) {
        return array(catalog.databases().stream()
                .filter(database -> database.regions().filter(isMeant).isPresent())
                .map(DatabaseDescriptor::name)
                .toList());
    }

    private static Object primary(DatabaseDescriptor database) {
        return orNull(database.regions().map(RegionConfig::primary));
    }

    private static Object secondary(DatabaseDescriptor database) {
        return orNull(database.regions().flatMap(RegionConfig::secondary));
    }

    private static SqlArray regions(DatabaseDescriptor database) {
        return array(database.regions().map(RegionConfig::sorted).orElse(List.of()));
    }

    static Object orNull(Optional<String> value) {
        return value.isPresent() ? value.get() : Null.NULL;
    }

    private static SqlArray array(List<String> values) {
        return new SqlArray(List.copyOf(values));
    }

    private static Output text(String name) {
        return new Output(name, SqlType.STRING);
    }

    private static Output texts(String name) {
        return new Output(name, STRINGS);
    }

    private static <T> SchemaStatements.Table table(
            Collection<T> items, Function<T, Object[]> row, Output... outputs) {
        return new SchemaStatements.Table(
                List.of(outputs), items.stream().map(row).toList());
    }
}
