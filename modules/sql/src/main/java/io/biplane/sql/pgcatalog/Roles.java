package io.biplane.sql.pgcatalog;

import java.util.List;

/** Rows about users and roles. */
final class Roles {
    /** Owner of the system's objects. */
    static final String ROOT = "root";

    /** What is shown where a password would be. Source: PostgreSQL's view {@code pg_roles}. */
    private static final String HIDDEN = "********";

    private Roles() {}

    static void authIds(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "oid",
                "rolname",
                "rolsuper",
                "rolinherit",
                "rolcreaterole",
                "rolcreatedb",
                "rolcanlogin",
                "rolreplication",
                "rolbypassrls",
                "rolconnlimit");
        for (SqlRole role : catalog.facts().roles()) {
            boolean isAdmin = role.isAdmin();
            out.row(
                    role.oid(),
                    role.name(),
                    isAdmin,
                    true,
                    isAdmin,
                    isAdmin,
                    role.canLogin(),
                    false,
                    false,
                    -1);
        }
    }

    static void roles(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "oid",
                "rolname",
                "rolsuper",
                "rolinherit",
                "rolcreaterole",
                "rolcreatedb",
                "rolcanlogin",
                "rolreplication",
                "rolbypassrls",
                "rolconnlimit",
                "rolpassword");
        for (SqlRole role : catalog.facts().roles()) {
            boolean isAdmin = role.isAdmin();
            out.row(
                    role.oid(),
                    role.name(),
                    isAdmin,
                    true,
                    isAdmin,
                    isAdmin,
                    role.canLogin(),
                    false,
                    false,
                    -1,
                    HIDDEN);
        }
    }

    static void members(SystemCatalog catalog, RowWriter out) {
        out.columns("roleid", "member", "grantor", "admin_option");
        for (SqlRole role : catalog.facts().roles()) {
            for (String group : role.memberOf()) {
                long groupOid = catalog.role(group).map(SqlRole::oid).orElse(0L);
                out.row(groupOid, role.oid(), ObjectIds.ROOT, role.name().equals(ROOT));
            }
        }
    }

    /** {@code pg_user} and {@code pg_shadow}: who may log in. */
    static void users(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "usename",
                "usesysid",
                "usecreatedb",
                "usesuper",
                "userepl",
                "usebypassrls",
                "passwd");
        for (SqlRole role : catalog.facts().roles()) {
            if (role.canLogin()) {
                out.row(
                        role.name(),
                        role.oid(),
                        role.isAdmin(),
                        role.isAdmin(),
                        false,
                        false,
                        HIDDEN);
            }
        }
    }

    /** {@code pg_group}: who may not. */
    static void groups(SystemCatalog catalog, RowWriter out) {
        out.columns("groname", "grosysid", "grolist");
        for (SqlRole group : catalog.facts().roles()) {
            if (!group.canLogin()) {
                List<Long> members = catalog.facts().roles().stream()
                        .filter(role -> role.memberOf().contains(group.name()))
                        .map(SqlRole::oid)
                        .toList();
                out.row(group.name(), group.oid(), members);
            }
        }
    }
}
