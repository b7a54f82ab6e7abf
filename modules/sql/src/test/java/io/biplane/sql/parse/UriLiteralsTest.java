package io.biplane.sql.parse;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.function.UnaryOperator;

/** In each script, {@code HUSH} must be redacted and {@code DATA} must stay. */
class UriLiteralsTest {
    private static Secrets.Replaced replace(String sql, UnaryOperator<String> sourcePassword) {
        return UriLiterals.replace(sql, Secrets.Substitutes.masking(_ -> "unused", sourcePassword));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BACKUP INTO 's3://b?AWS_SECRET_ACCESS_KEY=HUSH&AUTH=specified';",
                "/* \uD83D\uDE00 ; */ show Backups IN 'gs://b?CREDENTIALS=HUSH' -- end",
                "INSERT INTO t VALUES ('https://x?token=DATA'); RESTORE FROM LATEST IN 's3://k:HUSH@b'; SELECT 'a://b?token=DATA'",
                "SELECT * FROM [SHOW BACKUP FROM LATEST IN 's3://b?AWS_SECRET_ACCESS_KEY=HUSH']; SELECT 'show backup', 'a://b?token=DATA'",
                "CREATE EXTERNAL CONNECTION c AS 's3://b?AWS_SESSION_TOKEN=HUSH",
                "CREATE SCHEDULE FOR BACKUP INTO 's3://b?AWS_SECRET_ACCESS_KEY=HUSH' RECURRING '@daily'"
            })
    void when_aScriptHasUris_then_onlyThoseOfStorageLoseTheirCredentials(String sql) {
        assertThat(replace(sql, password -> "unused").sql())
                .isEqualTo(sql.replace("HUSH", "redacted"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CREATE VIRTUAL CLUSTER a FROM REPLICATION OF b ON 'postgresql://u:%s@h:1?x=a@b'  | p%40ss
            alter tenant a start replication of b on 'postgres://u:%s@[::1]:1/db'            | p@ss
            CREATE EXTERNAL CONNECTION c AS 'postgresql://u:%s@h'; SELECT 'postgres://u:x@h' | a b/c?d#e
            CREATE EXTERNAL CONNECTION c AS 'postgresql://h:1?user=u&password=%s&x=y'        | p%26ss
            CRATE VIRTUAL CLUSTER a FROM REPLICATION OF b ON 'postgresql://u:%s@h' nonsense  | typo
            """)
    void when_aSourceUriHasAPassword_then_allOfItIsReplaced(String sql, String password) {
        assertThat(replace(sql.formatted(password), found -> "<" + found + ">").sql())
                .isEqualTo(sql.formatted("<" + password + ">"));
    }

    @Test
    void when_aLiteralHasEscapes_then_thePasswordIsItsValue() {
        String sql = "CREATE EXTERNAL CONNECTION c AS e'postgresql:\\x2f/u:it''s@h?sslkey=HUSH'";

        assertThat(replace(sql, found -> found.equals("it's") ? "x" : "wrong").sql())
                .isEqualTo("CREATE EXTERNAL CONNECTION c AS 'postgresql://u:x@h?sslkey=redacted'");
    }

    @Test
    void when_aPlaceholderStandsForTheUri_then_thatIsReported() {
        assertThat(replace("CREATE VIRTUAL CLUSTER a FROM REPLICATION OF b ON $1", found -> "")
                        .hasParameter())
                .isTrue();
        assertThat(replace("SELECT 1 FROM external JOIN t ON $1", found -> "").hasParameter())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"u:HUSH@h:26257", "host=h user=u password=HUSH"})
    void when_aSourceHasNoScheme_then_allOfItIsRedacted(String source) {
        String sql = "CREATE VIRTUAL CLUSTER a FROM REPLICATION OF b ON '%s'";

        assertThat(replace(sql.formatted(source), found -> "unused").sql())
                .isEqualTo(sql.formatted("(redacted)"));
    }
}
