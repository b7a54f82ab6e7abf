package io.biplane.sql.exec;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;

import java.util.ArrayList;
import java.util.List;

/**
 * What one statement did, counted so that the caller can charge virtual CPU time for it. One object
 * per statement, owned by the session's thread and read when the result is there; its many mutable
 * fields are the point of it. A retried statement goes on counting in the same object.
 */
public final class WorkCounters {
    private long tokensParsed;
    private long nodesPlanned;
    private long rowsRead;
    private long rowsReturned;
    private long rowsWritten;
    private long kvRequests;
    private long kvBytesRead;
    private long kvBytesWritten;
    private long planCacheHits;
    private long planCacheMisses;
    private long catalogLoads;
    private long retries;
    private long flows;
    private long flowRows;
    private boolean readsAllRegions;

    /** For each partitioned index of the statement, the partitions that it has not read. */
    private List<List<Span>> unread = List.of();

    /** Tokens of new text; 0 when the plan came from the cache. */
    public long tokensParsed() {
        return tokensParsed;
    }

    /** Nodes of new plans, scalar expressions included; 0 when the plan came from the cache. */
    public long nodesPlanned() {
        return nodesPlanned;
    }

    /** Rows that came from storage. */
    public long rowsRead() {
        return rowsRead;
    }

    public long rowsReturned() {
        return rowsReturned;
    }

    /** Rows put or deleted. */
    public long rowsWritten() {
        return rowsWritten;
    }

    /**
     * Calls of the key-value port that cost a round trip: gets, scan pages, commits with writes.
     */
    public long kvRequests() {
        return kvRequests;
    }

    public long kvBytesRead() {
        return kvBytesRead;
    }

    public long kvBytesWritten() {
        return kvBytesWritten;
    }

    public long planCacheHits() {
        return planCacheHits;
    }

    public long planCacheMisses() {
        return planCacheMisses;
    }

    /**
     * How often the catalog was read from storage because this server's copy was missing or stale.
     */
    public long catalogLoads() {
        return catalogLoads;
    }

    /** Automatic retries after a conflict. */
    public long retries() {
        return retries;
    }

    public void addTokensParsed(long count) {
        tokensParsed += count;
    }

    public void addNodesPlanned(long count) {
        nodesPlanned += count;
    }

    public void addRowsRead(long count) {
        rowsRead += count;
    }

    public void addRowsReturned(long count) {
        rowsReturned += count;
    }

    public void addRowsWritten(long count) {
        rowsWritten += count;
    }

    public void addKvRequest() {
        kvRequests++;
    }

    public void addKvBytesRead(long bytes) {
        kvBytesRead += bytes;
    }

    public void addKvBytesWritten(long bytes) {
        kvBytesWritten += bytes;
    }

    public void addPlanCacheHit() {
        planCacheHits++;
    }

    public void addPlanCacheMiss() {
        planCacheMisses++;
    }

    public void addCatalogLoad() {
        catalogLoads++;
    }

    public void addRetry() {
        retries++;
    }

    /** Flows set up on other instances. */
    public long flows() {
        return flows;
    }

    /** Rows that came from other instances. */
    public long flowRows() {
        return flowRows;
    }

    public void addFlow() {
        flows++;
    }

    public void addFlowRows(long count) {
        flowRows += count;
    }

    /** Whether it has read every partition of an index of a table that is regional by row. */
    public boolean readsAllRegions() {
        return readsAllRegions;
    }

    /** Names the partitions, per index, that {@link #noteRead} counts. */
    public void watch(List<List<Span>> partitions) {
        unread = partitions.stream().<List<Span>>map(ArrayList::new).toList();
    }

    public void noteRead(Span span) {
        for (List<Span> partitions : unread) {
            partitions.removeIf(span::overlaps);
            readsAllRegions |= partitions.isEmpty();
        }
    }

    public void noteRead(List<Key> keys) {
        if (!unread.isEmpty()) {
            keys.forEach(key -> noteRead(Span.of(key)));
        }
    }

    /** All counts, in an order that later ones are added to at the end. */
    public long[] counts() {
        return new long[] {
            tokensParsed,
            nodesPlanned,
            rowsRead,
            rowsReturned,
            rowsWritten,
            kvRequests,
            kvBytesRead,
            kvBytesWritten,
            planCacheHits,
            planCacheMisses,
            catalogLoads,
            retries,
            flows,
            flowRows,
            readsAllRegions ? 1 : 0
        };
    }

    /** Counters that stand at {@code counts}; as many as {@link #counts} gives. */
    public static WorkCounters of(long[] counts) {
        WorkCounters work = new WorkCounters();
        work.tokensParsed = counts[0];
        work.nodesPlanned = counts[1];
        work.rowsRead = counts[2];
        work.rowsReturned = counts[3];
        work.rowsWritten = counts[4];
        work.kvRequests = counts[5];
        work.kvBytesRead = counts[6];
        work.kvBytesWritten = counts[7];
        work.planCacheHits = counts[8];
        work.planCacheMisses = counts[9];
        work.catalogLoads = counts[10];
        work.retries = counts[11];
        work.flows = counts[12];
        work.flowRows = counts[13];
        work.readsAllRegions = counts[14] > 0;
        return work;
    }
}
