package io.biplane.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Nothing passes because a flag was overlooked or nothing was looked at, and a store takes no file
 * of its user's.
 */
class GreenForNothingTest {
    private static final String LOAD = """
            scenario: load
            clusters: { e: { nodes: 1, replication: 1, storage: heap } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s } }
            horizon: 1s
            """;
    private static final String CHECKED = LOAD + "expect: { always: linearizable(kv) }\n";

    @TempDir
    private Path folder;

    private Session session;

    private int run(String command) {
        session = new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        return session.runIn(folder, command);
    }

    private void write(String name, String text) throws Exception {
        Files.writeString(folder.resolve(name), text);
    }

    @BeforeEach
    void files() throws Exception {
        write("a.yaml", CHECKED);
        write("h.edn", """
                {:process 0 :type :invoke :f :read}
                {:process 0 :type :ok :f :read :value 1}
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            check ./ --budget p99<1ns                      | --budget needs --model
            check ./ --load kv                             | --load needs --model
            check ./h.edn -m register --only raed          | has no 'raed' (did you mean 'read'?)
            check ./h.edn -m register --load kv            | --load: the history has no 'kv'
            check ./h.edn -m register --draw ./a.yaml      | exists and is not an .svg file
            check ./h.edn -m list-append:read-committed --level serializable | --level has no effect
            run ./a.yaml --set nodes=1..3 --concurrency 2n | are random or compared
            workload init pgbench --url postgres://h:99999 | is no URL
            """)
    void wrong_usage_is_told(String command, String words) {
        assertThat(run(command)).as(session.err()).isEqualTo(2);
        assertThat(session.err()).contains(words);
    }

    @Test
    void a_history_may_lack_one_of_the_operations_that_are_asked_for() {
        assertThat(run("check ./h.edn -m register --only read,write"))
                .as(session.err())
                .isEqualTo(1);
    }

    @Test
    void a_run_with_nothing_to_check_is_not_valid() throws Exception {
        write("a.yaml", LOAD.replace("rate: 20/s", "rate: 20/s, default_checks: false"));
        run("run ./a.yaml");

        assertThat(run("check ./store/latest")).isEqualTo(3);
        assertThat(run("check ./store/latest ./store/latest")).isEqualTo(3);

        write("store/latest/scenario.yaml", LOAD + "nonsense: 1\n");
        assertThat(run("check ./store/latest")).isEqualTo(4);
    }

    @Test
    void nor_is_one_that_was_never_served() throws Exception {
        write("a.yaml", CHECKED.replace("rate: 20/s", "rate: 20/s, timeout: 1us"));
        run("run ./a.yaml");

        assertThat(run("check ./store/latest")).isEqualTo(3);
        assertThat(session.out()).contains("no operation was acknowledged");
    }

    @Test
    void variants_that_take_the_same_course_are_told() throws Exception {
        write(
                "a.yaml",
                LOAD + "compare: { load.kv.timeout: [5s, 5000ms], load.kv.clients: [1, 2] }\n");

        run("run ./a.yaml");

        assertThat(session.out().lines().filter(line -> line.contains("ran exactly as")))
                .hasSize(2);
    }

    @Test
    void a_verb_that_the_timeline_lacks_makes_no_strict_run_its_control() throws Exception {
        write("a.yaml", LOAD + "timeline: [{ at: 100ms, pause: n1, for: 100ms }]\n");

        assertThat(run("run ./a.yaml --faults kill --strict")).isEqualTo(4);

        assertThat(session.err()).contains("the timeline has no kill");
    }

    @Test
    void a_report_tells_what_buggify_has_done() throws Exception {
        write("a.yaml", LOAD + "buggify: all\n");

        run("run ./a.yaml");

        assertThat(folder.resolve("store/latest/report.html"))
                .content()
                .containsPattern("buggify point fired: [a-z._]+ [1-9]");
    }

    @Test
    void clients_for_each_node_go_by_the_cluster_of_their_load() throws Exception {
        write("a.yaml", """
                scenario: two sizes
                clusters: { east: { nodes: 3 }, west: { nodes: 5 } }
                load: { e: { cluster: east, workload: kv }, w: { cluster: west, workload: kv } }
                """);

        run("lint --expanded ./a.yaml --concurrency 2n");

        assertThat(session.out()).containsSubsequence("clients: 6", "clients: 10");
    }

    @Test
    void a_run_that_an_invariant_has_stopped_is_undecided() throws Exception {
        write("a.yaml", """
                scenario: stopped
                clusters: { e: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 10, timeout: 1s } }
                horizon: 10s
                timeline:
                  - { at: 1s, lost_sync: all_nodes }
                  - { at: 2s, power_off: all_nodes, for: 1s }
                expect: { always: [linearizable(kv)] }
                """);
        assertThat(run("run ./a.yaml")).isEqualTo(1);

        assertThat(run("check ./store/latest")).isEqualTo(3);
        assertThat(session.out()).contains("the run has stopped before its final reads");
    }

    @Test
    void an_interrupted_run_is_undecided_and_explained_as_far_as_it_came() throws Exception {
        write("a.yaml", CHECKED + "compare: { load.kv.clients: [2, 3] }\n");
        run("run ./a.yaml");
        Path line = folder.resolve("store/latest/replay.txt");
        Files.writeString(
                line, Files.readString(line).replaceAll(",[0-9a-f]+\n", " until=900000000000\n"));
        Files.delete(folder.resolve("store/latest/clients=3/history.jsonl"));

        assertThat(run("check ./store/latest")).as(session.err()).isEqualTo(3);
        assertThat(session.out()).contains("the run was interrupted");

        run("explain ./store/latest --op 1");
        assertThat(session.out() + session.err()).contains("took").doesNotContain("No operation");
    }

    @Test
    void the_replay_of_an_interrupted_run_is_held_to_its_checkpoints() throws Exception {
        run("run ./a.yaml");
        Path past = folder.resolve("store/latest").toRealPath();
        Path line = past.resolve("replay.txt");
        Files.writeString(line, Files.readString(line).strip() + " until=500000000\n");
        Path checkpoints = past.resolve("checkpoints.tsv");
        Files.writeString(checkpoints, Files.readString(checkpoints) + "\t900\tab\n");

        assertThat(run("replay " + past)).as(session.err()).isZero();
        assertThat(session.err())
                .containsSubsequence("was interrupted at 500ms", "none of its checkpoints differs");

        Files.writeString(checkpoints, "\t0\tab\n");
        assertThat(run("replay " + past)).as(session.err()).isEqualTo(5);
        assertThat(session.err()).contains("the traces diverge before 0s");
    }

    @Test
    void each_of_several_files_has_its_own_report() throws Exception {
        write("b.yaml", LOAD);

        run("run ./a.yaml ./b.yaml");

        assertThat(session.out())
                .containsPattern("report  .*/a/.*/report.html")
                .doesNotContain("latest");
    }

    @Test
    void a_store_leaves_other_files_alone() throws Exception {
        write("index.html", "mine");
        write("latest", "mine");

        assertThat(run("run ./a.yaml --out ./")).isZero();

        assertThat(folder.resolve("index.html")).hasContent("mine");
        assertThat(folder.resolve("latest")).hasContent("mine");
        assertThat(session.out()).containsPattern("report  .*/a/.*/report.html");
    }
}
