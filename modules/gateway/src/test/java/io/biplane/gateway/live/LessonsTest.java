package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.demo.LessonPlans;
import io.biplane.scenario.lesson.BundledLessons;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Each bundled lesson makes its point. Its exercise rejects its wrong answers, and accepts its
 * answer.
 */
@Tag("slow")
class LessonsTest {
    private final StringBuilder printed = new StringBuilder();
    private HeadlessLesson player;

    private void open(String text) throws Exception {
        player = new HeadlessLesson(
                LessonPlans.of(text), page -> printed.append(page).append('\n'), () -> false);
    }

    /** Returns the right choice of each prediction. */
    private List<String> play(String name) throws Exception {
        open(BundledLessons.text(name));
        assertThat(player.play()).as("%s", printed).isTrue();
        assertThat(printed.substring(0, printed.indexOf(": Exercise ==")))
                .doesNotContain(": no data");
        return printed.toString()
                .lines()
                .filter(line -> line.startsWith("The answer: "))
                .map(line -> line.substring("The answer: ".length()))
                .toList();
    }

    @AfterEach
    void close() {
        player.close();
    }

    private String type(String line) {
        List<String> answers = new ArrayList<>();
        assertThat(player.type(line, answers::add)).isTrue();
        return answers.getFirst();
    }

    /**
     * The first value with that label, from the page with that title on; a duration in
     * milliseconds.
     */
    private double value(String title, String label) {
        Matcher value = Pattern.compile("\\* " + Pattern.quote(label) + ": ([\\d.]+)(s?)")
                .matcher(printed);
        assertThat(value.find(printed.indexOf(title)))
                .as("%s in %s", label, printed)
                .isTrue();
        return Double.parseDouble(value.group(1)) * (value.group(2).isEmpty() ? 1 : 1000);
    }

    private double value(String label) {
        return value("", label);
    }

    @Test
    void data_users_and_settings_are_separate() throws Exception {
        assertThat(play("two-planes"))
                .containsExactly(
                        "An error",
                        "An error, because there is no such table",
                        "Yes",
                        "Still auto",
                        "on, because the operator wins");
    }

    @Test
    void three_dead_nodes_are_accepted_only_if_every_range_keeps_a_majority() throws Exception {
        assertThat(play("control-plane-down")).containsExactly("All of them", "It hangs", "Yes");
        assertThat(value("Shop operations now")).isGreaterThan(0.9 * value("On the normal day"));
        // Under the worked answer both planes really work.
        assertThat(type("\\vc in system CREATE VIRTUAL CLUSTER news"))
                .isEqualTo("CREATE VIRTUAL CLUSTER");
        assertThat(type("\\vc in shop INSERT INTO orders VALUES (1)")).startsWith("INSERT");
        type("\\fault restart [n2, n4, n7]");
        type("\\time run 10ms");

        List<List<String>> replicas = type("\\demo ranges")
                .lines()
                .skip(2)
                .map(row -> List.of(row.split("\\s{2,}", -1)[3].split(" ", -1)))
                .toList();
        SimCluster cluster = player.world().clusters().all().getFirst();
        List<List<String>> accepted = new ArrayList<>();
        List<List<String>> triples =
                triples(cluster.nodes().stream().map(SimNode::name).toList());
        for (List<String> triple : triples) {
            // To the goal a paused node is as good as a dead one, and it needs no new process.
            triple.forEach(node -> cluster.node(node).host().pause());
            String check = type("\\lesson check");
            assertThat(type("\\lesson check")).isEqualTo(check);
            triple.forEach(node -> cluster.node(node).host().resume());

            boolean keepsMajorities = replicas.stream()
                    .allMatch(
                            own -> 2 * own.stream().filter(triple::contains).count() < own.size());
            assertThat(check)
                    .as("%s", triple)
                    .contains((keepsMajorities ? "[reached]" : "[missed]")
                            + " Ranges without a majority");
            if (keepsMajorities) {
                accepted.add(triple);
            }
        }
        assertThat(triples).hasSize(84);
        assertThat(accepted)
                .contains(List.of("n2", "n4", "n7"))
                .doesNotContain(List.of("n3", "n4", "n5"));
    }

    private static List<List<String>> triples(List<String> nodes) {
        List<List<String>> triples = new ArrayList<>();
        for (int a = 0; a < nodes.size(); a++) {
            for (int b = a + 1; b < nodes.size(); b++) {
                for (int c = b + 1; c < nodes.size(); c++) {
                    triples.add(List.of(nodes.get(a), nodes.get(b), nodes.get(c)));
                }
            }
        }
        return triples;
    }

    @Test
    void a_data_plane_is_down_beside_a_working_neighbour_and_control_plane() throws Exception {
        assertThat(play("data-plane-down"))
                .containsExactly("Less than a second, if at all", "All of them", "None");
    }

