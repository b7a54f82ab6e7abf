package io.biplane.search.shrink;

import io.biplane.base.random.Decision;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.result.Decided;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Inspection;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Runs the text of a scenario file, as anybody would.
 *
 * @param engine simulates; used by several threads at once
 * @param file path under which texts are read; it names the scenario
 * @param buildId of this program
 */
public record Judge(ScenarioEngine engine, String file, String buildId) {
    /**
     * What a text came to.
     *
     * @param endedAtNanos how far its virtual time went: the horizon, or where it has stopped,
     *     which may be behind that
     * @param fired the steps that were carried out, with the nodes that they came down to
     * @param digest of its trace, also if it was stopped; empty if it left none
     */
    public record Judged(
            SeedRun run, long endedAtNanos, List<FaultWindow> fired, Optional<String> digest) {
        public Judged {
            fired = List.copyOf(fired);
        }
    }

    /** The scenario of a text with one variant; empty when it is none that can happen. */
    public Optional<Scenario> read(String text) {
        try {
            ScenarioFile read = ScenarioFile.parse(file, text, Overrides.NONE);
            return Optional.of(read.scenarios(read.seed()).get(0));
        } catch (InvalidScenario mistakes) {
            return Optional.empty();
        }
    }

    /** A file with what is random in it drawn by its seed; the same if it is no scenario. */
    Tree definite(Tree tree) {
        try {
            ScenarioFile read = ScenarioFile.parse(file, TreeWriter.write(tree), Overrides.NONE);
            return read.shortened(read.seed());
        } catch (InvalidScenario mistakes) {
            return tree;
        }
    }

    /**
     * Runs it.
     *
     * @param interrupted polled between events
     * @return empty when it is no scenario, or was interrupted
     */
    Optional<Judged> run(String text, BooleanSupplier interrupted) {
        return read(text).flatMap(scenario -> run(scenario, interrupted));
    }

    /**
     * Runs it for its decisions.
     *
     * @param streams says by its name whether one is wanted
     * @return in their order; none when it is no scenario, or was interrupted
     */
    List<Decided> decisions(String text, Predicate<String> streams, BooleanSupplier interrupted) {
        List<Decided> all = new ArrayList<>();
        Inspection reading = Inspection.ofDecisions(new Decided.Reader() {
            @Override
            public boolean wants(Decision decision) {
                return streams.test(decision.stream());
            }

            @Override
            public void decided(Decided decided) {
                all.add(decided);
            }
        });
        return read(text)
                .flatMap(scenario -> SeedRun.measure(
                        engine,
                        RunRequest.measuring(header(scenario), interrupted).inspecting(reading),
                        RunObserver.NONE))
                .map(run -> all)
                .orElse(List.of());
    }

    /** What is known of the run of one scenario before it begins. */
    public RunHeader header(Scenario scenario) {
        return new RunHeader(List.of(scenario), file, buildId, List.of());
    }

    private Optional<Judged> run(Scenario scenario, BooleanSupplier interrupted) {
        long[] reached = {0};
        List<FaultWindow> fired = new ArrayList<>();
        List<String> digests = new ArrayList<>();
        RunObserver clock = new RunObserver() {
            @Override
            public void stepFired(FaultWindow window) {
                fired.add(window);
            }

            @Override
            public void stepCompleted(FaultWindow window) {
                fired.replaceAll(one ->
                        one.step().equals(window.step()) && one.fromNanos() == window.fromNanos()
                                ? window
                                : one);
            }

            @Override
            public void progress(Scenario running, long atNanos) {
                reached[0] = atNanos;
            }

            @Override
            public void variantEnded(VariantResult result) {
                digests.add(result.trace().digest());
                reached[0] = Math.max(reached[0], result.trace().endedAtNanos());
                result.findings().checks().stream()
                        .filter(check -> check.kind().endsRun())
                        .forEach(check -> reached[0] = check.atNanos().orElse(0));
            }
        };
        return SeedRun.measure(engine, header(scenario), interrupted, clock)
                .map(run -> new Judged(
                        run,
                        run.isStopped() || scenario.times().isAuto()
                                ? reached[0]
                                : scenario.horizonNanos(),
                        fired,
                        digests.stream().findFirst()));
    }
}
