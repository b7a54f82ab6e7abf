package io.biplane.recovery.ingestion;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.sqlserver.record.JobRecord;

/**
 * The payload of an ingestion job, which never changes.
 *
 * @param sourceUri with its password, so it must not be shown
 * @param sourceName the name of the source's virtual cluster when the stream was created
 * @param sourceCluster the id of the source's cluster
 * @param streamId the id of the producer job
 * @param start the time of the initial scan, or the time at which a failback's clusters diverged
 * @param epoch the fencing token of the job's ingests
 */
public record IngestionPlan(
        TenantId destination,
        String sourceUri,
        String sourceName,
        String sourceCluster,
        TenantId sourceTenant,
        long streamId,
        Timestamp start,
        boolean isFailback,
        long epoch) {
    private static final int FORMAT = 1;

    public static IngestionPlan of(JobRecord job) {
        return decode(job.spec().payload());
    }

    public static IngestionPlan decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        return new IngestionPlan(
                new TenantId(in.varint()),
                in.text(),
                in.text(),
                in.text(),
                new TenantId(in.varint()),
                in.varint(),
                in.timestamp(),
                in.bool(),
                in.varint());
    }

    public byte[] encode() {
        return new ByteWriter(128)
                .varint(FORMAT)
                .varint(destination.value())
                .text(sourceUri)
                .text(sourceName)
                .text(sourceCluster)
                .varint(sourceTenant.value())
                .varint(streamId)
                .timestamp(start)
                .bool(isFailback)
                .varint(epoch)
                .toBytes();
    }

    /** Leaves out the URI. */
    @Override
    public String toString() {
        return "stream " + streamId + " from " + sourceName + " into " + destination;
    }
}
