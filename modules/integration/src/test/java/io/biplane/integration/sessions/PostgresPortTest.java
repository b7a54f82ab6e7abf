package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.node.drain.DrainOptions;
import io.biplane.sqlserver.port.PortProtocol;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** TCP connections to nodes: how they are cut, held back, cancelled, and how they end. */
class PostgresPortTest {
    private static final String MAIN = "-ccluster=main";

    private static TestCluster up() {
        return TestCluster.up(TestCluster.standard(TestCluster.V25_2));
    }

    private static List<String> heard(PortClient.Connection connection, int from) {
        byte[] all = connection.heard.toByteArray();
        return PostgresMessages.lines(Arrays.copyOfRange(all, from, all.length));
    }

    private static List<String> say(
            TestCluster test, PortClient.Connection connection, byte[] message) {
        int before = connection.heard.size();
        connection.send(message);
        test.runUntil(
                () -> connection.isEnded
                        || heard(connection, before).stream()
                                .anyMatch(line -> line.startsWith("ReadyForQuery")),
                60);
        return heard(connection, before);
    }

    private static PortClient.Connection connect(
            TestCluster test, PortClient outside, String node) {
        PortClient.Connection connection = outside.connect(node);
        say(test, connection, PostgresMessages.startup("user", "root", "options", MAIN));
        return connection;
    }

    private static byte[] conversation() {
        return PostgresMessages.all(
                PostgresMessages.startup("user", "root", "options", MAIN),
                MessageLine.bytes("Query SELECT 1; SELECT 'ü'"),
                MessageLine.bytes("Parse - - SELECT $1::INT8 + 1"),
                MessageLine.bytes("Bind - - 41"),
                MessageLine.bytes("Describe P -"),
                MessageLine.bytes("Execute - 0"),
                MessageLine.bytes("Sync"),
                MessageLine.bytes("Terminate"));
    }

