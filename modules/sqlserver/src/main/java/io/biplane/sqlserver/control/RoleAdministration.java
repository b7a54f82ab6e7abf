package io.biplane.sqlserver.control;

import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.UserStatement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.RoleOptions;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.system.UserDirectory;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Who may change which users and roles; a check fails with 42501. Source: "Required privileges" in
 * CockroachDB "CREATE ROLE", "ALTER ROLE", "DROP ROLE" and "GRANT".
 *
 * @param user who runs the statement
 */
@NullMarked
record RoleAdministration(String user, UserDirectory.Stored stored) {
    /** @param isNew whether the options are those of CREATE, after which a user can log in */
    void checkOptions(UserStatement.Options options, boolean isNew) {
        boolean concernsLogin = options.password().isPresent()
                || (isNew ? options.canLogin().orElse(true) : options.canLogin().isPresent())
                || Stream.of(RoleOptions.VALID_UNTIL, RoleOptions.NO_SQL_LOGIN, "CREATELOGIN")
                        .anyMatch(options.others()::containsKey);
        if (concernsLogin
                && !SystemPrivilege.CREATELOGIN.isIn(SystemPrivileges.held(stored.users(), user))) {
            throw refusal(SystemPrivilege.CREATELOGIN.refusal(user));
        }
    }

    /** CREATEROLE does not reach members of admin. */
    void checkTarget(Name target, String tag) {
        Map<String, UserRecord> users = stored.users();
        if (SystemPrivileges.isAdmin(users, target.text())
                && !SystemPrivileges.isAdmin(users, user)) {
            throw Principal.onlyAdmins(tag + " for a member of admin");
        }
    }

    /** Members of admin administer every role but admin itself. */
    void checkMembership(String role) {
        Map<String, UserRecord> users = stored.users();
        UserRecord own = users.get(user);
        boolean isAllowed = SystemPrivileges.isTrusted(user)
                || (!role.equals(UserRecord.ADMIN) && SystemPrivileges.isAdmin(users, user))
                || (own != null
                        && Stream.concat(Stream.of(user), own.roles().stream())
                                .anyMatch(member -> stored.administers(member, role)));
        if (!isAllowed) {
            throw refusal(user + " must have admin option on role \"" + role + "\"");
        }
    }

    /** The rows of SHOW GRANTS ON ROLE. */
    ControlReply shown(UserStatement.ShowMembers show) {
        List<Object[]> rows = new ArrayList<>();
        stored.roles()
                .forEach((member, roles) -> roles.stream()
                        .filter(role ->
                                isAsked(show.roles(), role) && isAsked(show.members(), member))
                        .forEach(role -> rows.add(
                                new Object[] {role, member, stored.administers(member, role)})));
        rows.sort(Comparator.comparing(row -> (String) row[0]));
        return new ControlReply.Rows(
                List.of(
                        new ControlReply.Column("role_name", SqlType.STRING),
                        new ControlReply.Column("member", SqlType.STRING),
                        new ControlReply.Column("is_admin", SqlType.BOOL)),
                rows);
    }

    private static boolean isAsked(List<Name> asked, String name) {
        return asked.isEmpty() || asked.stream().anyMatch(one -> one.text().equals(name));
    }

    private static SqlException refusal(String message) {
        return new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, message);
    }
}
