package io.biplane.recovery.backup;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.DataFile;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.record.JobRecord;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The progress of a backup job. Mutable. */
final class BackupState {
    private static final int FORMAT = 1;

    /** The folder that the job has claimed. */
    private final String folder;

    /** The keys whose versions are in {@link #files}. */
    private final SpanSet done;

    private final List<DataFile> files;

    /** The highest GC threshold that an export has met. Earlier revisions may be missing. */
    private Timestamp gcThreshold;

    /** The sum over {@link #files}, which a finished job keeps without them. */
    private Counts counts;

    /** Whether an attempt may have sent the manifest to the storage. */
    private boolean isCompleting;

    BackupState(String folder) {
        this(folder, new SpanSet(), new ArrayList<>(), Timestamp.ZERO, Counts.ZERO, false);
    }

    private BackupState(
            String folder,
            SpanSet done,
            List<DataFile> files,
            Timestamp gcThreshold,
            Counts counts,
            boolean isCompleting) {
        this.folder = folder;
        this.done = done;
        this.files = files;
        this.gcThreshold = gcThreshold;
        this.counts = counts;
        this.isCompleting = isCompleting;
    }

    /** The state in a job's row; absent before the job has claimed a folder. */
    static Optional<BackupState> of(JobRecord job) {
        ByteReader in = new ByteReader(job.progress().state());
        if (in.atEnd()) {
            return Optional.empty();
        }
        in.version(FORMAT);
        return Optional.of(new BackupState(
                in.text(),
                SpanSet.read(in),
                in.list(() -> DataFile.read(in)),
                in.timestamp(),
                Counts.read(in),
                in.bool()));
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter(256).varint(FORMAT).text(folder);
        done.write(out);
        out.list(files, file -> file.write(out));
        out.timestamp(gcThreshold);
        counts.write(out);
        return out.bool(isCompleting).toBytes();
    }

    /** What the row of the finished job keeps. */
    BackupState result() {
        return new BackupState(folder, new SpanSet(), List.of(), gcThreshold, counts, isCompleting);
    }

    String folder() {
        return folder;
    }

    Counts counts() {
        return counts;
    }

    Timestamp gcThreshold() {
        return gcThreshold;
    }

    boolean isCompleting() {
        return isCompleting;
    }

    void beginCompleting() {
        isCompleting = true;
    }

    /** The files in key order. */
    List<DataFile> files() {
        return files.stream()
                .sorted(Comparator.comparing(file -> file.span().start()))
                .toList();
    }

    List<Span> missing(Span span) {
        return done.missing(span);
    }

    void onExport(Timestamp met) {
        gcThreshold = gcThreshold.max(met);
    }

    /** A span is done; it has a file unless it had no versions. */
    void finish(Span span, Optional<DataFile> file) {
        done.add(span);
        file.ifPresent(written -> {
            files.add(written);
            counts = counts.plus(written.counts());
        });
    }
}
