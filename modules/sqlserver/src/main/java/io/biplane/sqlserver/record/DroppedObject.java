package io.biplane.sqlserver.record;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.types.KeyEncoding;

import org.jspecify.annotations.NullMarked;

/**
 * The payload of a job that clears a dropped virtual cluster, table or index.
 *
 * @param table its id; 0 for a whole virtual cluster
 * @param index its id; 0 for a whole table
 * @param isImmediate whether a virtual cluster is cleared without waiting for its TTL
 */
@NullMarked
public record DroppedObject(TenantId tenant, long table, long index, boolean isImmediate) {
    /** The type of such jobs. Source: CockroachDB {@code jobspb.TypeSchemaChangeGC}. */
    public static final String JOB_TYPE = "SCHEMA CHANGE GC";

    private static final int FORMAT = 1;

    public boolean isTenant() {
        return table == 0;
    }

    public Span span() {
        if (isTenant()) {
            return TenantKeys.span(tenant);
        }
        return index == 0
                ? KeyEncoding.tableSpan(TenantKeys.prefix(tenant), table)
                : new Span(
                        TenantKeys.index(tenant, table, index),
                        TenantKeys.index(tenant, table, index + 1));
    }

    /** @param what names the object in the job's description */
    public JobSpec job(String what) {
        byte[] payload = new ByteWriter(16)
                .varint(FORMAT)
                .varint(tenant.value())
                .varint(table)
                .varint(index)
                .bool(isImmediate)
                .toBytes();
        return new JobSpec(JOB_TYPE, "GC for " + what, payload, false, 0);
    }

    public static DroppedObject of(JobSpec job) {
        ByteReader in = new ByteReader(job.payload());
        in.version(FORMAT);
        return new DroppedObject(new TenantId(in.varint()), in.varint(), in.varint(), in.bool());
    }
}
