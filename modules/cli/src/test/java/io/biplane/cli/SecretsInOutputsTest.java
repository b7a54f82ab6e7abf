package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.biplane.scenario.model.Variant;
import io.biplane.search.store.RunDirectory;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A secret of a step is in no output and no stored file. */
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
    void when_stepsHaveSecrets_then_noFileHasThem_andTheRunReplays() throws Exception {
        String file = scenario("""
                  - { at: 1s, sql: { virtual_cluster: main, statement: "CREATE USER u PASSWORD 'hush'" } }
                  - { at: 1.1s, sql: { statement: "CRATE USER u PASSWRD 'hush'", expect_error: "42601" } }
                  - { at: 1.2s, sql: { statement: "ALTER USER u 'hush'", expect_error: "42P01" } }
                  - { at: 1.3s, sql: { statement: "BACKUP INTO 's3://b' WITH encryption_passphrase='hush'", expect_error: "0A000" } }
                  - { at: 1.4s, set_setting: { setting: enterprise.license, value: hush } }
                  - { at: 1.5s, sql: "SELECT 1; ALTER USER u PASSWORD $p$hush$p$; SELECT 2" }
                  - { at: 1.6s, id: flag, sql: "SELECT 1" }
                  - { at: 2s, kill: n1 }
                  - { at: 3s, sql: { statement: "ALTER USER u PASSWORD 'hush'" } }
                """);
        Path store = folder.resolve("store");

        String flag = "timeline.flag.sql=CREATE USER v PASSWORD 'hush2'";

        assertThat(session.run("run", file, "--set", flag, "-o", store.toString()))
                .as(session.err())
                .isEqualTo(1);
        String run = store.resolve("latest").toString();
        session.run("replay", run, "--step", "--from", "1.5s", "--until", "1.52s");
        session.run("replay", run, "-o", store.toString());

        assertThat(session.out() + session.err())
                .contains("CREATE USER u PASSWORD '*****'", "stand-in-f1", "the trace equals")
                .doesNotContain("hush");
        assertNoFileHasASecret(store);
    }

    @Test
    void when_comparedValuesQueriesOrMistypedUrisHaveSecrets_then_noFileHasThem() throws Exception {
        String file = scenario("""
                  - { at: 1s, id: set, set_setting: { setting: enterprise.license, value: x } }
                  - { at: 1.1s, id: user, sql: { statement: "SELECT 1" } }
                  - { at: 1.2s, id: copy, backup: { into: "s3://b" } }
                  - { at: 1.3s, sql: "SHOW BACKUPS IN 's3:/b?AWS_SECRET_ACCESS_KEY=hush'" }
                compare:
                  timeline.set.set_setting.value: [hush1, hush2]
                  timeline.user.sql.statement: ["CREATE USER u PASSWORD 'hush'"]
                  timeline.copy.backup.into: ["s3://b?AWS_SECRET_ACCESS_KEY=hush"]
                  settings."server.oidc_authentication.client_secret": [hush]
                expect:
                  always:
                    - sql: SELECT count(*) >= 0 FROM [SHOW BACKUPS IN 's3://b?AWS_SECRET_ACCESS_KEY=hush']
                """);
        Path store = folder.resolve("store");

        assertThat(session.run("run", file, "-o", store.toString()))
                .as(session.err())
                .isEqualTo(1);

        assertThat(session.out() + session.err()).contains("value=*****#2").doesNotContain("hush");
        assertNoFileHasASecret(store);

        // Release 0.2.0 named a variant's folder after the values as written.
        Path run = store.resolve("latest");
        Variant first = RunDirectory.variants(run).getFirst().variant();
        Files.move(run.resolve(first.fileName()), run.resolve(first.writtenFileName()));
        Session check = new Session();
        assertThat(check.run("check", run.toString())).as(check.err()).isZero();
        assertThat(check.out())
                .contains("value=*****#1", "linearizable(kv)")
                .doesNotContain("hush");
    }

    private static void assertNoFileHasASecret(Path store) throws Exception {
        try (Stream<Path> files = Files.walk(store)) {
            assertThat(files.filter(Files::isRegularFile).toList())
                    .filteredOn(SecretsInOutputsTest::hasSecret)
                    .map(path -> path.getFileName().toString())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE USER u PASSWORD\n  'hush' VALID UNTL 'x'",
                "CREATE USER u PASSWORD\n  \"hush\"",
                "CREATE USER u PASSWORD hush-hush",
                "CREATE USER u PASSWORD $$hush$$ )",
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
        return (file + contentOf(file.toFile(), ISO_8859_1)).contains("hush");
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
