package io.biplane.recovery.restore;

import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.TableLocality;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.TreeSet;

/**
 * The regions of restored databases, and whether they and restored tables fit their destination.
 * Source: CockroachDB "RESTORE", restoring to multi-region databases.
 *
 * @param backup the catalog in the backup
 * @param cluster the one that restores
 */
@NullMarked
record RestoredRegions(RestorePlan plan, CatalogSnapshot backup, RegionPort cluster) {
    /**
     * The regions that a restored database gets.
     *
     * @param id in the backup
     */
    Optional<RegionConfig> of(long id) {
        boolean takesDefault = plan.unit() == RestorePlan.Unit.DATABASES
                && backup.table(id, Securable.SCHEMA, RegionConfig.TYPE_NAME).isEmpty();
        return backup.regions(id)
                .or(() -> cluster.defaultPrimaryRegion()
                        .filter(_ -> takesDefault)
                        .map(RegionConfig::of));
    }

    /**
     * Fails if the cluster may not have the restored databases, or lacks one of their regions.
     * Restored tables join a database that has their regions already.
     */
    void checkCluster(boolean skipsLocalities) {
        TreeSet<String> missing = new TreeSet<>();
        plan.databases()
                .keySet()
                .forEach(id -> of(id).ifPresent(config -> missing.addAll(config.regions())));
        if (missing.isEmpty() || plan.unit() == RestorePlan.Unit.TABLES) {
            return;
        }
        if (plan.unit() != RestorePlan.Unit.VIRTUAL_CLUSTER) {
            cluster.checkEnabled();
        }
        missing.removeAll(cluster.clusterRegions().keySet());
        if (!missing.isEmpty() && !skipsLocalities) {
            throw SqlError.of(
                            SqlState.UNCATEGORIZED,
                            "detected a mismatch in regions between the restore cluster and the backup cluster, missing regions detected: "
                                    + String.join(", ", missing))
                    .hint("Add nodes in these regions, or restore WITH skip_localities_check.")
                    .toException();
        }
    }

    /** Fails unless an object that is restored without its database fits into {@code database}. */
    void checkObject(TableDescriptor object, CatalogSnapshot target, DatabaseDescriptor database) {
        Optional<RegionConfig> source = backup.regions(object.databaseId());
        if (source.isEmpty()) {
            return;
        }
        RegionConfig destination = database.regions()
                .orElseThrow(() -> SqlError.of(
                                SqlState.UNCATEGORIZED,
                                "cannot restore multi-region " + describe(object)
                                        + " into non-multi-region database \"" + database.name()
                                        + "\"")
                        .hint("Give the database a primary region, or use RESTORE DATABASE.")
                        .toException());
        Optional<TableDescriptor> type = backup.regionType(object.databaseId())
                .filter(ObjectLinks.needs(backup, object)::contains);
        boolean hasHome = object.locality() instanceof TableLocality.ByTable home
                && home.region().isPresent();
        boolean isAlike = source.get().regions().equals(destination.regions())
                && source.get().primary().equals(destination.primary());
        if ((type.isPresent() || hasHome) && !isAlike) {
            throw mismatch(
                    object,
                    database,
                    "The backup has " + describe(source.get()) + ". The database has "
                            + describe(destination) + ".");
        }
        if (type.isPresent()
                && !RestoredObjects.standsFor(
                        target.regionType(database.id()).orElseThrow(), type.get())) {
            throw mismatch(
                    object,
                    database,
                    "Regions that were dropped have given " + RegionConfig.TYPE_NAME
                            + " other stored values.");
        }
    }

    /** Whether both are enums of regions. Then the target's stays, and the backup's is left out. */
    boolean areRegionTypes(
            TableDescriptor restored, CatalogSnapshot target, TableDescriptor existing) {
        return backup.regionType(restored.databaseId()).equals(Optional.of(restored))
                && target.regionType(existing.databaseId()).equals(Optional.of(existing));
    }

    private static SqlException mismatch(
            TableDescriptor object, DatabaseDescriptor database, String detail) {
        return SqlError.of(
                        SqlState.UNCATEGORIZED,
                        "cannot restore " + describe(object)
                                + " because its regions do not match those of database \""
                                + database.name() + "\"")
                .detail(detail)
                .hint(
                        "Restore into a database with the same primary region and the same regions, added in the same order.")
                .toException();
    }

    private static String describe(TableDescriptor object) {
        return object.info().type().word() + " \"" + object.name() + "\"";
    }

    private static String describe(RegionConfig config) {
        return String.join(", ", config.regions()) + " with the primary region " + config.primary();
    }
}
