package io.biplane.kvserver.store;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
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
import io.biplane.kv.api.Protection;
import io.biplane.kv.config.KvCostModel;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.evaluate.Latches;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.settings.zone.SpanConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Export, ingest, clear and protected timestamps on running nodes. */
class HistoryTest {
    private static final Key A = KvCluster.key(0, 10);
    private static final Key B = KvCluster.key(0, 20);
    private static final Key BORDER = KvCluster.key(0, 50);
    private static final Key C = KvCluster.key(0, 90);
    private static final Span ALL = new Span(KvCluster.key(0, 0), KvCluster.key(0, 99));
    private static final Key RECORD = Protection.key(TenantId.SYSTEM, 7);

    private final KvCluster cluster =
            KvCluster.ready(KvCluster.Spec.of(3).ranges(1)).configure(Map.of());

    @AfterEach
    void close() {
        cluster.close();
    }

    private Timestamp put(Key key, String value) {
        return ((BatchReply.Ok) cluster.put(1, key, value)).at();
    }

    private Timestamp ok(KvRequest request) {
        return ((BatchReply.Ok) cluster.ask(1, request)).at();
    }

    private BatchReply at(Timestamp time, KvRequest request) {
        return cluster.ask(
                1,
                new BatchRequest(TenantId.SYSTEM, cluster.newTxn(1), time, time, List.of(request)));
    }

    private static <T> T response(BatchReply reply, Class<T> type) {
        assertThat(reply).isInstanceOf(BatchReply.Ok.class);
        return type.cast(((BatchReply.Ok) reply).responses().get(0));
    }

    private Optional<Key> resume(KvRequest request) {
        return response(cluster.ask(1, request), KvResponse.Progress.class).resume();
    }

    /** The values of all pages, with "-" for a delete and "|" between pages. */
    private String export(Timestamp after, Timestamp upTo, boolean allRevisions, int maxBytes) {
        StringJoiner pages = new StringJoiner("|");
        for (Optional<Key> from = Optional.of(ALL.start()); from.isPresent(); ) {
            KvRequest export = new KvRequest.Export(
                    new Span(from.get(), ALL.end()), after, allRevisions, maxBytes);
            KvResponse.Versions page = response(at(upTo, export), KvResponse.Versions.class);
            pages.add(page.versions().stream()
                    .map(version -> version.value()
                            .map(value -> new String(value, StandardCharsets.UTF_8))
                            .orElse("-"))
                    .collect(Collectors.joining(" ")));
            from = page.resume();
        }
        return pages.toString();
    }

    private static KeyVersion version(Key key, Timestamp at, String value) {
        return new KeyVersion(key, at, Optional.of(value.getBytes(StandardCharsets.UTF_8)));
    }

    private void ttl(long nanos) {
        cluster.configure(Map.of(ALL.start(), SpanConfig.of(3, nanos)));
    }

    @Test
    void when_aSpanIsExported_then_thePagesHoldExactlyTheWindow() {
        put(A, "a1");
        Timestamp first = put(B, "b1");
        put(A, "a2");
        put(A, "a3");
        ok(new KvRequest.Delete(B));
        Timestamp second = put(C, "c1");
        put(C, "later");

        assertThat(export(Timestamp.ZERO, first, false, 999)).isEqualTo("a1 b1");
        assertThat(export(Timestamp.ZERO, second, false, 999)).isEqualTo("a3 c1");
        assertThat(export(first, second, false, 999)).isEqualTo("a3 - c1");
        assertThat(export(first, second, true, 999)).isEqualTo("a3 a2 - c1");
        assertThat(export(Timestamp.ZERO, second, true, 1)).isEqualTo("a3 a2 a1|- b1|c1");
        ok(new KvRequest.Split(BORDER, Timestamp.MAX));
        assertThat(export(first, second, true, 999)).isEqualTo("a3 a2 -|c1");
    }

    @Test
    void when_aTimeHasBeenExported_then_noWriteAppearsAtOrBelowIt() {
        Timestamp ahead = put(A, "a").plusNanos(200 * MILLIS);
        assertThat(export(Timestamp.ZERO, ahead, false, 999)).isEqualTo("a");
        assertThat(((BatchReply.Ok) cluster.put(2, B, "b")).at()).isGreaterThan(ahead);
    }

