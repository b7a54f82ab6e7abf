package io.biplane.recovery.restore;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.format.Fields;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.record.JobRecord;

import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The payload of a restore job.
 *
 * @param uri of the collection
 * @param folder of the chain's last layer
 * @param time the state to restore, by the clock of the cluster that was backed up
 * @param target the virtual cluster that gets the data
 * @param databases the name in the target of each database that is involved, by its id in the
 *     backup
 * @param tables ids in the backup
 */
public record RestorePlan(
        String uri,
        String folder,
        Timestamp time,
        Unit unit,
        TenantId target,
        SortedMap<Long, String> databases,
        SortedSet<Long> tables) {
    private static final int FORMAT = 1;

    /** What is restored. It is stored by its ordinal. */
    enum Unit {
        TABLES,
        DATABASES,
        /** The cluster that runs the job. */
        CLUSTER,
        /** A new virtual cluster, by a job of the system's. */
        VIRTUAL_CLUSTER;

        boolean isCluster() {
            return this == CLUSTER || this == VIRTUAL_CLUSTER;
        }
    }

    RestorePlan into(TenantId newTarget) {
        return new RestorePlan(uri, folder, time, unit, newTarget, databases, tables);
    }

    /** The id in the target of each table, by its id in the backup. */
    SortedMap<Long, Long> tableIds(long firstId) {
        TreeMap<Long, Long> ids = new TreeMap<>();
        tables.forEach(table -> ids.put(table, firstId + ids.size()));
        return ids;
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter(256).varint(FORMAT);
        out.text(uri).text(folder).timestamp(time).constant(unit).varint(target.value());
        out.list(databases.entrySet(), entry -> out.varint(entry.getKey()).text(entry.getValue()));
        Fields.writeIds(out, tables);
        return out.toBytes();
    }

    /** A virtual cluster restores into itself, whatever id a replicated job names for it. */
    static RestorePlan of(JobContext job) {
        TenantId owner = job.control().server().tenant();
        RestorePlan stored = of(job.record());
        return owner.isSystem() ? stored : stored.into(owner);
    }

    public static RestorePlan of(JobRecord job) {
        ByteReader in = new ByteReader(job.spec().payload());
        in.version(FORMAT);
        return new RestorePlan(
                in.text(),
                in.text(),
                in.timestamp(),
                in.constant(Unit.values()),
                new TenantId(in.varint()),
                readNames(in),
                Fields.readIds(in));
    }

    private static SortedMap<Long, String> readNames(ByteReader in) {
        TreeMap<Long, String> names = new TreeMap<>();
        in.list(() -> Map.entry(in.varint(), in.text()))
                .forEach(entry -> names.put(entry.getKey(), entry.getValue()));
        return names;
    }
}
