package io.biplane.sqlserver.context;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.id.TenantId;
import io.biplane.kv.server.ServiceMode;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.TenantReplication;

import org.junit.jupiter.api.Test;

import java.util.List;

class TenantPolicyTest {
    @Test
    void when_aClusterIsLimitedToOne_then_aReaderDoesNotCount() {
        TenantPolicy policy = new TenantPolicy(false, true);
        TenantRecord plain = new TenantRecord(
                new TenantId(4), "main-readonly", DataState.READY, ServiceMode.SHARED);
        TenantRecord reader = plain.with(TenantReplication.NONE.withReaderOf(new TenantId(3)));

        assertThatCode(() -> policy.checkRoom(List.of(TenantRecord.SYSTEM, reader)))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> policy.checkRoom(List.of(TenantRecord.SYSTEM, plain)))
                .hasMessageContaining("limited to one");
    }
}
