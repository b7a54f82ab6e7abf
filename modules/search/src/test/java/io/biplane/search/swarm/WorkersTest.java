package io.biplane.search.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.clustered.lease.Leases;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Threads of a swarm end together. */
class WorkersTest {
    private static final ScenarioEngine CRASHING = (request, observer) -> {
        throw new IllegalStateException("a result like any other");
    };

    private static Workers.Job job(int number) {
        return new Workers.Job("a.yaml", number, Lineage.NONE, () -> {
            ScenarioFile file = ScenarioFile.parse(
                    "a.yaml", "{ scenario: a, clusters: { e: { nodes: 3 } } }", Overrides.NONE);
            return new RunHeader(file.scenarios(1), file.file(), "build", List.of());
        });
    }

    /** Seen to fail: the first thread waited for ever for the run of the second. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void an_error_in_a_later_thread_ends_all() throws Exception {
        Error fatal = new OutOfMemoryError("planted");
        Phaser both = new Phaser(2);
        ConcurrentSkipListSet<Long> threads = new ConcurrentSkipListSet<>();
        IntFunction<Workers.Job> jobs = number -> {
            long own = Thread.currentThread().threadId();
            threads.add(own);
            both.arriveAndAwaitAdvance();
            if (own == threads.last()) {
                throw fatal;
            }
            return job(number);
        };
        Leases leases = new Leases(2, Set.of());
        leases.open(2);
        Workers workers = new Workers(CRASHING, () -> false, () -> 0, 1);

        assertThatThrownBy(() -> workers.run(jobs, leases, 2, run -> {})).isSameAs(fatal);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void an_error_in_one_thread_waits_for_the_run_that_another_settles() throws Exception {
        Phaser both = new Phaser(2);
        ConcurrentSkipListSet<Long> threads = new ConcurrentSkipListSet<>();
        IntFunction<Workers.Job> jobs = number -> {
            threads.add(Thread.currentThread().threadId());
            both.arriveAndAwaitAdvance();
            if (Thread.currentThread().threadId() == threads.first()) {
                both.arriveAndAwaitAdvance();
                throw new IllegalArgumentException("while the other settles");
            }
            return job(number);
        };
        Leases leases = new Leases(2, Set.of());
        leases.open(2);
        CompletableFuture<Boolean> isSettled = new CompletableFuture<>();
        Consumer<SwarmRun> slowly = run -> {
            both.arriveAndAwaitAdvance();
            isSettled.completeOnTimeout(true, 200, TimeUnit.MILLISECONDS).join();
        };

        assertThatThrownBy(() ->
                        new Workers(CRASHING, () -> false, () -> 0, 1).run(jobs, leases, 2, slowly))
                .hasMessage("while the other settles");
        assertThat(isSettled).isDone();
    }
}
