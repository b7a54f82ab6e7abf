package io.biplane.kvserver.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.keys.TenantKeys;

import org.junit.jupiter.api.Test;

import java.util.List;

class WorkPriorityTest {
    private static final TenantId TENANT = new TenantId(3);
    private static final Key ROW = TenantKeys.index(TENANT, 104, 1);
    private static final Key INSTANCE =
            TenantKeys.index(TENANT, TenantKeys.SQL_INSTANCES_TABLE_ID, 1);

    private static BatchRequest batch(TenantId tenant, KvRequest... requests) {
        return new BatchRequest(
                tenant, new TxnId(1, 1, 1), Timestamp.ZERO, Timestamp.ZERO, List.of(requests));
    }

    private static WorkPriority of(TenantId tenant, KvRequest... requests) {
        return WorkPriority.of(batch(tenant, requests));
    }

    private static KvRequest put(Key key, int bytes) {
        return new KvRequest.Put(key, new byte[bytes]);
    }

    private static KvRequest refresh(Key key) {
        return new KvRequest.Refresh(Span.of(key), Timestamp.ZERO);
    }

    @Test
    void liveness_lease_moves_and_server_heartbeats_bypass() {
        assertThat(List.of(
                        of(TenantId.SYSTEM, put(Keyspace.liveness(new NodeId(1)), 20)),
                        of(TenantId.SYSTEM, new KvRequest.RelocateLease(ROW, new NodeId(2))),
                        of(TENANT, refresh(INSTANCE), put(INSTANCE, 20))))
                .containsOnly(WorkPriority.BYPASS);
    }

    @Test
    void what_only_resembles_them_does_not() {
        assertThat(List.of(
                        of(TENANT, refresh(ROW), put(ROW, 20)),
                        of(TENANT, refresh(ROW), put(INSTANCE, 20)),
                        of(TENANT, refresh(INSTANCE), put(INSTANCE, 100_000)),
                        of(TENANT, refresh(INSTANCE), put(INSTANCE, 20), put(ROW, 20)),
                        of(TENANT, new KvRequest.RelocateLease(ROW, new NodeId(2))),
                        of(TENANT, new KvRequest.Scan(MetaKeys.records(TENANT), 8, false)),
                        of(TenantId.SYSTEM, put(TenantKeys.index(TenantId.SYSTEM, 104, 1), 20))))
                .doesNotContain(WorkPriority.BYPASS);
    }

    @Test
    void bulk_and_background_work_is_low_except_on_system_tables() {
        assertThat(of(TENANT, new KvRequest.Get(ROW))).isEqualTo(WorkPriority.NORMAL);
        assertThat(of(
                        TenantId.SYSTEM,
                        new KvRequest.Export(Span.of(ROW), Timestamp.ZERO, false, 1)))
                .isEqualTo(WorkPriority.LOW);
        assertThat(WorkPriority.of(batch(TENANT, new KvRequest.Get(ROW)).withBackground(true)))
                .isEqualTo(WorkPriority.LOW);
        assertThat(WorkPriority.of(batch(TENANT, new KvRequest.Get(INSTANCE)).withBackground(true)))
                .isEqualTo(WorkPriority.HIGH);
    }
}
