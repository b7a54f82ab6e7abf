package io.biplane.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@code biplane} command that serves a console on free loopback ports, in this JVM. */
final class Demo implements AutoCloseable {
    private final PipedOutputStream keyboard = new PipedOutputStream();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Thread command;
    private final int consolePort;
    private int seen;
    private volatile int exitCode = -1;

    /**
     * Returns once the console answers.
     *
     * @param home takes the certificate
     * @param arguments such as {@code demo --nodes 9}; the flags for ports are added
     */
    Demo(Path home, String... arguments) throws IOException, InterruptedException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            consolePort = free.getLocalPort();
        }
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of(
                "--sql-port",
                "18300",
                "--http-port",
                "18600",
                "--console-port",
                String.valueOf(consolePort)));
        CliEnvironment environment = environment(home, new PipedInputStream(keyboard), printed);
        command = new Thread(
                () -> exitCode = BiplaneCommand.execute(environment, all.toArray(new String[0])));
        command.setDaemon(true);
        command.start();
        await("Console: " + Pattern.quote(url("/")));
    }

    /** Runs a command without a console to its end. It must succeed. */
    static void run(Path home, String... arguments) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        CliEnvironment environment = environment(home, InputStream.nullInputStream(), printed);
        if (BiplaneCommand.execute(environment, arguments) != 0) {
            throw new AssertionError(printed.toString(UTF_8));
        }
    }

    private static CliEnvironment environment(
            Path home, InputStream in, ByteArrayOutputStream printed) {
        PrintStream out = new PrintStream(printed, true, UTF_8);
        return new CliEnvironment(
                in,
                out,
                out,
                Map.of("HOME", home.toString()),
                new Interruption(),
                Instant::now,
                System::nanoTime,
                () -> ScenarioEngine.installed().orElseThrow(),
                new Timings(System::nanoTime, () -> 0));
    }

    /** An address at the console's own port. */
    String url(String path) {
        return "http://127.0.0.1:" + consolePort + path;
    }

    /** The address that logs the user {@code demo} in. */
    String loginUrl() {
        return url("/demologin?username=demo&password=demo");
    }

    /** Types a line at the terminal, and waits until the answer matches a regular expression. */
    void type(String line, String answer) throws IOException, InterruptedException {
        seen = printed.toString(UTF_8).length();
        keyboard.write((line + "\n").getBytes(UTF_8));
        keyboard.flush();
        await(answer);
    }

    private void await(String expected) throws InterruptedException {
        long endNanos = System.nanoTime() + 2 * Browser.PATIENCE_NANOS;
        Matcher matcher = Pattern.compile(expected).matcher("");
        while (!matcher.reset(printed.toString(UTF_8)).find(seen)) {
            if (!command.isAlive() || System.nanoTime() > endNanos) {
                throw new AssertionError("no " + expected + " in:\n" + printed.toString(UTF_8));
            }
            Thread.sleep(20);
        }
    }

    /** Everything printed so far. */
    String printed() {
        return printed.toString(UTF_8);
    }

    /** Of the command, once it is closed. */
    int exitCode() {
        return exitCode;
    }

    @Override
    public void close() throws IOException {
        keyboard.write("\\q\n".getBytes(UTF_8));
        keyboard.close();
        try {
            command.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
