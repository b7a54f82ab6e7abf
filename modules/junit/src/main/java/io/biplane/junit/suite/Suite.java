package io.biplane.junit.suite;

import io.biplane.gateway.served.ServedCluster;
import io.biplane.jdbc.socket.DataSourceUrl;
import io.biplane.junit.logs.QuietLogs;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The cluster of this JVM's ordinary tests. It lasts as long as the JVM. Any thread. */
public final class Suite {
    private static volatile @Nullable Suite current;

    final SuiteSettings settings;

    /** The ports that lead to the cluster. */
    private final Set<Integer> ports = ConcurrentHashMap.newKeySet();

    /** The names of the containers' virtual clusters. */
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    private final Map<String, DatabaseServer> shared = new ConcurrentHashMap<>();
    private @Nullable ServedCluster cluster;
    private int homePort;

    /** The test class that runs or is being repeated, if every commit is struck. */
    volatile @Nullable ClassRun classRun;

    /** Whether the build's tests are running. */
    volatile boolean isRunning;

    private Suite(SuiteSettings settings) {
        this.settings = settings;
    }

    /** Empty without the property {@code biplane}. */
    public static Optional<Suite> current() {
        return Optional.ofNullable(current);
    }

    static synchronized Suite open(Supplier<SuiteSettings> settings) {
        Suite suite = current().orElseGet(() -> new Suite(settings.get()));
        current = suite;
        return suite;
    }

    /** Begins its boot on the first call. */
    synchronized ServedCluster cluster() {
        if (cluster == null) {
            // SLF4J hands out substitutes to other threads while one initializes it.
            QuietLogs.during(() -> true);
            cluster = new ServedCluster(
                    settings.scenario(),
                    simulation -> QuietLogs.during(() -> QuietLogs.ofClusters(() -> {
                        simulation.run();
                        return true;
                    })));
        }
        return cluster;
    }

    private synchronized int homePort() {
        if (homePort == 0) {
            homePort = cluster().listen(cluster().home());
            ports.add(homePort);
        }
        return homePort;
    }

    /** Whether the user has asked to replace H2 and its kind. */
    public boolean replacesInMemory() {
        return settings.replacesInMemory();
    }

    /**
     * A data source's URL for the cluster. A {@code jdbc:tc:} URL gets a virtual cluster of its
     * own.
     *
     * @return empty if the URL is not PostgreSQL's or CockroachDB's, or already leads there
     */
    public Optional<String> redirect(String url) {
        String plain = BiplaneDriver.unwrapped(url);
        if (DataSourceUrl.at(plain, "").isEmpty()
                || ports.stream().anyMatch(port -> url.contains("//" + authority(port) + "/"))) {
            return Optional.empty();
        }
        if (!plain.contains(":tc:")) {
            return Optional.of(at(plain, homePort()));
        }
        DatabaseServer server = server(plain);
        synchronized (server) {
            if (server.start()) {
                ContainerUrls.initialize(at(plain, server.port()));
            }
            return Optional.of(at(plain, server.port()));
        }
    }

    /** A PostgreSQL URL with another port, and without TLS. */
    public static String at(String url, int port) {
        String moved = DataSourceUrl.at(url, authority(port)).orElseThrow();
        // Of two equal parameters the later one counts.
        return moved.matches(".*[?&]ssl.*") ? moved + "&sslmode=disable" : moved;
    }

    private static String authority(int port) {
        return ServedCluster.HOST + ":" + port;
    }

    /** Stands in for one container. */
    public DatabaseServer newServer() {
        return new DatabaseServer(this);
    }

    /** The same for a container that all tests share, with what identifies it. */
    public DatabaseServer server(String key) {
        return shared.computeIfAbsent(key, _ -> newServer());
    }

    /** The lowest free name, so that the repetitions of a test compare the same tables. */
    String claimName() {
        return IntStream.iterate(1, i -> i + 1)
                .mapToObj(i -> "container" + i)
                .filter(names::add)
                .findFirst()
                .orElseThrow();
    }

    int create(String name) {
        int port = cluster().create(name);
        ports.add(port);
        return port;
    }

    void drop(String name, int port) {
        if (isRunning) {
            cluster().drop(name, port);
            ports.remove(port);
            names.remove(name);
        }
    }

    /** A framework has started an application, whose rows repetitions must keep. */
    public void applicationStarted() {
        ClassRun run = classRun;
        if (run != null) {
            run.noteStart();
        }
    }
}
