package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.clustered.system.HostPort;
import io.biplane.clustered.worker.SwarmWorker;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.FreshJvm;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code swarm --bind} and {@code worker --join}: processes come and go, and nothing is lost. */
class SwarmWorkersTest {
    private static final String SMALL = """
            scenario: a small cluster with faults
            horizon: 4s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            timeline:
              - { at: 1s, id: crash, kill: { node: leaseholder(main.kv) }, for: 500ms }
              - { at: 1s, id: still, pause: n2, for: 500ms }
            expect:
              overall: { kv.unavailable: < 20s }
            """;

    private static final String SEEDS = "1..10";
    private static final Pattern LISTENS = Pattern.compile(".*--join (127\\.0\\.0\\.1:[0-9]+)");
    private static final int RUNS_BEFORE_KILLS = 2;
    private static final long WAIT_SECONDS = 600;

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void endAll() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor(WAIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private Process start(String... arguments) throws IOException {
        Process process = FreshJvm.likeThis()
                .process("io.biplane.cli.Main", List.of(arguments))
                .redirectOutput(
                        folder.resolve("out-" + processes.size() + ".txt").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private String[] swarm(String bind, String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "swarm",
                folder.resolve("small.yaml").toString(),
                "--seeds=" + SEEDS,
                "--repeat=0",
                "--jobs=0",
                "--bind=" + bind,
                "--out=" + folder.resolve("shared")));
        arguments.addAll(List.of(more));
        return arguments.toArray(String[]::new);
    }

    private String[] worker(String join) {
        return new String[] {
            "worker", "--join", join, "--jobs=1", "--out=" + folder.resolve("workers")
        };
    }

    /** Reads what a process says until a line fits; the whole of it when none does. */
    private static String lineOf(BufferedReader said, Pattern wanted) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String line = said.readLine(); line != null; line = said.readLine()) {
            all.append(line).append('\n');
            Matcher fits = wanted.matcher(line);
            if (fits.matches()) {
                return fits.groupCount() > 0 ? fits.group(1) : line;
            }
        }
        throw new AssertionError("no line '" + wanted + "' in:\n" + all);
    }

    /** Waits until a swarm that runs has results on disk. */
    private void awaitRuns(Process swarm) throws Exception {
        Path journal = folder.resolve("shared/current/journal.jsonl");
        // The link is made after the address is printed.
        while (!Files.exists(journal) || Files.readAllLines(journal).size() <= RUNS_BEFORE_KILLS) {
            assertThat(swarm.waitFor(20, TimeUnit.MILLISECONDS))
                    .as("the swarm ended before it was killed")
                    .isFalse();
        }
    }

    private static Map<String, String> files(Path store) throws IOException {
        Path latest = store.resolve("latest").toRealPath();
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(latest)) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                String name = latest.relativize(file).toString();
                if (!List.of("biplane.log", "timings.json").contains(name)) {
                    files.put(name, Files.readString(file));
                }
            }
        }
        return files;
    }

    /**
     * The coordinator is killed, is started again at its address and goes on from its journal. Its
     * worker joins it again and is killed too, and another worker finishes. The files are those of
     * one process, byte for byte. Only what is killed has a JVM of its own.
     *
     * <p>Seen to fail with leases that a lost worker keeps (the swarm never ends), and with a
     * worker that does not look for its coordinator anew.
     */
    @Test
    @Tag("slow")
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void processes_are_killed_and_the_files_are_the_same() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), SMALL, StandardCharsets.UTF_8);
        Process first = start(swarm("127.0.0.1:0"));
        String address = lineOf(first.errorReader(StandardCharsets.UTF_8), LISTENS);
        Process worker = start(worker(address));
        awaitRuns(first);
        first.destroyForcibly().waitFor();

        String resume = "--resume=" + folder.resolve("shared/current");
        try (Background second = new Background(new Session(), swarm(address, resume))) {
            second.await(" joined, 1 run at a time");
            worker.destroyForcibly();
            second.await(" is gone; what it had not finished is made by others");
            try (Background last = new Background(new Session(), worker(address))) {
                assertThat(second.exitCode()).isZero();
                assertThat(last.exitCode()).as("a worker ends with its swarm").isZero();
            }
        }

        Session alone =
                new Session().with("BIPLANE_OUT", folder.resolve("alone").toString());
        String file = folder.resolve("small.yaml").toString();
        assertThat(alone.run("swarm", file, "--seeds", SEEDS, "--repeat", "0"))
                .as(alone.out() + alone.err())
                .isZero();
        assertThat(files(folder.resolve("shared"))).isEqualTo(files(folder.resolve("alone")));
        assertThat(attempts(folder.resolve("shared")))
                .hasSize(10)
                .allSatisfy((seed, holders) -> assertThat(holders).isNotEmpty());
    }

    /** By seed, who was given it. */
    private static Map<Long, List<String>> attempts(Path store) throws IOException {
        Map<Long, List<String>> attempts = new TreeMap<>();
        Pattern.compile("\"seed\" : (\\d+),\\s*\"attempts\" : \\[ \"(.*)\" ]")
                .matcher(Files.readString(store.resolve("latest/timings.json")))
                .results()
                .forEach(run -> attempts.put(
                        Long.valueOf(run.group(1)), List.of(run.group(2).split("\", \""))));
        return attempts;
    }

    /**
     * Each process ends one run and is interrupted in the next; the last finds nothing to do but
     * that.
     */
    @Test
    @Tag("slow")
    void the_attempts_of_all_earlier_processes_stand_in_the_timings() throws Exception {
        Path file = Files.writeString(folder.resolve("small.yaml"), SMALL);
        Path store = folder.resolve("alone");
        List<String> swarm = List.of("swarm", "" + file, "--seeds=1..3", "--jobs=1", "--repeat=0");
        for (long last : List.of(2L, 3L, 4L)) {
            Session session = new Session().with("BIPLANE_OUT", store.toString());
            session.with((request, observer) -> {
                if (request.header().first().seed() == last) {
                    session.interruption().signal();
                }
                return Canned.PASSING.run(request, observer);
            });
            List<String> words = new ArrayList<>(swarm);
            if (last > 2) {
                words.add("--resume=" + store.resolve("current"));
            }
            assertThat(session.run(words.toArray(String[]::new)))
                    .as(session.err())
                    .isEqualTo(last > 3 ? 0 : 130);
        }

        List<String> twice = List.of("coordinator", "coordinator");
        assertThat(attempts(store).values()).containsExactly(List.of("coordinator"), twice, twice);
        assertThat(store.resolve("latest/attempts.jsonl")).doesNotExist();
    }

    /**
     * What is begun first may change between an end and the next beginning, as other swarms find
     * broken seeds; and the last line of a journal may be half of one.
     */
    @Test
    @Tag("slow")
    void an_interrupted_swarm_goes_on() throws Exception {
        Path file = Files.writeString(folder.resolve("small.yaml"), SMALL);
        Path store = folder.resolve("alone");
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session first = new Session().with("BIPLANE_OUT", store.toString());
        first.with((request, observer) -> {
            RunResult result = real.run(request, observer);
            if (request.header().first().seed() == 2) {
                first.interruption().signal();
            }
            return result;
        });
        String[] swarm = {"swarm", file.toString(), "--seeds", "1..4", "--jobs", "1"};
        assertThat(first.run(swarm)).isEqualTo(130);
        Path folderOfFirst = store.resolve("current").toRealPath();
        Files.writeString(
                folderOfFirst.resolve("journal.jsonl"), "{\"file\":{}", StandardOpenOption.APPEND);
        Files.writeString(store.resolve("swarm-corpus.tsv"), "4\tx\t" + file + "\n");

        List<Long> made = new ArrayList<>();
        Session second = new Session()
                .with("BIPLANE_OUT", store.toString())
                .with((request, observer) -> {
                    made.add(request.header().first().seed());
                    return real.run(request, observer);
                });
        List<String> resumed = new ArrayList<>(List.of(swarm));
        resumed.addAll(List.of("--resume", folderOfFirst.toString()));
        assertThat(second.run(resumed.toArray(String[]::new)))
                .as(second.out() + second.err())
                .isZero();
        assertThat(second.out()).contains("4 of 4 runs");
        assertThat(made).startsWith(4L).doesNotContain(1L);
    }

    /** The swarm's clock says that its budget ends while the worker makes the second variant. */
    @Test
    @Tag("slow")
    @Timeout(value = WAIT_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void what_a_variant_has_broken_at_a_worker_stands_when_the_budget_ends() throws Exception {
        Path file = Files.writeString(folder.resolve("two.yaml"), """
                scenario: two
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 20/s, keys: 5 } }
                warmup: 0s
                compare: { horizon: [1s, 1h] }
                expect: { overall: { kv.p99: < 1us } }
                """);
        AtomicLong now = new AtomicLong();
        RunObserver late = new RunObserver() {
            @Override
            public void progress(Scenario scenario, long atNanos) {
                if (atNanos > TimeUnit.SECONDS.toNanos(1)) {
                    now.set(TimeUnit.HOURS.toNanos(1));
                }
            }
        };
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session worker = new Session()
                .with("BIPLANE_OUT", folder.toString())
                .with((request, observer) -> real.run(request, late));
        CompletableFuture<String> address = new CompletableFuture<>();
        CompletableFuture<Integer> code =
                address.thenApplyAsync(join -> worker.run("worker", "--join", join, "--jobs=1"));
        Session swarm = new Session().with("BIPLANE_OUT", folder.toString());
        swarm.with(() -> {
            LISTENS.matcher(swarm.err()).results().forEach(told -> address.complete(told.group(1)));
            return now.get();
        });

        assertThat(swarm.run(
                        "swarm",
                        file.toString(),
                        "--seeds=1",
                        "--jobs=0",
                        "--bind=0",
                        "--budget=1m"))
                .as(swarm.out() + swarm.err())
                .isEqualTo(1);
        assertThat(swarm.out()).contains("broken   two seed 1  kv.p99 < 1us");
        assertThat(code.join()).isZero();
    }

    /** With no runs of its own it would wait, and say nothing. */
    @Test
    @Tag("slow")
    @Timeout(value = WAIT_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_swarm_says_that_it_has_refused_a_worker_of_another_build() throws Exception {
        Path file = Files.writeString(folder.resolve("small.yaml"), SMALL);
        Session swarm = new Session().with("BIPLANE_OUT", folder.toString());
        CompletableFuture<String> address = new CompletableFuture<>();
        swarm.with(() -> {
            LISTENS.matcher(swarm.err()).results().forEach(told -> address.complete(told.group(1)));
            return 0L;
        });
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                () -> swarm.run("swarm", file.toString(), "--seeds=1", "--jobs=0", "--bind=0"));
        try {
            SwarmWorker.Settings old = new SwarmWorker.Settings(
                    HostPort.parse(address.get()),
                    HostPort.parse("127.0.0.1:0"),
                    "0.0.1-old",
                    1,
                    folder.resolve("spool"));
            new SwarmWorker(old, (order, job, isOver) -> Optional.empty(), news -> {})
                    .run(() -> false);
        } finally {
            swarm.interruption().signal();
        }

        assertThat(code.get()).isEqualTo(130);
        assertThat(swarm.err())
                .containsOnlyOnce(" is refused: its build is 0.0.1-old, this is "
                        + BuildId.running() + "; start it from this one");
    }

    @ParameterizedTest
    @CsvSource({
        "17173, 127.0.0.1:17173",
        "db-1.example, db-1.example:0",
        "192.0.2.2:7, 192.0.2.2:7",
        "fd00::2, [fd00::2]:0",
        "[fd00::2], [fd00::2]:0",
        "[fd00::2]:7, [fd00::2]:7"
    })
    void a_worker_listens_where_it_is_told_to(String written, String meant) {
        assertThat(HostPort.parseWithAnyPort(written)).hasToString(meant);
    }

    @ParameterizedTest
    @CsvSource({
        "7070, 7070, leave the port out",
        "my host:7070, 127.0.0.1, is no address",
        "http://127.0.0.1:7070, 127.0.0.1, is no address"
    })
    @Timeout(WAIT_SECONDS)
    void a_worker_does_not_wait_where_no_swarm_can_be(String join, String bind, String told) {
        Session worker = new Session().with("BIPLANE_OUT", folder.toString());
        assertThat(worker.run("worker", "--join", join, "--bind", bind)).isEqualTo(2);
        assertThat(worker.err()).contains(told);
    }

    @Test
    void a_swarm_whose_files_no_worker_could_be_sent_does_not_wait_for_one() throws Exception {
        Path file = Files.writeString(
                folder.resolve("long.yaml"), SMALL + ("#".repeat(999) + "\n").repeat(2200));
        Session swarm = new Session().with("BIPLANE_OUT", folder.toString());
        assertThat(swarm.run("swarm", file.toString(), "--jobs=0", "--bind=0", "--budget=20s"))
                .isEqualTo(2);
        assertThat(swarm.err()).contains("make several swarms of them");
        assertThat(folder.resolve("swarm")).doesNotExist();
    }

    @Test
    void the_help_says_what_there_is() throws Exception {
        Session session = new Session();
        assertThat(session.run("worker", "--help")).isZero();
        Golden.check(Path.of("src/test/resources/help/worker.txt"), session.out());
    }

    @Test
    void what_does_not_fit_is_refused_with_its_remedy() throws Exception {
        Path file = Files.writeString(folder.resolve("small.yaml"), SMALL, StandardCharsets.UTF_8);
        Session wrong =
                new Session().with("BIPLANE_OUT", folder.resolve("alone").toString());
        assertThat(wrong.run("swarm", file.toString(), "--jobs", "0")).isEqualTo(2);
        assertThat(wrong.run("swarm", file.toString(), "--bind", "here")).isEqualTo(2);
        assertThat(wrong.run("swarm", file.toString(), "--resume", folder.toString()))
                .isEqualTo(2);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Session late =
                    new Session().with("BIPLANE_OUT", folder.resolve("alone").toString());
            String address = "127.0.0.1:" + taken.getLocalPort();
            assertThat(late.run("swarm", file.toString(), "--bind", address)).isEqualTo(2);
            assertThat(late.err())
                    .contains("cannot listen at " + address, "port 0 is any free one");
            assertThat(Files.isSymbolicLink(folder.resolve("alone/current")))
                    .as("it would hide the swarm that has the port from --resume")
                    .isFalse();
            assertThat(folder.resolve("alone/swarm")).as("nothing was begun").doesNotExist();
            Session worker = new Session().with("BIPLANE_OUT", folder.toString());
            assertThat(worker.run("worker", "--join", "127.0.0.1:1", "--bind", address))
                    .isEqualTo(2);
            assertThat(worker.err())
                    .contains("--bind: cannot listen at " + address, "port 0 is any free one");
        }
        assertThat(wrong.run("worker")).isEqualTo(2);
        assertThat(wrong.run("worker", "--join", "127.0.0.1:0")).isEqualTo(2);
        assertThat(wrong.run("worker", "--join", "192.0.2.1:7070")).isEqualTo(2);
        assertThat(wrong.run("worker", "--join", "0.0.0.0:7070")).isEqualTo(2);
        assertThat(HostPort.parse("localhost:7070")).isEqualTo(HostPort.parse("7070"));
        assertThat(wrong.err().lines().filter(line -> line.startsWith("biplane: ")))
                .containsExactly(
                        "biplane: --jobs has to be 1 or more, is 0; 0 needs --bind",
                        "biplane: --bind: 'here' is no address; write HOST:PORT, such as"
                                + " 127.0.0.1:7070",
                        "biplane: --resume: there is no " + folder.resolve("journal.jsonl")
                                + "; that is no swarm's folder, or one of a swarm that came to its end and has nothing left to do."
                                + " A store's 'current' follows every command; its swarms lie in its folder 'swarm'",
                        "biplane: Missing required option: '--join=HOST:PORT'",
                        "biplane: --join needs the port that the swarm printed, not 0",
                        "biplane: a swarm at 192.0.2.1:7070 cannot answer to 127.0.0.1; give --bind the address under which it reaches this machine",
                        "biplane: --join: nobody can reach '0.0.0.0:7070'; write the one address under which the others reach that machine");
    }
}
