package io.biplane.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A lesson is checked, played and replayed. {@code LessonsTest} in modules/gateway plays all
 * bundled ones.
 */
class LessonTest {
    private static final String OWN = """
            scenario: a copy
            clusters: { east: { nodes: 3, storage: heap } }
            load: { app: { workload: kv, clients: 2, rate: 10/s } }
            lesson:
              steps:
                - title: Add
                  explain: Some arithmetic
                  predict: { question: How much, choices: { Two: 2, Three: 3 } }
                  act:
                    - { in: main, type: SELECT 1 + 1, id: sum }
                    - '\\fault kill n3'
                    - until: down(n3)
                      within: 1s
                    - measure: 1s
                  reveal:
                    - { label: Sum, value: result(sum), expect: 2 }
                    - { label: Slowest, value: app.max }
                  conclude: As it should be
              exercise: Subtract
            """;

    @TempDir
    private Path folder;

    /** Exit code 0 says that each value under {@code expect} was met. */
    private static String play(String name) {
        Session session = new Session();
        int code = session.run("lesson", name, "--headless");
        assertThat(code).as(session.out() + session.err()).isZero();
        assertThat(session.out()).contains(": Exercise ==").doesNotContain(": no data");
        return session.out();
    }

    /** The first value with that label; a duration in milliseconds. */
    private static double value(String out, String label) {
        Matcher value = Pattern.compile("\\* " + Pattern.quote(label) + ": ([\\d.]+)(s?)")
                .matcher(out);
        assertThat(value.find()).as("%s in %s", label, out).isTrue();
        return Double.parseDouble(value.group(1)) * (value.group(2).isEmpty() ? 1 : 1000);
    }

    private String own(String text) throws IOException {
        return Files.writeString(folder.resolve("own.yaml"), text).toString();
    }

    @Test
    void a_value_that_contradicts_the_lesson_is_marked_and_its_conclusion_is_left_out()
            throws IOException {
        Session session = new Session();

        assertThat(session.run("lesson", "--headless", own(OWN.replace("1 + 1", "1 + 2"))))
                .isEqualTo(1);
        assertThat(session.out())
                .contains("Sum: 3   UNEXPECTED: the lesson expects 2", "The answer: Three")
                .doesNotContain("As it should be");
    }

    @Test
    void a_state_that_is_never_reached_ends_the_lesson() throws IOException {
        Session session = new Session();

        assertThat(session.run("lesson", "--headless", own(OWN.replace("down(n3)", "drained(n1)"))))
                .isEqualTo(1);
        assertThat(session.out())
                .contains("the state `drained(n1)` was not reached within 1s")
                .doesNotContain("Exercise");
    }

    @Test
    void an_exercise_must_need_its_answer_and_be_solved_by_it() throws IOException {
        String text = OWN.replace("exercise: Subtract", """
                exercise:
                    task: Repair it
                    goals: [{ label: Down, value: nodes_down, expect: 0, otherwise: Start n3 }]
                    answer: ['\\fault restart n3', wait: 2s]\
                """);
        assertThat(play(own(text)))
                .containsSubsequence(
                        "[missed] Down: 1 [n3] (goal: 0)",
                        "Start n3",
                        "[reached] Down: 0",
                        "Recap");

        Session session = new Session();
        assertThat(session.run("lesson", "--headless", own(text.replace("expect: 0", "expect: 1"))))
                .isEqualTo(1);
        assertThat(session.run("lesson", "--headless", own(text.replace("restart n3", "kill n2"))))
                .isEqualTo(1);
        assertThat(session.out())
                .containsSubsequence("reached before the student", "does not reach the goals");
    }

    @Test
    void lint_and_lesson_report_a_mistake_with_its_place() throws IOException {
        assertThat(new Session().run("lint", own(OWN))).isZero();
        String file = own(OWN.replace("app.max", "ap.max"));
        for (String command : List.of("lint", "lesson")) {
            Session session = new Session();

            assertThat(session.run(command, file)).isEqualTo(4);
            assertThat(session.err())
                    .contains("own.yaml:17:36: unknown load 'ap' (did you mean 'app'?)");
        }
    }

    @Test
    void lessons_are_listed_and_can_be_copied() {
        Session session = new Session();

        assertThat(session.run("lesson")).isZero();
        assertThat(session.run("lesson", "5", "--source")).isZero();
        assertThat(session.run("lesson", "drian")).isEqualTo(2);
        assertThat(session.out()).contains("8  failover", "scenario: A drain");
        assertThat(session.err()).contains("did you mean 'drain'?");
    }

    @Test
    void a_live_lesson_shows_the_headless_values_and_follows_a_rewind_and_a_replay()
            throws IOException {
        String file = own(OWN);
        String recording = folder.resolve("lesson.session").toString();
        Session live = new Session().with("HOME", folder.toString()).withInput("""
                        \\time x10
                        \\lesson next 1
                        \\lesson next
                        \\time rewind to 0s
                        \\lesson next 7
                        \\lesson next 2
                        \\lesson
                        \\q
                        """);

        assertThat(live.run(
                        "lesson",
                        file,
                        "--record",
                        recording,
                        "--sql-port",
                        "18400",
                        "--http-port",
                        "18700"))
                .isZero();
        Session replay = new Session();
        assertThat(replay.run("replay", recording)).isZero();

        assertThat(live.err()).contains("Console: http://127.0.0.1:");
        assertThat(live.out())
                .containsSubsequence(
                        "Your guess: Two", "Exercise", "rewound to 0.000s; time is paused");
        assertThat(replay.out())
                .doesNotContain("Exercise")
                .contains("guess a number from 1 to 2", "Your guess: Three", "The answer: Two");
        assertThat(value(replay.out(), "Slowest")).isEqualTo(value(play(file), "Slowest"));
        assertThat(replay.err()).contains("equal to the recorded one");
    }
}
