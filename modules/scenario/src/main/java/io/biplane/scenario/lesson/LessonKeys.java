package io.biplane.scenario.lesson;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.source.SourcePosition;

import java.util.List;

/** The keys under {@code lesson}. */
final class LessonKeys {
    /** A text whose meaning depends on the value that it is compared with. */
    record Written(String text, SourcePosition position) {}

    private static final ScalarType<Written> CONDITION = ScalarType.text(
                    "expected",
                    "a bound such as < 400ms, or words of an answer",
                    "0",
                    ".*",
                    Written::new)
            .withSchema(Names.TEXT.schema());

    static final SchemaKey<String> TYPE =
            optional("type", Names.TEXT, "A statement or a command for the prompt.");
    static final SchemaKey<String> IN =
            optional("in", Names.VIRTUAL_CLUSTER, "The virtual cluster of a statement.");
    static final SchemaKey<String> ID =
            optional("id", Names.NAME_TYPE, "A name to refer to it by.");
    static final SchemaKey<Long> WAIT =
            optional("wait", Quantities.DURATION, "Virtual time to let pass.");
    static final SchemaKey<Long> MEASURE =
            optional("measure", Quantities.DURATION, "The same, and metrics count from its start.");
    static final SchemaKey<String> UNTIL = optional("until", Names.TEXT, "A state to wait for.");
    static final SchemaKey<Long> WITHIN = optional(
            "within", Quantities.DURATION, "The longest wait for the answer or the state.");

    private static final SectionShape ACT = SectionShape.withShorthand(
                    "act", "One thing to do.", TYPE, IN, ID, WAIT, MEASURE, UNTIL, WITHIN)
            .exactlyOne("key", List.of(TYPE.name(), WAIT.name(), MEASURE.name(), UNTIL.name()));

    static final SchemaKey<String> LABEL = required("label", Names.TEXT, "Its name for students.");
    static final SchemaKey<String> VALUE = required("value", Names.TEXT, "What is measured.");
    static final SchemaKey<String> OF =
            optional("of", Names.NAME_TYPE, "The earlier step in which a metric is measured.");
    static final SchemaKey<Written> EXPECT =
            optional("expect", CONDITION, "What the conclusion takes for granted.");

    static final SchemaKey<String> QUESTION = required("question", Names.TEXT, "What is asked.");
    static final SchemaKey<List<MapShape.Named<String, Written>>> CHOICES = required(
            "choices",
            new MapShape<>(Names.TEXT, CONDITION, 2),
            "Answers, each with the values for which it is right.");

    static final SchemaKey<String> TITLE = required("title", Names.TEXT, "The heading.");
    static final SchemaKey<String> EXPLAIN = required("explain", Names.TEXT, "Shown first.");
    static final SchemaKey<Fields> PREDICT = optional(
            "predict",
            SectionShape.of("predict", "A question.", QUESTION, CHOICES),
            "A question about the first revealed value.");
    static final SchemaKey<Integer> SPEED =
            defaulted("speed", Quantities.count("speed", 1, 10), "1", "Of virtual time.");
    static final SchemaKey<List<Fields>> ACTS = optional("act", ListShape.of(ACT, 1), "In order.");
    static final SchemaKey<List<Fields>> REVEAL = optional(
            "reveal",
            ListShape.of(SectionShape.of("reveal", "A value.", LABEL, VALUE, OF, EXPECT), 1),
            "Shown after the acts.");
    static final SchemaKey<String> CONCLUDE = optional("conclude", Names.TEXT, "Shown last.");

    private static final SectionShape STEP = SectionShape.of(
            "lesson step", "A page.", TITLE, ID, EXPLAIN, PREDICT, SPEED, ACTS, REVEAL, CONCLUDE);

    static final SchemaKey<List<Fields>> STEPS =
            required("steps", ListShape.of(STEP, 1), "The pages.");

    private static final SchemaKey<Written> TARGET =
            required(EXPECT.name(), CONDITION, "When the goal is reached.");
    static final SchemaKey<String> OTHERWISE =
            optional("otherwise", Names.TEXT, "Shown if it is not.");

    static final SchemaKey<String> DURING = optional(
            "during", Names.TEXT, "A state; a metric covers the last period in which it held.");

    static final SchemaKey<String> MISSES =
            optional("misses", Names.TEXT, "The label of a goal that must be missed.");
    static final SchemaKey<List<Fields>> ATTEMPT =
            required(ACTS.name(), ListShape.of(ACT, 1), "In order.");
    static final SchemaKey<List<Fields>> UNDO =
            optional("undo", ListShape.of(ACT, 0), "Acts that lead back to the exercise's start.");
    static final SchemaKey<List<Fields>> WRONG = optional(
            "wrong",
            ListShape.of(SectionShape.of("wrong answer", "An attempt.", ATTEMPT, MISSES, UNDO), 1),
            "Attempts that the goals must reject.");

    static final SchemaKey<String> TASK = required("task", Names.TEXT, "What the student does.");
    static final SchemaKey<String> HINT = optional("hint", Names.TEXT, "Shown on request.");
    static final SchemaKey<List<Fields>> CHECK =
            optional("check", ListShape.of(ACT, 1), "Done before the goals are read.");
    static final SchemaKey<List<Fields>> GOALS = optional(
            "goals",
            ListShape.of(
                    SectionShape.of(
                            "goal", "A value.", LABEL, VALUE, OF, DURING, TARGET, OTHERWISE),
                    1),
            "What must be true.");
    static final SchemaKey<List<Fields>> ANSWER =
            optional("answer", ListShape.of(ACT, 1), "Acts that reach the goals.");

    static final SchemaKey<Fields> EXERCISE = required(
            "exercise",
            SectionShape.withShorthand(
                    "exercise",
                    "A task.",
                    TASK,
                    HINT,
                    SPEED,
                    CHECK,
                    GOALS,
                    ANSWER,
                    CONCLUDE,
                    WRONG),
            "The page after the steps.");
    static final SchemaKey<String> RECAP = optional("recap", Names.TEXT, "For the last page.");

    static final SectionShape LESSON =
            SectionShape.of("lesson", "A lesson.", STEPS, EXERCISE, RECAP);

    private LessonKeys() {}
}
