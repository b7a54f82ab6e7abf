package io.biplane.cli.command;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.OutputFormat;
import io.biplane.kvserver.truth.StackTruth;
import io.biplane.raft.config.PlantedBug;
import io.biplane.raft.truth.Truth;
import io.biplane.raft.truth.TruthOptions;
import io.biplane.raft.truth.TruthReport;
import io.biplane.raft.truth.TruthTable;
import io.biplane.report.export.JsonText;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.ExitCode;
import io.biplane.search.regions.RegionTruth;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code biplane truth}: published curves and closed forms, measured beside published. */
@Command(
        name = "truth",
        description =
                "Measure Raft and multi-region latencies, and compare them with published figures.")
final class TruthCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed (default ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--planted-bug",
            paramLabel = "BUG",
            defaultValue = "NONE",
            description =
                    "Run with a mutant of Raft: ${COMPLETION-CANDIDATES}. An election mutant must"
                            + " fail a gate; the invariants detect the others.")
    private PlantedBug bug;

    @Option(names = "--regions", description = "Measure only the multi-region rows.")
    private boolean isRegionsOnly;

    @Mixin
    private OutputFormat format;

    @Mixin
    private HelpFlag help;

    TruthCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        TruthOptions options = TruthOptions.defaults().withSeed(seed).with(bug);
        TruthProgress progress = new TruthProgress(environment);
        List<TruthTable> tables =
                new ArrayList<>(isRegionsOnly ? List.of() : StackTruth.tables(options));
        tables.add(RegionTruth.table(seed));
        TruthReport report = Truth.run(options, tables, progress);
        progress.end();
        environment.out().print(format.isJson() ? json(report) : report.render());
        return (report.passed() ? ExitCode.OK : ExitCode.BROKEN).number();
    }

    /** A trial that did not end has no measured value. */
    private record Row(
            boolean gate,
            Optional<Double> measured,
            String name,
            boolean ok,
            Optional<Double> published,
            String section,
            double tolerance,
            String unit) {}

    private static String json(TruthReport report) {
        record Json(List<String> notes, boolean passed, List<Row> rows) {}
        List<Row> rows = report.rows().stream()
                .map(row -> new Row(
                        row.isGate(),
                        Optional.of(row.measured()).filter(Double::isFinite),
                        row.name(),
                        !row.isFailure(),
                        Optional.of(row.published()).filter(Double::isFinite),
                        row.section(),
                        row.tolerance(),
                        row.unit()))
                .toList();
        return JsonText.of(new Json(report.notes(), report.passed(), rows));
    }
}
