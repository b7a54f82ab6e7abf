package io.biplane.kvserver.store;

import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.settings.kv.KvConfig;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/**
 * One TTL after a row was overwritten its old versions are gone, and who would read them is refused
 * instead of told something else.
 */
class GarbageCollectionTest {
    private static final long TTL_NANOS = 60 * SECONDS;
    private static final int NODES = 3;
    private static final int VERSIONS = 200;
    private static final int BYTES = 10_000;

    @Test
    void when_versionsAreOlderThanTheirTimeToLive_then_onlyTheNewestIsKept() {
        try (KvCluster cluster = KvCluster.ready(
                        KvCluster.Spec.of(NODES).ranges(1).config(GarbageCollectionTest::shortTtl))
                .configure(Map.of())) {
            Key key = KvCluster.key(0, 1);
            for (int i = 0; i < VERSIONS; i++) {
                assertThat(cluster.put(1, key, "x".repeat(BYTES)))
                        .isInstanceOf(BatchReply.Ok.class);
            }
            Timestamp old = ((BatchReply.Ok) cluster.ask(1, new KvRequest.Get(key))).at();
            cluster.put(1, key, "newest");
            cluster.run(TTL_NANOS / 2);
            assertThat(read(cluster, key, old)).isInstanceOf(BatchReply.Ok.class);
            long before = cluster.host(1).disk().usedBytes();
            // A range that sleeps has no garbage that grows; a write wakes it.
            cluster.run(TTL_NANOS);
            cluster.put(1, key, "newest");
            cluster.run(10 * SECONDS);
            // What else the node has written since does not come to half of it.
            assertThat(before - cluster.host(1).disk().usedBytes())
                    .isGreaterThan(VERSIONS * (long) BYTES / 2);
            assertThat(cluster.get(NODES, key)).contains("newest");
            assertThat(read(cluster, key, old))
                    .isInstanceOfSatisfying(
                            BatchReply.BeforeGcThreshold.class,
                            late -> assertThat(late.readAt())
                                    .isEqualTo(old)
                                    .isLessThan(late.threshold()));
            Key unchanged = KvCluster.key(0, 2);
            assertThat(cluster.ask(
                            1,
                            new KvRequest.Refresh(Span.of(unchanged), old),
                            new KvRequest.Put(unchanged, new byte[1])))
                    .as("the commit of what has read back then")
                    .isInstanceOf(BatchReply.BeforeGcThreshold.class);
        }
    }

    private static KvConfig shortTtl(KvConfig config) {
        KvConfig.ReplicationSettings r = config.replication();
        return config.withReplication(new KvConfig.ReplicationSettings(
                r.queueIntervalNanos(),
                r.logTruncationBytes(),
                r.commitRecordNanos(),
                TTL_NANOS,
                r.rangeMaxBytesMin()));
    }

    private static BatchReply read(KvCluster cluster, Key key, Timestamp at) {
        return cluster.ask(
                1,
                new BatchRequest(
                        TenantId.SYSTEM,
                        cluster.newTxn(1),
                        at,
                        at,
                        List.of(new KvRequest.Get(key))));
    }
}
