package io.biplane.gateway.secret;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordsInStepsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE\\nUSER ann PASSWORD 'sekret'",
                "CREATE /* x */ USER ann PASSWORD 'sekret'",
                "ALTER VIRTUAL CLUSTER a START REPLICATION OF b ON 'postgresql://u:a/sekret@h'",
                "CREATE EXTERNAL CONNECTION c AS 'postgres://u:sekret@h'; ALTER USER u PASSWORD 'sekret'",
                "CREATE EXTERNAL CONNECTION c AS 'postgres://u:it''s sekret@h'",
                "CRATE USER ann PASSWRD 'sekret'",
                "SET CLUSTER SETTING enterprise.license = 'sekret'",
                "BACKUP INTO 's3://b' WITH encryption_passphrase = 'sekret'",
                "SELECT 1;\\nALTER USER ann PASSWORD 'sekret'"
            })
    void when_aStepSetsAPassword_then_theRecordedLineLacksIt(String statement) {
        String line = "\\fault sql: { statement: \"" + statement + "\" }, id: create";
        assertThat(Passwords.replaceInLine(line, new StandIns()))
                .startsWith("\\fault")
                .doesNotContain("sekret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER USER ann PASSWORD 'it''s sekret'",
                "SET CLUSTER SETTING enterprise.license = 'sekret'"
            })
    void when_aStatementNamesItsVirtualCluster_then_theRecordedLineLacksItsSecret(String sql) {
        assertThat(Passwords.replaceInLine("\\vc in east.app " + sql, new StandIns()))
                .startsWith("\\vc in east.app " + sql.substring(0, 20))
                .doesNotContain("sekret");
        assertThat(Passwords.replaceInLine("\\vc in " + sql, new StandIns()))
                .doesNotContain("sekret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\\fault sql CREATE USER ann PASSWORD 'a, sekret'",
                "\\fault sql: { statment: \"CREATE USER ann PASSWORD 'sekret'\" }",
                "\\fault sql: { statement: \"CREATE USER ann PASSWORD 'sekret' }",
                "\\fault set_setting: { setting: enterprise.license, value: sekret }",
                "\\fault backup: { into: 's3://b?AWS_SECRET_ACCESS_KEY=sekret' }",
                "\\falt sql: { statement: \"CREATE USER ann PASSWORD 'sekret'\" }",
                "\\vc inn app CREATE USER ann PASSWRD 'sekret'"
            })
    void when_aCommandHasASecretInAnotherForm_then_theRecordedLineLacksIt(String line) {
        assertThat(Passwords.replaceInLine(line, new StandIns()))
                .startsWith(line.substring(0, 10))
                .doesNotContain("sekret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\\fault kill: 'n2', for: 10s",
                "\\fault sql: { statement: \"UPDATE t SET password = 'a://b?token=c'\" }",
                "\\fault sql: 'SELECT ''a''', id: one",
                "\\fault sql: { statement: SELECT 'a', virtual_cluster: app }"
            })
    void when_aStepHasNoSecret_then_itIsUnchanged(String line) {
        assertThat(Passwords.replaceInLine(line, new StandIns())).isEqualTo(line);
    }
}
