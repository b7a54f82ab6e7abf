package io.biplane.gateway.demo;

import io.biplane.checker.history.Visible;
import io.biplane.gateway.live.Endpoints;
import io.biplane.gateway.live.Ports;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.live.DemoRequest;
import io.biplane.scenario.lesson.Lesson;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.NodeSpec;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a demo says when clients may connect. */
final class Banner {
    private final DemoRequest request;
    private final DemoScenario scenario;
    private final List<Endpoints> endpoints;
    private final Optional<Path> certificate;
    private final Urls urls;

    /**
     * @param endpoints of each of the scenario's clusters
     * @param certificate file that clients check the server by; empty without encryption
     */
    Banner(
            DemoRequest request,
            DemoScenario scenario,
            List<Endpoints> endpoints,
            Optional<Path> certificate) {
        this.endpoints = endpoints;
        this.certificate = certificate;
        this.request = request;
        this.scenario = scenario;
        this.urls = new Urls(request.access());
    }

    /** Where a client that does not care for a node goes. */
    String url() {
        return urls.balanced(endpoints.get(0).ports(), scenario.home());
    }

    String text() {
        return scenario.lesson().map(this::lessonText).orElseGet(this::demoText);
    }

    private String lessonText(Lesson lesson) {
        StringBuilder text = new StringBuilder(
                "#\n# Biplane lesson: " + Visible.line(lesson.title())
                        + "\n# Open the console in a browser. Virtual time is paused between the steps.\n");
        addAddresses(text);
        return text.append(
                        "#\n# Without a browser, \\lesson shows the page, \\lesson next [GUESS] goes on,"
                                + " and \\lesson back goes back. \\q quits.\n#\n")
                .toString();
    }

    private String demoText() {
        ClusterSpec first = scenario.clusters().get(0);
        boolean isAlone = endpoints.size() == 1;
        int nodes = first.founders().size();
        StringBuilder text = new StringBuilder("#\n# Welcome to the Biplane demo: "
                + (isAlone
                        ? "a simulated cluster of " + nodes + (nodes == 1 ? " node" : " nodes")
                        : "two simulated clusters")
                + ". It is not a CockroachDB product.\n# Nothing is saved unless you record the"
                + " session (\\record FILE). Time runs at x1 (\\time pause, \\time x10).\n");
        addAddresses(text);
        if (request.cluster().standby().isPresent()) {
            addStream(text);
        }
        text.append("#\n# \\demo ls shows the nodes, \\fault kill " + scenario.prefixOf(first)
                + "n2 kills one, \\? lists all commands, \\q quits.\n");
        List<NodeSpec> gateways = firstOfEachRegion(first);
        if (gateways.size() > 1) {
            text.append("# A client is in the region of the node that it connects to. \\fault"
                    + " power_off region(" + gateways.getFirst().region() + ") loses a region.\n");
        }
        if (!isAlone) {
            text.append("# \\fault kill " + first.name()
                    + ".all_nodes kills a cluster. SQL typed here goes to " + first.name() + "."
                    + scenario.home() + "; \\vc use "
                    + scenario.clusters().get(1).name() + ".system switches.\n");
        }
        return text.append("#\n").toString();
    }

    private void addAddresses(StringBuilder text) {
        certificate.ifPresent(file -> text.append(
                "# Certificate: " + file + " (sslmode=verify-full&sslrootcert=FILE checks it)\n"));
        endpoints
                .get(0)
                .web()
                .ifPresent(web -> web.consolePort()
                        .ifPresent(
                                port -> text.append("#\n# Console: " + urls.console(port) + "\n")));
        for (int i = 0; i < endpoints.size(); i++) {
            addCluster(text, i);
        }
    }

    private void addCluster(StringBuilder text, int index) {
        ClusterSpec cluster = scenario.clusters().get(index);
        Endpoints own = endpoints.get(index);
        text.append("#\n");
        if (endpoints.size() > 1) {
            text.append("# Cluster " + cluster.name() + " (release " + cluster.version() + ")\n");
        }
        int wanted = request.access().ports().get(index).sql();
        if (own.ports().first() != wanted) {
            text.append("# Port " + wanted + " or one after it is in use: SQL ports begin at "
                    + own.ports().first() + ".\n");
        }
        own.web()
                .ifPresent(web -> text.append(
                        "# Metrics of n1: " + urls.http(web.firstPort()) + "/_status/vars\n"));
        String home = SessionPlan.homeOf(cluster);
        List<NodeSpec> gateways = firstOfEachRegion(cluster);
        boolean hasRegions = gateways.size() > 1;
        List<NodeSpec> shown =
                hasRegions ? gateways : cluster.founders().stream().limit(3).toList();
        if (!home.equals("system")) {
            text.append("# Virtual cluster \"" + home + "\":\n");
            addUrls(text, own, home, shown, hasRegions);
        }
        text.append("# System virtual cluster:\n");
        addUrls(
                text,
                own,
                "system",
                cluster.virtualized() ? shown.subList(0, 1) : shown,
                hasRegions);
    }

    private static List<NodeSpec> firstOfEachRegion(ClusterSpec cluster) {
        Map<String, NodeSpec> first = new LinkedHashMap<>();
        cluster.founders().forEach(node -> first.putIfAbsent(node.region(), node));
        return List.copyOf(first.values());
    }

    private void addUrls(
            StringBuilder text,
            Endpoints own,
            String virtualCluster,
            List<NodeSpec> nodes,
            boolean hasRegions) {
        Ports ports = own.ports();
        text.append("#   (lb)  " + psql(urls.balanced(ports, virtualCluster)));
        own.sockets()
                .ifPresent(folder -> text.append("#   (unix) "
                        + psql(urls.local(folder, ports.balanced(), virtualCluster))));
        for (NodeSpec node : nodes) {
            text.append("#   (" + node.name() + (hasRegions ? ", " + node.region() : "") + ")  "
                    + psql(urls.of(ports.of(node.name()), virtualCluster)));
        }
    }

    private static String psql(String url) {
        return "psql " + ShellWord.quoted(url) + "\n";
    }

    private void addStream(StringBuilder text) {
        String source = scenario.home();
        text.append(
                "#\n# \\stream start replicates to the standby. To do that in SQL, run this in both system virtual clusters:\n"
                        + "#   SET CLUSTER SETTING kv.rangefeed.enabled = true;\n"
                        + "# and then this in the standby's:\n#   CREATE VIRTUAL CLUSTER "
                        + (source.equals("system") ? "main" : source) + " FROM REPLICATION OF "
                        + source
                        + " ON '" + urls.source(endpoints.get(0).ports()) + "';\n");
    }
}
