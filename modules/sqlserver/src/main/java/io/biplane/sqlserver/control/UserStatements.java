package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.base.random.SimRandom;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.ast.AlterSessionDefault;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.SystemGrantStatement;
import io.biplane.sql.ast.UserStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.RoleOptions;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sql.variable.SessionDefaults;
import io.biplane.sql.variable.SessionVariables;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.cost.LoginCosts;
import io.biplane.sqlserver.job.DroppedOwners;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.record.UserRow;
import io.biplane.sqlserver.system.LeaseHolders;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.system.UserDirectory;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries out statements on users and roles: rows of the virtual cluster's own, which hold
 * verifiers and never a password. Sources: CockroachDB "CREATE USER", "GRANT";
 * docs/reference/cockroachdb-virtual-clusters.md §8 (a user of one virtual cluster is none of
 * another).
 */
final class UserStatements {
    /** Source: CockroachDB "CREATE USER", user names. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9_][a-z0-9_.-]{0,62}");

    private static final List<String> RESERVED = List.of("admin", "node", "none", "public", "root");

    /** Who checks a password computes them all, on a thread that others need. Our choice. */
    private static final int ITERATIONS_MAX = 1_000_000;

    private UserStatements() {}

    /** What one statement does to the rows it has read. */
    private interface Change {
        void apply(KvTransaction transaction, UserDirectory.Stored stored);
    }

    static Promise<ControlReply> run(ControlContext context, UserStatement statement) {
        return switch (statement) {
            case UserStatement.ShowUsers _ ->
                UserDirectory.read(context.kv(), context.server().tenant())
                        .map(UserStatements::shown);
            case UserStatement.ShowMembers show ->
                Transactions.run(
                                context.kv(),
                                transaction -> UserDirectory.stored(
                                        transaction, context.server().tenant()))
                        .map(stored -> new RoleAdministration(context.user(), stored).shown(show));
            case UserStatement.CreateUser create ->
                change(context, (rows, stored) -> create(context, rows, stored, create));
            case UserStatement.AlterUser alter ->
                change(context, (rows, stored) -> alter(context, rows, stored, alter))
                        .andThen(() -> awaitServers(context));
            // Servers learn from their next read that the user's sessions have to end.
            case UserStatement.DropUser drop ->
                change(
                                context,
                                rows -> release(context, rows, drop.names()),
                                (rows, stored) -> drop(context, rows, stored, drop))
                        .andThen(() -> awaitServers(context));
            // Sessions cache their user's roles until their server's next read.
            case UserStatement.ChangeMembers members ->
                change(context, (rows, stored) -> changeMembers(context, rows, stored, members))
                        .flatMap(done ->
                                members.isGrant() ? Promise.ready(done) : awaitServers(context));
            case AlterSessionDefault alter ->
                change(context, (rows, stored) -> alterDefault(context, rows, stored, alter))
                        .andThen(() -> awaitServers(context));
            case SystemGrantStatement grants -> SystemGrants.run(context, grants);
        };
    }

    /** Checks that no descriptor names the users, and detaches their jobs and schedules. */
    private static Promise<Unit> release(
            ControlContext context, KvTransaction rows, List<Name> users) {
        TenantId tenant = context.server().tenant();
        List<String> names = users.stream()
                .map(Name::text)
                .filter(name -> !RESERVED.contains(name))
                .toList();
        return UserDependencies.check(rows, tenant, users)
                .andThen(() -> DroppedOwners.detach(rows, tenant, names));
    }

    private static Promise<ControlReply> awaitServers(ControlContext context) {
        return LeaseHolders.awaitAfter("the change", context, TableRelease.NONE)
                .map(_ -> ControlReply.Done.DONE);
    }

    private static Promise<ControlReply> change(ControlContext context, Change change) {
        return change(context, rows -> Promise.done(), change);
    }

    /** @param check runs first, in the same transaction */
    private static Promise<ControlReply> change(
            ControlContext context, Function<KvTransaction, Promise<?>> check, Change change) {
        TenantId tenant = context.server().tenant();
        return Transactions.run(
                        context.kv(),
                        transaction -> check.apply(transaction)
                                .flatMap(checked -> UserDirectory.stored(transaction, tenant))
                                .then(stored -> change.apply(transaction, stored)))
                .flatMap(done -> UserDirectory.refresh(context.server(), context.kv())
                        .recover(
                                SqlError.class,
                                error -> Promise.failed(SqlError.of(
                                        SqlState.STATEMENT_COMPLETION_UNKNOWN,
                                        "the change is stored, and this server may not know of it: "
                                                + error.message()))))
                .map(users -> ControlReply.Done.DONE);
    }

