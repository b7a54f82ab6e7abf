package io.biplane.storage.file;

import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.kernel.record.FrameFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Every change of a set of entries, in order, in files {@code NAME.log.N} that only grow. It is
 * what a loss of power leaves; whatever answers reads is an index of it and can be made anew.
 *
 * <p>Files are cleaned oldest first: what still counts is written again at the end, then the file
 * goes. So no change that an older file needs is ever dropped. Source: Rosenblum and Ousterhout,
 * "The Design and Implementation of a Log-Structured File System" (SOSP 1991), section 3.
 *
 * <p>A {@link LogManifest} lists the files, so that a missing one is detected. Each has a
 * {@link SyncedLength}, so that a missing end is.
 *
 * <p>After a call to the files has failed, all later changes and forces fail: see
 * {@link FailStopCalls}.
 *
 * <p>Changes are made by one thread at a time; {@link #force} may run beside them on another.
 */
public final class EntryLog implements AutoCloseable {
    /** Our choice: read in a tenth of a second, and a store of a few rows takes one file. */
    private static final int SEGMENT_BYTES = 8 << 20;

    /** Our choice: the log may be so many times what counts in it. */
    private static final int OLD_FACTOR = 3;

    /**
     * A short file counts as this part of a full one, so that a store that is opened often, and
     * begins a file each time, does not end up with thousands.
     */
    private static final int SHORT_PART = 8;

    /** So many files are cleaned at a time, so that no change waits long. */
    private static final int CLEANED_MAX = 2;

    private static final byte PUT = 1;
    private static final byte REMOVE = 2;

    private final FileCalls calls;
    private final Path directory;
    private final String prefix;
    private final String syncedPrefix;
    private final Path manifestPath;
    private final int segmentBytes;
    /** What the files before the last count, by number. */
    private final TreeMap<Long, Long> full = new TreeMap<>();

    /** Sum of {@link #full}. */
    private long fullBytes;

    /** Number of the oldest file that the log needs. It is missing only in a damaged log. */
    private long firstNumber;

    /** The file that grows. */
    private Segment last;

    private record Segment(long number, ForcedFile file, FrameFile frames, SyncedLength synced) {}

    /** Sees changes again, in order. */
    public interface Replay {
        /** An entry was put, perhaps over another. */
        void put(byte[] key, byte[] value);

        /** An entry was removed. */
        void remove(byte[] key);
    }

    private EntryLog(FileCalls calls, Path directory, String name, int segmentBytes) {
        this.calls = new FailStopCalls(calls);
        this.directory = directory;
        this.prefix = name + ".log.";
        this.syncedPrefix = name + ".synced.";
        this.manifestPath = directory.resolve(name + ".manifest");
        this.segmentBytes = segmentBytes;
    }

    /**
     * Opens the log and shows what is in it; made when it is not there.
     *
     * @throws DamagedStoreException when something that was durable is missing
     */
    public static EntryLog replay(FileCalls calls, Path directory, String name, Replay replay)
            throws IOException {
        return replay(calls, directory, name, replay, SEGMENT_BYTES);
    }

    static EntryLog replay(
            FileCalls calls, Path directory, String name, Replay replay, int segmentBytes)
            throws IOException {
        EntryLog log = new EntryLog(calls, directory, name, segmentBytes);
        List<Long> numbers = log.numbersWithoutGap();
        long next = numbers.isEmpty() ? 1 : numbers.get(numbers.size() - 1) + 1;
        for (long number : numbers) {
            // Only the last may end torn: the others were sealed before the next was begun.
            if (number < next - 1) {
                log.readSealed(number, replay);
            } else {
                seal(log.open(number, body -> decode(body, replay)));
            }
            log.countFull(number);
        }
        log.beginAfter(numbers);
        return log;
    }

    /**
     * Opens a log that was {@link #seal() sealed} for further changes, without a look at what is in
     * it.
     */
    public static EntryLog append(FileCalls calls, Path directory, String name) throws IOException {
        EntryLog log = new EntryLog(calls, directory, name, SEGMENT_BYTES);
        List<Long> numbers = log.numbers();
        for (long number : numbers) {
            log.countFull(number);
        }
        log.beginAfter(numbers);
        return log;
    }

    private Path path(long number) {
        return directory.resolve(prefix + number);
    }

    private SyncedLength synced(long number) {
        return new SyncedLength(calls, directory.resolve(syncedPrefix + number));
    }

    private List<Long> numbersWithoutGap() throws IOException {
        List<Long> numbers = numbers();
        LogManifest needed = needed(numbers);
        long expected = needed.first();
        for (long number : numbers) {
            if (number == expected) {
                expected++;
            }
        }
        if (expected <= needed.last()) {
            throw new DamagedStoreException(
                    prefix + "*",
                    prefix + expected + " is missing; the log needs files " + needed.first()
                            + " to " + needed.last() + " and has " + numbers);
        }
        return numbers;
    }

    /** The listed files and those that are present. A new log needs none: 1 to 0. */
    private LogManifest needed(List<Long> present) {
        Optional<LogManifest> listed = LogManifest.read(calls, manifestPath);
        if (present.isEmpty()) {
            return listed.orElse(new LogManifest(1, 0));
        }
        long oldest = present.get(0);
        long newest = present.get(present.size() - 1);
        return listed.orElse(new LogManifest(oldest, newest)).including(oldest).including(newest);
    }

    /** Numbers of the files there are, in order. */
    private List<Long> numbers() throws IOException {
        List<Long> numbers;
        try (var files = Files.list(directory)) {
            numbers = files.map(file -> file.getFileName().toString())
                    .filter(file -> file.matches(Pattern.quote(prefix) + "[0-9]{1,18}"))
                    .map(file -> Long.parseLong(file.substring(prefix.length())))
                    .sorted()
                    .toList();
        }
        return numbers;
    }

    private Segment open(long number, Consumer<byte[]> visitor) {
        ForcedFile file = new ForcedFile(calls, path(number));
        SyncedLength synced = synced(number);
        FrameFile frames = FrameFile.open(prefix + number, file, synced.read(), visitor);
        return new Segment(number, file, frames, synced);
    }

    /** The number of a missing file is not reused: the gap shows until the log is rewritten. */
    private void beginAfter(List<Long> present) throws IOException {
        LogManifest needed = needed(present);
        firstNumber = needed.first();
        begin(needed.last() + 1);
    }

    private void begin(long number) throws IOException {
        synced(number).delete(); // left if somebody deleted a log file and the manifest
        last = open(number, unused -> {});
        writeManifest();
    }

    private void writeManifest() {
        new LogManifest(firstNumber, last.number()).write(calls, manifestPath);
    }

    private void readSealed(long number, Replay replay) {
        readFrames(number, body -> decode(body, replay));
    }

    private void readFrames(long number, Consumer<byte[]> visitor) {
        ForcedFile file = new ForcedFile(calls, path(number));
        FrameFile.readSealed(prefix + number, file, synced(number).read(), visitor);
    }

    /** Forces a file and notes in it that all of it is durable: from now on a gap is damage. */
    private static void seal(Segment segment) throws IOException {
        if (segment.frames().hasNews()) {
            FrameFile.Point end = segment.frames().point();
            segment.file().force();
            segment.frames().onSynced(end);
        }
        // Also without news: the mark of the last force is not durable itself.
        segment.file().force();
        segment.synced().write(segment.frames().recordsEnd());
        segment.synced().force();
    }

    /** Makes the last file ready for another to follow it. */
    public synchronized void seal() throws IOException {
        seal(last);
    }

    /** Notes that an entry has this value now. */
    public synchronized void put(byte[] key, byte[] value) {
        last.frames().append(encode(PUT, key, value));
    }

    /** Notes that an entry is gone. */
    public synchronized void remove(byte[] key) {
        last.frames().append(encode(REMOVE, key, new byte[0]));
    }

    private static byte[] encode(byte kind, byte[] key, byte[] value) {
        return ByteBuffer.allocate(5 + key.length + value.length)
                .put(kind)
                .putInt(key.length)
                .put(key)
                .put(value)
                .array();
    }

    private static void decode(byte[] body, Replay replay) {
        int keyEnd = 5 + ByteBuffer.wrap(body).getInt(1);
        byte[] key = Arrays.copyOfRange(body, 5, keyEnd);
        if (body[0] == PUT) {
            replay.put(key, Arrays.copyOfRange(body, keyEnd, body.length));
        } else {
            replay.remove(key);
        }
    }

    /**
     * Goes on in a new file when the last is full, and cleans old ones when most of the log is old.
     * Then it takes as long as forcing and reading a file does.
     *
     * @param liveBytes what the entries hold
     * @param entries the value that an entry has now
     */
    public void tidy(long liveBytes, Function<byte[], Optional<byte[]>> entries) {
        boolean isFull = lastBytes() >= segmentBytes;
        if (!isFull && !isMostlyOld(liveBytes)) {
            return;
        }
        try {
            if (isFull) {
                beginNext();
            }
            for (int i = 0; i < CLEANED_MAX && full.size() > 1 && isMostlyOld(liveBytes); i++) {
                clean(full.firstKey(), entries);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot tidy " + directory.resolve(prefix), e);
        }
    }

    private synchronized void beginNext() throws IOException {
        seal(last);
        countFull(last.number());
        begin(last.number() + 1);
    }

    /**
     * Reads a log that was {@link #seal() sealed}, and changes nothing. Its damage would stop all
     * changes when it is cleaned.
     */
    public static boolean isDamaged(FileCalls calls, Path directory, String name)
            throws IOException {
        EntryLog log = new EntryLog(calls, directory, name, SEGMENT_BYTES);
        try {
            log.numbersWithoutGap().forEach(number -> log.readFrames(number, body -> {}));
            return false;
        } catch (DamagedStoreException damaged) {
            return true;
        }
    }

    /**
     * Writes all entries again, and drops the files that were there, unread. Before any change.
     *
     * @param keys of all entries
     */
    public void rewrite(List<byte[]> keys, Function<byte[], Optional<byte[]>> entries)
            throws IOException {
        List<Long> old = List.copyOf(full.keySet());
        long rewrittenFrom = last.number();
        for (byte[] key : keys) {
            put(key, entries.apply(key).orElseThrow());
            if (lastBytes() >= segmentBytes) {
                beginNext();
            }
        }
        force();
        unlistBefore(rewrittenFrom);
        for (long number : old) {
            drop(number);
        }
    }

    private synchronized long lastBytes() {
        return last.frames().lengthBytes();
    }

    private boolean isMostlyOld(long liveBytes) {
        return fullBytes > OLD_FACTOR * Math.max(liveBytes, segmentBytes);
    }

    private void countFull(long number) throws IOException {
        long counted = Math.max(Files.size(path(number)), segmentBytes / SHORT_PART);
        full.put(number, counted);
        fullBytes += counted;
    }

    private void clean(long number, Function<byte[], Optional<byte[]>> entries) throws IOException {
        // A file may have an entry many times; one more record of it is enough.
        TreeSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        readSealed(number, new Replay() {
            @Override
            public void put(byte[] key, byte[] unused) {
                keys.add(key);
            }

            @Override
            public void remove(byte[] key) {
                // no older file has it
            }
        });
        keys.forEach(key -> entries.apply(key).ifPresent(value -> put(key, value)));
        force();
        unlistBefore(number + 1);
        drop(number);
    }

    private void unlistBefore(long number) {
        firstNumber = number;
        writeManifest();
    }

    private void drop(long number) throws IOException {
        synced(number).delete();
        calls.delete(path(number));
        calls.forceDirectory(directory);
        fullBytes -= full.remove(number);
    }

    /** Has the device keep every change made before the call; on any thread. */
    public void force() throws IOException {
        Segment covered;
        FrameFile.Point end;
        FrameFile.Point recordsEnd;
        synchronized (this) {
            covered = last;
            end = covered.frames().point();
            recordsEnd = covered.frames().recordsEnd();
        }
        covered.file().force();
        synchronized (this) {
            if (covered == last && covered.frames().hasNews()) {
                covered.frames().onSynced(end);
                covered.synced().write(recordsEnd);
            }
        }
    }

    /** Closes the files; writes nothing. */
    @Override
    public void close() throws IOException {
        calls.close();
    }
}
