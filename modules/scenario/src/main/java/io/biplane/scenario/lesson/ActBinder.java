package io.biplane.scenario.lesson;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.language.bind.LiveNames;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.Target;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Checks the acts of a lesson against its scenario, in the order in which they happen. */
final class ActBinder {
    private static final long ANSWER_NANOS = 10_000_000_000L;
    private static final long STATE_NANOS = 120_000_000_000L;

    /** Between two steps for the reader, which checks them as one timeline. */
    private static final long APART_NANOS = 600_000_000_000L;

    /** The commands of the prompt, but {@code \time}: a lesson controls time itself. */
    private static final List<String> COMMANDS = List.of("\\fault", "\\demo", "\\vc", "\\load");

    private final Scenario scenario;
    private final ReadContext context;
    private final StepReader steps;
    private final List<String> statements = new ArrayList<>();
    private final List<String> ids = new ArrayList<>();

    /** The name of each {@code \fault} line so far, by that name and by the line's id. */
    private final Map<String, String> faults = new TreeMap<>();

    private long atNanos;

    /** @param expanded the text of the scenario, as {@code ScenarioFile.expanded} writes it */
    ActBinder(Scenario scenario, String expanded, ReadContext context) {
        this.scenario = scenario;
        this.context = context;
        this.steps = new StepReader(
                "lesson",
                expanded,
                scenario,
                new LiveNames((any, table) -> isMentioned(table) ? 1 : 0, cluster -> List.of()));
    }

    /** The ids of the lines so far. */
    List<String> ids() {
        return List.copyOf(ids);
    }

    Act bind(Fields act) {
        if (act.has(LessonKeys.TYPE)) {
            return type(act);
        }
        refuse(act, LessonKeys.IN, "a statement");
        refuse(act, LessonKeys.ID, "a line for the prompt");
        if (!act.has(LessonKeys.UNTIL)) {
            refuse(act, LessonKeys.WITHIN, "'type' and 'until'");
            boolean measures = act.has(LessonKeys.MEASURE);
            return new Act.Wait(
                    act.value(measures ? LessonKeys.MEASURE : LessonKeys.WAIT), measures);
        }
        String state = act.value(LessonKeys.UNTIL);
        SourcePosition position = act.position(LessonKeys.UNTIL);
        return new Act.Until(
                state,
                state.equals(Act.Until.OVER) ? Optional.empty() : condition(state, position),
                act.optional(LessonKeys.WITHIN).orElse(STATE_NANOS));
    }

    private Act type(Fields act) {
        String line = act.value(LessonKeys.TYPE).strip();
        SourcePosition position = act.position(LessonKeys.TYPE);
        Optional<String> fault = Optional.empty();
        Optional<String> heals = Optional.empty();
        if (line.startsWith("\\")) {
            refuse(act, LessonKeys.IN, "a statement");
            checkCommand(line, position);
            String[] words = line.split("\\s+", 2);
            if (words[0].equals("\\fault") && words.length > 1) {
                heals = StepReader.healedBy(words[1]).map(faults::get);
                fault = readFault(heals.map("heal "::concat).orElse(words[1]), position);
            }
        } else {
            checkVirtualCluster(act);
            statements.add(line);
        }
        Optional<String> id = act.optional(LessonKeys.ID);
        if (id.filter(ids::contains).isPresent()) {
            report(
                    act.position(LessonKeys.ID),
                    "two lines have the id '" + id.get() + "'",
                    "rename one");
        }
        id.ifPresent(ids::add);
        fault.ifPresent(name -> {
            faults.put(name, name);
            id.ifPresent(own -> faults.put(own, name));
        });
        return new Act.Type(
                line,
                act.optional(LessonKeys.IN),
                id,
                act.optional(LessonKeys.WITHIN).orElse(ANSWER_NANOS),
                fault,
                heals);
    }

    private void checkCommand(String line, SourcePosition position) {
        String[] words = line.split("\\s+", 2);
        if (!COMMANDS.contains(words[0])) {
            report(
                    position,
                    "a lesson cannot type " + words[0] + Suggestion.hint(words[0], COMMANDS),
                    "known: " + String.join(", ", COMMANDS)
                            + "; 'wait', 'until' and 'speed' control time");
        } else if (line.equals("\\fault")) {
            report(position, "\\fault needs a step", "write \\fault kill n2");
        }
    }

    /** Returns the step's name; empty after a problem. */
    private Optional<String> readFault(String step, SourcePosition position) {
        try {
            atNanos += APART_NANOS;
            return Optional.of(steps.read(atNanos, step).id());
        } catch (InvalidScenario invalid) {
            reportAt(position, invalid);
            return Optional.empty();
        }
    }

    private void checkVirtualCluster(Fields act) {
        List<String> known = new ArrayList<>();
        for (ClusterSpec cluster : scenario.clusters()) {
            known.add(scenario.fullName(cluster, "system"));
            if (cluster.virtualized()) {
                cluster.virtualClusters()
                        .forEach(one -> known.add(scenario.fullName(cluster, one.name())));
            }
        }
        scenario.streams().forEach(stream -> known.add(stream.to()));
        Optional<String> name = act.optional(LessonKeys.IN);
        if (name.isEmpty()) {
            report(
                    act.position(LessonKeys.TYPE),
                    "a statement needs a virtual cluster",
                    "write { in: " + known.get(0) + ", type: … }");
        } else if (!known.contains(name.get())
                && !isMentioned(name.get().substring(name.get().indexOf('.') + 1))) {
            report(
                    act.position(LessonKeys.IN),
                    "unknown virtual cluster '" + name.get() + "'"
                            + Suggestion.hint(name.get(), known),
                    "known: " + String.join(", ", known));
        }
    }

    /** Whether an earlier statement may have created something of that name. */
    private boolean isMentioned(String name) {
        Expected word = new Expected.Words(name);
        return statements.stream().anyMatch(sql -> word.fits(sql, OptionalDouble.empty()));
    }

    Optional<Condition> condition(String state, SourcePosition position) {
        try {
            Condition condition = steps.condition(state);
            if (condition instanceof Condition.Staged || condition instanceof Condition.OfMetric) {
                report(position, "a lesson cannot wait for " + state, "use it in the timeline");
            } else if (condition instanceof Condition.Finalized finalized
                    && finalized.version().isEmpty()) {
                report(position, state + " needs a version here", "write finalized(main 25.2)");
            }
            return Optional.of(condition);
        } catch (InvalidScenario invalid) {
            reportAt(position, invalid);
            return Optional.empty();
        }
    }

    /** Nodes as a fault would name them now. */
    List<Target> targets(String written, SourcePosition position) {
        try {
            return steps.targets(written);
        } catch (InvalidScenario invalid) {
            reportAt(position, invalid);
            return List.of();
        }
    }

    private void refuse(Fields act, SchemaKey<?> key, String owner) {
        if (act.has(key)) {
            report(act.position(key), "'" + key.name() + "' is for " + owner, "leave it out");
        }
    }

    /** The reader's own positions are in a text that it has made up. */
    private void reportAt(SourcePosition position, InvalidScenario invalid) {
        invalid.problems()
                .forEach(one -> context.report(
                        new Problem(position, one.kind(), one.message(), one.remedy())));
    }

    private void report(SourcePosition position, String message, String remedy) {
        context.report(position, Problem.Kind.MEANING, message, remedy);
    }
}
