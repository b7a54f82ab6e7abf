package io.biplane.recovery.change;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.StateChange;

import java.lang.reflect.Field;
import java.util.List;

/** The changes of a replication stream. */
public sealed interface ReplicationChange extends StateChange {
    /** The stream into a standby's virtual cluster has entered a status. */
    record StatusChanged(TenantId tenant, long job, ReplicationStatus status)
            implements ReplicationChange {
        @Override
        public String kind() {
            return "replication.status";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant_id", tenant.value(), "job", job, "status", status.word());
        }
    }

    /** The stored replicated time has advanced. It is a reading of the source's clock. */
    record Replicated(TenantId tenant, long job, Timestamp time) implements ReplicationChange {
        @Override
        public String kind() {
            return "replication.replicated";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant_id", tenant.value(), "job", job, "replicated_time", time);
        }
    }

    /** The failover time is final. */
    record FailoverStarted(TenantId tenant, long job, Timestamp time) implements ReplicationChange {
        @Override
        public String kind() {
            return "replication.failover_started";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant_id", tenant.value(), "job", job, "failover_time", time);
        }
    }

    /** An attempt starts to revert a virtual cluster to the time at which it diverged. */
    record FailbackStarted(TenantId tenant, long job, Timestamp time) implements ReplicationChange {
        @Override
        public String kind() {
            return "replication.failback_started";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant_id", tenant.value(), "job", job, "divergence_time", time);
        }
    }

    /** A reader virtual cluster is about to be served. It may read the keys of {@code standby}. */
    record ReaderStarting(TenantId reader, TenantId standby) implements ReplicationChange {
        @Override
        public String kind() {
            return "replication.reader_starting";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant_id", reader.value(), "standby_id", standby.value());
        }
    }
}