    @Test
    void when_anIngestIsRepeated_then_itWritesOnceAndOverwritesNothing() {
        Timestamp before = ok(new KvRequest.Get(A));
        ok(new KvRequest.Split(BORDER, Timestamp.MAX));
        KeyVersion a = version(A, Timestamp.MAX, "a");
        KeyVersion c = version(C, Timestamp.ZERO, "c");
        assertThat(resume(new KvRequest.Ingest(List.of(a, c), false))).contains(BORDER);
        assertThat(resume(new KvRequest.Ingest(List.of(a, c), false))).contains(BORDER);
        assertThat(resume(new KvRequest.Ingest(List.of(c), false))).isEmpty();
        assertThat(export(before, ok(new KvRequest.Get(C)), true, 999)).isEqualTo("a|c");

        KvRequest other = new KvRequest.Ingest(
                List.of(version(A, before, "other"), version(B, before, "b")), false);
        assertThat(cluster.ask(1, other)).isInstanceOf(BatchReply.ConditionFailed.class);
        assertThat(cluster.get(1, B)).isEmpty();
        ok(new KvRequest.Delete(C));
        assertThat(cluster.ask(1, new KvRequest.Ingest(List.of(c), false)))
                .as("a late repetition does not bring the row back")
                .isInstanceOf(BatchReply.ConditionFailed.class);
    }

    @Test
    void when_historyIsIngested_then_itKeepsItsTimestamps() {
        Timestamp second = ok(new KvRequest.Get(A));
        Timestamp first = second.plusNanos(-MILLIS);
        KvRequest history = new KvRequest.Ingest(
                List.of(new KeyVersion(A, second, Optional.empty()), version(A, first, "a")), true);
        ok(history);
        ok(history);
        assertThat(export(Timestamp.ZERO, first, true, 999)).isEqualTo("a");
        assertThat(export(Timestamp.ZERO, second, true, 999)).isEqualTo("- a");
        assertThat(cluster.ask(1, new KvRequest.Ingest(List.of(version(A, first, "b")), true)))
                .isInstanceOf(BatchReply.ConditionFailed.class);
        KeyVersion future = version(B, second.plusNanos(60 * SECONDS), "b");
        assertThat(cluster.ask(1, new KvRequest.Ingest(List.of(future), true)))
                .isInstanceOf(BatchReply.ClockUntrusted.class);
    }

    @Test
    void when_aTimeIsProtected_then_itOutlivesTheTtlUntilItIsReleased() {
        Timestamp unprotected = put(A, "a1");
        Timestamp kept = put(A, "a2");
        ok(new KvRequest.Put(RECORD, new Protection(kept, List.of(Span.of(A))).bytes()));
        Timestamp last = put(A, "a3");
        ttl(SECONDS);
        cluster.run(5 * SECONDS);

        assertThat(response(at(kept, new KvRequest.Get(A)), KvResponse.Value.class)
                        .value())
                .isPresent();
        assertThat(export(kept, last, false, 999)).isEqualTo("a3");
        assertThat(at(unprotected, new KvRequest.Get(A)))
                .isEqualTo(new BatchReply.BeforeGcThreshold(unprotected, kept));
        assertThat(at(last, new KvRequest.Export(ALL, unprotected, false, 999)))
                .as("the lower bound counts")
                .isEqualTo(new BatchReply.BeforeGcThreshold(unprotected, kept));
        assertThat(export(Timestamp.ZERO, last, true, 999)).isEqualTo("a3 a2");
        int next = cluster.leaseholder(A).orElseThrow() % 3 + 1;
        ok(new KvRequest.RelocateLease(A, new NodeId(next)));
        assertThat(export(Timestamp.ZERO, kept, false, 999)).isEqualTo("a2");

        ok(new KvRequest.Delete(RECORD));
        cluster.run(SECONDS);
        assertThat(at(kept, new KvRequest.Get(A))).isInstanceOf(BatchReply.BeforeGcThreshold.class);
    }

