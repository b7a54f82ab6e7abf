package io.biplane.scenario.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.source.Problem;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.OptionalDouble;

class LessonFileTest {
    private static final String SOUND = """
            scenario: a lesson
            clusters: { east: { nodes: 3 } }
            load: { app: { workload: kv } }
            lesson:
              steps:
                - title: First
                  id: first
                  explain: Some text
                  predict: { question: Why, choices: { Quick: < 1s, Slow: at least 1s } }
                  act:
                    - '\\fault kill n2'
                    - { in: main, type: SELECT 1, id: one }
                    - until: down(n2)
                    - wait: 1s
                  reveal:
                    - { label: A, value: app.p99, of: first, expect: < 2s }
                    - { label: B, value: outcome(one), expect: succeeded }
                    - { label: C, value: node(leaseholder(main.app)) }
              exercise:
                task: Try it
                goals: [{ label: D, value: state(live(n2)), expect: "yes" }]
                answer: ['\\vc ls']
                wrong: [{ act: ['\\fault kill n3'], misses: D }]
            """;

    private static List<Problem> problems(String text) {
        InvalidScenario invalid = catchThrowableOfType(
                InvalidScenario.class, () -> LessonFile.parse("a.yaml", text, Overrides.NONE));
        assertThat(invalid).isNotNull();
        return invalid.problems();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            id: first        | di: first           | 7:7   | unknown key 'di'
            Quick: < 1s      | Quick: 3            | 9:51  | '3' is no bound for app.p99
            kill n2          | kill n7             | 11:11 | n7
            kill n2          | kil n2              | 11:11 | did you mean 'kill'
            fault kill n2    | time x10            | 11:11 | a lesson cannot type \\time
            in: main         | in: mian            | 12:17 | did you mean 'main'
            "in: main, "     | ""                  | 12:19 | a statement needs a virtual cluster
            down(n2)         | dwon(n2)            | 13:18 | did you mean 'down'
            down(n2)         | finalized(main)     | 13:18 | needs a version
            wait: 1s         | wait: soon          | 14:17 | soon
            wait: 1s         | { wait: 1s, id: x } | 14:27 | 'id' is for a line
            app.p99          | ap.p99              | 16:30 | unknown load 'ap'
            app.p99          | app.p98             | 16:30 | unknown metric
            of: first        | of: frist           | 16:43 | unknown step 'frist'
            outcome(one)     | outcome(two)        | 17:30 | unknown line 'two'
            expect: succeeded | expect: ok         | 17:52 | unknown outcome 'ok'
            main.app         | main.kv             | 18:30 | kv
            live(n2)         | event(node.booted)  | 21:32 | an event is no state
            state(live(n2))  | nodes_down          | 21:52 | yes
            "['\\vc ls']" | "[{ type: '\\vc ls', id: x }]" | 22:36 | has no 'id'
            misses: D        | misses: E           | 23:48 | unknown goal 'E'
            kill n3          | kill n8             | 23:21 | n8
            "label: D,"      | "during: down(n1), label: D," | 21:23 | 'during' is for metrics
            nodes: 3         | nodes: many         | 2:28  | many
            """)
    void a_mistake_is_reported_at_its_place(String from, String to, String place, String message) {
        assertThat(problems(SOUND.replace(from, to))).singleElement().satisfies(problem -> {
            assertThat(problem.position()).hasToString("a.yaml:" + place);
            assertThat(problem.message()).contains(message);
        });
    }

    @Test
    void mistakes_of_the_scenario_and_of_the_lesson_are_reported_together() {
        String text = SOUND.replace("nodes: 3", "nodes: x").replace("wait: 1s", "wait: x");

        assertThat(problems(text)).extracting(one -> one.position().line()).containsExactly(2, 14);
    }

    @Test
    void a_scenario_is_no_lesson() throws InvalidScenario {
        String scenario = SOUND.substring(0, SOUND.indexOf("lesson:"));

        assertThat(LessonFile.parse("a.yaml", scenario, Overrides.NONE)).isEmpty();
    }

    @Test
    void words_fit_only_whole() {
        for (String other : List.of("10", "0.5", "1.0", "-0", "0-upgrading")) {
            assertThat(new Expected.Words("0").fits(other, OptionalDouble.empty()))
                    .as(other)
                    .isFalse();
        }
        assertThat(new Expected.Words("0").fits("0", OptionalDouble.empty())).isTrue();
    }

    @Test
    void each_bundled_lesson_reads_back_from_a_recording_and_checks_its_predictions()
            throws InvalidScenario {
        for (String name : BundledLessons.NAMES) {
            LessonFile file = LessonFile.parse(name, BundledLessons.text(name), Overrides.NONE)
                    .orElseThrow();
            LessonFile copy =
                    LessonFile.parse(name, file.expanded(), Overrides.NONE).orElseThrow();

            assertThat(copy.expanded()).isEqualTo(file.expanded());
            Lesson.Exercise exercise = copy.lesson().exercise();
            assertThat(exercise.task()).isEqualTo(file.lesson().exercise().task());
            assertThat(exercise.wrongAnswers())
                    .hasSizeGreaterThan(1)
                    .allMatch(wrong -> wrong.misses().isPresent());
            assertThat(exercise.goals())
                    .isNotEmpty()
                    .noneMatch(goal -> goal.otherwise().isEmpty());
            assertThat(List.of(
                            exercise.hint(),
                            exercise.explanation(),
                            copy.lesson().recap()))
                    .noneMatch(String::isEmpty);
            assertThat(file.lesson().steps())
                    .filteredOn(step -> step.question().isPresent())
                    .hasSizeGreaterThan(2)
                    .allMatch(step -> step.reveals().get(0).expected().isPresent());
        }
    }
}
