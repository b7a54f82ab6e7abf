package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.delivery.WorkPullingProducerController;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.ServiceKey;
import akka.pattern.CircuitBreaker;
import akka.pattern.CircuitBreakerOpenException;
import akka.pattern.Patterns;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.SnapshotMetadata;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.stream.Materializer;
import akka.stream.RestartSettings;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Source;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.storage.journal.PersistencePlugins;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What Akka catches fails a test all the same, and its chance, time and threads stay outside. */
class AkkaHidesNothingTest {
    private static final ServiceKey<String> KEY = ServiceKey.create(String.class, "worker");
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    Path folder;

    static class Cases {
        private static Behavior<String> doing(Runnable work) {
            return Behaviors.receiveMessage(message -> {
                work.run();
                return Behaviors.same();
            });
        }

        private static ActorSystem<String> told(
                Simulation simulation, SimClock clock, Behavior<String> child) {
            ActorSystem<String> system = simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(host -> Behaviors.setup(context -> {
                        context.spawn(child, "child").tell("go");
                        return Behaviors.empty();
                    }));
            clock.run("1s");
            return system;
        }

        private static Behavior<String> stopping(Behavior<String> behavior) {
            return Behaviors.supervise(behavior)
                    .onFailure(
                            Throwable.class, SupervisorStrategy.stop().withLoggingEnabled(false));
        }

        @BiplaneTest(seeds = 1)
        void atStop(Simulation simulation, SimClock clock) {
            told(
                    simulation,
                    clock,
                    Behaviors.receive(String.class)
                            .onAnyMessage(message -> Behaviors.stopped())
                            .onSignal(PostStop.class, stop -> fail("seen at the stop"))
                            .build());
        }

        @BiplaneTest(seeds = 1)
        void scheduled(Simulation simulation, SimClock clock) {
            failsLater(told(simulation, clock, Behaviors.empty()), clock, "seen by the task");
        }

        @BiplaneTest(seeds = 1)
        void unlogged(Simulation simulation, SimClock clock) {
            Config silent = ConfigFactory.parseString("akka.loglevel = OFF");
            Host host = simulation.addHost("a", HostSpec.defaults());
            failsLater(
                    host.boot(services -> Behaviors.empty(), silent), clock, "seen all the same");
        }

        @BiplaneTest(seeds = 1)
        void scheduledBug(Simulation simulation, SimClock clock) {
            ActorSystem<String> system = told(simulation, clock, Behaviors.empty());
            system.scheduler()
                    .scheduleOnce(
                            SECOND, () -> new ArrayList<>().remove(0), system.executionContext());
            clock.run("2s");
        }

        private static void failsLater(ActorSystem<?> system, SimClock clock, String words) {
            system.scheduler().scheduleOnce(SECOND, () -> fail(words), system.executionContext());
            clock.run("2s");
        }

        @BiplaneTest(seeds = 1)
        void readJitter(Simulation simulation, SimClock clock) {
            Double factor = 0.2;
            double unrelated = 0;
            SupervisorStrategy.restartWithBackoff(clock.now(), clock.now(), factor);
        }

        @BiplaneTest(seeds = 1)
        void repeatedUntilItThrows(Simulation simulation, SimClock clock) {
            ActorSystem<String> system = told(simulation, clock, Behaviors.empty());
            List<Duration> beats = new ArrayList<>();
            Runnable beat = () -> {
                beats.add(SECOND);
                throw new IllegalStateException("no heart");
            };
            system.scheduler()
                    .scheduleWithFixedDelay(SECOND, SECOND, beat, system.executionContext());
            clock.run("5s");
            assertThat(beats).hasSize(1);
        }

        @BiplaneTest(seeds = 1)
        void retryJitter(Simulation simulation, SimClock clock) {
            ActorSystem<String> system = told(simulation, clock, Behaviors.empty());
            Patterns.retry(CompletableFuture<String>::new, 2, SECOND, SECOND, 0.5, system);
        }

        @BiplaneTest(seeds = 1)
        void retryNoJitter(Simulation simulation, SimClock clock) {
            ActorSystem<String> system = told(simulation, clock, Behaviors.empty());
            Patterns.retry(
                    CompletableFuture<String>::new, 2, SECOND, SECOND, 0.0, system.classicSystem());
        }

