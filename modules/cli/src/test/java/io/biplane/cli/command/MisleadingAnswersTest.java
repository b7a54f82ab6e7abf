package io.biplane.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;

/** The commands that explain a run say nothing untrue of it, and overlook no flag. */
class MisleadingAnswersTest {
    private static final String ROWS = """
            scenario: rows
            clusters: { e: { nodes: 1, replication: 1, storage: heap } }
            timeline:
              - { at: 100ms, id: make, sql: { virtual_cluster: main, statement: "CREATE TABLE t (a INT PRIMARY KEY)" } }
              - { at: 300ms, id: put, sql: { virtual_cluster: main, statement: "INSERT INTO t VALUES (2)" } }
              - { at: 500ms, id: get, sql: { virtual_cluster: main, statement: "SELECT a FROM t", rows: ["1"] } }
              - { at: 600ms, id: still, pause: n1, for: 100ms }
            horizon: 1s
            """;

    @TempDir
    private Path folder;

    private Session session = new Session();

    private int run(String command) {
        session = new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        return session.runIn(folder, command);
    }

    private void write(String name, String text) throws Exception {
        Files.writeString(folder.resolve(name), text);
    }

    @Test
    void runs_that_differ_in_what_a_message_says_part() throws Exception {
        write("a.yaml", ROWS);
        write("b.yaml", ROWS.replace("VALUES (2)", "VALUES (1)"));
        assertThat(run("diff ./a.yaml ./b.yaml")).isEqualTo(1);
        assertThat(session.out()).startsWith("the runs diverge at 0.300000000s");
    }

    @Test
    void variants_of_other_names_are_compared_too() throws Exception {
        write("a.yaml", ROWS + "compare: { timeline.still.for: [100ms, 200ms] }\n");
        write("b.yaml", ROWS + "compare: { timeline.still.for: [100ms, 300ms] }\n");
        assertThat(run("diff ./a.yaml ./b.yaml")).isEqualTo(1);
        assertThat(session.out())
                .contains("=== for=200ms against for=300ms ===\nthe runs diverge at 0.800");
    }

    @Test
    void the_events_of_the_first_instant_are_shown() throws Exception {
        write("a.yaml", ROWS);
        run("replay ./a.yaml --step --from 600ms --until 650ms");
        assertThat(session.out()).contains("host.pause");
    }

    @Test
    @Tag("slow")
    void statements_that_make_the_rows_of_a_demand_stay() throws Exception {
        write("a.yaml", ROWS);
        assertThat(run("shrink ./a.yaml --jobs 1 --out ./small.yaml")).isZero();
        assertThat(session.out()).contains("step get: rows were [[2]]").doesNotContain("pause");
    }

    @Test
    @Tag("slow")
    void so_do_those_before_a_demand_that_repeats() throws Exception {
        write("a.yaml", """
                scenario: rows
                clusters: { e: { nodes: 1, replication: 1, storage: heap } }
                horizon: 1s
                timeline:
                  - { at: 100ms, sql: { virtual_cluster: main, statement: "CREATE TABLE t (a INT PRIMARY KEY)" } }
                  - { at: 300ms, sql: { virtual_cluster: main, statement: "INSERT INTO t VALUES (2)" } }
                  - { every: 200ms, between: [500ms, 800ms], id: get, sql: { virtual_cluster: main, statement: "SELECT a FROM t", rows: ["1"] } }
                """);
        assertThat(run("shrink ./a.yaml --jobs 1 --out ./small.yaml")).isZero();
        assertThat(session.out()).contains("step get#1: rows were [[2]]");
    }

    @Test
    void sweeps_are_compared_by_what_the_bounds_of_each_step_measured() throws Exception {
        String pauses = """
                scenario: pauses
                clusters: { e: { nodes: 1, replication: 1, storage: heap } }
                timeline: [ { at: 100ms, id: a, pause: n1, for: 100ms }, { at: 400ms, id: p, pause: n1, for: 200ms } ]
                horizon: 1s
                expect: { during pause: { duration: < 1s } }
                """;
        write("a.yaml", pauses);
        write("b.yaml", pauses.replace("for: 200ms", "for: 300ms"));
        run("run ./a.yaml --seeds 1..2 --out ./a");
        run("run ./b.yaml --seeds 1..2 --out ./b");
        assertThat(run("compare ./a/latest ./b/latest")).isZero();
        assertThat(session.out())
                .containsPattern("during pause \\(p\\) max .*200.*300")
                .doesNotContain("(a) max");
    }

    @Test
    @Tag("slow")
    void a_story_ends_with_its_failure() throws Exception {
        write("a.yaml", """
                scenario: gone
                clusters: { e: { nodes: 3, storage: heap } }
                timeline: [ { at: 1s, wipe: [n1, n2] } ]
                budget: { quiet: [[2s, 4s]] }
                expect: { overall: { ranges_lost: at least 0 } }
                horizon: 4s
                """);
        assertThat(run("shrink ./a.yaml --jobs 1 --out ./small.yaml")).isZero();
        assertThat(session.out()).doesNotContainPattern("(?m)^ +([5-9]|[0-9]{2})\\.[0-9]{3}s  ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replay ./past --seed 7                   | --seed 7 changes a file
            shrink ./past --set horizon=2s           | --set horizon=2s changes a file
            blame ./past --strict                    | --strict changes a file
            blame ./a.yaml --out ./a.yaml            | is there already, and no .svg file
            replay ./a.yaml --until 1s --format json | --format json prints the results of a whole run
            failover --csv ./a.yaml                  | is there already, and no .csv file
            failover --csv ./b --out ./b             | name the same file
            failover --only ,                        | --only names no kind
            failover --jobs 0                        | --jobs has to be 1 or more
            """)
    void what_would_be_overlooked_or_lost_is_refused(String command, String told) throws Exception {
        write("a.yaml", ROWS);
        Files.createDirectory(folder.resolve("past"));
        assertThat(run(command)).isEqualTo(2);
        assertThat(session.err()).contains(told);
        assertThat(folder.resolve("a.yaml")).hasContent(ROWS);
    }
}
