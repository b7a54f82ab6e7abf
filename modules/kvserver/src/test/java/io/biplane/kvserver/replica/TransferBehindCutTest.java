package io.biplane.kvserver.replica;

import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.kvserver.store.Store;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A lease is ordered to a live node that hears nothing of the range, whose log is cut after each
 * entry. Found by {@code operations/rolling-upgrade} with {@code --seed 18 --swarm --draws-of
 * 13,18}.
 */
class TransferBehindCutTest {
    private static final Key KEY = KvCluster.key(1, 7);

    private final KvCluster cluster =
            KvCluster.ready(KvCluster.Spec.of(3).version(24, 1).config(KvCluster::noLogs));
    private final RangeId range = cluster.rangeOf(KEY);
    private final int holder = cluster.leaseholder(KEY).orElseThrow();
    private final int target = holder % 3 + 1;

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Until the leader waits for it no more; reads keep the group awake and add no entry. */
    private Runnable deafenTarget() {
        cluster.put(holder, KEY, "before");
        cluster.run(SECONDS / 10);
        Runnable hear = cluster.deafen(target, KEY);
        for (int i = 0; i < 50; i++) {
            cluster.get(holder, KEY);
            cluster.run(SECONDS / 10);
        }
        return hear;
    }

    private void transfer() {
        cluster.order(holder, new Store.TransferLease(range, new NodeId(target)));
        cluster.run(SECONDS);
    }

    @Test
    void when_theTargetLacksAnEntryThatIsCut_then_theLeaseStays() {
        deafenTarget();
        cluster.put(holder, KEY, "after");
        cluster.run(SECONDS / 10);
        transfer();

        assertThat(cluster.changes)
                .noneMatch(seen -> seen.change() instanceof KvServerChange.LeaseTransferred);
        assertThat(cluster.get(holder, KEY)).contains("after");
    }

    @Test
    void when_theLeaseComesInASnapshot_then_itsHolderTellsOfIt() {
        Runnable heal = deafenTarget();
        transfer();
        cluster.changes.clear();
        heal.run();
        cluster.run(5 * SECONDS);

        assertThat(cluster.changes)
                .anyMatch(seen -> seen.change().kind().equals("range.snapshot_delivered"))
                .anyMatch(seen -> seen.host().equals(cluster.host(target).name())
                        && seen.change() instanceof KvServerChange.LeaseAcquired acquired
                        && acquired.range().equals(range));
    }
}
