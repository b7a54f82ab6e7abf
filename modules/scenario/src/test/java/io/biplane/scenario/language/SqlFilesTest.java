package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.SetUpSpec;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A scenario reads its SQL files from beside it, and then contains them. */
class SqlFilesTest {
    private static final String HEAD = "scenario: s\nclusters: { e: { nodes: 1 } }\n";

    @TempDir
    Path folder;

    private Path write(String name, String text) throws Exception {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private ScenarioFile load(String keys) throws Exception {
        return ScenarioFile.load(write("s.yaml", HEAD + keys), Overrides.NONE);
    }

    private static List<String> setUp(Scenario scenario) {
        return scenario.setUp().stream()
                .flatMap(file -> file.statements().stream())
                .map(SqlStatement::text)
                .toList();
    }

    @Test
    void when_setUpIsAFolder_then_itsMigrationsRunByVersionWithoutTheirUndoing() throws Exception {
        write("db/V10__c.sql", "SELECT 10");
        write("db/V2__b.sql", "SELECT 2;\n-- +goose Down\nDROP TABLE t;");
        write("db/V1_1__a.sql", "SELECT 1.1");
        write("db/V1__a.sql", "SELECT 1");
        write("db/R__views.sql", "SELECT 'last'");
        write("db/U2__b.sql", "DROP TABLE t");
        write("db/3_x.down.sql", "DROP TABLE t");
        write("db/README.md", "no SQL");
        ScenarioFile file = load("setup: [./db/]");
        List<String> expected =
                List.of("SELECT 1", "SELECT 1.1", "SELECT 2", "SELECT 10", "SELECT 'last'");
        assertThat(setUp(file.scenarios(1).getFirst())).isEqualTo(expected);
        ScenarioFile stored = ScenarioFile.parse("s.yaml", file.expanded(1), Overrides.NONE);
        assertThat(setUp(stored.scenarios(1).getFirst())).isEqualTo(expected);
    }

    @Test
    void when_aMigrationOnlyLooksLikeAnUndoing_then_itRuns() throws Exception {
        write("db/1_scale_up.sql", "SELECT 1");
        write("db/2_scale_down.sql", "SELECT 2");
        write("db/3_create_up.sql", "SELECT 3\n-- +migrate Down\nDROP TABLE t");
        write("db/3_drop_down.sql", "DROP TABLE t");
        write("db/4.do.sql", "SELECT '\n-- +goose Down\n'; /*\n-- migrate:down\n*/ SELECT 4");
        write("db/4.undo.sql", "DROP TABLE t");
        write("db/5_x.sql", "-- migrate:down\nDROP TABLE t;\n-- migrate:up\nSELECT 5");
        write("db/5_x.rollback.sql", "DROP TABLE t");
        write("db/views_up.sql", "SELECT 6");
        write("db/views_down.sql", "DROP VIEW v");
        assertThat(setUp(load("setup: db").scenarios(1).getFirst()))
                .containsExactly(
                        "SELECT 1",
                        "SELECT 2",
                        "SELECT 3",
                        "SELECT '\n-- +goose Down\n'",
                        "SELECT 4",
                        "SELECT 5",
                        "SELECT 6");
    }

    @Test
    void when_aFolderIsRead_then_aNoteSaysHowAndUseLastsUntilAnEntryNamesItsDatabase()
            throws Exception {
        write("db/sqitch.plan", "b\na\n");
        write("db/deploy/a.sql", "SELECT 2");
        write("db/deploy/b.sql", "SELECT 1");
        write("db/revert/b.sql", "SELECT 0");
        write("c.sql", "SELECT 3");
        ScenarioFile file = load("setup: [db, c.sql, { path: c.sql, database: d }]");
        assertThat(file.notes())
                .map(Note::text)
                .containsExactly("layout: Sqitch; skipped: it is no deploy script (b.sql)");
        Scenario stored = ScenarioFile.parse("s.yaml", file.expanded(1), Overrides.NONE)
                .scenarios(1)
                .getFirst();
        assertThat(setUp(stored)).containsExactly("SELECT 1", "SELECT 2", "SELECT 3", "SELECT 3");
        assertThat(stored.setUp())
                .map(SetUpSpec::continues)
                .containsExactly(false, true, true, false);
    }

    @Test
    void when_aFileIsSavedOnWindows_then_itGivesTheSameScenario() throws Exception {
        String clean = "-- café\nSELECT 'a\n\n\tb ';\nSELECT 2";
        write("a.sql", clean + "\n");
        String expected = load("setup: a.sql").expanded(1);
        write("a.sql", "\uFEFF" + clean.replace("\n", "\r\n"));
        assertThat(load("setup: a.sql").expanded(1)).isEqualTo(expected);
        Files.writeString(folder.resolve("a.sql"), "\uFEFF" + clean, StandardCharsets.UTF_16LE);
        assertThat(load("setup: a.sql").expanded(1)).isEqualTo(expected);
        assertThat(setUp(ScenarioFile.parse("s", expected, Overrides.NONE)
                        .scenarios(1)
                        .getFirst()))
                .containsExactly("SELECT 'a\n\n\tb '", "SELECT 2");
    }

    /** A remote worker gets only this text. */
    @ParameterizedTest
    @CsvSource({"''", "'files: { unused.sql: SELECT 3 }'"})
    void when_variantsNameOtherFiles_then_theTextContainsThemAll(String more) throws Exception {
        write("a.sql", "SELECT 1");
        write("b.sql", "SELECT 2");
        String text = load("setup: a.sql\ncompare: { setup: [a.sql, b.sql] }\n" + more)
                .text();
        assertThat(ScenarioFile.parse("s.yaml", text, Overrides.NONE).scenarios(1))
                .map(SqlFilesTest::setUp)
                .containsExactly(List.of("SELECT 1"), List.of("SELECT 2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            setup: nowhere.sql                                                          | s.yaml:3:8: there is no file
            setup: open.sql                                                             | open.sql:2:1: this transaction never ends
            setup: coded                                                                | 2_fill.go:1:1: the set-up would be incomplete
            setup: latin.sql                                                            | 'latin.sql' is not a text file in UTF-8
            setup: big.sql                                                              | the SQL files have more than 4 MiB
            load: { a: { workload: sql } }                                              | needs a script
            load: { a: { workload: kv, scripts: { open.sql: 1 } } }                     | workload kv has no 'scripts'
            load: { a: { workload: kv, regions: { default: 60% } } }                    | the shares add up to 60%
            expect: { always: [{ sql: SELECT true }, { sql: SELECT true }] }            | two checks are called
            """)
    void when_theSqlOfAScenarioIsWrong_then_theProblemSaysWhere(String keys, String problem)
            throws Exception {
        write("coded/1.sql", "SELECT 1");
        write("coded/2_fill.go", "package coded");
        write("open.sql", "SELECT 1;\nBEGIN;\nSELECT 2;");
        Files.writeString(folder.resolve("latin.sql"), "SELECT 'é'", StandardCharsets.ISO_8859_1);
        write("big.sql", keys.contains("big") ? " ".repeat(5 << 20) : "");
        assertThat(catchThrowableOfType(InvalidScenario.class, () -> load(keys)).problems())
                .map(Problem::render)
                .anyMatch(text -> text.contains(problem));
    }

    @Test
    void when_aStepOrBoundNamesWhatTheSqlLacks_then_itIsAProblem() throws Exception {
        write("schema.sql", "CREATE TABLE IF NOT EXISTS public.orders(id INT)");
        write("New Order.sql", "SELECT 1");
        String keys = """
                setup: schema.sql
                load: { shop: { workload: sql, scripts: { New Order.sql: 1 } } }
                timeline: [{ at: 1s, kill: leaseholder(main.%s) }]
                expect: { overall: { shop.%s.errors: 0 } }
                """;
        assertThat(load(keys.formatted("orders", "new_order")).scenarios(1)).hasSize(1);
        assertThat(catchThrowableOfType(
                                InvalidScenario.class,
                                () -> load(keys.formatted("shop", "new_ordr")))
                        .problems())
                .map(Problem::message)
                .containsExactly(
                        "there is no table 'shop' here",
                        "workload sql has no operation 'new_ordr' (did you mean 'new_order'?)");
    }

    @ParameterizedTest
    @CsvSource({"20Mbit/s, 2500000", "25kB/s, 25000", "1.5 Gbps, 187500000", "2KiB/s, 2048"})
    void when_aBandwidthHasAUsualUnit_then_itIsAccepted(String text, long bytes) throws Exception {
        Scenario scenario =
                load("disk: { bandwidth: " + text + " }").scenarios(1).getFirst();
        assertThat(scenario.environment().disk().bytesPerSecond()).isEqualTo(bytes);
    }
}
