package io.biplane.recovery.collection;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.FileKind;
import io.biplane.recovery.format.Manifest;
import io.biplane.recovery.format.Metadata;
import io.biplane.recovery.storage.ExternalStorage;
import io.biplane.recovery.storage.StorageUri;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.rpc.JobNodes;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads and writes the files of one collection. */
public final class BackupCollection {
    private static final String LATEST = "LATEST";
    private static final String MANIFEST = "/BACKUP_MANIFEST";
    private static final String LOCK = "/BACKUP-LOCK";
    private static final String INCREMENTALS = "incrementals/";

    private static final DateTimeFormatter FULL_FOLDER = folder("uuuu/MM/dd-HHmmss.SS");
    private static final DateTimeFormatter INCREMENTAL_FOLDER = folder("uuuuMMdd/HHmmss.SS");

    /** Attempts of a job in a row that may find the storage unavailable. Our choice: 8 minutes. */
    private static final int FAILURES_MAX = 20;

    private final String uri;
    private final ExternalStorage storage;

    private BackupCollection(String uri, ExternalStorage storage) {
        this.uri = uri;
        this.storage = storage;
    }

    private static DateTimeFormatter folder(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    /** Opens a collection, which need not exist yet. */
    public static Promise<BackupCollection> open(String written, ControlContext context) {
        String uri = StorageUri.parse(written).forUser(context.user()).toString();
        return ExternalStorage.open(uri, context)
                .map(storage -> new BackupCollection(uri, storage));
    }

    /** Whether a job should try again after {@code failures} attempts without progress. */
    public static boolean isTransient(SqlError error, int failures) {
        return (ExternalStorage.isUnavailable(error) || JobNodes.isLost(error))
                && failures < FAILURES_MAX;
    }

    /** The URI without credentials. It opens the same collection for any user. */
    public String uri() {
        return uri;
    }

    /**
     * The same with an external connection resolved. A job keeps this one, so that it stays in one
     * place if the connection is replaced.
     */
    public String resolvedUri() {
        return storage.uri();
    }

    /** The folders of the complete full backups, by time. */
    public Promise<List<String>> fullBackups() {
        return backupsIn("")
                .map(folders -> folders.stream()
                        .filter(folder -> !folder.startsWith(INCREMENTALS))
                        .toList());
    }

    private Promise<List<String>> backupsIn(String prefix) {
        return storage.list(prefix)
                .map(names -> names.stream()
                        .filter(name -> name.endsWith(MANIFEST))
                        .map(name -> name.substring(0, name.length() - MANIFEST.length()))
                        .sorted()
                        .toList());
    }

    /**
     * A full backup and its incrementals, in the order of their folders. The reading stops at the
     * first that {@code isEnough}, so a later one may be damaged.
     *
     * @param subdirectory as SHOW BACKUPS prints it, or {@link BackupStatement#LATEST}
     */
    public Promise<List<Layer>> layers(String subdirectory, Predicate<Manifest> isEnough) {
        return folderOf(subdirectory)
                .flatMap(full -> backupsIn(INCREMENTALS + full + "/").flatMap(incrementals -> {
                    List<String> folders = new ArrayList<>(List.of(full));
                    folders.addAll(incrementals);
                    return readUntil(folders.iterator(), isEnough);
                }));
    }

    private Promise<List<Layer>> readUntil(Iterator<String> folders, Predicate<Manifest> isEnough) {
        List<Layer> read = new ArrayList<>();
        return Async.during(
                        () -> folders.hasNext()
                                && (read.isEmpty()
                                        || !isEnough.test(read.getLast().manifest())),
                        () -> layer(folders.next()).then(read::add))
                .map(_ -> read);
    }

    private Promise<String> folderOf(String subdirectory) {
        if (!subdirectory.equalsIgnoreCase(BackupStatement.LATEST)) {
            return Promise.ready(subdirectory.replaceAll("^/|/$", ""));
        }
        return storage.read(LATEST)
                .map(file -> FileKind.LATEST.read(
                        describe(LATEST),
                        file.orElseThrow(() -> SqlError.of(
                                                SqlState.UNDEFINED_FILE,
                                                "path does not contain a completed latest backup: "
                                                        + uri)
                                        .hint("Take a full backup first, with BACKUP INTO.")
                                        .toException())
                                .array(),
                        ByteReader::text));
    }

    /** The chain that leads to the newest backup of a subdirectory. */
    public Promise<Chain> newestChain(String subdirectory) {
        return layers(subdirectory, manifest -> false)
                .flatMap(layers -> chain(
                        Collections.max(
                                layers,
                                Comparator.comparing(layer -> layer.manifest().end())),
                        layers));
    }

    /**
     * The chain that ends with {@code last}.
     *
     * @param known layers that need not be read again
     */
    public Promise<Chain> chain(Layer last, List<Layer> known) {
        TreeMap<String, Layer> byFolder = new TreeMap<>();
        known.forEach(layer -> byFolder.put(layer.folder(), layer));
        Deque<Layer> chain = new ArrayDeque<>(List.of(last));
        return Async.during(
                        () -> !chain.getFirst().manifest().isFull(),
                        () -> previous(chain.getFirst(), byFolder).then(chain::addFirst))
                .map(_ -> new Chain(List.copyOf(chain)));
    }

    private Promise<Layer> previous(Layer first, Map<String, Layer> known) {
        Manifest manifest = first.manifest();

        Layer cached = known.get(manifest.previous());
        return (cached == null ? layer(manifest.previous()) : Promise.ready(cached))
                .then(previous -> {
                    if (!previous.manifest().end().equals(manifest.start())
                            || !previous.manifest()
                                    .coverage()
                                    .tenant()
                                    .equals(manifest.coverage().tenant())) {
                        throw FileKind.damaged(
                                describe(first.folder() + MANIFEST),
                                "it does not continue the backup " + previous.folder());
                    }
                });
    }

    /** Reads the manifest in a folder. */
    public Promise<Layer> layer(String folder) {
        String path = folder + MANIFEST;
        return read(path).map(file -> new Layer(folder, Manifest.decode(describe(path), file)));
    }

    /** The metadata of a layer at a time that it covers. */
    public Metadata metadata(Layer layer, Timestamp time) {
        return Metadata.of(describe(layer.folder() + MANIFEST), layer.manifest(), time);
    }

    /** Reads and verifies a data file. */
    public Promise<List<KeyVersion>> data(Layer layer, DataFile file) {
        return data(layer.path(file), file);
    }

    /** The same by the file's {@linkplain Layer#path path}. */
    public Promise<List<KeyVersion>> data(String path, DataFile file) {
        return read(path).map(content -> file.decode(describe(path), content));
    }

    private Promise<byte[]> read(String path) {
        return storage.read(path)
                .map(file -> file.orElseThrow(() -> SqlError.of(
                                        SqlState.UNDEFINED_FILE,
                                        "backup file " + describe(path) + " does not exist")
                                .hint("SHOW BACKUPS IN lists the backups of a collection.")
                                .toException())
                        .array());
    }

    private String describe(String path) {
        return path + " in " + uri;
    }

    /**
     * Takes an unused folder for a backup that ends at {@code end}. Every simulation starts at the
     * same date, and two with one seed have the same ids. So only the storage can tell whether a
     * name is free, and a name that is taken gets a number.
     *
     * @param full the folder of the full backup, for an incremental; otherwise empty
     */
    public Promise<String> claimFolder(String full, Timestamp end) {
        Instant time = Instant.EPOCH.plusNanos(end.wallNanos());
        String name = full.isEmpty()
                ? FULL_FOLDER.format(time)
                : INCREMENTALS + full + "/" + INCREMENTAL_FOLDER.format(time);
        return Async.<Integer, String>loop(1, number -> {
            String folder = number == 1 ? name : name + "-" + number;
            return storage.writeIfAbsent(folder + LOCK, Bytes.wrap(new byte[0]))
                    .map(isFree -> isFree ? Async.end(folder) : Async.again(number + 1));
        });
    }

    /** Writes a data file into a claimed folder. */
    public Promise<?> write(String folder, DataFile file, byte[] content) {
        return storage.write(folder + "/" + file.name(), Bytes.wrap(content));
    }

    /** Completes a backup whose data files are written. A full one becomes the latest. */
    public Promise<?> complete(Layer layer) {
        return storage.write(
                        layer.folder() + MANIFEST, Bytes.wrap(layer.manifest().encode()))
                .flatMap(written -> layer.manifest().isFull()
                        ? pointTo(layer.folder()).unit()
                        : Promise.done());
    }

    private Promise<?> pointTo(String folder) {
        return storage.write(LATEST, Bytes.wrap(FileKind.LATEST.write(out -> out.text(folder))));
    }

    /** Deletes the data files of a backup that will get no manifest. Its folder stays claimed. */
    public Promise<Unit> discard(String folder) {
        return storage.list(folder + "/")
                .flatMap(names -> Workers.forEach(
                        names.stream().filter(name -> !name.endsWith(LOCK)).toList(),
                        storage::delete));
    }
}
