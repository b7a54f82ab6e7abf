package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.random.Latency;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireCodecs;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Messages between hosts travel as bytes, and nothing but bytes. */
class WireTest {
    private static final long MS = 1_000_000;

    /** Asks for an answer to an actor, an adapter, or an ask. */
    record Question(int number, ActorRef<Answer> replyTo) implements WireMessage {}

    record Answer(int number) implements WireMessage {}

    /** Nobody has written a codec for it. */
    record Unknown() implements WireMessage {}

    private static final WireCodecs CODECS = WireCodecs.of(List.of(
            Actors.Text.CODEC,
            WireCodec.of(
                    2,
                    Question.class,
                    (question, out) -> out.ref(question.replyTo()).varint(question.number()),
                    in -> {
                        ActorRef<Answer> replyTo = in.ref();
                        return new Question(in.varint32(), replyTo);
                    }),
            WireCodec.of(
                    3,
                    Answer.class,
                    (answer, out) -> out.varint(answer.number()),
                    in -> new Answer(in.varint32()))));

    private final List<String> seen = new ArrayList<>();
    private Simulation simulation;

    private Simulation simulate(boolean isChecking) {
        simulation = Simulation.builder()
                .seed(3)
                .codecs(CODECS)
                .wireCheck(isChecking)
                .build();
        simulation.network().everywhere(LinkSpec.of(Latency.fixed(5 * MS)));
        simulation.addHost("n1", HostSpec.defaults());
        simulation.addHost("n2", HostSpec.defaults());
        return simulation;
    }

    private static Behavior<Question> answering(HostServices services) {
        return Behaviors.setup(context -> {
            services.transport().bind("in", context.getSelf());
            return Behaviors.receiveMessage(question -> {
                question.replyTo().tell(new Answer(question.number()));
                return Behaviors.same();
            });
        });
    }

    /** Asks three times: with its own address, with an adapter's, and with that of an ask. */
    private Behavior<Object> asking(HostServices services) {
        return Behaviors.setup(context -> {
            ActorRef<Answer> adapter =
                    context.messageAdapter(Answer.class, answer -> "adapted " + answer.number());
            services.transport()
                    .send("n2", "in", new Question(1, context.getSelf().narrow()));
            services.transport().send("n2", "in", new Question(2, adapter));
            ActorRef<Answer> child = context.spawn(
                    Behaviors.receive(Answer.class)
                            .onMessage(Answer.class, answer -> {
                                seen.add("child " + answer.number());
                                return Behaviors.stopped();
                            })
                            .build(),
                    "child");
            services.transport().send("n2", "in", new Question(3, child));
            services.transport().send("n2", "in", new Question(4, child));
            return Behaviors.receiveMessage(message -> {
                seen.add(message.toString());
                return Behaviors.same();
            });
        });
    }

    private long run(boolean isChecking) {
        seen.clear();
        try (Simulation run = simulate(isChecking)) {
            run.host("n2").boot(WireTest::answering);
            run.host("n1").boot(this::asking);
            run.runUntil(100 * MS);
            return run.trace().digest();
        }
    }

    @Test
    void when_messagesAreCheckedOnTheWire_then_theRunIsTheSame() {
        long without = run(false);
        List<String> told = List.copyOf(seen);
        assertThat(told).containsExactly("Answer[number=1]", "adapted 2", "child 3");
        assertThat(run(true)).isEqualTo(without);
        assertThat(seen).isEqualTo(told);
    }

    /** An ask's address is that of a promise, which lives beside the actors. */
    @Test
    void when_anAskGoesToAnotherHost_then_itsAnswerIsReadFromBytesToo() {
        for (boolean isChecking : List.of(false, true)) {
            seen.clear();
            try (Simulation run = simulate(isChecking)) {
                ActorRef<Question> remote = run.host("n2").boot(WireTest::answering);
                run.host("n1")
                        .boot(services -> Behaviors.<Object>setup(context -> {
                            context.ask(
                                    Answer.class,
                                    remote,
                                    Duration.ofSeconds(1),
                                    replyTo -> new Question(7, replyTo),
                                    (answer, failure) -> failure == null ? answer : failure);
                            return Behaviors.receiveMessage(message -> {
                                seen.add(message.toString());
                                return Behaviors.same();
                            });
                        }));
                run.runUntil(100 * MS);
            }
            assertThat(seen).containsExactly("Answer[number=7]");
        }
    }

