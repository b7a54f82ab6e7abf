package io.biplane.gateway.demo;

import io.biplane.gateway.live.Endpoints;
import io.biplane.gateway.live.Ports;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.runner.live.DemoRequest;
import io.biplane.runner.live.DemoRequest.Layout;

import java.nio.file.Path;
import java.util.Optional;

/** What a demo says when clients may connect. */
final class Banner {
    private final DemoRequest request;
    private final SessionPlan plan;
    private final Endpoints endpoints;
    private final Optional<Path> certificate;
    private final Ports ports;
    private final Urls urls;

    /** @param certificate file that clients check the server by; empty without encryption */
    Banner(DemoRequest request, SessionPlan plan, Endpoints endpoints, Optional<Path> certificate) {
        this.endpoints = endpoints;
        this.certificate = certificate;
        this.request = request;
        this.plan = plan;
        this.ports = endpoints.ports();
        this.urls = new Urls(request.access());
    }

    /** Where a client that does not care for a node goes. */
    String url() {
        return urls.balanced(ports, plan.home());
    }

    String text() {
        int nodes = request.cluster().nodes();
        StringBuilder text = new StringBuilder("#\n"
                + "# Welcome to the Biplane demo: a simulated cluster of " + nodes
                + (nodes == 1 ? " node" : " nodes")
                + ". It is not a CockroachDB product.\n# Nothing is saved unless you record the"
                + " session (\\record FILE). Time runs at x1 (\\time pause, \\time x10).\n");
        if (ports.first() != request.access().sqlPort()) {
            text.append("# Port " + request.access().sqlPort()
                    + " or one after it is in use: SQL ports begin at " + ports.first() + ".\n");
        }
        text.append("#\n");
        endpoints
                .web()
                .ifPresent(
                        web -> text.append("# Console: " + urls.console(web.firstPort()) + "\n"));
        certificate.ifPresent(file -> text.append(
                "# Certificate: " + file + " (sslmode=verify-full&sslrootcert=FILE checks it)\n"));
        if (!plan.home().equals("system")) {
            text.append("# Virtual cluster \"" + plan.home() + "\":\n");
            add(text, plan.home());
        }
        text.append("# System virtual cluster:\n");
        add(text, "system");
        text.append("#\n# \\demo ls shows the nodes, \\fault kill n2 kills one, \\? lists all"
                + " commands, \\q quits.\n#\n");
        return text.toString();
    }

    private void add(StringBuilder text, String virtualCluster) {
        text.append("#   (lb)  psql \"" + urls.balanced(ports, virtualCluster) + "\"\n");
        endpoints
                .sockets()
                .ifPresent(folder -> text.append("#   (unix) psql \""
                        + urls.local(folder, ports.balanced(), virtualCluster) + "\"\n"));
        int shown = request.cluster().layout() == Layout.NONE || !virtualCluster.equals("system")
                ? Math.min(request.cluster().nodes(), 3)
                : 1;
        for (int i = 1; i <= shown; i++) {
            String node = "n" + i;
            text.append("#   (" + node + ")  psql \"" + urls.of(ports.of(node), virtualCluster)
                    + "\"\n");
        }
    }
}
