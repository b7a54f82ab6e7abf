package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActorWithUnrestrictedStash;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;

import com.typesafe.config.ConfigFactory;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** A mailbox that is not the kernel's works, and is the same in each run. */
class ChosenMailboxesTest {
    private static final class Stashing extends AbstractActorWithUnrestrictedStash {
        private final List<Object> taken;

        Stashing(List<Object> taken) {
            this.taken = taken;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(taken::add).build();
        }
    }

    private static long digest(String mailbox, List<Object> taken) {
        try (Simulation simulation = Simulation.builder().seed(1).build()) {
            simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(
                            host -> Behaviors.<String>setup(context -> {
                                ActorRef<String> self = context.getSelf();
                                context.getSystem()
                                        .eventStream()
                                        .tell(new EventStream.Subscribe<>(String.class, self));
                                if (mailbox.contains("Deque")) {
                                    Adapter.actorOf(
                                                    context,
                                                    Props.create(
                                                            Stashing.class,
                                                            () -> new Stashing(taken)))
                                            .tell("word", Adapter.toClassic(self));
                                }
                                return Behaviors.ignore();
                            }),
                            ConfigFactory.parseString(
                                    "akka.actor.default-mailbox.mailbox-type = akka.dispatch."
                                            + mailbox));
            simulation.runFor(1_000_000);
            return simulation.trace().digest();
        }
    }

    @Test
    void when_aClassicActorNeedsADeque_then_itHasOne() {
        List<Object> taken = new ArrayList<>();

        digest("UnboundedDequeBasedMailbox", taken);

        assertThat(taken).containsExactly("word");
    }

    /** One of Akka's actors is numbered over the JVM. */
    @Test
    void when_akkasOwnActorsHaveAnotherMailbox_then_eachRunHasTheSameDigest() {
        assertThat(digest("UnboundedControlAwareMailbox", List.of()))
                .isEqualTo(digest("UnboundedControlAwareMailbox", List.of()));
    }
}