    @Test
    void when_aMessageHasNoCodec_then_theRunEndsAndNamesIt() {
        try (Simulation run = simulate(false)) {
            assertThatThrownBy(() -> run.host("n1")
                            .boot(services -> Behaviors.setup(context -> {
                                services.transport().send("n2", "in", new Unknown());
                                return Behaviors.empty();
                            })))
                    .hasMessageContaining("no codec for")
                    .hasMessageContaining("Unknown");
        }
    }

    /**
     * Length 4, checksum 4, destination 1 + 1 + 2, type 1, version 1, text 1 + 2: 17 bytes at 1,700
     * a second take 10 ms.
     */
    @Test
    void when_bandwidthIsLimited_then_aMessageTakesAsLongAsItsBytesDo() {
        try (Simulation run = simulate(false)) {
            LinkSpec thin = LinkSpec.of(Latency.fixed(5 * MS)).withBandwidth(1_700);
            run.network().link("n1", "n2", Optional.of(thin));
            List<Long> arrivedAt = new ArrayList<>();
            run.host("n1").boot(services -> Actors.source(services, "n2"));
            run.host("n2").boot(services -> Actors.sink(services, (text, at) -> arrivedAt.add(at)));
            Actors.tell(run.host("n1"), "ab");
            Actors.tell(run.host("n1"), "cd");
            run.runUntil(100 * MS);
            assertThat(arrivedAt).containsExactly(15 * MS, 25 * MS);
        }
    }

    /** The first text makes the connection, the damaged one ends it, the last makes it anew. */
    @Test
    void when_aFrameIsDamaged_then_itsConnectionEndsAndIsCounted() {
        try (Simulation run = simulate(false)) {
            run.host("n1")
                    .boot(services -> Behaviors.<String>setup(context -> {
                        services.transport().onPeerLost(Actors.losses(context, seen));
                        return Actors.source(services, "n2");
                    }));
            run.host("n2").boot(services -> Actors.sink(services, (text, at) -> seen.add(text)));
            Actors.tell(run.host("n1"), "first");
            run.runUntil(10 * MS);
            var noise = run.network().add("noise", packet -> PacketVerdict.CORRUPT);
            Actors.tell(run.host("n1"), "damaged");
            run.runUntil(12 * MS);
            noise.end();
            run.runUntil(30 * MS);
            assertThat(seen).containsExactly("first", "n2/");
            assertThat(run.network().counters().corruptPackets()).isEqualTo(1);
            Actors.tell(run.host("n1"), "again");
            run.runUntil(50 * MS);
            assertThat(seen).containsExactly("first", "n2/", "again");
        }
    }

    /** The question is passed on after its asker has died, so it is read from bytes anew. */
    @Test
    void when_aGuardiansReferenceOutlivesItsProcess_then_theNextOneIsNotAnswered() {
        try (Simulation run = simulate(true)) {
            run.addHost("n3", HostSpec.defaults()).boot(WireTest::answering);
            run.host("n2")
                    .boot(services -> Behaviors.<Question>setup(context -> {
                        services.transport().bind("in", context.getSelf());
                        return Behaviors.receiveMessage(question -> Behaviors.withTimers(timers -> {
                            timers.startSingleTimer(question, Duration.ofMillis(50));
                            return Behaviors.receiveMessage(due -> {
                                services.transport().send("n3", "in", due);
                                return Behaviors.ignore();
                            });
                        }));
                    }));
            run.host("n1")
                    .boot(services -> Behaviors.<Answer>setup(context -> {
                        services.transport().send("n2", "in", new Question(1, context.getSelf()));
                        return Behaviors.ignore();
                    }));
            run.runUntil(20 * MS);
            run.host("n1").kill();
            run.host("n1")
                    .boot(services -> Behaviors.<Answer>receiveMessage(answer -> {
                        seen.add(answer.toString());
                        return Behaviors.same();
                    }));
            run.runUntil(200 * MS);
        }
        assertThat(seen).isEmpty();
    }
}
