package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.random.Latency;
import io.biplane.kernel.network.LinkSpec;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Two senders share a narrow link, on which one message alone takes a second. */
class SharedLinkTest {
    private static final long MS = 1_000_000;

    private final Simulation simulation = Simulation.builder().seed(11).build();
    private final List<String> arrived = new ArrayList<>();

    SharedLinkTest() {
        simulation.network().everywhere(LinkSpec.of(Latency.fixed(5 * MS)));
        List.of("n1", "n2", "n3").forEach(this::boot);
        simulation.network().throttle("narrow", (_, to) -> to.equals("n3"), 256);
    }

    private void boot(String name) {
        simulation
                .addHost(name, HostSpec.defaults())
                .boot(services -> Behaviors.setup(context -> {
                    services.transport()
                            .bind("in", context.messageAdapter(Actors.Text.class, text -> text));
                    return Behaviors.receiveMessage(message -> {
                        if (message instanceof Actors.Text text) {
                            arrived.add(text.text() + "@" + simulation.nowNanos() / MS);
                        } else {
                            services.transport()
                                    .send("n3", "in", new Actors.Text((String) message));
                        }
                        return Behaviors.same();
                    });
                }));
    }

    private void send(long atMillis, String host, String... texts) {
        for (String text : texts) {
            simulation.at(atMillis * MS, () -> Actors.tell(simulation.host(host), text));
        }
    }

    @Test
    void when_oneSenderHasABacklog_then_anotherGetsHalfOfTheLink() {
        send(1_000, "n1", "a", "b", "c", "d");
        send(1_500, "n2", "x");
        simulation.runUntil(10_000 * MS);
        assertThat(arrived).containsExactly("a@2505", "x@3505", "b@4005", "c@5005", "d@6005");
    }

    @Test
    void when_aSenderDies_then_itsBacklogTakesNoRoom() {
        send(1_000, "n1", "a", "b", "c", "d");
        simulation.at(1_200 * MS, simulation.host("n1")::kill);
        send(1_500, "n2", "x");
        simulation.runUntil(10_000 * MS);
        assertThat(arrived).containsExactly("x@2505");
    }
}
