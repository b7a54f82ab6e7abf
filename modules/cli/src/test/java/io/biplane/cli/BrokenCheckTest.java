package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** From a run that has broken a check the commands lead to what shows it. */
class BrokenCheckTest {
    @TempDir
    private Path folder;

    @Test
    void money_that_is_gone_has_its_lines_and_its_picture() throws Exception {
        Path file = Files.writeString(folder.resolve("theft.yaml"), """
                scenario: theft
                clusters: { east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { bank: { workload: bank, clients: 2, rate: 200/s } }
                timeline:
                  - { at: 1s, sql: { virtual_cluster: main, statement: "UPDATE bank SET balance = 5" } }
                warmup: 0s
                horizon: 2s
                expect:
                  always: [no_lost_writes(bank)]
                  overall: { bank.max: < 1us }
                """);
        String run = folder.resolve("store/latest").toString();

        assertThat(out(1, "run", file.toString()))
                .containsPattern("is off by .*history.jsonl:\\d+")
                .contains("  explain biplane explain ");
        assertThat(out(1, "check", run))
                .containsSubsequence("ok transfer", "ok read-final")
                .contains("failed in the run, and not checked here: bank.max");
        assertThat(out(1, "check", run, "--json")).contains("\"broken_beside\":[\"bank.max");
        assertThat(out(0, "explain", run))
                .containsSubsequence(
                        "transfer is answered",
                        "UPDATE bank SET balance = 5\n",
                        " no_lost_writes(bank): account");
    }

    private String out(int code, String... command) {
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(session.run(command)).as(session.err()).isEqualTo(code);
        return session.out();
    }
}
