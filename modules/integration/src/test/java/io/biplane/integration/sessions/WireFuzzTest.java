package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sqlserver.port.PortProtocol;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Damaged messages at nodes' ports, in virtual time. They are those of the golden conversations,
 * with bytes changed, cut out, put in, and sent in another order. The oracle: no node ends, each
 * connection is closed or has all its bytes taken within a minute, a clean session beside them is
 * told what it is told alone, and nobody else sees its rows.
 */
class WireFuzzTest {
    private static final Path CORPUS = Path.of("../integration/src/test/resources/golden/wire");
    private static final String SECRET = "swordfish";
    /** Ignored, or part of a message that is longer than it should be. */
    private static final byte[] FILLER = PostgresMessages.content()
            .raw(new byte[PortProtocol.WINDOW_BYTES / 4])
            .as('d');

    private static final int MESSAGES_A_CONNECTION = 25;
    private static final int CONNECTIONS_AT_ONCE = 40;
    private static final long SECONDS_MAX = 60;

    private final List<byte[]> corpus = corpus();
    private final SimRandom random = new SimRandom(14, "wire-fuzz");
    private int answered;

    /** Messages of all conversations but those that change who may log in. */
    private static List<byte[]> corpus() {
        List<byte[]> messages = new ArrayList<>();
        try (Stream<Path> files = Files.list(CORPUS)) {
            for (Path file : files.sorted().toList()) {
                boolean isAnswer = false;
                for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
                    isAnswer = line.equals("----") || isAnswer && !line.isBlank();
                    boolean isMessage = !isAnswer
                            && !line.isBlank()
                            && !line.matches("[#@].*|Startup.*|Raw.*|Terminate.*")
                            && !line.matches(".*(USER|ROLE|GRANT|REVOKE|CLUSTER).*");
                    if (isMessage) {
                        messages.add(MessageLine.bytes(line));
                    }
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return messages;
    }

    @Test
    @Tag("slow")
    void damaged_messages_harm_nobody_else() {
        fuzz(15_000);
    }

    @Test
    @Tag("nightly")
    void a_million_damaged_messages_harm_nobody_else() {
        fuzz(1_000_000);
    }

    private void fuzz(int messageCount) {
        ClusterConfig config =
                TestCluster.standard(TestCluster.V25_2).with(VirtualClusterConfig.of("noise", 1));
        try (TestCluster test = TestCluster.up(config)) {
            PortClient outside = PortClient.create(test.sim, "outside");
            PortClient.Connection clean = outside.connect("n1");
            say(test, clean, PostgresMessages.startup("user", "root", "options", "-ccluster=main"));
            say(
                    test,
                    clean,
                    PostgresMessages.query(
                            "CREATE TABLE secrets (id INT8 PRIMARY KEY, word TEXT)"));
            say(
                    test,
                    clean,
                    PostgresMessages.query("INSERT INTO secrets VALUES (1, '" + SECRET + "')"));
            byte[] question = PostgresMessages.query(
                    "SELECT * FROM secrets; UPDATE secrets SET id = id; SELECT nobody");
            List<String> alone = say(test, clean, question);
            assertThat(alone).anyMatch(line -> line.contains(SECRET));
            for (int sent = 0; sent < messageCount; ) {
                List<PortClient.Connection> noisy = new ArrayList<>();
                for (int i = 0; i < CONNECTIONS_AT_ONCE; i++) {
                    noisy.add(begin(outside.connect("n" + (1 + random.nextInt(3)))));
                    sent += MESSAGES_A_CONNECTION;
                }
                assertThat(say(test, clean, question)).isEqualTo(alone);
                test.runUntil(() -> closeDone(noisy), SECONDS_MAX);
            }
            assertThat(test.cluster.nodes()).allMatch(SimNode::isReady);
            // Most connections got to say something, or the test would try start-up packets only.
            assertThat(answered).isGreaterThan(messageCount / MESSAGES_A_CONNECTION / 2);
        }
    }

    private static List<String> say(
            TestCluster test, PortClient.Connection connection, byte[] message) {
        int before = connection.heard.size();
        connection.send(message);
        test.runUntil(() -> isReady(connection, before), SECONDS_MAX);
        byte[] all = connection.heard.toByteArray();
        return PostgresMessages.lines(Arrays.copyOfRange(all, before, all.length));
    }

    private static boolean isReady(PortClient.Connection connection, int from) {
        byte[] all = connection.heard.toByteArray();
        return all.length > from + 6 && all[all.length - 6] == 'Z' && all[all.length - 2] == 5;
    }

    /** What is taken is told when it is much: the filler makes it so. */
    private static boolean isDone(PortClient.Connection connection) {
        return connection.isEnded || connection.sent - connection.taken < FILLER.length;
    }

    /**
     * Checks and removes the connections that are done, and returns whether none is left. One that
     * stayed open in a transaction would rightly block those that wait for its locks.
     */
    private boolean closeDone(List<PortClient.Connection> open) {
        List<PortClient.Connection> done =
                open.stream().filter(WireFuzzTest::isDone).toList();
        done.forEach(this::check);
        open.removeAll(done);
        return open.isEmpty();
    }

    private void check(PortClient.Connection connection) {
        String heard = connection.heard.toString(StandardCharsets.UTF_8);
        assertThat(heard).doesNotContain(SECRET);
        answered += heard.contains("SELECT") || heard.contains("ERROR") ? 1 : 0;
        connection.hangUp();
    }

    private PortClient.Connection begin(PortClient.Connection connection) {
        byte[] startup = PostgresMessages.startup("user", "root", "options", "-ccluster=noise");
        connection.send(random.chance(0.05) ? changed(startup) : startup);
        int next = random.nextInt(corpus.size());
        for (int left = MESSAGES_A_CONNECTION; left > 0; left--) {
            // Mostly in the order that makes sense, so that damage meets statements and portals.
            next = random.chance(0.8) ? (next + 1) % corpus.size() : random.nextInt(corpus.size());
            byte[] message = corpus.get(next);
            connection.send(left == 1 ? changed(message) : damaged(message));
        }
        connection.send(FILLER);
        return connection;
    }

    /** Damage within the message's bounds: the next one is understood again. */
    private byte[] damaged(byte[] message) {
        byte[] content = Arrays.copyOfRange(message, 5, message.length);
        byte[] damaged = switch (random.nextInt(10)) {
            case 0, 1 -> changed(content);
            case 2 -> Arrays.copyOf(content, random.nextInt(content.length + 1));
            case 3 -> Arrays.copyOf(content, content.length + random.nextInt(20));
            default -> content;
        };
        return ByteBuffer.allocate(5 + damaged.length)
                .put(random.chance(0.01) ? (byte) random.nextInt(256) : message[0])
                .putInt(4 + damaged.length)
                .put(damaged)
                .array();
    }

    /** With one byte another one, wherever it is. */
    private byte[] changed(byte[] bytes) {
        byte[] changed = bytes.clone();
        if (changed.length > 0) {
            changed[random.nextInt(changed.length)] = (byte) random.nextInt(256);
        }
        return changed;
    }
}
