package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.*;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

class StockTest {
    @BiplaneTest
    void no_stock_is_lost(DataSource db, ExecutorService threads, Chaos chaos, SimClock clock, Sql sql) throws Exception {
        Flyway.configure().dataSource(db).load().migrate();
        sql.execute("INSERT INTO stock VALUES ('tea', 100)");
        var shop = new OrderService(db); // production code, unchanged
        Callable<Long> order = () -> shop.place("tea", UUID.randomUUID().toString());

        chaos.loseCommitReply(5);
        threads.submit(() -> {
            clock.run("100ms");
            chaos.kill("leaseholder(main.orders)");
        });
        threads.invokeAll(Collections.nCopies(20, order)); // some of them fail

        assertEquals(List.of(List.of(100L)), sql.query("SELECT qty + (SELECT count(*) FROM orders) FROM stock"));
    }
}
