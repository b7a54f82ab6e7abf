package shop;

import static io.biplane.junit.Faults.EVERY_COMMIT;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Sql;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;

/** Each test makes one call, and fails only if that fails. Biplane strikes its commit and compares the tables. */
@Nodes(1) // These faults strike connections, and one node keeps the runs short.
class OneOrderTest {
    @BeforeEach
    void openShop(DataSource db, Sql sql) {
        Flyway.configure().dataSource(db).load().migrate();
        sql.execute("INSERT INTO stock VALUES ('tea', 100)");
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void plain_jdbc(DataSource db) throws Exception {
        new OrderService(db).place("tea", "r1");
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void hibernate(DataSource db) throws Exception {
        try (var service = new HibernateOrderService(db)) {
            service.place("tea", "r1");
        }
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    @ExpectedToFail(value = "a retry after an ambiguous commit orders twice", saying = "Applied twice: orders has 1 row more")
    void blind_retry(DataSource db) throws Exception {
        new FaultyServices(db).blindRetry("tea", "r1");
    }
}