    @Test
    void only_the_death_of_the_leaseholder_is_an_outage() throws Exception {
        assertThat(play("leaseholder-dies"))
                .containsExactly(
                        "Less than 20 ms", "Less than a second, if at all", "A few seconds", "Yes");
        assertThat(printed).containsPattern("Node with the lease now: n[13]");
        assertThat(value("Median write")).isGreaterThan(value("Median read"));
    }

    @Test
    void only_the_virtualized_drain_refuses_flows_and_slows_scans_more() throws Exception {
        assertThat(play("drain"))
                .containsExactly("About the same", "None", "Some are sent to n3 and refused");
        assertThat(value("Scan p90 in this drain"))
                .isGreaterThan(2 * value("Scan p90 before"))
                .isGreaterThan(1.5 * value("Scan p90 in the plain drain"));
        // The setting that came after the drain meets its own goal, but not the drain's.
        assertThat(printed.substring(
                        printed.indexOf("Wrong answer 1"), printed.indexOf("Wrong answer 2")))
                .contains("[reached] The shop saves statistics", "[reached] n2 is drained")
                .containsPattern("\\[missed] Flows refused during its drain: \\d+");
    }

    @Test
    void an_upgrade_has_an_order_and_a_point_of_no_return() throws Exception {
        assertThat(play("upgrade"))
                .containsExactly(
                        "Still 25.1",
                        "It is still there",
                        "No, something else must come first",
                        "Still 25.1",
                        "No, it refuses");
    }

    @Test
    void admission_control_protects_the_quiet_neighbour_at_little_cost() throws Exception {
        String fair = "Take turns";
        assertThat(play("noisy-neighbour")).hasSize(3).startsWith("It rises further");
        assertThat(value(fair, "Shop median")).isLessThan(value(fair, "Shop median before") / 3);
        assertThat(value(fair, "Batch operations"))
                .isGreaterThan(0.85 * value(fair, "Batch operations before"));
    }

    @Test
    void a_failover_loses_the_writes_within_the_lag() throws Exception {
        assertThat(play("failover"))
                .containsExactly(
                        "More than 10 seconds", "None, until someone acts", "Only the tea");
        assertThat(value("Age of the recovery point (RPO)")).isLessThan(value("Largest lag"));
    }

    @Test
    void a_students_failover_waits_for_the_lessons_own() throws Exception {
        open(BundledLessons.text("failover"));

        for (String line : List.of(
                "\\stream failover standby", "\\stream switch", "\\fault failover: standby")) {
            assertThat(type(line)).contains("time is paused", "step 'Fail over'");
        }
        assertThat(player.world().watch().faults().windows()).isEmpty();
    }

    @Test
    void only_the_database_that_pays_for_it_survives_its_region() throws Exception {
        assertThat(play("region-lost"))
                .containsExactly(
                        "One trip to us-east1",
                        "One trip to another region",
                        "None",
                        "They are slower");
    }

    private static final String OWN = """
            scenario: own
            clusters: { east: { nodes: 1, replication: 1, storage: heap } }
            load: { app: { workload: kv, clients: 1, rate: 2/s } }
            horizon: 6s
            lesson:
              steps: [{ title: Read, explain: Nothing happens }]
              exercise:
                task: Make tea
                check: [{ in: main, type: SELECT item FROM tea, id: drink }, measure: 2s]
                goals:
                  - { label: Row, value: result(drink), expect: tea }
                  - { label: Load, value: app.throughput, expect: at least 1/s }
                answer:
                  - { in: main, type: "CREATE TABLE tea (item TEXT); INSERT INTO tea VALUES ('tea')" }
                wrong:
                  - { act: [wait: 10s], misses: Row, undo: [] }
            """;

    @Test
    void an_error_reaches_no_goal_with_its_words_and_a_load_outlasts_the_horizon()
            throws Exception {
        open(OWN);

        assertThat(player.play()).as("%s", printed).isTrue();
        assertThat(printed)
                .contains("[missed] Row: ERROR 42P01", "(goal: tea, without an error)")
                .doesNotContain("[missed] Load");
    }

    @Test
    void an_accepted_wrong_answer_fails_the_lesson() throws Exception {
        open(OWN + """
                      - { act: [wait: 1s], misses: Load, undo: [] }
                      - act: [{ in: main, type: "CREATE TABLE tea (item TEXT); INSERT INTO tea VALUES ('tea')" }]
                """);

        assertThat(player.play()).isFalse();
        // The answer can create the table, because the steps were played again.
        assertThat(printed)
                .containsSubsequence(
                        "UNEXPECTED: wrong answer 2 reaches the goal 'Load'",
                        "UNEXPECTED: wrong answer 3 reaches the goals",
                        "Playing the steps again",
                        "The worked answer",
                        "[reached] Row");
    }
}
