package io.biplane.sqlserver.record;

import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.privilege.RoleOptions;
import io.biplane.sql.variable.SessionDefaults;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The value of a row of {@code system.users}. The first fields are those of {@link UserRecord}.
 *
 * @param privileges the system privileges granted to the user itself
 * @param revision grows when the roles or the session defaults of the user change, so that servers
 *     that poll the row drop what they have cached
 * @param defaults its own; in the row of public, those of all users
 */
@NullMarked
public record UserRow(
        String credential,
        String id,
        PrivilegeSet privileges,
        long revision,
        SessionDefaults defaults,
        RoleOptions options) {
    private static final int FORMAT = 1;

    /** A new user. */
    public UserRow(String credential, String id) {
        this(credential, id, PrivilegeSet.NONE, 0, SessionDefaults.NONE, RoleOptions.NONE);
    }

    public UserRow with(PrivilegeSet next) {
        return new UserRow(credential, id, next, revision, defaults, options);
    }

    public UserRow with(SessionDefaults next) {
        return new UserRow(credential, id, privileges, revision, next, options);
    }

    public UserRow with(RoleOptions next) {
        return new UserRow(credential, id, privileges, revision, defaults, next);
    }

    public UserRow withCredential(String next) {
        return new UserRow(next, id, privileges, revision, defaults, options);
    }

    public UserRow revised() {
        return new UserRow(credential, id, privileges, revision + 1, defaults, options);
    }

    public byte[] encode() {
        return RowCodec.encode(
                FORMAT,
                privileges.isEmpty()
                                && revision == 0
                                && defaults.entries().isEmpty()
                                && options.values().isEmpty()
                        ? List.of(credential, id)
                        : List.of(
                                credential,
                                id,
                                privileges.stored(),
                                Long.toString(revision),
                                defaults.stored(),
                                String.join(",", options.words())));
    }

    /** Reads a row. That of root, which is never dropped, may have no id. */
    public static UserRow decode(byte[] value) {
        List<String> cells = RowCodec.decode(value, FORMAT);
        return cells.size() > 2
                ? new UserRow(
                        cells.get(0),
                        cells.get(1),
                        PrivilegeSet.parse(cells.get(2)),
                        Long.parseLong(cells.get(3)),
                        SessionDefaults.parse(cells.size() > 4 ? cells.get(4) : ""),
                        RoleOptions.parse(cells.size() > 5 ? cells.get(5) : ""))
                : new UserRow(cells.get(0), cells.size() > 1 ? cells.get(1) : "");
    }
}
