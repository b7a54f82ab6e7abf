package io.biplane.kvserver.replica;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.TxnRecord;
import io.biplane.kvserver.evaluate.TxnRecords;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.settings.kv.Nanos;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * Removes the records of old transactions on a leaseholder, and pushes those that were abandoned. A
 * finished record never changes, so its removal needs no latch.
 */
@NullMarked
final class TxnSweeper {
    /** Our choice: a quarter of the time for which a record is kept. */
    private static final long INTERVAL_NANOS = 30 * Nanos.SECONDS;

    private final ReplicaContext context;
    private final Leasing leasing;
    private final Requests.Host host;
    private final TxnRecords records;
    private long dueAtNanos;

    TxnSweeper(ReplicaContext context, Leasing leasing, Requests.Host host) {
        this.context = context;
        this.leasing = leasing;
        this.host = host;
        this.records = new TxnRecords(context.engine(), context.range());
    }

    void sweepIfDue(long nowNanos) {
        if (nowNanos < dueAtNanos || !leasing.holds()) {
            return;
        }
        dueAtNanos = nowNanos + INTERVAL_NANOS;
        List<TxnRecord> all = records.all();
        if (all.isEmpty() || !leasing.maySatisfy()) {
            return;
        }
        Timestamp now = context.node().views().clock().now();
        WriteBatch.Builder removals = WriteBatch.builder();
        for (TxnRecord record : all) {
            if (!record.isFinal() || !record.writes().isEmpty()) {
                if (record.isExpired(now)) {
                    context.push(record.txn(), false, List.of());
                }
            } else if (TxnRecord.isOld(record.txn(), now)) {
                records.remove(record, removals);
            }
        }
        WriteBatch effect = removals.build();
        if (!effect.isEmpty()) {
            host.propose(effect, Proposals.Waiter.NOBODY);
        }
    }
}
