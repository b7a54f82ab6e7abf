package io.biplane.sqlserver.transaction;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KnownRows;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.KvResponse.Row;
import io.biplane.kv.api.Locking;
import io.biplane.sql.catalog.CatalogKeys;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A SQL server's copy of the rows of its catalog, with which a scan of them reads only what has
 * changed. The scan still goes to the range, with the same latches, waits and conflicts, and its
 * caller gets all rows. A row that has not changed stays the same object.
 */
@NullMarked
public final class CatalogRows {
    /** Fewer rows are read whole, and need no index in the engine. Our choice. */
    private static final int ROWS_MIN = 32;

    private static final Comparator<Row> BY_KEY = Comparator.comparing(Row::key);

    /** @param rows ordered by key */
    private record Copy(List<Row> rows, KnownRows name) {
        static final Copy EMPTY = new Copy(List.of(), KnownRows.NONE);

        Copy with(KvResponse.Delta delta) {
            if (delta.written().isEmpty() && delta.removed().isEmpty()) {
                return new Copy(rows, delta.result());
            }
            List<Row> next = new ArrayList<>(rows);
            for (Key key : delta.removed()) {
                next.remove(Collections.binarySearch(next, new Row(key, new byte[0]), BY_KEY));
            }
            for (Row row : delta.written()) {
                int index = Collections.binarySearch(next, row, BY_KEY);
                if (index >= 0) {
                    next.set(index, row);
                } else {
                    next.add(-index - 1, row);
                }
            }
            return new Copy(List.copyOf(next), delta.result());
        }

        KvResponse.Rows page(int maxRows) {
            return rows.size() <= maxRows
                    ? new KvResponse.Rows(rows, Optional.empty())
                    : new KvResponse.Rows(
                            rows.subList(0, maxRows),
                            Optional.of(rows.get(maxRows).key()));
        }
    }

    private final List<Span> spans;

    /** For each span; absent until a scan of it has returned {@link #ROWS_MIN} rows. */
    private final List<Optional<Copy>> copies;

    public CatalogRows(Key tenantPrefix) {
        spans = List.of(
                CatalogKeys.descriptors(tenantPrefix),
                CatalogKeys.markersAndDescriptors(tenantPrefix));
        copies = new ArrayList<>(Collections.nCopies(spans.size(), Optional.empty()));
    }

    /** The reply to a batch, which {@code sender} sends in this or an equivalent form. */
    Promise<BatchReply> send(
            BatchRequest batch, Function<BatchRequest, Promise<BatchReply>> sender) {
        for (int i = 0; i < batch.requests().size(); i++) {
            if (batch.requests().get(i) instanceof KvRequest.Scan scan
                    && spans.contains(scan.span())
                    && !scan.reverse()
                    && !batch.writes()
                    && batch.locking().strength() == Locking.Strength.NONE) {
                return send(batch, i, scan, sender);
            }
        }
        return sender.apply(batch);
    }

    private Promise<BatchReply> send(
            BatchRequest batch,
            int index,
            KvRequest.Scan scan,
            Function<BatchRequest, Promise<BatchReply>> sender) {
        int span = spans.indexOf(scan.span());
        // Other scans may replace the copy before this one is answered.
        Optional<Copy> base = copies.get(span);
        List<KvRequest> requests = new ArrayList<>(batch.requests());
        requests.set(
                index,
                new KvRequest.Scan(scan.span(), scan.maxRows(), false, base.map(Copy::name)));
        return sender.apply(new BatchRequest(
                        batch.tenant(),
                        batch.txn(),
                        batch.readAt(),
                        batch.uncertainTo(),
                        requests,
                        batch.header()))
                .map(reply -> {
                    if (!(reply instanceof BatchReply.Ok(List<KvResponse> answers, var at))) {
                        return reply;
                    }
                    if (answers.get(index) instanceof KvResponse.Delta delta) {
                        Copy next = base.orElseThrow().with(delta);
                        copies.set(span, Optional.of(next));
                        List<KvResponse> responses = new ArrayList<>(answers);
                        responses.set(index, next.page(scan.maxRows()));
                        return new BatchReply.Ok(responses, at);
                    }
                    boolean isLarge = answers.get(index).rowsVisited() >= ROWS_MIN;
                    copies.set(span, isLarge ? Optional.of(Copy.EMPTY) : Optional.empty());
                    return reply;
                });
    }
}
