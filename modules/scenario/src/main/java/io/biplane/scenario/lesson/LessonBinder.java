package io.biplane.scenario.lesson;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.BoundText;
import io.biplane.scenario.language.types.Measures;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.Condition;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes a lesson of keys that were read without problems, and reports what they cannot mean. */
final class LessonBinder {
    private static final Pattern CALL = Pattern.compile("(outcome|result|node|state)\\((.*)\\)");

    private static final List<String> OUTCOMES =
            List.of(Value.Outcome.SUCCEEDED, Value.Outcome.FAILED, Value.Outcome.NO_ANSWER);

    /** For {@code of} in a goal, unless a step has this id. */
    private static final String WHOLE_EXERCISE = "exercise";

    private static final Pattern FAILURE =
            Pattern.compile(Expected.Failure.WORD + "(?:[:\\s]+(.*))?");

    private final Scenario scenario;
    private final String expanded;
    private final ReadContext context;
    private final ActBinder acts;
    private final List<Lesson.Step> steps = new ArrayList<>();
    /** The index of each step so far that has an id. */
    private final Map<String, Integer> indexes = new LinkedHashMap<>();

    LessonBinder(Scenario scenario, String expanded, ReadContext context) {
        this.scenario = scenario;
        this.expanded = expanded;
        this.context = context;
        this.acts = new ActBinder(scenario, expanded, context);
    }

    Lesson bind(Fields lesson) {
        lesson.value(LessonKeys.STEPS).forEach(step -> steps.add(step(step)));
        return new Lesson(
                scenario.heading().title(),
                steps,
                exercise(lesson.value(LessonKeys.EXERCISE), lesson.value(LessonKeys.STEPS)),
                text(lesson, LessonKeys.RECAP));
    }

    private static String text(Fields fields, SchemaKey<String> key) {
        return fields.optional(key).orElse("").strip();
    }

    private List<Act> acts(Fields fields, SchemaKey<List<Fields>> key) {
        return acts(fields, key, acts);
    }

    private static List<Act> acts(Fields fields, SchemaKey<List<Fields>> key, ActBinder binder) {
        return fields.optional(key).orElse(List.of()).stream().map(binder::bind).toList();
    }

    private Lesson.Exercise exercise(Fields exercise, List<Fields> before) {
        require("an exercise", exercise, LessonKeys.WRONG, LessonKeys.GOALS);
        require("an exercise", exercise, LessonKeys.CHECK, LessonKeys.GOALS);
        exercise.optional(LessonKeys.ANSWER).orElse(List.of()).stream()
                .filter(act -> act.has(LessonKeys.ID))
                .forEach(act -> report(
                        act.position(LessonKeys.ID),
                        "a line of the answer has no 'id', since a student may solve it otherwise",
                        "move the line to 'check'"));
        indexes.putIfAbsent(WHOLE_EXERCISE, Lesson.Reveal.WHOLE_EXERCISE);
        // The check may name what the answer creates.
        List<Act> answer = acts(exercise, LessonKeys.ANSWER);
        List<Act> check = acts(exercise, LessonKeys.CHECK);
        List<Lesson.Goal> goals = exercise.optional(LessonKeys.GOALS).orElse(List.of()).stream()
                .map(this::goal)
                .toList();
        return new Lesson.Exercise(
                text(exercise, LessonKeys.TASK),
                text(exercise, LessonKeys.HINT),
                exercise.value(LessonKeys.SPEED),
                check,
                goals,
                answer,
                text(exercise, LessonKeys.CONCLUDE),
                exercise.optional(LessonKeys.WRONG).orElse(List.of()).stream()
                        .map(wrong -> wrongAnswer(wrong, before, goals))
                        .toList());
    }

    private Lesson.Goal goal(Fields goal) {
        int failures = context.failures();
        Lesson.Reveal reveal = reveal(goal);
        Optional<Condition> during = goal.optional(LessonKeys.DURING).flatMap(state -> {
            SourcePosition position = goal.position(LessonKeys.DURING);
            if (context.failures() == failures
                    && (goal.has(LessonKeys.OF) || !(reveal.value() instanceof Value.OfMetric))) {
                report(position, "'during' is for metrics without 'of'", "leave it out");
            }
            return state(state, position);
        });
        return new Lesson.Goal(reveal, text(goal, LessonKeys.OTHERWISE), during);
    }

