package io.biplane.junit.bytecode;

import io.biplane.junit.bytecode.ClassCode.Reference;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The calls of Akka behind which it draws real chance, or reads the real clock. */
final class AkkaUse {

    private static final String TYPED = "akka/actor/typed/";

    /** Back-offs that take a random factor. */
    private static final Pattern WITH_JITTER =
            Pattern.compile("akka/(actor/typed/\\S+\\.restartWithBackoff|pattern/Patterns\\.retry"
                    + "|pattern/BackoffOpts\\.on(Failure|Stop)|stream/RestartSettings\\.create)"
                    + "\\(.*Duration;D.*|akka/pattern/CircuitBreaker\\.withRandomFactor\\(.*");

    /** Operators of streams that look at {@code System.nanoTime}; others go by timers alone. */
    private static final Pattern TIMED_STREAM = Pattern.compile(
            "akka/stream/(java|scala)dsl/\\w+\\.(throttle|idleTimeout|keepAlive|backpressureTimeout|delay|delayWith)\\(.*");

    /** Asks whose future runs its callbacks without a packet, on whichever host. */
    private static final Pattern SCALA_ASK =
            Pattern.compile("akka/pattern/Patterns\\.ask\\w*\\(.*\\)Lscala/concurrent/Future;");

    /** They count their restarts within a window of real time; a retry's jitter may be any. */
    private static final Pattern RESTARTED_STREAM = Pattern.compile(
            "akka/stream/(java|scala)dsl/(Restart(Source|Flow|Sink)|RetryFlow)\\$?\\.\\w*Backoff\\w*\\(.*");

    /** Waits for an actor of the system, which has no thread to answer on meanwhile. */
    private static final Pattern MATERIALIZER_OF_SYSTEM = Pattern.compile(
            "akka/stream/Materializer\\.createMaterializer\\(Lakka/actor/ClassicActorSystemProvider;.*");

    /** Values that Akka has taken from the real clock. */
    private static final Pattern REAL_TIME =
            Pattern.compile("akka/(pattern/CircuitBreakerOpenException\\.remainingDuration"
                    + "|persistence/(typed/)?SnapshotMetadata\\.timestamp)\\(.*");

    private AkkaUse() {}

    /**
     * What to write in place of such a call; empty for any other.
     *
     * @param all that the test reaches
     */
    static Optional<String> remedy(Reference call, List<Reference> all) {
        if (!call.owner().startsWith("akka/")) {
            return Optional.empty();
        }
        String called = call.owner() + "." + call.method();
        if (TIMED_STREAM.matcher(called).matches()) {
            return Optional.of(
                    "it reads the real clock; use Source.tick or an actor's timers for pacing and timeouts");
        }
        if (RESTARTED_STREAM.matcher(called).matches()) {
            return Optional.of(
                    "its back-off uses real time or randomness; retry with an actor's timers");
        }
        if (MATERIALIZER_OF_SYSTEM.matcher(called).matches()) {
            return Optional.of(
                    "it blocks the simulation's thread; use Materializer.matFromSystem, or give"
                            + " it an actor's context");
        }
        if (SCALA_ASK.matcher(called).matches()) {
            return Optional.of(
                    "its reply would bypass the simulated network; use the overload with a Duration");
        }
        if (WITH_JITTER.matcher(called).matches() && !call.isAfterZero()) {
            return Optional.of("its jitter uses real randomness; set the random factor to 0.0");
        }
        if (REAL_TIME.matcher(called).matches()) {
            return Optional.of("it uses the real clock; use the time of HostServices");
        }
        if (!call.owner().startsWith(TYPED)) {
            return Optional.empty();
        }
        if (call.owner().endsWith("/WorkPullingProducerController") && calls(call, "create")) {
            return Optional.of("it picks workers at random; use one ProducerController per worker");
        }
        if (calls(call, "withRandomRouting")) {
            return Optional.of("use withRoundRobinRouting");
        }
        if (call.owner().endsWith("/Routers") && calls(call, "group") && !isRouted(call, all)) {
            return Optional.of("a group routes at random; add withRoundRobinRouting in this file");
        }
        return calls(call, "withLimit")
                ? Optional.of("its window is real time; count restarts in the actor")
                : Optional.empty();
    }

    /** Whether the same source file tells a group router how to route. */
    private static boolean isRouted(Reference group, List<Reference> all) {
        return all.stream()
                .filter(call -> call.file().equals(group.file()))
                .filter(call ->
                        call.owner().startsWith(TYPED) && call.owner().endsWith("/GroupRouter"))
                .anyMatch(call -> calls(call, "withRoundRobinRouting")
                        || calls(call, "withConsistentHashingRouting"));
    }

    private static boolean calls(Reference call, String method) {
        return call.name().equals(method);
    }
}
