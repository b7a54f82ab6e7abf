package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.ast.Restricted;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.system.UserDirectory;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks the system privileges of a context's user. Each check reads the users anew, so a change
 * holds on all servers once it has committed.
 */
@NullMarked
public final class SystemPrivileges {
    private SystemPrivileges() {}

    /** Whether the user has the privilege, or the one that the active version checks for it. */
    public static Promise<Boolean> has(ControlContext context, SystemPrivilege privilege) {
        return users(context)
                .map(users ->
                        privilege.in(context.server().version()).isIn(held(users, context.user())));
    }

    /** Fails with 42501, naming the privilege, unless the user {@link #has} it. */
    public static Promise<Unit> require(ControlContext context, SystemPrivilege privilege) {
        return require(context, List.of(privilege), missing -> missing.refusal(context.user()));
    }

    private static Promise<Unit> require(
            ControlContext context,
            List<SystemPrivilege> privileges,
            Function<SystemPrivilege, String> refusal) {
        return users(context).map(users -> {
            for (SystemPrivilege privilege : privileges) {
                SystemPrivilege checked = privilege.in(context.server().version());
                if (!checked.isIn(held(users, context.user()))) {
                    throw new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, refusal.apply(checked));
                }
            }
            return Unit.UNIT;
        });
    }

    /** Fails with 42501 unless the user meets what the statement declares. */
    static Promise<Unit> authorize(ControlContext context, Restricted statement) {
        if (statement.isForAnyUser()) {
            return Promise.done();
        }
        return statement.privileges().isEmpty()
                ? requireAdmin(context, statement.tag())
                : require(
                        context,
                        statement.privileges(),
                        missing -> statement.refusal(context.user(), missing));
    }

    /** @param tag of the statement, for the message */
    public static Promise<Unit> requireAdmin(ControlContext context, String tag) {
        return users(context).map(users -> {
            if (!isAdmin(users, context.user())) {
                throw Principal.onlyAdmins(tag);
            }
            return Unit.UNIT;
        });
    }

    /** Whether a user may do everything without being looked up. */
    public static boolean isTrusted(String user) {
        return user.equals(UserRecord.ROOT) || user.equals(ControlContext.NODE_USER);
    }

    static boolean isAdmin(Map<String, UserRecord> users, String name) {
        UserRecord user = users.get(name);
        return isTrusted(name) || (user != null && user.isAdmin());
    }

    static PrivilegeSet held(Map<String, UserRecord> users, String name) {
        if (isAdmin(users, name)) {
            return PrivilegeSet.EVERYTHING;
        }
        UserRecord user = users.get(name);
        return user == null ? PrivilegeSet.NONE : user.privileges();
    }

    private static Promise<TreeMap<String, UserRecord>> users(ControlContext context) {
        return isTrusted(context.user())
                ? Promise.ready(new TreeMap<>())
                : UserDirectory.read(context.kv(), context.server().tenant());
    }
}
