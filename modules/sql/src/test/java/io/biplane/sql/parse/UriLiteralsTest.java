package io.biplane.sql.parse;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In each script, {@code HUSH} must be redacted and {@code DATA} must stay. */
class UriLiteralsTest {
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
        assertThat(UriLiterals.redact(sql)).isEqualTo(sql.replace("HUSH", "redacted"));
    }
}
