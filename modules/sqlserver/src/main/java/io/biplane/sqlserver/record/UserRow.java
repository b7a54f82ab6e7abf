package io.biplane.sqlserver.record;

import io.biplane.sql.privilege.PrivilegeSet;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The value of a row of {@code system.users}. The first fields are those of {@link UserRecord}.
 *
 * @param privileges the system privileges granted to the user itself
 * @param revision grows when the user loses a role, so that servers that poll the row drop the
 *     roles that they have cached
 */
@NullMarked
public record UserRow(String credential, String id, PrivilegeSet privileges, long revision) {
    private static final int FORMAT = 1;

    /** A new user. */
    public UserRow(String credential, String id) {
        this(credential, id, PrivilegeSet.NONE, 0);
    }

    public UserRow with(PrivilegeSet next) {
        return new UserRow(credential, id, next, revision);
    }

    public UserRow withCredential(String next) {
        return new UserRow(next, id, privileges, revision);
    }

    public UserRow revised() {
        return new UserRow(credential, id, privileges, revision + 1);
    }

    public byte[] encode() {
        return RowCodec.encode(
                FORMAT,
                privileges.isEmpty() && revision == 0
                        ? List.of(credential, id)
                        : List.of(credential, id, privileges.stored(), Long.toString(revision)));
    }

    /** Reads a row. That of root, which is never dropped, may have no id. */
    public static UserRow decode(byte[] value) {
        List<String> cells = RowCodec.decode(value, FORMAT);
        return cells.size() > 2
                ? new UserRow(
                        cells.get(0),
                        cells.get(1),
                        PrivilegeSet.parse(cells.get(2)),
                        Long.parseLong(cells.get(3)))
                : new UserRow(cells.get(0), cells.size() > 1 ? cells.get(1) : "");
    }
}