    private static ControlReply shown(TreeMap<String, UserRecord> users) {
        List<Object[]> rows = new ArrayList<>();
        for (UserRecord user : users.values()) {
            rows.add(new Object[] {
                user.name(),
                Stream.concat(
                                user.options().words().stream(),
                                Stream.of("NOLOGIN").filter(_ -> !user.canLogin()))
                        .sorted()
                        .collect(Collectors.joining(", ")),
                "{" + String.join(",", user.memberOf()) + "}"
            });
        }
        return new ControlReply.Rows(
                List.of(
                        new ControlReply.Column("username", SqlType.STRING),
                        new ControlReply.Column("options", SqlType.STRING),
                        new ControlReply.Column("member_of", SqlType.STRING)),
                rows);
    }

    private static void create(
            ControlContext context,
            KvTransaction rows,
            UserDirectory.Stored stored,
            UserStatement.CreateUser create) {
        new RoleAdministration(context.user(), stored).checkOptions(create.options(), true);
        Name name = create.name();
        if (stored.users().containsKey(name.text())) {
            if (create.isIfNotExists()) {
                return;
            }
            throw new SqlException(
                    SqlState.DUPLICATE_OBJECT,
                    "a role/user named " + name.text() + " already exists",
                    name.position());
        }
        if (RESERVED.contains(name.text()) || !NAME.matcher(name.text()).matches()) {
            throw new SqlException(
                    SqlState.RESERVED_NAME,
                    "role name \"" + name.text() + "\" is reserved or invalid",
                    name.position());
        }
        UserRecord plain = new UserRecord(name.text(), UserRecord.NO_PASSWORD, List.of());
        String id =
                Long.toHexString(context.server().services().random("user-ids").nextLong());
        UserRow row = new UserRow(credential(context, create.options(), plain), id)
                .with(RoleOptions.NONE.after(create.options().others()));
        put(context, rows, name.text(), row);
    }