    /** It follows the steps, and neither the answer nor another wrong answer. */
    private Lesson.WrongAnswer wrongAnswer(
            Fields wrong, List<Fields> before, List<Lesson.Goal> goals) {
        ActBinder own = new ActBinder(scenario, expanded, context);
        before.forEach(step -> acts(step, LessonKeys.ACTS, own));
        Optional<String> misses = wrong.optional(LessonKeys.MISSES);
        misses.ifPresent(label -> checkName(
                "goal",
                label,
                goals.stream().map(goal -> goal.reveal().label()).toList(),
                wrong.position(LessonKeys.MISSES)));
        return new Lesson.WrongAnswer(
                acts(wrong, LessonKeys.ATTEMPT, own),
                misses,
                wrong.optional(LessonKeys.UNDO).map(_ -> acts(wrong, LessonKeys.UNDO, own)));
    }

    private Lesson.Step step(Fields step) {
        require("a step", step, LessonKeys.PREDICT, LessonKeys.REVEAL);
        for (SchemaKey<?> key : List.of(LessonKeys.REVEAL, LessonKeys.CONCLUDE, LessonKeys.ID)) {
            require("a step", step, key, LessonKeys.ACTS);
        }
        step.optional(LessonKeys.ID)
                .filter(id -> indexes.putIfAbsent(id, steps.size()) != null)
                .ifPresent(id -> report(
                        step.position(LessonKeys.ID),
                        "two steps have the id '" + id + "'",
                        "rename one"));
        List<Act> bound = acts(step, LessonKeys.ACTS);
        List<Lesson.Reveal> reveals = step.optional(LessonKeys.REVEAL).orElse(List.of()).stream()
                .map(this::reveal)
                .toList();
        return new Lesson.Step(
                step.value(LessonKeys.TITLE),
                step.value(LessonKeys.EXPLAIN).strip(),
                step.optional(LessonKeys.PREDICT)
                        .filter(any -> !reveals.isEmpty())
                        .map(predict -> question(predict, reveals.get(0).value())),
                step.value(LessonKeys.SPEED),
                bound,
                reveals,
                text(step, LessonKeys.CONCLUDE));
    }

    private void require(String what, Fields step, SchemaKey<?> key, SchemaKey<?> needed) {
        if (step.has(key) && !step.has(needed)) {
            report(
                    step.position(key),
                    what + " with '" + key.name() + "' needs '" + needed.name() + "'",
                    "add '" + needed.name() + "', or leave '" + key.name() + "' out");
        }
    }

    private Lesson.Question question(Fields predict, Value value) {
        return new Lesson.Question(
                predict.value(LessonKeys.QUESTION).strip(),
                predict.value(LessonKeys.CHOICES).stream()
                        .map(choice ->
                                new Lesson.Choice(choice.key(), expected(choice.value(), value)))
                        .toList());
    }

    private Lesson.Reveal reveal(Fields reveal) {
        int failures = context.failures();
        Value value = value(reveal.value(LessonKeys.VALUE), reveal.position(LessonKeys.VALUE));
        Optional<String> of = reveal.optional(LessonKeys.OF);
        if (of.isPresent()
                && context.failures() == failures
                && !(value instanceof Value.OfMetric)) {
            report(reveal.position(LessonKeys.OF), "'of' is for metrics", "leave it out");
        }
        of.ifPresent(id -> checkName(
                "step", id, List.copyOf(indexes.keySet()), reveal.position(LessonKeys.OF)));
        return new Lesson.Reveal(
                reveal.value(LessonKeys.LABEL),
                value,
                of.map(indexes::get).orElse(steps.size()),
                reveal.optional(LessonKeys.EXPECT).map(written -> expected(written, value)));
    }

