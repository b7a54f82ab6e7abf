package io.biplane.kvserver.evaluate;

import static io.biplane.kvserver.evaluate.EvaluatorFixture.bytes;
import static io.biplane.kvserver.evaluate.EvaluatorFixture.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.storage.engine.WriteBatch;

import org.junit.jupiter.api.Test;

import java.util.List;

/** What one range does about the intents of a commit. */
class IntentsTest {
    private static final Key A = key("a");
    private static final Key B = key("b");

    private final EvaluatorFixture range = new EvaluatorFixture();
    private final Timestamp before = range.now();
    private final TxnMeta txn = new TxnMeta(new TxnId(2, 1, 1), A, TxnMeta.NORMAL, range.now());

    private BatchRequest staged(Timestamp at, KvRequest... requests) {
        return range.batch(at, at, requests).withMeta(txn);
    }

    private static KvRequest put(Key key) {
        return new KvRequest.Put(key, bytes("new"));
    }

    private void resolve(Key key, Timestamp commitAt) {
        range.ok(range.batch(new KvRequest.Resolve(Span.of(key), txn.id(), commitAt)));
    }

    private boolean waits(BatchRequest batch) {
        return !range.evaluate(batch).blockedBy().isEmpty();
    }

    @Test
    void a_read_waits_for_an_intent_up_to_the_end_of_its_uncertainty() {
        range.ok(staged(txn.began(), put(B)));

        assertThat(waits(range.batch(before, before, new KvRequest.Get(B)))).isFalse();
        assertThat(waits(range.batch(before, txn.began(), new KvRequest.Get(B))))
                .isTrue();
        assertThat(waits(range.batch(new KvRequest.Scan(new Span(A, key("z")), 9, false))))
                .isTrue();
        assertThat(waits(range.batch(new KvRequest.Get(A)))).isFalse();
    }

    @Test
    void a_refresh_waits_for_an_intent_and_keeps_later_ones_above_it() {
        range.ok(staged(txn.began(), put(B)));
        Timestamp at = range.now();

        assertThat(waits(range.batch(at, at, new KvRequest.Refresh(Span.of(B), before))))
                .isTrue();
        assertThat(waits(range.batch(new KvRequest.Refresh(Span.of(B), before), put(A))))
                .isTrue();
        range.ok(range.batch(at, at, new KvRequest.Refresh(Span.of(A), before)));
        assertThat(range.ok(staged(txn.began(), put(A))).at()).isGreaterThan(at);
    }

    @Test
    void a_late_copy_of_a_batch_neither_moves_a_committed_intent_nor_writes_again() {
        BatchRequest both = staged(txn.began(), put(A), put(B));
        range.ok(both);
        resolve(A, txn.began());

        range.ok(both);
        resolve(A, txn.began());
        resolve(B, txn.began());

        assertThat(range.engine().newestTimestamp(A)).contains(txn.began());
        assertThat(range.engine().newestTimestamp(B)).contains(txn.began());
        assertThat(waits(range.batch(put(A), put(B)))).isFalse();
    }

    private static BatchRequest as(TenantId tenant, BatchRequest batch) {
        return new BatchRequest(
                tenant,
                batch.txn(),
                batch.readAt(),
                batch.uncertainTo(),
                batch.requests(),
                batch.header());
    }

    @Test
    void a_fence_refuses_intents_and_staging_but_not_resolution() {
        TenantId tenant = new TenantId(3);
        range.ok(as(tenant, staged(txn.began(), put(A))));
        WriteBatch.Builder fence = WriteBatch.builder();
        new Fences(range.engine(), EvaluatorFixture.RANGE.id())
                .raise(new KvRequest.Fence(TenantKeys.span(tenant), 1), fence);
        range.engine().apply(fence.build());

        for (KvRequest late : List.of(put(B), new KvRequest.Stage(txn, List.of(A)))) {
            assertThat(range.run(as(tenant, staged(txn.began(), late))))
                    .isInstanceOf(BatchReply.Unauthorized.class);
        }
        resolve(A, txn.began());
        assertThat(range.engine().newestTimestamp(A)).contains(txn.began());
    }
}
