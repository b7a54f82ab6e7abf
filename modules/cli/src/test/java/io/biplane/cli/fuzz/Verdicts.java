package io.biplane.cli.fuzz;

import io.biplane.cli.Session;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Scenario;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/** Runs a file the way a user does, and says what a user would complain about. */
final class Verdicts {
    /** Passed, failed, inconclusive: the run has a result. */
    private static final Set<Integer> RESULTS = Set.of(0, 1, 3);

    private static final List<String> OF_A_RUN = List.of(
            "results.json",
            "report.html",
            "junit.xml",
            "replay.txt",
            "scenario.yaml",
            "biplane.log");
    private static final List<String> OF_A_VARIANT =
            List.of("events.jsonl", "history.jsonl", "history.txt");

    /** The story has to name the cause of what lasts so long. */
    private static final long EXPLAINED_NANOS_MIN = 1_000_000_000L;

    private Verdicts() {}

    /**
     * Complaints about the run of a file that lint accepts; none when all is well.
     *
     * @param judged told each expectation with what came of it
     */
    static List<String> complaints(String text, Path folder, Consumer<ThresholdResult> judged)
            throws IOException {
        Files.createDirectories(folder);
        Path file = Files.writeString(folder.resolve("drawn.yaml"), text, StandardCharsets.UTF_8);
        List<RunResult> results = new ArrayList<>();
        Session session = new Session()
                .with("BIPLANE_OUT", folder.resolve("store").toString())
                .with(keeping(results));
        int code = session.run("run", file.toString(), "-q", "--jobs", "1");
        if (!RESULTS.contains(code) || results.isEmpty()) {
            return List.of("exit " + code + ": " + session.err());
        }
        Path run = folder.resolve("store/latest").toRealPath();
        List<String> complaints = new ArrayList<>(missing(run, OF_A_RUN));
        // Paths and commands are printed whole.
        List<String> printed = session.out().lines().toList();
        if (printed.size() > 40
                || printed.stream()
                        .anyMatch(line -> line.length() > 120
                                && !line.matches("  (report|replay|explain) .*"))) {
            complaints.add("the summary does not fit 40 lines of 120 columns:\n" + session.out());
        }
        for (VariantResult variant : results.get(0).variants()) {
            // The folder of the only variant is that of the run.
            Path own = run.resolve(variant.variant().fileName());
            Scenario scenario = results.get(0).header().scenarios().stream()
                    .filter(one -> one.variant().equals(variant.variant()))
                    .findFirst()
                    .orElseThrow();
            variant.findings().thresholds().forEach(judged);
            complaints.addAll(missing(own, OF_A_VARIANT));
            if (complaints.isEmpty()) {
                complaints.addAll(SummaryOracle.disagreements(variant, Account.in(own), scenario));
                complaints.addAll(unexplained(variant));
            }
        }
        return complaints;
    }

    /** Outages that a user would ask about, and of which the run does not say why. */
    private static List<String> unexplained(VariantResult variant) {
        return variant.details().explanations().outages().stream()
                .filter(outage -> outage.untilNanos() - outage.fromNanos() >= EXPLAINED_NANOS_MIN
                        && outage.chain().isEmpty())
                .map(outage -> String.format(
                        Locale.ROOT,
                        "nobody knows why %s had no answer from %.3f s to %.3f s",
                        outage.load(),
                        outage.fromNanos() / 1e9,
                        outage.untilNanos() / 1e9))
                .toList();
    }

    /** The engine as installed, which also hands its results on. */
    private static ScenarioEngine keeping(List<RunResult> results) {
        ScenarioEngine engine = ScenarioEngine.installed().orElseThrow();
        return (request, observer) -> {
            RunResult result = engine.run(request, observer);
            results.add(result);
            return result;
        };
    }

    private static List<String> missing(Path folder, List<String> names) {
        return names.stream()
                .filter(name -> !Files.isRegularFile(folder.resolve(name)))
                .map(name -> "there is no " + name)
                .toList();
    }
}
