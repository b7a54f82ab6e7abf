package io.biplane.gateway.demo;

import io.biplane.base.id.ClusterVersion;
import io.biplane.gateway.console.DemoLoad;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.runner.live.DemoRequest.Cluster;
import io.biplane.runner.live.DemoRequest.Layout;
import io.biplane.runner.live.LiveEngine.CannotServe;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.lesson.Lesson;
import io.biplane.scenario.lesson.LessonFile;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.Scenario;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The scenario whose world a demo is: its flags in the scenario language, or the user's own file.
 *
 * @param text in full, for the seed
 * @param clusters one, or a primary and its standby
 */
record DemoScenario(String text, List<ClusterSpec> clusters, Optional<Lesson> lesson) {
    private static final Pattern LOCALITY =
            Pattern.compile("(?:region|cloud)=([a-z0-9-]+)(?:,(?:az|zone)=([a-z0-9-]+))?");

    /** Of a node without a locality, as in a scenario. */
    private static final String DEFAULT_REGION = "us-east";

    /** Machines for {@code \demo add}. Our choice: enough to see replicas move twice. */
    private static final int SPARE_NODES = 2;

    /** Source: the modelled system's default zone. */
    private static final int REPLICAS = 3;

    /** Our choice: a lesson. Its history is kept, so it cannot go on for days. */
    private static final String LOAD_LASTS = "90m";

    static DemoScenario of(Cluster cluster, boolean isSecure) {
        try {
            ScenarioFile file = cluster.scenario().isPresent()
                    ? ScenarioFile.load(
                            cluster.scenario().get(), Overrides.NONE.withSeed(cluster.seed()))
                    : ScenarioFile.parse(
                            "demo",
                            generated(cluster, isSecure),
                            Overrides.NONE.withSeed(cluster.seed()));
            return of(file, cluster.seed());
        } catch (InvalidScenario invalid) {
            throw new CannotServe(invalid.getMessage());
        } catch (IOException unreadable) {
            Path path = cluster.scenario().orElseThrow();
            throw new CannotServe("cannot read " + path
                    + (unreadable instanceof NoSuchFileException
                            ? ": there is no such file"
                            : ": " + unreadable.getMessage()));
        }
    }

    static DemoScenario of(ScenarioFile file, long seed) throws InvalidScenario {
        Scenario scenario = file.scenarios(seed).get(0);
        if (scenario.clusters().size() > 2) {
            throw new CannotServe("the scenario has " + scenario.clusters().size()
                    + " clusters; a demo serves one or two");
        }
        return new DemoScenario(file.expanded(seed), scenario.clusters(), Optional.empty());
    }

    static DemoScenario of(LessonFile file) {
        return new DemoScenario(
                file.expanded(), file.scenario().clusters(), Optional.of(file.lesson()));
    }

    /** The default virtual cluster of the first cluster. */
    String home() {
        return SessionPlan.homeOf(clusters.get(0));
    }

    /**
     * What precedes the names of a cluster's nodes and virtual clusters: nothing if it is alone.
     */
    String prefixOf(ClusterSpec cluster) {
        return clusters.size() == 1 ? "" : cluster.name() + ".";
    }

    private static String generated(Cluster cluster, boolean isSecure) {
        StringBuilder text = new StringBuilder("scenario: a cluster to connect to\nclusters:\n");
        Optional<ClusterVersion> release =
                cluster.release().map(typed -> release("--release", typed));
        text.append(cluster.standby().isPresent() ? "  primary:\n" : "  demo:\n")
                .append(keys(cluster, cluster.layout(), release, isSecure));
        cluster.standby()
                .ifPresent(standby -> text.append("  standby:\n")
                        .append(keys(
                                cluster,
                                Layout.EMPTY,
                                standby.release()
                                        .map(typed -> release("--standby-release", typed))
                                        .or(() -> release),
                                isSecure)));
        if (cluster.isGlobal()) {
            text.append(GlobalRegions.NETWORK);
        }
        if (cluster.hasLoad()) {
            text.append("load:\n  kv: { ")
                    .append(cluster.standby().isPresent() ? "cluster: primary, " : "")
                    .append("virtual_cluster: ")
                    .append(virtualCluster(cluster.layout()))
                    .append(", workload: kv, " + loadSize(cluster) + " }\n");
            text.append("horizon: " + LOAD_LASTS + "\n");
        }
        return text.toString();
    }

