package io.biplane.kv.txn;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnRecord;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Sends requests about records and intents. All of them may be repeated safely. */
final class TxnRequests {
    /**
     * A record as its leaseholder has it.
     *
     * @param now the leaseholder's clock
     */
    record Seen(TxnRecord record, Timestamp now) {}

    private final Router router;
    private final TenantId tenant;
    private final TxnId batchId;

    TxnRequests(Router router, TenantId tenant, NodeId self) {
        this.router = router;
        this.tenant = tenant;
        this.batchId = new TxnId(self.value(), 0, 0);
    }

    /** The record in a reply, if it has one. */
    static Optional<Seen> seen(BatchReply reply) {
        return reply instanceof BatchReply.Ok ok
                        && ok.responses().get(0) instanceof KvResponse.TxnState state
                ? Optional.of(new Seen(state.record(), ok.at()))
                : Optional.empty();
    }

    /** Passes on the record after the request, or nothing if its range did not answer. */
    void ask(KvRequest.OfRecord request, Consumer<Optional<Seen>> then) {
        sendAll(List.of(request), replies -> then.accept(seen(replies.get(0))));
    }

    /** Sends requests to their ranges in parallel, and passes on the reply of each range. */
    void sendAll(List<KvRequest> requests, Consumer<List<BatchReply>> then) {
        BatchRequest batch =
                new BatchRequest(tenant, batchId, Timestamp.ZERO, Timestamp.ZERO, requests);
        router.send(batch, routed -> {
            if (routed instanceof Routed.Replied replied) {
                then.accept(List.of(replied.reply()));
                return;
            }
            List<List<KvRequest>> groups = ((Routed.Divided) routed).groups();
            List<List<BatchReply>> answered = new ArrayList<>();
            for (List<KvRequest> group : groups) {
                sendAll(group, replies -> {
                    answered.add(replies);
                    if (answered.size() == groups.size()) {
                        then.accept(answered.stream().flatMap(List::stream).toList());
                    }
                });
            }
        });
    }

    /**
     * Resolves the intents and locks of a finished transaction in the record's writes and in
     * {@code spans}. What fails here is resolved by the next request that meets it.
     */
    void resolve(TxnRecord record, Collection<Span> spans) {
        Set<Span> all = new LinkedHashSet<>(spans);
        record.writes().forEach(key -> all.add(Span.of(key)));
        if (all.isEmpty()) {
            return;
        }
        List<KvRequest> requests = all.stream()
                .<KvRequest>map(span -> new KvRequest.Resolve(span, record.txn().id(), record.at()))
                .toList();
        sendAll(requests, replies -> {
            if (!record.writes().isEmpty()
                    && replies.stream().allMatch(reply -> reply instanceof BatchReply.Ok)) {
                ask(new KvRequest.Forget(record.txn()), forgotten -> {});
            }
        });
    }
}
