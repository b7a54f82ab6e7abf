package io.biplane.kvserver.txn;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kvserver.fixture.KvCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transactions lock a few counters in random order and add 1 to each. No increment may be lost,
 * every transaction must end, and no lock may be left.
 */
class LockFaultsTest {
    private static final int NODES = 4;
    private static final int COUNTERS = 6;

    private final int[] acknowledged = new int[COUNTERS];

    /** Includes the commits whose outcome is unknown. */
    private final int[] possible = new int[COUNTERS];

    private final Set<LockingClient> running = new LinkedHashSet<>();
    private final List<BatchReply> failures = new ArrayList<>();
    private KvCluster cluster;
    private SimRandom random;
    private boolean isOver;

    @Test
    void when_nothingFails_then_onlyDeadlockVictimsAbort() {
        run(1, 0);
        assertThat(failures).containsOnly(new BatchReply.TxnAborted("ABORT_REASON_PUSHER_ABORTED"));
        assertThat(acknowledged).isEqualTo(possible);
    }

    @Test
    void when_faultsStrike_then_noIncrementIsLost() {
        run(2, 8);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(3, Integer.getInteger("txn.seeds", 5));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void when_faultsStrikeWithManySeeds_then_noIncrementIsLost(int seed) {
        run(seed, 10);
    }

    private static Key counter(int number) {
        return KvCluster.key(number % 3, 100 * number + 1);
    }

    private void run(int seed, int faults) {
        random = new SimRandom(seed, "lock faults");
        try (KvCluster ready = KvCluster.ready(
                        KvCluster.Spec.of(NODES).seed(seed).version(25, 1 + seed % 2))
                .configure(Map.of())) {
            cluster = ready;
            for (int i = 0; i < COUNTERS; i++) {
                cluster.put(1, counter(i), "0");
            }
            cluster.sim.after(0, this::load);
            cluster.run(10 * SECONDS);
            for (int i = 0; i < faults; i++) {
                strike();
                cluster.run(random.nextLong(2 * SECONDS));
            }
            isOver = true;
            // A request that was dropped below TCP is repeated after a minute.
            for (int second = 0; second < 150 && !running.isEmpty(); second++) {
                cluster.run(SECONDS);
            }
            assertThat(running).as("transactions that never end").isEmpty();
            cluster.run(7 * SECONDS);
            check();
        }
    }

    private void check() {
        assertThat(IntStream.of(acknowledged).sum()).isGreaterThan(20);
        for (int i = 0; i < COUNTERS; i++) {
            assertThat(Integer.parseInt(cluster.get(1, counter(i)).orElseThrow()))
                    .isBetween(acknowledged[i], possible[i]);
            BatchReply reply = cluster.ask(1, new KvRequest.QueryLocks(Span.of(counter(i))));
            assertThat(((KvResponse.Locks) ((BatchReply.Ok) reply).responses().get(0)).locks())
                    .isEmpty();
        }
    }

    private void load() {
        if (isOver) {
            return;
        }
        int node = 1 + random.nextInt(NODES);
        if (running.size() < 6 && cluster.host(node).isRunning()) {
            List<Integer> counters = Stream.generate(() -> random.nextInt(COUNTERS))
                    .distinct()
                    .limit(1 + random.nextInt(3))
                    .toList();
            LockingClient txn =
                    new LockingClient(cluster, node, counter(counters.get(0)), TxnMeta.NORMAL);
            running.add(txn);
            lockNext(txn, counters, new ArrayList<>(), new ArrayList<>());
        }
        cluster.sim.after(random.nextLong(100 * MILLIS), this::load);
    }

    private void lockNext(
            LockingClient txn,
            List<Integer> counters,
            List<KvRequest> refreshes,
            List<KvRequest> writes) {
        if (!running.contains(txn)) {
            return; // its gateway has died
        }
        if (writes.size() == counters.size()) {
            refreshes.addAll(writes);
            commit(txn, counters, refreshes);
            return;
        }
        Key key = counter(counters.get(writes.size()));
        Locking how = random.chance(0.1) ? LockingClient.SHARED : LockingClient.EXCLUSIVE;
        txn.lock(how, new KvRequest.Get(key)).thenAccept(reply -> {
            if (reply instanceof BatchReply.Ok ok) {
                byte[] read = ((KvResponse.Value) ok.responses().get(0)).value().orElseThrow();
                int next = Integer.parseInt(new String(read, StandardCharsets.UTF_8)) + 1;
                refreshes.add(new KvRequest.Refresh(Span.of(key), ok.at()));
                writes.add(new KvRequest.Put(
                        key, Integer.toString(next).getBytes(StandardCharsets.UTF_8)));
                cluster.sim.after(
                        random.nextLong(40 * MILLIS),
                        () -> lockNext(txn, counters, refreshes, writes));
            } else {
                failures.add(reply);
                running.remove(txn);
                txn.rollback();
            }
        });
    }

    private void commit(LockingClient txn, List<Integer> counters, List<KvRequest> requests) {
        counters.forEach(number -> possible[number]++);
        txn.send(Locking.NONE, Timestamp.ZERO, requests).thenAccept(reply -> {
            running.remove(txn);
            if (reply instanceof BatchReply.Ok) {
                counters.forEach(number -> acknowledged[number]++);
            } else if (!(reply instanceof BatchReply.Ambiguous)) {
                failures.add(reply);
                counters.forEach(number -> possible[number]--);
            }
        });
    }

    private void strike() {
        Key key = KvCluster.key(random.nextInt(3), 2 + random.nextInt(600));
        int node = random.chance(0.5)
                ? 1 + random.nextInt(NODES)
                : cluster.leaseholder(key).orElse(1);
        NodeId other = new NodeId(1 + random.nextInt(NODES));
        long nanos = random.nextLong(7 * SECONDS);
        switch (random.nextInt(7)) {
            case 0, 1 -> request(node, new KvRequest.Split(key, Timestamp.MAX));
            case 2 -> request(node, new KvRequest.RelocateLease(key, other));
            case 3 -> request(node, new KvRequest.RelocateReplica(key, new NodeId(node), other));
            case 4 -> {
                cluster.host(node).kill();
                running.removeIf(txn -> txn.node == node);
                cluster.run(nanos);
                cluster.boot(node);
            }
            case 5 -> cluster.sim.after(nanos, cluster.silence(node, key));
            default -> {
                String host = "n" + node;
                Runnable heal = cluster.sim
                        .network()
                        .add(
                                "isolate",
                                packet -> packet.from().equals(host)
                                                != packet.to().equals(host)
                                        ? PacketVerdict.DROP
                                        : PacketVerdict.PASS)::end;
                cluster.run(2 * nanos);
                heal.run();
            }
        }
    }

    private void request(int node, KvRequest request) {
        cluster.call(node, cluster.newTxn(node), reply -> {}, request);
    }
}