    /** Fails if an Execute is begun, or a message read, before what it takes is there. */
    @Test
    void bytes_mean_the_same_wherever_they_are_cut() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            PortClient.Connection whole = outside.connect("n1");
            whole.send(conversation());
            PortClient.Connection cut = outside.connect("n1");
            for (byte next : conversation()) {
                cut.send(new byte[] {next});
                test.runFor(0.002);
            }
            test.runUntil(() -> whole.isEnded && cut.isEnded, 30);
            assertThat(heard(whole, 0)).contains("DataRow '42'");
            assertThat(heard(cut, 0)).isEqualTo(heard(whole, 0));
        }
    }

    @Test
    void a_client_that_does_not_read_holds_up_nobody_else() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            PortClient.Connection slow = connect(test, outside, "n1");
            slow.isReading = false;
            int before = slow.heard.size();
            slow.send(PostgresMessages.query(
                    "SELECT repeat('x', 1000) FROM generate_series(1, 500)"));
            test.runFor(5);
            assertThat(slow.heard.size() - before).isEqualTo(PortProtocol.WINDOW_BYTES);
            PortClient.Connection other = connect(test, outside, "n1");
            assertThat(say(test, other, PostgresMessages.query("SELECT 1")))
                    .contains("DataRow '1'");
            slow.isReading = true;
            slow.read(PortProtocol.WINDOW_BYTES);
            test.runUntil(() -> heard(slow, before).contains("ReadyForQuery I"), 30);
            assertThat(heard(slow, before)).contains("CommandComplete SELECT 500");
        }
    }

    /** A load balancer may take the request to any node. */
    @Test
    void a_statement_is_cancelled_by_its_key_through_another_node() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            test.sql("main", "CREATE TABLE waits (id INT PRIMARY KEY)");
            RangeDescriptor range = test.cluster.tableRanges("main", 104).get(0);
            NodeId holder = test.cluster.leaseholder(range.id()).orElseThrow();
            String far = test.cluster.nameOf(holder);
            List<String> others = List.of("n1", "n2", "n3").stream()
                    .filter(node -> !node.equals(far))
                    .toList();
            PortClient.Connection waiting = connect(test, outside, others.get(0));
            say(test, waiting, PostgresMessages.query("SELECT * FROM waits"));
            int before = waiting.heard.size();
            test.sim.network().partition(List.of(others.get(0)), List.of(far));
            waiting.send(PostgresMessages.query("SELECT * FROM waits"));
            test.runFor(1);
            assertThat(heard(waiting, before)).isEmpty();
            ByteBuffer key = key(waiting);
            outside.connect(others.get(1)).send(cancel(key.getInt(), key.getInt() + 1));
            test.runFor(1);
            assertThat(heard(waiting, before)).as("wrong key").isEmpty();
            key.rewind();
            PortClient.Connection canceller = outside.connect(others.get(1));
            canceller.send(cancel(key.getInt(), key.getInt()));
            test.runUntil(() -> !heard(waiting, before).isEmpty(), 2);
            assertThat(heard(waiting, before).get(0)).contains("C=57014");
            assertThat(canceller.isEnded).isTrue();
            assertThat(canceller.heard.size()).isZero();
        }
    }

    @Test
    void a_copy_is_cancelled_while_it_waits_for_rows() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            test.sql("main", "CREATE TABLE copies (id INT PRIMARY KEY)");
            PortClient.Connection copying = connect(test, outside, "n1");
            copying.send(PostgresMessages.query("COPY copies FROM STDIN"));
            copying.send(PostgresMessages.content().raw(new byte[] {'1', '\n'}).as('d'));
            test.runFor(1);
            int before = copying.heard.size();
            ByteBuffer key = key(copying);
            outside.connect("n1").send(cancel(key.getInt(), key.getInt()));
            test.runFor(1);
            copying.send(PostgresMessages.content().as('c'));
            test.runFor(1);

            assertThat(heard(copying, before).get(0)).contains("C=57014");
            assertThat(heard(copying, before)).hasSize(2).endsWith("ReadyForQuery I");
            assertThat(test.sql("main", "SELECT * FROM copies").rows()).isEmpty();
        }
    }

    private static byte[] cancel(int processId, int secret) {
        return PostgresMessages.content()
                .i32(16)
                .i32(1234 << 16 | 5678)
                .i32(processId)
                .i32(secret)
                .toBytes();
    }

    /** What BackendKeyData said, which the last ReadyForQuery of the start-up follows. */
    private static ByteBuffer key(PortClient.Connection connection) {
        byte[] heard = connection.heard.toByteArray();
        int at = 0;
        while (heard[at] != 'K' || ByteBuffer.wrap(heard).getInt(at + 1) != 12) {
            at++;
        }
        return ByteBuffer.wrap(Arrays.copyOfRange(heard, at + 5, at + 13));
    }

    /** Source: docs/reference/operations.md §2. */
    @Test
    void a_drain_says_goodbye() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            PortClient.Connection idle = connect(test, outside, "n2");
            PortClient.Connection busy = connect(test, outside, "n2");
            say(test, busy, PostgresMessages.query("BEGIN"));
            int before = busy.heard.size();
            test.cluster.node("n2").drain(DrainOptions.DEFAULT, outcome -> {});
            test.runUntil(() -> idle.isEnded, 30);
            assertThat(heard(idle, 0).get(heard(idle, 0).size() - 1))
                    .startsWith("ErrorResponse S=FATAL C=57P01");
            assertThat(busy.isEnded).isFalse();
            busy.send(PostgresMessages.query("COMMIT"));
            test.runUntil(() -> busy.isEnded, 30);
            assertThat(heard(busy, before)).contains("CommandComplete COMMIT", "ReadyForQuery I");
        }
    }

    /** The last statement of a message is acknowledged at its end. Seen to fail. */
    @Test
    void a_drain_lets_a_commit_within_a_message_be_acknowledged() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            PortClient.Connection idle = connect(test, outside, "n2");
            PortClient.Connection busy = connect(test, outside, "n2");
            say(test, busy, PostgresMessages.query("BEGIN"));
            test.cluster.node("n2").drain(DrainOptions.DEFAULT, outcome -> {});
            test.runUntil(() -> idle.isEnded, 30);
            int before = busy.heard.size();
            busy.send(PostgresMessages.query("CREATE TABLE late (k INT8 PRIMARY KEY); COMMIT"));
            test.runUntil(() -> busy.isEnded, 30);
            assertThat(heard(busy, before)).contains("CommandComplete COMMIT", "ReadyForQuery I");
        }
    }

    /** Seen to fail: the rows ended with the first window. */
    @Test
    void a_drain_lets_a_long_result_be_sent() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            String rows = "SELECT repeat('x', 1000) FROM generate_series(1, 500)";
            PortClient.Connection idle = connect(test, outside, "n2");
            PortClient.Connection simple = connect(test, outside, "n2");
            PortClient.Connection extended = connect(test, outside, "n2");
            List<PortClient.Connection> slow = List.of(simple, extended);
            slow.forEach(connection -> connection.isReading = false);
            simple.send(PostgresMessages.query(rows));
            extended.send(PostgresMessages.all(
                    MessageLine.bytes("Parse - - " + rows),
                    MessageLine.bytes("Bind - -"),
                    MessageLine.bytes("Execute - 0"),
                    MessageLine.bytes("Sync")));
            test.runFor(1);

            test.cluster.node("n2").drain(DrainOptions.DEFAULT, outcome -> {});
            test.runUntil(() -> idle.isEnded, 30);
            test.runFor(0.1);

            for (PortClient.Connection connection : slow) {
                connection.isReading = true;
                connection.read(PortProtocol.WINDOW_BYTES);
                test.runUntil(() -> connection.isEnded, 30);
                List<String> heard = heard(connection, 0);
                assertThat(heard.subList(heard.size() - 3, heard.size() - 1))
                        .containsExactly("CommandComplete SELECT 500", "ReadyForQuery I");
                assertThat(heard.get(heard.size() - 1)).contains("S=FATAL C=57P01");
            }
        }
    }

    /** What follows the rows needs the session, which is gone. */
    @Test
    void a_session_that_ends_under_a_long_result_says_why() {
        try (TestCluster test = up()) {
            PortClient.Connection slow =
                    connect(test, PortClient.create(test.sim, "outside"), "n2");
            say(
                    test,
                    slow,
                    PostgresMessages.query("SET idle_in_transaction_session_timeout = '1s'"));
            slow.isReading = false;
            slow.send(PostgresMessages.query(
                    "BEGIN; SELECT repeat('x', 1000) FROM generate_series(1, 1100); COMMIT"));
            test.runFor(61); // beyond the limit of a login

            slow.isReading = true;
            slow.read(PortProtocol.WINDOW_BYTES);
            test.runUntil(() -> slow.isEnded, 30);

            List<String> heard = heard(slow, 0);
            assertThat(heard.get(heard.size() - 1)).contains("S=FATAL C=25P03");
            assertThat(heard).doesNotContain("CommandComplete COMMIT");
        }
    }

    /** Seen to fail: the session ended between two parts. */
    @Test
    void a_drain_lets_a_copy_end_that_commits_in_parts() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            test.sql("main", "CREATE TABLE copies (id INT PRIMARY KEY)");
            PortClient.Connection idle = connect(test, outside, "n2");
            PortClient.Connection copying = connect(test, outside, "n2");
            say(test, copying, PostgresMessages.query("SET copy_from_atomic_enabled = off"));
            copying.send(PostgresMessages.query("COPY copies FROM STDIN"));
            copying.send(PostgresMessages.content().raw(new byte[] {'1', '\n'}).as('d'));
            test.runFor(1);
            int before = copying.heard.size();

            test.cluster.node("n2").drain(DrainOptions.DEFAULT, outcome -> {});
            test.runUntil(() -> idle.isEnded, 30);
            test.runFor(0.1);
            copying.send(PostgresMessages.content().as('c'));
            test.runUntil(() -> copying.isEnded, 5);

            assertThat(heard(copying, before))
                    .startsWith("CommandComplete COPY 1", "ReadyForQuery I");
        }
    }

    /** Seen to fail: 57014, and the user was there. */
    @Test
    void a_change_of_users_that_runs_out_of_time_may_take_effect() {
        try (TestCluster test = up()) {
            PortClient.Connection client =
                    connect(test, PortClient.create(test.sim, "outside"), "n2");
            say(test, client, PostgresMessages.query("SET statement_timeout = '1ms'"));
            assertThat(say(test, client, PostgresMessages.query("CREATE USER late")))
                    .anyMatch(line -> line.contains("C=40003"));
            say(test, client, PostgresMessages.query("RESET statement_timeout"));
            test.runFor(1);
            assertThat(say(test, client, PostgresMessages.query("SHOW USERS")))
                    .anyMatch(line -> line.contains("'late'"));
        }
    }

    @Test
    void who_never_logs_in_has_to_go() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            PortClient.Connection silent = outside.connect("n1");
            PortClient.Connection known = connect(test, outside, "n1");
            test.runFor(59);
            assertThat(silent.isEnded).isFalse();
            test.runUntil(() -> silent.isEnded, 3);
            assertThat(heard(silent, 0)).singleElement().asString().contains("C=57014");
            assertThat(say(test, known, PostgresMessages.query("SELECT 1")))
                    .contains("DataRow '1'");
        }
    }

    /** A thousand clients a second, of whom many stay and some in transactions. */
    @Test
    void a_storm_of_clients_is_let_in() {
        try (TestCluster test = up()) {
            PortClient outside = PortClient.create(test.sim, "outside");
            List<PortClient.Connection> clients = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                PortClient.Connection client = outside.connect("n" + (1 + i % 3));
                client.send(PostgresMessages.startup("user", "root", "options", MAIN));
                client.send(PostgresMessages.query(i % 10 == 0 ? "BEGIN" : "SELECT " + i));
                clients.add(client);
                test.runFor(0.001);
            }
            test.runUntil(
                    () -> clients.stream()
                            .allMatch(client -> heard(client, 0).stream()
                                            .filter(line -> line.startsWith("ReadyForQuery"))
                                            .count()
                                    == 2),
                    10);
            for (int i = 0; i < clients.size(); i++) {
                assertThat(heard(clients.get(i), 0))
                        .contains(i % 10 == 0 ? "ReadyForQuery T" : "DataRow '" + i + "'");
            }
        }
    }
}
