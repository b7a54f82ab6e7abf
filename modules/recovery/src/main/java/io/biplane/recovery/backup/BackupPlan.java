package io.biplane.recovery.backup;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.format.Coverage;
import io.biplane.recovery.format.Fields;
import io.biplane.recovery.format.Metadata;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.record.JobRecord;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The payload of a backup job.
 *
 * @param uri of the collection
 * @param full the folder of the chain's full backup; empty if this is a full one
 * @param previous the folder of the backup that ends at {@code start}; empty likewise
 * @param start zero for a full backup
 * @param introduced the tables that are exported in full, since no previous backup has them
 * @param primaryIndexes by table, the id of its primary index if that has been replaced
 * @param dropped spans of dropped indexes, which are left out
 */
public record BackupPlan(
        String uri,
        Coverage coverage,
        String full,
        String previous,
        Timestamp start,
        Timestamp end,
        boolean hasRevisionHistory,
        SortedSet<Long> introduced,
        SortedMap<Long, Long> primaryIndexes,
        List<Span> dropped) {
    /** Format 1 has no {@link #primaryIndexes}, and formats 1 and 2 have no {@link #dropped}. */
    private static final int FORMAT = 3;

    /** The parts of a table that are exported. */
    List<Span> exported(long tableId) {
        SpanSet skipped = new SpanSet();
        dropped.stream().filter(coverage.span(tableId)::contains).forEach(skipped::add);
        return skipped.missing(coverage.span(tableId));
    }

    /** The versions of a table that the backup holds. */
    BulkKv.Window window(long tableId) {
        Timestamp after = introduced.contains(tableId) ? Timestamp.ZERO : start;
        return new BulkKv.Window(after, end, hasRevisionHistory);
    }

    /** The index whose entries count as the table's rows. */
    long primaryIndex(long tableId) {
        return primaryIndexes.getOrDefault(tableId, KeyEncoding.PRIMARY_INDEX_ID);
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
        boolean isPlain = primaryIndexes.isEmpty() && dropped.isEmpty();
        ByteWriter out = new ByteWriter(256).varint(isPlain ? 1 : FORMAT).text(uri);
        coverage.write(out);
        out.text(full).text(previous).timestamp(start).timestamp(end).bool(hasRevisionHistory);
        Fields.writeIds(out, introduced);
        if (!isPlain) {
            out.varint(primaryIndexes.size());
            primaryIndexes.forEach((table, index) -> out.varint(table).varint(index));
            out.list(dropped, out::varSpan);
        }
        return out.toBytes();
    }

    /** The plan of a backup job. */
    public static BackupPlan of(JobRecord job) {
        return decode(job.spec().payload());
    }

    static BackupPlan decode(byte[] payload) {
        ByteReader in = new ByteReader(payload);
        int format = in.version(FORMAT);
        return new BackupPlan(
                in.text(),
                Coverage.read(in),
                in.text(),
                in.text(),
                in.timestamp(),
                in.timestamp(),
                in.bool(),
                Fields.readIds(in),
                format == 1 ? new TreeMap<>() : readPrimaryIndexes(in),
                format < 3 ? List.of() : in.list(in::varSpan));
    }

    private static SortedMap<Long, Long> readPrimaryIndexes(ByteReader in) {
        TreeMap<Long, Long> indexes = new TreeMap<>();
        for (int left = in.count(2); left > 0; left--) {
            indexes.put(in.varint(), in.varint());
        }
        return indexes;
    }
}
