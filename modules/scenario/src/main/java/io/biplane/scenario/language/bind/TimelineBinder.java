package io.biplane.scenario.language.bind;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.grammar.VerbShape;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Binds the steps of the timeline. */
record TimelineBinder(Known known) {

    /** The steps without problems, in file order. */
    List<TimelineStep> bind(List<Fields> steps) {
        List<TimelineStep> bound = new ArrayList<>();
        for (Fields step : steps) {
            if (step.isBroken()) {
                checkSoundParts(step);
            } else {
                bound.add(bindStep(step));
            }
        }
        return bound;
    }

    /** A mistake in one part of a step hides none of what its other parts refer to. */
    private void checkSoundParts(Fields step) {
        VerbKeys.VERBS.stream()
                .filter(verb -> step.has(verb.inStep()) && step.isSure(verb.inStep()))
                .forEach(verb -> new VerbBinder(known, verb, step.value(verb.inStep())).bind());
        step.optional(StepKeys.WHEN).ifPresent(this::condition);
        step.optional(StepKeys.AFTER)
                .ifPresent(after -> known.checkId(after, "after", step.position(StepKeys.AFTER)));
    }

    private TimelineStep bindStep(Fields step) {
        VerbShape shape = VerbKeys.VERBS.stream()
                .filter(verb -> step.has(verb.inStep()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a step without a verb was bound"));
        Verb verb = new VerbBinder(known, shape, step.value(shape.inStep())).bind();
        checkCombination(step, verb);
        String id = step.value(StepKeys.ID);
        return new TimelineStep(
                id,
                StepIds.group(id),
                trigger(step),
                verb,
                lasting(step),
                step.optional(StepKeys.MAY_NOT_FINISH).orElse(false),
                step.position());
    }

    private static OptionalLong lasting(Fields step) {
        Optional<Long> written = step.optional(StepKeys.FOR);
        return written.isPresent() ? OptionalLong.of(written.get()) : OptionalLong.empty();
    }

    private StepTrigger trigger(Fields step) {
        long wait = step.value(StepKeys.WAIT);
        Optional<Long> at = step.optional(StepKeys.AT);
        if (at.isPresent()) {
            return new StepTrigger.At(at.get());
        }
        Optional<Condition> when = step.optional(StepKeys.WHEN);
        if (when.isPresent()) {
            return new StepTrigger.When(condition(when.get()), wait);
        }
        String after = step.value(StepKeys.AFTER);
        known.checkId(after, "after", step.position(StepKeys.AFTER));
        return new StepTrigger.After(after, wait);
    }

    /** A condition whose names lead somewhere. */
    private Condition condition(Condition written) {
        if (written instanceof Condition.Node node) {
            return new Condition.Node(known.target(node.node()), node.state(), node.position());
        } else if (written instanceof Condition.Finalized finalized) {
            return new Condition.Finalized(
                    known.virtualCluster(finalized.virtualCluster(), finalized.position()),
                    finalized.version(),
                    finalized.position());
        } else if (written instanceof Condition.Staged staged) {
            return new Condition.Staged(
                    known.wholeTable(staged.table(), staged.position()), staged.position());
        } else if (written instanceof Condition.OfStream phase) {
            known.checkStream(phase.stream(), phase.position());
        } else if (written instanceof Condition.OfMetric measured) {
            Metric metric = measured.metric();
            SourcePosition position = measured.position();
            if (metric instanceof Metric.OfLoad ofLoad) {
                known.checkLoad(ofLoad.load(), position)
                        .ifPresent(load -> known.checkOperation(load, ofLoad, position));
            } else if (metric instanceof Metric.OfStream ofStream) {
                known.checkStream(ofStream.stream(), position);
            }
        }
        return written;
    }

    private void checkCombination(Fields step, Verb verb) {
        boolean timed = step.has(StepKeys.AT);
        boolean delayed = step.has(StepKeys.WAIT) && step.value(StepKeys.WAIT) > 0;
        if (timed && delayed) {
            report(
                    step.position(StepKeys.WAIT),
                    "'wait' goes with 'when' and 'after', not with 'at' or 'every'");
        }
        if (step.has(StepKeys.BETWEEN)) {
            report(step.position(StepKeys.BETWEEN), "'between' goes with 'every'");
        }
        if (step.has(StepKeys.FOR) && !verb.facts().takesFor()) {
            known.context()
                    .mistake(
                            step.position(StepKeys.FOR),
                            "'" + verb.name() + "' ends by itself and takes no 'for'",
                            "verbs that last: " + String.join(", ", VerbKeys.wordsWithFor()));
        }
    }

    private void report(SourcePosition position, String message) {
        known.context().mistake(position, message);
    }
}
