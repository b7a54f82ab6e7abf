package io.biplane.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.session.StatementResult;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Sessions on the three nodes of a cluster, and a table {@code t} whose rows 1, 2 and 3 have a
 * range each.
 */
final class Contenders implements AutoCloseable {
    static final String WAITING = "waiting";

    final TestCluster test = TestCluster.up(
            ClusterConfig.of(3, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 1)));
    private final List<Session> sessions = new ArrayList<>();

    /**
     * One client. A result is its rows, else its command tag, or the code and message of its error.
     */
    final class Session {
        final TestClient client = test.client("client" + sessions.size());
        private int sent;

        /**
         * Sends a statement, and gives it a fifth of a second. Call the result for its outcome so
         * far.
         */
        Supplier<String> start(String sql) {
            int index = sent++;
            client.send(sql);
            long end = test.sim.nowNanos() + 200_000_000;
            test.runUntil(() -> client.replies.size() > index || test.sim.nowNanos() > end, 1);
            return () -> client.replies.size() > index
                    ? text(client.replies.get(index).result())
                    : WAITING;
        }

        /** The result of a statement, however long it waits. */
        String result(String sql) {
            return await(start(sql));
        }

        /** Runs statements that must succeed, and returns the last result. */
        String run(String... statements) {
            String last = "";
            for (String sql : statements) {
                last = result(sql);
                assertThat(client.replies.get(sent - 1).result().error())
                        .as(sql)
                        .isEmpty();
            }
            return last;
        }
    }

    Contenders() {
        connect("root")
                .run(
                        "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)",
                        "ALTER TABLE t SPLIT AT VALUES (2), (3)");
    }

    /**
     * A new session, on the next node in turn. Users other than root have the password "secret".
     */
    Session connect(String user) {
        Session session = new Session();
        session.client.connect(
                "n" + (1 + sessions.size() % 3), "main", user, user.equals("root") ? "" : "secret");
        sessions.add(session);
        return session;
    }

    /** Closes all sessions, and leaves the rows (1, 10) and (2, 20). */
    void reset() {
        sessions.stream().filter(session -> session.sent >= 0).forEach(session -> {
            session.client.close();
            session.sent = -1;
        });
        test.rows("main", "DELETE FROM t WHERE true");
        test.rows("main", "INSERT INTO t VALUES (1, 10), (2, 20)");
    }

    String await(Supplier<String> outcome) {
        test.runUntil(() -> !outcome.get().equals(WAITING), 30);
        return outcome.get();
    }

    private static String text(StatementResult result) {
        return result.error()
                .map(error -> error.code() + " " + error.message())
                .orElseGet(() -> result.columns().isEmpty()
                        ? result.commandTag()
                        : result.rows().toString());
    }

    @Override
    public void close() {
        test.close();
    }
}
