package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestCluster;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A node's process leaves nothing in memory when it ends: what it has to keep is on its disk. */
@Isolated("the threads and memory of other tests would be counted")
class RestartsTest {
    /** Measured: each process that is kept after its end leaves 0.3 MB. */
    private static final long KEPT_BYTES_MAX = 6L << 20;

    @Test
    @Tag("slow")
    void when_aNodeStartsEightyTimes_then_neitherThreadsNorMemoryLeak() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_2))) {
            restart(test, 20);
            int threads = Thread.getAllStackTraces().size();
            long used = usedBytes();
            restart(test, 60);
            assertThat(Thread.getAllStackTraces().size()).isLessThanOrEqualTo(threads);
            assertThat(usedBytes() - used).isLessThan(KEPT_BYTES_MAX);
            assertThat(test.rows("system", "SHOW VIRTUAL CLUSTERS")).hasSize(2);
        }
    }

    private static void restart(TestCluster test, int times) {
        SimNode node = test.cluster.node("n2");
        for (int i = 0; i < times; i++) {
            if (i % 2 == 0) {
                node.kill();
            } else {
                node.powerOff();
            }
            test.runFor(0.5);
            node.boot();
            test.runUntil(node::isReady, 60);
            test.changes.clear();
        }
    }

    private static long usedBytes() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
