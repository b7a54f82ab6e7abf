package io.biplane.cli;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.cli.start.WarmUp;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The training run of the AOT cache. It does what users do first: help, a scenario's lint, its run
 * with reports, and a demo with its ports. A cache records one process, so all of it runs in one.
 */
public final class Training {
    /** Ports that nobody is likely to have taken; others are found if somebody has. */
    private static final String[] DEMO = {"demo", "--sql-port", "31257", "--http-port", "31080"};

    /** Typed at the demo's prompt. */
    private static final String TYPED = "SELECT 1\n\\demo ls\n\\q\n";

    private Training() {}

    /**
     * Carries them out and ends the process.
     *
     * @param run {@code run FILE} and flags
     */
    public static void main(String[] run) {
        Locale.setDefault(Locale.ROOT);
        execute("", "--help");
        execute("", "lint", run[1]);
        execute("", run);
        execute(TYPED, DEMO);
        System.exit(0);
    }

    private static void execute(String typed, String... command) {
        BiplaneCommand.execute(
                Main.environment(
                        new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)),
                        new Interruption(),
                        WarmUp.begin(command),
                        new Timings(System::nanoTime, () -> 0)),
                command);
    }
}
