package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * One database: a namespace of tables. It never changes, so it has no version.
 *
 * @param id unique among the databases and tables of the virtual cluster, never reused
 */
@NullMarked
public record DatabaseDescriptor(long id, String name) {
    /** Takes no user tables and cannot be dropped. Source of the three ids: CockroachDB. */
    public static final DatabaseDescriptor SYSTEM = new DatabaseDescriptor(1, "system");

    public static final DatabaseDescriptor DEFAULT = new DatabaseDescriptor(100, "defaultdb");
    public static final DatabaseDescriptor POSTGRES = new DatabaseDescriptor(102, "postgres");

    /** The databases of a new virtual cluster. They have a stored row only once dropped. */
    public static final List<DatabaseDescriptor> BUILT_IN = List.of(SYSTEM, DEFAULT, POSTGRES);

    /**
     * Id of the first created database. Our choice: far above all table ids, which must be
     * consecutive for the bootstrap ranges, and within an {@code oid}.
     */
    public static final long FIRST_ID = 1_000_000_000;

    public boolean isBuiltIn() {
        return id < FIRST_ID;
    }
}