        @BiplaneTest(seeds = 1)
        void stagePool(Simulation simulation, SimClock clock) {
            CompletionStage<String> stage = new CompletableFuture<>();
            stage.thenRunAsync(() -> {});
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void wrapped(Simulation simulation, SimClock clock) {
            told(simulation, clock, stopping(doing(() -> {
                throw new IllegalStateException(
                        "as a recovery does", new AssertionError("seen within"));
            })));
        }

        @BiplaneTest(seeds = 1)
        void bug(Simulation simulation, SimClock clock) {
            told(simulation, clock, doing(() -> new ArrayList<String>().get(0)));
        }

        @BiplaneTest(seeds = 1)
        void supervisedBug(Simulation simulation, SimClock clock) {
            told(simulation, clock, stopping(doing(() -> new ArrayList<String>().get(0))));
        }

        @BiplaneTest(seeds = 1)
        void randomPool(Simulation simulation, SimClock clock) {
            told(simulation, clock, Routers.pool(2, doing(() -> {})).withRandomRouting());
        }

        @BiplaneTest(seeds = 1)
        void group(Simulation simulation, SimClock clock) {
            told(simulation, clock, Routers.group(KEY));
        }

        @BiplaneTest(seeds = 1)
        void groupInTurn(Simulation simulation, SimClock clock) {
            told(simulation, clock, Routers.group(KEY).withRoundRobinRouting());
        }

        @BiplaneTest(seeds = 1)
        void jitter(Simulation simulation, SimClock clock) {
            SupervisorStrategy.restartWithBackoff(SECOND, SECOND, 0.2);
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void breakerJitter(Simulation simulation, SimClock clock) {
            var scheduler =
                    told(simulation, clock, Behaviors.empty()).classicSystem().scheduler();
            CircuitBreaker.create(scheduler, 2, SECOND, SECOND).withRandomFactor(0.5);
        }

        @BiplaneTest(seeds = 1)
        void breakerClock() {
            new CircuitBreakerOpenException(null, "open").remainingDuration();
        }

        @BiplaneTest(seeds = 1)
        void snapshotClock() {
            new SnapshotMetadata("a", 1, 0).timestamp();
        }

        @BiplaneTest(seeds = 1)
        void pulledWork() {
            WorkPullingProducerController.create(String.class, "a", null, Optional.empty());
        }

        @BiplaneTest(seeds = 1)
        void noJitter(Simulation simulation, SimClock clock) {
            SupervisorStrategy.restartWithBackoff(SECOND, SECOND, 0);
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void limit(Simulation simulation, SimClock clock) {
            SupervisorStrategy.restart().withLimit(2, SECOND);
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void timeout(Simulation simulation, SimClock clock) {
            new CompletableFuture<String>().orTimeout(1, TimeUnit.SECONDS);
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void commonPool(Simulation simulation, SimClock clock) {
            new CompletableFuture<String>().thenRunAsync(() -> {});
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void simulatedPool(Simulation simulation, SimClock clock) {
            ActorSystem<String> system = told(simulation, clock, Behaviors.empty());
            CompletableFuture<String> made =
                    CompletableFuture.supplyAsync(() -> "made", system.executionContext());
            clock.await(made::isDone).within("1s");
        }

        @BiplaneTest(seeds = 1)
        void ownDispatcher(Simulation simulation, SimClock clock) {
            runsHere(simulation, clock, ConfigFactory.empty());
        }

        @BiplaneTest(seeds = 1)
        void loadedConfig(Simulation simulation, SimClock clock) {
            runsHere(simulation, clock, ConfigFactory.load());
        }

        @BiplaneTest(seeds = 1)
        void simulatedConfig(Simulation simulation, SimClock clock) {
            runsHere(simulation, clock, Host.closedConfig(ConfigFactory.empty()));
        }

        private static void runsHere(Simulation simulation, SimClock clock, Config defaults) {
            Config config = ConfigFactory.parseString(
                            "db { type = PinnedDispatcher, executor = thread-pool-executor }")
                    .withFallback(defaults);
            List<Thread> threads = new ArrayList<>();
            Behavior<String> worker = doing(() -> threads.add(Thread.currentThread()));
            simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(
                            host -> Behaviors.setup(context -> {
                                context.scheduleOnce(
                                        Duration.ofHours(1),
                                        context.spawn(
                                                worker, "db", DispatcherSelector.fromConfig("db")),
                                        "go");
                                return Behaviors.empty();
                            }),
                            config);
            clock.run("2h");
            assertThat(threads).containsExactly(Thread.currentThread());
        }

        /** With Akka's own, watchers hear of an actor's end in an order that no seed decides. */
        @BiplaneTest(seeds = 1)
        void localProvider(Simulation simulation, SimClock clock) {
            ActorSystem<String> system = simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(
                            host -> Behaviors.empty(),
                            ConfigFactory.parseString("akka.actor.provider = local"));
            clock.run("1s");
            assertThat(system.settings().config().getString("akka.actor.provider"))
                    .startsWith("io.biplane.");
        }

        @BiplaneTest(seeds = 1)
        void restartedStream(Simulation simulation, SimClock clock) {
            RestartSource.withBackoff(RestartSettings.create(SECOND, SECOND, 0.0), Source::empty);
        }

        @BiplaneTest(seeds = 1)
        void materializer(Simulation simulation, SimClock clock) {
            Materializer.createMaterializer(told(simulation, clock, Behaviors.empty()));
        }

        /** Stores what it is told, and has a bug when it reads that back. */
        private static final class Forgetful extends EventSourcedBehavior<String, String, String> {
            private final boolean hasBug;

            Forgetful(boolean hasBug) {
                super(PersistenceId.ofUniqueId("e"));
                this.hasBug = hasBug;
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
                return (state, event) -> hasBug ? new ArrayList<String>().get(0) : event;
            }
        }

        @BiplaneTest(seeds = 1)
        void bugInRecovery(Simulation simulation, SimClock clock) {
            Host host = simulation.addHost("a", HostSpec.defaults());
            for (boolean hasBug : List.of(false, true)) {
                host.boot(
                        services -> Behaviors.setup(context -> {
                            context.spawn(new Forgetful(hasBug), "e").tell("x");
                            return Behaviors.empty();
                        }),
                        PersistencePlugins.simulated("a"));
                clock.run("1s");
                host.kill();
            }
        }

        @BiplaneTest(seeds = 1)
        void realFiles(Simulation simulation, SimClock clock) {
            Config production = ConfigFactory.parseString(
                    "akka.persistence.journal.plugin = biplane.persistence.journal");
            simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(services -> new Forgetful(false), production);
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void akkasFiles(Simulation simulation, SimClock clock) {
            Config usual = ConfigFactory.parseString("""
                    akka.persistence.journal.plugin = akka.persistence.journal.inmem
                    akka.persistence.snapshot-store.plugin = akka.persistence.snapshot-store.local
                    akka.persistence.snapshot-store.local.dir = target/snapshots
                    """);
            simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(services -> new Forgetful(false), usual);
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void actorWaits(Simulation simulation, SimClock clock) {
            told(simulation, clock, Behaviors.receive((context, message) -> {
                ActorSystem<Void> system = context.getSystem();
                try {
                    AskPattern.ask(
                                    context.getSelf(),
                                    replyTo -> "again",
                                    SECOND,
                                    system.scheduler())
                            .thenApply(String::valueOf)
                            .toCompletableFuture()
                            .get(1, TimeUnit.MILLISECONDS);
                } catch (TimeoutException | RuntimeException ignored) {
                    // As a service does that goes on without the answer.
                }
                return Behaviors.ignore();
            }));
        }

        @BiplaneTest(seeds = 1)
        void watchedAdapter(Simulation simulation, SimClock clock) {
            ActorRef<ActorRef<String>> watcher = simulation
                    .addHost("b", HostSpec.defaults())
                    .boot(host -> Behaviors.<ActorRef<String>>receive((context, other) -> {
                        context.watchWith(other, other);
                        return Behaviors.ignore();
                    }));
            told(simulation, clock, Behaviors.setup(context -> {
                watcher.tell(context.messageAdapter(String.class, word -> word));
                context.scheduleOnce(SECOND.dividedBy(2), context.getSelf(), "stop");
                return Behaviors.receiveMessage(
                        word -> word.equals("stop") ? Behaviors.stopped() : Behaviors.same());
            }));
        }

        @BiplaneTest(seeds = 1)
        void boundedMailbox(Simulation simulation, SimClock clock) {
            Config config = ConfigFactory.parseString("""
                    akka.actor.typed.default-mailbox {
                      mailbox-type = akka.dispatch.NonBlockingBoundedMailbox
                      mailbox-capacity = 3
                    }
                    """).withFallback(ConfigFactory.load());
            List<String> taken = new ArrayList<>();
            simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(
                            host -> Behaviors.setup(context -> {
                                ActorRef<String> child =
                                        context.spawn(doing(() -> taken.add("one")), "child");
                                List.of("a", "b", "c", "d", "e").forEach(child::tell);
                                return Behaviors.empty();
                            }),
                            config);
            clock.run("1s");
            assertThat(taken).hasSize(3);
        }

        @BiplaneTest(seeds = 1)
        void loggedFromABoundedMailbox(Simulation simulation, SimClock clock) {
            told(simulation, clock, Behaviors.setup(context -> {
                context.spawn(doing(() -> fail("no")), "narrow", MailboxSelector.bounded(1))
                        .tell("the last straw");
                return Behaviors.ignore();
            }));
        }

        @BiplaneTest(seeds = 1)
        void unserializable(Simulation simulation, SimClock clock) {
            simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(
                            host -> Behaviors.<Cases>ignore(),
                            ConfigFactory.parseString("akka.actor.serialize-messages = on"))
                    .tell(this);
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void blockingMailbox(Simulation simulation, SimClock clock) {
            Config config = ConfigFactory.parseString(
                    "narrow { mailbox-type = akka.dispatch.BoundedMailbox, mailbox-capacity = 1 }");
            simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(
                            host -> Behaviors.setup(context -> {
                                ActorRef<String> child = context.spawn(
                                        Behaviors.ignore(),
                                        "child",
                                        MailboxSelector.fromConfig("narrow"));
                                List.of("a", "b").forEach(child::tell);
                                return Behaviors.empty();
                            }),
                            config);
            clock.run("1s");
        }

        @BiplaneTest(seeds = 1)
        void waits(Simulation simulation, SimClock clock) throws Exception {
            new CompletableFuture<String>().get();
        }
    }

    private List<String> messages(String name) {
        return Launched.run(Launched.method(Cases.class, name), folder).messages();
    }

    @ParameterizedTest
    @CsvSource({
        "atStop,     seen at the stop",
        "scheduled,  seen by the task",
        "scheduledBug, IndexOutOfBoundsException",
        "unlogged,   seen all the same",
        "readJitter, SupervisorStrategy.restartWithBackoff: its jitter uses real randomness",
        "retryJitter, Patterns.retry: its jitter uses real randomness",
        "stagePool,  CompletionStage.thenRunAsync",
        "wrapped,    as a recovery does",
        "bug,        IndexOutOfBoundsException at AkkaHidesNothingTest.java",
        "randomPool, PoolRouter.withRandomRouting: use withRoundRobinRouting",
        "group,      Routers.group: a group routes at random",
        "jitter,     SupervisorStrategy.restartWithBackoff: its jitter uses real randomness",
        "breakerJitter, CircuitBreaker.withRandomFactor: its jitter uses real randomness",
        "breakerClock, remainingDuration: it uses the real clock",
        "snapshotClock, SnapshotMetadata.timestamp: it uses the real clock",
        "pulledWork, WorkPullingProducerController.create: it picks workers at random",
        "limit,      RestartSupervisorStrategy.withLimit: its window is real time",
        "restartedStream, RestartSource.withBackoff: its back-off uses real time",
        "materializer, Materializer.createMaterializer: it blocks",
        "bugInRecovery, IndexOutOfBoundsException",
        "realFiles,  would keep its events in real files",
        "akkasFiles, LocalSnapshotStore in real files",
        "actorWaits, an actor waits in join() or get()",
        "watchedAdapter, an actor of host b watches akka://a/user/child/",
        "loggedFromABoundedMailbox, the last straw",
        "unserializable, serialize-messages has dropped a message",
        "blockingMailbox, the mailbox of /user/child is full",
        "timeout,    CompletableFuture.orTimeout",
        "commonPool, CompletableFuture.thenRunAsync"
    })
    void it_fails(String name, String told) {
        assertThat(messages(name)).singleElement().asString().contains(told);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "supervisedBug",
                "groupInTurn",
                "noJitter",
                "retryNoJitter",
                "repeatedUntilItThrows",
                "simulatedPool",
                "ownDispatcher",
                "loadedConfig",
                "localProvider",
                "boundedMailbox",
                "simulatedConfig"
            })
    void it_holds(String name) {
        assertThat(messages(name)).isEmpty();
    }

    @Test
    @Tag("slow")
    void a_test_that_waits_for_a_future_is_told_so() {
        assertThat(messages("waits")).singleElement().asString().contains("waits for a future");
    }
}
