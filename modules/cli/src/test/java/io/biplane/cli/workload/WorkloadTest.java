package io.biplane.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

@Timeout(300)
class WorkloadTest {
    @TempDir
    Path folder;

    /** The tables of pgbench are small here: how many rows there are matters to nobody else. */
    @Test
    void when_aDemoServes_then_theTablesAreMadeAndFilledByPassword() throws Exception {
        Path url = folder.resolve("url");
        try (PipedOutputStream keyboard = new PipedOutputStream()) {
            CountDownLatch asked = new CountDownLatch(1);
            Session session = new Session().withInput(new PipedInputStream(keyboard) {
                @Override
                public synchronized int read(byte[] bytes, int from, int length)
                        throws IOException {
                    asked.countDown();
                    return super.read(bytes, from, length);
                }
            });
            // Not the default ports, for which the demos of other tests may reach at the same time.
            FutureTask<Integer> demo = new FutureTask<>(() -> session.run(
                    "demo",
                    "--nodes",
                    "1",
                    "--sql-port",
                    "27257",
                    "--http-port",
                    "27280",
                    "--listening-url-file",
                    url.toString()));
            new Thread(demo).start();
            assertThat(asked.await(120, TimeUnit.SECONDS)).isTrue();
            String server = Files.readString(url).strip();
            List<String> progress = new ArrayList<>();
            PgbenchTables tables = new PgbenchTables(2, 300);
            try (Connection connection = PostgresUrl.parse(server).connect()) {
                tables.create(connection, progress::add);
                tables.drop(connection);
                tables.create(connection, progress::add);
            }
            assertThat(progress).hasSize(6).contains("imported pgbench_accounts (600 rows)");

            Session again = new Session();
            assertThat(again.run("workload", "init", "pgbench", "--url", server))
                    .isEqualTo(2);
            assertThat(again.err()).contains("42P07").contains("--drop");
            assertThat(refusal(server.replace("demo:demo@", "demo:wrong@")))
                    .contains("the server refuses: 28P01");
            assertThat(refusal(server.replace("demo:demo@", "demo@"))).contains("password");
            assertThat(refusal(server + "&sslmode=verify-full&sslrootcert="
                            + folder.resolve("no.crt")))
                    .contains("no.crt");

            String withVariable = server + "&sslmode=require&statement_timeout=90%20s";
            try (Connection connection = PostgresUrl.parse(withVariable).connect();
                    Statement statement = connection.createStatement();
                    ResultSet shown = statement.executeQuery("SHOW statement_timeout")) {
                assertThat(shown.next()).isTrue();
                assertThat(shown.getString(1)).startsWith("90");
            }

            keyboard.write(("SELECT count(*), min(aid), max(aid), sum(bid) FROM pgbench_accounts\n"
                            + "SELECT count(*), max(tid), sum(bid) FROM pgbench_tellers\n\\q\n")
                    .getBytes(StandardCharsets.UTF_8));
            keyboard.flush();
            assertThat(demo.get()).isZero();
            assertThat(session.out())
                    .containsPattern("600 +1 +600 +900")
                    .containsPattern("20 +20 +30");
        }
    }

    private static String refusal(String url) {
        Session session = new Session();
        assertThat(session.run("workload", "init", "pgbench", "--url", url)).isEqualTo(2);
        return session.err();
    }

    @Test
    void when_thereIsNoServer_then_itSaysHowToStartOne() {
        Session session = new Session();
        assertThat(session.run("workload", "init", "pgbench", "--url", "postgresql://127.0.0.1:1"))
                .isEqualTo(2);
        assertThat(session.err()).contains("no server at 127.0.0.1:1").contains("biplane demo");
        assertThat(session.run("workload", "init", "pgbench", "--url", "127.0.0.1"))
                .isEqualTo(2);
        assertThat(session.err()).contains("'127.0.0.1' is no URL such as postgresql://");
        assertThat(session.run("workload", "init", "pgbench", "--scale", "0")).isEqualTo(2);
        assertThat(session.err()).contains("--scale 0 is not between");
    }
}
