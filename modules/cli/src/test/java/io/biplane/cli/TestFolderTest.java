package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.past.TestFolder;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Commands that are given a JUnit test's folder; {@code ReportFolderTest} has what is in it. */
class TestFolderTest {
    private static final String COMMAND = "mvn test -Dtest='shop.OrdersTest#test' -Dbiplane.seed=3";

    private static final String SCENARIO = """
            scenario: a test
            seed: 3
            horizon: 1s
            clusters: { e: { nodes: 1, storage: heap } }
            load: { kv: { workload: kv, clients: 1, rate: 5/s } }
            expect: { always: [linearizable(kv)] }
            """;

    /** A write, and a read of what nobody wrote. */
    private static final String HISTORY = """
            {"process":0,"type":"invoke","f":"write","value":[1,"a"],"time":1,"load":"kv"}
            {"process":0,"type":"ok","f":"write","value":[1,"a"],"time":2,"load":"kv"}
            {"process":0,"type":"invoke","f":"read","value":[1,null],"time":3,"load":"kv"}
            {"process":0,"type":"ok","f":"read","value":[1,"b"],"time":4,"load":"kv"}
            """;

    @TempDir
    private Path folder;

    private final Session session = new Session();

    @BeforeEach
    void layOut() throws IOException {
        session.with("BIPLANE_OUT", folder.resolve("store").toString());
        TestFolder.mark(folder, COMMAND);
        Files.writeString(folder.resolve("scenario.yaml"), SCENARIO);
        Files.writeString(folder.resolve("results.json"), "{}");
        Files.writeString(folder.resolve("history.jsonl"), HISTORY);
    }

    private int run(String command) {
        return session.run(Arrays.stream(command.split(" "))
                .map(word -> word.equals("DIR") ? folder.toString() : word)
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"check DIR", "check DIR DIR", "check DIR --model kv"})
    void when_itIsChecked_then_itsHistoryIsJudged(String command) {
        assertThat(run(command)).as(session.err()).isEqualTo(1);
    }

    @Test
    void when_theTestEndedWithItsFirstVariant_then_thatAloneIsJudged() throws IOException {
        Files.writeString(
                folder.resolve("scenario.yaml"),
                SCENARIO + "compare: { clusters.e.version: ['24.1', '25.2'] }\n");
        Files.move(
                folder.resolve("history.jsonl"),
                Files.createDirectory(folder.resolve("version=24.1")).resolve("history.jsonl"));
        assertThat(run("check DIR")).as(session.err()).isEqualTo(1);
        assertThat(session.out()).contains("24.1", "linearizable(kv)").doesNotContain("25.2");
    }

    @Test
    void when_aCheckIsBroken_then_theEventsThatShowItAreListed() {
        assertThat(run("check DIR")).as(session.err()).isEqualTo(1);
        assertThat(session.out())
                .containsPattern("(?s)history.jsonl:3 .* invoke read .*history.jsonl:4 .* ok read");
    }

    /** The page's two operations, and the one other that it counts. */
    @Test
    void when_theHistoryIsCheckedAsThePageSays_then_theAnswerIsThePages() throws IOException {
        String[] blocks = Files.readString(Path.of("..", "..", "docs", "debugging.md"))
                .split("(?s)```\\nbiplane (?=check history)")[1]
                .split("```\\n");
        Files.writeString(
                folder.resolve("history.jsonl"),
                """
                {"process":3,"type":"invoke","f":"write","value":[KEY,"3-3"],"time":540000000}
                {"process":3,"type":"ok","f":"write","value":[KEY,"3-3"],"time":542868340}
                {"process":4,"type":"invoke","f":"read","value":[KEY],"time":600000000}
                {"process":4,"type":"ok","f":"read","value":[KEY,"3-3"],"time":601000000}
                {"process":6,"type":"invoke","f":"read","value":[KEY],"time":1080000000}
                {"process":6,"type":"ok","f":"read","value":[KEY],"time":1081166771}
                """.replace("KEY", "-6268013896294600435").replace("}", ",\"load\":\"kv\"}"));

        String[] command = blocks[0].strip().split(" ");
        command[1] = folder.resolve(command[1]).toString();
        assertThat(session.run(command)).as(session.err()).isEqualTo(1);
        assertThat(session.out()).contains(blocks[2]);
    }

    @Test
    void when_thereIsNothingToJudge_then_checkSaysWhy() throws IOException {
        Files.delete(folder.resolve("results.json"));
        assertThat(run("check DIR")).isEqualTo(2);
        assertThat(session.err()).contains("crashed and has no results", COMMAND);
        Files.delete(folder.resolve("scenario.yaml"));
        assertThat(run("check DIR")).isEqualTo(2);
        assertThat(session.err()).contains("actors of its own");
    }

    /** Three of them take a folder with a scenario alone for that of a crash, and would run it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "explain DIR",
                "explain DIR --at 1s",
                "replay DIR",
                "shrink DIR",
                "blame DIR",
                "diff DIR DIR",
                "report DIR"
            })
    void when_itsRunIsNeededAgain_then_theTestIsNamed(String command) {
        assertThat(run(command)).as(session.out() + session.err()).isEqualTo(2);
        assertThat(session.err()).contains("is the folder of a JUnit test", COMMAND);
    }
}
