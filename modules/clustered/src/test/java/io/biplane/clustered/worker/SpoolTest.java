package io.biplane.clustered.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.clustered.coordinator.Results;
import io.biplane.clustered.coordinator.SwarmCoordinator;
import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.HostPort;
import io.biplane.runner.swarm.Reach;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.model.Lineage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** What a worker has made outlives its process, until the coordinator has it. */
class SpoolTest {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final ToWorker.Order ORDER = new ToWorker.Order(
            "o1", List.of(new ToWorker.File("a.yaml", "", List.of())), List.of(), 1);

    private final List<Integer> simulated = new CopyOnWriteArrayList<>();

    /** One process of a worker, which is leased those runs and ends when the last is made. */
    private Path work(Path folder, int... jobs) throws Exception {
        Simulator simulator = (order, job, isOver) -> {
            simulated.add(job.number());
            return Optional.of(held(job.seed()));
        };
        LinkedBlockingQueue<Spool.Place> made = new LinkedBlockingQueue<>();
        try (SpoolFolder own = SpoolFolder.claim(folder);
                Runs runs = new Runs(simulator, new Spool(own.file()), 1)) {
            runs.onMade(made::add);
            for (int job : jobs) {
                runs.start(ORDER, new ToWorker.Job(job, 0, 10 + job, Lineage.NONE));
            }
            assertThat(made.poll(1, TimeUnit.MINUTES)).isEqualTo(place(jobs[jobs.length - 1]));
            return own.file();
        }
    }

    private static SwarmRun held(long seed) {
        return new SwarmRun(
                "a.yaml",
                seed,
                SwarmRun.Verdict.HELD,
                Optional.of(new SeedRun(
                        seed, SeedRun.Ending.PASSED, List.of(), "", List.of(), List.of())),
                Reach.NONE,
                SwarmRun.Confirmation.NOT_NEEDED,
                Lineage.NONE);
    }

    @Test
    void a_run_that_its_budget_has_ended_is_forgotten_for_good(@TempDir Path folder)
            throws Exception {
        Path file = work(folder, 0);
        Spool spool = new Spool(file);
        spool.add(place(1), SwarmRun.ranOut("a.yaml", 11));

        spool.removeRanOut();

        assertThat(new Spool(file).all()).isEqualTo(Map.of(place(0), held(10)));
    }

    /** Seen to fail: the run stayed under way, and the worker went on claiming it. */
    @Test
    @Timeout(60)
    void an_error_in_a_run_is_the_failure_of_the_worker(@TempDir Path folder) throws Exception {
        Error fatal = new OutOfMemoryError("planted");
        CountDownLatch next = new CountDownLatch(1);
        Simulator simulator = (order, job, isOver) -> {
            if (job.number() == 0) {
                throw fatal;
            }
            next.countDown();
            return Optional.empty();
        };
        try (Runs runs = new Runs(simulator, new Spool(folder.resolve("spool")), 1)) {
            runs.start(ORDER, new ToWorker.Job(0, 0, 10, Lineage.NONE));
            runs.start(ORDER, new ToWorker.Job(1, 0, 11, Lineage.NONE));
            next.await();

            assertThat(runs.failure().map(Throwable::getCause)).contains(fatal);
        }
    }

    private static Spool.Place place(int job) {
        return new Spool.Place(ORDER.id(), job);
    }

    @Test
    void the_next_process_has_what_the_last_made_and_does_not_make_it_again(@TempDir Path folder)
            throws Exception {
        Path file = work(folder, 0);
        // Two lines are damaged, and it was killed while it wrote the next.
        Files.writeString(file, "o1\no1\t1\t{\no1\t1\t{\"fi", StandardOpenOption.APPEND);
        assertThat(work(folder, 0, 1)).isEqualTo(file);
        assertThat(simulated).containsExactly(0, 1);

        new Spool(file).remove(place(0));
        assertThat(new Spool(file).all()).isEqualTo(Map.of(place(1), held(11)));
    }

    /** This worker can make no run, so the coordinator's result is that of the process before. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    @Timeout(60)
    void the_next_process_sends_what_the_last_made_and_forgets_it_when_it_has_arrived(
            boolean isLost, @TempDir Path folder) throws Exception {
        Path file = work(folder, 0);
        Leases leases = new Leases(1, Set.of());
        leases.open(1);
        Arrived arrived = new Arrived(new LinkedBlockingQueue<>(), isLost);
        FutureTask<SwarmWorker.Ending> working;
        AtomicBoolean isOver = new AtomicBoolean();
        try {
            try (SwarmCoordinator swarm = SwarmCoordinator.start(
                    ANY,
                    new SwarmCoordinator.Work(
                            "build",
                            ORDER,
                            job -> new ToWorker.Job(job, 0, 10, Lineage.NONE),
                            leases),
                    arrived)) {
                SwarmWorker worker = new SwarmWorker(
                        new SwarmWorker.Settings(swarm.address(), ANY, "build", 1, folder),
                        (order, job, isGivenUp) -> Optional.empty(),
                        news -> {});
                working = new FutureTask<>(() -> worker.run(isOver::get));
                new Thread(working).start();
                assertThat(arrived.runs().take()).isEqualTo(held(10));
            }
            assertThat(working.get()).isEqualTo(SwarmWorker.Ending.OVER);
        } finally {
            isOver.set(true);
        }
        assertThat(Files.size(file) > 0).as("the worker still has it").isEqualTo(isLost);
    }

    private record Arrived(LinkedBlockingQueue<SwarmRun> runs, boolean hasLostAny)
            implements Results {
        @Override
        public void ended(int job, SwarmRun run) {
            runs.add(run);
        }

        @Override
        public void joined(String worker, int slots) {}

        @Override
        public void left(String worker) {}

        @Override
        public void stopped() {}
    }

    @Test
    void workers_of_one_machine_have_a_spool_each(@TempDir Path folder) throws Exception {
        try (SpoolFolder one = SpoolFolder.claim(folder);
                SpoolFolder other = SpoolFolder.claim(folder)) {
            assertThat(one.file()).isNotEqualTo(other.file());
        }
    }
}
