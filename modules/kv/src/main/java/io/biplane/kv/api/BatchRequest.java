package io.biplane.kv.api;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Operations that take effect together, atomically and serializably. A batch that writes and spans
 * ranges may hold only refreshes and writes.
 *
 * @param tenant on whose behalf; all keys must lie in its span
 * @param txn identifies the batch: a repeated write batch of the same id takes effect once
 * @param readAt read time; {@link Timestamp#ZERO} lets the leaseholder choose, which is only right
 *     for one range
 * @param uncertainTo values above {@code readAt} up to here may have been written before the read
 *     began in real time and are answered by {@link BatchReply.Uncertain}; equal to {@code readAt}
 *     when there is no doubt, and zero for a {@linkplain #isHistorical historical} read
 * @param requests in order; reads see the writes before them in the batch
 * @param deadline writes take effect below it, or are answered by
 *     {@link BatchReply.DeadlineExceeded}; {@link Timestamp#MAX} for none. Source: CockroachDB
 *     {@code EndTxnRequest.Deadline}
 * @param epoch the fencing token of a virtual cluster's write, or of a request that rewrites its
 *     history; see {@link KvRequest.Fence}
 * @param meta the transaction, if it holds locks or intents. The batch does not wait for those
 * @param locking with a strength, the batch needs {@code meta} and may hold only gets and scans
 * @param observed clock readings that narrow the uncertainty of a read on those nodes
 * @param isBackground whether it may wait for its tenant's other work on an overloaded node
 */
public record BatchRequest(
        TenantId tenant,
        TxnId txn,
        Timestamp readAt,
        Timestamp uncertainTo,
        List<KvRequest> requests,
        Timestamp deadline,
        long epoch,
        Optional<TxnMeta> meta,
        Locking locking,
        List<ObservedTimestamp> observed,
        boolean isBackground) {
    public BatchRequest {
        observed = List.copyOf(observed);
        requests = List.copyOf(requests);
        if (requests.isEmpty()) {
            throw new IllegalArgumentException("a batch needs a request");
        }
        for (KvRequest request : requests) {
            if (requests.size() > 1 && request.isAlone()) {
                throw new IllegalArgumentException(
                        "a paged request, or one about a range, must be alone in its batch");
            }
        }
        if (locking.strength() != Locking.Strength.NONE
                && (meta.isEmpty() || !requests.stream().allMatch(KvRequest::returnsRows))) {
            throw new IllegalArgumentException(
                    "a locking read needs a transaction, and can only get and scan");
        }
    }

    /** A batch of normal priority. */
    public BatchRequest(
            TenantId tenant,
            TxnId txn,
            Timestamp readAt,
            Timestamp uncertainTo,
            List<KvRequest> requests,
            Timestamp deadline,
            long epoch,
            Optional<TxnMeta> meta,
            Locking locking,
            List<ObservedTimestamp> observed) {
        this(
                tenant,
                txn,
                readAt,
                uncertainTo,
                requests,
                deadline,
                epoch,
                meta,
                locking,
                observed,
                false);
    }

    /** A batch without observed timestamps. */
    public BatchRequest(
            TenantId tenant,
            TxnId txn,
            Timestamp readAt,
            Timestamp uncertainTo,
            List<KvRequest> requests,
            Timestamp deadline,
            long epoch,
            Optional<TxnMeta> meta,
            Locking locking) {
        this(tenant, txn, readAt, uncertainTo, requests, deadline, epoch, meta, locking, List.of());
    }

    /** A batch that takes no lock. */
    public BatchRequest(
            TenantId tenant,
            TxnId txn,
            Timestamp readAt,
            Timestamp uncertainTo,
            List<KvRequest> requests,
            Timestamp deadline,
            long epoch,
            Optional<TxnMeta> meta) {
        this(tenant, txn, readAt, uncertainTo, requests, deadline, epoch, meta, Locking.NONE);
    }

    /** A batch of a transaction that holds nothing. */
    public BatchRequest(
            TenantId tenant,
            TxnId txn,
            Timestamp readAt,
            Timestamp uncertainTo,
            List<KvRequest> requests,
            Timestamp deadline,
            long epoch) {
        this(tenant, txn, readAt, uncertainTo, requests, deadline, epoch, Optional.empty());
    }

    /** A batch of the first epoch. */
    public BatchRequest(
            TenantId tenant,
            TxnId txn,
            Timestamp readAt,
            Timestamp uncertainTo,
            List<KvRequest> requests,
            Timestamp deadline) {
        this(tenant, txn, readAt, uncertainTo, requests, deadline, 0);
    }

    /** A batch of the first epoch without a deadline. */
    public BatchRequest(
            TenantId tenant,
            TxnId txn,
            Timestamp readAt,
            Timestamp uncertainTo,
            List<KvRequest> requests) {
        this(tenant, txn, readAt, uncertainTo, requests, Timestamp.MAX);
    }

    public BatchRequest withEpoch(long token) {
        return new BatchRequest(
                tenant,
                txn,
                readAt,
                uncertainTo,
                requests,
                deadline,
                token,
                meta,
                locking,
                observed,
                isBackground);
    }

    public BatchRequest withBackground(boolean mayWait) {
        return mayWait == isBackground
                ? this
                : new BatchRequest(
                        tenant,
                        txn,
                        readAt,
                        uncertainTo,
                        requests,
                        deadline,
                        epoch,
                        meta,
                        locking,
                        observed,
                        mayWait);
    }

    public BatchRequest withMeta(TxnMeta holder) {
        return new BatchRequest(
                tenant,
                txn,
                readAt,
                uncertainTo,
                requests,
                deadline,
                epoch,
                Optional.of(holder),
                locking,
                observed,
                isBackground);
    }

    public BatchRequest withLocking(Locking how) {
        return new BatchRequest(
                tenant,
                txn,
                readAt,
                uncertainTo,
                requests,
                deadline,
                epoch,
                meta,
                how,
                observed,
                isBackground);
    }

    public BatchRequest withObserved(List<ObservedTimestamp> readings) {
        return new BatchRequest(
                tenant,
                txn,
                readAt,
                uncertainTo,
                requests,
                deadline,
                epoch,
                meta,
                locking,
                readings,
                isBackground);
    }

    /**
     * The batch as the holder of {@code lease} evaluates it. Versions up to the lease's start stay
     * uncertain, because another node's clock has given them their timestamps.
     */
    public BatchRequest narrowedUnder(Lease lease) {
        for (ObservedTimestamp reading : observed) {
            Timestamp limit = reading.at().max(lease.start()).max(readAt);
            if (reading.node().equals(lease.holder()) && uncertainTo.isAfter(limit)) {
                return new BatchRequest(
                        tenant, txn, readAt, limit, requests, deadline, epoch, meta, locking);
            }
        }
        return this;
    }

    /** Whether it locks the rows that it returns. */
    public boolean isLockingRead() {
        return locking.strength() != Locking.Strength.NONE;
    }

    /** Whether it is one range's part of a commit over ranges, staged at {@link #readAt}. */
    public boolean laysIntents() {
        return meta.isPresent() && !readAt.isZero() && writes();
    }

    /** The keys whose values it writes, in order. */
    public List<Key> writtenKeys() {
        List<Key> keys = new ArrayList<>(requests.size());
        for (KvRequest request : requests) {
            if (request.writesRow()) {
                keys.add(request.span().start());
            }
        }
        return keys;
    }

    /** Whether it belongs to a transaction that reads at a fixed time of the past. */
    public boolean isHistorical() {
        return uncertainTo.isZero() && !readAt.isZero();
    }

    /** Whether any request writes. */
    public boolean writes() {
        for (KvRequest request : requests) {
            if (!request.isRead()) {
                return true;
            }
        }
        return false;
    }
}
