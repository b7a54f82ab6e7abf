package io.biplane.cli.flags;

import io.biplane.runner.live.DemoRequest;
import io.biplane.runner.live.DemoRequest.Access;
import io.biplane.runner.live.DemoRequest.Cluster;
import io.biplane.runner.live.DemoRequest.Layout;
import io.biplane.runner.live.DemoRequest.Standby;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Flags of {@code biplane demo}, called as those of {@code cockroach demo}. */
public final class DemoFlags {
    private static final int GLOBAL_NODES = 9;
    private static final int NODES = 3;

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

    @Option(
            names = "--global",
            description =
                    "Spread the nodes over us-east1, us-west1 and europe-west1, which are 65 to 150 ms apart.")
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

    @Mixin
    private AccessFlags access;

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
        Access where = access.access(environment, standbySqlPort, standbyHttpPort);
        checkClusters();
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
                where,
                statements,
                access.recording(),
                // Clients compare now() with their own clocks. Files and -e must repeat exactly.
                scenario.isEmpty() && statements.isEmpty()
                        ? Optional.of(environment.now().get())
                        : Optional.empty());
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
}
