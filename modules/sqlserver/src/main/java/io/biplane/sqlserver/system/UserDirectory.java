package io.biplane.sqlserver.system;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.variable.SessionDefaults;
import io.biplane.sqlserver.change.UsersRead;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.record.UserRow;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Users and roles as the rows of a virtual cluster say. */
public final class UserDirectory {
    /**
     * The value of a row of {@code system.role_members} with the admin option; others are empty.
     */
    public static final String ADMIN_OPTION = "admin";

    private UserDirectory() {}

    /** All of them by name, read in a transaction of its own. */
    public static Promise<TreeMap<String, UserRecord>> read(KvConnection kv, TenantId tenant) {
        return Transactions.run(kv, transaction -> read(transaction, tenant));
    }

    /** Reads them for a server, which goes by them from then on. */
    public static Promise<TreeMap<String, UserRecord>> refresh(ServerView server, KvConnection kv) {
        long askedAtNanos = server.services().monotonicNanos();
        return read(kv, server.tenant()).map(users -> {
            server.users(users);
            if (server.services().isMeasuring()) {
                long tookNanos = server.services().monotonicNanos() - askedAtNanos;
                server.services().measured(new UsersRead(server.tenant(), users, tookNanos));
            }
            return users;
        });
    }

    public static Promise<TreeMap<String, UserRecord>> read(
            KvTransaction transaction, TenantId tenant) {
        return stored(transaction, tenant).map(Stored::users);
    }

    /**
     * The rows as read.
     *
     * @param rows by name. That of public, which is no user, holds its system privileges.
     * @param roles the roles granted to each member
     * @param administered those of these grants that have the admin option
     */
    public record Stored(
            TreeMap<String, UserRow> rows,
            TreeMap<String, TreeSet<String>> roles,
            List<SystemTables.Membership> administered) {
        public TreeMap<String, UserRecord> users() {
            TreeMap<String, UserRecord> users = new TreeMap<>();
            users.put(
                    UserRecord.ADMIN, user(UserRecord.ADMIN, new UserRow(UserRecord.NO_LOGIN, "")));
            rows.forEach((name, row) -> users.put(name, user(name, row)));
            users.remove(GrantChange.PUBLIC);
            return users;
        }

        private UserRecord user(String name, UserRow row) {
            List<String> memberOf = List.copyOf(roles.getOrDefault(name, new TreeSet<>()));
            List<String> all = closure(roles, name);
            PrivilegeSet privileges = Stream.concat(all.stream(), Stream.of(GrantChange.PUBLIC))
                    .filter(rows::containsKey)
                    .map(role -> rows.get(role).privileges())
                    .reduce(row.privileges().with(row.options().privileges()), PrivilegeSet::with);
            return new UserRecord(
                    name,
                    row.id(),
                    row.credential(),
                    memberOf,
                    all,
                    privileges,
                    row.revision(),
                    name.equals(UserRecord.ROOT)
                            ? SessionDefaults.NONE
                            : everyone().defaults().overriddenBy(row.defaults()),
                    row.options());
        }

        /** Whether a role was granted to the member itself WITH ADMIN OPTION. */
        public boolean administers(String member, String role) {
            return administered.contains(new SystemTables.Membership(role, member))
                    || (member.equals(UserRecord.ROOT) && role.equals(UserRecord.ADMIN));
        }

        /** The row of public, which need not be stored. */
        public UserRow everyone() {
            return rows.getOrDefault(GrantChange.PUBLIC, new UserRow(UserRecord.NO_LOGIN, ""));
        }
    }

    public static Promise<Stored> stored(KvTransaction transaction, TenantId tenant) {
        return Transactions.scan(transaction, SystemTables.users(tenant))
                .flatMap(users -> Transactions.scan(transaction, SystemTables.roleMembers(tenant))
                        .map(members -> stored(tenant, users, members)));
    }

    private static Stored stored(
            TenantId tenant, List<ScanPage.Pair> users, List<ScanPage.Pair> members) {
        TreeMap<String, TreeSet<String>> roles = new TreeMap<>();
        List<SystemTables.Membership> administered = new ArrayList<>();
        members.forEach(row -> {
            SystemTables.Membership member = SystemTables.membershipOf(tenant, row.key());
            roles.computeIfAbsent(member.member(), name -> new TreeSet<>()).add(member.role());
            if (RowCodec.decodeOne(row.value()).equals(ADMIN_OPTION)) {
                administered.add(member);
            }
        });
        roles.computeIfAbsent(UserRecord.ROOT, name -> new TreeSet<>()).add(UserRecord.ADMIN);
        TreeMap<String, UserRow> rows = new TreeMap<>();
        users.forEach(row ->
                rows.put(SystemTables.userOf(tenant, row.key()), UserRow.decode(row.value())));
        return new Stored(rows, roles, administered);
    }

    /** All roles that a member belongs to, directly or through others. */
    private static List<String> closure(TreeMap<String, TreeSet<String>> granted, String member) {
        List<String> found = new ArrayList<>(List.of(member));
        for (int i = 0; i < found.size(); i++) {
            for (String role : granted.getOrDefault(found.get(i), new TreeSet<>())) {
                if (!found.contains(role)) {
                    found.add(role);
                }
            }
        }
        return found.subList(1, found.size());
    }
}
