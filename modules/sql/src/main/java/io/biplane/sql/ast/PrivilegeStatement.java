package io.biplane.sql.ast;

import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.ObjectKind;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * A statement on the owners and grants of databases, schemas and tables. Sources: CockroachDB
 * "GRANT", "SHOW GRANTS", "ALTER DEFAULT PRIVILEGES" and "REASSIGN OWNED".
 */
@NullMarked
public sealed interface PrivilegeStatement extends Statement.Schema {
    /** Objects of one kind. {@code ALL TABLES IN SCHEMA s} is the table pattern {@code s.*}. */
    record Target(ObjectKind kind, List<BackupStatement.TablePattern> names) {}

    /**
     * Which default privileges are meant.
     *
     * @param creators none for the session's user; may be {@link DatabaseAccess#ALL_ROLES}
     * @param schema empty for those of the current database
     */
    record Defaults(List<String> creators, Optional<Query.TableName> schema) {}

    /** One that changes descriptors. */
    sealed interface Change extends PrivilegeStatement {
        /** The command tag. */
        String tag();
    }

    /** {@code GRANT … ON target} and {@code REVOKE … ON target}. */
    record Grant(GrantChange change, Target target) implements Change {
        @Override
        public String tag() {
            return change.tag();
        }
    }

    /** {@code ALTER DEFAULT PRIVILEGES … ON TABLES}. */
    record AlterDefaults(Defaults defaults, GrantChange change) implements Change {
        @Override
        public String tag() {
            return "ALTER DEFAULT PRIVILEGES";
        }
    }

    /** {@code ALTER DATABASE|SCHEMA|TABLE name OWNER TO owner}. */
    record SetOwner(Target target, String owner) implements Change {
        @Override
        public String tag() {
            return "ALTER " + target.kind();
        }
    }

    /** {@code REASSIGN OWNED BY from TO to}, within the current database. */
    record Reassign(List<String> from, String to) implements Change {
        @Override
        public String tag() {
            return "REASSIGN OWNED BY";
        }
    }

    /** {@code SHOW GRANTS [ON target] [FOR grantees]}; without a target, the current database. */
    record ShowGrants(Optional<Target> target, List<String> grantees)
            implements PrivilegeStatement {}

    /** {@code SHOW DEFAULT PRIVILEGES}. */
    record ShowDefaults(Defaults defaults) implements PrivilegeStatement {}
}
