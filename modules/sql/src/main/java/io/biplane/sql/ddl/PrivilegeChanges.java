package io.biplane.sql.ddl;

import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.DatabaseAccess;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.ObjectKind;
import io.biplane.sql.privilege.Principal;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs one statement that changes owners or grants, if its user may. */
@NullMarked
public final class PrivilegeChanges {
    private final GrantTargets targets;
    private final Principal user;

    /** The new versions by id. A database and its schema share a descriptor. */
    private final TreeMap<Long, DatabaseDescriptor> databases = new TreeMap<>();

    private final TreeMap<Long, TableDescriptor> tables = new TreeMap<>();

    /** @param targets over the catalog and users that the statement's transaction has read */
    public PrivilegeChanges(GrantTargets targets, Principal user) {
        this.targets = targets;
        this.user = user;
    }

    /** Buffers the descriptors that change. */
    public void run(
            PrivilegeStatement.Change statement, CatalogStore store, KvTransaction transaction) {
        apply(statement);
        databases.values().forEach(database -> store.change(transaction, database));
        tables.values().forEach(table -> store.change(transaction, table));
    }

    private void apply(PrivilegeStatement.Change statement) {
        switch (statement) {
            case PrivilegeStatement.Grant grant -> grant(grant.change(), grant.target());
            case PrivilegeStatement.AlterDefaults alter ->
                alterDefaults(alter.defaults(), alter.change());
            case PrivilegeStatement.SetOwner(PrivilegeStatement.Target target, String owner) -> {
                requireMember(targets.user(owner).name());
                targets.objects(target).forEach(object -> setOwner(object, owner));
            }
            case PrivilegeStatement.Reassign(List<String> from, String to) -> reassign(from, to);
        }
    }

    private void check(GrantChange change, ObjectKind kind) {
        change.check(kind.word(), kind.privileges());
        change.grantees().forEach(targets::grantee);
    }

    private void grant(GrantChange change, PrivilegeStatement.Target target) {
        check(change, target.kind());
        for (Securable object : targets.objects(target)) {
            change.checkGrantor(user.name(), object.acl().heldBy(user));
            set(object, object.acl().after(change, object.kind()));
        }
    }

    private void alterDefaults(PrivilegeStatement.Defaults defaults, GrantChange change) {
        check(change, ObjectKind.TABLE);
        DatabaseDescriptor database = targets.database(defaults.schema());
        for (String creator : targets.creators(defaults, user)) {
            requireMember(
                    creator.equals(DatabaseAccess.ALL_ROLES) ? Principal.ADMIN.name() : creator);
            change(
                    database,
                    access -> access.afterDefault(creator, defaults.schema().isPresent(), change));
        }
    }

    private void reassign(List<String> from, String to) {
        Stream.concat(from.stream(), Stream.of(to))
                .forEach(name -> requireMember(targets.user(name).name()));
        targets.all().stream()
                .filter(object -> from.contains(object.acl().owner()))
                .forEach(object -> setOwner(object, to));
    }

    private void requireMember(String role) {
        if (!user.isAdmin() && !user.inherits(role)) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE, "must be member of role \"" + role + "\"");
        }
    }

    private void setOwner(Securable object, String owner) {
        object.requireOwner(user);
        set(object, object.acl().ownedBy(owner));
        targets.ownedBy(object).forEach(sequence -> set(sequence, sequence.acl().ownedBy(owner)));
    }

    /** A descriptor that stays as it is keeps its version, so no transaction restarts for it. */
    private void set(Securable object, Acl acl) {
        if (acl.equals(object.acl())) {
            return;
        }
        object.table()
                .ifPresentOrElse(
                        table -> tables.put(table.id(), table.with(acl, table.version() + 1)),
                        () -> change(
                                object.database(),
                                access -> object.kind() == ObjectKind.DATABASE
                                        ? access.withDatabase(acl)
                                        : access.withSchema(acl)));
    }

    private void change(DatabaseDescriptor database, UnaryOperator<DatabaseAccess> change) {
        if (database.equals(DatabaseDescriptor.SYSTEM)) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "the privileges of database \"system\" cannot be changed")
                    .hint("GRANT SYSTEM VIEWSYSTEMDATA lets a user read its tables.")
                    .toException();
        }
        databases.put(
                database.id(),
                database.with(change.apply(
                        databases.getOrDefault(database.id(), database).access())));
    }
}
