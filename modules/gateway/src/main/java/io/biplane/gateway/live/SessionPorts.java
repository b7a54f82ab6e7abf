package io.biplane.gateway.live;

import io.biplane.gateway.http.WebConsole;
import io.biplane.gateway.socket.SocketServer;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.NullMarked;

import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Keeps the SQL and HTTP ports of each node open while its simulated process is up. */
@NullMarked
final class SessionPorts {
    private final List<Endpoints> endpoints;
    private final SocketServer sockets;
    private final Optional<WebConsole> web;
    private final Consumer<String> trouble;

    /** @param endpoints of each cluster, in the scenario's order */
    SessionPorts(
            List<Endpoints> endpoints,
            SocketServer sockets,
            Optional<WebConsole> web,
            Consumer<String> trouble) {
        this.endpoints = List.copyOf(endpoints);
        this.sockets = sockets;
        this.web = web;
        this.trouble = trouble;
    }

    /** Opens and closes ports to match the world, waits for that, and follows it from then on. */
    void follow(LiveWorld live) {
        SimClusters clusters = live.world().clusters();
        List<CompletableFuture<SocketAddress>> opened = new ArrayList<>();
        for (int i = 0; i < clusters.all().size(); i++) {
            SimCluster cluster = clusters.all().get(i);
            opened.addAll(listen(i, Border.balancerOf(cluster)));
            for (SimNode machine : cluster.machines()) {
                opened.addAll(set(i, machine.name(), live.isUp(machine.name())));
            }
        }
        opened.forEach(CompletableFuture::join);
        web.ifPresent(console -> {
            endpoints.get(0).web().orElseThrow().consolePort().ifPresent(console::openConsole);
            console.awaitPorts();
        });
        live.onProcess((node, isUp) -> set(clusters.all().indexOf(clusters.of(node)), node, isUp));
    }

    private List<CompletableFuture<SocketAddress>> set(int cluster, String node, boolean isUp) {
        web.ifPresent(console -> console.onProcess(cluster, node, isUp));
        if (isUp) {
            return listen(cluster, node);
        }
        endpoints.get(cluster).addresses(node).forEach(sockets::refuse);
        return List.of();
    }

    /** Done when clients may connect, or the failure was reported. */
    private List<CompletableFuture<SocketAddress>> listen(int cluster, String node) {
        return endpoints.get(cluster).addresses(node).stream()
                .map(address -> sockets.listen(address, node).exceptionally(taken -> {
                    trouble.accept("nobody can connect at " + address + ": " + taken.getMessage());
                    return address;
                }))
                .toList();
    }
}
