package io.biplane.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;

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

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
        environment
                .out()
                .print(
                        format.isJson()
                                ? JsonText.of(json -> write(report, json))
                                : report.render());
        return (report.passed() ? ExitCode.OK : ExitCode.BROKEN).number();
    }

    /** A trial that did not end has no measured value. */
    private static void write(TruthReport report, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("notes");
        for (String note : report.notes()) {
            json.writeString(note);
        }
        json.writeEndArray();
        json.writeBooleanField("passed", report.passed());
        json.writeArrayFieldStart("rows");
        for (TruthReport.Row row : report.rows()) {
            json.writeStartObject();
            json.writeBooleanField("gate", row.isGate());
            if (Double.isFinite(row.measured())) {
                json.writeNumberField("measured", row.measured());
            }
            json.writeStringField("name", row.name());
            json.writeBooleanField("ok", !row.isFailure());
            if (Double.isFinite(row.published())) {
                json.writeNumberField("published", row.published());
            }
            json.writeStringField("section", row.section());
            json.writeNumberField("tolerance", row.tolerance());
            json.writeStringField("unit", row.unit());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
