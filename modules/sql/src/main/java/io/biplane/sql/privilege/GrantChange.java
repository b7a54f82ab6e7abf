package io.biplane.sql.privilege;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What one GRANT or REVOKE does, whatever its object.
 *
 * @param privileges in upper case; may be {@link PrivilegeSet#ALL}
 * @param hasOption WITH GRANT OPTION in a grant, GRANT OPTION FOR in a revocation
 */
public record GrantChange(
        boolean isGrant, List<String> privileges, List<String> grantees, boolean hasOption) {
    /** The grantee that stands for all users. */
    public static final String PUBLIC = "public";

    public GrantChange {
        privileges = List.copyOf(privileges);
        grantees = List.copyOf(grantees);
    }

    /** The command tag. */
    public String tag() {
        return isGrant ? "GRANT" : "REVOKE";
    }

    /**
     * Fails with 0LP01 for a privilege that the object does not have, and for a grant option to
     * public.
     *
     * @param kind of the object, for the message
     */
    public void check(String kind, List<String> every) {
        for (String privilege : privileges) {
            if (!privilege.equals(PrivilegeSet.ALL) && !every.contains(privilege)) {
                throw SqlError.of(
                                SqlState.INVALID_GRANT_OPERATION,
                                "invalid privilege type " + privilege + " for " + kind)
                        .hint("Use ALL or one of " + String.join(", ", every) + ".")
                        .toException();
            }
        }
        if (isGrant && hasOption && grantees.contains(PUBLIC)) {
            throw new SqlException(
                    SqlState.INVALID_GRANT_OPERATION,
                    "grant options cannot be granted to \"public\" role");
        }
    }

    /** Fails with 42501 unless {@code user}, who holds {@code held}, may make this change. */
    public void checkGrantor(String user, PrivilegeSet held) {
        for (String privilege : privileges) {
            if (!held.mayGrant(privilege)) {
                throw new SqlException(
                        SqlState.INSUFFICIENT_PRIVILEGE,
                        "user " + user + " missing WITH GRANT OPTION privilege on " + privilege);
            }
        }
    }

    /**
     * The grantees without root and admin, who hold everything; fails with 0LP01 if they would lose
     * something.
     */
    public List<String> changedGrantees(String kind) {
        for (String grantee : grantees) {
            if (!isGrant && Principal.isBuiltIn(grantee)) {
                throw new SqlException(
                        SqlState.INVALID_GRANT_OPERATION,
                        "user " + grantee + " must have exactly [ALL] privileges on " + kind);
            }
        }
        return grantees.stream()
                .filter(grantee -> !Principal.isBuiltIn(grantee))
                .toList();
    }

    /** @param every the privileges that ALL stands for */
    public PrivilegeSet applyTo(PrivilegeSet held, List<String> every) {
        return isGrant
                ? held.with(PrivilegeSet.of(privileges, hasOption))
                : held.without(privileges, hasOption, every);
    }

    /**
     * The statement as SQL.
     *
     * @param before the words before the privileges, with their trailing space
     * @param after the words after them, with their leading space
     */
    public String text(String before, String after, UnaryOperator<String> quoted) {
        return tag()
                + (hasOption && !isGrant ? " GRANT OPTION FOR " : " ")
                + before
                + String.join(", ", privileges)
                + after
                + (isGrant ? " TO " : " FROM ")
                + String.join(", ", grantees.stream().map(quoted).toList())
                + (hasOption && isGrant ? " WITH GRANT OPTION" : "");
    }
}
