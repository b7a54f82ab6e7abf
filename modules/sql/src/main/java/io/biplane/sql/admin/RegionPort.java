package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.exec.KvTransaction;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What multi-region statements need from the cluster. The defaults are those without a cluster. */
@NullMarked
public interface RegionPort {
    /** Has no regions. */
    RegionPort NONE = TreeMap::new;

    /** The regions that nodes are in, each with its zones in order. */
    SortedMap<String, List<String>> clusterRegions();

    /** The primary region of a new database that names none. */
    default Optional<String> defaultPrimaryRegion() {
        return Optional.empty();
    }

    /** Throws 42501 if the operator allows no multi-region databases. */
    default void checkEnabled() {}

    /** Throws 42501 if a database may not lose its last region. */
    default void checkMayDropPrimary() {}

    /**
     * Lets regions and localities govern the zones of some objects and of their indexes. Fails with
     * 22023 if one has a generated field that was set by hand. A session that overrides such zones
     * removes those fields instead.
     *
     * @param objects ids of databases and tables
     * @param unset id of a database that may have no field at all set by hand
     */
    default Promise<?> claimZones(
            KvTransaction transaction,
            CatalogSnapshot catalog,
            Set<Long> objects,
            Optional<Long> unset) {
        return Promise.done();
    }
}
