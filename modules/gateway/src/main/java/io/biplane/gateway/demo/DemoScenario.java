package io.biplane.gateway.demo;

import io.biplane.runner.live.DemoRequest.Cluster;
import io.biplane.runner.live.DemoRequest.Layout;
import io.biplane.runner.live.LiveEngine.CannotServe;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.Scenario;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The scenario whose world a demo is: its flags in the scenario language, or the user's own file.
 *
 * @param text in full, for the seed
 * @param home virtual cluster that clients without a wish come to
 * @param nodes machines there are, spare ones too
 */
record DemoScenario(String text, String home, int nodes, boolean isSecure) {
    private static final Pattern LOCALITY =
            Pattern.compile("(?:region|cloud)=([a-z0-9-]+)(?:,(?:az|zone)=([a-z0-9-]+))?");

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
            Scenario scenario = file.scenarios(cluster.seed()).get(0);
            if (scenario.clusters().size() > 1) {
                throw new CannotServe("the scenario has several clusters; a demo serves one");
            }
            ClusterSpec spec = scenario.clusters().get(0);
            String home = !spec.virtualized() || spec.virtualClusters().isEmpty()
                    ? "system"
                    : spec.virtualClusters().get(0).name();
            return new DemoScenario(
                    file.expanded(cluster.seed()), home, spec.nodes().size(), spec.secure());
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

    private static String generated(Cluster cluster, boolean isSecure) {
        StringBuilder text = new StringBuilder("""
                scenario: a cluster to connect to
                clusters:
                  demo:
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
                        cluster.layout() != Layout.NONE));
        if (cluster.isGlobal()) {
            text.append("    regions: [us-east1, us-west1, europe-west1]\n");
        }
        if (!cluster.localities().isEmpty()) {
            text.append("    localities:\n");
            for (int i = 0; i < cluster.localities().size(); i++) {
                text.append("      n").append(i + 1).append(": ");
                text.append(locality(cluster.localities().get(i))).append('\n');
            }
        }
        String name = cluster.layout() == Layout.MAIN ? "main" : "demoapp";
        if (cluster.layout() == Layout.EMPTY) {
            text.append("    virtual_clusters: {}\n");
        } else {
            text.append("    virtual_clusters: { ").append(name).append(": { ranges: 1 } }\n");
        }
        if (cluster.hasLoad()) {
            text.append("load:\n  kv: { virtual_cluster: ")
                    .append(cluster.layout() == Layout.EMPTY ? "system" : name)
                    .append(", workload: kv, clients: 8, rate: 100/s }\n");
            text.append("horizon: " + LOAD_LASTS + "\n");
        }
        return text.toString();
    }

    private static String locality(String written) {
        Matcher matcher = LOCALITY.matcher(written);
        if (!matcher.matches()) {
            throw new CannotServe("'" + written
                    + "' is no locality; write region=us-east1,az=b and a colon between nodes");
        }
        String region = matcher.group(1);
        String zone = matcher.group(2);
        return "{ region: " + region + (zone == null ? "" : ", zone: " + region + "-" + zone)
                + " }";
    }
}
