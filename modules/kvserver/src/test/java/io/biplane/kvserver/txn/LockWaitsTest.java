package io.biplane.kvserver.txn;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
import static io.biplane.kvserver.fixture.KvCluster.SECONDS;
import static io.biplane.kvserver.txn.LockingClient.EXCLUSIVE;
import static io.biplane.kvserver.txn.LockingClient.SHARED;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.LockState;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.route.KvClient;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.kvserver.fixture.KvCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Who waits for a row lock, for how long, and how the wait ends. */
class LockWaitsTest {
    private static final Key A = KvCluster.key(0, 10);
    private static final Key A2 = KvCluster.key(0, 20);
    private static final Key B = KvCluster.key(1, 10);
    private static final Key C = KvCluster.key(2, 10);

    private final KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(3)
                    .setting("kv.dist_sender.circuit_breakers.mode", "all ranges")
                    .setting("kv.replica_circuit_breaker.slow_replication_threshold", "10s"))
            .configure(Map.of());

    @BeforeEach
    void rows() {
        List.of(A, A2, B, C).forEach(key -> cluster.put(1, key, "0"));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private LockingClient begin(int node, Key anchor) {
        return new LockingClient(cluster, node, anchor, TxnMeta.NORMAL);
    }

    private LockingClient holding(int node, Key key) {
        LockingClient txn = begin(node, key);
        assertThat(await(txn.lock(key))).isInstanceOf(BatchReply.Ok.class);
        return txn;
    }

    private BatchReply await(CompletableFuture<BatchReply> reply) {
        for (int step = 0; step < 10_000 && !reply.isDone(); step++) {
            cluster.run(MILLIS);
        }
        assertThat(reply).isDone();
        return reply.join();
    }

    private CompletableFuture<BatchReply> waiting(CompletableFuture<BatchReply> reply) {
        cluster.run(20 * MILLIS);
        assertThat(reply).isNotDone();
        return reply;
    }

    private static KvRequest put(Key key, String value) {
        return new KvRequest.Put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    private String value(CompletableFuture<BatchReply> reply) {
        KvResponse response = ((BatchReply.Ok) await(reply)).responses().get(0);
        return new String(
                ((KvResponse.Value) response).value().orElseThrow(), StandardCharsets.UTF_8);
    }

    private BatchRequest blind(KvRequest... requests) {
        return new BatchRequest(
                TenantId.SYSTEM,
                cluster.newTxn(2),
                Timestamp.ZERO,
                Timestamp.ZERO,
                List.of(requests));
    }

    private List<LockState> locks(Key key) {
        BatchReply reply = cluster.ask(
                cluster.leaseholder(key).orElseThrow(), new KvRequest.QueryLocks(Span.of(key)));
        return ((KvResponse.Locks) ((BatchReply.Ok) reply).responses().get(0)).locks();
    }

    private long count(String kind) {
        return cluster.changes.stream()
                .filter(seen -> seen.change().kind().equals(kind))
                .count();
    }

    @Test
    void when_aRowIsLocked_then_writersOfBothPathsWaitInOrderAndReadersDoNot() {
        LockingClient first = holding(1, A);
        var onePhase = waiting(LockingClient.call(cluster, 2, blind(put(A, "one-phase"))));
        LockingClient second = begin(3, A);
        var read = waiting(second.lock(A));
        var overRanges =
                waiting(LockingClient.call(cluster, 2, blind(put(A, "last"), put(B, "last"))));
        assertThat(cluster.get(3, A)).contains("0");

        await(first.commit(put(A, "first")));

        assertThat(await(onePhase)).isInstanceOf(BatchReply.Ok.class);
        assertThat(value(read)).isEqualTo("one-phase");
        waiting(overRanges);
        second.rollback();
        assertThat(await(overRanges)).isInstanceOf(BatchReply.Ok.class);
        assertThat(cluster.get(3, A)).contains("last");
        assertThat(locks(A)).isEmpty();
    }

    @Test
    void when_aCommitFitsOneRange_then_itTakesTwoBatchesInAll() {
        int gateway = cluster.leaseholder(A).orElseThrow() % 3 + 1;
        cluster.get(gateway, A);
        List<String> sent = new ArrayList<>();
        cluster.sim.network().add("watch", packet -> {
            if (packet.message() instanceof KvServerProtocol.Forwarded execute
                    && execute.batch().requests().get(0).span().contains(A)) {
                sent.add(execute.batch().requests().get(0).getClass().getSimpleName());
            }
            return PacketVerdict.PASS;
        });

        await(holding(gateway, A).commit(put(A, "1")));
        cluster.run(3 * SECONDS);

        assertThat(sent).containsExactly("Get", "Put");
        assertThat(locks(A)).isEmpty();
    }

    @Test
    void when_theRowIsNewerThanTheSnapshot_then_theReaderIsToldAndKeepsTheLock() {
        Timestamp before = ((BatchReply.Ok) cluster.ask(1, new KvRequest.Get(A))).at();
        cluster.put(1, A, "1");
        LockingClient late = begin(2, A);

        BatchReply reply = await(late.send(EXCLUSIVE, before, List.of(new KvRequest.Get(A))));

        waiting(begin(3, A).lock(A));
        Timestamp at = ((BatchReply.WriteTooOld) reply).at();
        assertThat(value(late.send(EXCLUSIVE, at, List.of(new KvRequest.Get(A)))))
                .isEqualTo("1");
    }

    @Test
    void when_aReadMayNotWait_then_itFailsOrSkipsTheRow() {
        holding(1, A);
        LockingClient other = begin(2, A);
        KvRequest get = new KvRequest.Get(A);

        assertThat(await(other.lock(
                        new Locking(Locking.Strength.SHARED, Locking.Wait.NOWAIT, 0), get)))
                .isEqualTo(new BatchReply.LockNotAvailable(A, false));
        long startNanos = cluster.sim.nowNanos();
        Locking brief = new Locking(Locking.Strength.NONE, Locking.Wait.BLOCK, 730 * MILLIS);
        assertThat(await(LockingClient.call(cluster, 2, blind(put(A, "1")).withLocking(brief))))
                .isEqualTo(new BatchReply.LockNotAvailable(A, true));
        assertThat(cluster.sim.nowNanos() - startNanos).isBetween(730 * MILLIS, 750 * MILLIS);
        BatchReply.Ok skipped = (BatchReply.Ok) await(other.lock(
                new Locking(Locking.Strength.EXCLUSIVE, Locking.Wait.SKIP_LOCKED, 0),
                new KvRequest.Scan(new Span(A, C.next()), 2, false)));
        assertThat(((KvResponse.Rows) skipped.responses().get(0)).rows())
                .map(KvResponse.Row::key)
                .containsExactly(A2, B);
        assertThat(locks(A)).hasSize(1);
        assertThat(locks(C)).isEmpty();
    }

    @Test
    void when_aWaitOutlastsTheClientsPatience_then_itGoesOnWithOnePlace() {
        LockingClient holder = holding(1, A);
        var write = waiting(LockingClient.call(cluster, 2, blind(put(A, "late"))));
        var read = waiting(begin(3, A).lock(A));

        cluster.run(25 * SECONDS);

        assertThat(locks(A)).map(LockState::isGranted).containsExactly(true, false, false);
        assertThat(await(holder.commit(put(A, "1")))).isInstanceOf(BatchReply.Ok.class);
        assertThat(await(write)).isInstanceOf(BatchReply.Ok.class);
        assertThat(value(read)).isEqualTo("late");
        assertThat(count("lock.waited")).isEqualTo(2);
        assertThat(count("breaker.tripped") + count("txn.pushed") + count("txn.deadlocked"))
                .isZero();
    }

    @Test
    void when_aWaiterIsCancelled_then_itLeavesTheQueue() {
        holding(1, A);
        LockingClient rolledBack = begin(3, A);
        var read = waiting(rolledBack.lock(A));
        BatchRequest batch = blind(put(A, "1"));
        var write = waiting(LockingClient.call(cluster, 2, batch));

        rolledBack.rollback();
        cluster.run(20 * MILLIS);
        assertThat(read.join()).isInstanceOf(BatchReply.TxnAborted.class);
        assertThat(locks(A)).hasSize(2);
        cluster.sim.after(
                0,
                () -> cluster.refs(2).systemClient().tell(new KvClient.StopRepeating(batch.txn())));

        assertThat(await(write)).isInstanceOf(BatchReply.Unavailable.class);
        cluster.run(1_100 * MILLIS);
        assertThat(locks(A)).hasSize(1);
    }

    @ParameterizedTest(name = "after {0} ms")
    @ValueSource(ints = {0, 2_010})
    void when_theGatewayDies_then_itsLocksAreFreeWithinSevenSeconds(int heldMillis) {
        int holder = cluster.leaseholder(A).orElseThrow();
        int gateway = holder % 3 + 1;
        await(holding(gateway, A).lock(A2));
        for (int i = 0; i < 30; i++) {
            begin(gateway, A).lock(A);
        }
        cluster.run((10 + heldMillis) * MILLIS);
        cluster.host(gateway).kill();
        var next = begin(holder, A).lock(A);

        cluster.run(4 * SECONDS);
        assertThat(next).isNotDone();
        cluster.run(1_500 * MILLIS);

        assertThat(next).isDone();
        assertThat(value(next)).isEqualTo("0");
        assertThat(locks(A2)).isEmpty();
    }

    @Test
    void when_nobodyWaitsForADeadGateway_then_itsLocksGoAllTheSame() {
        int gateway = cluster.leaseholder(A).orElseThrow() % 3 + 1;
        holding(gateway, A);
        cluster.host(gateway).kill();

        cluster.run(6_500 * MILLIS);

        assertThat(locks(A)).isEmpty();
    }

    @Test
    void when_aHigherPriorityMeetsALock_then_theHolderIsAborted() {
        LockingClient low = holding(1, A);
        var earlier = waiting(begin(2, A).lock(A));

        assertThat(value(new LockingClient(cluster, 3, A, TxnMeta.HIGH).lock(A)))
                .isEqualTo("0");

        assertThat(await(low.commit(put(A, "1"))))
                .isEqualTo(new BatchReply.TxnAborted("ABORT_REASON_ABORTED_RECORD_FOUND"));
        assertThat(earlier).isNotDone();
    }

    @Test
    void when_threeNodesDeadlock_then_onlyTheYoungestIsAborted() {
        List<Key> keys = List.of(A, B, C);
        List<LockingClient> txns = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            cluster.ask(1, new KvRequest.RelocateLease(keys.get(i), new NodeId(i + 1)));
            assertThat(cluster.leaseholder(keys.get(i))).contains(i + 1);
            txns.add(holding(i + 1, keys.get(i)));
        }
        // It is younger than all of them, but not in the cycle.
        LockingClient bystander = holding(1, A2);
        var first = waiting(txns.get(0).lock(B));
        var second = waiting(txns.get(1).lock(C));
        var third = waiting(txns.get(2).lock(A));
        var outside = waiting(bystander.lock(A));

        cluster.run(1_500 * MILLIS);

        assertThat(third)
                .isCompletedWithValue(new BatchReply.TxnAborted("ABORT_REASON_PUSHER_ABORTED"));
        assertThat(value(second)).isEqualTo("0");
        cluster.run(2 * SECONDS);
        await(txns.get(1).commit(put(B, "b"), put(C, "c")));
        assertThat(value(first)).isEqualTo("b");
        await(txns.get(0).commit(put(A, "a")));
        assertThat(value(outside)).isEqualTo("a");
        assertThat(count("txn.deadlocked")).isEqualTo(1);
    }

    @Test
    void when_twoSharersBothWrite_then_oneCommits() {
        LockingClient older = begin(1, A);
        await(older.lock(SHARED, new KvRequest.Get(A)));
        LockingClient younger = begin(2, A);
        await(younger.lock(SHARED, new KvRequest.Get(A)));

        var lost = younger.commit(put(A, "younger"), put(B, "younger"));
        var won = older.commit(put(A, "older"));

        assertThat(await(lost)).isInstanceOf(BatchReply.TxnAborted.class);
        assertThat(await(won)).isInstanceOf(BatchReply.Ok.class);
        assertThat(cluster.get(3, B)).contains("0");
    }

    @Test
    void when_aCommitWaitsForALock_then_itDelaysTheReadersOfItsOtherRowsForFiveSecondsAtMost() {
        LockingClient holder = holding(1, A);
        var commit = waiting(LockingClient.call(cluster, 2, blind(put(A, "1"), put(B, "1"))));
        var read = waiting(LockingClient.call(cluster, 3, blind(new KvRequest.Get(B))));

        cluster.run(5_500 * MILLIS);

        assertThat(read).isDone();
        assertThat(value(read)).isEqualTo("0");
        assertThat(await(commit)).isInstanceOf(BatchReply.TxnAborted.class);
        assertThat(await(holder.commit(put(A, "2")))).isInstanceOf(BatchReply.Ok.class);
    }

    @Test
    void when_theRangeSplits_then_bothHalvesKeepLocksAndQueues() {
        LockingClient holder = holding(1, A);
        await(holder.lock(A2));
        List<LockingClient> queue = List.of(begin(3, A2), begin(2, A2), begin(1, A2));
        var reads = queue.stream().map(txn -> waiting(txn.lock(A2))).toList();

        cluster.ask(1, new KvRequest.Split(A2, Timestamp.MAX));
        cluster.run(8 * SECONDS);

        assertThat(locks(A)).hasSize(1);
        assertThat(locks(A2))
                .map(lock -> lock.txn().orElseThrow())
                .containsExactly(
                        holder.meta.id(),
                        queue.get(0).meta.id(),
                        queue.get(1).meta.id(),
                        queue.get(2).meta.id());
        await(holder.commit(put(A, "1"), put(A2, "1")));
        assertThat(value(reads.get(0))).isEqualTo("1");
    }

    @Test
    void when_theLeaseMoves_then_waitersFollowAndTheOldHolderCannotCommit() {
        LockingClient holder = begin(1, A);
        Timestamp readAt = ((BatchReply.Ok) await(holder.lock(A))).at();
        LockingClient next = begin(2, A);
        var read = waiting(next.lock(A));

        cluster.ask(
                1,
                new KvRequest.RelocateLease(
                        A, new NodeId(cluster.leaseholder(A).orElseThrow() % 3 + 1)));

        assertThat(value(read)).isEqualTo("0");
        await(next.commit(put(A, "next")));
        assertThat(await(holder.commit(new KvRequest.Refresh(Span.of(A), readAt), put(A, "lost"))))
                .isInstanceOf(BatchReply.RefreshFailed.class);
    }
}
