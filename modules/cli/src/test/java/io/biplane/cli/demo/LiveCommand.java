package io.biplane.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The command as somebody at two terminals has it: a demo that goes on while clients connect, and
 * everything that is printed in one place.
 */
final class LiveCommand implements AutoCloseable {
    /** The port that the documentation has for the first node. */
    private static final int DOCUMENTED = 26_257;

    /** The same for the standby's first node. */
    private static final int DOCUMENTED_STANDBY = 26_357;

    private static final Pattern ADDRESS = Pattern.compile("(?<=@127\\.0\\.0\\.1:)\\d+");

    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final Path folder;

    private final Printed printed = new Printed();
    private final List<Thread> commands = new ArrayList<>();
    private int firstPort;
    private int firstStandbyPort;

    /** Of the demo that was started last. */
    private PipedOutputStream keyboard = new PipedOutputStream();

    private Optional<Thread> demo = Optional.empty();

    /** Everything printed, by whomever; guarded by itself. */
    private static final class Printed extends OutputStream {
        private final StringBuilder text = new StringBuilder();
        /** Up to there it was asked for. */
        private int seen;

        @Override
        public synchronized void write(int letter) {
            text.append((char) letter);
            notifyAll();
        }

        synchronized String httpPort() {
            Matcher address = Pattern.compile("http://127.0.0.1:(\\d+)/_status").matcher(text);
            assertThat(address.find(text.lastIndexOf("# Welcome"))).isTrue();
            return address.group(1);
        }

        synchronized MatchResult await(Pattern expected, String command)
                throws InterruptedException {
            long end = System.nanoTime() + PATIENCE_NANOS;
            Matcher matcher = expected.matcher(text);
            while (!matcher.find(seen)) {
                long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                assertThat(left)
                        .as("%s after %s, in%n%s", expected, command, text.substring(seen))
                        .isPositive();
                wait(left);
                matcher = expected.matcher(text);
            }
            seen = matcher.end();
            return matcher.toMatchResult();
        }
    }

    LiveCommand(Path folder) {
        this.folder = folder;
    }

    /** Runs the command: a demo goes on beside the caller, anything else to its end. */
    void run(String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.replaceAll(word -> word.endsWith(".session") || word.startsWith("./")
                ? folder.resolve(word).toString()
                : word);
        all.replaceAll(word -> word.startsWith("postgresql://") ? atRealPort(word) : word);
        boolean isDemo = all.get(0).equals("demo");
        Path url = folder.resolve("url");
        if (isDemo) {
            firstPort = freePort();
            all.addAll(List.of(
                    "--sql-port",
                    String.valueOf(firstPort),
                    "--listening-url-file",
                    url.toString()));
        }
        CliEnvironment environment = environment(isDemo);
        Thread command =
                new Thread(() -> BiplaneCommand.execute(environment, all.toArray(new String[0])));
        command.start();
        commands.add(command);
        if (isDemo) {
            demo = Optional.of(command);
            // The banner comes behind the file; it is left for whoever looks next.
            printed.await(Pattern.compile("(?=# Welcome)"), "demo");
            Matcher port = Pattern.compile(":(\\d+)/").matcher(Files.readString(url));
            assertThat(port.find()).isTrue();
            firstPort = Integer.parseInt(port.group(1)) + 1;
            if (all.contains("--standby")) {
                Pattern balancer =
                        Pattern.compile("(?s)\\G(?=.*?# Cluster standby.*?\\(lb\\).*?:(\\d+)/)");
                firstStandbyPort =
                        Integer.parseInt(printed.await(balancer, "demo").group(1)) + 1;
            }
        } else {
            command.join();
        }
    }

    private String atRealPort(String url) {
        return Pattern.compile(":(\\d+)/")
                .matcher(url)
                .replaceFirst(port ->
                        ":" + (Integer.parseInt(port.group(1)) - DOCUMENTED + firstPort) + "/");
    }

    /** Prints a page of the first node, at the HTTP port that the latest banner names. */
    void curl(String url) throws IOException {
        URI real = URI.create(url.replace(":8080/", ":" + printed.httpPort() + "/"));
        try (InputStream page = real.toURL().openStream()) {
            page.transferTo(printed);
        }
    }

    void grep(String word, String file) throws IOException {
        for (String line : Files.readAllLines(folder.resolve(file))) {
            if (line.contains(word)) {
                printed.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return probe.getLocalPort();
        }
    }

    private CliEnvironment environment(boolean isDemo) throws IOException {
        if (isDemo) {
            keyboard.close();
            keyboard = new PipedOutputStream();
        }
        PrintStream out = new PrintStream(printed, true, StandardCharsets.ISO_8859_1);
        return new CliEnvironment(
                isDemo ? new PipedInputStream(keyboard) : System.in,
                out,
                out,
                Map.of("HOME", folder.toString()),
                new Interruption(),
                () -> Instant.parse("2026-11-23T10:00:00Z"),
                System::nanoTime,
                () -> ScenarioEngine.installed().orElseThrow(),
                new Timings(System::nanoTime, () -> 0));
    }

    /** Types a line at the demo's prompt. */
    void type(String line) throws IOException, InterruptedException {
        keyboard.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        keyboard.flush();
        if (line.equals("\\q")) {
            demo.orElseThrow().join();
        }
    }

    /** Runs a statement as the page has it, at the port that stands for the page's. */
    void psql(String url, String sql) throws IOException, InterruptedException {
        printed.write(query(url, "-c", sql).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** The same, but returns what psql prints; {@code flags} ends with the flag for a command. */
    String query(String url, String flags, String sql) throws IOException, InterruptedException {
        assertThat(url).containsPattern(ADDRESS);
        return fromPsql(withRealPorts(url), flags, withRealPorts(sql));
    }

    private String withRealPorts(String text) {
        return ADDRESS.matcher(text).replaceAll(port -> String.valueOf(realPort(port)));
    }

    /** A load balancer's port is one below that of its first node. */
    private int realPort(MatchResult documented) {
        int port = Integer.parseInt(documented.group());
        return port >= DOCUMENTED_STANDBY - 1
                ? port - DOCUMENTED_STANDBY + firstStandbyPort
                : port - DOCUMENTED + firstPort;
    }

    private static String fromPsql(String url, String flags, String sql)
            throws IOException, InterruptedException {
        Process psql = new ProcessBuilder("psql", "-X", url, flags, sql)
                .redirectErrorStream(true)
                .start();
        psql.getOutputStream().close();
        String text = new String(psql.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        psql.waitFor();
        return text;
    }

    /** Waits until something is printed, behind what was waited for before. */
    void await(Pattern expected, String command) throws InterruptedException {
        printed.await(expected, command);
    }

    @Override
    public void close() throws Exception {
        if (demo.filter(Thread::isAlive).isPresent()) {
            type("\\q");
        }
        keyboard.close();
        for (Thread command : commands) {
            command.join();
        }
    }
}
