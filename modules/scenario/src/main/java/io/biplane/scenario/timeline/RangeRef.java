package io.biplane.scenario.timeline;

/**
 * A range of a cluster, named by what it holds. Names of virtual clusters and {@code system} begin
 * with the cluster's where the scenario has several: {@code east.main.kv/3}.
 */
public sealed interface RangeRef {
    /**
     * Range {@code index} of a table. Range 1 holds the table's first key. The others count in key
     * order as the run begins, and then in the order in which splits create them, so a number keeps
     * its meaning.
     *
     * @param virtualCluster name
     * @param table name of a table, or of the load whose table it is. A table's database, its
     *     schema or both may come first: {@code shop.orders}
     * @param isNumbered false for the first range that has rows, until its number is known. It
     *     stays false if the table may be split: the range is then found when it is needed
     */
    record OfTable(String virtualCluster, String table, int index, boolean isNumbered)
            implements RangeRef {
        /** One with its number. */
        public OfTable(String virtualCluster, String table, int index) {
            this(virtualCluster, table, index, true);
        }

        /** Without its database and schema. */
        public String bareName() {
            return table.substring(table.lastIndexOf('.') + 1);
        }

        @Override
        public String toString() {
            return virtualCluster + "." + table + (isNumbered ? "/" + index : "");
        }
    }

    /**
     * A range that no load has: {@code system.liveness}, {@code system.tables},
     * {@code main.system}.
     *
     * @param system name of the virtual cluster whose it is
     */
    record OfSystem(String system, SystemRange range) implements RangeRef {
        @Override
        public String toString() {
            return system + "." + range.name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /**
     * By number: {@code r7}.
     *
     * @param cluster empty where the scenario has one
     */
    record ById(String cluster, long rangeId) implements RangeRef {
        @Override
        public String toString() {
            return (cluster.isEmpty() ? "r" : cluster + ".r") + rangeId;
        }
    }

    /** Ranges that every cluster has. */
    enum SystemRange {
        /** Addresses all other ranges. */
        META,
        /** Holds the nodes' liveness records. */
        LIVENESS,
        /** Holds the system virtual cluster's own tables: virtual clusters, settings, versions. */
        TABLES,
        /**
         * Holds another virtual cluster's own tables: descriptors, users, settings, SQL instances.
         */
        SYSTEM
    }
}
