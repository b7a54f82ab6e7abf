package io.biplane.cli.flags;

import io.biplane.runner.live.DemoRequest;
import io.biplane.runner.live.DemoRequest.Access;
import io.biplane.runner.live.DemoRequest.Cluster;
import io.biplane.runner.live.DemoRequest.Files;
import io.biplane.runner.live.DemoRequest.FirstPorts;
import io.biplane.runner.live.DemoRequest.Layout;
import io.biplane.runner.live.DemoRequest.Standby;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Flags of {@code biplane demo}, called as those of {@code cockroach demo}. */
public final class DemoFlags {
    private static final int GLOBAL_NODES = 9;
    private static final int NODES = 3;
    private static final int STANDBY_PORT_OFFSET = 100;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes. Default: 3, or 9 with --global.")
    private Optional<Integer> nodes = Optional.empty();

    @Option(
            names = "--demo-locality",
            paramLabel = "PLACE:PLACE...",
            split = ":",
            description = "Localities of the nodes: region=us-east1,az=b:region=us-west1,az=a.")
    private List<String> localities = new ArrayList<>();

    @Option(names = "--global", description = "Spread the nodes over three distant regions.")
    private boolean isGlobal;

    @Option(
            names = "--virtualized",
            negatable = true,
            description =
                    "Name the virtual cluster main instead of demoapp, or turn virtualization off.")
    private Optional<Boolean> isVirtualized = Optional.empty();

    @Option(
            names = "--virtualized-empty",
            description = "Start with only the system virtual cluster.")
    private boolean isEmpty;

    @Option(
            names = "--enforce-capabilities",
            description = "Give virtual clusters only the capabilities that are granted to them.")
    private boolean enforcesCapabilities;

    @Option(
            names = "--one-virtual-cluster",
            description = "Refuse a second virtual cluster beside system.")
    private boolean isLimitedToOne;

    @Option(
            names = "--release",
            paramLabel = "VERSION",
            description = "Release that the cluster runs, such as 24.3. Default: 25.2.")
    private Optional<String> release = Optional.empty();

    @Option(
            names = "--standby",
            description = "Add an empty virtualized cluster to replicate into. The two clusters"
                    + " are named primary and standby.")
    private boolean hasStandby;

    @Option(
            names = "--standby-release",
            paramLabel = "VERSION",
            description = "Release that the standby runs. Default: that of the primary.")
    private Optional<String> standbyRelease = Optional.empty();

    @Option(
            names = "--standby-sql-port",
            paramLabel = "N",
            description = "As --sql-port, for the standby. Default: 100 above --sql-port.")
    private Optional<Integer> standbySqlPort = Optional.empty();

    @Option(
            names = "--standby-http-port",
            paramLabel = "N",
            description = "As --http-port, for the standby. Default: 100 above --http-port.")
    private Optional<Integer> standbyHttpPort = Optional.empty();

    @Option(
            names = "--insecure",
            description = "Use no TLS and no passwords; clients connect as root.")
    private boolean isInsecure;

    @Option(
            names = "--listen-host",
            paramLabel = "HOST",
            defaultValue = "127.0.0.1",
            description = "Address to listen on. Default: ${DEFAULT-VALUE}.")
    private String host;

    @Option(
            names = "--sql-port",
            paramLabel = "N",
            defaultValue = "26257",
            description = "SQL port of the first node. Later nodes count up from it, and the load"
                    + " balancer uses the port below it. If a port is in use, the next free block"
                    + " is taken. Default: ${DEFAULT-VALUE}.")
    private int sqlPort;

    @Option(
            names = "--http-port",
            paramLabel = "N",
            defaultValue = "8080",
            description = "HTTP port of the first node (web console, metrics, health). Later nodes"
                    + " count up from it. Default: ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--console-port",
            paramLabel = "N",
            description = "Port of the web console, which stays open when nodes are down. If it is"
                    + " in use, the next free port is taken. Default: the port below --http-port.")
    private Optional<Integer> consolePort = Optional.empty();

    @Option(
            names = "--listening-url-file",
            paramLabel = "FILE",
            description = "Write the connection URL to this file once clients can connect.")
    private Optional<Path> urlFile = Optional.empty();

    @Option(
            names = "--certs-dir",
            paramLabel = "DIR",
            description =
                    "Folder for the server's certificate, which is created on first use. Default:"
                            + " ~/.biplane/certs.")
    private Optional<Path> certificates = Optional.empty();

    @Option(
            names = "--socket-dir",
            paramLabel = "DIR",
            description =
                    "Also listen on Unix sockets. Only their owner can use them, and root needs"
                            + " no password there.")
    private Optional<Path> sockets = Optional.empty();

    @Option(
            names = "--external-io-dir",
            paramLabel = "DIR",
            description =
                    "Keep nodelocal:// backups in this folder, so that another demo can restore them.")
    private Optional<Path> externalIo = Optional.empty();

