package io.biplane.recovery.collection;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.ddl.CatalogImport;
import io.biplane.sql.privilege.ObjectPrivilege;
import io.biplane.sql.privilege.Principal;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.SystemPrivileges;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.system.UserDirectory;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The object privileges that BACKUP and RESTORE of less than a cluster need; a check fails with
 * 42501. Privileges do not cascade from the system to a database, or from there to a table. Source:
 * CockroachDB "BACKUP" and "RESTORE", with their legacy privilege model.
 */
@NullMarked
public final class TargetPrivileges {
    private TargetPrivileges() {}

    /** @param then the catalog at the backup's time. Today's grants hold where there are any. */
    public static Promise<Unit> checkBackup(
            ControlContext context,
            BackupStatement.Targets targets,
            SearchPath path,
            CatalogSnapshot then) {
        if (targets.isCluster()) {
            return Promise.done();
        }
        return check(context, (user, now) -> {
            Selection selection = Selection.of(targets, then, path);
            boolean isOfDatabases = targets instanceof BackupStatement.Databases;
            for (DatabaseDescriptor whole : selection.databases()) {
                Securable.of(now.database(whole.id()).orElse(whole))
                        .require(user, ObjectPrivilege.BACKUP, ObjectPrivilege.CONNECT);
            }
            for (TableDescriptor table : selection.tables()) {
                DatabaseDescriptor database = now.database(table.databaseId())
                        .or(() -> then.database(table.databaseId()))
                        .orElseThrow();
                boolean isCovered = comesAlong(table, selection)
                        || (isOfDatabases
                                && Securable.of(database)
                                        .acl()
                                        .allows(user, ObjectPrivilege.BACKUP));
                if (!isCovered) {
                    Securable.of(database, now.table(table.id()).orElse(table))
                            .require(user, ObjectPrivilege.BACKUP, ObjectPrivilege.SELECT);
                }
            }
        });
    }

    /** A table's privilege covers its schema, its types and the sequences that it owns. */
    private static boolean comesAlong(TableDescriptor object, Selection selection) {
        ObjectType type = object.info().type();
        return type == ObjectType.SCHEMA
                || type == ObjectType.TYPE
                || object.info()
                        .sequence()
                        .filter(sequence -> selection.tables().stream()
                                .anyMatch(table -> sequence.isOwnedBy(table.id())))
                        .isPresent();
    }

    /** @param databases that take the tables; one that does not exist is reported later */
    public static Promise<Unit> checkRestoreInto(
            ControlContext context, Collection<String> databases) {
        return check(
                context,
                (user, now) -> databases.stream()
                        .flatMap(name -> now.database(name).stream())
                        .forEach(database -> Securable.of(database)
                                .require(user, ObjectPrivilege.RESTORE, ObjectPrivilege.CREATE)));
    }

    /** Applies a rule to the user and today's catalog, unless the user may do everything. */
    public static Promise<Unit> check(
            ControlContext context, BiConsumer<Principal, CatalogSnapshot> rule) {
        if (SystemPrivileges.isTrusted(context.user())) {
            return Promise.done();
        }
        CatalogImport catalogs =
                new CatalogImport(TenantKeys.prefix(context.server().tenant()));
        return Transactions.run(
                context.kv(),
                transaction -> UserDirectory.read(transaction, context.server().tenant())
                        .map(users -> Optional.ofNullable(users.get(context.user()))
                                .orElseThrow(() -> Principal.unknown(context.user()))
                                .principal())
                        .flatMap(user -> catalogs.load(transaction)
                                .then(now -> rule.accept(user, now))
                                .unit()));
    }
}
