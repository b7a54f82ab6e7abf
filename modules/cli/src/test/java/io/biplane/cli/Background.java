package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** A command, such as a worker, that runs beside the test. Closing it interrupts the command. */
public final class Background implements AutoCloseable {
    private static final long POLL_MILLIS = 20;

    private final Session session;
    private final FutureTask<Integer> command;

    public Background(Session session, String... arguments) {
        this.session = session;
        this.command = new FutureTask<>(() -> session.run(arguments));
        Thread.ofPlatform().daemon().start(command);
    }

    /** Waits until standard error has this text; fails if the command ends without it. */
    void await(String text) throws InterruptedException {
        while (!command.isDone() && !session.err().contains(text)) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        assertThat(session.err()).contains(text);
    }

    /** Waits for the command to end. */
    int exitCode() throws InterruptedException, ExecutionException {
        return command.get();
    }

    @Override
    public void close() throws InterruptedException, ExecutionException {
        session.interruption().signal();
        exitCode();
    }
}
