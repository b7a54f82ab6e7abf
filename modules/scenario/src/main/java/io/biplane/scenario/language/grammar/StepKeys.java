package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;

import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.ConditionText;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.timeline.Condition;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keys of a step of the timeline, verbs apart. */
public final class StepKeys {
    public static final SchemaKey<Long> AT = optional(
            "at",
            new Drawable<>(Quantities.DURATION),
            "Trigger: the virtual time at which the step fires.");
    public static final SchemaKey<Long> EVERY = optional(
            "every",
            new Drawable<>(Quantities.DURATION),
            "Trigger: the step fires repeatedly at this interval, within 'between'."
                    + " Random values are sampled again each time.");
    public static final SchemaKey<Condition> WHEN = optional(
            "when",
            ConditionText.CONDITION,
            "Trigger: the step fires as soon as this condition is true.");
    public static final SchemaKey<String> AFTER = optional(
            "after",
            Names.STEP_ID,
            "Trigger: the step fires when that step is complete: a drain has ended, a"
                    + " node serves, or a fault was healed.");
    public static final SchemaKey<List<Long>> BETWEEN = optional(
            "between",
            ListShape.of(Quantities.DURATION, 2),
            "First and last virtual time at which 'every' may fire: [20s, 60s].");
    public static final SchemaKey<Long> WAIT = defaulted(
            "wait",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "Further delay after 'when' or 'after'.");
    public static final SchemaKey<Long> FOR = optional(
            "for",
            new Drawable<>(Quantities.DURATION),
            "Duration of a lasting fault. After it, links heal, a paused process resumes,"
                    + " and a killed node is restarted.");
    public static final SchemaKey<Boolean> MAY_NOT_FINISH = optional(
            "may_not_finish",
            Names.BOOLEAN,
            "Whether the run may end before this step does. Otherwise an unfinished drain,"
                    + " rollout, failover, statement or other step of an operator makes the run"
                    + " inconclusive, or fails it under 'strict'. Default: false.");
    public static final SchemaKey<String> ID = optional(
            "id",
            Names.STEP_ID,
            "Name of the step for 'after', 'heal' and 'expect'. Default: the verb and a number.");

    /** The triggers' words. */
    public static final List<String> TRIGGERS = List.of("at", "every", "when", "after");

    /** One step. */
    public static final SectionShape STEP = step();

    private StepKeys() {}

    private static SectionShape step() {
        List<SchemaKey<?>> keys = new ArrayList<>(
                List.of(ID, AT, EVERY, BETWEEN, WHEN, AFTER, WAIT, FOR, MAY_NOT_FINISH));
        VerbKeys.VERBS.forEach(verb -> keys.add(verb.inStep()));
        return new SectionShape(
                        "step",
                        "A step: exactly one trigger and exactly one verb.",
                        keys,
                        List.of(),
                        Optional.empty())
                .exactlyOne("trigger", TRIGGERS)
                .exactlyOne("verb", VerbKeys.words());
    }

    /** The steps of a file as they are written; none if it has no list of them. */
    public static List<Tree> stepsOf(Tree file) {
        return file.at(ScenarioKeys.TIMELINE.name()).orElse(file) instanceof Tree.Sequence timeline
                ? timeline.items()
                : List.of();
    }
}
