package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.AskTimeoutException;
import akka.pattern.CircuitBreaker;
import akka.pattern.Patterns;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;

import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** What Akka builds on an ask hears of its reply by the network. Each took a short cut. */
class AsksBetweenHostsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<Question> asked = new ArrayList<>();
    private final List<Object> outcomes = new ArrayList<>();

    private record Question(ActorRef<String> replyTo) {}

    /** One host asks another by way of {@code use}; replies take a minute. */
    private void ask(
            Simulation simulation,
            SimClock clock,
            BiFunction<ActorSystem<?>, Callable<CompletionStage<String>>, CompletionStage<String>>
                    use) {
        ActorRef<Question> server = simulation
                .addHost("b", HostSpec.defaults())
                .boot(host -> Behaviors.<Question>receiveMessage(question -> {
                    asked.add(question);
                    question.replyTo().tell("ok");
                    return Behaviors.same();
                }));
        simulation
                .addHost("a", HostSpec.defaults())
                .boot(host -> Behaviors.setup(context -> {
                    ActorSystem<?> system = context.getSystem();
                    context.pipeToSelf(
                            use.apply(
                                    system,
                                    () -> AskPattern.ask(
                                            server, Question::new, SECOND, system.scheduler())),
                            (reply, failure) -> failure == null ? reply : failure);
                    return Behaviors.receiveMessage(outcome -> {
                        outcomes.add(outcome);
                        return Behaviors.same();
                    });
                }));
        simulation
                .network()
                .delay(List.of("b"), List.of("a"), Duration.ofMinutes(1).toNanos());
        clock.run("8s");
        assertThat(outcomes).singleElement().isInstanceOf(AskTimeoutException.class);
    }

    @BiplaneTest(seeds = 1)
    void a_retry_asks_again(Simulation simulation, SimClock clock) {
        ask(simulation, clock, (system, ask) -> Patterns.retry(ask, 2, SECOND, system));

        assertThat(asked).hasSize(3);
    }

    @BiplaneTest(seeds = 1)
    void a_circuit_breaker_opens(Simulation simulation, SimClock clock) {
        List<CircuitBreaker> breakers = new ArrayList<>();
        ask(simulation, clock, (system, ask) -> {
            Duration hour = Duration.ofHours(1);
            breakers.add(CircuitBreaker.create(system.classicSystem().scheduler(), 1, hour, hour));
            return breakers.get(0).callWithCircuitBreakerCS(ask);
        });

        assertThat(breakers).singleElement().matches(CircuitBreaker::isOpen);
    }

    @BiplaneTest(seeds = 1)
    void a_stream_fails(Simulation simulation, SimClock clock) {
        ask(
                simulation,
                clock,
                (system, ask) -> Source.single(1)
                        .mapAsync(1, one -> ask.call())
                        .runWith(Sink.head(), system));
    }
}
