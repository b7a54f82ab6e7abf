package io.biplane.scenario.language.bind;

import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.model.Expectations;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Leaves out of a timeline what the key {@code faults} does not name and what {@code omit} does,
 * and with it what makes no sense any more: steps that wait for or heal a step that was left out,
 * bounds on its window, and {@code sometimes}, which tells what the whole timeline exercises,
 * unless it is written for the value of one of these two keys that leaves all that out.
 */
record Omission(List<TimelineStep> all, List<TimelineStep> kept) {
    /**
     * What is left of a timeline.
     *
     * @param verbs that are carried out, beside marks; empty: all
     * @param omitted ids, groups and verbs of steps that are not
     */
    static Omission of(
            List<TimelineStep> timeline, Optional<List<String>> verbs, List<String> omitted) {
        List<TimelineStep> kept = new ArrayList<>(timeline);
        kept.removeIf(step -> verbs.isPresent()
                && !(step.verb() instanceof MarkVerb)
                && !verbs.get().contains(step.verb().name()));
        omitted.forEach(name -> kept.removeAll(TimelineStep.meant(name, timeline)));
        if (kept.size() < timeline.size()) {
            while (kept.removeIf(step -> Remedies.dependsOnOther(step, timeline, kept))) {
                // What depended on a step that has just gone goes next.
            }
        }
        return new Omission(timeline, kept);
    }

    /** Whoever mistakes one verb for another would run the control, and see it pass. */
    static void checkVerbs(Fields file, List<TimelineStep> timeline, ReadContext context) {
        List<String> has =
                timeline.stream().map(step -> step.verb().name()).distinct().toList();
        List<String> named = file.optional(ScenarioKeys.FAULTS).orElse(List.of());
        if (named.isEmpty() || has.isEmpty() || named.stream().anyMatch(has::contains)) {
            return;
        }
        String text = "the timeline has no " + String.join(" or ", named)
                + ", so all its steps are left out; it has: " + String.join(", ", has);
        if (file.value(ScenarioKeys.STRICT)) {
            context.mistake(file.position(ScenarioKeys.FAULTS), text);
        } else {
            context.note(file.position(ScenarioKeys.FAULTS), text);
        }
    }

    List<TimelineStep> timeline() {
        return List.copyOf(kept);
    }

    Expectations expectations(Expectations written) {
        if (kept.size() == all.size()) {
            return written;
        }
        return new Expectations(
                written.always(),
                written.sometimes().stream()
                        .filter(coverage -> coverage.variant()
                                .flatMap(this::alone)
                                .filter(own -> own.kept.equals(kept))
                                .isPresent())
                        .toList(),
                written.thresholds().stream().filter(this::makesSense).toList(),
                written.budget(),
                written.isStrict());
    }

    /**
     * Reports bounds that are written for this variant's omission, and left out by that alone;
     * tells the context of all that is left out.
     */
    void check(Expectations written, Variant variant, ReadContext context) {
        Expectations left = expectations(written);
        written.sometimes().stream()
                .filter(one -> !left.sometimes().contains(one))
                .forEach(one -> context.leaveOut(one.position()));
        for (Threshold bound : written.thresholds()) {
            if (!left.thresholds().contains(bound)) {
                context.leaveOut(bound.position());
            }
            Optional<String> label = bound.scope().variant().filter(variant::has);
            if (label.flatMap(this::alone)
                    .filter(own -> own.kept.size() < all.size() && !own.makesSense(bound))
                    .isPresent()) {
                context.mistake(
                        bound.position(),
                        "no variant checks this: with " + label.get() + " its step is left out",
                        "write 'overall', or name a variant that has the step");
            }
        }
    }

    /** What is left by a value of one of the two keys, if a variant's label names one. */
    private Optional<Omission> alone(String label) {
        String[] words = label.split("=", 2);
        List<String> names = List.of(words[words.length - 1].split(" *, *"));
        if (words[0].equals(ScenarioKeys.FAULTS.name())) {
            return Optional.of(of(all, Optional.of(names), List.of()));
        }
        return words[0].equals(ScenarioKeys.OMIT.name())
                ? Optional.of(of(all, Optional.empty(), names))
                : Optional.empty();
    }

    private boolean makesSense(Threshold threshold) {
        Scope.Window window = threshold.scope().window();
        // 'after' alone is about the last step, whichever it is.
        return window.reference()
                .map(this::isKept)
                .orElse(!(window instanceof Scope.After)
                        || kept.stream().anyMatch(step -> !(step.verb() instanceof MarkVerb)));
    }

    private boolean isKept(String reference) {
        return TimelineStep.meant(reference, all).stream().anyMatch(kept::contains);
    }

    /** How much of the file is no part of the run. */
    Scenario.Omitted omitted(Expectations written, Expectations left) {
        Set<String> ids = new TreeSet<>(kept.stream().map(TimelineStep::id).toList());
        return new Scenario.Omitted(
                all.stream().filter(step -> !ids.contains(step.id())).toList(),
                written.sometimes().size()
                        - left.sometimes().size()
                        + written.thresholds().size()
                        - left.thresholds().size());
    }
}
