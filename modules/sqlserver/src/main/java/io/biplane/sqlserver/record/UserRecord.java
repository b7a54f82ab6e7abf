package io.biplane.sqlserver.record;

import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.privilege.RoleOptions;
import io.biplane.sql.variable.SessionDefaults;

import java.util.List;

/**
 * A user or role of a virtual cluster.
 *
 * @param id distinguishes it from earlier and later users of the same name; empty for built-in ones
 * @param credential what proves it: the text of a verifier, or one of the words below
 * @param memberOf roles that it was granted, by name
 * @param roles these, and all that they belong to in turn
 * @param privileges its system privileges, with those of its options, its roles and public
 * @param revision that of its {@link UserRow}
 * @param defaults those of all users, and its own; none for root
 */
public record UserRecord(
        String name,
        String id,
        String credential,
        List<String> memberOf,
        List<String> roles,
        PrivilegeSet privileges,
        long revision,
        SessionDefaults defaults,
        RoleOptions options) {
    /** Nothing has to be proven: {@code root}, until it has a password. */
    public static final String TRUSTED = "";
    /** It has no password, so nobody can log in as it. */
    public static final String NO_PASSWORD = "none";
    /** It is not for logging in. What proves it once it is may follow, behind a space. */
    public static final String NO_LOGIN = "nologin";

    /** The role whose members may do everything in their virtual cluster. */
    public static final String ADMIN = "admin";

    /** The first user, a member of {@link #ADMIN} for ever. */
    public static final String ROOT = "root";

    public UserRecord {
        memberOf = List.copyOf(memberOf);
        roles = List.copyOf(roles);
    }

    /** One whose roles belong to no others. */
    public UserRecord(String name, String credential, List<String> memberOf) {
        this(
                name,
                "",
                credential,
                memberOf,
                memberOf,
                PrivilegeSet.NONE,
                0,
                SessionDefaults.NONE,
                RoleOptions.NONE);
    }

    /** Root, who has no session defaults and needs no privileges. */
    public static UserRecord root(UserRow row) {
        List<String> roles = List.of(ADMIN);
        return new UserRecord(
                ROOT,
                row.id(),
                row.credential(),
                roles,
                roles,
                PrivilegeSet.NONE,
                0,
                SessionDefaults.NONE,
                row.options());
    }

    /** Whether a login by that row would find this. Its revision stands for roles and defaults. */
    public boolean isOf(UserRow row) {
        return id.equals(row.id())
                && revision == row.revision()
                && credential.equals(row.credential())
                && options.equals(row.options());
    }

    public boolean canLogin() {
        return !credential.startsWith(NO_LOGIN);
    }

    /** What proves it whenever it may log in. */
    public String proof() {
        if (canLogin()) {
            return credential;
        }
        return credential.equals(NO_LOGIN)
                ? NO_PASSWORD
                : credential.substring(NO_LOGIN.length() + 1);
    }

    /** What is stored for a user with that {@link #proof}. */
    public static String credential(boolean canLogin, String proof) {
        if (canLogin) {
            return proof;
        }
        return proof.equals(NO_PASSWORD) ? NO_LOGIN : NO_LOGIN + " " + proof;
    }

    public Principal principal() {
        return new Principal(name, isAdmin(), roles, revision);
    }

    public boolean isAdmin() {
        return name.equals(ROOT) || name.equals(ADMIN) || roles.contains(ADMIN);
    }

    /** Without what proves it, which is not for logs. */
    @Override
    public String toString() {
        return "UserRecord[" + name + ", " + memberOf + "]";
    }
}
