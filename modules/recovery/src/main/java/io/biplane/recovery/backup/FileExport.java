package io.biplane.recovery.backup;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.DataFile;
import io.biplane.settings.registry.ByteSize;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.context.ControlContext;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes one data file of a backup at a time, on the coordinator or on any other node. */
@NullMarked
final class FileExport {
    private static final Setting<ByteSize> FILE_SIZE =
            Setting.bytes("bulkio.backup.file_size", SettingScope.APPLICATION);

    /**
     * Caps the setting. Our choice: simulated tables are small, and a file is a unit of progress.
     */
    private static final int BYTES_MAX = 2 << 20;

    /** Raises that cap for large rows. Preloaded rows then make files of the default 128 MiB. */
    private static final int ROWS_MIN = 8;

    private final ControlContext context;
    private final BackupPlan plan;
    private final BackupCollection collection;
    private final String folder;
    private final long fileBytes;

    /**
     * @param file empty if the start of the span has no versions
     * @param rest of the span
     * @param gcThreshold the highest that an export has met
     */
    record Result(Optional<DataFile> file, Optional<Span> rest, Timestamp gcThreshold) {
        long bytes() {
            return file.map(written -> written.counts().bytes()).orElse(0L);
        }

        void write(ByteWriter out) {
            out.bool(file.isPresent());
            file.ifPresent(written -> written.write(out));
            out.bool(rest.isPresent());
            rest.ifPresent(out::varSpan);
            out.timestamp(gcThreshold);
        }

        static Result read(ByteReader in) {
            return new Result(
                    in.bool() ? Optional.of(DataFile.read(in)) : Optional.empty(),
                    in.bool() ? Optional.of(in.varSpan()) : Optional.empty(),
                    in.timestamp());
        }
    }

    /** The versions of a file that is being filled. */
    private final class Content {
        private final List<KeyVersion> versions = new ArrayList<>();
        private Timestamp gcThreshold = Timestamp.ZERO;
        private long bytes;
        private long largestBytes;

        void add(BulkKv.Page page) {
            gcThreshold = gcThreshold.max(page.gcThreshold());
            versions.addAll(page.versions());
            for (KeyVersion version : page.versions()) {
                bytes += version.bytes();
                largestBytes = Math.max(largestBytes, version.bytes());
            }
        }

        long roomBytes() {
            return Math.min(fileBytes, Math.max(BYTES_MAX, ROWS_MIN * largestBytes)) - bytes;
        }
    }

    FileExport(
            ControlContext context, BackupPlan plan, BackupCollection collection, String folder) {
        this.context = context;
        this.plan = plan;
        this.collection = collection;
        this.folder = folder;
        this.fileBytes = Math.max(1, FILE_SIZE.in(context.server().settings()).count());
    }

    /** The part of a span that lies before its rest. */
    static Span covered(Span span, Optional<Span> rest) {
        return new Span(span.start(), rest.map(Span::start).orElse(span.end()));
    }

    /** Writes the start of a span as one file. */
    Promise<Result> export(long tableId, Span span) {
        Content content = new Content();
        return fill(span, plan.window(tableId), content)
                .flatMap(rest -> write(tableId, covered(span, rest), content.versions)
                        .map(file -> new Result(file, rest, content.gcThreshold)));
    }

    /** Adds pages until they fill a file; returns the rest of the span. */
    private Promise<Optional<Span>> fill(Span span, BulkKv.Window window, Content content) {
        return Async.<Span, Optional<Span>>loop(
                span,
                rest -> context.bulk()
                        .exportPage(rest, window, (int)
                                Math.min(content.roomBytes(), BulkKv.PAGE_BYTES))
                        .then(content::add)
                        .map(page -> page.resume().isPresent() && content.roomBytes() > 0
                                ? Async.again(page.resume().get())
                                : Async.end(page.resume())));
    }

    private Promise<Optional<DataFile>> write(long tableId, Span span, List<KeyVersion> versions) {
        if (versions.isEmpty()) {
            return Promise.ready(Optional.empty());
        }
        byte[] content = DataFile.encode(versions);
        Counts counts = Counts.of(
                versions, plan.coverage().span(tableId).start(), plan.primaryIndex(tableId));
        DataFile file = new DataFile(DataFile.digest(content), tableId, span, counts);
        context.server().services().charge(counts.cpuNanos());
        return context.timers()
                .sleep(Duration.ZERO)
                .andThen(() -> collection.write(folder, file, content).map(_ -> Optional.of(file)));
    }
}