    @Option(
            names = "--log-dir",
            paramLabel = "DIR",
            description = "Append the log of each node to a file in this folder.")
    private Optional<Path> logs = Optional.empty();

    @Option(
            names = {"-e", "--execute"},
            paramLabel = "LINE",
            description = "Execute a statement or a prompt command, then exit. Repeatable.")
    private List<String> statements = new ArrayList<>();

    @Option(
            names = "--with-load",
            description = "Run simulated clients in addition to the real ones.")
    private boolean hasLoad;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "Serve this scenario's cluster while its timeline runs. A second cluster"
                    + " gets the standby's ports.")
    private Optional<Path> scenario = Optional.empty();

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Record the session to this file, for 'biplane replay FILE'.")
    private Optional<Path> recording = Optional.empty();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of all random choices. Default: BIPLANE_SEED, or 1.")
    private Optional<Long> seed = Optional.empty();

    /**
     * What they ask for.
     *
     * @param typed the command line, for the recording
     */
    public DemoRequest request(CliEnvironment environment, String typed) {
        long chosen = seed.or(() -> environment.variable("BIPLANE_SEED").map(DemoFlags::seed))
                .orElse(1L);
        int count = nodes.orElse(isGlobal ? GLOBAL_NODES : NODES);
        if (count < 1 || localities.size() > count) {
            throw CommandFailure.usage(
                    "--nodes " + count + " with " + localities.size() + " localities");
        }
        // The load balancer's port lies before the first node's.
        checkPort("--sql-port", sqlPort, 2);
        checkPort("--http-port", httpPort, 1);
        consolePort.ifPresent(port -> checkPort("--console-port", port, 1));
        standbySqlPort.ifPresent(port -> checkPort("--standby-sql-port", port, 2));
        standbyHttpPort.ifPresent(port -> checkPort("--standby-http-port", port, 1));
        checkClusters();
        List<FirstPorts> ports = List.of(
                new FirstPorts(sqlPort, httpPort),
                new FirstPorts(
                        standbySqlPort.orElse(sqlPort + STANDBY_PORT_OFFSET),
                        standbyHttpPort.orElse(httpPort + STANDBY_PORT_OFFSET)));
        Optional<Standby> standby =
                hasStandby ? Optional.of(new Standby(standbyRelease)) : Optional.empty();
        return new DemoRequest(
                BuildId.running(),
                typed,
                new Cluster(
                        scenario,
                        count,
                        layout(),
                        localities,
                        isGlobal,
                        hasLoad,
                        chosen,
                        release,
                        standby,
                        new DemoRequest.Restrictions(enforcesCapabilities, isLimitedToOne)),
                new Access(
                        host,
                        ports,
                        consolePort.orElse(Math.max(1, httpPort - 1)),
                        password(environment),
                        files(environment)),
                statements,
                recording);
    }

    private void checkClusters() {
        if (scenario.isPresent() && (enforcesCapabilities || isLimitedToOne)) {
            throw CommandFailure.usage(
                    "--scenario defines the clusters; set enforce_capabilities and"
                            + " one_virtual_cluster in the file instead of passing them as flags");
        }
        if (scenario.isPresent()
                && (hasStandby || release.isPresent() || standbyRelease.isPresent())) {
            throw CommandFailure.usage("--scenario defines the clusters and their versions; leave"
                    + " out --standby, --release and --standby-release, or edit the file");
        }
        boolean describesStandby = standbyRelease.isPresent()
                || standbySqlPort.isPresent()
                || standbyHttpPort.isPresent();
        if (describesStandby && !hasStandby && scenario.isEmpty()) {
            throw CommandFailure.usage("--standby-release, --standby-sql-port and"
                    + " --standby-http-port need a standby; add --standby");
        }
    }

    private static void checkPort(String flag, int port, int least) {
        if (port < least) {
            throw CommandFailure.usage(flag + " has to be " + least + " or more, is " + port
                    + "; leave it out, and the next free ports are taken");
        }
    }

    private Files files(CliEnvironment environment) {
        Optional<Path> kept = certificates.or(
                () -> environment.variable("HOME").map(home -> Path.of(home, ".biplane", "certs")));
        return new Files(urlFile, kept, sockets, externalIo, logs);
    }

    private static long seed(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException wrong) {
            throw CommandFailure.usage("BIPLANE_SEED is no whole number: " + text);
        }
    }

    private Layout layout() {
        if (isEmpty) {
            return Layout.EMPTY;
        }
        return isVirtualized.map(is -> is ? Layout.MAIN : Layout.NONE).orElse(Layout.DEMOAPP);
    }

    private Optional<String> password(CliEnvironment environment) {
        return isInsecure
                ? Optional.empty()
                : environment.variable("BIPLANE_DEMO_PASSWORD").or(() -> Optional.of("demo"));
    }
}