    private static void alterDefault(
            ControlContext context,
            KvTransaction rows,
            UserDirectory.Stored stored,
            AlterSessionDefault alter) {
        if (alter.role().isPresent()
                && find(stored.users(), alter.role().get(), alter.isIfExists()).isEmpty()) {
            return;
        }
        Name role = alter.role().orElse(new Name(GrantChange.PUBLIC, 0));
        if (Principal.isBuiltIn(role.text())) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "cannot edit " + role.text() + " role",
                    role.position());
        }
        Optional<String> variable =
                alter.variable().map(name -> name.text().toLowerCase(Locale.ROOT));
        if (variable.equals(Optional.of(SessionVariables.DATABASE))) {
            throw new SqlException(
                    SqlState.CANT_CHANGE_RUNTIME_PARAM, "parameter \"database\" cannot be changed");
        }
        UserRow row = alter.role().isEmpty() ? stored.everyone() : stored.rows().get(role.text());
        SessionDefaults others = row.defaults().without(alter.databaseId(), variable);
        SessionDefaults next = alter.value()
                .map(value -> others.with(new SessionDefaults.Entry(
                        alter.databaseId(), variable.orElseThrow(), value)))
                .orElse(others);
        // The revision evicts the cached defaults.
        revise(context, rows, stored, List.of(role));
        put(context, rows, role.text(), row.with(next).revised());
    }

    private static void alter(
            ControlContext context,
            KvTransaction rows,
            UserDirectory.Stored stored,
            UserStatement.AlterUser alter) {
        RoleAdministration rules = new RoleAdministration(context.user(), stored);
        rules.checkTarget(alter.name(), alter.tag());
        rules.checkOptions(alter.options(), false);
        Optional<UserRecord> user = find(stored.users(), alter.name(), alter.isIfExists());
        if (user.isEmpty()) {
            return;
        }
        if (alter.name().text().equals(UserRecord.ADMIN)) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "cannot edit admin role",
                    alter.name().position());
        }
        String credential = credential(context, alter.options(), user.get());
        UserRow row = stored.rows().get(user.get().name());
        put(
                context,
                rows,
                user.get().name(),
                row.withCredential(credential)
                        .with(row.options().after(alter.options().others())));
    }

    private static Optional<UserRecord> find(
            TreeMap<String, UserRecord> users, Name name, boolean isIfExists) {
        UserRecord user = users.get(name.text());
        if (user == null && !isIfExists) {
            throw new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "role/user \"" + name.text() + "\" does not exist",
                    name.position());
        }
        return Optional.ofNullable(user);
    }

    private static void put(ControlContext context, KvTransaction rows, String name, UserRow row) {
        rows.put(SystemTables.user(context.server().tenant(), name), row.encode());
    }

    /** What the options do not speak of stays as it was. */
    private static String credential(
            ControlContext context, UserStatement.Options options, UserRecord before) {
        String proof = options.password()
                .map(password -> password.text()
                        .map(text -> verifier(context, text))
                        .orElse(UserRecord.NO_PASSWORD))
                .orElse(before.proof());
        return UserRecord.credential(options.canLogin().orElse(before.canLogin()), proof);
    }

    /**
     * A text that is a verifier is stored as it is, so that a client need not send the password, as
     * psql's {@code \password} does not.
     */
    private static String verifier(ControlContext context, String password) {
        if (password.isEmpty()) {
            throw new SqlException(SqlState.INVALID_PASSWORD, "empty passwords are not supported");
        }
        Optional<ScramVerifier> given = ScramVerifier.parse(password);
        if (given.isPresent() && given.get().iterations() > ITERATIONS_MAX) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "a verifier may have " + ITERATIONS_MAX + " iterations at most");
        }
        if (given.isPresent()) {
            return password;
        }
        context.server().services().charge(LoginCosts.defaults().passwordNanos());
        SimRandom random = context.server().services().random("passwords");
        byte[] salt = new byte[ScramVerifier.SALT_BYTES];
        for (int i = 0; i < salt.length; i++) {
            salt[i] = (byte) random.nextInt(256);
        }
        return ScramVerifier.of(password, salt, ScramVerifier.ITERATIONS).toString();
    }

    private static void drop(
            ControlContext context,
            KvTransaction rows,
            UserDirectory.Stored stored,
            UserStatement.DropUser drop) {
        TreeMap<String, UserRecord> users = stored.users();
        // Before the deletions, which must be the last writes to their rows.
        revise(context, rows, stored, drop.names());
        TenantId tenant = context.server().tenant();
        for (Name name : drop.names()) {
            if (name.text().equals(UserRecord.ROOT) || name.text().equals(UserRecord.ADMIN)) {
                throw new SqlException(
                        SqlState.INSUFFICIENT_PRIVILEGE,
                        "role/user " + name.text() + " cannot be dropped",
                        name.position());
            }
            new RoleAdministration(context.user(), stored).checkTarget(name, drop.tag());
            find(users, name, drop.isIfExists()).ifPresent(user -> {
                if (!stored.rows().get(user.name()).privileges().isEmpty()) {
                    throw SqlError.of(
                                    SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                                    "role " + user.name()
                                            + " cannot be dropped because it has system privileges")
                            .at(name.position())
                            .hint("Use REVOKE SYSTEM ALL first.")
                            .toException();
                }
                rows.delete(SystemTables.user(tenant, user.name()));
                user.memberOf()
                        .forEach(role ->
                                rows.delete(SystemTables.roleMember(tenant, role, user.name())));
                users.values().stream()
                        .filter(other -> other.memberOf().contains(user.name()))
                        .forEach(other -> rows.delete(
                                SystemTables.roleMember(tenant, user.name(), other.name())));
            });
        }
    }

    /**
     * Marks the rows of those users and of their members, whose roles may change. Root needs none.
     */
    private static void revise(
            ControlContext context,
            KvTransaction rows,
            UserDirectory.Stored stored,
            List<Name> names) {
        stored.users().forEach((name, user) -> {
            if (!Principal.isBuiltIn(name)
                    && names.stream().anyMatch(lost -> user.principal().inherits(lost.text()))) {
                put(context, rows, name, stored.rows().get(name).revised());
            }
        });
    }

    private static void changeMembers(
            ControlContext context,
            KvTransaction rows,
            UserDirectory.Stored stored,
            UserStatement.ChangeMembers change) {
        TreeMap<String, UserRecord> users = stored.users();
        revise(context, rows, stored, change.members());
        TenantId tenant = context.server().tenant();
        for (Name role : change.roles()) {
            find(users, role, false);
            new RoleAdministration(context.user(), stored).checkMembership(role.text());
            for (Name member : change.members()) {
                find(users, member, false);
                if (member.text().equals(role.text())) {
                    throw new SqlException(
                            SqlState.INVALID_PARAMETER_VALUE,
                            role.text() + " cannot be a member of itself",
                            member.position());
                }
                if (change.isGrant() && users.get(role.text()).roles().contains(member.text())) {
                    throw new SqlException(
                            SqlState.INVALID_GRANT_OPERATION,
                            "making " + member.text() + " a member of " + role.text()
                                    + " would create a cycle",
                            member.position());
                }
                if (change.isGrant()) {
                    boolean hasOption =
                            change.hasOption() || stored.administers(member.text(), role.text());
                    rows.put(
                            SystemTables.roleMember(tenant, role.text(), member.text()),
                            RowCodec.encode(hasOption ? UserDirectory.ADMIN_OPTION : ""));
                } else if (member.text().equals(UserRecord.ROOT)
                        && role.text().equals(UserRecord.ADMIN)) {
                    throw new SqlException(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "role/user root must be a member of admin",
                            member.position());
                } else if (!change.hasOption()) {
                    rows.delete(SystemTables.roleMember(tenant, role.text(), member.text()));
                } else if (stored.administers(member.text(), role.text())) {
                    rows.put(
                            SystemTables.roleMember(tenant, role.text(), member.text()),
                            RowCodec.encode(""));
                }
            }
        }
    }
}
