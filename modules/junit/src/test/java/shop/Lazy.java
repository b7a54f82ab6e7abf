package shop;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.util.Date;
import java.util.UUID;

import javax.sql.DataSource;

/** Sends values that depend on a lazily set static field and on the default time zone. */
public class Lazy {
    public static UUID instanceId;

    @BiplaneTest(seeds = 2)
    @Nodes(1)
    void test(DataSource db) throws Exception {
        if (instanceId == null) {
            instanceId = UUID.randomUUID();
        }
        try (Connection connection = db.getConnection();
                PreparedStatement select =
                        connection.prepareStatement("SELECT ?::TEXT, ?::TIMESTAMPTZ")) {
            select.setString(1, UUID.randomUUID() + " " + LocalDateTime.now() + " " + new Date());
            select.setTimestamp(2, Timestamp.valueOf("2026-07-01 12:00:00"));
            select.execute();
        }
    }
}
