package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.random.Latency;
import io.biplane.kernel.host.ConnectionPolicy;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.sim.Actors.Text;
import io.biplane.kernel.wire.WireCodecs;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Processes that choose with whom they speak. */
class HandshakeTest {
    private static final long MS = 1_000_000;

    private final List<String> seen = new ArrayList<>();
    private final Simulation simulation = Simulation.builder()
            .seed(5)
            .codecs(WireCodecs.of(List.of(Text.CODEC)))
            .wireCheck(true)
            .build();
    private final Host n1 = simulation.addHost("n1", HostSpec.defaults());
    private final Host n2 = simulation.addHost("n2", HostSpec.defaults());
    private HostServices second;

    HandshakeTest() {
        simulation.network().everywhere(LinkSpec.of(Latency.fixed(5 * MS)));
    }

    /** Says who it is, and speaks with those that say {@code friend}. */
    private ConnectionPolicy friends(String name, String friend) {
        return new ConnectionPolicy() {
            @Override
            public WireMessage handshake(String host) {
                return new Text(name);
            }

            @Override
            public Optional<WireMessage> refusal(String host, WireMessage handshake) {
                String said = ((Text) handshake).text();
                seen.add(host + " is " + said);
                return said.equals(friend) ? Optional.empty() : Optional.of(new Text("who?"));
            }

            @Override
            public void refused(String host, WireMessage refusal) {
                seen.add(host + " says " + ((Text) refusal).text());
            }
        };
    }

    private void boot(ConnectionPolicy first, ConnectionPolicy other) {
        n1.boot(services -> Behaviors.<String>setup(context -> {
            services.transport().policy(first);
            services.transport().onPeerLost(Actors.losses(context, seen));
            return Actors.source(services, "n2");
        }));
        n2.boot(services -> {
            second = services;
            services.transport().policy(other);
            return Actors.sink(services, (text, at) -> seen.add(text));
        });
    }

    private void tell(String text) {
        Actors.tell(n1, text);
        simulation.runFor(20 * MS);
    }

    @Test
    void only_the_first_message_of_a_connection_brings_a_handshake() {
        boot(friends("ada", "bob"), friends("bob", "ada"));
        List<Integer> sizes = new ArrayList<>();
        simulation.network().onArrival(packet -> sizes.add(packet.bytes()));
        tell("hello");
        tell("again");
        assertThat(seen).containsExactly("n1 is ada", "hello", "again");
        // A frame of 8 bytes, a destination of 2, a message of 2 and a text of 1 + 3.
        assertThat(sizes.get(0) - sizes.get(1)).isEqualTo(16);
    }

    @Test
    void who_is_refused_is_told_why_and_nothing_of_it_arrives() {
        boot(friends("eve", "bob"), friends("bob", "ada"));
        tell("hello");
        assertThat(seen).containsExactly("n1 is eve", "n2 says who?", "n2/");
    }

    @Test
    void after_the_end_of_a_connection_the_next_message_has_to_bring_a_handshake_again() {
        boot(friends("ada", "bob"), friends("bob", "ada"));
        tell("hello");
        second.transport().disconnect("n1");
        simulation.runFor(20 * MS);
        tell("again");
        assertThat(seen).containsExactly("n1 is ada", "hello", "n2/", "n1 is ada", "again");
    }

    /** A process may become somebody after it has spoken as nobody. */
    @Test
    void what_was_said_without_a_policy_opens_no_connection() {
        boot(friends("eve", "bob"), friends("bob", "ada"));
        n1.kill();
        HostServices[] first = new HostServices[1];
        n1.boot(services -> {
            first[0] = services;
            return Actors.source(services, "n2");
        });
        tell("hello");
        first[0].transport().policy(friends("eve", "bob"));
        tell("again");
        assertThat(seen).containsExactly("hello", "n1 is eve", "n2 says who?");
    }
}