    private Value value(String text, SourcePosition position) {
        for (Value.Count count : Value.Count.values()) {
            if (text.equals(count.word())) {
                return count;
            }
        }
        Matcher call = CALL.matcher(text);
        if (!call.matches()) {
            // After a problem, a value that any expectation fits.
            return Measures.METRIC
                    .read(new Tree.Scalar(text, true, position), context)
                    .map(metric -> metric(metric, position))
                    .orElse(new Value.Result(text));
        }
        String argument = call.group(2);
        if (call.group(1).equals("node")) {
            return new Value.Nodes(acts.targets(argument, position));
        }
        if (call.group(1).equals("state")) {
            return state(argument, position)
                    .<Value>map(Value.State::new)
                    .orElse(new Value.Result(argument));
        }
        checkName("line", argument, acts.ids(), position);
        return call.group(1).equals("outcome")
                ? new Value.Outcome(argument)
                : new Value.Result(argument);
    }

    private Optional<Condition> state(String state, SourcePosition position) {
        Optional<Condition> condition = acts.condition(state, position);
        if (condition.orElse(null) instanceof Condition.Event event) {
            report(
                    position,
                    "an event is no state",
                    "count it with the metric count(" + event.kind() + ")");
        }
        return condition;
    }

    private Value metric(Metric metric, SourcePosition position) {
        if (metric instanceof Metric.RangesWithoutQuorum
                || metric instanceof Metric.RangesLost
                || metric instanceof Metric.OfFeeds
                || metric instanceof Metric.UnderreplicatedTime) {
            context.report(
                    position,
                    Problem.Kind.MEANING,
                    "a lesson cannot measure '" + metric.text() + "'");
        } else if (metric instanceof Metric.OfLoad ofLoad) {
            List<String> loads = scenario.loads().stream().map(LoadSpec::name).toList();
            checkName("load", ofLoad.load(), loads, position);
        } else if (metric instanceof Metric.OfStream ofStream) {
            List<String> streams =
                    scenario.streams().stream().map(StreamSpec::name).toList();
            checkName("stream", ofStream.stream(), streams, position);
        }
        return new Value.OfMetric(metric);
    }

    private Expected expected(LessonKeys.Written written, Value value) {
        if (value instanceof Value.OfMetric measured) {
            return new Expected.Within(
                    bound(written, measured.metric().text(), measured.metric().unit()));
        }
        if (value instanceof Value.Count count) {
            return new Expected.Within(bound(written, count.word(), Metric.Unit.COUNT));
        }
        if (value instanceof Value.State) {
            List<String> words = List.of(Value.State.YES, Value.State.NO);
            checkName("value of a state", written.text(), words, written.position());
        }
        if (value instanceof Value.Outcome) {
            checkName("outcome", written.text(), OUTCOMES, written.position());
        }
        Matcher failure = FAILURE.matcher(written.text());
        return value instanceof Value.Result && failure.matches()
                ? new Expected.Failure(Objects.requireNonNullElse(failure.group(1), ""))
                : new Expected.Words(written.text());
    }

    private BoundText bound(LessonKeys.Written written, String metric, Metric.Unit unit) {
        Optional<BoundText> bound = Measures.BOUND.read(
                new Tree.Scalar(written.text(), true, written.position()), context);
        if (bound.filter(one -> !one.unit().equals(Optional.of(unit))).isPresent()) {
            String example = switch (unit) {
                case DURATION -> "< 400ms";
                case COUNT -> "at least 1";
                case RATE -> "at least 90/s";
                case PERCENT -> "at least 99%";
            };
            report(
                    written.position(),
                    "'" + written.text() + "' is no bound for " + metric,
                    "write it like " + example);
        }
        return bound.orElseGet(Measures.BOUND::sample);
    }

    private void checkName(String what, String name, List<String> known, SourcePosition position) {
        if (!known.contains(name)) {
            report(
                    position,
                    "unknown " + what + " '" + name + "'" + Suggestion.hint(name, known),
                    known.isEmpty()
                            ? "define a " + what + " with that name first"
                            : "known: " + String.join(", ", known));
        }
    }

    private void report(SourcePosition position, String message, String remedy) {
        context.report(position, Problem.Kind.MEANING, message, remedy);
    }
}
