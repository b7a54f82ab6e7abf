package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A secret of a step is in no output but the run folder's copy of the scenario. */
class SecretsInOutputsTest {
    private final Session session = new Session();

    @TempDir
    Path folder;

    private String scenario(String steps) throws Exception {
        return Files.writeString(folder.resolve("s.yaml"), """
                        scenario: secrets in steps
                        clusters:
                          east: { nodes: 1, storage: heap }
                        load:
                          kv: { workload: kv, clients: 1, rate: 5/s }
                        horizon: 4s
                        timeline:
                        """ + steps).toString();
    }

    @Test
    void when_stepsHaveSecrets_then_onlyTheCopyOfTheScenarioHasThem() throws Exception {
        String file = scenario("""
                  - { at: 1s, sql: { virtual_cluster: main, statement: "CREATE USER u PASSWORD 'hush'" } }
                  - { at: 1.1s, sql: { statement: "CRATE USER u PASSWRD 'hush'", expect_error: "42601" } }
                  - { at: 1.2s, sql: { statement: "ALTER USER u 'hush'", expect_error: "42P01" } }
                  - { at: 1.3s, sql: { statement: "BACKUP INTO 's3://b' WITH encryption_passphrase='hush'", expect_error: "0A000" } }
                  - { at: 1.4s, set_setting: { setting: enterprise.license, value: hush } }
                  - { at: 2s, kill: n1 }
                  - { at: 3s, sql: { statement: "ALTER USER u PASSWORD 'hush'" } }
                """);
        Path store = folder.resolve("store");

        assertThat(session.run("run", file, "-o", store.toString()))
                .as(session.err())
                .isEqualTo(1);

        assertThat(session.out() + session.err())
                .contains("CREATE USER u PASSWORD '*****'")
                .doesNotContain("hush");
        try (Stream<Path> files = Files.walk(store)) {
            assertThat(files.filter(Files::isRegularFile).toList())
                    .filteredOn(SecretsInOutputsTest::hasSecret)
                    .map(path -> path.getFileName().toString())
                    .containsExactly("scenario.yaml");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE USER u PASSWORD\n  'hush' VALID UNTL 'x'",
                "CREATE USER u PASSWORD\n  \"hush\"",
                "CREATE USER u PASSWORD hush-hush",
                "CREATE USER u PASSWORD $$hush$$",
                "CREATE USER u PASWORD 'hush'",
                "CREATE USER u PASSWORD 'hush;\nCREATE USER v PASSWORD 'hush';",
                "\\set password 'hush'"
            })
    void when_aSqlFileHasAMistake_then_theMessageQuotesItsLineWithoutTheSecret(String sql)
            throws Exception {
        Files.writeString(folder.resolve("users.sql"), sql);

        assertThat(session.run("lint", scenario("  - { at: 1s, kill: n1 }\nsetup: users.sql\n")))
                .isEqualTo(4);

        assertThat(session.err()).contains("users.sql:").doesNotContain("hush");
    }

    private static boolean hasSecret(Path file) {
        return contentOf(file.toFile(), ISO_8859_1).contains("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at: 1s, sql: { statement: \"CRATE USER u PASSWRD 'hush'\" } }",
                "{ at: 1s, sql: { statement: \"CREATE USER u 'hush'\" } }",
                "{ sql: { statement: \"CREATE USER u PASSWORD 'hush-hush'\" }, at: soon }",
                "{ at: 1s, sql: { statment: \"CREATE USER u PASSWORD 'hush'\" } }",
                "{ at: 1s, sql: { statement: \"CREATE USER u PASSWORD 'hush'\" at } }"
            })
    void when_aStepHasAMistake_then_theMessageQuotesItsLineWithoutTheSecret(String step)
            throws Exception {
        assertThat(session.run("lint", scenario("  - " + step + "\n"))).isEqualTo(4);

        assertThat(session.err()).contains("USER u").doesNotContain("hush");
    }
}
