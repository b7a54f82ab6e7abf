package io.biplane.search.regions;

import java.util.List;
import java.util.UUID;

/**
 * A kind of statement on the tables of {@link #SCHEMA}, with the latency that is expected of it.
 */
enum Operation {
    REGIONAL_READ("regional read"),
    REGIONAL_WRITE("regional write"),
    STALE_READ("stale read"),
    BOUNDED_READ("bounded staleness"),
    GLOBAL_READ("global read"),
    GLOBAL_WRITE("global write"),
    LOCAL_LOOKUP("local row, read"),
    LOCAL_INSERT("local row, insert"),
    CHECKED_INSERT("checked insert"),
    REMOTE_LOOKUP("remote row, read");

    static final List<String> SCHEMA = List.of(
            "CREATE TABLE regional (k INT8 PRIMARY KEY)",
            "CREATE TABLE everywhere (k INT8 PRIMARY KEY) LOCALITY GLOBAL",
            "CREATE TABLE by_row (k UUID PRIMARY KEY DEFAULT gen_random_uuid()) LOCALITY REGIONAL BY ROW",
            "INSERT INTO regional VALUES (0)",
            "INSERT INTO everywhere VALUES (0)");

    /** With the default {@code max_offset} and side transport interval. */
    private static final int LEAD_MILLIS = 800;

    private final String label;

    Operation(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    /** Inserts the row of {@code by_row} that lookups find in a region. */
    static String insertRowOf(Region region) {
        return "INSERT INTO by_row (k, crdb_region) VALUES (%s, '%s')"
                .formatted(keyOf(region), region.label());
    }

    private static String keyOf(Region region) {
        return switch (region) {
            case EAST -> uuid(1, 0);
            case WEST -> uuid(2, 0);
            case EUROPE -> uuid(3, 0);
        };
    }

    private static String uuid(long high, long low) {
        return "'" + new UUID(high, low) + "'";
    }

    /**
     * A statement that returns one row.
     *
     * @param fresh a positive number that no other statement has
     */
    String sql(Region client, long fresh) {
        return switch (this) {
            case REGIONAL_READ -> "SELECT k FROM regional WHERE k = 0";
            case REGIONAL_WRITE -> "UPSERT INTO regional VALUES (" + fresh + ") RETURNING k";
            case STALE_READ ->
                "SELECT k FROM regional AS OF SYSTEM TIME follower_read_timestamp() WHERE k = 0";
            case BOUNDED_READ ->
                "SELECT k FROM regional AS OF SYSTEM TIME with_max_staleness('1m') WHERE k = 0";
            case GLOBAL_READ -> "SELECT k FROM everywhere WHERE k = 0";
            case GLOBAL_WRITE -> "UPSERT INTO everywhere VALUES (" + fresh + ") RETURNING k";
            case LOCAL_LOOKUP -> "SELECT k FROM by_row WHERE k = " + keyOf(client);
            case LOCAL_INSERT -> "INSERT INTO by_row DEFAULT VALUES RETURNING k";
            case CHECKED_INSERT -> "INSERT INTO by_row VALUES (" + uuid(0, fresh) + ") RETURNING k";
            case REMOTE_LOOKUP -> "SELECT k FROM by_row WHERE k = " + keyOf(client.nearest());
        };
    }

    double expectedMillis(Goal goal, Region client) {
        int toHome = client.tripMillis(Region.HOME);
        int toFarthest = client.tripMillis(client.farthest());
        return switch (this) {
            case REGIONAL_READ -> toHome;
            case REGIONAL_WRITE -> toHome + goal.quorumMillis(Region.HOME);
            case STALE_READ, BOUNDED_READ, GLOBAL_READ, LOCAL_LOOKUP -> client.tripMillis(client);
            // The lead counts from the write's arrival, and covers its replication and the reply.
            case GLOBAL_WRITE -> toHome / 2.0 + LEAD_MILLIS;
            case LOCAL_INSERT -> goal.quorumMillis(client);
            case CHECKED_INSERT -> toFarthest + goal.quorumMillis(client);
            // Although the row is in the nearest region.
            case REMOTE_LOOKUP -> toFarthest;
        };
    }
}
