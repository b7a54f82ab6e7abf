package io.biplane.kvserver.admission;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RequestTraits.Priority;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;

import java.util.List;

/** The order of one tenant's work, most urgent first. */
public enum WorkPriority {
    /** Never waits: node liveness, range addressing, lease moves and SQL server heartbeats. */
    BYPASS,
    /** Others wait for it: system tables, and transactions that hold locks. */
    HIGH,
    NORMAL,
    /** Backups, restores, backfills and replication ingest. */
    LOW;

    /** A row of {@code system.sql_instances} is far smaller. */
    private static final int HEARTBEAT_BYTES_MAX = 256;

    /** Classifies by keys and kind. A sender can only lower the priority of its batch. */
    public static WorkPriority of(BatchRequest batch) {
        KvRequest first = batch.requests().get(0);
        Priority own = first.traits().priority();
        if (own == Priority.LOW) {
            return LOW;
        }
        if (isOfCluster(batch) || isServerHeartbeat(batch)) {
            return BYPASS;
        }
        boolean releasesLocks = batch.meta().isPresent() && !batch.isLockingRead();
        if (own == Priority.HIGH || releasesLocks || isOfSystemTables(batch)) {
            return HIGH;
        }
        return batch.isBackground() ? LOW : NORMAL;
    }

    private static boolean isOfCluster(BatchRequest batch) {
        if (!batch.tenant().isSystem()) {
            return false;
        }
        return batch.requests().get(0) instanceof KvRequest.Admin
                || isBelow(batch, Keyspace.TABLES_START);
    }

    /** Exactly a check and a write of one of the tenant's own instance rows. */
    private static boolean isServerHeartbeat(BatchRequest batch) {
        List<KvRequest> requests = batch.requests();
        return requests.size() == 2
                && batch.meta().isEmpty()
                && requests.get(0) instanceof KvRequest.Refresh refresh
                && requests.get(1) instanceof KvRequest.Put put
                && put.key().length() + DeclaredLength.of(put.value()) <= HEARTBEAT_BYTES_MAX
                && refresh.span().equals(Span.of(put.key()))
                && put.key()
                        .startsWith(TenantKeys.table(
                                batch.tenant(), TenantKeys.SQL_INSTANCES_TABLE_ID));
    }

    /** Also true of a tenant's lookups in the meta range. */
    private static boolean isOfSystemTables(BatchRequest batch) {
        Key start = batch.requests().get(0).span().start();
        TenantId owner = TenantKeys.owner(start);
        return isBelow(batch, TenantKeys.table(owner, TenantKeys.FIRST_USER_TABLE_ID));
    }

    private static boolean isBelow(BatchRequest batch, Key end) {
        for (KvRequest request : batch.requests()) {
            if (request.span().end().compareTo(end) > 0) {
                return false;
            }
        }
        return true;
    }
}
