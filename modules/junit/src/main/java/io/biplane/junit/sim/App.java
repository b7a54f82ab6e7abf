package io.biplane.junit.sim;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An instance of the application, across its restarts.
 *
 * @param <T> what its factory returns
 */
@NullMarked
public interface App<T> {
    String name();

    /** Whether its factory has returned and it has not died since. A paused instance counts. */
    boolean isRunning();

    /**
     * The object of its current start, for reading its state. Waits while the factory runs. Code
     * that the test calls on it runs on the test's thread, which no fault of the instance stops.
     *
     * @throws InstanceDownException if it is dead
     */
    T get();

    /**
     * Runs code on a new thread of the instance, as a request would, and waits for the result.
     *
     * @throws InstanceDownException if it is dead or dies meanwhile
     * @throws Exception what the code throws
     */
    <R extends @Nullable Object> R call(Call<T, R> call) throws Exception;

    /** Like {@link #call}, without a result. */
    void run(Task<T> task) throws Exception;

    /** Code for {@link #call}. */
    @FunctionalInterface
    interface Call<T, R extends @Nullable Object> {
        R call(T app) throws Exception;
    }

    /** Code for {@link #run}. */
    @FunctionalInterface
    interface Task<T> {
        void run(T app) throws Exception;
    }
}
