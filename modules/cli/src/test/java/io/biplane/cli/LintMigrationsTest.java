package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

class LintMigrationsTest {
    @TempDir
    Path folder;

    private final Session session = new Session();

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aFolderLoadsInFlywaysOrder() throws IOException {
        write("V1_1__a.sql", "\uFEFF-- first\r\nCREATE TABLE a (k INT PRIMARY KEY);\r\n");
        write("V1_2__b.sql", "ALTER TABLE shop.public.a RENAME TO b");
        write("V1_10__c.sql", "ALTER TABLE b RENAME TO c");
        write("R__view.sql", "CREATE VIEW v AS SELECT k FROM c");
        write("U1_1__a.sql", "nonsense");
        write("1.down.sql", "nonsense");
        AtomicLong clock = new AtomicLong();
        session.with(() -> clock.addAndGet(1_000_000_000L));

        assertThat(session.run("lint", "--database", "shop", folder.toString()))
                .as(session.err())
                .isZero();
        assertThat(session.out()).isEqualTo("ok: 4 statements in 4 files\n");
        assertThat(session.err()).containsPattern("statement \\d of 4, .*sql:1");
    }

    @Test
    void everyRefusalIsListedAndNoneFollowsFromAnAbortedTransaction() throws IOException {
        Path file = write("1.sql", """
                CREATE TABLE p (k INT PRIMARY KEY);
                CREATE TABLE c (p INT REFERENCES p);
                BEGIN;
                INSERT INTO p VALUES (1);
                SELECT k
                  FROM nowhere;
                INSERT INTO c VALUES (1);
                INSERT INTO p VALUES (1);
                COMMIT;
                CREATE TRIGGER g BEFORE INSERT ON p FOR EACH ROW EXECUTE FUNCTION f();
                """);

        assertThat(session.run("lint", file.toString())).isEqualTo(4);
        assertThat(session.err().lines().filter(line -> line.startsWith(file.toString())))
                .map(line -> line.replaceAll(".*sql:(\\d+):.* with (\\w{5}):.*", "$1 $2"))
                .containsExactly("6 42P01", "8 23505", "10 0A000");
        assertThat(session.out()).isEqualTo("refused: 3 of 9 statements in 1 file\n");
    }

    @Test
    void jsonHasTheCodeAndThePlace() throws IOException {
        Path file = write("schema.sql", "SELECT 1;\r\nSELECT * FROM nowhere;");

        assertThat(session.run("lint", "--format", "json", file.toString())).isEqualTo(4);
        assertThat(session.out().replaceAll("\\s", ""))
                .contains("\"code\":\"42P01\",\"column\":15,\"line\":2", "\"statements\":2");
    }

    @Test
    void nothingIsAppliedIfAFileCannotBeSplit() throws IOException {
        write("1.sql", "SELECT 'open");
        Files.write(folder.resolve("2.sql"), new byte[] {'-', '-', (byte) 0xE9, '\n'});

        assertThat(session.run("lint", folder.toString())).isEqualTo(4);
        assertThat(session.err()).contains("1.sql:1:8: this quote is not closed", "as UTF-8");
        assertThat(session.out()).isEqualTo("no statement was applied\n");
    }

    @Test
    void pathsWithoutMigrationsAreWrongUsage() throws IOException {
        String scenario = write("a.yaml", "").toString();
        assertThat(session.run("lint", folder.toString())).isEqualTo(2);
        assertThat(session.run("lint", write("1.down.sql", "").toString())).isEqualTo(2);
        assertThat(session.run("lint", write("a.sql", "").toString(), scenario)).isEqualTo(2);
        assertThat(session.run("lint", folder.resolve("b.sql").toString())).isEqualTo(2);
    }

    @Test
    void useLastsAndARunnersTransactionMayBeReopenedButCodeLeavesTheResultIncomplete()
            throws IOException {
        write("1.sql", "CREATE TABLE t (k INT); ALTER DATABASE defaultdb RENAME TO d; USE d");
        write(
                "2.sql",
                "-- +migrate Up\nCOMMIT; BEGIN; INSERT INTO t VALUES (1);\n-- +migrate Down");
        write("3.sql", "SELECT 1 / count(*) FROM t");
        write("4_fill.go", "package migrations");

        assertThat(session.run("lint", folder.toString())).as(session.err()).isEqualTo(3);
        assertThat(session.out())
                .isEqualTo("incomplete: 7 statements in 3 files; 1 file could not be read\n");
        assertThat(session.err())
                .contains(
                        "layout: sql-migrate",
                        "2.sql:3:1: note: skipped: an undo section",
                        "4_fill.go:1:1: note: not read: a migration in code");
    }

    @Test
    void nothingIsAppliedIfFlywayWouldStop() throws IOException {
        write("V1__a.sql", "SELECT 1");
        write("V1.0__b.sql", "SELECT 1");
        write("U1__a.sql", "SELECT 1");

        assertThat(session.run("lint", "--format", "json", folder.toString())).isEqualTo(4);
        assertThat(session.out())
                .contains("V1__a.sql has the same version", "V1.0__b.sql has the same version")
                .contains("Flyway", "skipped: its name says")
                .doesNotContain("true");
    }

    @Test
    void theClusterHasTheRegionsThatTheFilesName() throws IOException {
        Path file = write("regions.sql", """
    CREATE DATABASE IF NOT EXISTS rides PRIMARY REGION "us-east1" REGIONS = "us-east1", 'us-west1';
    ALTER DATABASE rides ADD REGION IF NOT EXISTS europe;
    ALTER DATABASE rides SURVIVE REGION FAILURE;
    CREATE TABLE codes (k INT8) LOCALITY REGIONAL BY TABLE IN "us-west1";
    CREATE TABLE typo (k INT8) LOCALITY REGIONAL BY TABLE IN "us-west2";
    """);

        assertThat(session.run("lint", "--database", "rides", file.toString())).isEqualTo(4);
        assertThat(session.out() + session.err())
                .contains("\"us-west2\" has not been added", "refused: 1 of 5 statements");
    }
}
