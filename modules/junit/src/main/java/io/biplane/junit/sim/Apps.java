package io.biplane.junit.sim;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The instances of the application under test. Each has its own machine, links and clock, and
 * {@link Chaos} can kill, pause or cut off one while the others run. They share one JVM, and so
 * their static fields.
 */
@NullMarked
public interface Apps {
    /**
     * Starts an instance, and waits until its factory has returned or it has died. After the test,
     * the object of an instance that runs is closed if it is {@link AutoCloseable}.
     *
     * @param name letters, digits and {@code -}
     * @throws AssertionError if the factory throws
     */
    <T> App<T> start(String name, Factory<T> factory);

    /** The same in a region of the cluster. The load balancer prefers that region's nodes. */
    <T> App<T> start(String name, String region, Factory<T> factory);

    /** The instance that was started with this name. */
    App<?> get(String name);

    /** In the order in which they were started, whether they run or not. */
    List<App<?>> all();

    /** Creates an instance's application, at its first start and at each restart. */
    @FunctionalInterface
    interface Factory<T> {
        /**
         * Runs on a thread of the instance. The threads, pools and connections that it creates
         * belong to the instance.
         *
         * @param db connects from the instance's machine
         */
        T create(Database db) throws Exception;
    }
}