    private static String loadSize(Cluster cluster) {
        List<String> places = localities(cluster);
        DemoLoad load = DemoLoad.of(IntStream.range(0, cluster.nodes())
                .mapToObj(i -> i < places.size() ? parsed(places.get(i)).group(1) : DEFAULT_REGION)
                .toList());
        String size = "clients: " + load.clients() + ", rate: " + load.ratePerSecond() + "/s";
        return load.regions().isEmpty()
                ? size
                : load.regions().stream()
                        .map(region -> String.format(
                                Locale.ROOT,
                                "%s: %.3f%%",
                                region,
                                100.0 / load.regions().size()))
                        .collect(Collectors.joining(", ", size + ", regions: { ", " }"));
    }

    /** Of the first machines; with {@code --global}, of all. */
    private static List<String> localities(Cluster cluster) {
        List<String> typed = cluster.localities();
        return IntStream.range(0, cluster.isGlobal() ? cluster.nodes() + SPARE_NODES : typed.size())
                .mapToObj(i -> i < typed.size() ? typed.get(i) : GlobalRegions.locality(i))
                .toList();
    }

    /** The keys of one cluster. */
    private static String keys(
            Cluster cluster, Layout layout, Optional<ClusterVersion> release, boolean isSecure) {
        StringBuilder text = new StringBuilder("""
                    nodes: %d
                    spare_nodes: %d
                    storage: heap
                    replication: %d
                    secure: %s
                    virtualized: %s
                """.formatted(
                        cluster.nodes(),
                        SPARE_NODES,
                        cluster.nodes() < REPLICAS ? 1 : REPLICAS,
                        isSecure,
                        layout != Layout.NONE));
        release.ifPresent(version -> text.append("    version: \"" + version + "\"\n"));
        if (cluster.restrictions().enforcesCapabilities()) {
            text.append("    enforce_capabilities: true\n");
        }
        if (cluster.restrictions().isLimitedToOne()) {
            text.append("    one_virtual_cluster: true\n");
        }
        if (cluster.isGlobal()) {
            text.append("    regions: " + GlobalRegions.names() + "\n");
        }
        List<String> localities = localities(cluster);
        if (!localities.isEmpty()) {
            text.append("    localities:\n");
            for (int i = 0; i < localities.size(); i++) {
                text.append("      n").append(i + 1).append(": ");
                text.append(locality(localities.get(i))).append('\n');
            }
        }
        text.append(
                layout == Layout.EMPTY
                        ? "    virtual_clusters: {}\n"
                        : "    virtual_clusters: { " + virtualCluster(layout)
                                + ": { ranges: 1 } }\n");
        return text.toString();
    }

    private static String virtualCluster(Layout layout) {
        return switch (layout) {
            case MAIN -> "main";
            case EMPTY -> "system";
            case DEMOAPP, NONE -> "demoapp";
        };
    }

    private static ClusterVersion release(String flag, String typed) {
        return Names.RELEASES.stream()
                .filter(typed::equals)
                .map(ClusterVersion::parse)
                .findFirst()
                .orElseThrow(() -> new CannotServe(
                        flag + " " + typed + " is not a simulated release; choose one of "
                                + String.join(", ", Names.RELEASES)));
    }

    private static Matcher parsed(String written) {
        Matcher matcher = LOCALITY.matcher(written);
        if (!matcher.matches()) {
            throw new CannotServe("'" + written
                    + "' is no locality; write region=us-east1,az=b and a colon between nodes");
        }
        return matcher;
    }

    private static String locality(String written) {
        Matcher matcher = parsed(written);
        String region = matcher.group(1);
        String zone = matcher.group(2);
        return "{ region: " + region + (zone == null ? "" : ", zone: " + region + "-" + zone)
                + " }";
    }
}
