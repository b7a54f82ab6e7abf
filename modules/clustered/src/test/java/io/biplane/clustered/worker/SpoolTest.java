package io.biplane.clustered.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.clustered.message.ToWorker;
import io.biplane.testbed.runner.swarm.SwarmRun;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** What a worker has made outlives its process, until the coordinator has it. */
class SpoolTest {
    private static final ToWorker.Order ORDER =
            new ToWorker.Order("o1", List.of(new ToWorker.File("a.yaml", "")), List.of(), 1);

    private final List<Integer> simulated = new CopyOnWriteArrayList<>();

    /** One process of a worker, which is leased those runs and ends when the last is made. */
    private Path work(Path folder, int... jobs) throws Exception {
        Simulator simulator = (order, job, isOver) -> {
            simulated.add(job.number());
            return Optional.of(SwarmRun.ranOut("a.yaml", job.seed()));
        };
        LinkedBlockingQueue<Spool.Place> made = new LinkedBlockingQueue<>();
        try (SpoolFolder own = SpoolFolder.claim(folder);
                Runs runs = new Runs(simulator, new Spool(own.file()), 1)) {
            runs.onMade(made::add);
            for (int job : jobs) {
                runs.start(ORDER, new ToWorker.Job(job, 0, 10 + job, List.of()));
            }
            assertThat(made.poll(1, TimeUnit.MINUTES)).isEqualTo(place(jobs[jobs.length - 1]));
            return own.file();
        }
    }

    private static Spool.Place place(int job) {
        return new Spool.Place(ORDER.id(), job);
    }

    @Test
    void the_next_process_has_what_the_last_made_and_does_not_make_it_again(@TempDir Path folder)
            throws Exception {
        Path file = work(folder, 0);
        // Killed while it wrote the next.
        Files.writeString(file, "o1\t1\t{\"fi", StandardOpenOption.APPEND);
        assertThat(work(folder, 0, 1)).isEqualTo(file);
        assertThat(simulated).containsExactly(0, 1);

        new Spool(file).remove(place(0));
        assertThat(new Spool(file).all())
                .isEqualTo(Map.of(place(1), SwarmRun.ranOut("a.yaml", 11)));
    }

    @Test
    void workers_of_one_machine_have_a_spool_each(@TempDir Path folder) throws Exception {
        try (SpoolFolder one = SpoolFolder.claim(folder);
                SpoolFolder other = SpoolFolder.claim(folder)) {
            assertThat(one.file()).isNotEqualTo(other.file());
        }
    }
}
