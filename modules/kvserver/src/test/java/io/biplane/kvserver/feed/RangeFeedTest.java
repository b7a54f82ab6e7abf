package io.biplane.kvserver.feed;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnId;
import io.biplane.kvserver.fixture.FeedReader;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.settings.zone.SpanConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Rangefeeds on running nodes. */
class RangeFeedTest {
    private static final Key A = KvCluster.key(0, 10);
    private static final Key B = KvCluster.key(0, 90);
    private static final Key C = KvCluster.key(1, 10);
    private static final Span ALL = new Span(KvCluster.key(0, 0), KvCluster.key(1, 9_000));
    private static final KvCluster.Spec SPEC =
            KvCluster.Spec.of(3).ranges(2).setting("kv.rangefeed.enabled", "true");

    private KvCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private Timestamp start(KvCluster.Spec spec) {
        cluster = KvCluster.ready(spec).configure(Map.of());
        return ok(new KvRequest.Put(A, new byte[] {0}));
    }

    private Timestamp ok(KvRequest request) {
        BatchReply reply = cluster.ask(1, request);
        assertThat(reply).isInstanceOf(BatchReply.Ok.class);
        return ((BatchReply.Ok) reply).at();
    }

    private Timestamp put(Key key) {
        return ok(new KvRequest.Put(key, new byte[] {1}));
    }

    private long lagNanos(FeedReader feed) {
        return cluster.host(1).clock().wallNanos() - feed.frontier.min().wallNanos();
    }

    @Test
    void when_aFeedStartsInThePast_then_itCatchesUpAndFollowsWritesAndDeletes() {
        Timestamp start = start(SPEC);
        List<KeyVersion> rows = IntStream.range(100, 4_600)
                .mapToObj(row ->
                        new KeyVersion(KvCluster.key(1, row), start, Optional.of(new byte[] {2})))
                .toList();
        ok(new KvRequest.Ingest(rows, false));
        put(A);
        FeedReader feed = new FeedReader(cluster, 2, ALL, start);
        cluster.run(SECONDS);
        assertThat(feed.deliveries).isEqualTo(rows.size() + 1);

        put(C);
        ok(new KvRequest.Delete(A));
        cluster.run(50 * MILLIS);
        assertThat(feed.deliveries)
                .as("values do not wait for the resolved time")
                .isEqualTo(rows.size() + 3);

        cluster.run(7 * SECONDS);
        assertThat(feed.assertEqualsExport()).isEqualTo(rows.size() + 3);
    }

    @ParameterizedTest
    @CsvSource({
        // target, side transport, refresh, then the lowest and highest lag in seconds
        "3s, 200ms, 3s,  3,  6.3",
        "9s, 200ms, 3s,  9, 12.3",
        "3s, 200ms, 1s,  3,  4.3",
        "3s,    5s, 1s,  3,  9.1",
    })
    void when_rangesAreIdle_then_theyStayQuiescedAndTheLagFollowsTheSettings(
            String target, String interval, String refresh, double lowest, double highest) {
        start(SPEC.setting("kv.closed_timestamp.target_duration", target)
                .setting("kv.closed_timestamp.side_transport_interval", interval)
                .setting("kv.rangefeed.closed_timestamp_refresh_interval", refresh));
        FeedReader feed = new FeedReader(cluster, 1, Span.of(A), put(A));
        cluster.run(15 * SECONDS);

        DoubleSummaryStatistics lag = new DoubleSummaryStatistics();
        for (int sample = 0; sample < 100; sample++) {
            cluster.run(110 * MILLIS);
            lag.accept(lagNanos(feed) / 1e9);
            assertThat(cluster.replica(1 + sample % 3, cluster.rangeOf(A))
                            .orElseThrow()
                            .part()
                            .isQuiesced())
                    .isTrue();
        }
        assertThat(lag.getMin()).isBetween(lowest, lowest + 1.1);
        assertThat(lag.getMax()).isBetween(highest - 1.3, highest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "300000h"})
    void when_theIntervalsAreExtreme_then_valuesStillArrive(String interval) {
        start(SPEC.setting("kv.closed_timestamp.side_transport_interval", interval)
                .setting("kv.rangefeed.closed_timestamp_refresh_interval", interval));
        FeedReader feed = new FeedReader(cluster, 1, ALL, put(A));
        cluster.run(70 * SECONDS);
        put(B);
        cluster.run(2 * SECONDS);

        assertThat(feed.deliveries).isEqualTo(1);
        assertThat(feed.failures).isEmpty();
    }

    @Test
    void when_aRangeSplitsAndLeasesMove_then_theFeedMissesNothing() {
        FeedReader feed = new FeedReader(cluster(SPEC), 1, ALL, put(A));
        put(B);
        ok(new KvRequest.Split(KvCluster.key(0, 50), Timestamp.MAX));
        put(A);
        put(B);
        ok(new KvRequest.RelocateLease(
                B, new NodeId(cluster.leaseholder(B).orElseThrow() % 3 + 1)));
        put(B);
        cluster.run(7 * SECONDS);

        assertThat(feed.assertEqualsExport()).isEqualTo(4);
    }

