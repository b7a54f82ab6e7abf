package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.sqlserver.record.TenantRecord;

/**
 * A virtual cluster of the source.
 *
 * @param now the source's clock when it replied
 */
public record SourceTenant(
        ClusterId cluster, ClusterVersion storageVersion, TenantRecord record, Timestamp now) {
    public void write(ByteWriter out) {
        out.i64(cluster.high())
                .i64(cluster.low())
                .clusterVersion(storageVersion)
                .varint(record.id().value())
                .varBytes(record.encode())
                .timestamp(now);
    }

    static SourceTenant read(ByteReader in) {
        return new SourceTenant(
                new ClusterId(in.i64(), in.i64()),
                in.clusterVersion(),
                TenantRecord.decode(new TenantId(in.varint()), in.varBytes()),
                in.timestamp());
    }
}
