package io.biplane.sqlserver.record;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.types.KeyEncoding;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The payload of a job that clears a dropped virtual cluster, database, table or index.
 *
 * @param tables their ids; none for a whole virtual cluster
 * @param index the id of an index of the only table; 0 for whole tables
 * @param isImmediate whether a virtual cluster is cleared without waiting for its TTL
 */
@NullMarked
public record DroppedObject(TenantId tenant, List<Long> tables, long index, boolean isImmediate) {
    /** The type of such jobs. Source: CockroachDB {@code jobspb.TypeSchemaChangeGC}. */
    public static final String JOB_TYPE = "SCHEMA CHANGE GC";

    private static final int FORMAT = 1;

    public boolean isTenant() {
        return tables.isEmpty();
    }

    public List<Span> spans() {
        return isTenant()
                ? List.of(TenantKeys.span(tenant))
                : tables.stream().map(this::span).toList();
    }

    private Span span(long table) {
        return index == 0
                ? KeyEncoding.tableSpan(TenantKeys.prefix(tenant), table)
                : new Span(
                        TenantKeys.index(tenant, table, index),
                        TenantKeys.index(tenant, table, index + 1));
    }

    /** @param what names the object in the job's description */
    public JobSpec job(String what) {
        ByteWriter out = new ByteWriter(16).varint(FORMAT).varint(tenant.value());
        out.list(tables, out::varint);
        return new JobSpec(
                JOB_TYPE,
                "GC for " + what,
                out.varint(index).bool(isImmediate).toBytes(),
                false,
                0);
    }

    /** @param owner runs the job; a replicated job names the source's id for it */
    public static DroppedObject of(JobSpec job, TenantId owner) {
        ByteReader in = new ByteReader(job.payload());
        in.version(FORMAT);
        TenantId tenant = new TenantId(in.varint());
        List<Long> tables = in.list(in::varint);
        return new DroppedObject(tables.isEmpty() ? tenant : owner, tables, in.varint(), in.bool());
    }
}
