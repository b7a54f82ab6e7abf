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
}