    @Test
    void when_aVirtualClusterProtectsEverything_then_onlyItsOwnKeysAreKept() {
        List<TenantId> tenants = List.of(new TenantId(3), new TenantId(4), new TenantId(5));
        TreeMap<Key, SpanConfig> configs = new TreeMap<>();
        for (TenantId tenant : tenants) {
            ok(new KvRequest.Split(TenantKeys.prefix(tenant), Timestamp.MAX));
            configs.put(TenantKeys.prefix(tenant), SpanConfig.of(3, SECONDS));
        }
        // The record and the rows lie in different ranges.
        ok(new KvRequest.Split(TenantKeys.table(tenants.get(0), 104), Timestamp.MAX));
        Timestamp kept = ok(new KvRequest.Get(A));
        ok(new KvRequest.Put(
                Protection.key(tenants.get(0), 1),
                new Protection(kept, List.of(Keyspace.ALL)).bytes()));
        ok(new KvRequest.Put(
                RECORD, new Protection(kept, List.of(TenantKeys.span(tenants.get(2)))).bytes()));
        cluster.configure(configs).run(5 * SECONDS);

        assertThat(tenants)
                .<Class<?>>map(tenant -> at(kept, new KvRequest.Get(TenantKeys.table(tenant, 104)))
                        .getClass())
                .containsExactly(
                        BatchReply.Ok.class,
                        BatchReply.BeforeGcThreshold.class,
                        BatchReply.Ok.class);
    }

    @Test
    void when_aRecordCannotBeRead_then_nothingIsCollected() {
        Timestamp first = put(A, "a1");
        put(A, "a2");
        put(RECORD, "of a later release");
        ttl(SECONDS);
        cluster.run(5 * SECONDS);
        assertThat(export(Timestamp.ZERO, first, false, 999)).isEqualTo("a1");
    }

    @Test
    void when_anExportIsUnderWay_then_itWaitsForEarlierWritesAndNoWriteWaitsForIt() {
        Latches latches = new Latches();
        Function<KvRequest, Latches.Entered> enter = request -> latches.enter(new BatchRequest(
                TenantId.SYSTEM,
                cluster.newTxn(1),
                Timestamp.ZERO,
                Timestamp.ZERO,
                List.of(request)));
        Latches.Entered earlier = enter.apply(new KvRequest.Delete(A));
        Latches.Entered export = enter.apply(new KvRequest.Export(ALL, Timestamp.ZERO, false, 1));
        assertThat(export.granted()).isFalse();
        assertThat(enter.apply(new KvRequest.Delete(B)).granted()).isTrue();
        assertThat(latches.release(earlier.ticket())).containsExactly(export.ticket());
    }

    @Test
    void when_anExportReadsMoreKeys_then_itCostsMoreEvenIfNoneHasChanged() {
        List<KeyVersion> rows = IntStream.range(0, 99)
                .mapToObj(row -> version(KvCluster.key(0, row), Timestamp.ZERO, "v"))
                .toList();
        Timestamp written = ok(new KvRequest.Ingest(rows, false));
        BatchRequest batch = new BatchRequest(
                TenantId.SYSTEM,
                cluster.newTxn(1),
                written,
                written,
                List.of(new KvRequest.Export(ALL, written, false, 999)));
        BatchReply reply = cluster.ask(1, batch);
        KvCostModel costs = KvCostModel.defaults();
        assertThat(response(reply, KvResponse.Versions.class).versions()).isEmpty();
        assertThat(costs.evaluationNanos(batch, reply))
                .isEqualTo(costs.readNanos() + rows.size() * costs.rowNanos());
    }

    @Test
    void when_droppedDataIsCleared_then_theTtlAndProtectionAreHonoured() {
        Timestamp written = put(A, "a");
        Timestamp droppedAt = put(C, "c");
        KvRequest clear = new KvRequest.Clear(new Span(A, B), droppedAt, false);
        ttl(SECONDS);
        assertThat(resume(clear)).contains(A);
        ok(new KvRequest.Put(RECORD, new Protection(written, List.of(ALL)).bytes()));
        cluster.run(5 * SECONDS);
        assertThat(resume(clear)).contains(A);
        assertThat(cluster.get(1, A)).contains("a");

        ok(new KvRequest.Delete(RECORD));
        cluster.run(SECONDS);
        assertThat(resume(clear)).isEmpty();
        assertThat(export(Timestamp.ZERO, ok(new KvRequest.Get(A)), true, 999)).isEqualTo("c");
    }

    @Test
    void when_aClearRaisesTheThreshold_then_aRunningExportFails() {
        Timestamp written = put(A, "a");
        assertThat(resume(new KvRequest.Clear(ALL, Timestamp.ZERO, true))).isEmpty();
        assertThat(cluster.get(2, A)).isEmpty();
        assertThat(at(written, new KvRequest.Export(ALL, Timestamp.ZERO, false, 999)))
                .isInstanceOf(BatchReply.BeforeGcThreshold.class);
    }
}
