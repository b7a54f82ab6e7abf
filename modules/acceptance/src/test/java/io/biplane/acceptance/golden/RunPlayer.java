package io.biplane.acceptance.golden;

import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the scenario of a golden file the way {@code biplane run} does, and prints what the file has
 * to say of it. Files of the large folders that ask for no causes run as in a swarm, which records
 * no logs, messages or single operations and has the same trace.
 */
final class RunPlayer {
    private static final long TICK_NANOS = 1_000_000_000L;

    private RunPlayer() {}

    /** What the run prints. */
    static String play(RunFile file, Path folder) throws Exception {
        RunHeader header = new RunHeader(file.parsed(), file.name() + ".txt", "unnamed", List.of());
        RunRequest request = file.isSlow() && !file.isExplained()
                ? RunRequest.measuring(header, () -> false)
                : new RunRequest(
                        header,
                        Files.createDirectories(folder.resolve(file.name())),
                        TICK_NANOS,
                        () -> false);
        StepLog log = new StepLog(file);
        try {
            RunVerdict verdict = new BiplaneEngine(true).run(request, log).verdict();
            log.end(ending(verdict));
        } catch (RunCrashed crash) {
            log.end((crash.kind() == CheckResult.Kind.CRASH
                            ? "CRASHED, exit 70, at "
                            : "STOPPED, exit 1, at ")
                    + file.precision().mask(crash.place() + ": " + crash.getMessage()));
        }
        return log.toString();
    }

    /** The numbers are those of the command; its own test holds them to it. */
    private static String ending(RunVerdict verdict) {
        return switch (verdict) {
            case PASSED -> "PASSED, exit 0";
            case INCONCLUSIVE -> "INCONCLUSIVE, exit 3";
            case FAILED -> "FAILED, exit 1";
            case INTERRUPTED -> throw new IllegalStateException("nobody interrupts");
        };
    }
}
