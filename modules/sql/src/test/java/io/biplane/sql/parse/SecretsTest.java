package io.biplane.sql.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.sql.error.SqlException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @Test
    void when_aTextQuotesADollarQuotedPassword_then_itIsMasked() {
        assertThat(Secrets.redactText(
                        "[ALTER USER a PASSWORD $p$hu$$sh$p$, PASSWORD $$hush$$, $1]"))
                .isEqualTo("[ALTER USER a PASSWORD '*****', PASSWORD '*****', $1]");
    }

    @Test
    void when_aScriptSetsASecret_then_onlyThatValueIsMasked() {
        String script = "SELECT '😀'; SET CLUSTER SETTING enterprise.LICENSE TO '%s';"
                + " SELECT 'SET CLUSTER SETTING enterprise.license = ''kept'''";
        assertThat(recorded(script.formatted("hunter2"))).isEqualTo(script.formatted(Secrets.MASK));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER USER ada WITH PASSWORD 'hunter2'",
                "ALTER USER ada PASSWORD hunter2",
                "CRATE USER ada PASSWRD 'hunter2'",
                "CRATE USER ada PASSWORD hunter2",
                "CRATE USER ada PASSWORD \"hunter2\"",
                "CRATE USER ada PASSWRD $$hunter2$$",
                "CRATE USER ada PASSWRD e'hunter2",
                "SELECT '😀', 1; SELEC '😀'; SELEC b'hunter2'; SELECT 2",
                "CREATE USER \"ada PASSWORD 'hunter2'",
                "BACKUP TABLE t INTO 's3://b' WITH encryption_passphrase = 'hunter2'",
                "SET CLUSTER SETTING enterprise.license = hunter2",
                "BACKUP INTO 's3://b/p?AWS_SECRET_ACCESS_KEY=hunter2'",
                "CREATE CHANGEFEED FOR t INTO 'kafka://b?sasl_password=it''s \"hunter2'",
                "CREATE CHANGEFEED FOR t INTO 'kafka://u:my hunter2@b'",
                "CREATE EXTERNAL CONNECTION c AS 'postgresql://u:hunter2@east'",
                "CREATE EXTERNAL CONNECTION c AS 'postgresql://u:hunter2?x@east'",
                "CREATE VIRTUAL CLUSTER a FROM REPLICATION OF b ON 'postgresql://u:my hunter2@east'",
                "CREATE VIRTUAL CLUSTER a FROM REPLICATION OF b ON 'host=east password=hunter2'",
                "set cluster setting enterprise.license to 'hunter2'",
                "ALTER VIRTUAL CLUSTER ALL SET CLUSTER SETTING server.oidc_authentication.\"client_secret\"='hunter2"
            })
    void when_aStatementHoldsASecret_then_itIsRemoved(String sql) {
        assertThat(Secrets.redact(sql)).doesNotContain("hunter2").startsWith(sql.substring(0, 12));
        assertThat(recorded(sql)).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "COPY t FROM STDIN WITH DELIMITER '|'",
                "UPDATE cars SET license = 'B-1' WHERE password = 'a'",
                "SET CLUSTER SETTING cluster.organization = 'a.license = b'"
            })
    void when_itHoldsNone_then_itIsUnchanged(String sql) {
        assertThat(Secrets.redact(sql)).isEqualTo(sql);
        assertThat(recorded(sql)).isEqualTo(sql);
    }

    @Test
    void when_oneStatementDoesNotParse_then_onlyItsLiteralsGo_and_positionsStay() {
        String script = "SELECT '😀'; /* 'a' */ SELECT '%s' FRM t; SELECT 'kept'";

        assertThat(recorded(script.formatted("😀''s"))).isEqualTo(script.formatted("****"));
        assertThat(Secrets.redact(script.formatted("a"))).isEqualTo(script.formatted("*****"));
    }

    @Test
    void when_aLiteralIsTheMistake_then_theRecordedStatementStillFails() {
        assertThatThrownBy(() -> SqlParser.parse(recorded("UPDATE t SET secret = e'\\u12'")))
                .isInstanceOf(SqlException.class);
    }

    private static String recorded(String sql) {
        return Secrets.replace(sql, Secrets.Substitutes.masking(_ -> "verifier", _ -> "stand-in"))
                .sql();
    }

    @Test
    void a_fingerprint_hides_an_unterminated_string() {
        assertThat(SqlParser.fingerprint("CREATE USER ada PASSWORD 'engine"))
                .isEqualTo("create user ada password _");
    }
}
