package io.biplane.gateway.demo;

import io.biplane.gateway.live.Ports;
import io.biplane.runner.live.DemoRequest.Access;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Addresses that clients take as they are. */
final class Urls {
    private final Access access;

    Urls(Access access) {
        this.access = access;
    }

    /** For psql and every driver that takes a {@code postgresql://} URL. */
    String of(int port, String virtualCluster) {
        return "postgresql://" + user() + "@" + access.host() + ":" + port
                + "/defaultdb?options=-ccluster%3D" + virtualCluster
                + (access.password().isPresent() ? "" : "&sslmode=disable");
    }

    /** The URI of a cluster for replication, which is loopback whatever the demo listens on. */
    String source(Ports ports) {
        return "postgresql://" + user() + "@127.0.0.1:" + ports.balanced()
                + "?options=-ccluster%3Dsystem";
    }

    /**
     * Percent-encodes a text. To libpq, and in a URL's user information, a plus sign is no space.
     */
    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private String user() {
        return access.password().map(password -> "demo:" + encode(password)).orElse("root");
    }

    /** Over a unix socket, as {@code root}. */
    String local(Path folder, int port, String virtualCluster) {
        return "postgresql://root@/defaultdb?host="
                + URLEncoder.encode(folder.toAbsolutePath().toString(), StandardCharsets.UTF_8)
                + "&port=" + port + "&options=-ccluster%3D" + virtualCluster;
    }

    String http(int port) {
        return "http://" + access.host() + ":" + port;
    }

    /** For a browser; lets in who follows it. */
    String console(int port) {
        return http(port)
                + access.password()
                        .map(password -> "/demologin?username=demo&password="
                                + URLEncoder.encode(password, StandardCharsets.UTF_8))
                        .orElse("/");
    }

    /** The load balancer's. */
    String balanced(Ports ports, String virtualCluster) {
        return of(ports.balanced(), virtualCluster);
    }
}
