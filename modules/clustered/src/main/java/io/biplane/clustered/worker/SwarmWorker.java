package io.biplane.clustered.worker;

import akka.actor.typed.ActorSystem;

import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.ClusterSystem;
import io.biplane.clustered.system.HostPort;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Takes part in the swarm of a coordinator until that is over.
 *
 * @param news told in words what happens, for a person to read
 */
public record SwarmWorker(Settings settings, Simulator simulator, Consumer<String> news) {
    private static final long POLL_MILLIS = 100;

    /**
     * After that the next system begins beside the last. Our choice: an end takes a second or two.
     */
    private static final Duration END_MAX = Duration.ofSeconds(15);

    /**
     * How a worker takes part.
     *
     * @param coordinator where that listens
     * @param bind where this one does; the coordinator has to reach it there
     * @param build id of this program
     * @param slots runs at the same time, at least 1
     * @param spool folder for results that have not arrived yet
     */
    public record Settings(
            HostPort coordinator, HostPort bind, String build, int slots, Path spool) {}

    /** How taking part ended. */
    public enum Ending {
        /** The swarm is over. */
        OVER,
        /** The coordinator does not want it; the news say why. */
        REFUSED,
        /** Its user stopped it. */
        INTERRUPTED,
        /** The coordinator is lost; it is looked for anew. */
        LOST
    }

    /**
     * Takes part. Returns when the swarm is over, and never for want of a coordinator, which may be
     * started later, or again.
     *
     * @param isInterrupted polled
     * @throws IOException when results cannot be kept in the folder
     * @throws ClusterSystem.CannotListen when it cannot listen where it is to
     * @throws RuntimeException what {@link Simulator} threw; others make its runs
     */
    public Ending run(BooleanSupplier isInterrupted) throws IOException {
        String name =
                settings.bind().host() + "-" + UUID.randomUUID().toString().substring(0, 8);
        try (SpoolFolder folder = SpoolFolder.claim(settings.spool());
                Runs runs = new Runs(simulator, new Spool(folder.file()), settings.slots())) {
            Ending ending = Ending.LOST;
            while (ending == Ending.LOST && !runs.isGivenUp()) {
                ending = takePart(name, runs, isInterrupted);
            }
            return ending == Ending.LOST ? Ending.OVER : ending;
        }
    }

    /** By an actor system of its own: one that was downed cannot come back. */
    private Ending takePart(String name, Runs runs, BooleanSupplier isInterrupted) {
        CompletableFuture<Ending> ending = new CompletableFuture<>();
        ActorSystem<ToWorker> system = ClusterSystem.start(
                WorkerActor.create(new WorkerActor.Part(name, settings, news, ending), runs),
                "worker",
                settings.bind());
        system.getWhenTerminated().thenRun(() -> ending.complete(Ending.LOST));
        try {
            Optional<Ending> reached = Optional.empty();
            while (reached.isEmpty() && !isInterrupted.getAsBoolean()) {
                reached = await(ending);
                if (runs.failure().isPresent()) {
                    throw runs.failure().get();
                }
            }
            return reached.orElse(Ending.INTERRUPTED);
        } finally {
            system.terminate();
            ClusterSystem.awaitEnd(system, END_MAX);
        }
    }

    private static Optional<Ending> await(CompletableFuture<Ending> ending) {
        try {
            return Optional.of(ending.get(POLL_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException notYet) {
            return Optional.empty();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Optional.of(Ending.INTERRUPTED);
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a worker's actor failed", impossible.getCause());
        }
    }
}
