package io.biplane.report.swarm;

import io.biplane.report.export.JsonText;
import io.biplane.report.export.SpreadsheetText;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** A run as a line of {@code results.jsonl} and of {@code seeds.tsv}. */
final class RunLines {
    /** First line of the table. */
    static final String HEADS =
            "file\tseed\tverdict\tdigests\tevents\tacknowledged\tfaults\trecovery\tfailure\tdraws_of\n";

    private RunLines() {}

    static String json(Swarm.File file, SwarmRun run) {
        return JsonText.line(json -> {
            json.writeStartObject();
            json.writeNumberField("acknowledged", run.reach().acknowledged());
            json.writeArrayFieldStart("digests");
            for (String digest : digests(run)) {
                json.writeString(digest);
            }
            json.writeEndArray();
            json.writeNumberField("events", events(run));
            json.writeArrayFieldStart("failures");
            for (FailureClass failure : run.run().map(SeedRun::failures).orElse(List.of())) {
                json.writeString(failure.toString());
            }
            json.writeEndArray();
            json.writeObjectFieldStart("faults");
            for (Map.Entry<String, Integer> fault : run.reach().faults().entrySet()) {
                json.writeNumberField(fault.getKey(), fault.getValue());
            }
            json.writeEndObject();
            json.writeStringField("file", run.file());
            json.writeStringField("recovery", word(run.reach().recovery()));
            json.writeStringField("repeated", word(run.confirmation()));
            json.writeStringField("replay", file.replayCommand(run));
            json.writeNumberField("seed", run.seed());
            json.writeStringField("verdict", word(run.verdict()));
            json.writeEndObject();
        });
    }

    static String cells(SwarmRun run) {
        return String.join(
                        "\t",
                        SpreadsheetText.of(run.file()),
                        String.valueOf(run.seed()),
                        word(run.verdict()),
                        String.join(",", digests(run)),
                        String.valueOf(events(run)),
                        String.valueOf(run.reach().acknowledged()),
                        faults(run.reach().faults()),
                        word(run.reach().recovery()),
                        run.failure()
                                .map(failure -> SpreadsheetText.of(failure.toString()))
                                .orElse(""),
                        SpreadsheetText.of(run.drawsOf().toString()))
                + "\n";
    }

    /** {@code kill 2, partition 1}. */
    static String faults(Map<String, Integer> faults) {
        return faults.entrySet().stream()
                .map(fault -> fault.getKey() + " " + fault.getValue())
                .collect(Collectors.joining(", "));
    }

    private static List<String> digests(SwarmRun run) {
        return run.run().stream()
                .flatMap(seed -> seed.variants().stream())
                .map(SeedRun.Variant::digest)
                .toList();
    }

    private static long events(SwarmRun run) {
        return run.run().stream()
                .flatMap(seed -> seed.variants().stream())
                .mapToLong(SeedRun.Variant::eventCount)
                .sum();
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
