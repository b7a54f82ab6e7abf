package io.biplane.sql.ast;

import io.biplane.sql.privilege.SystemPrivilege;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** A statement on external connections, which are names for storage URIs. */
@NullMarked
public sealed interface ConnectionStatement extends RecoveryStatement {

    @Override
    default List<SystemPrivilege> privileges() {
        return List.of(SystemPrivilege.EXTERNALCONNECTION);
    }

    @Override
    default boolean isChange() {
        return !(this instanceof Show);
    }

    /** {@code CREATE EXTERNAL CONNECTION [IF NOT EXISTS] name AS 'uri'}. */
    record Create(boolean isIfNotExists, String name, String uri) implements ConnectionStatement {
        @Override
        public String tag() {
            return "CREATE EXTERNAL CONNECTION";
        }
    }

    /** {@code DROP EXTERNAL CONNECTION name}. */
    record Drop(String name) implements ConnectionStatement {
        @Override
        public String tag() {
            return "DROP EXTERNAL CONNECTION";
        }
    }

    /** {@code SHOW EXTERNAL CONNECTION name}; without a name, {@code SHOW EXTERNAL CONNECTIONS}. */
    record Show(Optional<String> name) implements ConnectionStatement {
        @Override
        public String tag() {
            return "SHOW EXTERNAL CONNECTIONS";
        }
    }
}
