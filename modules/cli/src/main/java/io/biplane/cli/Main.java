package io.biplane.cli;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.cli.start.WarmUp;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.FreshJvm;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import sun.misc.Signal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.TreeMap;

/** Where the process begins. */
public final class Main {
    private Main() {}

    /** Runs the command, or the class that {@link FreshJvm#PROGRAM} names. */
    public static void main(String[] arguments) throws Throwable {
        String program = System.clearProperty(FreshJvm.PROGRAM);
        if (program == null) {
            runCommand(arguments);
        } else {
            FreshJvm.runMain(program, arguments);
        }
    }

    /** Ends the process with the command's exit code. */
    private static void runCommand(String[] arguments) {
        long beganAtMillis = System.currentTimeMillis();
        WarmUp warmUp = WarmUp.begin(arguments);
        // The user's locale changes nothing: numbers are printed one way, and Chronicle Map writes
        // Java whose names a Turkish locale spells otherwise.
        Locale.setDefault(Locale.ROOT);
        Interruption interruption = new Interruption();
        CliEnvironment environment = environment(
                System.in,
                interruption,
                warmUp,
                new Timings(System::nanoTime, () -> beganAtMillis - virtualMachineAtMillis()));
        Thread hook = new Thread(
                () -> {
                    try {
                        interruption.requestAndWaitIfHeeded();
                    } catch (InterruptedException again) {
                        Thread.currentThread().interrupt();
                    }
                },
                "biplane-interruption");
        Runtime.getRuntime().addShutdownHook(hook);
        handleCtrlC(interruption, environment.err());
        int code = BiplaneCommand.execute(environment, arguments);
        if (environment.out().checkError() && isFile(FileDescriptor.out)) {
            environment
                    .err()
                    .print(
                            "biplane: cannot write to standard output; free some disk space, or redirect it\n");
            code = code == ExitCode.OK.number() ? ExitCode.USAGE.number() : code;
        }
        environment.err().flush();
        interruption.finish();
        System.exit(code);
    }

    /**
     * A pipe has no position. That its reader has seen enough, as {@code head} has, is no error.
     */
    private static boolean isFile(FileDescriptor descriptor) {
        try {
            return new FileOutputStream(descriptor).getChannel().position() >= 0;
        } catch (IOException pipe) {
            return false;
        }
    }

    static CliEnvironment environment(
            InputStream in, Interruption interruption, WarmUp warmUp, Timings timings) {
        return new CliEnvironment(
                in,
                stream(FileDescriptor.out),
                stream(FileDescriptor.err),
                new TreeMap<>(System.getenv()),
                interruption,
                Instant::now,
                System::nanoTime,
                () -> engine(warmUp),
                timings);
    }

    /** Without a handler of its own the virtual machine would take a second Ctrl-C for nothing. */
    private static void handleCtrlC(Interruption interruption, PrintStream err) {
        Signal.handle(new Signal("INT"), signal -> {
            if (interruption.signal() == Interruption.Effect.END_NOW) {
                Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number());
            }
            err.print(
                    "\nbiplane: stopping and writing partial results; press Ctrl-C again to exit at once\n");
            err.flush();
        });
    }

    /** Asked by {@code --timings} only: what tells it takes a while to load. */
    private static long virtualMachineAtMillis() {
        return ManagementFactory.getRuntimeMXBean().getStartTime();
    }

    private static ScenarioEngine engine(WarmUp warmUp) {
        warmUp.await();
        return ScenarioEngine.installed()
                .orElseThrow(() -> new IllegalStateException("no engine is on the class path"));
    }

    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), false, StandardCharsets.UTF_8);
    }
}
