package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a test of actors finds, and that its failure tells what decided it. */
class StoriesOfActorsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    Path folder;

    static class Cases {
        private final List<String> sold = new ArrayList<>();
        private final Simulation simulation;
        private final SimClock clock;

        Cases(Simulation simulation, SimClock clock) {
            this.simulation = simulation;
            this.clock = clock;
        }

        private static Behavior<String> doing(Consumer<String> work) {
            return Behaviors.receiveMessage(message -> {
                work.accept(message);
                return Behaviors.same();
            });
        }

        private Host host(String name) {
            return simulation.addHost(name, HostSpec.defaults());
        }

        private void start(String host, Consumer<ActorContext<String>> work) {
            host(host)
                    .boot(services -> Behaviors.<String>setup(context -> {
                        work.accept(context);
                        return Behaviors.ignore();
                    }));
        }

        /** Asks whether the seat is free, and then takes it. */
        private Behavior<String> office() {
            return Behaviors.setup(context -> {
                ActorRef<String> office = context.getSelf();
                ActorRef<String> seat = context.spawn(
                        doing(word -> {
                            if (word.equals("take")) {
                                sold.add(word);
                            } else if (sold.isEmpty()) {
                                office.tell("yes");
                            }
                        }),
                        "seat");
                return doing(word -> seat.tell(word.equals("yes") ? "take" : "free?"));
            });
        }

        @BiplaneTest(seeds = 12)
        void twoTills() {
            ActorRef<String> office = host("office").boot(services -> office());
            start("one", context -> office.tell("buy"));
            start("other", context -> office.tell("buy"));
            clock.run("1s");
            assertThat(sold).as("sold twice").hasSize(1);
        }

        @BiplaneTest(seeds = 12)
        void twoTimers() {
            start("office", context -> {
                ActorRef<String> office = context.spawn(office(), "office");
                context.scheduleOnce(SECOND, office, "buy");
                context.scheduleOnce(SECOND, office, "buy");
            });
            clock.run("2s");
            assertThat(sold).as("sold twice").hasSize(1);
        }

        private void pay(Consumer<Host> fault) {
            Host bank = host("bank");
            ActorRef<String> account = bank.boot(services -> Behaviors.ignore());
            ActorRef<String> shop =
                    host("shop").boot(services -> doing(word -> account.tell("payment")));
            fault.accept(bank);
            shop.tell("go");
            clock.run("20m");
            fail("not paid");
        }

        @BiplaneTest(seeds = 1)
        void killed() {
            pay(Host::kill);
        }

        @BiplaneTest(seeds = 1)
        void stopped() {
            ActorRef<ActorRef<String>> bank = host("bank")
                    .boot(services -> Behaviors.<ActorRef<String>>receiveMessage(customer -> {
                        customer.tell("receipt");
                        return Behaviors.same();
                    }));
            start("shop", context -> bank.tell(context.spawnAnonymous(Behaviors.stopped())));
            clock.run("1s");
            fail("no receipt");
        }

        @BiplaneTest(seeds = 1)
        void cutOff() {
            pay(bank -> simulation.network().isolate("bank"));
        }

        @BiplaneTest(seeds = 1)
        void damaged() {
            pay(bank -> simulation.network().add("damage", packet -> PacketVerdict.CORRUPT));
        }

        @BiplaneTest(seeds = 1)
        void dropped() {
            pay(bank -> simulation.network().add("drop", packet -> PacketVerdict.DROP));
        }

        @BiplaneTest(seeds = 1)
        void late() {
            ActorRef<ActorRef<String>> bank = host("bank")
                    .boot(services -> Behaviors.<ActorRef<String>>receiveMessage(customer -> {
                        customer.tell("receipt");
                        return Behaviors.same();
                    }));
            start(
                    "shop",
                    context -> context.ask(
                            String.class, bank, SECOND, to -> to, (answer, failure) -> "over"));
            simulation.network().delay(List.of("bank"), List.of("shop"), 2 * SECOND.toNanos());
            clock.run("5s");
            fail("no receipt");
        }

        @BiplaneTest(seeds = 1)
        void heartbeats() {
            host("a")
                    .boot(services -> Behaviors.<String>withTimers(timers -> {
                        timers.startTimerAtFixedRate("beat", SECOND);
                        return Behaviors.ignore();
                    }));
            pay(Host::kill);
        }

        @BiplaneTest(seeds = 1)
        void otherReason() {
            int customers = 1 + simulation.random("customers").nextInt(1_000_000);
            clock.run("1s");
            fail(customers == 1 ? "alone" : "in a crowd");
        }

        @BiplaneTest(seeds = 1)
        void jump() {
            pay(bank -> bank.clock().jump(7));
        }

        @BiplaneTest(seeds = 1)
        void signals() {
            start("a", context -> {
                context.watchWith(context.spawn(Behaviors.stopped(), "worker"), "gone");
                context.setReceiveTimeout(SECOND, "idle");
            });
            clock.run("1s");
            fail("and then");
        }

        @BiplaneTest(seeds = 1)
        void durationForInstant() {
            host("a");
            clock.run("2s");
            simulation.network().isolate("a").until(SECOND.toNanos());
        }

        @BiplaneTest(seeds = 1)
        void percent() {
            simulation.network().loss(30);
        }

        @BiplaneTest(seeds = 1)
        void misspelt() {
            host("a");
            simulation.network().link("a", "bb", Optional.empty());
        }

        @BiplaneTest(seeds = 1)
        void bootedByAnActor() {
            Host other = host("b");
            start("a", context -> other.boot(services -> Behaviors.empty()));
            clock.run("1s");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "twoTills           | sold twice",
                "twoTimers          | sold twice",
                "killed             | lost on the way to bank, whose process has ended: payment",
                "cutOff             | lost on the way to bank, with its connection: payment",
                "damaged            | lost on the way to bank, by damage: payment",
                "stopped            | lost on the way to shop, whose actor has stopped: receipt",
                "cutOff             | delayed on the way to bank: payment",
                "dropped            | lost on the way to bank, by a rule: payment",
                "late               | lost on the way to shop, whose ask is over: receipt",
                "heartbeats         | lost on the way to bank, whose process has ended: payment",
                "heartbeats         | … 1187 lines like these",
                "otherReason        | the whole seed fails with  in a crowd",
                "jump               | clock jumps, in ns: 7",
                "signals            | is notified of the termination of /user/worker",
                "signals            | receive timeout",
                "durationForInstant | until takes an instant",
                "percent            | loss must be in 0 … 1, is 30.0",
                "misspelt           | there is no host bb",
                "bootedByAnActor    | an actor boots host b"
            })
    void it_fails_and_tells(String name, String told) {
        assertThat(Launched.run(DiscoverySelectors.selectMethod(Cases.class, name), folder)
                        .messages())
                .singleElement()
                .asString()
                .contains(told);
    }

    @Test
    void what_a_rule_drops_is_not_told_as_held_up() {
        assertThat(Launched.run(DiscoverySelectors.selectMethod(Cases.class, "dropped"), folder)
                        .messages())
                .singleElement()
                .asString()
                .doesNotContain("delayed on the way");
    }
}
