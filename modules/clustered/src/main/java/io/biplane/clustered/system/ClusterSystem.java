package io.biplane.clustered.system;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.cluster.typed.Cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts actor systems over sockets; all of one name, as members of a cluster have to be. */
public final class ClusterSystem {
    private static final String NAME = "biplane-swarm";

    /** A system did not start; the message has address, reason and remedy, for a person. */
    public static final class CannotListen extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private CannotListen(HostPort at, Exception cause) {
            super(
                    "cannot listen at " + at + ": " + reason(cause) + "; port 0 is any free one",
                    cause);
        }

        private static String reason(Throwable failure) {
            return failure.getCause() == null ? failure.getMessage() : reason(failure.getCause());
        }
    }

    /**
     * The longest message, in bytes. A broken run's witness may be long, and so may a scenario
     * file.
     */
    public static final int FRAME_BYTES_MAX = 2 << 20;

    private ClusterSystem() {}

    /**
     * Starts one.
     *
     * @param role {@code coordinator} or {@code worker}
     * @throws CannotListen when the port is in use or the host is none of this machine's
     */
    public static <T> ActorSystem<T> start(Behavior<T> guardian, String role, HostPort at) {
        Config own = ConfigFactory.parseMap(Map.of(
                "akka.remote.artery.canonical.hostname",
                at.host(),
                "akka.remote.artery.canonical.port",
                at.port(),
                "akka.remote.artery.advanced.maximum-frame-size",
                FRAME_BYTES_MAX,
                "akka.cluster.roles",
                List.of(role)));
        Config config = own.withFallback(ConfigFactory.parseResources(
                        ClusterSystem.class.getClassLoader(), "biplane-clustered.conf"))
                .withFallback(ConfigFactory.defaultReference(ClusterSystem.class.getClassLoader()))
                .resolve();
        // Before the system's threads all ask for a logger at once, of which SLF4J complains.
        LoggerFactory.getILoggerFactory();
        // Akka would find out too, and log a stack trace.
        checkFree(at);
        try {
            return ActorSystem.create(guardian, NAME, config);
        } catch (RuntimeException taken) {
            throw new CannotListen(at, taken);
        }
    }

    /**
     * Tries whether a system could listen there now.
     *
     * @throws CannotListen as {@link #start} does
     */
    public static void checkFree(HostPort at) {
        try {
            new ServerSocket(at.port(), 1, InetAddress.getByName(at.host())).close();
        } catch (IOException | RuntimeException taken) {
            throw new CannotListen(at, taken);
        }
    }

    /**
     * Waits for a system's end, which may never come: one was seen not to end beside a peer that
     * was killed and one that stood still.
     *
     * @return whether it has ended; not if the thread was interrupted, which it stays
     */
    public static boolean awaitEnd(ActorSystem<?> system, Duration patience) {
        try {
            system.getWhenTerminated()
                    .toCompletableFuture()
                    .get(patience.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a system did not end", impossible.getCause());
        }
    }

    /** The address of a system that listens there. */
    public static Address address(HostPort at) {
        return new Address("akka", NAME, at.host(), at.port());
    }

    /** Where a system listens, its port known. */
    public static HostPort whereIs(ActorSystem<?> system) {
        Address address = Cluster.get(system).selfMember().address();
        return new HostPort(address.host().get(), (Integer) address.port().get());
    }
}
