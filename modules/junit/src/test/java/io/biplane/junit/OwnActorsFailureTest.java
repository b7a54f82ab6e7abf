package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** What the failure of a test with its own actors says, and what is expected to fail. */
class OwnActorsFailureTest {
    @TempDir
    Path folder;

    /** A balance that is read and written by two messages. */
    record Read(ActorRef<Integer> replyTo) {}

    record Write(int balance) {}

    /** Tellers who each pay one in, and know nothing of each other. */
    static class Tellers {
        private int balance;

        private Behavior<Object> account() {
            return Behaviors.receive(Object.class)
                    .onMessage(Read.class, read -> {
                        read.replyTo().tell(balance);
                        return Behaviors.same();
                    })
                    .onMessage(Write.class, write -> {
                        balance = write.balance();
                        return Behaviors.same();
                    })
                    .build();
        }

        private static Behavior<Integer> teller(ActorRef<Object> account) {
            return Behaviors.setup(context -> {
                account.tell(new Read(context.getSelf()));
                return Behaviors.receiveMessage(read -> {
                    account.tell(new Write(read + 1));
                    return Behaviors.stopped();
                });
            });
        }

        void pay(Simulation simulation, SimClock clock, SimRandom random, long spreadNanos) {
            ActorRef<Object> account =
                    simulation.addHost("bank", HostSpec.defaults()).boot(host -> account());
            int tellers = 2 + random.nextInt(5);
            for (int i = 1; i <= tellers; i++) {
                String name = "teller-" + i;
                simulation.after(
                        i * spreadNanos,
                        () -> simulation
                                .addHost(name, HostSpec.defaults())
                                .boot(host -> teller(account)));
            }
            clock.run("1m");
            assertThat(balance).isEqualTo(tellers);
        }
    }

    static class Hasty extends Tellers {
        @BiplaneTest(seeds = 3)
        void test(Simulation simulation, SimClock clock, SimRandom random) {
            pay(simulation, clock, random, 0);
        }
    }

    static class KnownToBeHasty extends Tellers {
        @BiplaneTest(seeds = 3)
        @ExpectedToFail("an update is lost")
        void test(Simulation simulation, SimClock clock, SimRandom random) {
            pay(simulation, clock, random, 0);
        }
    }

    static class MendedAndNotSaid extends Tellers {
        @BiplaneTest(seeds = 3)
        @ExpectedToFail("an update is lost")
        void test(Simulation simulation, SimClock clock, SimRandom random) {
            pay(simulation, clock, random, 1_000_000_000);
        }
    }

    /** Two tellers are the least that lose an update, whatever the seed drew. */
    @Test
    void a_failure_is_told_with_mild_draws() {
        String message = Launched.run(Hasty.class, folder).messages().get(0);
        assertThat(message)
                .startsWith("mvn test -Dtest='")
                .contains("expected: 2", "but was: 1")
                .containsSubsequence(
                        "What happened, with the mildest random choices that still fail",
                        "  0.0002s  bank               OwnActorsFailureTest.Read(replyTo=/user)",
                        "  0.0004s  teller-1           0",
                        "  0.0004s  teller-2           0",
                        "OwnActorsFailureTest.Write(balance=1)",
                        "OwnActorsFailureTest.Write(balance=1)")
                .doesNotContain("teller-3");
        String again = Launched.run(Hasty.class, folder, "biplane.seed", "1")
                .messages()
                .get(0);
        assertThat(again).isEqualTo(message);
        assertThat(Path.of(message.substring(message.lastIndexOf("  ")).strip()))
                .content()
                .contains("teller-3");
    }

    /** Fails once, whatever the seed. */
    static class FirstTimeUnlucky {
        static int runs;

        @BiplaneTest(seeds = 1)
        void test(Simulation simulation, SimClock clock) {
            clock.run("1s");
            assertThat(runs++).isPositive();
        }
    }

    /** Once it passed: the run that was to tell of the failure held. */
    @Test
    void a_failure_that_does_not_come_again_is_one() {
        FirstTimeUnlucky.runs = 0;
        assertThat(Launched.run(FirstTimeUnlucky.class, folder, "biplane.seed", "1")
                        .lines())
                .containsExactly("failed seed 1");
    }

    /** An actor that does not take what it is told. */
    static class Stumbles {
        private static Behavior<String> reader() {
            return Behaviors.receiveMessage(
                    text -> Integer.parseInt(text) > 0 ? Behaviors.same() : Behaviors.stopped());
        }

        @BiplaneTest(seeds = 1)
        void test(Simulation simulation, SimClock clock) {
            simulation
                    .addHost("n1", HostSpec.defaults())
                    .boot(host -> Behaviors.setup(context -> {
                        context.spawn(reader(), "reader").tell("no number");
                        return Behaviors.empty();
                    }));
            clock.await(() -> false).within("1s");
        }
    }

    /** Its supervisor stops it, and nothing comes of what it was asked for. */
    @Test
    void an_actor_that_throws_is_told_of() {
        assertThat(Launched.run(Stumbles.class, folder).messages().get(0))
                .containsPattern(
                        "n1/reader +fails: java.lang.NumberFormatException: .*no number.* at ");
    }

    @Test
    void a_known_bug_is_skipped_while_it_is_there() {
        Launched known = Launched.run(KnownToBeHasty.class, folder);
        assertThat(known.lines()).first().isEqualTo("successful seeds 1 to 3");
        assertThat(known.lines().get(1)).startsWith("aborted seed 1: AssertionFailedError");
        assertThat(known.messages().get(0))
                .startsWith("fails as expected, an update is lost\nmvn test -Dtest='");
        assertThat(folder.resolve("corpus")).doesNotExist();

        assertThat(Launched.run(KnownToBeHasty.class, folder, "biplane.seed", "1")
                        .lines())
                .containsExactly("failed seed 1");
        assertThat(Launched.run(MendedAndNotSaid.class, folder).messages())
                .singleElement()
                .asString()
                .startsWith("none of 3 seeds shows the expected failure: an update is lost");
    }
}
