package io.biplane.kvserver.txn;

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
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kvserver.fixture.FeedReader;
import io.biplane.kvserver.fixture.KvCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transfers over ranges under random faults. Each transfer reads three accounts, changes two and
 * writes a receipt. Replaying the receipts in timestamp order must reproduce every read.
 */
class CommitFaultsTest {
    private static final int NODES = 4;
    private static final int RANGES = 3;
    private static final int ACCOUNTS = 12;
    private static final Span ALL =
            new Span(KvCluster.key(0, 0), KvCluster.key(RANGES - 1, 60_000));

    /** Moves 1 from the first account to the second. */
    private record Transfer(Key receipt, List<Integer> accounts, List<Integer> read) {}

    private record Snapshot(Timestamp at, List<Integer> balances) {}

    private final Map<Key, Transfer> sent = new TreeMap<>();
    private final Map<Key, BatchReply> replies = new TreeMap<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private KvCluster cluster;
    private SimRandom random;
    private boolean isOver;

    @ParameterizedTest
    @ValueSource(ints = 1)
    void when_faultsStrike_then_transfersAreAtomicAndSerializable(int seed) {
        run(seed);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(2, Integer.getInteger("txn.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void when_faultsStrikeWithManySeeds_then_transfersAreAtomicAndSerializable(int seed) {
        run(seed);
    }

    private void run(int seed) {
        random = new SimRandom(seed, "commit faults");
        KvCluster.Spec spec = KvCluster.Spec.of(NODES)
                .seed(seed)
                .ranges(RANGES)
                .version(25, 1 + seed % 2)
                // Short logs make lagging replicas need snapshots.
                .config(seed % 3 == 0 ? KvCluster::noLogs : KvCluster::shortLogs)
                .setting("kv.rangefeed.enabled", "true")
                .setting(
                        "kv.closed_timestamp.target_duration",
                        List.of("1ms", "50ms", "3s").get(random.nextInt(3)));
        try (KvCluster running = KvCluster.ready(spec).configure(Map.of())) {
            cluster = running;
            Timestamp start = ((BatchReply.Ok) cluster.put(1, account(0), "0")).at();
            FeedReader feed = new FeedReader(cluster, 1, ALL, start);
            cluster.sim.after(0, this::load);
            for (int step = 0; step < 12; step++) {
                strike(feed);
                cluster.run(random.nextLong(2 * SECONDS));
            }
            isOver = true;
            // A request that was dropped below TCP is repeated after a minute.
            cluster.run(8 * SECONDS);
            Timestamp end = cluster.refs(feed.node()).views().clock().watch();
            for (int second = 0; second < 130 && end.isAfter(feed.frontier.min()); second++) {
                cluster.run(SECONDS);
            }
            assertThat(feed.frontier.min())
                    .as("no intent stalls the feed")
                    .isGreaterThanOrEqualTo(end);
            feed.assertEqualsExport();
            check(versions(feed.node()));
        }
    }

    private static Key account(int number) {
        return KvCluster.key(number % RANGES, 100 * number);
    }

    private static int balance(Optional<byte[]> value) {
        return value.map(bytes -> Integer.parseInt(new String(bytes, StandardCharsets.UTF_8)))
                .orElse(0);
    }

    private static byte[] bytes(int balance) {
        return Integer.toString(balance).getBytes(StandardCharsets.UTF_8);
    }

    private static List<Integer> balances(BatchReply.Ok reply) {
        return reply.responses().stream()
                .map(response -> balance(((KvResponse.Value) response).value()))
                .toList();
    }

    private static List<KvRequest> gets(Stream<Integer> accounts) {
        return accounts.<KvRequest>map(number -> new KvRequest.Get(account(number)))
                .toList();
    }

    private void call(
            int node, Timestamp readAt, List<KvRequest> requests, Consumer<BatchReply> then) {
        BatchRequest batch = new BatchRequest(
                TenantId.SYSTEM, cluster.newTxn(node), readAt, Timestamp.ZERO, requests);
        // Outside of the actor that delivers the previous reply.
        cluster.sim.after(0, () -> cluster.call(node, batch, then));
    }

    private void load() {
        if (isOver) {
            return;
        }
        // Pairs collide, and so test the conflicts between commits.
        for (int i = random.nextInt(2); i < 2; i++) {
            transfer(1 + random.nextInt(NODES));
        }
        if (random.chance(0.3)) {
            snapshot(1 + random.nextInt(NODES));
        }
        cluster.sim.after(random.nextLong(400 * MILLIS), this::load);
    }

    private void snapshot(int node) {
        Timestamp at = random.chance(0.5)
                ? Timestamp.ZERO
                : Timestamp.of(cluster.host(node).clock().wallNanos()
                        - random.between(SECONDS, 5 * SECONDS));
        call(node, at, gets(IntStream.range(0, ACCOUNTS).boxed()), reply -> {
            if (reply instanceof BatchReply.Ok ok) {
                snapshots.add(new Snapshot(ok.at(), balances(ok)));
            }
        });
    }

    private void transfer(int node) {
        List<Integer> accounts = Stream.generate(() -> random.nextInt(ACCOUNTS))
                .distinct()
                .limit(3)
                .toList();
        call(node, Timestamp.ZERO, gets(accounts.stream()), reply -> {
            if (!(reply instanceof BatchReply.Ok ok)) {
                return;
            }
            Key receipt = KvCluster.key(accounts.get(0) % RANGES, 2_000 + sent.size());
            List<Integer> read = balances(ok);
            sent.put(receipt, new Transfer(receipt, accounts, read));
            List<KvRequest> commit = new ArrayList<>();
            accounts.forEach(
                    number -> commit.add(new KvRequest.Refresh(Span.of(account(number)), ok.at())));
            commit.add(new KvRequest.Put(account(accounts.get(0)), bytes(read.get(0) - 1)));
            commit.add(new KvRequest.Put(account(accounts.get(1)), bytes(read.get(1) + 1)));
            commit.add(new KvRequest.PutIfAbsent(receipt, bytes(1)));
            call(node, Timestamp.ZERO, commit, outcome -> replies.put(receipt, outcome));
        });
    }

    private List<KeyVersion> versions(int node) {
        Timestamp now = cluster.refs(node).views().clock().watch();
        List<KeyVersion> versions = new ArrayList<>();
        for (Optional<Key> from = Optional.of(ALL.start()); from.isPresent(); ) {
            KvRequest export = new KvRequest.Export(
                    new Span(from.get(), ALL.end()), Timestamp.ZERO, true, 1 << 20);
            BatchReply reply = cluster.ask(
                    node,
                    new BatchRequest(
                            TenantId.SYSTEM, cluster.newTxn(node), now, now, List.of(export)));
            KvResponse.Versions page =
                    (KvResponse.Versions) ((BatchReply.Ok) reply).responses().get(0);
            versions.addAll(page.versions());
            from = page.resume();
        }
        return versions;
    }

    private void check(List<KeyVersion> versions) {
        Map<Key, Timestamp> committed = new TreeMap<>();
        for (KeyVersion version : versions) {
            if (sent.containsKey(version.key())) {
                assertThat(committed.put(version.key(), version.at()))
                        .as("committed twice")
                        .isNull();
            }
        }
        assertThat(committed).hasSizeGreaterThan(10);
        assertThat(versions).as("three versions per transfer").hasSize(1 + 3 * committed.size());
        replies.forEach((receipt, reply) -> {
            if (!(reply instanceof BatchReply.Ambiguous)) {
                assertThat(committed.get(receipt))
                        .as("the commit time of a transfer that got " + reply)
                        .isEqualTo(reply instanceof BatchReply.Ok ok ? ok.at() : null);
            }
        });
        committed.forEach((receipt, at) -> {
            List<Integer> before = replay(committed, at::isAfter);
            assertThat(sent.get(receipt).accounts().stream().map(before::get))
                    .as("the reads of the transfer at " + at)
                    .isEqualTo(sent.get(receipt).read());
        });
        for (Snapshot snapshot : snapshots) {
            assertThat(snapshot.balances())
                    .as("the snapshot at " + snapshot.at())
                    .isEqualTo(replay(committed, at -> !at.isAfter(snapshot.at())));
        }
    }

    private List<Integer> replay(Map<Key, Timestamp> committed, Predicate<Timestamp> counts) {
        int[] balances = new int[ACCOUNTS];
        committed.forEach((receipt, at) -> {
            if (counts.test(at)) {
                balances[sent.get(receipt).accounts().get(0)]--;
                balances[sent.get(receipt).accounts().get(1)]++;
            }
        });
        return IntStream.of(balances).boxed().toList();
    }

    private void strike(FeedReader feed) {
        Key key = KvCluster.key(random.nextInt(RANGES), 1 + random.nextInt(2_100));
        int node = random.chance(0.5)
                ? 1 + random.nextInt(NODES)
                : cluster.leaseholder(key).orElse(1);
        long nanos = random.nextLong(7 * SECONDS);
        // The fault strikes a commit in progress.
        transfer(node);
        cluster.run(random.nextLong(12 * MILLIS));
        switch (random.nextInt(8)) {
            case 0 -> request(node, new KvRequest.Split(key, Timestamp.MAX));
            case 1 -> {
                for (int move = 0; move < 8; move++) {
                    request(
                            node,
                            new KvRequest.RelocateLease(
                                    key, new NodeId(1 + random.nextInt(NODES))));
                    transfer(node);
                    cluster.run(random.nextLong(100 * MILLIS));
                }
            }
            case 2 ->
                request(
                        node,
                        new KvRequest.RelocateReplica(
                                key, new NodeId(node), new NodeId(1 + random.nextInt(NODES))));
            case 3, 4 -> {
                cluster.host(node).kill();
                if (feed.node() == node) {
                    feed.openOn(node % NODES + 1);
                }
                cluster.run(nanos);
                cluster.boot(node);
            }
            case 5 ->
                cluster.sim.after(
                        nanos,
                        random.chance(0.5)
                                ? cluster.deafen(node, key)
                                : cluster.silence(node, key));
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
                cluster.run(2 * nanos);
                heal.run();
            }
            default -> {
                long offsetNanos = random.between(-120 * MILLIS, 120 * MILLIS);
                cluster.host(node).clock().jump(offsetNanos);
                cluster.sim.after(nanos, () -> cluster.host(node).clock().jump(-offsetNanos));
            }
        }
    }

    private void request(int node, KvRequest request) {
        call(node, Timestamp.ZERO, List.of(request), reply -> {});
    }
}
