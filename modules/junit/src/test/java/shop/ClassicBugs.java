package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.App;
import io.biplane.junit.sim.Apps;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Three classic bugs and their fixes, each on two instances under {@code chaos.random()}. The build
 * runs few of their seeds, and all six under {@link Aimed} faults.
 */
@Nodes(1)
public class ClassicBugs {
    private final Apps apps;
    final Chaos chaos;
    private final SimClock clock;
    private final Sql sql;

    private interface Job {
        void run(Statement statement) throws SQLException, InterruptedException;
    }

    /** The same with the one fault that each bug needs, and a harmless one. */
    public static class Aimed extends ClassicBugs {
        Aimed(Apps apps, Chaos chaos, SimClock clock, Sql sql) {
            super(apps, chaos, clock, sql);
        }

        @Override
        void inject(Consumer<App<?>> needed, App<?> victim) {
            chaos.skewClock(victim, 10);
            needed.accept(victim);
        }
    }

    ClassicBugs(Apps apps, Chaos chaos, SimClock clock, Sql sql) {
        this.apps = apps;
        this.chaos = chaos;
        this.clock = clock;
        this.sql = sql;
    }

    private static void poll(Database db, Job job) throws InterruptedException {
        while (true) {
            try (Connection connection = db.dataSource().getConnection();
                    Statement statement = connection.createStatement()) {
                while (true) {
                    job.run(statement);
                    Thread.sleep(500);
                }
            } catch (SQLException failed) {
                Thread.sleep(500);
            }
        }
    }

    void inject(Consumer<App<?>> needed, App<?> victim) {
        chaos.random();
    }

    private void runOnTwoInstances(Consumer<App<?>> needed, Job job) {
        for (String name : List.of("a", "b")) {
            apps.start(
                    name,
                    db -> Executors.newSingleThreadExecutor().submit(() -> {
                        poll(db, job);
                        return null;
                    }));
            clock.run("250ms");
        }
        inject(needed, apps.get("a"));
        clock.run("5s");
        chaos.healAll();
        clock.run("1s");
    }

    /** The first column of the first row, or 0. */
    private static long number(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getLong(1) : 0;
        }
    }

    /** Whoever has the lease appends to a journal, so its tokens must never go back. */
    private void lease(boolean isFenced) {
        sql.execute("CREATE TABLE lease (token INT8, until TIMESTAMPTZ)");
        sql.execute("CREATE TABLE journal (place INT8 PRIMARY KEY, token INT8)");
        sql.execute("INSERT INTO lease VALUES (0, now())");
        runOnTwoInstances(app -> chaos.afterCommit("lease").pause(app, "3s"), statement -> {
            long token = number(
                    statement,
                    "UPDATE lease SET token = token + 1, until = now() + INTERVAL '1s'"
                            + " WHERE until < now() RETURNING token");
            if (token > 0) {
                statement.execute("INSERT INTO journal SELECT (SELECT count(*) FROM journal), "
                        + token + (isFenced ? " FROM lease WHERE token = " + token : ""));
            }
        });
        assertThat(sql.query("SELECT token FROM journal ORDER BY place"))
                .map(row -> (Long) row.getFirst())
                .as("tokens")
                .isNotEmpty()
                .isSorted();
    }

    @BiplaneTest(seeds = 50)
    void lease_without_a_fencing_token() {
        lease(false);
    }

    @BiplaneTest(seeds = 200)
    void lease_with_a_fencing_token() {
        lease(true);
    }

    /** A holder relies on the lock until it unlocks, or a little before the lock expires. */
    private void lock(Supplier<String> now) {
        record Held(long from, AtomicLong until) {}
        List<Held> ledger = new ArrayList<>();
        sql.execute("CREATE TABLE locks (owner UUID, until TIMESTAMPTZ)");
        sql.execute("INSERT INTO locks VALUES (NULL, now())");
        runOnTwoInstances(app -> chaos.jumpClock(app, "10s"), statement -> {
            String owner = "'" + UUID.randomUUID() + "'";
            AtomicLong until = new AtomicLong(System.nanoTime() + 900_000_000L);
            String lock =
                    "UPDATE locks SET owner = %1$s, until = %2$s + INTERVAL '1s' WHERE owner IS NULL OR until < %2$s";
            if (statement.executeUpdate(lock.formatted(owner, now.get())) == 1
                    && System.nanoTime() < until.get()) {
                ledger.add(new Held(System.nanoTime(), until));
                Thread.sleep(600);
                until.accumulateAndGet(System.nanoTime(), Math::min);
                statement.execute("UPDATE locks SET owner = NULL WHERE owner = " + owner);
            }
        });
        assertThat(ledger.stream()
                        .flatMap(held -> Stream.of(held.from(), held.until().get())))
                .as("times at which the lock changed hands")
                .isNotEmpty()
                .isSorted();
    }

    @BiplaneTest(seeds = 50)
    void lock_by_the_clock_of_the_client() {
        lock(() -> "'" + Instant.now().truncatedTo(ChronoUnit.MICROS) + "'::TIMESTAMPTZ");
    }

    @BiplaneTest(seeds = 200)
    void lock_by_the_clock_of_the_database() {
        lock(() -> "now()");
    }

    /** The faulty form sends even if marking fails, so only a death loses a message. */
    private void outbox(boolean marksFirst) {
        Set<Long> delivered = new TreeSet<>();
        sql.execute("CREATE TABLE outbox (id INT8 PRIMARY KEY, sent BOOL)");
        sql.execute("INSERT INTO outbox SELECT generate_series(1, 12), false");
        runOnTwoInstances(app -> chaos.afterCommit("outbox").kill(app), statement -> {
            long id = number(statement, "SELECT min(id) FROM outbox WHERE NOT sent");
            if (id == 0) {
                return;
            }
            if (!marksFirst) {
                delivered.add(id);
            }
            try {
                statement.execute("UPDATE outbox SET sent = true WHERE id = " + id);
            } finally {
                delivered.add(id);
            }
        });
        clock.await(() -> sql.query("SELECT id FROM outbox WHERE NOT sent").isEmpty())
                .within("60s");
        assertThat(delivered).as("delivered").hasSize(12);
    }

    @BiplaneTest(seeds = 50)
    void outbox_that_marks_before_it_sends() {
        outbox(true);
    }

    @BiplaneTest(seeds = 200)
    void outbox_that_sends_before_it_marks() {
        outbox(false);
    }
}
