package io.biplane.recovery.restore;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.OrderedNumbers;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.Versions;
import io.biplane.sqlserver.bulk.BulkKv;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;

/**
 * A span of a backed-up table, and where its rows go.
 *
 * @param from the table's prefix in the backup, which {@code to} replaces
 * @param indexIds of the table at the restore's time, the primary index first
 */
@NullMarked
record RestoredSpan(Span span, Key from, Key to, List<Long> indexIds) {
    /** Ingests the rows that were live at a time, from each layer's versions of the span. */
    Promise<Counts> ingest(BulkKv bulk, List<List<KeyVersion>> parts, Timestamp time) {
        List<KeyVersion> rows = Versions.liveAt(Versions.merge(parts), time);
        // No job would clear the entries of a dropped or truncated index.
        List<Key> indexes =
                indexIds.stream().map(id -> OrderedNumbers.append(from, id)).toList();
        rows.removeIf(row -> indexes.stream().noneMatch(row.key()::startsWith));
        rows.replaceAll(row -> new KeyVersion(rekey(row.key()), row.at(), row.value()));
        return bulk.ingest(rows).map(_ -> Counts.of(rows, to, indexIds.getFirst()));
    }

    /** The first key of the span in the restored table. */
    Key start() {
        return rekey(span.start());
    }

    private Key rekey(Key key) {
        return to.append(Arrays.copyOfRange(key.bytes(), from.length(), key.length()));
    }

    void write(ByteWriter out) {
        out.varSpan(span).varKey(from).varKey(to).list(indexIds, out::varint);
    }

    static RestoredSpan read(ByteReader in) {
        return new RestoredSpan(in.varSpan(), in.varKey(), in.varKey(), in.list(in::varint));
    }
}
