package shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.flywaydb.core.Flyway;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

import javax.sql.DataSource;

/** Flyway, HikariCP and eight threads, with the leaseholder killed under them. */
public class Shop {
    private static final int THREADS = 8;
    private static final int STOCK = 1000;

    /** By default a second of orders; 25 orders with pauses of 2,400 ms make a minute. */
    private static final int ORDERS = Integer.getInteger("shop.orders", 5);

    private static final int PAUSE_MILLIS = Integer.getInteger("shop.pause", 100);

    @BiplaneTest(seeds = 3)
    void no_stock_is_lost(
            DataSource plain,
            Database database,
            ExecutorService threads,
            Sql sql,
            Chaos chaos,
            SimClock clock)
            throws Exception {
        Flyway.configure().dataSource(plain).locations("shop/migrations").load().migrate();
        sql.execute("INSERT INTO stock VALUES ('tea', " + STOCK + ")");
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(database.url());
        config.setMaximumPoolSize(THREADS / 2);
        try (HikariDataSource pool = new HikariDataSource(config)) {
            List<String> placed = new ArrayList<>();
            List<String> errors = new ArrayList<>();
            List<Future<?>> customers = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                customers.add(threads.submit(() -> order(new Orders(pool), placed, errors)));
            }
            clock.await(() -> placed.size() >= THREADS).within("10s");
            chaos.kill("leaseholder(main.stock)");
            int placedBefore = placed.size();
            for (Future<?> customer : customers) {
                customer.get();
            }

            assertThat(placed.size()).isGreaterThan(placedBefore);
            assertThat(errors).allMatch(state -> state.matches("08...|57P01|4000[13]"));
            assertThat(sql.query("SELECT id FROM orders").stream().map(row -> row.get(0)))
                    .containsAll(placed);
            assertThat(number(sql, "SELECT qty FROM stock")
                            + number(sql, "SELECT count(*) FROM orders"))
                    .isEqualTo(STOCK);
        }
    }

    private static Void order(Orders orders, List<String> placed, List<String> errors)
            throws InterruptedException {
        for (int i = 0; i < ORDERS; i++) {
            try {
                placed.add(orders.place("tea"));
            } catch (SQLException failed) {
                errors.add(String.valueOf(failed.getSQLState()));
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return null;
    }

    private static long number(Sql sql, String query) {
        return ((Number) sql.query(query).get(0).get(0)).longValue();
    }
}
