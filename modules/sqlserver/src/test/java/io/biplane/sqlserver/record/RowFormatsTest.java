package io.biplane.sqlserver.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.server.ServiceMode;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/** Rows of the control plane say their format first. */
class RowFormatsTest {
    private static final ClusterVersion OLD = new ClusterVersion(24, 1);
    private static final ClusterVersion NEW = new ClusterVersion(24, 3);

    /** An older binary knows two columns and would take a row with three for one of its own. */
    @Test
    void when_theVersionHasNoColumnYet_then_theRowIsWrittenInTheFormatWithoutIt() {
        InstanceRecord record = new InstanceRecord(NEW, 7_000, true);
        assertThat(record.encode(OLD)[0]).isEqualTo((byte) 1);
        assertThat(record.encode(NEW)[0]).isEqualTo((byte) 2);
        assertThat(InstanceRecord.decode(record.encode(OLD)))
                .isEqualTo(new InstanceRecord(NEW, 7_000, false));
        assertThat(InstanceRecord.decode(record.encode(NEW))).isEqualTo(record);
    }

    @Test
    void when_aTenantHasAPartInReplication_then_onlyItsRowGrows() {
        TenantId id = new TenantId(3);
        TenantRecord plain = new TenantRecord(id, "main", DataState.ADD, ServiceMode.NONE);
        TenantRecord replicated = plain.with(new TenantReplication(
                7,
                Optional.of(new TenantReplication.Prior(
                        "c-1", new TenantId(5), new Timestamp(8, 1), new Timestamp(9, 2))),
                Optional.of(new TenantId(4))));

        assertThat(plain.encode()).isEqualTo(RowCodec.encode(1, List.of("main", "ADD", "NONE")));
        assertThat(TenantRecord.decode(id, replicated.encode())).isEqualTo(replicated);
    }

    @Test
    void when_aRowIsOfALaterFormat_then_itIsRefusedAndNotGuessedAt() {
        TenantId id = new TenantId(3);
        TenantRecord record = new TenantRecord(id, "main", DataState.READY, ServiceMode.SHARED);
        byte[] row = record.encode();
        assertThat(TenantRecord.decode(id, row)).isEqualTo(record);
        row[0]++;
        assertThatThrownBy(() -> TenantRecord.decode(id, row))
                .isInstanceOf(CorruptDataException.class);
        byte[] one = RowCodec.encode("24.1");
        assertThat(RowCodec.decodeOne(one)).isEqualTo("24.1");
        one[0]++;
        assertThatThrownBy(() -> RowCodec.decodeOne(one)).isInstanceOf(CorruptDataException.class);
    }
}
