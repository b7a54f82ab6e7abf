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

    private record Line(
            long acknowledged,
            List<String> digests,
            long events,
            List<String> failures,
            Map<String, Integer> faults,
            String file,
            String recovery,
            String repeated,
            String replay,
            long seed,
            String verdict) {}

    static String json(Swarm.File file, SwarmRun run) {
        List<FailureClass> failures = run.run().map(SeedRun::failures).orElse(List.of());
        return JsonText.line(new Line(
                run.reach().acknowledged(),
                digests(run),
                events(run),
                failures.stream().map(FailureClass::toString).toList(),
                run.reach().faults(),
                run.file(),
                word(run.reach().recovery()),
                word(run.confirmation()),
                file.replayCommand(run),
                run.seed(),
                word(run.verdict())));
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
