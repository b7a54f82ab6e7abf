package io.biplane.recovery.backup;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.format.Coverage;
import io.biplane.recovery.format.Fields;
import io.biplane.recovery.format.Metadata;
import io.biplane.recovery.progress.SpanSet;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.record.JobRecord;

import java.util.List;
import java.util.SortedSet;

/**
 * The payload of a backup job.
 *
 * @param uri of the collection
 * @param full the folder of the chain's full backup; empty if this is a full one
 * @param previous the folder of the backup that ends at {@code start}; empty likewise
 * @param start zero for a full backup
 * @param introduced the tables that are exported in full, since no previous backup has them
 */
public record BackupPlan(
        String uri,
        Coverage coverage,
        String full,
        String previous,
        Timestamp start,
        Timestamp end,
        boolean hasRevisionHistory,
        SortedSet<Long> introduced) {
    private static final int FORMAT = 1;

    /** The versions of a table that the backup holds. */
    BulkKv.Window window(long tableId) {
        Timestamp after = introduced.contains(tableId) ? Timestamp.ZERO : start;
        return new BulkKv.Window(after, end, hasRevisionHistory);
    }

    /** The oldest time that the job reads. */
    Timestamp protectedAt() {
        return start.isZero() ? end : start;
    }

    /** All spans that the job reads. */
    public List<Span> spans() {
        SpanSet spans = new SpanSet();
        Metadata.spans(coverage).forEach(spans::add);
        coverage.tables().forEach(table -> spans.add(coverage.span(table)));
        return spans.spans();
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter(256).varint(FORMAT).text(uri);
        coverage.write(out);
        out.text(full).text(previous).timestamp(start).timestamp(end).bool(hasRevisionHistory);
        Fields.writeIds(out, introduced);
        return out.toBytes();
    }

    /** The plan of a backup job. */
    public static BackupPlan of(JobRecord job) {
        ByteReader in = new ByteReader(job.spec().payload());
        in.version(FORMAT);
        return new BackupPlan(
                in.text(),
                Coverage.read(in),
                in.text(),
                in.text(),
                in.timestamp(),
                in.timestamp(),
                in.bool(),
                Fields.readIds(in));
    }
}
