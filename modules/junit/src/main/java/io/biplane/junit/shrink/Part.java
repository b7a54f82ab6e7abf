package io.biplane.junit.shrink;

import io.biplane.runner.shrink.Cuts;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What of a seed's run takes place; the rest is left out.
 *
 * @param steps of the scenario and of the test; empty: all
 * @param operations of open loads, by load; a load that is not named sends all of its own, and one
 *     without any is not there
 * @param untilNanos when the run ends at the latest
 * @param isEven whether latencies do not vary
 */
public record Part(
        Optional<List<Step>> steps,
        Map<String, List<Operation>> operations,
        OptionalLong untilNanos,
        boolean isEven) {
    /** All of it. */
    public static final Part WHOLE =
            new Part(Optional.empty(), Map.of(), OptionalLong.empty(), false);

    /**
     * A step that takes place.
     *
     * @param id as in the scenario; the test's own are {@code fault-1} and so on
     * @param node in place of {@code any_node}; empty: it is drawn
     * @param forNanos how long it lasts; empty: as written
     */
    public record Step(String id, String node, OptionalLong forNanos) {
        Step lasting(long nanos) {
            return new Step(id, node, OptionalLong.of(nanos));
        }

        Step drawn() {
            return new Step(id, "", forNanos);
        }

        /** The step as the test says it, at its node. */
        String at(String typed) {
            return node.isEmpty() ? typed : typed.replace(Cuts.ANY_NODE, node);
        }

        private Tree of(Tree written) {
            Tree step = node.isEmpty() ? written : Cuts.at(written, node);
            return forNanos.isPresent() ? Cuts.lasting(step, forNanos.getAsLong()) : step;
        }
    }

    public Part {
        steps = steps.map(List::copyOf);
        operations = new TreeMap<>(operations);
    }

    /** The same with these steps alone. */
    public Part withSteps(List<Step> some) {
        return new Part(Optional.of(some), operations, untilNanos, isEven);
    }

    Part with(String load, List<Operation> some) {
        Map<String, List<Operation>> all = new TreeMap<>(operations);
        all.put(load, List.copyOf(some));
        return new Part(steps, all, untilNanos, isEven);
    }

    Part until(long nanos) {
        return new Part(steps, operations, OptionalLong.of(nanos), isEven);
    }

    Part even() {
        return new Part(steps, operations, untilNanos, true);
    }

    /** Whether nothing is left out. */
    public boolean isWhole() {
        return equals(WHOLE);
    }

    /** How a step takes place; empty when it is left out. */
    Optional<Step> step(String id) {
        return steps.isEmpty()
                ? Optional.of(new Step(id, "", OptionalLong.empty()))
                : steps.get().stream().filter(step -> step.id().equals(id)).findFirst();
    }

    /**
     * The scenario of a seed with this part alone. The mark of {@code from} is in every part. What
     * waited for a step that is left out waits for what that one waited for; its bounds and its
     * heal go with it.
     *
     * @throws InvalidScenario when what is left cannot happen
     * @throws IllegalArgumentException when it names a step that neither the file nor a test has
     */
    public ScenarioFile of(ScenarioFile whole, long seed) throws InvalidScenario {
        if (isWhole()) {
            return whole;
        }
        Tree tree = whole.shortened(seed);
        if (steps.isEmpty()) {
            return parsed(whole, withoutTheRest(tree));
        }
        List<String> drawn = whole.scenarios(seed).stream()
                .flatMap(variant -> variant.timeline().stream())
                .map(TimelineStep::id)
                .toList();
        checkSteps(drawn);
        List<Tree> kept = new ArrayList<>();
        List<Tree> gone = new ArrayList<>();
        for (Tree written : Cuts.steps(tree)) {
            Optional<Step> step = step(idOf(written));
            // What the seed omits does not take place, and 'omit' still names it.
            if (!drawn.contains(idOf(written)) || Forks.partsAt(written, tree)) {
                kept.add(written);
            } else {
                step.ifPresentOrElse(own -> kept.add(own.of(written)), () -> gone.add(written));
            }
        }
        Tree cut = Cuts.keeping(withMore(Cuts.withSteps(tree, gone), kept), kept);
        try {
            return parsed(whole, withoutTheRest(cut));
        } catch (InvalidScenario stillNamed) {
            // A bound, a heal or a key that is compared may name a step that is omitted.
            return parsed(whole, omitting(withoutTheRest(withMore(cut, gone)), gone));
        }
    }

    private void checkSteps(List<String> drawn) {
        for (Step step : steps.orElseThrow()) {
            if (!drawn.contains(step.id()) && !TestTrace.isOfTest(step.id())) {
                throw new IllegalArgumentException("there is no step '" + step.id()
                        + "': those of the test are fault-1 and so on, those of its file "
                        + drawn.stream().distinct().toList());
            }
        }
    }

    private static String idOf(Tree step) {
        return StepIds.written(step).orElseThrow();
    }

    private static Tree withMore(Tree file, List<Tree> steps) {
        return Cuts.withSteps(
                file, Stream.concat(Cuts.steps(file).stream(), steps.stream()).toList());
    }

    /** The file that omits these steps, too, as far as it has them. */
    private static Tree omitting(Tree file, List<Tree> steps) {
        String key = ScenarioKeys.OMIT.name();
        List<Tree> names = new ArrayList<>(file.at(key)
                .map(some -> some instanceof Tree.Sequence list ? list.items() : List.of(some))
                .orElse(List.of()));
        steps.stream()
                .map(Part::idOf)
                .filter(Cuts.ids(file)::contains)
                .forEach(id -> names.add(Cuts.scalar(id)));
        return names.isEmpty()
                ? file
                : Overlay.set(file, key, new Tree.Sequence(names, file.position()))
                        .orElseThrow();
    }

    /** Makes all cuts but those of steps. */
    private Tree withoutTheRest(Tree file) {
        Tree tree = file;
        for (Map.Entry<String, List<Operation>> load : operations.entrySet()) {
            tree = Cuts.only(tree, load.getKey(), load.getValue());
        }
        if (untilNanos.isPresent()) {
            tree = Cuts.until(tree, untilNanos.getAsLong());
        }
        return isEven ? Cuts.withEvenLatencies(tree) : tree;
    }

    private static ScenarioFile parsed(ScenarioFile whole, Tree tree) throws InvalidScenario {
        return ScenarioFile.parse(whole.file(), TreeWriter.write(tree), Overrides.NONE);
    }

    /** {@code steps=fault-2@n3:2s kv=1/3-5,2/7 until=4200ms even}; empty for the whole. */
    @Override
    public String toString() {
        return PartText.print(this);
    }
}
