package io.biplane.gateway.http;

import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.testbed.cluster.SimCluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * The HTTP ports of a session: the console's own, and one for each node. The methods named after
 * the simulation are called on its thread and return at once.
 *
 * <pre>
 *   new → (watch → (look, console)*)* → close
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

    /** Stands for the console's own port among the names of nodes. */
    private static final String NO_NODE = "";

    private final List<Address> addresses;
    private final Backend backend;
    private final AwaitedLines awaited;
    private final Consumer<String> trouble;
    private final Map<String, WebPort> ports = new TreeMap<>();

    /** Opens and closes ports, in order. */
    private final ExecutorService doorman = Executors.newSingleThreadExecutor(WebConsole::daemon);

    private final ExecutorService requests = Executors.newCachedThreadPool(WebConsole::daemon);

    /**
     * Where one cluster answers.
     *
     * @param firstPort of {@code n1}
     * @param sqlPort where a node speaks PostgreSQL
     * @param isSecure whether anybody has to log in
     */
    public record Address(
            InetAddress host, int firstPort, ToIntFunction<String> sqlPort, boolean isSecure) {
        /** Machines are called {@code n1} or {@code standby.n1} and up. */
        int port(String node) {
            return firstPort + Integer.parseInt(node.substring(node.lastIndexOf('n') + 1)) - 1;
        }
    }

    /** Handles a POST of an operator's page, on a thread of the request's own. */
    @FunctionalInterface
    public interface Action {
        /**
         * @param body the request's text, of at most 64 KiB
         * @return the answer, which is written as JSON
         * @throws IllegalArgumentException with a message for the user; the answer is 400
         */
        Object perform(String body) throws InterruptedException;
    }

    /**
     * Nothing is answered yet.
     *
     * @param addresses of each cluster
     * @param typist takes lines for the session's console and gives their numbers; any thread
     * @param isWorking whether a rewind or a {@code \time run} is under way; any thread
     * @param trouble is told of a port that cannot be opened
     */
    public WebConsole(
            List<Address> addresses,
            ToLongFunction<String> typist,
            BooleanSupplier isWorking,
            Consumer<String> trouble) {
        System.setProperty(REQUEST_LIMIT, System.getProperty(REQUEST_LIMIT, REQUEST_LIMIT_SECONDS));
        this.addresses = List.copyOf(addresses);
        this.trouble = trouble;
        List<Site> sites = new ArrayList<>();
        for (Address address : addresses) {
            // A browser sends a cookie to all ports of a host.
            sites.add(new Site(
                    new Logins(address.isSecure()),
                    sites.isEmpty() ? "session" : "standby_session"));
        }
        this.backend = new Backend(sites);
        route("console", line -> Map.of("line", typist.applyAsLong(line.strip())));
        this.awaited = new AwaitedLines(typist, isWorking, AwaitedLines.PATIENCE);
        route("prompt", awaited::ask);
    }

    private static Thread daemon(Runnable body) {
        Thread thread = new Thread(body, "biplane-http");
        thread.setDaemon(true);
        return thread;
    }

    /** Serves {@code POST /api/v1/NAME} to operators. Any thread. */
    public void route(String name, Action action) {
        backend.actions().put("/api/v1/" + name, action);
    }

    /**
     * Adds a value to the state that an operator's page polls, as {@code extras.NAME}. Any thread.
     *
     * @param value is called on the thread of a request; null is written as null
     */
    public void share(String name, Supplier<Object> value) {
        backend.extras().put(name, value);
    }

    // ------------------------------------------------------------------ the simulation's thread

    /**
     * Begins to follow a session whose clusters are not booted yet.
     *
     * @param homes the default virtual cluster of each cluster, to begin with
     * @return the action that shows it in place of the one before: logins and ports stay, and pages
     *     drop their events
     */
    public Runnable watch(SessionWatch watch, Map<SimCluster, String> homes) {
        return backend.watch(watch, homes);
    }

    /** Logs an operator in, and returns the value of a Cookie header. Any thread. */
    public Optional<String> logInOperator(String user, String password) {
        Site site = backend.sites().get(0);
        return site.logins()
                .logIn(user, password, site.status())
                .filter(secret -> site.logins()
                        .visitor(secret, site.status())
                        .filter(Visitor::isOperator)
                        .isPresent())
                .map(secret -> site.cookie() + "=" + secret);
    }

    /** Has pages see how the clusters are now, and answers their queries. */
    public void look(Pace pace) {
        backend.look(pace);
    }

    /** Has pages see what the session's console says. */
    public void console(ConsoleOutput output) {
        backend.events().add(output);
        awaited.add(output);
    }

    /** A node's process has come up, or is gone. */
    public void onProcess(int cluster, String node, boolean isUp) {
        doorman.execute(() -> {
            if (isUp) {
                open(cluster, node, addresses.get(cluster).port(node));
            } else {
                Optional.ofNullable(ports.remove(node)).ifPresent(WebPort::close);
            }
        });
    }

    // ------------------------------------------------------------------ real threads

    /** Opens the port that belongs to no node. Its users are those of the first cluster. */
    public void openConsole(int port) {
        doorman.execute(() -> open(0, NO_NODE, port));
    }

    private void open(int cluster, String node, int port) {
        if (ports.containsKey(node)) {
            return;
        }
        Address own = addresses.get(cluster);
        InetSocketAddress address = new InetSocketAddress(own.host(), port);
        Optional<String> owner = Optional.of(node).filter(name -> !name.equals(NO_NODE));
        try {
            ports.put(
                    node,
                    WebPort.open(
                            address,
                            new Routes(owner, backend, backend.sites().get(cluster), address),
                            requests,
                            new WrongPort(
                                    owner.orElse("the console"),
                                    own.sqlPort().applyAsInt(owner.orElse("n1")))));
        } catch (IOException taken) {
            trouble.accept("no HTTP at port " + port + ": " + taken.getMessage());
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
