package shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.flywaydb.core.Flyway;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** A correct application with a pool, under the faults that are aimed at it and under kills. */
public class MixedFaults {
    @BiplaneTest(seeds = 3)
    void no_order_is_lost(
            Database db, ExecutorService threads, Sql sql, Chaos chaos, SimClock clock)
            throws Exception {
        Flyway.configure()
                .dataSource(db.dataSource())
                .locations("shop/migrations")
                .load()
                .migrate();
        sql.execute("INSERT INTO stock VALUES ($1, $2)", "tea", 100);
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(db.url());
        config.setMaximumPoolSize(4);
        try (HikariDataSource pool = new HikariDataSource(config)) {
            chaos.loseCommitReply(20);
            chaos.failCommit(20);
            chaos.dropConnection(40);
            chaos.drainUnderIdleConnection(30);
            List<String> placed = new ArrayList<>();
            List<String> errors = new ArrayList<>();
            List<Future<?>> customers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                customers.add(threads.submit(() -> {
                    for (int order = 0; order < 6; order++) {
                        try {
                            placed.add(new Orders(pool).place("tea"));
                        } catch (SQLException failed) {
                            errors.add(String.valueOf(failed.getSQLState()));
                        }
                        Thread.sleep(100);
                    }
                    return null;
                }));
            }
            clock.run("200ms");
            chaos.oneOf(
                    () -> chaos.kill("leaseholder(main.orders)"),
                    () -> chaos.kill("any_node"),
                    () -> chaos.drainUnderIdleConnection());
            for (Future<?> customer : customers) {
                customer.get();
            }

            List<Object> stored = sql.query("SELECT id FROM orders").stream()
                    .map(row -> row.get(0))
                    .toList();
            assertThat(errors).allMatch(state -> state.matches("08...|57P01|4000[13]"));
            assertThat(stored).containsAll(placed);
            assertThat(sql.query("SELECT qty FROM stock").get(0).get(0))
                    .isEqualTo(100L - stored.size());
            Expect.sometimes(
                    stored.size() > placed.size(), "a call failed after its order was stored");
        }
    }
}
