package io.biplane.gateway.http;

import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.metrics.MetricRegistry;
import io.biplane.testbed.metrics.NodeMetrics;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * The HTTP ports of a session's nodes. The methods named after the simulation are called on its
 * thread and return at once.
 *
 * <pre>
 *   new → watch → (look, console)* → close
 * </pre>
 */
public final class WebConsole implements AutoCloseable {
    /** Of {@code n1}; the others follow. Source: the modelled system's default HTTP port. */
    public static final int FIRST_PORT_DEFAULT = 8080;

    /**
     * A client that has begun a request and not ended it by then would hold a thread. The
     * platform's server reads it once, when the first of its kind is made.
     */
    private static final String REQUEST_LIMIT = "sun.net.httpserver.maxReqTime";

    private static final String REQUEST_LIMIT_SECONDS = "5";

    private final InetAddress host;
    private final int firstPort;
    private final ToIntFunction<String> sqlPort;
    private final Source source;
    private final Map<String, WebPort> ports = new TreeMap<>();
    private Optional<StatusWatch> watched = Optional.empty();
    private Optional<MetricRegistry> registry = Optional.empty();
    /** Empty while the cluster is set up: of that pages see no events. */
    private Optional<Session> session = Optional.empty();

    /** Opens and closes ports, in order. */
    private final ExecutorService doorman = Executors.newSingleThreadExecutor(WebConsole::daemon);

    private final ExecutorService requests = Executors.newCachedThreadPool(WebConsole::daemon);

    /** @param zeroNanos from which times are counted */
    private record Session(long zeroNanos) {}

    /** What all ports answer from. */
    static final class Source {
        private final Logins logins;
        private final String cookie;
        private final EventFeed feed = new EventFeed();
        private final ToLongFunction<String> typist;
        private volatile ClusterStatus status = ClusterStatus.NONE;
        private volatile Map<String, NodeMetrics> metrics = new TreeMap<>();

        private Source(Logins logins, String cookie, ToLongFunction<String> typist) {
            this.logins = logins;
            this.cookie = cookie;
            this.typist = typist;
        }

        Logins logins() {
            return logins;
        }

        /** Name of the login cookie. */
        String cookie() {
            return cookie;
        }

        EventFeed feed() {
            return feed;
        }

        ClusterStatus status() {
            return status;
        }

        /** Empty while the node does not run, or has no id. */
        Optional<NodeMetrics> metrics(String node) {
            return Optional.ofNullable(metrics.get(node));
        }

        /** Types a line at the session's console; gives its number. */
        long type(String line) {
            return typist.applyAsLong(line);
        }
    }

    /**
     * Nothing is answered yet.
     *
     * @param firstPort of {@code n1}
     * @param sqlPort where a node speaks PostgreSQL
     * @param isSecure whether anybody has to log in
     * @param cookie name of the login cookie
     * @param typist takes lines for the session's console and gives their numbers; any thread
     */
    public WebConsole(
            InetAddress host,
            int firstPort,
            ToIntFunction<String> sqlPort,
            boolean isSecure,
            String cookie,
            ToLongFunction<String> typist) {
        System.setProperty(REQUEST_LIMIT, System.getProperty(REQUEST_LIMIT, REQUEST_LIMIT_SECONDS));
        this.host = host;
        this.firstPort = firstPort;
        this.sqlPort = sqlPort;
        this.source = new Source(new Logins(isSecure), cookie, typist);
    }

    private static Thread daemon(Runnable body) {
        Thread thread = new Thread(body, "biplane-http");
        thread.setDaemon(true);
        return thread;
    }

    // ------------------------------------------------------------------ the simulation's thread

    /**
     * Begins to follow a cluster that is not booted yet.
     *
     * @param defaultTarget virtual cluster of those who do not name one, to begin with
     */
    public void watch(SimCluster cluster, String defaultTarget) {
        StatusWatch watch = new StatusWatch(cluster, defaultTarget);
        cluster.simulation().trace().onStateChange(event -> {
            if (cluster.has(event.host())) {
                watch.onEvent(event);
                session.ifPresent(begun -> tell(event, begun.zeroNanos()));
            }
        });
        cluster.simulation().trace().onMeasurement((host, measurement) -> {
            if (cluster.has(host)) {
                watch.onMeasurement(host, measurement);
            }
        });
        watched = Optional.of(watch);
        registry = Optional.of(MetricRegistry.watch(cluster));
    }

    /** Has pages see how the cluster is now; the first time the session begins. */
    public void look(long zeroNanos, boolean isPaused) {
        session = Optional.of(new Session(zeroNanos));
        registry.ifPresent(all -> source.metrics = all.read());
        watched.ifPresent(watch -> source.status = watch.status(zeroNanos, isPaused));
    }

    private void tell(TraceEvent event, long zeroNanos) {
        if (event instanceof TraceEvent.StateChanged changed) {
            source.feed.add(
                    view -> view.shows(event),
                    () -> Json.of(
                            event.atNanos() - zeroNanos,
                            event.host(),
                            changed.change().kind(),
                            changed.change().fields()));
        } else if (event instanceof TraceEvent.Fault fault) {
            source.feed.add(
                    view -> view.shows(event),
                    () -> Json.of(
                            event.atNanos() - zeroNanos, event.host(), fault.kind(), List.of()));
        }
    }

    /** Has pages see what the session's console says. */
    public void console(ConsoleOutput output) {
        if (!output.text().isEmpty()) {
            source.feed.add(view -> view.visitor().isOperator(), () -> Json.of(output));
        }
    }

    /** A node's process has come up, or is gone. */
    public void onProcess(String node, boolean isUp) {
        doorman.execute(() -> {
            if (isUp) {
                open(node);
            } else {
                Optional.ofNullable(ports.remove(node)).ifPresent(WebPort::close);
            }
        });
    }

    // ------------------------------------------------------------------ real threads

    /** Port of a node; machines are called {@code n1} or {@code standby.n1} and up. */
    public int port(String node) {
        return firstPort + Integer.parseInt(node.substring(node.lastIndexOf('n') + 1)) - 1;
    }

    private void open(String node) {
        if (ports.containsKey(node)) {
            return;
        }
        InetSocketAddress address = new InetSocketAddress(host, port(node));
        try {
            ports.put(
                    node,
                    WebPort.open(
                            address,
                            new Routes(node, source, address),
                            requests,
                            new WrongPort(node, sqlPort.applyAsInt(node))));
        } catch (IOException taken) {
            source.feed.add(
                    view -> true,
                    () -> Json.of(
                            "trouble",
                            "no HTTP at port " + port(node) + ": " + taken.getMessage()));
        }
    }

    /** Waits until ports that were to open have done so. */
    public void awaitPorts() {
        CompletableFuture.runAsync(() -> {}, doorman).join();
    }

    @Override
    public void close() {
        CompletableFuture.runAsync(() -> ports.values().forEach(WebPort::close), doorman)
                .join();
        doorman.shutdown();
        requests.shutdownNow();
    }
}
