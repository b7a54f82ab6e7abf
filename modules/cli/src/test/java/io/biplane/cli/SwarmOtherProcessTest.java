package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.clustered.coordinator.Results;
import io.biplane.clustered.coordinator.SwarmCoordinator;
import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.HostPort;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.process.BuildId;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.HistoryChecker;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** What a swarm and a worker say when the other process is of no use. */
class SwarmOtherProcessTest {
    /** False in every process but that of the tests, and while a stand-in for one runs. */
    private static final AtomicBoolean IS_FIRST_PROCESS = new AtomicBoolean();

    private static final String SMALL = """
            scenario: a workload that ends every other process
            horizon: 2s
            clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: %s, clients: 1, rate: 10/s } }
            timeline: [{ at: 500ms, pause: n1, for: 100ms }]
            warmup: 0s
            """.replace("%s", Fatal.class.getName());

    @TempDir
    private Path folder;

    /** Ends any other process amid its run, as a machine that is short of memory does. */
    static final class Fatal implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE numbers (id INT8 PRIMARY KEY)");
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            if (!IS_FIRST_PROCESS.get()) {
                Runtime.getRuntime().halt(137);
            }
            return ClientOperation.write(
                    "add", "UPSERT INTO numbers VALUES ($1)", List.of((int) number), number);
        }
    }

    /** Has no room in any other process. */
    static final class Greedy implements Workload {
        @Override
        public List<String> schema() {
            return new Fatal().schema();
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            if (!IS_FIRST_PROCESS.get()) {
                throw new OutOfMemoryError("planted");
            }
            return new Fatal().next(client, number, random);
        }
    }

    /** Finds a fault in the process of the tests alone, as one with a static field may. */
    static final class Leaky implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return IS_FIRST_PROCESS.get() ? Finding.broken("seen before", 0) : Finding.held("fine");
        }
    }

    /** Decides in the process of the tests alone. */
    static final class Shy implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return IS_FIRST_PROCESS.get() ? Finding.held("fine") : Finding.unknown("nothing");
        }
    }

    /** Keeps what a coordinator tells of its workers. */
    private record Heard(List<String> lines) implements Results {
        @Override
        public void ended(int job, SwarmRun run) {
            lines.add("ended " + job);
        }

        @Override
        public void joined(String worker, int slots) {
            lines.add("joined " + worker);
        }

        @Override
        public void left(String worker) {
            lines.add("left " + worker);
        }

        @Override
        public void stopped() {}
    }

    @BeforeAll
    static void markThisProcess() {
        IS_FIRST_PROCESS.set(true);
    }

    /** Its children run in this JVM, and pass for another process. */
    private static Session withForeignChildren() {
        return new Session().withChildren(child -> {
            IS_FIRST_PROCESS.set(false);
            try {
                return InProcessChild.run(child);
            } finally {
                IS_FIRST_PROCESS.set(true);
            }
        });
    }

    /** Its children are killed before they have a result. */
    private static Session withDyingChildren() {
        return new Session()
                .withChildren(child -> child.command("sh", "-c", "exit 137").start());
    }

    private int gate(Session session, String text) throws Exception {
        Path file = Files.writeString(folder.resolve("small.yaml"), text);
        return session.with("BIPLANE_OUT", folder.resolve("store").toString())
                .run("swarm", "" + file, "--seeds=1", "--gate", "--floor=canary=0", "--repeat=1");
    }

    /** Nothing else is missed, so the verdict is the other process's doing. */
    @Test
    @Tag("slow")
    void a_gate_is_not_green_when_the_process_that_repeats_runs_dies() throws Exception {
        Session session = withDyingChildren();
        assertThat(gate(session, SMALL)).as(session.out() + session.err()).isEqualTo(3);
        assertThat(session.out())
                .contains("repeated: 1 runs could not be repeated", "INCONCLUSIVE  1 of 1 runs");
        assertThat(SurefireReport.of(folder.resolve("store/latest/junit.xml"))
                        .get("swarm.floors")
                        .getTestCases())
                .hasSize(1);
        assertThat(session.err())
                .containsPattern(
                        "some runs could not be repeated in another process: .*output.txt\n");
        assertThat(folder.resolve("store/latest/repeated/output.txt")).exists();
    }

    /** The digests are the same: none covers what a checker says. */
    @ParameterizedTest
    @ValueSource(classes = {Leaky.class, Shy.class})
    @Tag("slow")
    void a_run_that_is_judged_otherwise_in_another_process_has_diverged(Class<?> checker)
            throws Exception {
        Session session = withForeignChildren();
        String text = SMALL.replace(Fatal.class.getName(), "kv") + "expect: { always: ["
                + checker.getName() + "(kv)] }\n";

        assertThat(gate(session, text)).as(session.out() + session.err()).isEqualTo(5);
    }

    /** A run that was not made to its end has taken no other course. */
    @Test
    @Tag("slow")
    void a_failure_stays_one_when_the_process_that_confirms_it_dies() throws Exception {
        Session session = new Session().withRealChildren();
        assertThat(gate(session, SMALL + "expect: { overall: { kv.max: < 1ms } }\n"))
                .as(session.out() + session.err())
                .isEqualTo(1);
        assertThat(session.out())
                .contains("seed 1  kv.max < 1ms  (not run in a fresh process)")
                .doesNotContain("DIVERGED in");
        assertThat(session.err())
                .containsPattern("no report of seed 1 in .*small-s1: its process ended with 137");
    }

    @Test
    @Tag("slow")
    @Timeout(600)
    void a_worker_of_another_build_is_told_both_builds_and_what_to_do() {
        Leases leases = new Leases(1, Set.of());
        leases.open(1);
        SwarmCoordinator.Work work = new SwarmCoordinator.Work(
                "0.0.1-old",
                new ToWorker.Order(
                        "o1", List.of(new ToWorker.File("a.yaml", SMALL, List.of())), List.of(), 1),
                number -> new ToWorker.Job(number, 0, 1, Lineage.NONE),
                leases);
        Heard heard = new Heard(new CopyOnWriteArrayList<>());
        try (SwarmCoordinator swarm =
                SwarmCoordinator.start(HostPort.parse("127.0.0.1:0"), work, heard)) {
            Session worker = new Session();
            assertThat(worker.run("worker", "--join=" + swarm.address(), "--out=" + folder))
                    .as(worker.err())
                    .isEqualTo(2);
            assertThat(worker.err().lines())
                    .last()
                    .isEqualTo("biplane: refused: the swarm is run by build 0.0.1-old, this is "
                            + BuildId.running()
                            + "; a seed may come to another result in another build, so start the"
                            + " worker from the swarm's");
            assertThat(heard.lines()).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void a_process_that_runs_out_of_memory_has_not_diverged() throws Exception {
        Session session = withForeignChildren();
        String text = SMALL.replace(Fatal.class.getName(), Greedy.class.getName())
                + "expect: { overall: { kv.max: < 1ms } }\n";

        assertThat(gate(session, text)).as(session.out() + session.err()).isEqualTo(1);
        assertThat(session.err()).contains("ran out of memory");
    }

    @Test
    @Tag("slow")
    void a_shrunk_file_whose_second_process_dies_has_not_diverged() throws Exception {
        Path file = Files.writeString(
                folder.resolve("small.yaml"), SMALL + "expect: { overall: { kv.max: < 1ms } }\n");
        Session session = withDyingChildren();

        int code = session.run(
                "shrink", "" + file, "--jobs=1", "--out=" + folder.resolve("less.yaml"));

        assertThat(code).as(session.err()).isEqualTo(3);
        assertThat(session.err()).contains("has died");
    }
}
