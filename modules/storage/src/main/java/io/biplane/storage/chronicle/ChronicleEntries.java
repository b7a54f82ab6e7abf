package io.biplane.storage.chronicle;

import io.biplane.base.invariant.Invariant;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.storage.file.EntryLog;
import io.biplane.storage.file.FileCalls;
import io.biplane.storage.file.OpenFiles;

import net.openhft.chronicle.hash.ChronicleHashClosedException;
import net.openhft.chronicle.hash.Data;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ChronicleMapBuilder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Bytes under keys in a Chronicle Map, written so that a process killed at any instant leaves each
 * entry whole or absent.
 *
 * <p>In a file, every change goes into a log first of all that lasts ({@link EntryLog}); what
 * {@link #force} covers survives the machine, the rest the process. The map answers reads. After
 * anything but a close in order, and when it is found damaged, it is made anew from the log. Its
 * values carry checksums.
 *
 * <p>An entry is only ever put under a key that is not there, or over one of its length. A value
 * too large for one segment of the map is cut into pieces.
 *
 * <p>The first byte of every key belongs to this class and is 0 when a caller gives or gets a key.
 *
 * <p>The first map of a JVM costs one to three seconds (it generates and compiles classes), later
 * ones under a millisecond; so a map is made at the first need, and all maps of a JVM share what
 * was compiled.
 */
public final class ChronicleEntries implements AutoCloseable {
    /**
     * Larger values are cut. Our choice: well below the smallest segment tier of the sizings in
     * use.
     */
    static final int PIECE_BYTES = 16 * 1024;

    private static final byte WHOLE = 0;
    private static final byte HEAD = 1;
    private static final byte PIECE = 2;

    private final ChronicleMap<byte[], byte[]> map;
    /** Empty for a map in memory. */
    private final Optional<StoreFiles> files;

    private ChronicleEntries(ChronicleMap<byte[], byte[]> map, Optional<StoreFiles> files) {
        this.map = map;
        this.files = files;
    }

    /** A map in memory outside the heap; given back when nothing refers to it any more. */
    public static ChronicleEntries inMemory(ChronicleSizing sizing) {
        try {
            return new ChronicleEntries(
                    MapMaking.make(() -> builder(sizing).create()), Optional.empty());
        } catch (IOException impossible) {
            throw new UncheckedIOException("a map in memory", impossible);
        }
    }

    /** As {@link #inFile(Path, String, ChronicleSizing, String)}, by a user without a name. */
    public static ChronicleEntries inFile(Path directory, String name, ChronicleSizing sizing) {
        return inFile(directory, name, sizing, "");
    }

    /**
     * The entries in the files {@code NAME.*} of {@code directory}, made if they are not there.
     * Takes as long as the log is large when they were not closed in order.
     *
     * <p>Until they are closed, or their process ends, nobody else can open them: {@code NAME.lock}
     * is locked.
     *
     * @param sizing for a new map; an existing one keeps its own
     * @param user who opens it, such as {@code actor system shop}, told to those who are refused
     *     meanwhile
     * @throws StoreInUseException when it is open, in this process or another
     * @throws io.biplane.kernel.host.DamagedStoreException when something durable is missing
     */
    public static ChronicleEntries inFile(
            Path directory, String name, ChronicleSizing sizing, String user) {
        return inFile(directory, name, sizing, user, new OpenFiles());
    }

    /** As above, through calls that a test can follow. */
    public static ChronicleEntries inFile(
            Path directory, String name, ChronicleSizing sizing, String user, FileCalls calls) {
        try {
            Files.createDirectories(directory);
            StoreLock lock = StoreLock.acquire(directory, name, user);
            boolean opened = false;
            try {
                ChronicleEntries entries =
                        open(StoreFiles.look(directory, name, sizing, calls, lock));
                opened = true;
                return entries;
            } finally {
                if (!opened) {
                    lock.release();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open " + directory.resolve(name), e);
        }
    }

    private static ChronicleEntries open(StoreFiles files) throws IOException {
        ChronicleMap<byte[], byte[]> map;
        try {
            map = MapMaking.make(
                    () -> builder(files.sizing()).createPersistedTo(files.map().toFile()));
        } catch (IOException | RuntimeException unreadable) {
            if (files.closedWithBytes().isEmpty()) {
                throw unreadable;
            }
            return open(files.withoutMap());
        }
        ChronicleEntries entries = new ChronicleEntries(map, Optional.of(files));
        if (files.closedWithBytes().stream().anyMatch(bytes -> !entries.holds(bytes))) {
            map.close();
            return open(files.withoutMap());
        }
        boolean begun = false;
        try {
            files.begin(entries.filling(), entries::keys, entries::get);
            begun = true;
            return entries;
        } catch (MapTooSmall full) {
            map.close();
            return open(files.withLargerMap());
        } finally {
            if (!begun) {
                entries.abandon();
            }
        }
    }

    /** Entries come from the log in another order, in which a map that held them may not. */
    private static final class MapTooSmall extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private List<byte[]> keys() {
        List<byte[]> keys = new ArrayList<>();
        forEach((key, unusedBytes) -> keys.add(key));
        return keys;
    }

    /** Whether each entry is found by its key and is what was put, and all have so many bytes. */
    private boolean holds(long bytes) {
        try {
            return keys().stream()
                            .mapToLong(key -> (long) key.length + get(key).orElseThrow().length)
                            .sum()
                    == bytes;
        } catch (RuntimeException damaged) {
            return false; // the map fails in any way over lengths that are wrong
        }
    }

    /** Makes again what the log tells. */
    private EntryLog.Replay filling() {
        return new EntryLog.Replay() {
            @Override
            public void put(byte[] key, byte[] value) {
                remove(key);
                if (!putInMap(key, value)) {
                    throw new MapTooSmall();
                }
                files.orElseThrow().grow((long) key.length + value.length);
            }

            @Override
            public void remove(byte[] key) {
                get(key).ifPresent(value -> {
                    removeFromMap(key);
                    files.orElseThrow().grow(-(long) key.length - value.length);
                });
            }
        };
    }

    private static ChronicleMapBuilder<byte[], byte[]> builder(ChronicleSizing sizing) {
        return ChronicleMapBuilder.of(byte[].class, byte[].class)
                .entries(sizing.entries())
                .averageKeySize(sizing.averageKeyBytes())
                .averageValueSize(sizing.averageValueBytes())
                .maxBloatFactor(sizing.bloatFactor())
                .putReturnsNull(true)
                .removeReturnsNull(true)
                .skipCloseOnExitHook(true);
    }

    /** Whether the files were found not closed in order. */
    public boolean wasRecovered() {
        return files.map(StoreFiles::wasRecovered).orElse(false);
    }

    /** Whether a process that is killed finds its entries again. */
    public boolean isInFile() {
        return files.isPresent();
    }

    /**
     * Stores a value under a key that is not there.
     *
     * @return false when it does not fit into the map or onto the disk; nothing is stored then
     */
    public boolean put(byte[] key, byte[] value) {
        if (!findsRoomOnDisk(value.length) || !putInMap(key, value)) {
            return false;
        }
        if (files.isPresent()) {
            files.get().put(key, value);
            files.get().tidy(this::get);
        }
        return true;
    }

    /** What was removed takes room until the log is cleaned. */
    private boolean findsRoomOnDisk(int valueBytes) {
        if (files.isEmpty() || files.get().hasRoomFor(valueBytes)) {
            return true;
        }
        files.get().tidy(this::get);
        return files.get().hasRoomFor(valueBytes);
    }

    /** Stores a short value in the place of one of its length, which takes no room in the map. */
    public void overwrite(byte[] key, byte[] value) {
        byte[] before = getOne(key);
        Invariant.check(
                before != null && before.length == value.length && putOne(key, value),
                "a value has no place of its length");
        if (files.isPresent()) {
            files.get().overwrite(key, value);
            files.get().tidy(this::get);
        }
    }

    private boolean putInMap(byte[] key, byte[] value) {
        if (value.length <= PIECE_BYTES) {
            return putOne(key, value);
        }
        int pieces = (value.length + PIECE_BYTES - 1) / PIECE_BYTES;
        for (int i = 0; i < pieces; i++) {
            int from = i * PIECE_BYTES;
            byte[] piece =
                    Arrays.copyOfRange(value, from, Math.min(value.length, from + PIECE_BYTES));
            if (!putOne(pieceKey(key, i), piece)) {
                removePieces(key, i);
                return false;
            }
        }
        byte[] length = ByteBuffer.allocate(4).putInt(value.length).array();
        if (!putOne(withForm(key, HEAD), length)) {
            removePieces(key, pieces);
            return false;
        }
        return true;
    }

    /**
     * The map tells by these two exceptions that it is full, or that an entry is larger than a
     * segment.
     */
    private boolean putOne(byte[] key, byte[] value) {
        try {
            map.put(key, files.isPresent() ? Checked.of(value) : value);
            return true;
        } catch (ChronicleHashClosedException misuse) {
            throw new InvariantViolation("a map is used after it was closed", misuse);
        } catch (IllegalStateException | IllegalArgumentException full) {
            return false;
        }
    }

    /** The value under a key. */
    public Optional<byte[]> get(byte[] key) {
        byte[] whole = getOne(key);
        if (whole != null) {
            return Optional.of(whole);
        }
        byte[] length = getOne(withForm(key, HEAD));
        return length == null
                ? Optional.empty()
                : Optional.of(join(key, ByteBuffer.wrap(length).getInt()));
    }

    /** Null when there is none: the hot path of every read, hence no Optional. */
    private byte[] getOne(byte[] key) {
        byte[] held = map.get(key);
        return held == null || files.isEmpty() ? held : Checked.read(key, held);
    }

    private byte[] join(byte[] key, int length) {
        byte[] value = new byte[length];
        for (int i = 0, from = 0; from < length; i++) {
            byte[] piece = getOne(pieceKey(key, i));
            if (piece == null) {
                throw new InvariantViolation("piece " + i + " of a stored value is missing");
            }
            System.arraycopy(piece, 0, value, from, piece.length);
            from += piece.length;
        }
        return value;
    }

    /** Drops an entry if it is there. */
    public void remove(byte[] key) {
        if (files.isEmpty()) {
            removeFromMap(key);
            return;
        }
        get(key).ifPresent(value -> {
            removeFromMap(key);
            files.get().remove(key, value.length);
        });
    }

    private void removeFromMap(byte[] key) {
        byte[] headKey = withForm(key, HEAD);
        byte[] length = map.containsKey(key) ? null : getOne(headKey);
        if (length == null) {
            map.remove(key);
            return;
        }
        map.remove(headKey);
        removePieces(key, (ByteBuffer.wrap(length).getInt() + PIECE_BYTES - 1) / PIECE_BYTES);
    }

    private void removePieces(byte[] key, int count) {
        for (int i = 0; i < count; i++) {
            map.remove(pieceKey(key, i));
        }
    }

    /** Shows all entries; the visitor must not change the map. */
    public void forEach(EntryVisitor visitor) {
        map.forEachEntry(entry -> {
            byte[] key = copy(entry.key());
            if (key[0] == WHOLE) {
                int checkedBytes = files.isPresent() ? Checked.CHECKSUM_BYTES : 0;
                visitor.visit(key, Math.toIntExact(entry.value().size()) - checkedBytes);
            } else if (key[0] == HEAD) {
                key[0] = WHOLE;
                visitor.visit(key, ByteBuffer.wrap(copy(entry.value())).getInt());
            }
        });
    }

    /** The map's iteration reuses one array; without a fresh one all keys would be the last one. */
    private static byte[] copy(Data<byte[]> data) {
        return data.getUsing(null);
    }

    private static byte[] withForm(byte[] key, byte form) {
        byte[] changed = key.clone();
        changed[0] = form;
        return changed;
    }

    private static byte[] pieceKey(byte[] key, int index) {
        byte[] piece = Arrays.copyOf(key, key.length + 4);
        piece[0] = PIECE;
        ByteBuffer.wrap(piece).putInt(key.length, index);
        return piece;
    }

    /**
     * Has the device keep every change made before the call, so that it survives the machine. On
     * any thread; takes as long as the device does. Nothing to do for a map in memory.
     */
    public void force() throws IOException {
        if (files.isPresent()) {
            files.get().force();
        }
    }

    /**
     * Closes the files in order and lets others open them; a map in memory gives its memory back.
     * No effect the second time.
     */
    @Override
    public void close() {
        if (!map.isClosed()) {
            map.close();
            files.ifPresent(StoreFiles::closeInOrder);
        }
    }

    /**
     * The store that {@code loader} makes of the entries; when it fails they are given back as they
     * were found.
     */
    public <S> S load(Function<ChronicleEntries, S> loader) {
        boolean loaded = false;
        try {
            S store = loader.apply(this);
            loaded = true;
            return store;
        } finally {
            if (!loaded) {
                abandon();
            }
        }
    }

    /**
     * Gives a map back as the operating system does when its process is killed: the next to open it
     * finds it not closed in order.
     */
    void abandon() {
        if (!map.isClosed()) {
            map.close();
            files.ifPresent(StoreFiles::abandon);
        }
    }
}
