package io.biplane.runner.live;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A cluster to serve.
 *
 * @param build of this process, for the recording
 * @param flags as typed, for the recording
 * @param statements carried out at the console before anybody is asked for one; then the session
 *     ends, if there are any
 * @param recording where the session is kept; empty for a file that goes with it
 * @param startsAt what the nodes' clocks show when they boot; empty for the date of every run
 */
public record DemoRequest(
        String build,
        String flags,
        Cluster cluster,
        Access access,
        List<String> statements,
        Optional<Path> recording,
        Optional<Instant> startsAt) {
    public DemoRequest {
        statements = List.copyOf(statements);
    }

    /** A cluster whose clocks start as those of every run. */
    public DemoRequest(
            String build,
            String flags,
            Cluster cluster,
            Access access,
            List<String> statements,
            Optional<Path> recording) {
        this(build, flags, cluster, access, statements, recording, Optional.empty());
    }

    /** Which virtual clusters there are. */
    public enum Layout {
        /** {@code demoapp} beside the system virtual cluster. */
        DEMOAPP,
        /** {@code main} beside it. */
        MAIN,
        /** None beside it yet. */
        EMPTY,
        /** All in one: no virtualization. */
        NONE
    }

    /**
     * What is simulated.
     *
     * @param scenario a file whose world and timeline it is; the other values but the seed do not
     *     count then
     * @param localities of the nodes, as {@code region=us-east1,az=b}, in order; may be fewer
     * @param isGlobal whether nodes are dealt to three regions, far apart
     * @param hasLoad whether simulated clients are busy beside the real ones
     * @param release such as {@code 25.2}; empty for the default
     * @param standby a second cluster with as many nodes, in the same places
     * @param restrictions apply to both clusters
     */
    public record Cluster(
            Optional<Path> scenario,
            int nodes,
            Layout layout,
            List<String> localities,
            boolean isGlobal,
            boolean hasLoad,
            long seed,
            Optional<String> release,
            Optional<Standby> standby,
            Restrictions restrictions) {
        public Cluster {
            localities = List.copyOf(localities);
        }

        /** For a lesson, which has its own scenario. */
        public static Cluster ofSeed(long seed) {
            return new Cluster(
                    Optional.empty(),
                    1,
                    Layout.DEMOAPP,
                    List.of(),
                    false,
                    false,
                    seed,
                    Optional.empty(),
                    Optional.empty(),
                    new Restrictions(false, false));
        }
    }

    /**
     * An empty virtualized cluster to replicate into.
     *
     * @param release empty for that of the primary
     */
    public record Standby(Optional<String> release) {}

    /** The cluster keys {@code enforce_capabilities} and {@code one_virtual_cluster}. */
    public record Restrictions(boolean enforcesCapabilities, boolean isLimitedToOne) {}

    /**
     * Where a cluster listens. If a port is in use, the next free block is taken.
     *
     * @param sql port of the first node
     * @param http port of the first node
     */
    public record FirstPorts(int sql, int http) {}

    /**
     * Who gets in, and where.
     *
     * @param host name or address of this machine to listen on
     * @param ports of the first cluster, then of the second if there is one
     * @param consolePort of the web console; if it is in use, the next free one is taken
     * @param password of user {@code demo}; empty for an insecure cluster
     */
    public record Access(
            String host,
            List<FirstPorts> ports,
            int consolePort,
            Optional<String> password,
            Files files) {
        public Access {
            ports = List.copyOf(ports);
        }
    }

    /**
     * What clients need of this machine's files.
     *
     * @param url is given the URL of the load balancer once clients may connect
     * @param certificates folder of the server's certificate, which is made if there is none; empty
     *     for one that goes with the session
     * @param sockets folder of unix sockets; empty for none
     * @param externalIo folder behind {@code nodelocal://}; empty for the simulated disks
     * @param logs folder that takes a log of each node
     */
    public record Files(
            Optional<Path> url,
            Optional<Path> certificates,
            Optional<Path> sockets,
            Optional<Path> externalIo,
            Optional<Path> logs) {}
}
