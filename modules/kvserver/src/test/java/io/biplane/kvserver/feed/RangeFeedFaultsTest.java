package io.biplane.kvserver.feed;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kvserver.fixture.Counters;
import io.biplane.kvserver.fixture.FeedReader;
import io.biplane.kvserver.fixture.KvCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Under random faults, a feed delivers what an export holds, each version before its resolution.
 * Follower reads return what the leaseholder later returns for the same time.
 */
class RangeFeedFaultsTest {
    private static final int NODES = 4;
    private static final Span ALL = new Span(KvCluster.key(0, 0), KvCluster.key(1, 100));

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void when_faultsStrike_then_theFeedEqualsAnExport(int seed) {
        run(seed);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(3, Integer.getInteger("feed.seeds", 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void when_faultsStrikeWithManySeeds_then_theFeedEqualsAnExport(int seed) {
        run(seed);
    }

    private static void run(int seed) {
        SimRandom random = new SimRandom(seed, "feed faults");
        KvCluster.Spec spec = KvCluster.Spec.of(NODES)
                .seed(seed)
                .ranges(2)
                .version(25, 1 + seed % 2)
                // Short logs make lagging replicas need snapshots.
                .config(seed % 3 == 0 ? KvCluster::noLogs : KvCluster::shortLogs)
                .setting("kv.rangefeed.enabled", "true")
                .setting(
                        "kv.closed_timestamp.target_duration",
                        List.of("1ms", "50ms", "3s").get(random.nextInt(3)));
        try (KvCluster cluster = KvCluster.ready(spec).configure(Map.of())) {
            Timestamp start = ((BatchReply.Ok) cluster.put(1, ALL.start(), "0")).at();
            FeedReader feed = new FeedReader(cluster, 1, ALL, start);
            Counters counters = new Counters(cluster, 150 * MILLIS);
            for (int client = 0; client < 6; client++) {
                counters.add(
                        KvCluster.key(client % 2, 10 + client * 15), 1 + client % NODES, NODES);
            }
            List<PastRead> reads = new ArrayList<>();
            for (int read = 0; read < 200; read++) {
                cluster.sim.after(read * 150 * MILLIS, () -> readThePast(cluster, random, reads));
            }
            for (int step = 0; step < 14; step++) {
                strike(cluster, feed, random);
                cluster.run(random.nextLong(SECONDS));
            }
            counters.stop();
            Timestamp end = ((BatchReply.Ok) cluster.put(feed.node(), ALL.start(), "1")).at();
            // A request that was dropped below TCP is repeated after a minute.
            for (int second = 0; second < 75 && end.isAfter(feed.frontier.min()); second++) {
                cluster.run(SECONDS);
            }

            assertThat(feed.failures).isEmpty();
            assertThat(feed.frontier.min()).isGreaterThanOrEqualTo(end);
            assertThat(feed.assertEqualsExport()).isGreaterThan(50);
            assertThat(reads).hasSizeGreaterThan(20);
            for (PastRead read : List.copyOf(reads)) {
                BatchReply again = cluster.ask(feed.node(), scan(cluster, read.at(), read.at()));
                assertThat(print(read.reply())).as("at " + read.at()).isEqualTo(print(again));
            }
        }
    }

    private record PastRead(Timestamp at, BatchReply reply) {}

    private static void readThePast(KvCluster cluster, SimRandom random, List<PastRead> reads) {
        int node = 1 + random.nextInt(NODES);
        Timestamp at = Timestamp.of(
                cluster.host(node).clock().wallNanos() - random.between(SECONDS, 5 * SECONDS));
        cluster.call(node, scan(cluster, at, Timestamp.ZERO), reply -> {
            if (reply instanceof BatchReply.Ok) {
                reads.add(new PastRead(at, reply));
            }
        });
    }

    private static BatchRequest scan(KvCluster cluster, Timestamp at, Timestamp uncertainTo) {
        return new BatchRequest(
                TenantId.SYSTEM,
                cluster.newTxn(1),
                at,
                uncertainTo,
                List.of(new KvRequest.Scan(ALL, 100, false)));
    }

    private static List<String> print(BatchReply reply) {
        return ((KvResponse.Rows) ((BatchReply.Ok) reply).responses().get(0))
                .rows().stream()
                        .map(row -> row.key() + "=" + Counters.number(row.value()))
                        .toList();
    }

    private static void strike(KvCluster cluster, FeedReader feed, SimRandom random) {
        Key key = KvCluster.key(random.nextInt(2), 1 + random.nextInt(99));
        int node = random.chance(0.5)
                ? 1 + random.nextInt(NODES)
                : cluster.leaseholder(key).orElse(1);
        NodeId other = new NodeId(1 + random.nextInt(NODES));
        long nanos = random.nextLong(7 * SECONDS);
        switch (random.nextInt(9)) {
            case 0 -> request(cluster, node, new KvRequest.Split(key, Timestamp.MAX));
            case 1 -> {
                for (int move = 0; move < 6; move++) {
                    request(
                            cluster,
                            node,
                            new KvRequest.RelocateLease(
                                    key, new NodeId(1 + random.nextInt(NODES))));
                    cluster.run(random.nextLong(200 * MILLIS));
                }
            }
            case 2 ->
                request(cluster, node, new KvRequest.RelocateReplica(key, new NodeId(node), other));
            case 3 -> {
                cluster.host(node).kill();
                if (feed.node() == node) {
                    feed.openOn(node % NODES + 1);
                }
                cluster.run(nanos);
                cluster.boot(node);
            }
            case 4 -> cluster.sim.after(nanos, cluster.deafen(node, key));
            case 5 -> cluster.sim.after(nanos, cluster.silence(node, key));
            case 6 -> {
                String host = "n" + node;
                Runnable heal = cluster.sim
                        .network()
                        .add(
                                "isolate",
                                packet -> packet.from().equals(host)
                                                != packet.to().equals(host)
                                        ? PacketVerdict.DROP
                                        : PacketVerdict.PASS)::end;
                cluster.run(nanos);
                heal.run();
            }
            case 7 -> {
                long offsetNanos = random.between(-120 * MILLIS, 120 * MILLIS);
                cluster.host(node).clock().jump(offsetNanos);
                cluster.sim.after(nanos, () -> cluster.host(node).clock().jump(-offsetNanos));
            }
            default -> {
                feed.pause(true);
                cluster.sim.after(nanos, () -> feed.pause(false));
            }
        }
    }

    private static void request(KvCluster cluster, int node, KvRequest request) {
        cluster.call(node, cluster.newTxn(node), reply -> {}, request);
    }
}
