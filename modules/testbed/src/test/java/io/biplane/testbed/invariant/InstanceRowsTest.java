package io.biplane.testbed.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kv.api.KvRequest;
import io.biplane.sqlserver.record.InstanceRecord;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

/** The rows of a virtual cluster's servers follow its own version. */
class InstanceRowsTest {
    private static final ClusterVersion OLD = new ClusterVersion(24, 1);
    private static final ClusterVersion NEW = new ClusterVersion(24, 3);
    private static final TenantId MAIN = new TenantId(3);

    private final FirstBreak broken = new FirstBreak(() -> 0);
    private final InstanceRows rows =
            new InstanceRows(Map.of(TenantId.SYSTEM, OLD, MAIN, OLD), broken);

    private void version(TenantId tenant, ClusterVersion version) {
        rows.onRequest(new KvRequest.Put(
                SystemTables.setting(tenant, "version"), RowCodec.encode(version.toString())));
    }

    private void row(TenantId tenant, ClusterVersion form) {
        row(tenant, new InstanceRecord(NEW, 1, false).encode(form));
    }

    private void row(TenantId tenant, byte[] value) {
        rows.onRequest(new KvRequest.Put(SystemTables.sqlInstance(tenant, new NodeId(2)), value));
    }

    @Test
    void when_onlyTheSystemHasTheVersion_then_theNewFormOfAnotherIsTold() {
        version(TenantId.SYSTEM, NEW);
        row(TenantId.SYSTEM, NEW);
        row(MAIN, OLD);
        assertThat(broken.text()).isEmpty();
        row(MAIN, NEW);
        row(MAIN, OLD);
        assertThat(broken.text())
                .contains("n2 writes its row of sql_instances in the form of 24.3, while 24.1 is"
                        + " active in T3");
    }

    /** Numbers above 109 take more than a byte in a key. */
    @ParameterizedTest
    @ValueSource(longs = {4, 109, 110, 255, 70_000})
    void when_aVirtualClusterIsMadeMeanwhile_then_itsOwnVersionCounts(long id) {
        version(MAIN, NEW);
        version(MAIN, OLD); // a write that comes late, and is refused
        version(new TenantId(id), OLD);
        row(MAIN, NEW);
        assertThat(broken.text()).isEmpty();
        row(new TenantId(id), NEW);
        assertThat(broken.text()).get().asString().endsWith("T" + id);
    }

    @Test
    void when_theNewColumnComesUnderTheOldNumber_then_itIsTold() {
        ByteWriter out = new ByteWriter(32).varint(1);
        out.text("24.3");
        out.text("1");
        out.text("false");
        row(MAIN, out.toBytes());
        assertThat(broken.text()).isPresent();
    }
}
