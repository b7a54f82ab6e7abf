package io.biplane.junit.sim;

import io.biplane.base.random.SimRandom;
import io.biplane.jdbc.socket.JdbcAddress;
import io.biplane.junit.threads.Confined;
import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.history.HistoryEvent;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;

import javax.sql.DataSource;

/** The types a test may have as parameters. */
public final class Injected {
    private static final List<Object> ALL = List.of(
            new RunClock(),
            new RunCluster(),
            new MainVirtualCluster(),
            new MainSql(),
            new RunChaos(),
            new RunLoad(Optional.empty()),
            (History) Injected::history,
            RunDatabase.MAIN,
            new RunApps(),
            new RunTopics());

    /** Name of the random stream that is a test's own. */
    public static final String RANDOM_STREAM = "test";

    private static final List<Class<?>> TYPES = List.of(
            SimClock.class,
            Cluster.class,
            VirtualCluster.class,
            Sql.class,
            Chaos.class,
            Load.class,
            History.class,
            Database.class,
            Apps.class,
            Topics.class);

    /** The types that make a test one of an application, with threads that take turns. */
    private static final List<Class<?>> OF_APPLICATIONS =
            List.of(Database.class, Apps.class, DataSource.class, ExecutorService.class);

    private Injected() {}

    private static List<HistoryEvent> history() {
        RunningTest test = RunningTest.here();
        test.trace().looksAtClients();
        test.judgesClients();
        return List.copyOf(test.run().loads().history().events());
    }

    /** Whether a parameter may have that type. */
    public static boolean isKnown(Class<?> type) {
        return type == Simulation.class
                || type == SimRandom.class
                || TYPES.contains(type)
                || isOfApplication(type);
    }

    /** Whether a test with such a parameter runs an application's code in virtual time. */
    public static boolean isOfApplication(Class<?> type) {
        return OF_APPLICATIONS.contains(type);
    }

    /** Whether such a parameter shows what the scenario's clients do. */
    public static boolean isOfLoad(Class<?> type) {
        return type == Load.class || type == History.class;
    }

    /** Whether a test with such a parameter has actors of its own, and no cluster. */
    public static boolean isWithoutClusters(Class<?> type) {
        return type == Simulation.class;
    }

    /** Whether such a parameter is of no use without a cluster. */
    public static boolean isOfClusters(Class<?> type) {
        return type != SimClock.class && TYPES.contains(type) || isOfApplication(type);
    }

    /**
     * What a parameter of a known type is given. Where no simulation runs, it is one of the
     * instance that JUnit made, which is not used: a {@link Simulation} is null then.
     */
    public static Object of(Class<?> type) {
        if (TYPES.contains(type)) {
            return Confined.of(type, ALL.get(TYPES.indexOf(type)));
        }
        Application application = Application.current();
        if (type == DataSource.class) {
            return application == null
                    ? new JdbcAddress("", "system", 0, RunningTest.DEFAULT_DATABASE).dataSource()
                    : RunDatabase.MAIN.dataSource();
        }
        if (type == ExecutorService.class) {
            return application == null ? Application.newExecutor() : application.threads();
        }
        Simulation simulation = RunningTest.simulationOrNull();
        if (type == Simulation.class) {
            return simulation;
        }
        return simulation == null
                ? new SimRandom(0, RANDOM_STREAM)
                : simulation.random(RANDOM_STREAM);
    }

    /** {@code SimClock, Cluster, …}: for messages. */
    public static String types() {
        return TYPES.stream().map(Class::getSimpleName).collect(Collectors.joining(", "))
                + ", DataSource, ExecutorService, SimRandom and Simulation";
    }
}
