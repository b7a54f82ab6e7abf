package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.SystemGrantStatement;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.record.UserRow;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.system.UserDirectory;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Runs GRANT SYSTEM, REVOKE SYSTEM and SHOW SYSTEM GRANTS. The grants are stored in the grantee's
 * row of {@code system.users}, so they are dropped, backed up and replicated with it.
 */
@NullMarked
final class SystemGrants {
    private static final List<ControlReply.Column> COLUMNS = List.of(
            new ControlReply.Column("grantee", SqlType.STRING),
            new ControlReply.Column("privilege_type", SqlType.STRING),
            new ControlReply.Column("is_grantable", SqlType.BOOL));

    private final ControlContext context;
    private final UserDirectory.Stored stored;
    private final TreeMap<String, UserRecord> users;

    private SystemGrants(ControlContext context, UserDirectory.Stored stored) {
        this.context = context;
        this.stored = stored;
        this.users = stored.users();
    }

    static Promise<ControlReply> run(ControlContext context, SystemGrantStatement statement) {
        return Transactions.run(
                context.kv(),
                transaction -> UserDirectory.stored(
                                transaction, context.server().tenant())
                        .map(stored ->
                                new SystemGrants(context, stored).run(statement, transaction)));
    }

    private ControlReply run(SystemGrantStatement statement, KvTransaction transaction) {
        return switch (statement) {
            case SystemGrantStatement.Change(GrantChange change) -> {
                change(change, transaction);
                yield ControlReply.Done.DONE;
            }
            case SystemGrantStatement.Show(List<String> grantees) -> show(grantees);
        };
    }

    private void change(GrantChange change, KvTransaction transaction) {
        List<String> every = SystemPrivilege.namesIn(context.server().version());
        change.check("system", every);
        change.checkGrantor(context.user(), SystemPrivileges.held(users, context.user()));
        change.grantees().forEach(this::checkExists);
        for (String grantee : change.changedGrantees("system")) {
            // Only public can be without a row.
            UserRow row = stored.rows().getOrDefault(grantee, new UserRow(UserRecord.NO_LOGIN, ""));
            transaction.put(
                    SystemTables.user(context.server().tenant(), grantee),
                    row.with(change.applyTo(row.privileges(), every)).encode());
        }
    }

    private void checkExists(String grantee) {
        if (!grantee.equals(GrantChange.PUBLIC) && !users.containsKey(grantee)) {
            throw Principal.unknown(grantee);
        }
    }

    /** A user without VIEWSYSTEMDATA sees only the grants that apply to it. */
    private ControlReply show(List<String> grantees) {
        grantees.forEach(this::checkExists);
        boolean seesAll =
                SystemPrivilege.VIEWSYSTEMDATA.isIn(SystemPrivileges.held(users, context.user()));
        List<Object[]> rows = new ArrayList<>();
        stored.rows().forEach((name, row) -> {
            boolean isAsked = grantees.isEmpty()
                    || grantees.stream().anyMatch(grantee -> inherits(grantee, name));
            if (isAsked && (seesAll || inherits(context.user(), name))) {
                row.privileges()
                        .grantable()
                        .forEach((privilege, isGrantable) ->
                                rows.add(new Object[] {name, privilege, isGrantable}));
            }
        });
        return new ControlReply.Rows(COLUMNS, rows);
    }

    private boolean inherits(String name, String grantee) {
        UserRecord user = users.get(name);
        return (user == null ? Principal.PUBLIC : user.principal()).inherits(grantee);
    }
}
