package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.user.ScramVerifier;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;

/** A scenario with stand-ins has no secret, means the same, and does not change a second time. */
class StandInsTest {
    private static final String HEAD = """
            scenario: secrets
            clusters:
              east: { nodes: 1 }
            horizon: 5s
            """;

    private static ScenarioFile checked(ScenarioFile written) throws InvalidScenario {
        ScenarioFile file = written.withStandIns();
        assertThat(file.text() + file.expanded(1) + file.overrides()).doesNotContain("hush");
        assertThat(file.text()).hasLineCount((int) written.text().lines().count());
        assertThat(file.withStandIns()).isSameAs(file);
        ScenarioFile stored = ScenarioFile.parse("s.yaml", file.expanded(1), Overrides.NONE);
        assertThat(stored.withStandIns()).isSameAs(stored);
        return file;
    }

    private static ScenarioFile parse(String rest, Overrides flags) throws InvalidScenario {
        return checked(ScenarioFile.parse("s.yaml", HEAD + rest, flags));
    }

    private static String step(String sql) {
        return "timeline:\n  - { at: 1s, id: s, sql: \"" + sql + "\" }\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CREATE USER a PASSWORD $p$hush$p$; ALTER USER a PASSWORD e'hush'                  | CREATE USER a PASSWORD 'stand-in-1'; ALTER USER a PASSWORD 'stand-in-1'
            CREATE USER a PASSWORD 'hush'; CREATE USER b PASSWORD 'stand-in-1'                | CREATE USER a PASSWORD 'stand-in-2'; CREATE USER b PASSWORD 'stand-in-1'
            CREATE USER a PASSWORD 'hush@'; CREATE EXTERNAL CONNECTION c AS 'postgres://a:hush%40@h' | CREATE USER a PASSWORD 'stand-in-1'; CREATE EXTERNAL CONNECTION c AS 'postgres://a:stand-in-1@h'
            CREATE USER a PASSWORD 'hush'; CREATE EXTERNAL CONNECTION c AS 'postgres://a:hush2@h' | CREATE USER a PASSWORD 'stand-in-2'; CREATE EXTERNAL CONNECTION c AS 'postgres://a:stand-in-1@h'
            CREATE EXTERNAL CONNECTION c AS 'postgres://a:hush/@h'                            | CREATE EXTERNAL CONNECTION c AS 'postgres://a:%-malformed@h'
            BACKUP INTO $$s3://b?AWS_SECRET_ACCESS_KEY=hush$$                                 | BACKUP INTO 's3://b?AWS_SECRET_ACCESS_KEY=stand-in-1'
            BACKUP INTO 's3://b' WITH encryption_passphrase = 'hush'                          | BACKUP INTO '******' WITH encryption_passphrase = '****'
            SET CLUSTER SETTING enterprise.license = 'hush'                                   | SET CLUSTER SETTING enterprise.license = 'stand-in-1'
            SELECT 1 /* ALTER USER a PASSWORD 'hush' */ + 2                                   | SELECT 1 /* ALTER USER a PASSWORD '*****' */ + 2
            ALTER USER a PASSWORD ''; INSERT INTO users (password) VALUES ('http://h?token=1') | ALTER USER a PASSWORD ''; INSERT INTO users (password) VALUES ('http://h?token=1')
            """)
    void when_aStatementHasSecrets_then_equalOnesGetEqualStandIns(String sql, String expected)
            throws Exception {
        assertThat(parse(step(sql), Overrides.NONE).text()).isEqualTo(HEAD + step(expected));
    }

    @Test
    void when_aPasswordIsGivenAsItsVerifier_then_bothGetOneStandIn() throws Exception {
        String sql =
                "CREATE USER a PASSWORD '%s'; CREATE EXTERNAL CONNECTION c AS 'postgres://a:%s@h'";
        ScramVerifier verifier = ScramVerifier.of("hush", new byte[16], 2);

        assertThat(parse(step(sql.formatted(verifier, "hush")), Overrides.NONE).text())
                .endsWith(step(sql.formatted("stand-in-1", "stand-in-1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void when_secretsStandInAnyStyleOrPlace_then_allAreReplaced(String lineEnd) throws Exception {
        String text = "\uFEFF" + HEAD + """
                # 😀 - { at: 1s, sql: "ALTER USER a PASSWORD 'hush'" }
                expect:
                  overall with value=hush5: { flow_refused: 0 }
                timeline:
                  - at: 1s
                    sql: &create |
                      CREATE USER a
                        PASSWORD 'hush1';
                      SELECT 1
                  - { at: 1.1s, sql: *create }
                  - at: 1.2s
                    sql: >-
                      ALTER USER a
                      PASSWORD 'hush2'

                  - sql: ALTER USER a PASSWORD 'hush2' # or PASSWORD 'hush'
                    at: 1.3s
                  - { sql: 'ALTER USER a
                        PASSWORD ''hush2''', at: 1.4s, id: user }
                  - { at: 2s, id: set, set_setting: { setting: enterprise.license, value: { one_of: [hush3, hush4] } } }
                  - { at: 3s, sql: { statement: SHOW CLUSTER SETTING enterprise.license, rows: [[hush5]] } }
                  - { at: 4s, id: copy, backup: { into: "s3://b?AWS_SECRET_ACCESS_KEY=hush6" } }
                compare:
                  timeline.set.set_setting.value: [hush5, hush7]
                  timeline.copy.backup.into: ["s3://b?AWS_SECRET_ACCESS_KEY=hush6", "s3://b?AWS_SECRET_ACCESS_KEY=hush8"]
                variants:
                  a: { timeline.user.sql: "ALTER USER a PASSWORD 'hush9'" }
                  b: { 'settings."server.oidc_authentication.client_secret"': hush }
                """;

        ScenarioFile file =
                checked(ScenarioFile.parse("s.yaml", text.replace("\n", lineEnd), Overrides.NONE));

        assertThat(file.scenarios(1)).hasSize(8);
        assertThat(file.expanded(1))
                .contains("with value=stand-in-5", "[[stand-in-5]]", "[stand-in-5, stand-in-7]");
    }

    @Test
    void when_flagsHaveSecrets_then_theirStandInsFitTheFileAsWritten() throws Exception {
        String steps =
                step("CREATE USER a PASSWORD 'hush'") + "  - { at: 2s, id: t, sql: SELECT 1 }\n";
        Overrides flags = Overrides.NONE
                .with("timeline.s.sql", "ALTER USER b PASSWORD 'hush2'", "--set")
                .with("timeline.t.sql", "{ statement: \"ALTER USER a PASSWORD 'hush'\" }", "--set");

        ScenarioFile file = parse(steps, flags);

        assertThat(file.overrides().settings())
                .map(Overrides.Setting::value)
                .containsExactly(
                        "ALTER USER b PASSWORD 'stand-in-f1'",
                        "{ statement: \"ALTER USER a PASSWORD 'stand-in-1'\" }");
        assertThat(parse(steps, file.overrides()).expanded(1)).isEqualTo(file.expanded(1));
    }

    @Test
    void when_sqlFilesHaveSecrets_then_onlyTheSecretsChange(@TempDir Path folder) throws Exception {
        Path users = Files.writeString(folder.resolve("users.sql"), """
                -- ALTER USER a PASSWORD 'hush';
                CREATE USER a PASSWORD 'hush:x';
                INSERT INTO users (password) VALUES ('data');
                """);
        Files.writeString(folder.resolve("rotate.sql"), """
                \\set id random(1, 9)
                UPDATE :name SET token = 'data' WHERE id = :id;
                ALTER USER u:id PASSWORD 'hush2';
                ALTER USER a PASSWORD :pw;
                """);
        Path path = Files.writeString(folder.resolve("s.yaml"), HEAD + """
                setup: users.sql
                load:
                  app: { workload: sql, scripts: { rotate.sql: 1 }, variables: { pw: "'hush3'", name: t } }
                """);

        ScenarioFile file = checked(ScenarioFile.load(path, Overrides.NONE));

        assertThat(file.expanded(1))
                .contains("VALUES ('data');", "token = 'data' WHERE id = :id;", "PASSWORD :pw;");
        assertThat(file.scenarios(1)
                        .getFirst()
                        .setUp()
                        .getFirst()
                        .statements()
                        .getFirst()
                        .file())
                .extracting(sql -> sql.position().file())
                .isEqualTo(users.toString());
    }
}
