package io.biplane.sql.privilege;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A user or role, as authorization sees it.
 *
 * @param roles all that it belongs to, directly or through others
 * @param revision grows whenever it loses a role
 */
public record Principal(String name, boolean isAdmin, List<String> roles, long revision) {
    public static final Principal ADMIN = new Principal("admin", true, List.of(), 0);
    public static final Principal ROOT = new Principal("root", true, List.of("admin"), 0);
    public static final Principal PUBLIC = new Principal(GrantChange.PUBLIC, false, List.of(), 0);

    public Principal {
        roles = List.copyOf(roles);
    }

    /** Whether what is granted to {@code grantee} applies to it. */
    public boolean inherits(String grantee) {
        return name.equals(grantee)
                || grantee.equals(GrantChange.PUBLIC)
                || roles.contains(grantee);
    }

    /** Root and admin by name, which every virtual cluster has. */
    public static SortedMap<String, Principal> builtIn() {
        TreeMap<String, Principal> users = new TreeMap<>();
        users.put(ADMIN.name, ADMIN);
        users.put(ROOT.name, ROOT);
        return users;
    }

    /** Whether a grantee holds every privilege without a grant, and cannot lose one. */
    public static boolean isBuiltIn(String name) {
        return name.equals(ROOT.name) || name.equals(ADMIN.name);
    }

    /** The 42501 for a statement that no privilege allows. */
    public static SqlException onlyAdmins(String tag) {
        return new SqlException(
                SqlState.INSUFFICIENT_PRIVILEGE, "only members of role admin may run " + tag);
    }

    /** The 42704 for a name that is no user's. */
    public static SqlException unknown(String name) {
        return new SqlException(
                SqlState.UNDEFINED_OBJECT, "role/user \"" + name + "\" does not exist");
    }
}
