package io.biplane.clustered.system;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.Address;
import akka.actor.Deploy;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.event.Logging;
import akka.remote.RemoteScope;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A member of a swarm's cluster cannot make another member instantiate a class. */
class RemoteDeploymentTest {
    /** Both systems run in this JVM. */
    private static final BlockingQueue<String> OUTCOMES = new LinkedBlockingQueue<>();

    /** Reports that it was created. */
    public static final class Guest extends AbstractActor {
        public Guest() {
            OUTCOMES.add("created");
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }

    /** Reports the errors that its system logs about a guest. */
    public static final class Errors extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(
                            Logging.Error.class,
                            error -> String.valueOf(error.message()).contains("Guest"),
                            error -> OUTCOMES.add(error.cause().getClass().getSimpleName()))
                    .build();
        }
    }

    @Test
    @Timeout(180)
    void when_aPeerDeploysAnActor_then_coordinatorAndWorkerRefuse() throws Exception {
        ActorSystem<Void> coordinator = start("coordinator");
        ActorSystem<Void> worker = start("worker");
        try {
            for (ActorSystem<Void> member : List.of(coordinator, worker)) {
                CompletableFuture<Boolean> up = new CompletableFuture<>();
                Cluster.get(member).registerOnMemberUp(() -> up.complete(true));
                Cluster.get(member).join(address(coordinator));
                up.join();
            }

            assertThat(List.of(deploy(worker, coordinator), deploy(coordinator, worker)))
                    .containsOnly("NotAllowedClassRemoteDeploymentAttemptException");
        } finally {
            worker.terminate();
            coordinator.terminate();
            ClusterSystem.awaitEnd(worker, Duration.ofSeconds(30));
            ClusterSystem.awaitEnd(coordinator, Duration.ofSeconds(30));
        }
    }

    private static ActorSystem<Void> start(String role) {
        ActorSystem<Void> system =
                ClusterSystem.start(Behaviors.empty(), role, HostPort.parse("127.0.0.1:0"));
        classic(system)
                .getEventStream()
                .subscribe(
                        classic(system).systemActorOf(Props.create(Errors.class), "errors"),
                        Logging.Error.class);
        return system;
    }

    private static String deploy(ActorSystem<Void> from, ActorSystem<Void> to)
            throws InterruptedException {

        classic(from).systemActorOf(Props.create(Host.class, address(to)), "host");
        return OUTCOMES.take();
    }

    /** Deploys a guest as its child. */
    public static final class Host extends AbstractActor {
        public Host(Address target) {
            getContext()
                    .actorOf(Props.create(Guest.class)
                            .withDeploy(new Deploy(new RemoteScope(target))));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }

    private static Address address(ActorSystem<Void> system) {
        return Cluster.get(system).selfAddress();
    }

    private static ExtendedActorSystem classic(ActorSystem<Void> system) {
        return (ExtendedActorSystem) system.classicSystem();
    }
}
