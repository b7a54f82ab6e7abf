package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.sim.*;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

class ShopTest {
    private static final int STOCK = 1000;

    interface Service {
        long place(String sku, String request) throws Exception;
    }

    /** One call of the service, with the order's id or an error. */
    record Call(String request, int attempts, Long order, SQLException error) {}

    private final ExecutorService threads;
    private final Chaos chaos;
    private final SimClock clock;
    private final Sql sql;
    private CountingPool pool;

    ShopTest(ExecutorService threads, Chaos chaos, SimClock clock, Sql sql) {
        this.threads = threads;
        this.chaos = chaos;
        this.clock = clock;
        this.sql = sql;
    }

    @BeforeEach
    void openShop(Database db) {
        pool = new CountingPool();
        pool.setJdbcUrl(db.url());
        Flyway.configure().dataSource(pool).load().migrate();
        sql.execute("INSERT INTO stock VALUES ('tea', " + STOCK + ")");
    }

    @AfterEach
    void closeShop() {
        pool.close();
    }

    @BiplaneTest
    void plain_jdbc() throws Exception {
        check(sellUnderFaults(new OrderService(pool)::place));
    }

    @BiplaneTest
    void hibernate() throws Exception {
        try (var service = new HibernateOrderService(pool)) {
            check(sellUnderFaults(service::place));
        }
    }

    @BiplaneTest
    @ExpectedToFail(value = "a COMMIT that fails with 40001 is not retried", saying = "attempts before 40001")
    void commit_outside_the_retry_loop() throws Exception {
        check(sellUnderFaults(new FaultyServices(pool)::commitOutsideTheRetryLoop));
    }

    @BiplaneTest
    @ExpectedToFail(value = "a retry after an ambiguous commit orders twice", saying = "orders of request")
    void blind_retry() throws Exception {
        check(sellUnderFaults(new FaultyServices(pool)::blindRetry));
    }

    @BiplaneTest
    @ExpectedToFail(value = "READ COMMITTED loses an update", saying = "stock plus orders")
    void read_modify_write() throws Exception {
        check(sellUnderFaults(new FaultyServices(pool)::readModifyWrite));
    }

    /** Eight threads place five orders each. The seed chooses what each fault hits, and when. */
    private List<Call> sellUnderFaults(Service service) throws Exception {
        chaos.loseCommitReply(20);
        chaos.failCommit(20);
        chaos.dropConnection(80);
        List<Future<List<Call>>> customers = new ArrayList<>();
        for (char c = 'a'; c <= 'h'; c++) {
            String customer = String.valueOf(c);
            customers.add(threads.submit(() -> placeOrders(service, customer)));
        }
        clock.run(ThreadLocalRandom.current().nextInt(1, 1000) + "ms");
        Fault outage = chaos.oneOf(
                () -> chaos.kill("any_node"),
                () -> chaos.kill("leaseholder(main.stock)"),
                () -> chaos.drainUnderIdleConnection());
        List<Call> calls = new ArrayList<>();
        for (var customer : customers) calls.addAll(customer.get());
        outage.heal();
        clock.await(outage::isOver).within("60s");
        return calls;
    }

    private List<Call> placeOrders(Service service, String customer) throws Exception {
        List<Call> calls = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(600));
            String request = customer + i;
            int before = pool.borrowed();
            try {
                long order = service.place("tea", request);
                calls.add(new Call(request, pool.borrowed() - before, order, null));
            } catch (SQLException e) {
                calls.add(new Call(request, pool.borrowed() - before, null, e));
            }
        }
        return calls;
    }

    private void check(List<Call> calls) {
        long total = number("SELECT qty FROM stock") + number("SELECT count(*) FROM orders");
        assertEquals(STOCK, total, "stock plus orders");
        assertTrue(calls.stream().anyMatch(call -> call.error() == null), "some call returns");
        // An order with two payments has two rows.
        var rows = sql.query("SELECT o.req, o.id, p.id FROM orders o LEFT JOIN payments p ON p.order_id = o.id ORDER BY o.id");
        assertTrue(rows.stream().allMatch(row -> row.get(2) != null), "every order has a payment");
        for (Call call : calls) {
            // A retry may add a suffix to the request id.
            var orders = rows.stream()
                    .filter(row -> ((String) row.get(0)).startsWith(call.request()))
                    .map(row -> row.get(1))
                    .toList();
            String what = "orders of request " + call.request();
            if (call.error() == null) {
                assertEquals(List.of(call.order()), orders, what);
            } else if ("40001".equals(call.error().getSQLState())) {
                assertEquals(6, call.attempts(), "attempts before 40001 ended request " + call.request());
                assertEquals(List.of(), orders, what);
            } else {
                assertTrue(String.valueOf(call.error().getSQLState()).matches("08...|57P01|40003"), call.toString());
                assertTrue(orders.size() <= 1, what + ": " + orders);
            }
        }
    }

    private long number(String query) {
        return (Long) sql.query(query).get(0).get(0);
    }
}
