package io.biplane.cli.swarm;

import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Dependent;
import io.biplane.search.process.ExitCode;
import io.biplane.search.store.ReplayLine;
import io.biplane.search.store.RunFolder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a seed once more in a virtual machine of its own, which remembers nothing of the others, and
 * leaves its whole report.
 *
 * @param interrupted polled while it runs; once true, it is ended
 */
record FreshProcess(CliEnvironment.Children children, BooleanSupplier interrupted) {
    /** What a process that confirms a failure gets beyond a budget. Our choice. */
    static final long SPARE_NANOS = 60_000_000_000L;

    /** A fresh process with a whole report takes about so many times as long for a run. */
    private static final int SLOWER = 3;

    /** Where the log of a run says that it has stopped. */
    private static final Pattern STOPPED = Pattern.compile(RunFolder.STOPPED + "(.*)");

    /**
     * Compares a run with one in another process.
     *
     * @param run that was broken
     * @param arguments of {@code biplane run} that make it
     * @param store folder for its report; made
     * @param seedBudgetNanos what the run had here; a variant that it has cut off may never end
     * @throws IOException when the other process left neither results nor word of a crash, ran out
     *     of memory, or took too long
     */
    SwarmRun.Confirmation confirm(
            SeedRun run, List<String> arguments, Path store, long seedBudgetNanos)
            throws IOException {
        Files.createDirectories(store);
        List<String> command = new ArrayList<>(List.of("run"));
        command.addAll(arguments);
        command.addAll(List.of("--out", store.toString(), "--quiet", "--color", "never"));
        OptionalInt code = exitCode(
                Dependent.process("io.biplane.cli.Main", command),
                store.resolve("output.txt"),
                SLOWER * TimeUnit.NANOSECONDS.toMillis(seedBudgetNanos)
                        + TimeUnit.NANOSECONDS.toMillis(SPARE_NANOS));
        // "current" points to the run even when it did not come to its end.
        return code.isPresent()
                ? compare(run, store.resolve("current"), code.getAsInt())
                : SwarmRun.Confirmation.MISSING;
    }

    /**
     * Has runs of a swarm made again; those that were not are missing afterwards.
     *
     * @return whether it failed; false when it was ended from here
     */
    boolean repeat(RepeatedRuns runs, int threadCount, Path output) throws IOException {
        ProcessBuilder child = Dependent.process(
                "io.biplane.cli.Repeating",
                List.of(
                        runs.asked().toString(),
                        runs.made().toString(),
                        String.valueOf(threadCount)));
        return exitCode(child, output, Long.MAX_VALUE).orElse(0) != 0;
    }

    /** Empty when it was ended from here. */
    private OptionalInt exitCode(ProcessBuilder child, Path output, long limitMillis)
            throws IOException {
        if (interrupted.getAsBoolean()) {
            return OptionalInt.empty();
        }
        Process process =
                children.start(child.redirectErrorStream(true).redirectOutput(output.toFile()));
        OptionalInt code = Dependent.exitCode(
                process, waited -> interrupted.getAsBoolean() || waited > limitMillis);
        if (code.isPresent()) {
            return code;
        }
        if (interrupted.getAsBoolean() || Thread.currentThread().isInterrupted()) {
            process.destroy();
            return code;
        }
        process.destroyForcibly();
        throw new IOException("its process was ended after " + limitMillis / 1000
                + " s; give a longer --seed-budget, unless it hangs");
    }

    private static SwarmRun.Confirmation compare(SeedRun run, Path folder, int exitCode)
            throws IOException {
        Optional<ReplayLine> line = ReplayLine.read(folder);
        Path log = folder.resolve("biplane.log");
        String logged =
                Files.isRegularFile(log) ? Files.readString(log, StandardCharsets.UTF_8) : "";
        Matcher stopped = STOPPED.matcher(logged);
        boolean isStopped = stopped.find();
        if (line.filter(whole -> !whole.isInterrupted()).isEmpty() && !isStopped) {
            throw new IOException("its process ended with " + exitCode
                    + " before the run did; its output is in output.txt there");
        }
        if (run.ending() != SeedRun.Ending.CRASHED
                && logged.contains(OutOfMemoryError.class.getName())) {
            throw new IOException("its process, which keeps more of a run, ran out of memory");
        }
        if (exitCode == ExitCode.USAGE.number()) {
            throw new IOException(
                    "its process could not write all results; its output is in output.txt there");
        }
        List<String> digests =
                run.variants().stream().map(SeedRun.Variant::digest).toList();
        List<String> seen = line.map(ReplayLine::digests).orElse(List.of());
        boolean isSame;
        if (!run.isStopped() && seen.size() > digests.size()) {
            // Its budget has ended before the later variants, whatever comes of those.
            isSame = seen.subList(0, digests.size()).equals(digests);
        } else {
            isSame = isStopped
                    ? run.crash().contains(stopped.group(1) + ": ")
                    : seen.equals(digests);
        }
        // No digest covers what checkers make of a history.
        isSame &= exitCode != ExitCode.OK.number() && exitCode != ExitCode.INCONCLUSIVE.number();
        return isSame ? SwarmRun.Confirmation.SAME : SwarmRun.Confirmation.DIFFERENT;
    }
}
