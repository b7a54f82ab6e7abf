package io.biplane.kvserver.replica;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.fixture.KvCluster;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader lease needs the leader's first entry and its followers' support, in either order. */
class LeaseAfterElectionTest {
    private static final Key KEY = KvCluster.key(0, 1);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void when_aLeaderIsElected_then_itTakesTheLeaseWithoutWaitingForATick(long seed) {
        KvCluster.Spec spec = KvCluster.Spec.of(3).ranges(1).version(25, 2).seed(seed);
        try (KvCluster cluster = KvCluster.ready(spec)) {
            RangeId range = cluster.rangeOf(KEY);
            cluster.host(cluster.leaseholder(KEY).orElseThrow()).powerOff();
            cluster.changes.clear();
            cluster.runUntil(() -> cluster.changes.stream()
                    .anyMatch(seen -> seen.change() instanceof KvServerChange.LeaderElected elected
                            && elected.range().equals(range)));

            cluster.run(30 * MILLIS);

            assertThat(cluster.changes)
                    .anyMatch(seen -> seen.change() instanceof KvServerChange.LeaseAcquired lease
                            && lease.range().equals(range));
        }
    }
}
