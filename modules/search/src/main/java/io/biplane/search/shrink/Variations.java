package io.biplane.search.shrink;

import io.biplane.runner.shrink.Cuts;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.VerbFacts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Changes of a failing file that are made of several {@link Cuts}, most with a judge. */
final class Variations {
    private Variations() {}

    /** Those of some loads for which a file still has a virtual cluster and gateways. */
    static Tree runnable(Tree loads, Tree file, Judge judge) {
        long horizonNanos = judge.read(TreeWriter.write(file)).orElseThrow().horizonNanos();
        Tree runnable = loads;
        for (String name : loads.keys()) {
            boolean runs = Overlay.set(
                            file,
                            List.of(Cuts.LOAD, name),
                            loads.at(name).orElseThrow(),
                            any -> true)
                    .flatMap(loaded ->
                            judge.read(TreeWriter.write(Cuts.until(loaded, horizonNanos))))
                    .isPresent();
            runnable = runs ? runnable : Overlay.without(runnable, List.of(name));
        }
        return runnable;
    }

    /**
     * Files with one step less, in which what waited for a state fires when it did: a fault may be
     * needed for no more than to bring that state about. None if no step waits for one.
     */
    static List<Tree> withoutATrigger(Tree file, Judge judge, Trials trials) {
        if (Cuts.steps(file).size() < 2
                || Cuts.steps(file).stream()
                        .allMatch(step -> step.at(StepKeys.WHEN.name()).isEmpty())) {
            return List.of();
        }
        Map<String, Long> firedAtNanos = new TreeMap<>();
        judge.run(TreeWriter.write(file), trials::isOver)
                .ifPresent(run -> run.fired()
                        .forEach(step -> firedAtNanos.put(step.step(), step.fromNanos())));
        return eachWithoutAStep(Cuts.timed(file, firedAtNanos));
    }

    /** A step that lasts for a time, as one that takes that time and does nothing. */
    static Tree withoutEffect(Tree step) {
        if (Cuts.length(step).isEmpty()) {
            return step;
        }
        List<String> times = Stream.of(
                        StepKeys.ID,
                        StepKeys.AT,
                        StepKeys.WHEN,
                        StepKeys.AFTER,
                        StepKeys.WAIT,
                        StepKeys.FOR)
                .map(SchemaKey::name)
                .toList();
        Tree idle = step;
        for (String key : step.keys()) {
            idle = times.contains(key) ? idle : Overlay.without(idle, key);
        }
        String slow = VerbFacts.of(MachineFault.SlowCpu.class).word();
        return Overlay.set(idle, List.of(slow, "node"), Cuts.scalar("all_nodes"), any -> true)
                .flatMap(all ->
                        Overlay.set(all, List.of(slow, "factor"), Cuts.scalar("1"), any -> true))
                .orElseThrow();
    }

    /** For each of its steps, the file without that one. */
    static List<Tree> eachWithoutAStep(Tree file) {
        List<Tree> smaller = new ArrayList<>();
        for (Tree step : Cuts.steps(file)) {
            List<Tree> rest = new ArrayList<>(Cuts.steps(file));
            rest.remove(step);
            smaller.add(Cuts.keeping(file, rest));
        }
        return smaller;
    }
}
