package io.biplane.clustered.coordinator;

import akka.actor.typed.ActorSystem;

import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.ToCoordinator;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.ClusterSystem;
import io.biplane.clustered.system.HostPort;

import java.time.Duration;
import java.util.function.IntFunction;

/** Lets workers on this and other machines take part in a swarm, until it is closed. */
public final class SwarmCoordinator implements AutoCloseable {
    /** Workers are told that all is over, and should hear it. */
    private static final long GOODBYE_SECONDS = 10;

    private final ActorSystem<ToCoordinator> system;

    private SwarmCoordinator(ActorSystem<ToCoordinator> system) {
        this.system = system;
    }

    /**
     * What is to be done.
     *
     * @param build id that workers' programs have to have
     * @param jobs the run of each number that can be leased
     * @param leases who has which; shared with the threads of this process
     */
    public record Work(
            String build, ToWorker.Order order, IntFunction<ToWorker.Job> jobs, Leases leases) {}

    /**
     * Begins to listen.
     *
     * @throws ClusterSystem.CannotListen when it cannot listen there
     */
    public static SwarmCoordinator start(HostPort bind, Work work, Results results) {
        ActorSystem<ToCoordinator> system =
                ClusterSystem.start(CoordinatorActor.create(work, results), "coordinator", bind);
        system.getWhenTerminated().thenRun(results::stopped);
        return new SwarmCoordinator(system);
    }

    /** Where it listens. */
    public HostPort address() {
        return ClusterSystem.whereIs(system);
    }

    /** Sends the workers home and ends. */
    @Override
    public void close() {
        system.tell(CoordinatorActor.Close.NOW);
        if (!ClusterSystem.awaitEnd(system, Duration.ofSeconds(GOODBYE_SECONDS))) {
            system.terminate();
        }
    }
}
