package io.biplane.cli;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * One command line in an environment of its own: a clock that stands still, streams that are kept,
 * and {@linkplain InProcessChild children that run in this JVM}.
 */
public final class Session {
    private InputStream in = InputStream.nullInputStream();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Map<String, String> environment = new TreeMap<>();
    private final Interruption interruption = new Interruption();
    private LongSupplier clock = () -> 0L;
    private ScenarioEngine engine = ScenarioEngine.installed().orElseThrow();
    private CliEnvironment.Children children = InProcessChild::run;

    /** For tests whose subject is the second process. Each JVM costs over 10 s of CPU time. */
    public Session withRealChildren() {
        return withChildren(ProcessBuilder::start);
    }

    Session withChildren(CliEnvironment.Children newChildren) {
        children = newChildren;
        return this;
    }

    public Session with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    public Session with(ScenarioEngine newEngine) {
        engine = newEngine;
        return this;
    }

    /** Another clock than one that stands still. */
    public Session with(LongSupplier newClock) {
        clock = newClock;
        return this;
    }

    /** What the user types or pipes in, as soon as the command asks. */
    public Session withInput(String text) {
        in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** Somebody sits there and types nothing, until the stream is closed. */
    public Session withInput(InputStream keyboard) {
        in = keyboard;
        return this;
    }

    public Interruption interruption() {
        return interruption;
    }

    public int run(String... arguments) {
        return BiplaneCommand.execute(environment(), arguments);
    }

    CliEnvironment environment() {
        return new CliEnvironment(
                in,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                environment,
                interruption,
                () -> Instant.parse("2026-11-23T10:00:00Z"),
                clock,
                () -> engine,
                new Timings(clock, () -> 100),
                children);
    }

    /** Words that begin with {@code ./} are paths in a folder. */
    public int runIn(Path folder, String command) {
        return run(Arrays.stream(command.split(" "))
                .map(word -> word.startsWith("./") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new));
    }

    public String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
