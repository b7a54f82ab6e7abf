package io.biplane.sql.catalog;

import io.biplane.sql.privilege.DatabaseAccess;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * One database: a namespace of tables.
 *
 * @param id unique among the databases and tables of the virtual cluster, never reused
 * @param version counts the changes of its privileges, comments and regions, from 1
 * @param regions present if it is multi-region
 */
@NullMarked
public record DatabaseDescriptor(
        long id,
        String name,
        long version,
        DatabaseAccess access,
        Comments comments,
        Optional<RegionConfig> regions) {
    /** Takes no user tables and cannot be dropped. Source of the three ids: CockroachDB. */
    public static final DatabaseDescriptor SYSTEM =
            new DatabaseDescriptor(1, "system", 1, DatabaseAccess.CLOSED);

    public static final DatabaseDescriptor DEFAULT = new DatabaseDescriptor(100, "defaultdb");
    public static final DatabaseDescriptor POSTGRES = new DatabaseDescriptor(102, "postgres");

    /**
     * The databases of a new virtual cluster. They have a stored row only once changed or dropped.
     */
    public static final List<DatabaseDescriptor> BUILT_IN = List.of(SYSTEM, DEFAULT, POSTGRES);

    /**
     * Id of the first created database. Our choice: far above all table ids, which must be
     * consecutive for the bootstrap ranges, and within an {@code oid}.
     */
    public static final long FIRST_ID = 1_000_000_000;

    /** One without comments and regions. */
    public DatabaseDescriptor(long id, String name, long version, DatabaseAccess access) {
        this(id, name, version, access, Comments.NONE, Optional.empty());
    }

    /** A new database of root. */
    public DatabaseDescriptor(long id, String name) {
        this(id, name, 1, DatabaseAccess.OF_ROOT);
    }

    /** The next version. */
    public DatabaseDescriptor with(DatabaseAccess next) {
        return with(next, comments);
    }

    /** The next version. */
    public DatabaseDescriptor with(DatabaseAccess nextAccess, Comments nextComments) {
        return new DatabaseDescriptor(id, name, version + 1, nextAccess, nextComments, regions);
    }

    /** The next version. */
    public DatabaseDescriptor withRegions(Optional<RegionConfig> next) {
        return new DatabaseDescriptor(id, name, version + 1, access, comments, next);
    }

    /** The next version. */
    public DatabaseDescriptor named(String newName) {
        return new DatabaseDescriptor(id, newName, version + 1, access, comments, regions);
    }

    public boolean isBuiltIn() {
        return id < FIRST_ID;
    }
}
