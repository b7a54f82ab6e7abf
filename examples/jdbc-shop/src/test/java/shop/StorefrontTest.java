package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.sim.*;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

class StorefrontTest {
    private final DataSource db;
    private final Topics topics;
    private final Chaos chaos;
    private final Sql sql;

    StorefrontTest(DataSource db, Topics topics, Chaos chaos, Sql sql) {
        this.db = db;
        this.topics = topics;
        this.chaos = chaos;
        this.sql = sql;
    }

    @BiplaneTest
    void newer_versions_only() {
        sellAndCheck(message -> new Storefront(db).onMessage(message.value()));
    }

    @BiplaneTest
    @ExpectedToFail(value = "a duplicate overwrites a newer version", saying = "sold items stay sold")
    void blind_overwrite() {
        sellAndCheck(message -> new FaultyServices(db).blindOverwrite(message.value()));
    }

    private void sellAndCheck(Topics.Handler consumer) {
        Flyway.configure().dataSource(db).locations("db/migration", "db/feed").load().migrate();
        sql.execute("INSERT INTO stock VALUES ('tea', 100)");
        var shown = new AtomicLong(100);
        topics.consume("stock", message -> {
            consumer.handle(message);
            long now = quantityIn("storefront");
            assertTrue(now <= shown.getAndSet(now), "sold items stay sold");
        });

        chaos.random();
        for (int i = 1; i <= 3; i++) {
            try {
                new OrderService(db).place("tea", "request-" + i);
            } catch (SQLException e) {
                // The order may or may not have been placed.
            }
        }
        chaos.restartChangefeed();
        topics.catchUp();

        assertEquals(quantityIn("stock"), quantityIn("storefront"));
    }

    private long quantityIn(String table) {
        return (Long) sql.query("SELECT qty FROM " + table).getFirst().getFirst();
    }
}
