package io.biplane.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** An entity acts on what it recovers, so that is durable; and a disk takes its time to give it. */
class RecoveryTest {
    private static final long SECOND = 1_000_000_000;

    private final Simulation simulation = Simulation.builder().seed(1).build();
    private final Host host = simulation.addHost("a", HostSpec.defaults());
    private final List<String> told = new ArrayList<>();
    private ActorSystem<?> system;
    private int entityCount;

    private final class Entity extends EventSourcedBehavior<String, String, String> {
        Entity(String id) {
            super(PersistenceId.ofUniqueId(id));
        }

        @Override
        public String emptyState() {
            return "";
        }

        @Override
        public CommandHandler<String, String, String> commandHandler() {
            return (state, command) -> Effect().persist(command);
        }

        @Override
        public EventHandler<String, String> eventHandler() {
            return (state, event) -> state + event;
        }

        @Override
        public SignalHandler<String> signalHandler() {
            return newSignalHandlerBuilder()
                    .onSignal(
                            RecoveryCompleted.instance(),
                            state -> told.add(persistenceId().id() + "=" + state))
                    .onSignal(PostStop.instance(), state -> told.add("stopped"))
                    .build();
        }
    }

    @AfterEach
    void close() {
        simulation.close();
    }

    private void boot(Config config) {
        system = host.boot(services -> Behaviors.empty(), config);
    }

    private static Config application(String settings) {
        return PersistencePlugins.simulated("a", ConfigFactory.parseString(settings));
    }

    private ActorRef<String> spawn(String id) {
        ActorRef<String> entity =
                system.systemActorOf(new Entity(id), "e" + entityCount++, Props.empty());
        simulation.runFor(SECOND);
        return entity;
    }

    @Test
    void when_aWriteIsUnderWay_then_onlyItsOwnIdWaitsForIt() {
        boot(PersistencePlugins.simulated("a"));
        ActorRef<String> first = spawn("order");
        host.begin(new HostFault.DiskStall());
        first.tell("paid");
        simulation.runFor(SECOND);

        spawn("order");
        spawn("other");
        assertThat(told).containsExactly("order=", "other=");

        host.heal();
        simulation.runFor(SECOND);
        assertThat(told).endsWith("order=paid");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void when_aSyncHasFailed_then_whatItWasToKeepIsNotRecovered(boolean isOfApplication) {
        boot(isOfApplication ? application("") : PersistencePlugins.simulated("a"));
        spawn("kept").tell("x");
        ActorRef<String> first = spawn("order");
        host.begin(new HostFault.FailingSyncs());
        first.tell("paid");
        simulation.runFor(SECOND);
        host.heal();
        told.clear();

        spawn("order");
        spawn("kept");

        assertThat(told).containsExactly("stopped", "kept=x");
    }

    @Test
    void when_anApplicationsDiskStalls_then_soDoesARecovery() {
        boot(application(""));
        host.begin(new HostFault.DiskStall());

        spawn("order");
        assertThat(told).isEmpty();

        host.heal();
        simulation.runFor(SECOND);
        assertThat(told).containsExactly("order=");
    }

    @Test
    void when_anApplicationsWriteTakesTooLong_then_itsCircuitBreakerFailsIt() {
        boot(application("biplane.persistence.journal.circuit-breaker.call-timeout = 2s"));
        ActorRef<String> entity = spawn("order");
        host.begin(new HostFault.DiskStall());

        entity.tell("paid");
        simulation.runFor(SECOND);
        assertThat(told).containsExactly("order=");

        simulation.runFor(2 * SECOND);
        assertThat(told).containsExactly("order=", "stopped");
    }

    @Test
    void when_anApplicationChecksItsMessagesAndStartsItsPluginsEarly_then_itRunsAllTheSame() {
        boot(application("""
                akka.actor.serialize-messages = on
                akka.persistence.snapshot-store.plugin = akka.persistence.snapshot-store.local
                akka.persistence.snapshot-store.auto-start-snapshot-stores = [akka.persistence.snapshot-store.local]
                """));

        spawn("order").tell("paid");
        simulation.runFor(SECOND);
        spawn("order");

        assertThat(told).containsExactly("order=", "order=paid");
    }
}
