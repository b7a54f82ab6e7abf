package io.biplane.kv.config;

import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.settings.kv.Nanos;

/**
 * CPU time in nanoseconds of the key-value layer's work on a core at nominal speed. A core is what
 * clouds sell as two vCPUs. Latency by queueing follows from these figures.
 *
 * <p>What a whole operation costs is published: one node with 32 vCPUs answers 72,000 operations of
 * the load kv95 a second (cockroachdb/cockroach#62998), so that one takes 223 µs of a core. With
 * {@code SqlCostModel}'s share a simulated node does as many ({@code CoreThroughputTest}). How that
 * sum is split over the parts is our choice where a parameter names no source.
 *
 * @param rpcNanos taking one message of the layer off the wire or putting one on it: decoding,
 *     dispatch. No source found
 * @param readNanos evaluating a point read: latches, index, value. No source found
 * @param writeNanos evaluating a write: the same plus conflict checks and building its effect. No
 *     source found
 * @param rowNanos each further row of a scan, sequential access. With the SQL layer's share 3 µs:
 *     counting 60 million rows took one node 3 minutes (cockroachdb/cockroach#19288)
 * @param applyNanos applying one committed command to the engine. No source found
 * @param appendNanos handling one Raft entry or message: framing, log write hand-off. No source
 *     found
 */
public record KvCostModel(
        long rpcNanos,
        long readNanos,
        long writeNanos,
        long rowNanos,
        long applyNanos,
        long appendNanos) {
    /** All work is free: the fast path of the simulation. */
    public static final KvCostModel FREE = new KvCostModel(0, 0, 0, 0, 0, 0);

    /** The defaults. */
    public static KvCostModel defaults() {
        return new KvCostModel(
                15 * Nanos.MICROS,
                40 * Nanos.MICROS,
                60 * Nanos.MICROS,
                Nanos.MICROS,
                25 * Nanos.MICROS,
                15 * Nanos.MICROS);
    }

    /** Cost of evaluating a batch that gave this reply. */
    public long evaluationNanos(BatchRequest batch, BatchReply reply) {
        long nanos = 0;
        for (KvRequest request : batch.requests()) {
            nanos += request.isRead() ? readNanos : writeNanos;
            if (request instanceof KvRequest.Ingest ingest) {
                nanos += ingest.versions().size() * rowNanos;
            }
        }
        if (reply instanceof BatchReply.Ok ok) {
            for (KvResponse response : ok.responses()) {
                nanos += response.rowsVisited() * rowNanos;
            }
        }
        return nanos;
    }
}
