package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.privilege.SystemPrivilege;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** BACKUP, RESTORE, and the statements that list backups. A collection is a URI as written. */
@NullMarked
public sealed interface BackupStatement extends RecoveryStatement {
    /** In place of a subdirectory: the full backup that was completed last. */
    String LATEST = "LATEST";

    /** Whether it only creates a job, which it can do in a transaction. */
    default boolean isDetached() {
        return false;
    }

    /** What is backed up or restored. */
    sealed interface Targets {
        /** Whether it is a whole cluster, with its users, zones and settings. */
        default boolean isCluster() {
            return this instanceof OwnCluster || this instanceof VirtualCluster;
        }

        /** That privilege, and what these targets need beside it. */
        private List<SystemPrivilege> with(SystemPrivilege privilege) {
            return this instanceof VirtualCluster
                    ? List.of(privilege, SystemPrivilege.MANAGEVIRTUALCLUSTER)
                    : List.of(privilege);
        }
    }

    /** The session's virtual cluster. */
    enum OwnCluster implements Targets {
        INSTANCE
    }

    /** @param spec one virtual cluster, and not the system's */
    record VirtualCluster(TenantSpec spec) implements Targets {
        /** Its name or id, for messages. */
        public String label() {
            return spec instanceof TenantSpec.ById byId
                    ? String.valueOf(byId.id())
                    : ((TenantSpec.ByName) spec).name();
        }
    }

    record Databases(List<Name> names) implements Targets {}

    record Tables(List<TablePattern> patterns) implements Targets {}

    /**
     * @param isWildcard whether {@code .*} follows, so that the name is a database's or schema's
     */
    record TablePattern(TableName name, boolean isWildcard) {}

    /** @param subdirectory the full backup that an incremental continues; absent for a full one */
    record Backup(
            Targets targets,
            Optional<String> subdirectory,
            String collection,
            Optional<Expr> asOf,
            boolean hasRevisionHistory,
            boolean isDetached)
            implements BackupStatement {

        @Override
        public List<SystemPrivilege> privileges() {
            return targets.with(SystemPrivilege.BACKUP);
        }

        /** Databases and tables need privileges of their own. */
        @Override
        public boolean isForAnyUser() {
            return !targets.isCluster();
        }

        @Override
        public String tag() {
            return "BACKUP";
        }

        @Override
        public boolean isChange() {
            return true;
        }

        /** The same backup with another destination. */
        public Backup into(Optional<String> newSubdirectory, String newCollection) {
            return new Backup(
                    targets, newSubdirectory, newCollection, asOf, hasRevisionHistory, isDetached);
        }
    }

    /**
     * @param newName the option {@code into_db}, {@code new_db_name} or
     *     {@code virtual_cluster_name}, whichever the targets take
     */
    record Restore(
            Targets targets,
            String subdirectory,
            String collection,
            Optional<Expr> asOf,
            Optional<Name> newName,
            boolean skipsMissingForeignKeys,
            boolean skipsMissingSequences,
            boolean skipsLocalitiesCheck,
            boolean isDetached)
            implements BackupStatement {

        @Override
        public List<SystemPrivilege> privileges() {
            return targets.with(SystemPrivilege.RESTORE);
        }

        /** Tables need a privilege on the database that takes them. */
        @Override
        public boolean isForAnyUser() {
            return targets instanceof Tables;
        }

        @Override
        public String tag() {
            return "RESTORE";
        }

        @Override
        public boolean isChange() {
            return true;
        }

        /** The same restore with another source. */
        public Restore from(String newSubdirectory, String newCollection) {
            return new Restore(
                    targets,
                    newSubdirectory,
                    newCollection,
                    asOf,
                    newName,
                    skipsMissingForeignKeys,
                    skipsMissingSequences,
                    skipsLocalitiesCheck,
                    isDetached);
        }
    }

    /** {@code SHOW BACKUPS IN collection}. */
    record ShowBackups(String collection) implements BackupStatement {
        /** It needs BACKUP or RESTORE. */
        @Override
        public boolean isForAnyUser() {
            return true;
        }

        @Override
        public String tag() {
            return "SHOW BACKUPS";
        }

        @Override
        public boolean isChange() {
            return false;
        }
    }

    /** {@code SHOW BACKUP FROM subdirectory IN collection [WITH check_files]}. */
    record ShowBackup(String subdirectory, String collection, boolean checksFiles)
            implements BackupStatement {
        /** It needs BACKUP or RESTORE. */
        @Override
        public boolean isForAnyUser() {
            return true;
        }

        @Override
        public String tag() {
            return "SHOW BACKUP";
        }

        @Override
        public boolean isChange() {
            return false;
        }
    }
}
