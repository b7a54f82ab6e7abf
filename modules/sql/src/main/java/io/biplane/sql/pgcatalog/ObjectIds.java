package io.biplane.sql.pgcatalog;

import io.biplane.sql.types.Kind;

/**
 * Object ids. Those of the system are PostgreSQL's. Those of tables and what belongs to them come
 * from the ids in their descriptors alone, so every node gives the same, after any restart.
 */
public final class ObjectIds {
    /** Source: {@code pg_authid.dat}. */
    static final long ROOT = 10;

    static final long CATALOG_SCHEMA = 11;
    static final long PUBLIC_SCHEMA = 2200;
    /** PostgreSQL gives it one when a cluster is made: that of a new one of version 15. */
    static final long INFORMATION_SCHEMA = 13_207;

    static final long HEAP = 2;
    static final long PREFIX = 403;
    static final long INVERTED = 2742;
    static final long DEFAULT_TABLESPACE = 1663;
    static final long DEFAULT_COLLATION = 100;

    /**
     * Above all that the system has. Clients take what is below 16,384 for the system's; a round
     * number lets the table's own id be seen. Source: PostgreSQL {@code access/transam.h}.
     */
    private static final long FIRST_TABLE = Kind.FIRST_USER_OID;

    /** Half way up, where no table gets. */
    private static final long FIRST_PART = 1L << 30;

    /** Names hashed, above the parts of tables. */
    private static final long FIRST_NAMED = 0xC000_0000L;

    private ObjectIds() {}

    /** A user's table by its descriptor's id. */
    public static long table(long tableId) {
        return FIRST_TABLE + tableId;
    }

    /**
     * An index, constraint or default by its number within its table. The pairs are counted along
     * diagonals, as Cantor did: different for different ones as long as both add up to less than
     * 65,000.
     */
    static long part(long tableId, long number) {
        long diagonal = tableId + number;
        return FIRST_PART + (diagonal * (diagonal + 1) / 2 + number) % (FIRST_NAMED - FIRST_PART);
    }

    /** Of what has nothing but its name: roles, functions. FNV-1a over the name's characters. */
    static long named(String name) {
        int hash = 0x811C_9DC5;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x0100_0193;
        }
        return FIRST_NAMED | hash & 0x3FFF_FFFF;
    }
}
