package io.biplane.scenario.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.SourcePosition;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Each tool's folder is read as that tool reads it, and whatever is left out is reported. */
class MigrationFolderTest {
    @TempDir
    Path root;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    private void touch(String names) throws IOException {
        for (String name : words(names)) {
            write(name, "SELECT 1");
        }
    }

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" +"));
    }

    private MigrationFolder read() throws IOException {
        return MigrationFolder.of(new MigrationFiles().folder(root));
    }

    private String name(SourcePosition position) {
        return MigrationFiles.slashed(root.relativize(Path.of(position.file()).normalize()));
    }

    private List<String> applied(MigrationFolder folder) {
        return folder.migrations().stream()
                .map(one -> name(one.file().position()))
                .toList();
    }

    private List<String> names(List<Note> notes) {
        return notes.stream().map(note -> name(note.position())).toList();
    }

    private static List<String> statements(MigrationFolder folder) {
        return folder.migrations().stream()
                .flatMap(one -> one.statements().stream())
                .map(SqlStatement::text)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            numbered files | upto-v1.2-a.sql upto-v1.10-b.sql                     | downfrom-v1.2-a.sql
            numbered files | up/1.sql up/2.sql                                    | down/1.sql rollback/2.sql
            numbered files | 1_a.sql 2_b.sql 3_up_c.sql                           | 1_a_rollback.sql undo_2.sql 3_down_c.sql 2_b.revert.sql
            numbered files | 1_scale_down_up.sql 2_countdown.sql 3_downloads.sql  | 1_scale_down_down.sql
            plain files    | create-up.sql up_views.sql                           | create-down.sql down_views.sql
            golang-migrate | 2_a.up.sql 10_revert_a.up.sql                        | 2_a.down.sql
            golang-migrate | a/1_a.up.sql b/1_a.up.sql seed.sql                   | schema.sql
            golang-migrate | 2024_01_a.up.sql 2024_02_a.up.sql                    | 3_a.down.pgsql
            numbered files | 1_a.sql schema.sql                                   | 1_a.sql.j2
            Flyway         | migration/V1__a.sql                                  | rollback/V1__a.sql
            Diesel         | 2024-01-05_a/up.sql 2024-02-01_b/up.sql              | 2024-01-05_a/down.sql
            Flyway         | z/V1__a.sql a/V1.1__b.sql V2__revert_b.sql a/V10.sql | U2__b.sql a/notes.sql
            Flyway         | V1__a.sql R__10.sql R__2.sql R__Z.sql R__a_c.sql R__a1.sql |
            Flyway         | B2__all.sql V2_1__c.sql R__v.sql                     | B1__old.sql V1__a.sql V2.0__b.sql
            Flyway         | beforeMigrate.sql V1__a.sql afterMigrate__x.sql      | afterClean.sql
            """)
    void when_filesAreNamedByATool_then_theyAreAppliedInItsOrderAndTheOthersAreNoted(
            String layout, String applied, String skipped) throws IOException {
        touch(applied);
        touch(skipped);
        MigrationFolder folder = read();
        assertThat(folder.layout()).isEqualTo(layout);
        assertThat(applied(folder)).isEqualTo(words(applied));
        assertThat(names(folder.notes())).containsExactlyInAnyOrderElementsOf(words(skipped));
        assertThat(folder.problems()).isEmpty();
    }

    @Test
    void when_aFileIsAppliedAgainstItsLook_then_itIsNoted() throws IOException {
        touch("1_a.sql 2_revert_a.sql");
        assertThat(applied(read())).containsExactly("1_a.sql", "2_revert_a.sql");
        assertThat(names(read().notes())).containsExactly("2_revert_a.sql");
    }

    @Test
    void when_aFileIsBesideFlywaysFolder_then_itIsAppliedLast() throws IOException {
        touch("a.sql migration/V1__a.sql migration/R__v.sql");
        assertThat(applied(read()))
                .containsExactly("migration/V1__a.sql", "migration/R__v.sql", "a.sql");
        assertThat(names(read().notes())).containsExactly("a.sql");
    }

    @Test
    void when_flywayRunsWhatLooksLikeAnUndoScript_then_itIsAppliedAndNoted() throws IOException {
        String undoing = "V2__fix.rollback.sql rollback/V3__x.sql";
        touch("V1__a.sql " + undoing);
        assertThat(applied(read())).isEqualTo(words("V1__a.sql " + undoing));
        assertThat(names(read().notes())).isEqualTo(words(undoing));
    }

    @Test
    void when_dbmatesDumpIsBesideItsMigrations_then_itIsSkipped() throws IOException {
        write("db/migrations/20200101_a.sql", "-- migrate:up\na");
        touch("db/schema.sql");
        assertThat(statements(read())).containsExactly("a");
        assertThat(names(read().notes())).containsExactly("db/schema.sql");
    }

    @ParameterizedTest
    @CsvSource({
        "01_a.up.sql 1_2fa.up.sql, 2_c.up.sql, a",
        "1_a.down.sql 1_b.down.sql, 1_a.up.sql, a",
        "1_a.sql 1_b.sql, 2_c.sql, -- +goose Up",
        "1_a.sql 1_b.sql, 2_c.sql, ---- create above / drop below ----"
    })
    void when_aToolRefusesTwoFilesOfOneNumber_then_bothAreProblems(
            String same, String other, String text) throws IOException {
        touch(same);
        write(other, text);
        assertThat(read().problems())
                .map(problem -> name(problem.position()))
                .isEqualTo(words(same));
    }

    @Test
    void when_numberedFilesHaveOtherEndings_then_theyAreUnread() throws IOException {
        String others = "2_b.pgsql 3_c.psql 4_d.sql.j2 5_e.DDL 6_f.up.txt V7__g.sql.gz";
        touch(others + " 1_a.sql 1_a.sql.conf 8_h.sql.bak 9_rows.csv 9_notes.md my.psql");
        assertThat(names(read().unread())).isEqualTo(words(others));
        assertThat(read().notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --changeset x:2 dbms:oracle                      | dbms
            --changeset x:2 runAlways:true dbms:!cockroachdb | dbms
            --changeset x:2 ignore:true                      | ignore
            --changeset x:2 failOnError:false                | failOnError
            --changeset x:2 endDelimiter:/                   | endDelimiter
            --changeset x:2 context:@test                    | context
            --precondition-sql-check expectedResult:0 a      | precondition
            --ignoreLines:1                                  | ignoreLines
            --property name:a value:b                        | property
            --include file:other.sql                         | include
            """)
    void when_aFormattedChangelogHasARule_then_itIsUnreadAlsoAlone(String line, String rule)
            throws IOException {
        write("log.sql", "--liquibase formatted sql\n--changeset x:1\na;\n" + line + "\nz");
        MigrationFolder alone =
                new MigrationFiles().read(List.of(root.resolve("log.sql"))).getFirst();
        assertThat(alone.migrations()).isEmpty();
        assertThat(alone.unread()).isEqualTo(read().unread()).singleElement().satisfies(note -> {
            assertThat(note.text()).endsWith("'" + rule + "'");
            assertThat(note.position().line()).isEqualTo(4);
        });
    }

    @Test
    void when_flywayWouldStopOrMissAFile_then_eachIsAProblem() throws IOException {
        String bad = "V1__a.sql x/V01__b.sql V1.0__c.sql v3__y.sql V2_x.sql 5__z.sql r__v.sql"
                + " R__a_b.sql x/R__a_b.sql";
        touch(bad + " V4__z.sql");
        assertThat(read().problems())
                .map(problem -> name(problem.position()))
                .containsExactlyInAnyOrderElementsOf(words(bad));
    }

    /** A tilde stands for a line's end. The note is at the first line that is skipped. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            tern               | a~---- create above / drop below ----~z                 | a       | 2
            tern               | a; ---- create above / drop below ----~z                | a       | 1
            tern               | a~-- b ------ create above / drop below ------ z'~z     | a       | 2
            Liquibase formatted SQL | --liquibase formatted sql~--changeset x:1~a~--rollback z~-- changeset x:2 context:dev dbms:h2,cockroachdb~b | a b |
            Liquibase formatted SQL | ~-- Liquibase formatted SQL~z;~--changeset x:1~-- include all rows~a | a | 1
            goose              | -- +goose Up~a;~  --+goose down~z                       | a       | 3
            node-pg-migrate    | -- Down Migration~z;~-- Up Migration~a                  | a       | 1
            node-pg-migrate    | -- Up Migration~a;~--- down migration~z                 | a       | 3
            MyBatis Migrations | -- // first~${changelog};~-- //@UNDO~z                  | changelog | 3
            Play evolutions    | # Users~~# --- !Ups~'a;;b';~# --- !Downs~z              | 'a;b'   | 5
            Play evolutions    | -- !Ups~a~-- !Downs~z'                                  | a       | 3
            files with Up and Down sections | -- Up~a;~-- Down~z                         | a       | 3
            numbered files     | a;~-- Down migration is not needed~b;~-- down~c         | a b c   |
            numbered files     | \\restrict k3y~a;~\\unrestrict k3y                      | a       |
            numbered files     | a;~COMMIT;~b;~BEGIN;~c                                  | a b BEGIN c COMMIT |
            sql-migrate        | -- +migrate Up~BEGIN;a;COMMIT;BEGIN;~-- +migrate Down~z | BEGIN a COMMIT BEGIN COMMIT | 3
            """)
    void when_aFileHasSections_then_onlyThoseThatGoUpAreApplied(
            String layout, String text, String statements, Integer line) throws IOException {
        write("1.sql", text.replace('~', '\n'));
        MigrationFolder folder = read();
        assertThat(folder.problems()).isEmpty();
        assertThat(folder.layout()).isEqualTo(layout);
        assertThat(statements(folder)).isEqualTo(words(statements));
        assertThat(folder.allNotes())
                .map(note -> note.position().line())
                .isEqualTo(Stream.ofNullable(line).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "BEGIN;a;COMMIT;BEGIN;b",
        "-- +goose Up~BEGIN;a",
        "-- +goose NO TRANSACTION~-- +goose Up~BEGIN;a;COMMIT;BEGIN;b"
    })
    void when_noRunnerCommitsAnOpenTransaction_then_itIsAProblem(String text) throws IOException {
        write("1.sql", text.replace('~', '\n'));
        assertThat(read().problems())
                .singleElement()
                .matches(problem -> problem.message().equals("this transaction never ends"));
    }

    @Test
    void when_aFlywayFileHasAnotherToolsWords_then_allOfItIsApplied() throws IOException {
        write("V1__a.sql", "-- Up migration\na;\n-- Down migration\nb");
        assertThat(statements(read())).containsExactly("a", "b");
    }

    @Test
    void when_ternHasTemplates_then_theyAreNotApplied() throws IOException {
        write("001_a.sql", "a '{{1},{2}}'\n---- create above / drop below ----\n");
        write("002_b.sql", "{{ template \"shared/001.sql\" . }}");
        touch("shared/001.sql");
        MigrationFolder folder = read();
        assertThat(applied(folder)).containsExactly("001_a.sql");
        assertThat(names(folder.unread())).containsExactly("002_b.sql");
        assertThat(names(folder.notes())).containsExactly("shared/001.sql");
    }

    @Test
    void when_thereIsASqitchPlan_then_itGivesTheOrder() throws IOException {
        write("sqitch.plan", """
                %syntax-version=1.0.0
                %project=shop

                users 2026-01-01T00:00:00Z A <a@example.com> # first
                # a comment
                orders/base [users] 2026-01-02T00:00:00Z A <a@example.com>
                @v1 2026-01-03T00:00:00Z A <a@example.com>
                users [users@v1] 2026-01-04T00:00:00Z A <a@example.com>
                """);
        String deployed = "deploy/users@v1.sql deploy/orders/base.sql deploy/users.sql";
        String others = "deploy/draft.sql revert/users.sql verify/users.sql";
        touch(deployed + " " + others);
        assertThat(applied(read())).isEqualTo(words(deployed));
        assertThat(names(read().notes())).isEqualTo(words(others));

        Files.delete(root.resolve("deploy/orders/base.sql"));
        assertThat(read().problems())
                .singleElement()
                .matches(problem -> problem.message().contains("'orders/base' has no deploy"));
    }

    @Test
    void when_migrationsAreCodeOrChangelogs_then_theyAreUnread() throws IOException {
        String code = "2_fill.go 20240101-a.ts 0003_a.py versions/ae10_a.py";
        touch(code
                + " 1_a.sql 2_fill_test.go main.go versions/__init__.py meta/0001_snapshot.json");
        write("master.xml", "<?xml version='1.0'?>\n<databaseChangeLog/>");
        assertThat(names(read().unread()))
                .containsExactlyInAnyOrderElementsOf(words(code + " master.xml"));
    }

    @Test
    void when_flywayHasMigrationsInJava_then_theyAreFoundBesideTheResources() throws IOException {
        touch("src/main/resources/db/V1__a.sql src/main/java/db/V2__Fill.java");
        MigrationFolder folder = MigrationFolder.of(
                new MigrationFiles().folder(root.resolve("src/main/resources/db")));
        assertThat(names(folder.unread())).containsExactly("src/main/java/db/V2__Fill.java");
    }

    @Test
    void when_aShellExpandsFlywaysFiles_then_theyAreReadAsTheirFolder() throws IOException {
        String names =
                "R__v.sql U1__a.sql V10__c.sql V1__a.sql V2_b.sql V3__b.sql afterMigrate.sql";
        touch(names);
        assertThat(new MigrationFiles()
                        .read(words(names).stream().map(root::resolve).toList()))
                .singleElement()
                .satisfies(folder -> {
                    assertThat(applied(folder)).isEqualTo(applied(read()));
                    assertThat(folder.problems()).isEqualTo(read().problems()).hasSize(1);
                });
    }

    @Test
    void when_pathsAreListed_then_theyKeepTheirOrderExceptAmongAdjacentMigrations()
            throws IOException {
        touch("z.sql a/V1__x.sql a/V10__x.sql a/R__x.sql b/V2__x.sql");
        touch("10.up.sql 2.down.sql 2.up.sql down.sql");
        List<Path> given = words("z.sql a b 10.up.sql 2.down.sql 2.up.sql down.sql z.sql").stream()
                .map(root::resolve)
                .toList();
        assertThat(new MigrationFiles().read(given))
                .flatMap(this::applied)
                .isEqualTo(words("z.sql a/V1__x.sql b/V2__x.sql a/V10__x.sql a/R__x.sql 2.up.sql"
                        + " 10.up.sql down.sql"));
    }
}
