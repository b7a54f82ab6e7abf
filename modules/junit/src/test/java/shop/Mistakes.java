package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.SimClock;

import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.random.RandomGenerator;

import javax.sql.DataSource;

/** Tests of applications that fail. */
public class Mistakes {
    private static Connection kept;
    private static int runs;

    @BiplaneTest(seeds = 2)
    @Nodes(1)
    void keeps_a_connection(DataSource db) throws Exception {
        Connection earlier = kept;
        kept = db.getConnection();
        if (earlier != null) {
            earlier.createStatement().execute("SELECT 1");
        }
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void leaves_a_thread(DataSource db, ExecutorService threads, SimClock clock) {
        threads.submit(() -> {
            while (true) {
                Orders.number(db, "SELECT 1");
                Thread.sleep(500);
            }
        });
        clock.run("100ms");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void deadlocks(ExecutorService threads) throws Exception {
        threads.submit(() -> {
                    new CountDownLatch(1).await();
                    return null;
                })
                .get();
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void drops_a_future(DataSource db, ExecutorService threads) {
        assertThatThrownBy(threads.submit(() -> assertThat("retrieved").isEmpty())::get);
        threads.submit(() -> assertThat("dropped").hasSize((int) Orders.number(db, "SELECT 1")));
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void drops_an_asynchronous_task(ExecutorService threads) {
        CompletableFuture.runAsync(() -> assertThat("dropped").isEmpty(), threads);
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void depends_on_static_state(DataSource db) throws Exception {
        assertThat(Orders.number(db, "SELECT " + ++runs)).isZero();
    }

    @BiplaneTest(seeds = 1)
    void uses_what_is_not_covered(DataSource db) throws Exception {
        Thread.sleep(1);
        assertThat(RandomGenerator.getDefault()).isNotNull();
    }

    @BiplaneTest(seeds = 1)
    void needs_one_of_two_faults(Database db, ExecutorService threads, Chaos chaos)
            throws Exception {
        try (Connection connection = db.node("n2").dataSource().getConnection()) {
            threads.submit(() -> {
                        chaos.inject("pause: n3, for: 100ms");
                        chaos.kill("n2");
                    })
                    .get();
            connection.createStatement().execute("SELECT 1");
        }
    }
}
