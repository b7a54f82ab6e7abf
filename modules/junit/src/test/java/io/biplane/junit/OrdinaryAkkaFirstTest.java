package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A build runs its ordinary tests of actors in the JVM of its chaos tests, and may begin with them.
 */
@Tag("slow")
class OrdinaryAkkaFirstTest {
    @TempDir
    Path folder;

    static class Ordinary {
        @Test
        void asks() {
            ActorSystem<ActorRef<String>> system = ActorSystem.create(
                    Behaviors.receiveMessage(replyTo -> {
                        replyTo.tell("ok");
                        return Behaviors.stopped();
                    }),
                    "ordinary");
            assertThat(AskPattern.<ActorRef<String>, String>ask(
                                    system,
                                    replyTo -> replyTo,
                                    Duration.ofMinutes(1),
                                    system.scheduler())
                            .toCompletableFuture()
                            .join())
                    .isEqualTo("ok");
        }

        /** @param args a folder, and whether the ask is a {@code test} or comes before JUnit */
        public static void main(String... args) {
            if (args[1].equals("test")) {
                System.out.println(
                        Launched.run(Ordinary.class, Path.of(args[0])).messages());
            } else {
                new Ordinary().asks();
            }
            Launched simulated = Launched.run(AsksBetweenHostsTest.class, Path.of(args[0]));
            System.out.println(simulated.lines().size() + " lines: " + simulated.messages());
            System.exit(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"test, '3 lines: []'", "before, call Simulation.prepare() before that"})
    void replies_take_the_simulated_network_or_the_test_is_refused(String when, String told)
            throws Exception {
        Process process = Launched.process(Ordinary.class, folder.toString(), when)
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains(told);
        } finally {
            process.destroyForcibly();
        }
    }
}
