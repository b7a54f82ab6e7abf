package io.biplane.kv.route;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.DeadLetter;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.settings.kv.KvConfig;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class KvClientTest {
    private static final NodeId SELF = new NodeId(1);
    private static final long MILLISECOND = 1_000_000L;

    private final AddressBook book = new AddressBook(
            new ProcessIds(SELF, 1), (address, service, message, wanted) -> {}, () -> 0, List.of());
    private final List<Object> deadLetters = new ArrayList<>();

    /** The address book outlives it: SQL servers, which have a client each, come and go. */
    @Test
    void a_client_that_has_stopped_is_not_told_of_nodes_that_leave() {
        try (Simulation simulation = Simulation.builder().seed(1).build()) {
            simulation.addHost("n1", HostSpec.defaults()).boot(this::withStoppedClient);
            simulation.runFor(MILLISECOND);
            book.remove(List.of(new NodeId(2)));
            simulation.runFor(MILLISECOND);
            assertThat(deadLetters).isEmpty();
        }
    }

    private Behavior<DeadLetter> withStoppedClient(HostServices services) {
        return Behaviors.setup(context -> {
            context.getSystem()
                    .eventStream()
                    .tell(new EventStream.Subscribe<>(DeadLetter.class, context.getSelf()));
            KvClientSetup setup = new KvClientSetup(
                    book,
                    TenantId.SYSTEM,
                    "system",
                    RouterHarness.META,
                    KvClientSetup.Pace.defaults(),
                    KvClientSetup.selfFirst(SELF));
            HybridClock clock =
                    new HybridClock(services::wallNanos, KvConfig.defaults().maxOffsetNanos());
            ActorRef<KvClient.Command> client = context.spawn(
                    KvClient.create(setup, context.getSystem().ignoreRef(), clock, services),
                    "kv-client");
            context.stop(client);
            return Behaviors.receiveMessage(letter -> {
                deadLetters.add(letter.message());
                return Behaviors.same();
            });
        });
    }
}
