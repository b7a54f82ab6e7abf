package io.biplane.storage.chronicle;

import io.biplane.storage.file.EntryLog;
import io.biplane.storage.file.FileCalls;
import io.biplane.storage.file.ForcedFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The files of one store: the log, which is the truth; the map, which is its index and holds the
 * values; the state, which says whether the map may be trusted; the lock.
 *
 * <p>A map that is gone, or was not closed in order, is made anew from the log: what the operating
 * system wrote of it before a loss of power is a mixture of instants.
 */
final class StoreFiles {
    /** Of the disk, left for the tables and pages that a new entry may touch. Our choice. */
    private static final long SPARE_BYTES = 16 << 20;

    private final Path directory;
    private final String name;
    private final FileCalls calls;
    private final StoreLock lock;
    private final FileState found;
    private final boolean wasRecovered;

    /** Of the entries, in bytes of keys and values. */
    private long liveBytes;
    /** Then the map is the only copy, and stays trusted until the log is made anew. */
    private boolean isLogDamaged;

    /** Set by {@link #begin}. */
    private EntryLog log;

    private StoreFiles(
            Path directory,
            String name,
            FileCalls calls,
            StoreLock lock,
            FileState found,
            boolean wasRecovered) {
        this.directory = directory;
        this.name = name;
        this.calls = calls;
        this.lock = lock;
        this.found = found;
        this.wasRecovered = wasRecovered;
    }

    /**
     * Looks at the files of a locked store and prepares them for a map to be made.
     *
     * @param sizing for a new map
     */
    static StoreFiles look(
            Path directory, String name, ChronicleSizing sizing, FileCalls calls, StoreLock lock)
            throws IOException {
        Path path = directory.resolve(name + ".state");
        ForcedFile state = new ForcedFile(calls, path);
        Optional<FileState> before = FileState.read(state, path);
        Path map = map(directory, name);
        FileState found = before.orElseGet(() -> new FileState(sizing, 0, false));
        if (!Files.exists(map) || Files.size(map) == 0) {
            found = new FileState(found.sizing(), 0, false);
        }
        StoreFiles files = new StoreFiles(
                directory, name, calls, lock, found, before.isPresent() && !found.clean());
        files.isLogDamaged = found.clean() && EntryLog.isDamaged(calls, directory, name);
        if (!files.isLogDamaged) {
            files.distrustMap();
        }
        if (!found.clean()) {
            Files.deleteIfExists(map);
        }
        return files;
    }

    private void distrustMap() {
        new FileState(found.sizing(), 0, false)
                .write(new ForcedFile(calls, directory.resolve(name + ".state")));
    }

    /** The same files with the map deleted, which was found damaged. */
    StoreFiles withoutMap() throws IOException {
        return forNewMap(found.sizing());
    }

    /** The same for a map that takes twice as much. */
    StoreFiles withLargerMap() throws IOException {
        return forNewMap(found.sizing().doubled());
    }

    private StoreFiles forNewMap(ChronicleSizing sizing) throws IOException {
        distrustMap();
        Files.delete(map());
        return new StoreFiles(directory, name, calls, lock, new FileState(sizing, 0, false), true);
    }

    /** Bytes of keys and values that a map which was closed in order has to hold. */
    OptionalLong closedWithBytes() {
        return found.clean() ? OptionalLong.of(found.liveBytes()) : OptionalLong.empty();
    }

    /**
     * The map's file is sparse, and a write to a page for which the disk has no room ends the JVM.
     * A value goes to the log as well.
     */
    boolean hasRoomFor(int valueBytes) {
        return calls.usableBytes(directory) >= 2L * valueBytes + SPARE_BYTES;
    }

    Path map() {
        return map(directory, name);
    }

    private static Path map(Path directory, String name) {
        return directory.resolve(name + ".map");
    }

    ChronicleSizing sizing() {
        return found.sizing();
    }

    /**
     * Opens the log; an untrusted map was made anew and is filled by {@code replay}. Beside one
     * that is whole a damaged log is made anew, of its keys and entries.
     */
    void begin(
            EntryLog.Replay replay,
            Supplier<List<byte[]>> keys,
            Function<byte[], Optional<byte[]>> entries)
            throws IOException {
        if (found.clean()) {
            liveBytes = found.liveBytes();
            if (isLogDamaged && calls.usableBytes(directory) < 2 * liveBytes + SPARE_BYTES) {
                throw new IOException(
                        "the log of " + map() + " is damaged, and is recreated once the disk has "
                                + (2 * liveBytes + SPARE_BYTES) + " bytes free");
            }
            log = EntryLog.append(calls, directory, name);
            if (isLogDamaged) {
                log.rewrite(keys.get(), entries);
                distrustMap();
            }
        } else {
            log = EntryLog.replay(calls, directory, name, replay);
        }
    }

    /** Whether the store was there and had not been closed in order, or its map was damaged. */
    boolean wasRecovered() {
        return wasRecovered;
    }

    void put(byte[] key, byte[] value) {
        log.put(key, value);
        liveBytes += key.length + value.length;
    }

    void overwrite(byte[] key, byte[] value) {
        log.put(key, value);
    }

    void remove(byte[] key, int valueBytes) {
        log.remove(key);
        liveBytes -= key.length + valueBytes;
    }

    /** Counts what a replay puts or removes. */
    void grow(long bytes) {
        liveBytes += bytes;
    }

    void tidy(Function<byte[], Optional<byte[]>> entries) {
        log.tidy(liveBytes, entries);
    }

    void force() throws IOException {
        log.force();
    }

    /** The map is closed: forces it, notes that it may be trusted, and lets others in. */
    void closeInOrder() {
        try {
            log.seal();
            try (FileChannel channel = FileChannel.open(map(), StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            new FileState(found.sizing(), liveBytes, true)
                    .write(new ForcedFile(calls, directory.resolve(name + ".state")));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close " + map() + " in order", e);
        } finally {
            abandon();
        }
    }

    /** Closes the files as the operating system does when a process is killed. */
    void abandon() {
        try {
            calls.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the files of " + map(), e);
        } finally {
            lock.release();
        }
    }
}
