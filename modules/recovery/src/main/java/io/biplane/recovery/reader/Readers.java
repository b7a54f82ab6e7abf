package io.biplane.recovery.reader;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.kv.server.ServiceMode;
import io.biplane.sql.ast.Query;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.TenantReplication;

/** Creates reader virtual clusters. {@link TenantData#dropReader} removes them. */
public final class Readers {
    /** Source: docs/reference/cockroachdb-replication.md §7. */
    private static final ClusterVersion SINCE = new ClusterVersion(24, 3);

    private static final String SUFFIX = "-readonly";

    private Readers() {}

    /** Fails with 0A000 unless the cluster's active version has readers. */
    public static void checkVersion(ControlContext context) {
        ClusterVersion active = context.server().version();
        if (!active.isAtLeast(SINCE)) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "READ VIRTUAL CLUSTER needs version " + SINCE
                                    + " or later; this cluster's version is " + active)
                    .hint("Leave the option out, or upgrade the standby first.")
                    .toException();
        }
    }

    /**
     * Buffers the row and the job of a standby's reader; fails if the name is taken. Call
     * {@link #checkVersion} first.
     */
    public static Promise<Unit> add(
            ControlContext context,
            KvTransaction transaction,
            TenantId standby,
            String standbyName) {
        String name = standbyName + SUFFIX;
        return TenantData.all(transaction)
                .flatMap(tenants -> {
                    TenantData.readerOf(tenants, standby).ifPresent(reader -> {
                        throw SqlError.of(
                                        SqlState.DUPLICATE_OBJECT,
                                        "tenant \"" + standbyName + "\" already has the reader \""
                                                + reader.name() + "\"")
                                .hint("To replace it, stop its service and drop it.")
                                .toException();
                    });
                    return TenantData.add(transaction, new Query.Name(name, 0));
                })
                .map(id -> {
                    TenantData.put(
                            transaction,
                            new TenantRecord(id, name, DataState.ADD, ServiceMode.NONE)
                                    .with(TenantReplication.NONE.withReaderOf(standby)));
                    Jobs jobs = new Jobs(context);
                    jobs.create(transaction, jobs.newId(), ReaderJob.spec(id, name));
                    return Unit.UNIT;
                });
    }
}
