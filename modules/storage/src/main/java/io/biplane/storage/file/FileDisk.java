package io.biplane.storage.file;

import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.Records;
import io.biplane.kernel.record.RecordFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/**
 * A directory of a real machine as a node's disk. A sync forces every file that belongs to it, so
 * that what was written before survives the machine.
 *
 * <p>Its records are used on one thread, the owner's; the waiting for the device happens elsewhere.
 */
public final class FileDisk implements Disk, AutoCloseable {
    private final Path directory;
    private final FileCalls calls;
    private final ForcedFile file;
    private final RecordFile records;
    private final List<Forced> parts = new CopyOnWriteArrayList<>();
    private final Threads threads;
    /** Syncs asked for that have not ended; as the next field, the owner's thread's alone. */
    private int waiting;
    /** When one was last begun with no other waiting, or ended. */
    private long progressAtNanos;

    /**
     * Where things run.
     *
     * @param blocking waits for the device
     * @param owner the thread of the node's actors: listeners are told there
     */
    public record Threads(Executor blocking, Executor owner) {}

    /** Something that lies on the disk beside the records. */
    @FunctionalInterface
    public interface Forced {
        /** Has the device keep what was written to it before the call; on any thread. */
        void force() throws IOException;
    }

    private FileDisk(Path directory, FileCalls calls, Threads threads) {
        this.directory = directory;
        this.calls = calls;
        this.threads = threads;
        this.file = new ForcedFile(calls, directory.resolve(RecordFile.NAME));
        this.records = RecordFile.open(file);
        this.parts.add(file::force);
    }

    /**
     * The disk in that directory, made when it is not there.
     *
     * @throws io.biplane.kernel.host.DamagedStoreException when a record that was durable is
     *     missing
     */
    public static FileDisk open(Path directory, FileCalls calls, Threads threads) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + directory, e);
        }
        return new FileDisk(directory, calls, threads);
    }

    public Path directory() {
        return directory;
    }

    /** How the files of this disk are written to. */
    public FileCalls calls() {
        return calls;
    }

    /** Has every sync from now on cover {@code part}, too. */
    public void add(Forced part) {
        parts.add(part);
    }

    @Override
    public Records records() {
        return records;
    }

    @Override
    public boolean hasRoomFor(long bytes) {
        try {
            return Files.getFileStore(directory).getUsableSpace() >= bytes;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot determine the free space in " + directory, e);
        }
    }

    @Override
    public void sync(SyncListener listener) {
        SyncListener noting = records.noting(listener);
        if (waiting++ == 0) {
            progressAtNanos = System.nanoTime();
        }
        threads.blocking().execute(() -> {
            SyncOutcome outcome = force();
            threads.owner().execute(() -> {
                waiting--;
                progressAtNanos = System.nanoTime();
                noting.onSync(outcome);
            });
        });
    }

    @Override
    public void transfer(long bytes, Runnable done) {
        threads.owner().execute(done);
    }

    @Override
    public long stalledNanos() {
        return waiting == 0 ? 0 : System.nanoTime() - progressAtNanos;
    }

    /** A device that reports an error is not asked again: see {@code GroupCommit}. */
    private SyncOutcome force() {
        try {
            for (Forced part : parts) {
                part.force();
            }
            return SyncOutcome.SYNCED;
        } catch (IOException failed) {
            return SyncOutcome.FAILED;
        }
    }

    @Override
    public void close() throws IOException {
        calls.close();
    }

    @Override
    public String toString() {
        return "the disk in " + directory;
    }
}
