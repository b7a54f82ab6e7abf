package io.biplane.gateway.recording;

import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.kernel.record.FrameFile;
import io.biplane.storage.file.ForcedFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Writes a session to its file while it goes on, on a thread of its own: whoever records waits for
 * no disk. It is woken by marks, not by inputs, which count for nothing without one behind them and
 * may be many thousand a second. What lies before a mark is durable soon after it.
 */
public final class Recorder implements AutoCloseable {
    /** What the thread is to do next. */
    private sealed interface Order {}

    private record Append(byte[] entry) implements Order {}

    /** Goes on in another file, which begins with all there is. */
    private record GoOnAt(Path path) implements Order {}

    private record Read(CompletableFuture<RecordedSession> result) implements Order {}

    private record Replace(RecordedSession session, CompletableFuture<Void> result)
            implements Order {}

    private enum End implements Order {
        INSTANCE
    }

    private final Queue<Order> orders = new ConcurrentLinkedQueue<>();
    /** Has a permit when there is something to be written. */
    private final Semaphore due = new Semaphore(0);

    private final Consumer<String> trouble;
    private final Thread thread;
    private volatile boolean hasFailed;

    /** Fails when the thread ends, so that nobody waits for an order that it has left. */
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /**
     * Begins a recording, in place of any that was there.
     *
     * @param trouble told on the recorder's thread of a file that cannot be written; when it is the
     *     one in use, the session goes on without a recording
     */
    public Recorder(Path path, SessionPlan plan, Consumer<String> trouble) {
        this.trouble = trouble;
        orderNow(new Append(Entries.of(plan)));
        this.thread = new Thread(() -> run(path.toAbsolutePath()), "biplane-recorder");
        thread.setDaemon(true);
        thread.start();
    }

    private void orderNow(Order order) {
        orders.add(order);
        due.release();
    }

    /** Has the whole session kept in another file from now on; the one before stays as it is. */
    public void goOnAt(Path path) {
        if (thread.isAlive()) {
            orderNow(new GoOnAt(path.toAbsolutePath()));
        } else {
            trouble.accept("nothing is copied to " + path + ": the session is no longer recorded");
        }
    }

    /** Keeps an input; any thread, at once. */
    public void input(RecordedInput input) {
        orders.add(new Append(Entries.of(input)));
    }

    /** Keeps the SQL port of each cluster's first node; before the first mark. */
    public void firstPorts(List<Integer> ports) {
        orders.add(new Append(Entries.ofPorts(ports)));
    }

    /** Keeps the result of a password check, for the steps before the next mark. */
    public void match(PasswordMatch match) {
        orders.add(new Append(Entries.of(match)));
    }

    /** Keeps where the session is; only with one behind it an input counts. */
    public void mark(Mark mark) {
        orderNow(new Append(Entries.of(mark)));
    }

    /**
     * Waits until everything is written, and reads it back.
     *
     * @throws IllegalStateException with a message for the user
     */
    public RecordedSession read() {
        Read order = new Read(new CompletableFuture<>());
        return await(order, order.result());
    }

    /**
     * Atomically replaces the recording by another history, and waits for that.
     *
     * @throws IllegalStateException with a message for the user; the recording is as before
     */
    public void replace(RecordedSession session) {
        Replace order = new Replace(session, new CompletableFuture<>());
        await(order, order.result());
    }

    private <T> T await(Order order, CompletableFuture<T> result) {
        orderNow(order);
        try {
            CompletableFuture.anyOf(result, ended).join();
            return result.join();
        } catch (CompletionException failure) {
            throw new IllegalStateException(failure.getCause().getMessage(), failure.getCause());
        }
    }

    private void run(Path first) {
        try (PrivateFiles files = new PrivateFiles()) {
            files.delete(first);
            Optional<Path> path = Optional.of(first);
            while (path.isPresent()) {
                path = writeTo(path.get(), files);
            }
        } catch (IOException | UncheckedIOException full) {
            hasFailed = true;
            trouble.accept("the session is no longer recorded: " + full.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            ended.completeExceptionally(new IOException("the session is no longer recorded"));
        }
    }

    /** Writes until the end, or until it is to go on elsewhere: then gives back where. */
    private Optional<Path> writeTo(Path path, PrivateFiles files)
            throws IOException, InterruptedException {
        ForcedFile file = new ForcedFile(files, path);
        FrameFile frames = FrameFile.open(path.toString(), file, entry -> {});
        while (true) {
            Order order = orders.poll();
            if (order instanceof Append append) {
                frames.append(append.entry());
                continue;
            }
            sync(file, frames);
            if (order == null) {
                due.acquire();
            } else if (order instanceof GoOnAt other) {
                if (copy(path, other.path(), files)) {
                    return Optional.of(other.path());
                }
            } else if (order instanceof Read read) {
                read(path, read.result());
            } else if (order instanceof Replace replace) {
                if (replace(path, replace, files)) {
                    return Optional.of(path);
                }
            } else {
                return Optional.empty();
            }
        }
    }

    private static void read(Path path, CompletableFuture<RecordedSession> result) {
        try {
            result.complete(RecordedSession.read(path));
        } catch (RuntimeException | OutOfMemoryError failure) {
            result.completeExceptionally(new IOException(
                    "the recording is unreadable: " + failure.getMessage(), failure));
        }
    }

    /** Whether the file is a new one now. */
    private static boolean replace(Path path, Replace order, PrivateFiles files)
            throws IOException {
        Path fresh = path.resolveSibling(
                "." + path.getFileName() + "." + ProcessHandle.current().pid());
        try {
            files.delete(fresh);
            ForcedFile file = new ForcedFile(files, fresh);
            FrameFile frames = FrameFile.open(fresh.toString(), file, entry -> {});
            Entries.all(order.session()).forEach(frames::append);
            sync(file, frames);
            files.move(fresh, path);
            order.result().complete(null);
            return true;
        } catch (IOException | UncheckedIOException failure) {
            order.result()
                    .completeExceptionally(new IOException(
                            "cannot replace " + path + " (" + failure.getMessage()
                                    + "); make room, or move the recording with \\record FILE",
                            failure));
            if (Files.isRegularFile(fresh)) {
                files.delete(fresh);
            }
            return false;
        }
    }

    /** Whether the other file is another, and has all there is now. */
    private boolean copy(Path path, Path other, PrivateFiles files) {
        try {
            if (Files.exists(other) && Files.isSameFile(path, other)) {
                return false;
            }
            if (!RecordedSession.mayReplace(other)) {
                throw new IOException("it is there already, and no recording");
            }
            byte[] all = Files.readAllBytes(path);
            files.delete(other);
            files.write(other, 0, all);
            return true;
        } catch (IOException | UncheckedIOException refused) {
            trouble.accept("cannot record to " + other + " (" + refused.getMessage()
                    + "); it goes on in " + path);
            return false;
        }
    }

    private static void sync(ForcedFile file, FrameFile frames) throws IOException {
        if (frames.hasNews()) {
            FrameFile.Point covered = frames.point();
            file.force();
            frames.onSynced(covered);
        }
    }

    /** Whether a write has failed, which ends the recording. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Writes what there is and waits until it is durable. */
    @Override
    public void close() {
        orderNow(End.INSTANCE);
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
