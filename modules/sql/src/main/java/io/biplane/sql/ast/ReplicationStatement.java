package io.biplane.sql.ast;

import io.biplane.base.redact.UriCredentials;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.privilege.SystemPrivilege;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The statements of physical cluster replication. Source:
 * docs/reference/cockroachdb-virtual-clusters.md §2.
 */
@NullMarked
public sealed interface ReplicationStatement extends RecoveryStatement {
    /** The local virtual cluster that it is about. */
    TenantSpec target();

    @Override
    default String tag() {
        return "ALTER VIRTUAL CLUSTER REPLICATION";
    }

    @Override
    default boolean isChange() {
        return true;
    }

    @Override
    default List<SystemPrivilege> privileges() {
        return List.of(SystemPrivilege.MANAGEVIRTUALCLUSTER, SystemPrivilege.REPLICATIONDEST);
    }

    /** Fails if the target is wrong whatever the cluster's state. */
    default void check() {
        ControlChecks.checkSingle(target(), "alter");
    }

    /** The target as it is written. */
    default String targetText(ControlStatement.Quoting quoting) {
        return ControlChecks.text(target(), quoting);
    }

    /** @param hasReader {@code READ VIRTUAL CLUSTER} */
    record Options(Optional<Expr> retention, Optional<Expr> expirationWindow, boolean hasReader) {
        public static final Options NONE = new Options(Optional.empty(), Optional.empty(), false);
    }

    /**
     * {@code OF name ON uri}.
     *
     * @param uri as written, with its password
     */
    record Source(String name, String uri) {
        @Override
        public String toString() {
            return name + " on " + UriCredentials.redact(uri);
        }
    }

    /** {@code CREATE VIRTUAL CLUSTER name FROM REPLICATION OF …}. */
    record Create(
            boolean isIfNotExists,
            Name name,
            Optional<TenantSpec> like,
            Source source,
            Options options)
            implements ReplicationStatement {
        @Override
        public TenantSpec target() {
            return new TenantSpec.ByName(name.text());
        }

        @Override
        public String tag() {
            return "CREATE VIRTUAL CLUSTER FROM REPLICATION";
        }

        @Override
        public void check() {
            ControlChecks.rejectSystemDestination(target());
            ControlChecks.checkName(name);
        }
    }

    /** {@code ALTER … START REPLICATION OF …}: a failback into an existing virtual cluster. */
    record Start(TenantSpec target, Source source, Options options)
            implements ReplicationStatement {
        @Override
        public void check() {
            ControlChecks.rejectSystemDestination(target);
            ControlChecks.checkSingle(target, "alter");
        }
    }

    /**
     * {@code ALTER … COMPLETE REPLICATION TO …}: a failover.
     *
     * @param time empty for {@code LATEST}
     */
    record Complete(TenantSpec target, Optional<Expr> time) implements ReplicationStatement {}

    record Pause(TenantSpec target) implements ReplicationStatement {}

    record Resume(TenantSpec target) implements ReplicationStatement {}

    /** {@code ALTER … SET REPLICATION options}. */
    record SetOptions(TenantSpec target, Options options) implements ReplicationStatement {}

    /** {@code ALTER … SET REPLICATION SOURCE EXPIRATION WINDOW = …}, which is run on the source. */
    record SetSource(TenantSpec target, Expr expirationWindow) implements ReplicationStatement {
        @Override
        public List<SystemPrivilege> privileges() {
            return List.of(SystemPrivilege.MANAGEVIRTUALCLUSTER, SystemPrivilege.REPLICATIONSOURCE);
        }

        /** A cluster without virtualization is the source of its system virtual cluster. */
        @Override
        public void check() {
            if (!target.isSystem()) {
                ControlChecks.checkSingle(target, "alter");
            }
        }
    }

    /** {@code SHOW … WITH REPLICATION STATUS, PRIOR REPLICATION DETAILS}, with one or both. */
    record Show(TenantSpec target, boolean hasStatus, boolean hasPriorDetails)
            implements ReplicationStatement {
        @Override
        public String tag() {
            return ControlChecks.SHOW;
        }

        @Override
        public boolean isChange() {
            return false;
        }

        @Override
        public List<SystemPrivilege> privileges() {
            return List.of(SystemPrivilege.MANAGEVIRTUALCLUSTER);
        }

        @Override
        public void check() {}
    }
}
