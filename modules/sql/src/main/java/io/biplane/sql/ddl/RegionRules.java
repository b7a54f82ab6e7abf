package io.biplane.sql.ddl;

import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.RegionAction;
import io.biplane.sql.ast.RegionOptions;
import io.biplane.sql.ast.SurvivalGoal;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which region configurations are valid. Source: CockroachDB "ALTER DATABASE" and "CREATE
 * DATABASE".
 */
@NullMarked
final class RegionRules {
    /** A majority of the voters must be outside each region. */
    private static final int REGIONS_TO_SURVIVE_ONE = 3;

    private final RegionPort cluster;

    RegionRules(RegionPort cluster) {
        this.cluster = cluster;
    }

    /** Empty for a database without regions. */
    Optional<RegionConfig> ofNewDatabase(RegionOptions options) {
        if (options.isEmpty()) {
            return cluster.defaultPrimaryRegion().map(region -> first(new Name(region, 0)));
        }
        RegionConfig config = first(options.primary()
                .orElseThrow(() -> SqlError.of(
                                SqlState.INVALID_DATABASE_DEFINITION,
                                "PRIMARY REGION must be specified if REGIONS, SECONDARY REGION or SURVIVE are specified")
                        .hint("Write CREATE DATABASE d PRIMARY REGION \"a\" REGIONS \"a\", \"b\".")
                        .toException()));
        TreeSet<String> listed = new TreeSet<>();
        for (Name region : options.regions()) {
            if (!listed.add(region.text())) {
                throw new SqlException(
                        SqlState.INVALID_NAME,
                        "region \"" + region.text() + "\" defined multiple times",
                        region.position());
            }
            config = config.has(region.text()) ? config : added(config, region);
        }
        if (options.secondary().isPresent()) {
            Name region = options.secondary().get();
            config = withSecondary(
                    config.has(region.text()) ? config : added(config, region), region);
        }
        return Optional.of(surviving(config.withGoal(options.goal().orElse(SurvivalGoal.ZONE))));
    }

    /** The configuration after {@code action}; empty if the database has no regions then. */
    Optional<RegionConfig> altered(DatabaseDescriptor database, RegionAction action) {
        if (database.regions().isEmpty()) {
            return switch (action) {
                case RegionAction.SetPrimary(Name region) -> Optional.of(first(region));
                case RegionAction.Drop drop when drop.isIfExists() -> Optional.empty();
                case RegionAction _ ->
                    throw notMultiRegion(database, SqlState.INVALID_DATABASE_DEFINITION, 0);
            };
        }
        RegionConfig config = database.regions().get();
        return switch (action) {
            case RegionAction.SetPrimary(Name region) -> Optional.of(withPrimary(config, region));
            case RegionAction.Add add ->
                Optional.of(
                        add.isIfNotExists() && config.has(add.region().text())
                                ? config
                                : added(config, add.region()));
            case RegionAction.Drop drop ->
                drop.isIfExists() && !config.has(drop.region().text())
                        ? Optional.of(config)
                        : dropped(config, drop.region());
            case RegionAction.SetSecondary(Name region) ->
                Optional.of(withSecondary(config, region));
            case RegionAction.DropSecondary drop -> {
                if (config.secondary().isEmpty() && !drop.isIfExists()) {
                    throw new SqlException(
                            SqlState.UNDEFINED_OBJECT,
                            "database \"" + database.name() + "\" has no secondary region");
                }
                yield Optional.of(config.withSecondary(Optional.empty()));
            }
            case RegionAction.Survive(SurvivalGoal goal) ->
                Optional.of(surviving(config.withGoal(goal)));
        };
    }

    private RegionConfig first(Name region) {
        cluster.checkEnabled();
        checkInCluster(region);
        return RegionConfig.of(region.text());
    }

    private RegionConfig added(RegionConfig config, Name region) {
        if (config.has(region.text())) {
            throw new SqlException(
                    SqlState.DUPLICATE_OBJECT,
                    "region \"" + region.text() + "\" already added to database",
                    region.position());
        }
        checkInCluster(region);
        return config.with(region.text());
    }

    private Optional<RegionConfig> dropped(RegionConfig config, Name region) {
        checkAdded(config, region);
        if (config.regions().size() == 1) {
            cluster.checkMayDropPrimary();
            return Optional.empty();
        }
        if (config.primary().equals(region.text())) {
            throw invalid(
                    "cannot drop region \"" + region.text() + "\" because it is the primary region",
                    region,
                    "Set another primary region, or drop all other regions first.");
        }
        if (config.secondary().equals(Optional.of(region.text()))) {
            throw invalid(
                    "cannot drop region \"" + region.text()
                            + "\" because it is the secondary region",
                    region,
                    "Run ALTER DATABASE ... DROP SECONDARY REGION first.");
        }
        return Optional.of(surviving(config.without(region.text())));
    }

    private static RegionConfig withPrimary(RegionConfig config, Name region) {
        checkAdded(config, region);
        if (config.secondary().equals(Optional.of(region.text()))) {
            throw invalid(
                    "region \"" + region.text() + "\" is currently the secondary region",
                    region,
                    "Run ALTER DATABASE ... DROP SECONDARY REGION first.");
        }
        return config.withPrimary(region.text());
    }

    private static RegionConfig withSecondary(RegionConfig config, Name region) {
        checkAdded(config, region);
        if (config.primary().equals(region.text())) {
            throw invalid(
                    "the secondary region cannot be the same as the primary region",
                    region,
                    "Choose another region of the database.");
        }
        return config.withSecondary(Optional.of(region.text()));
    }

    private static RegionConfig surviving(RegionConfig config) {
        if (config.goal() == SurvivalGoal.REGION
                && config.regions().size() < REGIONS_TO_SURVIVE_ONE) {
            throw SqlError.of(
                            SqlState.INVALID_NAME,
                            "at least " + REGIONS_TO_SURVIVE_ONE
                                    + " regions are required for surviving a region failure")
                    .hint(
                            "Add regions with ALTER DATABASE ... ADD REGION, or use SURVIVE ZONE FAILURE.")
                    .toException();
        }
        return config;
    }

    private void checkInCluster(Name region) {
        Set<String> known = cluster.clusterRegions().keySet();
        if (!known.contains(region.text())) {
            throw SqlError.of(
                            SqlState.INVALID_NAME,
                            "region \"" + region.text() + "\" does not exist")
                    .at(region.position())
                    .hint(
                            known.isEmpty()
                                    ? "No node has a region."
                                    : "valid regions: " + String.join(", ", known))
                    .toException();
        }
    }

    static void checkAdded(RegionConfig config, Name region) {
        if (!config.has(region.text())) {
            throw SqlError.of(
                            SqlState.INVALID_NAME,
                            "region \"" + region.text() + "\" has not been added to the database")
                    .at(region.position())
                    .hint("The database has " + String.join(", ", config.sorted())
                            + ". Add a region with ALTER DATABASE ... ADD REGION.")
                    .toException();
        }
    }

    static SqlException notMultiRegion(DatabaseDescriptor database, SqlState state, int position) {
        return SqlError.of(
                        state, "database \"" + database.name() + "\" is not multi-region enabled")
                .at(position)
                .hint("Give it a primary region first: ALTER DATABASE "
                        + Unparser.name(database.name()) + " PRIMARY REGION \"name\".")
                .toException();
    }

    private static SqlException invalid(String message, Name region, String hint) {
        return SqlError.of(SqlState.INVALID_DATABASE_DEFINITION, message)
                .at(region.position())
                .hint(hint)
                .toException();
    }
}
