package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.EchoEncoder;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** What a test that passes prints. Alone, since it hears all that this process logs. */
@Isolated
class ConsoleLogTest {
    @TempDir
    Path folder;

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final List<String> printed = new CopyOnWriteArrayList<>();

    private final ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>() {
        @Override
        protected void append(ILoggingEvent event) {
            printed.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    void listen() {
        console.setContext(root.getLoggerContext());
        console.setEncoder(new EchoEncoder<>());
        console.start();
        root.addAppender(console);
    }

    @AfterEach
    void stopListening() {
        root.detachAppender(console);
    }

    static class FailingDisk {
        @BiplaneTest
        @Seed(1)
        @Nodes(1)
        @Scenario(set = "expect.always=[raft_safety]")
        void test(Cluster cluster, Chaos chaos, SimClock clock) {
            chaos.inject("sync_error: n1");
            clock.await(() -> !cluster.node("n1").isRunning()).within("1s");
            LoggerFactory.getLogger(FailingDisk.class).error("the test's own words");
        }
    }

    @Test
    void a_node_that_ends_over_its_disk_says_so_in_its_log_alone() {
        assertThat(Launched.run(FailingDisk.class, folder).lines())
                .containsExactly("successful seed 1");
        assertThat(printed).containsExactly("the test's own words");
        assertThat(folder.resolve("out/" + FailingDisk.class.getName() + ".test/s1/nodes/n1.log"))
                .content()
                .contains(" E [T1,system,n1] ");
    }

    static class FailingActor {
        @BiplaneTest(seeds = 1)
        void test(Simulation simulation, SimClock clock) {
            Behavior<String> failing = Behaviors.receiveMessage(word -> {
                throw new DamagedStoreException("accounts", word);
            });
            simulation
                    .addHost("bank", HostSpec.defaults())
                    .boot(host -> Behaviors.supervise(failing).onFailure(SupervisorStrategy.stop()))
                    .tell("a cent is missing");
            clock.run("1s");
        }
    }

    /** The same loggers of Akka, and an exception that nodes throw too. */
    @Test
    void an_actor_of_the_tests_own_fails_aloud() {
        assertThat(Launched.run(FailingActor.class, folder).messages()).isEmpty();
        assertThat(printed).anyMatch(line -> line.contains("a cent is missing"));
    }

    static class LooksAtLevels {
        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) {
            simulation.runFor(1_000);
            assertThat(((Logger) LoggerFactory.getLogger("akka")).getLevel()).isEqualTo(Level.WARN);
        }
    }

    /** An ordinary test may wait for a line of Akka's, as its test kit does. */
    @Test
    void akka_is_quiet_only_while_a_run_lasts() {
        assertThat(Launched.run(LooksAtLevels.class, folder).messages()).isEmpty();

        assertThat(((Logger) LoggerFactory.getLogger("akka")).getLevel()).isNull();
    }
}
