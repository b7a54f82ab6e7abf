package io.biplane.gateway.live;

import io.biplane.testbed.border.Border;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

/**
 * How clients get to one of a session's clusters.
 *
 * @param encryption TLS for those who ask for it; asked once the cluster is up, may wait
 * @param sockets folder of a unix socket for each port; none without one
 * @param web for browsers and monitoring
 */
public record Endpoints(
        Ports ports,
        Supplier<Optional<SSLContext>> encryption,
        Optional<Path> sockets,
        Optional<Web> web) {
    /**
     * HTTP ports.
     *
     * @param firstPort of {@code n1}
     * @param isSecure whether anybody has to log in
     * @param consolePort belongs to no node; only the first cluster has one
     */
    public record Web(int firstPort, boolean isSecure, OptionalInt consolePort) {
        /** The nodes' ports alone. */
        public Web(int firstPort, boolean isSecure) {
            this(firstPort, isSecure, OptionalInt.empty());
        }
    }

    /** PostgreSQL ports alone, without encryption. */
    public static Endpoints plain(Ports ports) {
        return new Endpoints(ports, Optional::empty, Optional.empty(), Optional.empty());
    }

    /** Where a node answers, or the load balancer; see {@link Border#balancerOf}. */
    List<SocketAddress> addresses(String node) {
        int port = Border.isBalancer(node) ? ports.balanced() : ports.of(node);
        List<SocketAddress> addresses = new ArrayList<>();
        addresses.add(new InetSocketAddress(ports.host(), port));
        sockets.map(folder -> UnixDomainSocketAddress.of(socketFile(folder, port)))
                .ifPresent(addresses::add);
        return addresses;
    }

    /** Where PostgreSQL's clients look for a unix socket. Source: its manual, §20.3.1. */
    private static Path socketFile(Path folder, int port) {
        return folder.resolve(".s.PGSQL." + port);
    }
}
