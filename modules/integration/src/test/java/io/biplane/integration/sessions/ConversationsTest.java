package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Conversations in the PostgreSQL protocol with a node's port, byte by byte: the files of
 * {@code golden/wire}, and those of {@code golden/clients}, which real clients have held (see
 * {@link ClientRecorder}), each with a virtual cluster of its own. Prose begins with {@code #}. A
 * block is messages of {@link MessageLine}, sent at once, a rule {@code ----}, and what the server
 * says to that; a blank line ends it. A line {@code @b} before the messages has them sent by
 * another connection. {@code -Dgolden.rewrite=true} writes the answers anew, and the test still
 * fails.
 */
class ConversationsTest {
    private static final Path FOLDER = Path.of("../integration/src/test/resources/golden");
    private static final String CLIENTS = "clients";
    /** Differs with what ran before. */
    private static final String INSTANT = "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d(\\.\\d+)?";
    /** An answer is over when the server is ready, has closed, or says nothing for a second. */
    private static final int QUIET_ROUNDS = 50;

    private static final double ROUND_SECONDS = 0.02;
    private static final String RULE = "----";
    private static TestCluster test;
    private static PortClient outside;

    @BeforeAll
    static void start() throws IOException {
        ClusterConfig config = TestCluster.standard(TestCluster.V25_2);
        for (String file : files(CLIENTS)) {
            String name = file.substring(file.indexOf('/') + 1, file.indexOf('.'));
            config = config.with(VirtualClusterConfig.of(name, 1));
        }
        test = TestCluster.up(config);
        outside = PortClient.create(test.sim, "outside");
    }

    @AfterAll
    static void stop() {
        test.close();
    }

    static List<String> files() throws IOException {
        List<String> files = new ArrayList<>(files("wire"));
        files.addAll(files(CLIENTS));
        return files;
    }

    private static List<String> files(String folder) throws IOException {
        String only = System.getProperty("golden.only", "");
        try (Stream<Path> files = Files.list(FOLDER.resolve(folder))) {
            return files.map(file -> folder + "/" + file.getFileName())
                    .filter(name -> name.contains(only))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void the_server_says_what_it_said(String file) throws IOException {
        String expected = Files.readString(FOLDER.resolve(file), StandardCharsets.UTF_8);
        boolean isClient = file.startsWith(CLIENTS);
        String played = play(
                expected.lines().toList(),
                answer -> isClient ? answer.replaceAll(INSTANT, "(an instant)") : answer);
        if (!played.equals(expected) && Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(FOLDER.resolve(file), played, StandardCharsets.UTF_8);
        }
        assertThat(played).as("%s; -Dgolden.rewrite=true rewrites it", file).isEqualTo(expected);
    }

    /** @param shown an answer as the file has it */
    private static String play(List<String> lines, UnaryOperator<String> shown) {
        TreeMap<String, PortClient.Connection> connections = new TreeMap<>();
        List<String> played = new ArrayList<>();
        List<String> messages = new ArrayList<>();
        String speaker = "@a";
        boolean isAnswer = false;
        for (String line : lines) {
            if (isAnswer && !line.isBlank()) {
                continue;
            }
            played.add(line);
            isAnswer = line.equals(RULE);
            if (line.startsWith("@")) {
                speaker = line;
            } else if (isAnswer) {
                say(connections.computeIfAbsent(speaker, name -> outside.connect("n1")), messages)
                        .forEach(answer -> played.add(shown.apply(answer)));
                messages.clear();
                speaker = "@a";
            } else if (!line.isBlank() && !line.startsWith("#")) {
                messages.add(line);
            }
        }
        connections.values().forEach(PortClient.Connection::hangUp);
        return String.join("\n", played) + "\n";
    }

    private static List<String> say(PortClient.Connection connection, List<String> messages) {
        int before = connection.heard.size();
        connection.send(PostgresMessages.all(
                messages.stream().map(MessageLine::bytes).toArray(byte[][]::new)));
        long ready = messages.stream().filter(MessageLine::isAnsweredByReady).count();
        int quietRounds = 0;
        while (!connection.isEnded
                && quietRounds < QUIET_ROUNDS
                && (ready == 0 || readyCount(connection, before) < ready)) {
            int size = connection.heard.size();
            test.runFor(ROUND_SECONDS);
            quietRounds = size == connection.heard.size() ? quietRounds + 1 : 0;
        }
        List<String> heard = heard(connection, before);
        if (connection.isEnded) {
            heard.add("closed");
        }
        return heard;
    }

    private static long readyCount(PortClient.Connection connection, int from) {
        return heard(connection, from).stream()
                .filter(line ->
                        line.startsWith("ReadyForQuery") || line.startsWith("CopyInResponse"))
                .count();
    }

    private static List<String> heard(PortClient.Connection connection, int from) {
        byte[] all = connection.heard.toByteArray();
        return PostgresMessages.lines(Arrays.copyOfRange(all, from, all.length));
    }
}
