package io.biplane.kvserver.txn;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;
import io.biplane.kv.txn.Coordinator;
import io.biplane.kv.txn.Routed;
import io.biplane.kv.txn.Router;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.fixture.FeedReader;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.settings.zone.SpanConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Commits over ranges. A test that sends the parts itself plays a coordinator that dies. */
class ParallelCommitTest {
    private static final Key A = KvCluster.key(0, 10);
    private static final Key B = KvCluster.key(1, 10);
    private static final Key C = KvCluster.key(2, 10);
    private static final Span ALL = new Span(A, C.next());

    private final KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(3)
                    .config(KvCluster::noLogs)
                    .setting("kv.rangefeed.enabled", "true"))
            .configure(Map.of());

    private TxnMeta txn;

    /** The gateway is n1, and n2 holds all leases. */
    @BeforeEach
    void up() {
        for (Key key : List.of(A, B, C)) {
            ok(new KvRequest.RelocateLease(key, new NodeId(2)));
            ok(put(key, "old"));
        }
        cluster.run(SECONDS);
        txn = new TxnMeta(cluster.newTxn(1), A, TxnMeta.NORMAL, now());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Timestamp now() {
        return cluster.refs(1).views().clock().watch().next();
    }

    private static KvRequest put(Key key, String value) {
        return new KvRequest.Put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    private static BatchReply.Ok ok(BatchReply reply) {
        assertThat(reply).isInstanceOf(BatchReply.Ok.class);
        return (BatchReply.Ok) reply;
    }

    private BatchReply.Ok ok(KvRequest... requests) {
        return ok(cluster.ask(1, requests));
    }

    private BatchRequest batch(Timestamp readAt, Timestamp uncertainTo, KvRequest... requests) {
        return new BatchRequest(
                TenantId.SYSTEM, cluster.newTxn(1), readAt, uncertainTo, List.of(requests));
    }

    private BatchReply.Ok lay(KvRequest... requests) {
        return ok(cluster.ask(1, batch(txn.began(), txn.began(), requests).withMeta(txn)));
    }

    private TxnRecord.Status stageWithA() {
        return status(lay(new KvRequest.Stage(txn, List.of(A, B)), put(A, "new")));
    }

    private static TxnRecord.Status status(BatchReply.Ok reply) {
        return ((KvResponse.TxnState) reply.responses().get(0)).record().status();
    }

    private void assertBoth(String value) {
        assertThat(cluster.get(1, A)).contains(value);
        assertThat(cluster.get(1, B)).contains(value);
    }

    private List<Boolean> recoveries() {
        return cluster.changes.stream()
                .map(KvCluster.Seen::change)
                .flatMap(change -> change instanceof KvServerChange.TxnRecovered recovered
                        ? Stream.of(recovered.isCommitted())
                        : Stream.empty())
                .toList();
    }

    private long nanosOf(Runnable action) {
        long beganNanos = cluster.sim.nowNanos();
        action.run();
        return cluster.sim.nowNanos() - beganNanos;
    }

    /** The median time until all of these commits, sent together, are answered. */
    private long medianNanos(List<List<Key>> commits) {
        return LongStream.range(0, 21)
                .map(round -> {
                    cluster.run(300 * MILLIS);
                    List<BatchReply> replies = new ArrayList<>();
                    for (List<Key> keys : commits) {
                        List<KvRequest> requests = new ArrayList<>();
                        keys.forEach(
                                key -> requests.add(new KvRequest.Refresh(Span.of(key), now())));
                        keys.forEach(key -> requests.add(put(key, "new")));
                        cluster.call(
                                1,
                                cluster.newTxn(1),
                                replies::add,
                                requests.toArray(KvRequest[]::new));
                    }
                    long nanos =
                            nanosOf(() -> cluster.runUntil(() -> replies.size() == commits.size()));
                    assertThat(replies).allMatch(reply -> reply instanceof BatchReply.Ok);
                    return nanos;
                })
                .sorted()
                .toArray()[10];
    }

    @Test
    void when_aCommitSpansTwoRanges_then_itTakesOneRoundOfConsensus() {
        List<List<Key>> overRanges = List.of(List.of(A, B));
        // The logs of two ranges share each node's disk, with or without a transaction.
        assertThat(medianNanos(overRanges))
                .isLessThanOrEqualTo(medianNanos(List.of(List.of(A), List.of(B))) * 11 / 10);

        cluster.sim.network().add("distance", packet -> PacketVerdict.delay(10 * MILLIS));
        assertThat(medianNanos(overRanges))
                .isLessThanOrEqualTo(medianNanos(List.of(List.of(A, A.next()))) * 11 / 10);
    }

    @Test
    void when_aReadInAThirdRangeHasChanged_then_nothingIsWritten() {
        KvRequest refresh = new KvRequest.Refresh(Span.of(C), now());
        ok(put(C, "changed"));

        assertThat(cluster.ask(1, refresh, put(A, "new"), put(B, "new")))
                .isInstanceOf(BatchReply.RefreshFailed.class);
        assertBoth("old");
    }

    @Test
    void when_oneRangeRefusesItsWrite_then_theOtherIntentGoesAtOnce() {
        assertThat(cluster.ask(1, put(A, "new"), new KvRequest.PutIfAbsent(B, new byte[1])))
                .isInstanceOf(BatchReply.ConditionFailed.class);
        assertThat(nanosOf(() -> assertBoth("old"))).isLessThan(50 * MILLIS);
    }

    @Test
    void when_aLaterReadPushesOneIntent_then_bothWritesCommitAboveIt() {
        Timestamp ahead = now().plusNanos(100 * MILLIS);
        ok(cluster.ask(3, batch(ahead, ahead, new KvRequest.Get(B))));

        Timestamp at = ok(put(A, "new"), put(B, "new")).at();

        assertThat(at).isGreaterThan(ahead);
        assertThat(versionsAfter(txn.began())).extracting(KeyVersion::at).containsExactly(at, at);
    }

    @Test
    void when_aPushedCommitIsInDoubt_then_itVerifiesTheReadsBesideItsRecordAgain() {
        Router doubting = (part, then) -> {
            Map<Key, List<KvRequest>> byKey = new TreeMap<>();
            part.requests()
                    .forEach(request -> byKey.computeIfAbsent(
                                    request.span().start(), first -> new ArrayList<>())
                            .add(request));
            if (byKey.size() > 1) {
                then.accept(new Routed.Divided(List.copyOf(byKey.values()), part.laysIntents()));
                return;
            }
            if (part.writtenKeys().contains(B) && cluster.get(1, A).equals(Optional.of("old"))) {
                cluster.get(1, B);
                ok(put(A, "changed"));
            }
            then.accept(new Routed.Replied(cluster.ask(1, part), false));
        };
        Coordinator coordinator = new Coordinator(
                doubting,
                TenantId.SYSTEM,
                new NodeId(1),
                cluster.refs(1).views().clock(),
                cluster.sim::nowNanos,
                change -> {});
        KvRequest refresh = new KvRequest.Refresh(Span.of(A), txn.began());
        List<BatchReply> replies = new ArrayList<>();

        coordinator.onSend(
                batch(Timestamp.ZERO, Timestamp.ZERO, refresh, put(B, "new")).withMeta(txn),
                replies::add);

        assertThat(replies).singleElement().isInstanceOf(BatchReply.RefreshFailed.class);
        assertThat(cluster.get(1, B)).contains("old");
    }

    private List<KeyVersion> versionsAfter(Timestamp after) {
        List<KeyVersion> versions = new ArrayList<>();
        for (Key key : List.of(A, B)) {
            KvRequest export = new KvRequest.Export(Span.of(key), after, true, 1_000);
            BatchReply reply = cluster.ask(1, batch(now(), now(), export));
            versions.addAll(((KvResponse.Versions) ok(reply).responses().get(0)).versions());
        }
        return versions;
    }

    @Test
    void when_theDeadlineHasPassed_then_nothingIsWritten() {
        BatchRequest late = new BatchRequest(
                        TenantId.SYSTEM,
                        cluster.newTxn(1),
                        Timestamp.ZERO,
                        Timestamp.ZERO,
                        List.of(put(A, "new"), put(B, "new")))
                .withDeadline(txn.began());
        assertThat(cluster.ask(1, late)).isInstanceOf(BatchReply.DeadlineExceeded.class);
        assertBoth("old");
    }

    @Test
    void when_aOnePhaseCommitIsRepeatedAfterASplit_then_itTakesEffectOnce() {
        Key right = KvCluster.key(0, 20);
        BatchRequest commit =
                batch(Timestamp.ZERO, Timestamp.ZERO, put(A, "new"), put(right, "new"));
        Timestamp at = ok(cluster.ask(1, commit)).at();
        ok(new KvRequest.Split(right, Timestamp.MAX));

        assertThat(ok(cluster.ask(1, commit)).at()).isEqualTo(at);
        assertThat(versionsAfter(txn.began())).hasSize(1);
    }

    @Test
    void when_allIntentsOfADeadCoordinatorAreLaid_then_aReaderCommitsThemAfterFiveSeconds() {
        stageWithA();
        lay(put(B, "new"));
        Timestamp before = txn.began().plusNanos(-1);
        assertThat(nanosOf(() -> ok(cluster.ask(1, batch(before, before, new KvRequest.Get(B))))))
                .as("a read below the intent")
                .isLessThan(50 * MILLIS);

        assertThat(nanosOf(() -> assertBoth("new"))).isBetween(4_900 * MILLIS, 6 * SECONDS);
        assertThat(recoveries()).containsExactly(true);
    }

    @Test
    void when_aWriteOfADeadCoordinatorIsMissing_then_aWriterAbortsIt() {
        stageWithA();

        ok(put(A, "old"));

        assertBoth("old");
        assertThat(recoveries()).containsExactly(false);
        assertThat(stageWithA()).isEqualTo(TxnRecord.Status.ABORTED);
    }

    @Test
    void when_anIntentLiesAboveTheStagedTime_then_recoveryAborts() {
        stageWithA();
        cluster.get(1, B);
        assertThat(lay(put(B, "new")).at()).isGreaterThan(txn.began());

        assertBoth("old");
        assertThat(recoveries()).containsExactly(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "lease move", "restart"})
    void when_aQueryHasMissedAnIntent_then_aLateWriteLandsAboveIt(String between) {
        assertThat(ok(new KvRequest.QueryIntent(B, txn.id(), txn.began())).responses())
                .containsExactly(new KvResponse.IntentState(false));
        if (between.equals("lease move")) {
            ok(new KvRequest.RelocateLease(B, new NodeId(3)));
        } else if (between.equals("restart")) {
            cluster.host(2).kill();
            cluster.boot(2);
        }

        assertThat(lay(put(B, "new")).at()).isGreaterThan(txn.began());
    }

    @Test
    void when_aQueryHasMissedALaterRound_then_theEarlierIntentCannotMoveThere() {
        lay(put(B, "new"));
        Timestamp later = now();
        ok(new KvRequest.QueryIntent(B, txn.id(), later));

        BatchRequest again = batch(later, later, put(B, "new")).withMeta(txn);
        assertThat(ok(cluster.ask(1, again)).at()).isGreaterThan(later);
    }

    @Test
    void when_aCommitWaitsForLongerThanItsExpiry_then_heartbeatsKeepItAlive() {
        lay(put(B, "blocks"));
        List<BatchReply> replies = new ArrayList<>();
        cluster.call(3, cluster.newTxn(3), replies::add, put(A, "new"), put(B, "new"));
        for (int second = 0; second < 4; second++) {
            ok(new KvRequest.Heartbeat(txn));
            cluster.run(SECONDS);
        }
        cluster.run(SECONDS);
        cluster.call(1, cluster.newTxn(1), pusher -> {}, new KvRequest.Get(A));
        cluster.run(2 * SECONDS);
        assertThat(replies).isEmpty();

        cluster.run(2 * SECONDS);
        assertThat(replies).singleElement().isInstanceOf(BatchReply.Ok.class);
        assertBoth("new");
    }

    @Test
    void when_rangesSplitAndMoveBySnapshot_then_intentsAndRecordsGoWithTheirKeys() {
        cluster.host(3).kill();
        stageWithA();
        lay(put(B, "new"));
        ok(new KvRequest.Split(A, Timestamp.MAX));
        ok(new KvRequest.Split(B, Timestamp.MAX));
        for (int i = 0; i < 10; i++) {
            ok(put(A.next(), "filler"));
            ok(put(B.next(), "filler"));
            ok(new KvRequest.Heartbeat(txn));
            cluster.run(SECONDS);
        }
        cluster.boot(3);
        for (int i = 0; i < 15; i++) {
            ok(new KvRequest.Heartbeat(txn));
            cluster.run(SECONDS);
        }
        for (Key key : List.of(A, B)) {
            assertThat(cluster.changes)
                    .anyMatch(seen -> seen.change()
                            .equals(new KvServerChange.SnapshotDelivered(
                                    cluster.rangeOf(key), new NodeId(3))));
            ok(new KvRequest.RelocateLease(key, new NodeId(3)));
        }
        assertThat(recoveries()).isEmpty();

        assertBoth("new");
    }

    @Test
    @Tag("slow")
    void when_nobodyMeetsAnAbandonedCommit_then_itsRecordIsRecoveredAndRemovedForGood() {
        stageWithA();
        lay(put(B, "new"));
        for (int i = 0; i < 32; i++) {
            ok(put(A.next(), "keeps the range awake"));
            cluster.run(5 * SECONDS);
        }
        assertThat(recoveries()).containsExactly(true);

        // A record that was still there would say COMMITTED.
        assertThat(status(ok(new KvRequest.Heartbeat(txn)))).isEqualTo(TxnRecord.Status.ABORTED);
        assertThat(stageWithA()).isEqualTo(TxnRecord.Status.ABORTED);
        assertThat(versionsAfter(txn.began().plusNanos(-1))).hasSize(2);
    }

    @Test
    void when_intentsAreAbandoned_then_aFeedStaysBelowThemAndPushesThem() {
        FeedReader feed = new FeedReader(cluster, 1, ALL, txn.began().plusNanos(-1));
        stageWithA();
        lay(put(B, "new"));

        cluster.run(4_800 * MILLIS);
        assertThat(feed.frontier.min()).isLessThan(txn.began());
        cluster.run(4 * SECONDS);
        assertThat(feed.frontier.min()).isGreaterThan(txn.began());
        assertThat(feed.assertEqualsExport()).isEqualTo(2);
    }

    @Test
    void when_anIntentLiesBelowTheClosedTimestamp_then_noFollowerReadsPastIt() {
        Timestamp past = now().plusNanos(-5 * SECONDS);
        ok(cluster.ask(1, batch(past, Timestamp.ZERO, new KvRequest.Get(B))));
        stageWithA();
        lay(put(B, "new"));
        cluster.run(4_500 * MILLIS);

        BatchReply reply = cluster.ask(1, batch(txn.began(), Timestamp.ZERO, new KvRequest.Get(B)));

        assertThat(((KvResponse.Value) ok(reply).responses().get(0)).value())
                .hasValueSatisfying(value ->
                        assertThat(value).asString(StandardCharsets.UTF_8).isEqualTo("new"));
    }

    @Test
    void when_anExportMeetsIntents_then_itWaitsForTheirVersions() {
        stageWithA();
        lay(put(B, "new"));

        assertThat(versionsAfter(txn.began().plusNanos(-1)))
                .extracting(KeyVersion::key)
                .containsExactly(A, B);
    }

    @Test
    void when_aRevertOrClearMeetsAnIntent_then_noVersionAppearsAfterwards() {
        stageWithA();
        lay(put(B, "new"));

        ok(new KvRequest.Revert(Span.of(A), txn.began().plusNanos(-1), Timestamp.ZERO));
        ok(new KvRequest.Clear(Span.of(B), Timestamp.ZERO, false));

        assertThat(recoveries()).containsExactly(true);
        assertThat(cluster.get(1, A)).contains("old");
        assertThat(cluster.get(1, B)).isEmpty();
    }

    @Test
    void when_garbageIsCollectedPastAnIntent_then_itStillCommits() {
        stageWithA();
        lay(put(B, "new"));
        cluster.configure(
                Map.of(cluster.plan.rangeOf(B).span().start(), SpanConfig.of(3, SECONDS)));
        cluster.run(4 * SECONDS);
        assertThat(cluster.ask(1, batch(txn.began(), txn.began(), new KvRequest.Get(B))))
                .isInstanceOf(BatchReply.BeforeGcThreshold.class);

        assertBoth("new");
    }
}
