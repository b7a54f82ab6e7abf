package io.biplane.sql.ast;

import io.biplane.sql.privilege.GrantChange;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** A statement on system privileges. Sources: CockroachDB "GRANT" and "SHOW SYSTEM GRANTS". */
@NullMarked
public sealed interface SystemGrantStatement extends UserStatement {
    @Override
    default boolean isForAnyUser() {
        return true;
    }

    /** {@code GRANT SYSTEM privileges TO users} and {@code REVOKE SYSTEM privileges FROM users}. */
    record Change(GrantChange change) implements SystemGrantStatement {
        @Override
        public String tag() {
            return change.tag();
        }

        @Override
        public String text(Quoting quoting) {
            return change.text("SYSTEM ", "", quoting::name);
        }
    }

    /** {@code SHOW SYSTEM GRANTS [FOR users]}. */
    record Show(List<String> grantees) implements SystemGrantStatement {
        @Override
        public String tag() {
            return ControlChecks.SHOW;
        }

        @Override
        public boolean isChange() {
            return false;
        }

        @Override
        public String text(Quoting quoting) {
            return "SHOW SYSTEM GRANTS" + (grantees.isEmpty() ? "" : " FOR ")
                    + String.join(", ", grantees.stream().map(quoting::name).toList());
        }
    }
}
