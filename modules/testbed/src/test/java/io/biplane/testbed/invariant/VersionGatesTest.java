package io.biplane.testbed.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.Trace;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.RecordsWritten;
import io.biplane.node.change.VersionStored;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** Nothing of a version before it is active. Messages are held by a planted bug. */
class VersionGatesTest {
    private final Trace trace = new Trace(false);
    private final VersionOrder order =
            new VersionOrder(Map.of("system", new ClusterVersion(23, 2)), Map.of(), () -> 0);

    VersionGatesTest() {
        order.watch(trace, host -> host.startsWith("n"));
    }

    private void lease(String host, LeaseKind kind) {
        trace.stateChanged(
                0,
                host,
                new KvServerChange.LeaseAcquired(new RangeId(1), 1, kind, Timestamp.ZERO, 1));
    }

    @Test
    void when_recordsAreCompactBeforeTheirVersion_then_itIsTold() {
        trace.measured("n1", new RecordsWritten(RecordFormat.FIXED));
        trace.measured("west.n1", new VersionStored(new ClusterVersion(24, 1)));
        assertThat(order.broken()).isEmpty();
        trace.measured("n1", new RecordsWritten(RecordFormat.COMPACT));
        assertThat(order.broken())
                .contains("n1 writes records in form 2, which is of 24.1, while 23.2 is active");
    }

    @Test
    void when_aLeaderLeaseIsTakenBeforeItsVersion_then_itIsTold() {
        trace.measured("n1", new VersionStored(new ClusterVersion(25, 1)));
        trace.measured("n2", new VersionStored(new ClusterVersion(24, 3)));
        trace.measured("n2", new RecordsWritten(RecordFormat.COMPACT));
        lease("n2", LeaseKind.EPOCH);
        lease("west.n2", LeaseKind.LEADER);
        assertThat(order.broken()).isEmpty();
        lease("n2", LeaseKind.LEADER);
        assertThat(order.broken())
                .contains("n2 takes a leader lease, which is of 25.2, while 25.1 is active");
    }
}
