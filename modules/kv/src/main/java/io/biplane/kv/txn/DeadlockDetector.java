package io.biplane.kv.txn;

import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.WaitEdge;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Finds cycles of waiting transactions by edge chasing. A waiter reads at its own anchor which
 * chains lead to it, and passes them on with its own to the anchor of the holder. A chain travels
 * only through transactions that outrank its start, so exactly one member of a cycle gets its own
 * back: the one of the lowest rank.
 *
 * <p>Source: Sinha and Natarajan, "A Priority Based Distributed Deadlock Detection Algorithm"
 * (1985). CockroachDB's {@code txnwait} also collects a transaction's dependents at its record.
 */
final class DeadlockDetector {
    private final TxnRequests requests;
    private final LongSupplier nowNanos;
    private final BiConsumer<OpenTxn, TxnId> onVictim;

    /** @param onVictim takes the transaction that must abort, and the one that it waits for */
    DeadlockDetector(
            TxnRequests requests, LongSupplier nowNanos, BiConsumer<OpenTxn, TxnId> onVictim) {
        this.requests = requests;
        this.nowNanos = nowNanos;
        this.onVictim = onVictim;
    }

    /** Takes the chains one step further. Called repeatedly for as long as the wait lasts. */
    void onWaiting(OpenTxn txn, TxnMeta holder) {
        txn.waitsFor.put(holder.id(), nowNanos.getAsLong());
        if (txn.probing.add(holder.id())) {
            probe(txn.meta, List.of(), chains -> onChains(txn, holder, chains));
        }
    }

    private void onChains(OpenTxn txn, TxnMeta holder, List<WaitEdge> chains) {
        List<WaitEdge> onward = new ArrayList<>(List.of(new WaitEdge(txn.meta, holder.id())));
        for (WaitEdge chain : chains) {
            if (!chain.waiter().equals(txn.meta)) {
                onward.add(chain);
            } else if (stillWaits(txn, chain.holder()) && stillWaits(txn, holder.id())) {
                onVictim.accept(txn, chain.holder());
                return;
            }
        }
        onward.removeIf(chain -> chain.waiter().outranks(holder));
        if (onward.isEmpty() || !stillWaits(txn, holder.id())) {
            txn.probing.remove(holder.id());
        } else {
            probe(holder, onward, ignored -> txn.probing.remove(holder.id()));
        }
    }

    private boolean stillWaits(OpenTxn txn, TxnId holder) {
        Long seenNanos = txn.waitsFor.get(holder);
        return seenNanos != null && nowNanos.getAsLong() - seenNanos < WaitEdge.VALID_NANOS;
    }

    private void probe(TxnMeta txn, List<WaitEdge> chains, Consumer<List<WaitEdge>> then) {
        requests.sendAll(
                List.of(new KvRequest.Probe(txn, chains)),
                replies -> then.accept(
                        replies.get(0) instanceof BatchReply.Ok ok
                                ? ((KvResponse.Waiters) ok.responses().get(0)).edges()
                                : List.of()));
    }
}
