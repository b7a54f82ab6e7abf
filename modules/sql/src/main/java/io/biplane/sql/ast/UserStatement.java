package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.privilege.RoleOptions;
import io.biplane.sql.privilege.SystemPrivilege;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * A statement on the users and roles of the session's virtual cluster. Sources: PostgreSQL 15
 * manual, "CREATE ROLE" and "GRANT on Roles"; CockroachDB "SHOW USERS".
 */
public sealed interface UserStatement extends ControlStatement
        permits UserStatement.ShowUsers,
                UserStatement.ShowMembers,
                UserStatement.CreateUser,
                UserStatement.AlterUser,
                UserStatement.DropUser,
                UserStatement.ChangeMembers,
                AlterSessionDefault,
                SystemGrantStatement {
    @Override
    default Optional<String> refusalToTenants() {
        return Optional.empty();
    }

    @Override
    default void check() {}

    @Override
    default <R> R accept(Handler<R> handler) {
        return handler.users(this);
    }

    /** {@code SHOW USERS} and {@code SHOW ROLES}, which are the same; rows ordered by name. */
    enum ShowUsers implements UserStatement {
        INSTANCE;

        @Override
        public List<SystemPrivilege> privileges() {
            return List.of(SystemPrivilege.VIEWSYSTEMDATA);
        }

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
            return "SHOW USERS";
        }
    }

    /** {@code SHOW GRANTS ON ROLE [role, …] [FOR member, …]}; an empty list means all. */
    record ShowMembers(List<Name> roles, List<Name> members) implements UserStatement {
        @Override
        public List<SystemPrivilege> privileges() {
            return List.of(SystemPrivilege.VIEWSYSTEMDATA);
        }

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
            return ("SHOW GRANTS ON ROLE " + listed(roles, quoting)).strip()
                    + (members.isEmpty() ? "" : " FOR " + listed(members, quoting));
        }
    }

    /**
     * A password as written, or a verifier of one.
     *
     * @param text empty for NULL, with which nobody can log in
     */
    record Password(Optional<String> text) {
        /** Without the password, which is not for logs. */
        @Override
        public String toString() {
            return "Password[]";
        }
    }

    /**
     * What a user may be given.
     *
     * @param canLogin empty if nothing is said
     * @param others the changes of {@link RoleOptions}
     */
    record Options(
            Optional<Password> password,
            Optional<Boolean> canLogin,
            SortedMap<String, Optional<String>> others) {
        private static String text(String name, Optional<String> value, Quoting quoting) {
            if (name.equals(RoleOptions.VALID_UNTIL)) {
                return " " + name + " " + value.map(quoting::literal).orElse("NULL");
            }
            return " "
                    + (value.isPresent()
                            ? name
                            : name.startsWith("NO") ? name.substring(2) : "NO" + name);
        }

        private String text(Quoting quoting) {
            return password.map(given -> " PASSWORD "
                                    + given.text().map(quoting::literal).orElse("NULL"))
                            .orElse("")
                    + canLogin.map(can -> can ? " LOGIN" : " NOLOGIN").orElse("")
                    + others.entrySet().stream()
                            .map(one -> text(one.getKey(), one.getValue(), quoting))
                            .collect(Collectors.joining());
        }
    }

    /**
     * {@code CREATE USER [IF NOT EXISTS] name …} and {@code CREATE ROLE}.
     *
     * @param options a role cannot log in unless it is said
     */
    record CreateUser(boolean isIfNotExists, Name name, Options options) implements UserStatement {
        @Override
        public List<SystemPrivilege> privileges() {
            return List.of(SystemPrivilege.CREATEROLE);
        }

        @Override
        public String tag() {
            return "CREATE ROLE";
        }

        @Override
        public String text(Quoting quoting) {
            return "CREATE USER " + (isIfNotExists ? "IF NOT EXISTS " : "")
                    + quoting.name(name.text()) + options.text(quoting);
        }
    }

    /** {@code ALTER USER [IF EXISTS] name …}. */
    record AlterUser(boolean isIfExists, Name name, Options options) implements UserStatement {
        @Override
        public List<SystemPrivilege> privileges() {
            return List.of(SystemPrivilege.CREATEROLE);
        }

        @Override
        public String tag() {
            return "ALTER ROLE";
        }

        @Override
        public String text(Quoting quoting) {
            return "ALTER USER " + (isIfExists ? "IF EXISTS " : "") + quoting.name(name.text())
                    + options.text(quoting);
        }
    }

    /** {@code DROP USER [IF EXISTS] name, …}. */
    record DropUser(boolean isIfExists, List<Name> names) implements UserStatement {
        @Override
        public List<SystemPrivilege> privileges() {
            return List.of(SystemPrivilege.CREATEROLE);
        }

        @Override
        public String tag() {
            return "DROP ROLE";
        }

        @Override
        public String text(Quoting quoting) {
            return "DROP USER " + (isIfExists ? "IF EXISTS " : "") + listed(names, quoting);
        }
    }

    /**
     * {@code GRANT role, … TO user, …} and {@code REVOKE role, … FROM user, …}.
     *
     * @param hasOption WITH ADMIN OPTION in a grant, ADMIN OPTION FOR in a revocation
     */
    record ChangeMembers(boolean isGrant, List<Name> roles, List<Name> members, boolean hasOption)
            implements UserStatement {
        /** It needs the admin option on each role. */
        @Override
        public boolean isForAnyUser() {
            return true;
        }

        @Override
        public String tag() {
            return isGrant ? "GRANT ROLE" : "REVOKE ROLE";
        }

        @Override
        public String text(Quoting quoting) {
            return (isGrant ? "GRANT " : hasOption ? "REVOKE ADMIN OPTION FOR " : "REVOKE ")
                    + listed(roles, quoting)
                    + (isGrant ? " TO " : " FROM ")
                    + listed(members, quoting)
                    + (isGrant && hasOption ? " WITH ADMIN OPTION" : "");
        }
    }

    private static String listed(List<Name> names, Quoting quoting) {
        return names.stream()
                .map(name -> quoting.name(name.text()))
                .collect(Collectors.joining(", "));
    }
}
