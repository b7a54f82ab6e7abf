package io.biplane.sql.pgcatalog;

import java.util.List;

/**
 * A user or role of a virtual cluster.
 *
 * @param isAdmin whether it may do everything
 * @param memberOf roles that it was granted
 * @param roles these, and all that they belong to in turn
 */
public record SqlRole(
        String name, boolean isAdmin, boolean canLogin, List<String> memberOf, List<String> roles) {
    public SqlRole {
        memberOf = List.copyOf(memberOf);
        roles = List.copyOf(roles);
    }

    /** One whose roles belong to no others. */
    public SqlRole(String name, boolean isAdmin, boolean canLogin, List<String> memberOf) {
        this(name, isAdmin, canLogin, memberOf, memberOf);
    }

    long oid() {
        return oidOf(name);
    }

    static long oidOf(String name) {
        return name.equals(Roles.ROOT) ? ObjectIds.ROOT : ObjectIds.named(name);
    }
}
