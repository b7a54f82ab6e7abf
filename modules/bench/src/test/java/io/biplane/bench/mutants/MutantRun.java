package io.biplane.bench.mutants;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.result.Outcome;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A process that runs scenarios under mutants, and prints what did not hold. Each line of its input
 * is {@code FILE SEED VARIANT FOLDER CLASSES}, with tabs; an empty variant stands for all. Without
 * the agent, the changed classes must come first on the class path.
 */
final class MutantRun {
    private static final long TICK_NANOS = 1_000_000_000L;

    /** Guards against a mutant under which a run never ends. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private MutantRun() {}

    public static void main(String[] arguments) throws Exception {
        PrintStream out = System.out;
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] job = line.split("\t");
            Path classes = Path.of(job[4]);
            if (!Redefinition.isPossible()) {
                run(job, out);
            } else if (Redefinition.plant(classes)) {
                run(job, out);
                Redefinition.restore(classes);
            } else {
                out.println(Seeds.UNFIT);
            }
            out.println(Seeds.END);
            out.flush();
        }
        System.exit(0);
    }

    private static void run(String[] arguments, PrintStream out) throws Exception {
        long endsAtNanos = System.nanoTime() + PATIENCE.toNanos();
        ScenarioFile file = ScenarioFile.load(Path.of(arguments[0]), Overrides.NONE);
        List<Scenario> scenarios = file.scenarios(Long.parseLong(arguments[1])).stream()
                .filter(scenario ->
                        arguments[2].isEmpty() || scenario.variant().label().equals(arguments[2]))
                .toList();
        RunHeader header = new RunHeader(scenarios, file.file(), "unnamed", List.of());
        RunRequest request = new RunRequest(
                header, Path.of(arguments[3]), TICK_NANOS, () -> System.nanoTime() > endsAtNanos);
        try {
            RunResult result =
                    ScenarioEngine.installed().orElseThrow().run(request, RunObserver.NONE);
            result.variants().forEach(variant -> print(variant, out));
            out.println(result.verdict());
        } catch (RunCrashed crash) {
            out.println("CRASHED " + crash.getMessage());
        }
    }

    private static void print(VariantResult variant, PrintStream out) {
        variant.findings().checks().stream()
                .filter(check -> check.outcome() != Outcome.HELD)
                .forEach(check ->
                        out.println(word(check.outcome()) + check.name() + ": " + check.detail()));
        variant.findings().thresholds().stream()
                .filter(threshold -> threshold.outcome() != Outcome.HELD)
                .forEach(threshold -> out.println(word(threshold.outcome())
                        + threshold.threshold().text() + ": " + threshold.measured()));
        variant.findings().notes().forEach(note -> out.println("open " + note));
    }

    private static String word(Outcome outcome) {
        return outcome == Outcome.BROKEN ? "BROKEN " : "open ";
    }
}
