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
 * @param header its options
 */
public record BatchRequest(
        TenantId tenant,
        TxnId txn,
        Timestamp readAt,
        Timestamp uncertainTo,
        List<KvRequest> requests,
        BatchHeader header) {
    public BatchRequest {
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
        if (header.locking().strength() != Locking.Strength.NONE
                && (header.meta().isEmpty()
                        || !requests.stream().allMatch(KvRequest::returnsRows))) {
            throw new IllegalArgumentException(
                    "a locking read needs a transaction, and can only get and scan");
        }
    }

    /** A batch with the default header. */
    public BatchRequest(
            TenantId tenant,
            TxnId txn,
            Timestamp readAt,
            Timestamp uncertainTo,
            List<KvRequest> requests) {
        this(tenant, txn, readAt, uncertainTo, requests, BatchHeader.DEFAULT);
    }

    public Timestamp deadline() {
        return header.deadline();
    }

    public long epoch() {
        return header.epoch();
    }

    public Optional<TxnMeta> meta() {
        return header.meta();
    }

    public Locking locking() {
        return header.locking();
    }

    public List<ObservedTimestamp> observed() {
        return header.observed();
    }

    public boolean isBackground() {
        return header.isBackground();
    }

    public TxnView view() {
        return header.view();
    }

    public BatchRequest withView(TxnView view) {
        return view.equals(view())
                ? this
                : with(new BatchHeader(
                        deadline(), epoch(), meta(), locking(), observed(), isBackground(), view));
    }

    public BatchRequest withDeadline(Timestamp deadline) {
        return with(new BatchHeader(
                deadline, epoch(), meta(), locking(), observed(), isBackground(), view()));
    }

    public BatchRequest withEpoch(long epoch) {
        return with(new BatchHeader(
                deadline(), epoch, meta(), locking(), observed(), isBackground(), view()));
    }

    public BatchRequest withMeta(TxnMeta meta) {
        return with(new BatchHeader(
                deadline(),
                epoch(),
                Optional.of(meta),
                locking(),
                observed(),
                isBackground(),
                view()));
    }

    public BatchRequest withLocking(Locking locking) {
        return with(new BatchHeader(
                deadline(), epoch(), meta(), locking, observed(), isBackground(), view()));
    }

    public BatchRequest withObserved(List<ObservedTimestamp> observed) {
        return with(new BatchHeader(
                deadline(), epoch(), meta(), locking(), observed, isBackground(), view()));
    }

    public BatchRequest withBackground(boolean isBackground) {
        return isBackground == isBackground()
                ? this
                : with(new BatchHeader(
                        deadline(), epoch(), meta(), locking(), observed(), isBackground, view()));
    }

    private BatchRequest with(BatchHeader next) {
        return new BatchRequest(tenant, txn, readAt, uncertainTo, requests, next);
    }

    /**
     * This read at a time that the router has chosen: without deadline, epoch or clock readings.
     */
    public BatchRequest readingAt(Timestamp at, Timestamp limit) {
        return new BatchRequest(
                tenant,
                txn,
                at,
                limit,
                requests,
                new BatchHeader(
                        Timestamp.MAX, 0, meta(), locking(), List.of(), isBackground(), view()));
    }

    /**
     * The batch as the holder of {@code lease} evaluates it. Versions up to the lease's start stay
     * uncertain, because another node's clock has given them their timestamps.
     */
    public BatchRequest narrowedUnder(Lease lease) {
        for (ObservedTimestamp reading : observed()) {
            Timestamp limit = reading.at().max(lease.start()).max(readAt);
            if (reading.node().equals(lease.holder()) && uncertainTo.isAfter(limit)) {
                return new BatchRequest(tenant, txn, readAt, limit, requests, header)
                        .withObserved(List.of());
            }
        }
        return this;
    }

    /**
     * Whether it reads rows at a given time with uncertainty. The sender knows that time, so the
     * leaseholder's {@link BatchReply.Ok} carries its clock instead, as an
     * {@link ObservedTimestamp}. The router puts the read time back.
     */
    public boolean observesClock() {
        return !readAt.isZero()
                && uncertainTo.isAfter(readAt)
                && !locking().strength().isForWrite()
                && requests.stream().allMatch(KvRequest::returnsRows);
    }

    /** Whether it locks the rows that it returns. */
    public boolean isLockingRead() {
        return locking().strength() != Locking.Strength.NONE;
    }

    /** Whether it reads without locks, and leaves out the rows that others have locked. */
    public boolean onlySkipsLocked() {
        return !isLockingRead()
                && locking().policy() == Locking.Wait.SKIP_LOCKED
                && requests.stream().allMatch(KvRequest::returnsRows);
    }

    /** Whether it is one range's part of a commit over ranges, staged at {@link #readAt}. */
    public boolean laysIntents() {
        return meta().isPresent() && !readAt.isZero() && writes();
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

    /**
     * Whether the replica chooses the time of a historical read, from {@link #readAt} up to
     * {@link #deadline}. With {@link Locking.Wait#NOWAIT} only the nearest one may serve it.
     */
    public boolean hasBoundedStaleness() {
        return isHistorical()
                && !deadline().equals(Timestamp.MAX)
                && requests.stream().allMatch(KvRequest::returnsRows);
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
