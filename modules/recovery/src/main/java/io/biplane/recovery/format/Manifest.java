package io.biplane.recovery.format;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.KeyPrinter;

import java.util.List;
import java.util.Optional;

/**
 * The index of one full or incremental backup. It is written last, so a folder with a manifest is a
 * complete backup.
 *
 * @param jobId of the job that wrote it
 * @param previous the folder of the backup that ends at {@code start}; empty for a full backup
 * @param start it holds the changes after this time; zero for a full backup. A table that the
 *     previous backup lacks is held in full.
 * @param end it holds the changes up to and including this time
 * @param revisionsFrom it can be restored to any time from this one on; absent without revision
 *     history
 * @param metadata rows of {@link Metadata#spans}, enough for each time that it can be restored to
 */
public record Manifest(
        long jobId,
        Coverage coverage,
        String previous,
        Timestamp start,
        Timestamp end,
        Optional<Timestamp> revisionsFrom,
        List<DataFile> files,
        List<KeyVersion> metadata) {

    public Manifest {
        files = List.copyOf(files);
        metadata = List.copyOf(metadata);
    }

    public boolean isFull() {
        return previous.isEmpty();
    }

    /** Whether this backup, with those before it, can be restored to {@code time}. */
    public boolean covers(Timestamp time) {
        return time.equals(end)
                || end.isAfter(time)
                        && revisionsFrom.filter(from -> !from.isAfter(time)).isPresent();
    }

    public byte[] encode() {
        return FileKind.MANIFEST.write(out -> {
            out.varint(jobId);
            coverage.write(out);
            out.text(previous).timestamp(start).timestamp(end).bool(revisionsFrom.isPresent());
            revisionsFrom.ifPresent(out::timestamp);
            out.list(files, file -> file.write(out));
            Versions.write(out, metadata);
        });
    }

    /**
     * Fails as {@link FileKind#read} does, and with XX001 if the manifest names keys that are not
     * its own.
     */
    public static Manifest decode(String name, byte[] file) {
        return FileKind.MANIFEST.read(name, file, in -> {
            Manifest manifest = new Manifest(
                    in.varint(),
                    Coverage.read(in),
                    in.text(),
                    in.timestamp(),
                    in.timestamp(),
                    in.bool() ? Optional.of(in.timestamp()) : Optional.empty(),
                    in.list(() -> DataFile.read(in)),
                    Versions.read(in));
            manifest.check();
            return manifest;
        });
    }

    private void check() {
        if (!end.isAfter(start) || isFull() != start.isZero()) {
            throw Versions.malformed("it runs from " + start + " to " + end);
        }
        for (DataFile file : files) {
            if (!coverage.tables().contains(file.tableId())
                    || !coverage.span(file.tableId()).contains(file.span())) {
                throw foreign(file.span().start());
            }
        }
        List<Span> spans = Metadata.spans(coverage);
        for (KeyVersion row : metadata) {
            if (spans.stream().noneMatch(span -> span.contains(row.key()))) {
                throw foreign(row.key());
            }
        }
    }

    private CorruptDataException foreign(Key key) {
        return Versions.malformed(
                "key " + KeyPrinter.print(key) + " is not among the backed-up tables of tenant "
                        + coverage.tenant().value());
    }
}