    @Test
    void when_aWriteCannotCommit_then_theResolvedTimeStaysBelowIt() {
        // An epoch lease stays valid without its range's quorum.
        FeedReader feed = new FeedReader(cluster(SPEC.version(25, 1)), 1, Span.of(A), put(A));
        cluster.run(5 * SECONDS);
        int holder = cluster.leaseholder(A).orElseThrow();
        Runnable heal = cluster.silence(holder, A);
        List<BatchReply> replies = new ArrayList<>();
        cluster.call(holder, cluster.newTxn(holder), replies::add, new KvRequest.Delete(A));
        cluster.run(8 * SECONDS);
        assertThat(replies).isEmpty();
        assertThat(lagNanos(feed)).isGreaterThan(7 * SECONDS);

        heal.run();
        cluster.run(15 * SECONDS);
        assertThat(feed.assertEqualsExport()).isEqualTo(1);
    }

    private KvCluster cluster(KvCluster.Spec spec) {
        start(spec);
        return cluster;
    }

    @Test
    void when_theConsumerStalls_then_nothingIsSentAndItCatchesUpAfterTheBufferOverflowed() {
        FeedReader feed = new FeedReader(cluster(SPEC), 2, ALL, put(A));
        cluster.run(7 * SECONDS);
        feed.pause(true);
        int requests = feed.requests;
        for (int row = 0; row < 30; row++) {
            ok(new KvRequest.Put(KvCluster.key(0, row), new byte[50_000]));
        }
        cluster.run(5 * SECONDS);
        assertThat(feed.requests).isEqualTo(requests);

        feed.pause(false);
        cluster.run(4 * SECONDS);
        assertThat(feed.assertEqualsExport()).isEqualTo(30);
        assertThat(feed.requests - requests).as("pages of a scan").isGreaterThan(10);
    }

    @Test
    void when_theConsumerStallsAmidACatchUpScan_then_theScanContinuesWhereItWas() {
        Timestamp start = start(SPEC);
        for (int row = 0; row < 20; row++) {
            ok(new KvRequest.Put(KvCluster.key(0, row), new byte[50_000]));
        }
        FeedReader feed = new FeedReader(cluster, 2, ALL, start);
        feed.pause(true);
        cluster.run(70 * SECONDS);

        feed.pause(false);
        cluster.run(4 * SECONDS);
        assertThat(feed.assertEqualsExport()).isEqualTo(20);
        assertThat(feed.deliveries).isEqualTo(20);
    }

    @Test
    void when_aFollowedSpanIsCleared_then_deletesArriveAndItsPastStays() {
        FeedReader feed = new FeedReader(cluster(SPEC), 2, ALL, put(C));
        put(B);
        cluster.run(SECONDS);
        ok(new KvRequest.Clear(new Span(A, B.next()), Timestamp.ZERO, false));
        cluster.run(7 * SECONDS);

        assertThat(cluster.get(1, A)).isEmpty();
        assertThat(feed.assertEqualsExport()).as("one value and two deletes").isEqualTo(3);
    }

    @Test
    void when_historyChangesBelowTheResolvedTime_then_theFeedFails() {
        Timestamp start = start(SPEC);
        FeedReader ingested = new FeedReader(cluster, 2, Span.of(A), start);
        FeedReader dropped = new FeedReader(cluster, 2, Span.of(C), start);
        cluster.run(8 * SECONDS);
        ok(new KvRequest.Ingest(List.of(new KeyVersion(A, start.next(), Optional.empty())), true));
        ok(new KvRequest.Clear(Span.of(C), Timestamp.ZERO, true));
        cluster.run(SECONDS);

        assertThat(ingested.failures)
                .singleElement()
                .asString()
                .contains("unexpected MVCC history mutation");
        assertThat(dropped.failures)
                .singleElement()
                .isInstanceOf(BatchReply.BeforeGcThreshold.class);
    }

    @Test
    void when_theStartIsBelowTheGcThreshold_then_theFeedFails() {
        Timestamp start = start(SPEC);
        cluster.configure(Map.of(ALL.start(), SpanConfig.of(3, SECONDS))).run(3 * SECONDS);
        put(A);
        cluster.run(SECONDS);
        FeedReader feed = new FeedReader(cluster, 2, Span.of(A), start);
        cluster.run(SECONDS);

        assertThat(feed.failures).singleElement().isInstanceOf(BatchReply.BeforeGcThreshold.class);
    }

    @Test
    void when_aCursorIsOfAnotherSpanOrWasUsed_then_theRequestGetsAScanOfItsOwnSpan() {
        Timestamp start = start(SPEC);
        Optional<TxnId> ofB = Optional.of(page(B, start, Optional.empty()).cursor());
        put(B);

        assertThat(page(A, start, ofB).versions()).isEmpty();
        assertThat(page(B, start, ofB).versions()).hasSize(1);
        assertThat(page(B, start, ofB).versions()).as("a page that was lost").hasSize(1);
    }

    private KvResponse.FeedPage page(Key key, Timestamp after, Optional<TxnId> cursor) {
        BatchReply reply = cluster.ask(1, new KvRequest.Feed(Span.of(key), after, cursor));
        return (KvResponse.FeedPage) ((BatchReply.Ok) reply).responses().get(0);
    }

    @Test
    void when_rangefeedsAreDisabled_then_theErrorNamesTheSetting() {
        FeedReader feed = new FeedReader(cluster(KvCluster.Spec.of(3)), 2, ALL, put(A));
        cluster.run(SECONDS);

        assertThat(feed.failures)
                .singleElement()
                .asString()
                .contains("rangefeeds require the kv.rangefeed.enabled setting");
    }
}
