package io.biplane.junit.suite;

import io.biplane.gateway.served.ServedCluster;
import io.biplane.testbed.strike.RowSnapshot;
import io.biplane.testbed.tap.ConnectionLog;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Puts rows back between repetitions, when the application is quiet. */
final class Rows {
    /** For the background work of a class's last test. Our choice. */
    private static final long AFTER_CLASS_NANOS = 1_000_000_000L;

    /** For that of a repetition's {@code @AfterEach}; the test's own work has had its wait. */
    private static final long AFTER_TEST_NANOS = 40_000_000L;

    /** An open transaction that is unused for so long after its test was left behind. */
    private static final long ABANDONED_NANOS = 500_000_000L;

    private static final long RESTORE_SECONDS = 60;

    private final ServedCluster cluster;
    private final long quietNanos;

    /** Transactions that the application keeps open on purpose, such as for a lock. */
    private final List<ConnectionLog> lasting = new ArrayList<>();

    /** Waits for the background work of a class that has just ended. */
    Rows(ServedCluster cluster, long quietNanos) {
        this.cluster = cluster;
        this.quietNanos = quietNanos;
        awaitQuiet(AFTER_CLASS_NANOS, () -> {});
        lasting.addAll(stalled(ABANDONED_NANOS));
    }

    /** Waits until no transaction has committed or been open for so long, or gives up. */
    private void awaitQuiet(long nanos, Runnable meanwhile) {
        long beganNanos = System.nanoTime();
        long activeNanos = beganNanos;
        long commits = -1;
        while (System.nanoTime() - activeNanos < Math.min(nanos, quietNanos)
                && System.nanoTime() - beganNanos < quietNanos + ABANDONED_NANOS) {
            meanwhile.run();
            long now = cluster.call(cluster.taps()::commitCount);
            if (now != commits || !stalled(0).isEmpty()) {
                activeNanos = System.nanoTime();
            }
            commits = now;
            cluster.pause();
        }
    }

    private List<ConnectionLog> stalled(long nanos) {
        return cluster.call(() -> cluster.taps().stalled(nanos)).stream()
                .filter(one -> !lasting.contains(one))
                .toList();
    }

    /** Closes the connections that have been in a transaction, and unused, for so long. */
    void reset(long unusedNanos) {
        stalled(unusedNanos).forEach(connection -> cluster.reset(connection.number()));
    }

    void putBack(RowSnapshot snapshot) {
        awaitQuiet(AFTER_TEST_NANOS, () -> reset(ABANDONED_NANOS));
        cluster.await(cluster.call(snapshot::restore).orTimeout(RESTORE_SECONDS, TimeUnit.SECONDS));
    }
}
