package io.biplane.kvserver.lock;

import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.WaitEdge;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * For the transactions anchored in a range, the chains of waiting transactions that lead to them. A
 * chain is forgotten unless it is reported again, so nobody has to withdraw it.
 */
public final class Dependents {
    /** Our choice. It bounds the memory that a hostile client can take. */
    private static final int CHAINS_MAX = 100_000;

    private record Chain(TxnMeta to, WaitEdge start) {}

    private final Map<TxnMeta, Set<WaitEdge>> byTxn = new LinkedHashMap<>();

    /** When each chain was last reported, the oldest first. */
    private final Map<Chain, Long> reported = new LinkedHashMap<>();

    /** Notes the chains of a probe, and returns all that lead to its transaction. */
    public List<WaitEdge> exchange(KvRequest.Probe probe, long nowNanos) {
        for (WaitEdge start : probe.waiters()) {
            Chain chain = new Chain(probe.txn(), start);
            reported.remove(chain);
            reported.put(chain, nowNanos);
            byTxn.computeIfAbsent(probe.txn(), first -> new LinkedHashSet<>()).add(start);
        }
        forgetOld(nowNanos);
        return List.copyOf(byTxn.getOrDefault(probe.txn(), Collections.emptySet()));
    }

    private void forgetOld(long nowNanos) {
        while (!reported.isEmpty()) {
            Map.Entry<Chain, Long> oldest = reported.entrySet().iterator().next();
            if (nowNanos - oldest.getValue() < WaitEdge.VALID_NANOS
                    && reported.size() <= CHAINS_MAX) {
                return;
            }
            Chain chain = oldest.getKey();
            reported.remove(chain);
            byTxn.computeIfPresent(chain.to(), (txn, starts) -> {
                starts.remove(chain.start());
                return starts.isEmpty() ? null : starts;
            });
        }
    }
}
