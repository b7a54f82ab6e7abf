package io.biplane.gateway.demo;

import io.biplane.runner.live.LiveEngine.CannotServe;

import org.jspecify.annotations.NullMarked;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A user's command, with this process's standard streams. Closing ends it if it still runs. */
@NullMarked
final class ChildProcess implements AutoCloseable {
    /** A terminal sends Ctrl-C to the command too, which may be cleaning up. */
    private static final long OWN_END_MILLIS = 1_000;

    /** Between the request to terminate and the kill. */
    private static final long GRACE_MILLIS = 5_000;

    private final Process process;

    /**
     * Starts the command.
     *
     * @param variables are added to the environment
     * @param log takes its output, in place of the standard streams
     */
    ChildProcess(List<String> command, Map<String, String> variables, Optional<Path> log) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        log.ifPresent(file -> builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile())));
        builder.environment().putAll(variables);
        try {
            this.process = builder.start();
        } catch (IOException failure) {
            throw new CannotServe(whyNot(command.get(0), failure));
        }
    }

    private static String whyNot(String program, IOException failure) {
        String cause = String.valueOf(
                        Objects.requireNonNullElse(failure.getCause(), failure).getMessage())
                .replaceFirst("^.*error[=:] ?\\d+,? *", "")
                .strip();
        String fix;
        if (new File(program).isFile()) {
            fix = "make it executable and write it with a path, such as ./test.sh, or put its"
                    + " interpreter first, as in -- node test.js";
        } else if (program.contains(" ") || program.contains("=")) {
            fix = "no shell reads the command, so pass each word as an argument of its own, or"
                    + " write -- sh -c 'COMMAND'";
        } else {
            fix = "install it and add its folder to PATH, or give its full path";
        }
        return "cannot start '" + program + "': " + cause + "; " + fix;
    }

    /** Its exit code, which is 128 plus the number after a signal; empty if it still runs. */
    OptionalInt await(long millis) throws InterruptedException {
        return process.waitFor(millis, TimeUnit.MILLISECONDS)
                ? OptionalInt.of(process.exitValue())
                : OptionalInt.empty();
    }

    /** Ends the processes that the command has started as well. */
    @Override
    public void close() {
        if (process.isAlive()) {
            List<ProcessHandle> tree = Stream.concat(
                            Stream.of(process.toHandle()), process.descendants())
                    .toList();
            awaitEnd(tree, OWN_END_MILLIS);
            tree.forEach(ProcessHandle::destroy);
            awaitEnd(tree, GRACE_MILLIS);
            tree.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static void awaitEnd(List<ProcessHandle> tree, long millis) {
        CompletableFuture.allOf(tree.stream()
                        .map(ProcessHandle::onExit)
                        .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, millis, TimeUnit.MILLISECONDS)
                .join();
    }
}
