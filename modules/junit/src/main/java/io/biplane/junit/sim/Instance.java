package io.biplane.junit.sim;

import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;
import io.biplane.junit.instance.TestMistake;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.Optional;

/** One instance of the application, and the process that runs or last ran on its machine. */
@NullMarked
final class Instance<T> implements App<T> {
    private final String name;
    private final Apps.Factory<T> factory;
    private final Turns turns;
    private @Nullable InstanceTask<T> creation;

    Instance(String name, Apps.Factory<T> factory, Turns turns) {
        this.name = name;
        this.factory = factory;
        this.turns = turns;
    }

    @Override
    public String name() {
        return name;
    }

    /** The name of its machine. */
    String host() {
        return "app-" + name;
    }

    AppProcess process() {
        return creation().process();
    }

    private InstanceTask<T> creation() {
        return Objects.requireNonNull(creation);
    }

    /**
     * Runs the factory in a new process. Nobody waits for a restart, so its failure is reported.
     */
    void start(AppProcess process, Database db) {
        boolean isRestart = creation != null;
        creation = new InstanceTask<>(process, "factory", () -> {
            try {
                return factory.create(db);
            } catch (Exception | Error thrown) {
                if (isRestart) {
                    turns.report(notStarted("restart", thrown));
                }
                throw thrown;
            }
        });
    }

    /** Waits until the factory has returned or the instance has died. */
    void awaitStart() {
        while (isStarting()) {
            creation().await(Waits.FOREVER);
        }
        creation().thrown().ifPresent(thrown -> {
            throw notStarted("start", thrown);
        });
    }

    private AssertionError notStarted(String verb, Throwable thrown) {
        return new AssertionError(
                "instance '" + name + "' did not " + verb + ": its factory threw " + thrown,
                thrown);
    }

    boolean isStarting() {
        return creation().isPending();
    }

    @Override
    public boolean isRunning() {
        return process().isAlive() && creation().hasSucceeded();
    }

    @Override
    public T get() {
        if (Turns.current() != turns) {
            throw RunningTest.mistake(new TestMistake("instance '" + name + "' belongs to a test or"
                    + " seed that has ended. Do not keep it in a static field"));
        }
        awaitStart();
        if (!isRunning()) {
            throw new InstanceDownException("the test uses " + process() + ". Heal that fault or"
                    + " call chaos.restart first, or check isRunning()");
        }
        return creation().result();
    }

    @Override
    public <R extends @Nullable Object> R call(Call<T, R> call) throws Exception {
        T app = get();
        InstanceTask<R> task = new InstanceTask<>(process(), "call", () -> call.call(app));
        task.await(Waits.FOREVER);
        if (task.hasSucceeded()) {
            return task.result();
        }
        switch (task.thrown().orElse(null)) {
            case null ->
                throw new InstanceDownException(
                        "there is no reply from " + task.process()
                                + ", during the call. If the test expects that, catch InstanceDownException");
            case Exception exception -> throw exception;
            case Throwable error -> throw (Error) error;
        }
    }

    @Override
    public void run(Task<T> task) throws Exception {
        call(app -> {
            task.run(app);
            return true;
        });
    }

    /** Begins to close its object, unless it is dead or paused. */
    Optional<InstanceTask<?>> close() {
        if (!isRunning()
                || !process().isRunning()
                || !(creation().result() instanceof AutoCloseable app)) {
            return Optional.empty();
        }
        return Optional.of(new InstanceTask<>(process(), "close", () -> {
            app.close();
            return true;
        }));
    }

    @Override
    public String toString() {
        return name;
    }
}
