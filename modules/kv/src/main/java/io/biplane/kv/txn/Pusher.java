package io.biplane.kv.txn;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gets other transactions out of the way: pushes their records, recovers those that are staging,
 * and resolves the intents of those that are finished. Source: CockroachDB's {@code intentresolver}
 * and {@code txnrecovery} packages.
 */
public final class Pusher {
    private final TxnRequests requests;

    /** The spans to resolve after each push in flight. */
    private final Map<KvRequest.Push, Set<Span>> pushing = new LinkedHashMap<>();

    public Pusher(Router router, TenantId tenant, NodeId self) {
        this.requests = new TxnRequests(router, tenant, self);
    }

    /**
     * Pushes once. The caller repeats it for as long as the transaction is in its way.
     *
     * @param force whether to end the transaction even if it has not expired
     * @param met where the caller has met its intents or locks
     */
    public void push(TxnMeta holder, boolean force, List<Span> met) {
        KvRequest.Push push = new KvRequest.Push(holder, force);
        boolean isInFlight = pushing.containsKey(push);
        pushing.computeIfAbsent(push, first -> new LinkedHashSet<>()).addAll(met);
        if (isInFlight) {
            return;
        }
        requests.ask(push, seen -> {
            if (seen.isPresent()
                    && seen.get().record().status() == TxnRecord.Status.STAGING
                    && (force || seen.get().record().isExpired(seen.get().now()))) {
                recover(push, seen.get().record());
            } else {
                finish(push, seen, List.of());
            }
        });
    }

    private void recover(KvRequest.Push push, TxnRecord staged) {
        List<KvRequest> queries = staged.writes().stream()
                .<KvRequest>map(key -> new KvRequest.QueryIntent(key, push.txn().id(), staged.at()))
                .toList();
        Consumer<Boolean> decide = isCommitted -> requests.ask(
                new KvRequest.Recover(push.txn(), staged.at(), isCommitted),
                seen -> finish(push, seen, staged.writes()));
        requests.sendAll(queries, replies -> {
            if (replies.stream().anyMatch(Pusher::lacksIntent)) {
                decide.accept(false);
            } else if (replies.stream().allMatch(reply -> reply instanceof BatchReply.Ok)) {
                decide.accept(true);
            } else {
                finish(push, Optional.empty(), List.of());
            }
        });
    }

    private static boolean lacksIntent(BatchReply reply) {
        return reply instanceof BatchReply.Ok ok
                && ok.responses().stream()
                        .anyMatch(response -> response instanceof KvResponse.IntentState state
                                && !state.isFound());
    }

    private void finish(KvRequest.Push push, Optional<TxnRequests.Seen> seen, List<Key> writes) {
        Set<Span> spans = Objects.requireNonNull(pushing.remove(push));
        writes.forEach(key -> spans.add(Span.of(key)));
        seen.map(TxnRequests.Seen::record)
                .filter(TxnRecord::isFinal)
                .ifPresent(record -> requests.resolve(record, spans));
    }
}
