package io.biplane.clustered.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.ResultParts;
import io.biplane.clustered.message.ToCoordinator;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.ClusterSystem;
import io.biplane.clustered.system.HostPort;
import io.biplane.clustered.worker.SwarmWorker;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.model.Lineage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A coordinator and a worker that does as the test says, over sockets. */
class CoordinatorTest {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final ToWorker.Order ORDER = new ToWorker.Order(
            "o1", List.of(new ToWorker.File("a.yaml", "", List.of())), List.of(), 1);
    private static final List<ToWorker.Job> JOBS = List.of(
            new ToWorker.Job(0, 0, 1, Lineage.NONE),
            new ToWorker.Job(1, 0, 2, Lineage.NONE),
            new ToWorker.Job(2, 0, 3, Lineage.NONE));

    private final LinkedBlockingQueue<ToWorker> heard = new LinkedBlockingQueue<>();
    private final LinkedBlockingQueue<Integer> results = new LinkedBlockingQueue<>();

    private ToWorker next() throws InterruptedException {
        return heard.poll(1, TimeUnit.MINUTES);
    }

    /**
     * The network may lose what is told, in both directions.
     *
     * <p>Seen to fail while a lease was told only once: the run was nobody's, and the swarm never
     * ended.
     */
    @Test
    void a_lease_that_was_lost_is_told_again_and_a_result_counts_once() throws Exception {
        Leases leases = new Leases(JOBS.size(), Set.of());
        leases.open(JOBS.size());
        SwarmCoordinator coordinator = SwarmCoordinator.start(
                ANY, new SwarmCoordinator.Work("build", ORDER, JOBS::get, leases), new Kept());
        ActorSystem<ToWorker> worker = ClusterSystem.start(
                Behaviors.receiveMessage(message -> {
                    heard.add(message);
                    return Behaviors.same();
                }),
                "worker",
                ANY);
        try {
            ActorRef<ToCoordinator> to = ActorRefResolver.get(worker)
                    .resolveActorRef(ClusterSystem.address(coordinator.address()) + "/user");
            to.tell(new ToCoordinator.Enlist("w", "another", 1, worker));
            assertThat(next()).isInstanceOf(ToWorker.Refused.class);
            to.tell(new ToCoordinator.Enlist("w", "build", 1, worker));
            assertThat(next()).isEqualTo(ORDER);
            ToWorker lease = new ToWorker.Lease("o1", JOBS.subList(0, 2));
            assertThat(next()).isEqualTo(lease);

            to.tell(new ToCoordinator.Holds("w", "o1", List.of()));
            assertThat(next()).isEqualTo(lease);
            to.tell(new ToCoordinator.Holds("w", "o1", List.of(1)));
            assertThat(next()).isEqualTo(new ToWorker.Lease("o1", JOBS.subList(0, 1)));

            SwarmRun run = SwarmRun.ranOut("a.yaml", 1);
            ResultParts.of("w", "o1", 0, run).forEach(to::tell);
            ResultParts.of("w", "o1", 0, run).forEach(to::tell);
            assertThat(next()).isEqualTo(new ToWorker.Kept("o1", 0));
            assertThat(next()).isEqualTo(new ToWorker.Lease("o1", JOBS.subList(2, 3)));
            assertThat(next()).isEqualTo(new ToWorker.Kept("o1", 0));
            assertThat(results).containsExactly(0);
        } finally {
            worker.terminate();
            worker.getWhenTerminated().toCompletableFuture().join();
            coordinator.close();
        }
    }

    /** Seen to fail while a result was one message: it was dropped, and the swarm never ended. */
    @Test
    @Tag("slow")
    @Timeout(60)
    void a_result_that_is_longer_than_a_message_arrives(@TempDir Path spool) throws Exception {
        SwarmRun run =
                SwarmRun.ranOut("x" + "\uD83D\uDE00".repeat(ClusterSystem.FRAME_BYTES_MAX / 2), 1);
        Leases leases = new Leases(1, Set.of(0));
        Kept kept = new Kept();
        try (SwarmCoordinator coordinator = SwarmCoordinator.start(
                ANY, new SwarmCoordinator.Work("build", ORDER, JOBS::get, leases), kept)) {
            new SwarmWorker(
                            new SwarmWorker.Settings(coordinator.address(), ANY, "build", 1, spool),
                            (order, job, isOver) -> Optional.of(run),
                            news -> {})
                    .run(() -> !results.isEmpty());
        }
        assertThat(kept.runs.equals(List.of(run)))
                .as("the result is the one that was made")
                .isTrue();
    }

    /** An actor that is stuck keeps its system from ending, as was seen of Akka's own. */
    @Test
    @Tag("slow")
    @Timeout(120)
    void a_worker_goes_on_beside_a_system_that_does_not_end(@TempDir Path spool) throws Exception {
        AtomicBoolean isStuck = new AtomicBoolean();
        Semaphore released = new Semaphore(0);
        SwarmCoordinator.Work work = new SwarmCoordinator.Work(
                "build", ORDER, JOBS::get, new Leases(JOBS.size(), Set.of()));
        try (SwarmCoordinator coordinator = SwarmCoordinator.start(ANY, work, new Kept())) {
            SwarmWorker worker = new SwarmWorker(
                    new SwarmWorker.Settings(coordinator.address(), ANY, "build", 1, spool),
                    (order, job, isOver) -> Optional.empty(),
                    news -> {
                        isStuck.set(true);
                        released.acquireUninterruptibly();
                    });
            try {
                assertThat(worker.run(isStuck::get)).isEqualTo(SwarmWorker.Ending.INTERRUPTED);
            } finally {
                released.release();
            }
        }
    }

    private final class Kept implements Results {
        private final List<SwarmRun> runs = new CopyOnWriteArrayList<>();

        @Override
        public void ended(int job, SwarmRun run) {
            runs.add(run);
            results.add(job);
        }

        @Override
        public void joined(String worker, int slots) {}

        @Override
        public void left(String worker) {}

        @Override
        public void stopped() {}
    }
}
