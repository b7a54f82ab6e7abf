package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class InitTest {
    @TempDir
    private Path folder;

    private final Session session = new Session();

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve("my sql").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private String scenario() {
        return folder.resolve("scenario.yaml").toString();
    }

    @Test
    void files_are_sorted_into_set_up_and_scripts_and_the_scenario_passes() throws IOException {
        write("migrations/V10__index.sql", "CREATE INDEX ON t (v);");
        write(
                "migrations/V2__table.sql",
                "-- the table\r\ncreate table t (k INT PRIMARY KEY, v INT);");
        write("migrations/U2__table.sql", "DROP TABLE t;");
        write("data.sql", "INSERT INTO t VALUES (1, 0);");
        write("read.sql", "-- create nothing\nSELECT v FROM t WHERE k = 1 \\gset\n");

        assertThat(session.run("init", folder.resolve("my sql").toString(), "-o", scenario()))
                .as(session.err())
                .isZero();

        assertThat(Files.readString(Path.of(scenario())))
                .containsSubsequence(
                        "setup:",
                        "V2__table.sql",
                        "V10__index.sql",
                        "data.sql",
                        "scripts:",
                        "read.sql")
                .doesNotContain("U2__");
        assertThat(session.run(
                        "run",
                        scenario(),
                        "--set",
                        "storage=heap",
                        "--max-rate",
                        "5",
                        "-o",
                        folder.resolve("store").toString()))
                .as(session.out() + session.err())
                .isZero();
    }

    @Test
    void without_a_folder_the_scenario_is_valid_and_an_existing_file_stays() throws IOException {
        assertThat(session.run("init", "-o", scenario())).isZero();
        assertThat(session.run("lint", scenario())).as(session.err()).isZero();
        Files.writeString(Path.of(scenario()), "mine");

        assertThat(session.run("init", "-o", scenario())).isEqualTo(2);
        assertThat(Path.of(scenario())).hasContent("mine");
    }

    @Test
    void undo_files_are_left_out_and_unread_migrations_are_reported() throws IOException {
        write("upto-v1-t.sql", "CREATE TABLE t (k INT);");
        write("upto-v2-rows.sql", "INSERT INTO t VALUES (1);");
        write("downfrom-v2-rows.sql", "DELETE FROM t;");
        write("3_fill.py", "");

        assertThat(session.run("init", folder.resolve("my sql").toString(), "-o", scenario()))
                .isEqualTo(3);
        assertThat(Files.readString(Path.of(scenario())))
                .containsSubsequence("upto-v1-t.sql", "upto-v2-rows.sql", "workload: kv")
                .doesNotContain("downfrom");
        assertThat(session.err()).contains("downfrom-v2-rows.sql", "3_fill.py", "incomplete");
    }

    @Test
    void a_folder_without_sql_is_refused() {
        assertThat(session.run("init", folder.toString(), "-o", scenario())).isEqualTo(2);
        assertThat(session.err()).contains("has no .sql files");
    }
}
