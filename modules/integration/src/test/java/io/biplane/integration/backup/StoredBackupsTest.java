package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.BackupCluster;
import io.biplane.sql.types.Bytes;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Backups of earlier releases must restore. Never rewrite the files under {@code backups/}: a new
 * format gets a new folder, made by the statements of the file beside it.
 */
class StoredBackupsTest extends BackupCluster {
    private static final Path FORMAT_1 =
            Path.of("../integration/src/test/resources/backups/format-1");

    private void upload(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                objects().put(BUCKET + name, Bytes.wrap(Files.readAllBytes(file)));
            }
        }
    }

    @Test
    void when_aBackupOfFormat1IsRestored_then_itHasItsRowsIndexesUsersZonesAndSettings()
            throws IOException {
        upload(FORMAT_1);
        String[] all = {"id", "who", "total", "paid", "placed", "tag", "raw", "weight"};

        run("main", "RESTORE FROM " + LATEST);
        assertThat(columns("main", "SELECT * FROM shop.orders ORDER BY id", all))
                .containsExactly(
                        "2 zoë 3.00 f NULL NULL NULL NULL", "3 bob 1.50 f NULL NULL NULL NULL");
        assertThat(columns(
                        "main", "SELECT who FROM shop.orders WHERE NOT paid AND total < 2", "who"))
                .containsExactly("bob");
        assertThat(test.error("main", "INSERT INTO shop.orders (id, who) VALUES (4, 'bob')"))
                .startsWith("23505");
        assertThat(test.rows("main", "SHOW TABLES")).isEmpty();
        assertThat(columns("main", "SHOW USERS", "username", "member_of")).contains("ann {admin}");
        assertThat(value(
                        "main", "SHOW ZONE CONFIGURATION FROM TABLE shop.orders", "raw_config_sql"))
                .contains("gc.ttlseconds = 700");
        assertThat(value(
                        "main",
                        "SHOW CLUSTER SETTING sql.defaults.distsql",
                        "sql.defaults.distsql"))
                .isEqualTo("off");
        assertThat(test.rows("main", "SHOW EXTERNAL CONNECTIONS"))
                .singleElement()
                .asString()
                .contains("s3://bucket/archive");

        // Between the two backups, and before the DELETE.
        run("other", "RESTORE FROM " + LATEST + " AS OF SYSTEM TIME '2026-01-01 00:00:11.5'");
        assertThat(columns("other", "SELECT * FROM shop.orders WHERE id = 1", all))
                .containsExactly(
                        "1 ann 12.50 t 2025-06-01 12:00:00+00 00000000-0000-4000-8000-000000000001 \\x616263 0.25");
        assertThat(columns("other", "SELECT * FROM notes", "topic", "day"))
                .containsExactly("first -1");
    }
}
