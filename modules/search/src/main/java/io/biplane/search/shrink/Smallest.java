package io.biplane.search.shrink;

import io.biplane.runner.shrink.Size;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.shrink.Judge.Judged;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The smallest scenario that was found to fail as a run did.
 *
 * @param baseline the run as it was
 * @param text of a scenario file with its seed
 */
public record Smallest(Judge judge, Baseline baseline, String text) {
    /**
     * Shrinks a run on the calling thread.
     *
     * @param over polled between events; once true, the smallest so far is taken
     */
    public static Smallest of(Judge judge, Baseline baseline, BooleanSupplier over) {
        Trials trials = new Trials(judge, baseline, Runnable::run, over);
        return of(judge, baseline, trials, file -> {});
    }

    static Smallest of(Judge judge, Baseline baseline, Trials trials, Consumer<Tree> smaller) {
        Tree file = new Shrinker(judge, trials, baseline, smaller).shrink();
        return new Smallest(
                judge,
                baseline,
                TreeWriter.write(ScenarioKeys.SCENARIO.shorten(baseline.withComparedValues(file))));
    }

    /** What the text says. */
    public Scenario scenario() {
        return judge.read(text).orElseThrow();
    }

    /** How much is left. */
    public Size size() {
        return Size.of(scenario());
    }

    /** Makes its run, and tells it: what was done, what changed last, what broke. */
    public List<String> story() throws IOException {
        return Chronology.of(scenario(), judge);
    }

    /** Of so many runs, how many fail as wanted and take the course of the first that does. */
    public int sameRuns(int times) {
        List<String> marks = Stream.generate(() -> judge.run(text, () -> false).orElseThrow())
                .limit(times)
                .map(Judged::run)
                .filter(run -> run.failures().contains(baseline.failure()))
                .map(FreshRun::mark)
                .toList();
        return marks.isEmpty() ? 0 : Collections.frequency(marks, marks.get(0));
    }
}
