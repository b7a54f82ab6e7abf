package io.biplane.kvserver.store;

import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.settings.zone.SpanConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Fences and reverts on running nodes. */
class FenceTest {
    private static final TenantId TENANT = new TenantId(3);
    private static final Span ALL = TenantKeys.span(TENANT);
    private static final Key A = TenantKeys.table(TENANT, 104);
    private static final Key B = TenantKeys.table(TENANT, 105);

    private final KvCluster cluster = KvCluster.ready(
                    KvCluster.Spec.of(3).ranges(1).config(KvCluster::noLogs))
            .configure(Map.of());

    /** The node that sends. */
    private int gateway = 1;

    @AfterEach
    void close() {
        cluster.close();
    }

    private BatchRequest batch(long epoch, KvRequest request) {
        return new BatchRequest(
                        TenantId.SYSTEM,
                        cluster.newTxn(gateway),
                        Timestamp.ZERO,
                        Timestamp.ZERO,
                        List.of(request))
                .withEpoch(epoch);
    }

    private BatchReply ask(long epoch, KvRequest request) {
        return cluster.ask(gateway, batch(epoch, request));
    }

    private BatchReply.Ok ok(KvRequest request) {
        BatchReply reply = ask(0, request);
        assertThat(reply).isInstanceOf(BatchReply.Ok.class);
        return (BatchReply.Ok) reply;
    }

    private Timestamp put(Key key, String value) {
        return ((BatchReply.Ok) cluster.put(gateway, key, value)).at();
    }

    private static KvRequest history(Key key) {
        return new KvRequest.Ingest(
                List.of(new KeyVersion(key, Timestamp.of(1), Optional.of(new byte[] {'h'}))), true);
    }

    private void assertFencedAt(long epoch, Key key) {
        assertThat(ask(epoch - 1, history(key))).isInstanceOf(BatchReply.Rejected.class);
        assertThat(ask(epoch, history(key))).isInstanceOf(BatchReply.Ok.class);
    }

    @Test
    void when_aRangeIsFenced_then_onlyLateRewritesOfThatVirtualClusterAreRejected() {
        Timestamp before = put(B, "kept");
        BatchRequest early = batch(0, history(B));
        BatchReply answer = cluster.ask(gateway, early);
        ok(new KvRequest.Fence(ALL, 2));
        ok(new KvRequest.Fence(ALL, 1));
        put(B, "written in service");

        assertThat(ask(1, new KvRequest.Revert(ALL, before, Timestamp.ZERO)))
                .isInstanceOf(BatchReply.Rejected.class);
        assertThat(cluster.get(gateway, B)).contains("written in service");
        assertThat(ask(1, history(A))).isInstanceOf(BatchReply.Rejected.class);
        assertThat(cluster.get(gateway, A)).isEmpty();
        assertThat(cluster.ask(gateway, early)).as("a repetition").isEqualTo(answer);
        assertThat(ask(3, history(A))).isInstanceOf(BatchReply.Ok.class);
        assertFencedAt(2, A);
        ok(history(TenantKeys.table(new TenantId(4), 104)));
    }

    @Test
    void when_aFencedRangeSplitsAndMovesBySnapshotAndRestarts_then_bothHalvesStayFenced() {
        gateway = cluster.leaseholder(A).orElseThrow();
        int late = gateway % 3 + 1;
        cluster.host(late).kill();
        ok(new KvRequest.Fence(ALL, 5));
        ok(new KvRequest.Split(B, Timestamp.MAX));
        for (int i = 0; i < 10; i++) {
            put(A, "left");
            cluster.run(SECONDS);
        }
        cluster.boot(late);
        cluster.run(15 * SECONDS);
        assertThat(cluster.changes)
                .anyMatch(seen -> seen.change()
                        .equals(new KvServerChange.SnapshotDelivered(
                                cluster.rangeOf(A), new NodeId(late))));
        cluster.host(late).kill();
        cluster.boot(late);
        cluster.run(10 * SECONDS);

        for (Key key : List.of(A, B)) {
            ok(new KvRequest.RelocateLease(key, new NodeId(late)));
            assertFencedAt(5, key);
            assertThat(cluster.leaseholder(key)).contains(late);
        }
    }

    @Test
    void when_aSpanIsReverted_then_exactlyTheLaterVersionsGoPageByPage() {
        put(A, "a1");
        Timestamp to = put(A, "a2");
        put(A, "a3");
        ok(new KvRequest.Delete(A));
        ok(new KvRequest.Ingest(
                IntStream.range(0, 2_500)
                        .mapToObj(row -> new KeyVersion(
                                B.append((byte) (row >> 8), (byte) row),
                                to,
                                Optional.of(new byte[] {'b'})))
                        .toList(),
                false));

        int pages = 0;
        for (Optional<Key> from = Optional.of(A); from.isPresent(); pages++) {
            KvRequest revert =
                    new KvRequest.Revert(new Span(from.get(), ALL.end()), to, Timestamp.ZERO);
            from = ((KvResponse.Progress) ok(revert).responses().get(0)).resume();
        }

        assertThat(pages).isEqualTo(2);
        assertThat(cluster.get(2, A)).contains("a2");
        KvResponse.RangeInfo range = (KvResponse.RangeInfo)
                ok(new KvRequest.RangeStats(A)).responses().get(0);
        assertThat(range.keyCount()).isEqualTo(1);
        assertThat(range.versionCount()).isEqualTo(2);
    }

    @Test
    void when_theTimeHasBeenCollected_then_aRevertFailsAndRemovesNothing() {
        Timestamp to = put(A, "a1");
        put(A, "a2");
        cluster.configure(
                Map.of(cluster.plan.rangeOf(A).span().start(), SpanConfig.of(3, SECONDS)));
        cluster.run(5 * SECONDS);

        assertThat(ask(0, new KvRequest.Revert(ALL, to, Timestamp.ZERO)))
                .isInstanceOf(BatchReply.BeforeGcThreshold.class);
        assertThat(cluster.get(2, A)).contains("a2");
    }
}
