package io.biplane.sql.session;

import static io.biplane.sql.privilege.ObjectPrivilege.CREATE;
import static io.biplane.sql.privilege.ObjectPrivilege.DROP;
import static io.biplane.sql.privilege.ObjectPrivilege.INSERT;
import static io.biplane.sql.privilege.ObjectPrivilege.SELECT;
import static io.biplane.sql.privilege.ObjectPrivilege.USAGE;
import static io.biplane.sql.privilege.ObjectPrivilege.ZONECONFIG;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.RegionAction;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.ast.ShowRegions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.bind.IndexNames;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.bind.Views;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.TableLocality;
import io.biplane.sql.ddl.CommentTarget;
import io.biplane.sql.ddl.NamedObjects;
import io.biplane.sql.ddl.TableChanges;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.ObjectPrivilege;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.typing.TypeNames;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The object privileges that each statement needs; a check fails with 42501. A name that does not
 * resolve is left to the statement, which reports it or has IF EXISTS. Source: "Required
 * privileges" on CockroachDB's page for each statement.
 *
 * @param catalog resolves the statement's names; it may be that of the past, or of a transaction
 * @param latest the server's catalog. Its grants hold where they are newer.
 * @param path the session's
 */
@NullMarked
record ObjectRules(
        Principal user, CatalogSnapshot catalog, CatalogSnapshot latest, SearchPath path) {
    /**
     * Whether {@link #check(List, Map)} passes, as far as that is known without other users' roles.
     */
    boolean allows(List<TableUse> uses) {
        for (TableUse use : uses) {
            boolean isAllowed = use.view().isEmpty()
                    ? allows(use.table(), use.privilege())
                    : current(use.table())
                            .acl()
                            .allows(withoutRoles(ownerOf(use)), use.privilege());
            if (!isAllowed) {
                return false;
            }
        }
        return true;
    }

    void check(List<TableUse> uses, Map<String, Principal> users) {
        for (TableUse use : uses) {
            if (use.view().isEmpty()) {
                require(use.table(), use.privilege());
            } else {
                Securable.of(parent(use.table()), current(use.table()))
                        .require(
                                users.getOrDefault(ownerOf(use), withoutRoles(ownerOf(use))),
                                use.privilege());
            }
        }
    }

    private String ownerOf(TableUse use) {
        return current(use.view().orElseThrow()).acl().owner();
    }

    private static Principal withoutRoles(String name) {
        return name.equals(Principal.ROOT.name())
                ? Principal.ROOT
                : new Principal(name, false, List.of(), 0);
    }

    boolean allows(TableDescriptor object, ObjectPrivilege... anyOf) {
        Acl acl = current(object).acl();
        return Stream.of(anyOf).anyMatch(privilege -> acl.allows(user, privilege))
                && schemaOf(object).acl().allows(user, USAGE);
    }

    void require(TableDescriptor object, ObjectPrivilege... anyOf) {
        of(object).require(user, anyOf);
    }

    /**
     * A dropped table has the grants of the time that is read. Names are compared because an
     * uncommitted table may share its id with one that another transaction has created.
     */
    private TableDescriptor current(TableDescriptor table) {
        return latest.table(table.id())
                .filter(now -> now.version() > table.version() && now.name().equals(table.name()))
                .orElse(table);
    }

    private DatabaseDescriptor current(DatabaseDescriptor known) {
        return latest.database(known.id())
                .filter(now -> now.version() > known.version() && now.name().equals(known.name()))
                .orElse(known);
    }

    void check(Statement.Schema statement) {
        switch (statement) {
            case Statement.CreateTable create -> {
                checkCreate(create.name());
                checkReferences(create.constraints());
                create.columns().forEach(column -> checkType(column.type()));
            }
            case Statement.DropTable drop -> checkDrop(ObjectType.TABLE, drop.names());
            case ObjectStatement object -> check(object);
            case TableChange change ->
                TableChanges.targets(change, catalog, path).forEach(table -> check(change, table));
            case Statement.DropDatabase drop ->
                catalog.database(drop.name().text()).ifPresent(dropped -> {
                    Securable.of(dropped).require(user, DROP);
                    catalog.tables(dropped.id()).forEach(this::checkDrop);
                });
            case Statement.ShowCreateTable(Query.TableName name) ->
                table(name).ifPresent(table -> table.requireAny(user));
            case Statement.ShowConstraints(Query.TableName name) ->
                table(name).ifPresent(table -> table.requireAny(user));
            case Statement.ShowColumns(Query.TableName name) ->
                table(name).ifPresent(table -> table.requireAny(user));
            case ShowDefinitions.TableIndexes show ->
                table(show.table()).ifPresent(table -> table.requireAny(user));
            case Statement.CreateDatabase _ -> {} // needs the system privilege CREATEDB
            case PrivilegeStatement _ -> {} // checks grant options and owners itself
            case Statement.ShowTables _,
                    Statement.ShowDatabases _,
                    ShowDefinitions _ -> {} // lists what is visible
        }
    }

    private void check(TableChange change, TableDescriptor table) {
        switch (change) {
            case TableChange.Truncate _ -> of(table).require(user, DROP);
            case TableChange.RenameTable _ -> {
                checkDrop(table);
                schemaOf(table).require(user, CREATE);
            }
            case Statement.CreateIndex _,
                    Statement.DropIndex _,
                    TableChange.Alter _,
                    TableChange.SetIndexHidden _,
                    TableChange.RenameIndex _ -> of(table).require(user, CREATE);
        }
        if (change instanceof TableChange.Alter alter) {
            for (TableChange.Action action : alter.actions()) {
                switch (action) {
                    case TableChange.AddColumn add -> {
                        checkReferences(add.constraints());
                        checkType(add.column().type());
                    }
                    case TableChange.SetType set -> checkType(set.type());
                    case TableChange.AddConstraint add ->
                        checkReferences(List.of(add.constraint()));
                    case TableChange.DropColumn _,
                            TableChange.RenameColumn _,
                            TableChange.SetDefault _,
                            TableChange.SetProperty _,
                            TableChange.SetNotNull _,
                            TableChange.DropNotNull _,
                            TableChange.AlterPrimaryKey _,
                            TableChange.SetParameters _,
                            TableChange.ResetParameters _,
                            TableChange.SetLocality _,
                            TableChange.DropConstraint _,
                            TableChange.RenameConstraint _,
                            TableChange.ValidateConstraint _ -> {}
                }
            }
        }
    }

    /** A column of an enum needs USAGE on it. */
    private void checkType(Expr.TypeName name) {
        Views.types(catalog, path)
                .find(name.name())
                .filter(_ -> !TypeNames.isBuiltIn(name))
                .flatMap(kind -> catalog.table(kind.id()))
                .ifPresent(type -> require(type, USAGE));
    }

    private void check(ObjectStatement statement) {
        switch (statement) {
            case ObjectStatement.CreateView create -> {
                checkCreate(create.name());
                Views.define(create.query(), catalog, path, TextSettings.DEFAULT).reads().stream()
                        .filter(source ->
                                !source.isSystem() && source.info().type().isRelation())
                        .forEach(source -> require(source, SELECT));
                TableNames.ofNew(catalog, path, create.name())
                        .flatMap(catalog::table)
                        .filter(any -> create.isOrReplace())
                        .ifPresent(this::checkDrop);
            }
            case ObjectStatement.CreateSequence create -> {
                checkCreate(create.name());
                checkOwnedBy(create.options());
            }
            case ObjectStatement.CreateEnum create -> checkCreate(create.name());
            case ObjectStatement.CreateTableAs create -> checkCreate(create.name());
            case ObjectStatement.CreateSchema create -> {
                catalog.database(TableNames.ofSchema(create.name(), path.database())
                                .database())
                        .ifPresent(parent -> Securable.of(parent).require(user, CREATE));
                create.owner()
                        .filter(owner -> !user.isAdmin() && !user.inherits(owner))
                        .ifPresent(owner -> {
                            throw new SqlException(
                                    SqlState.INSUFFICIENT_PRIVILEGE,
                                    "must be member of role \"" + owner + "\"");
                        });
            }
            case ObjectStatement.AlterSequence alter -> {
                find(ObjectType.SEQUENCE, alter.name())
                        .ifPresent(sequence -> require(sequence, CREATE));
                checkOwnedBy(alter.options());
            }
            case ObjectStatement.AddValue add ->
                find(ObjectType.TYPE, add.name()).ifPresent(type -> of(type).requireOwner(user));
            case ObjectStatement.RenameValue rename ->
                find(ObjectType.TYPE, rename.name()).ifPresent(type -> of(type).requireOwner(user));
            case ObjectStatement.AlterRegions alter ->
                catalog.database(alter.database().text())
                        .ifPresent(database -> checkRegions(database, alter.action()));
            // It also needs the system privilege CREATEDB.
            case ObjectStatement.RenameDatabase rename ->
                catalog.database(rename.name().text())
                        .ifPresent(database -> Securable.of(database).require(user, DROP));
            case ObjectStatement.Rename rename
            when rename.type() == ObjectType.SCHEMA ->
                find(rename.type(), rename.name())
                        .ifPresent(
                                schema -> Securable.of(parent(schema), schema).requireOwner(user));
            case ObjectStatement.Rename rename ->
                find(rename.type(), rename.name()).ifPresent(object -> {
                    checkDrop(object);
                    schemaOf(object).require(user, CREATE);
                });
            case ObjectStatement.Drop drop -> checkDrop(drop.type(), drop.names());
            case ObjectStatement.Comment comment ->
                CommentTarget.of(comment, catalog, path).object().requireOwner(user);
            case ObjectStatement.Show _ -> {} // lists what is visible
        }
    }

    /** The first region moves all tables. Another one changes those that are regional by row. */
    private void checkRegions(DatabaseDescriptor database, RegionAction action) {
        Securable.of(database).require(user, CREATE);
        boolean changesSet =
                action instanceof RegionAction.Add || action instanceof RegionAction.Drop;
        catalog.objects(database.id(), ObjectType.TABLE).stream()
                .filter(table -> database.regions().isEmpty()
                        || (changesSet && table.locality() instanceof TableLocality.ByRow))
                .forEach(table -> require(table, CREATE));
    }

    private void checkOwnedBy(List<ObjectStatement.SequenceOption> options) {
        for (ObjectStatement.SequenceOption option : options) {
            if (option instanceof ObjectStatement.OwnedBy owned) {
                owned.column()
                        .ifPresent(column ->
                                require(NamedObjects.tableOf(catalog, path, column), CREATE));
            }
        }
    }

    private Optional<TableDescriptor> find(ObjectType type, Query.TableName name) {
        return NamedObjects.find(catalog, path, type, name, true);
    }

    private void checkCreate(Query.TableName name) {
        TableNames.ofNew(catalog, path, name)
                .ifPresent(place -> schema(
                                catalog.database(place.database()).orElseThrow(), place.schema())
                        .require(user, CREATE));
    }

    private void checkDrop(ObjectType type, List<Query.TableName> names) {
        names.forEach(name -> find(type, name).ifPresent(this::checkDrop));
    }

    private Securable schemaOf(TableDescriptor object) {
        return schema(parent(object), object.info().schema());
    }

    private Securable schema(DatabaseDescriptor database, String name) {
        return catalog.schema(database.id(), name)
                .map(schema -> Securable.of(database, current(schema)))
                .orElseGet(() -> Securable.schemaOf(database));
    }

    void check(RangeStatement statement) {
        switch (statement) {
            case RangeStatement.Split split -> of(split.points().relation()).require(user, INSERT);
            case RangeStatement.Unsplit(Statement.SplitPoints points) ->
                of(points.relation()).require(user, INSERT);
            case RangeStatement.UnsplitAll all -> of(all.relation()).require(user, INSERT);
            case RangeStatement.Scatter scatter -> of(scatter.relation()).require(user, INSERT);
            case RangeStatement.Show show -> of(show.target()).require(user, ZONECONFIG);
            case FingerprintStatement.FromTable from -> of(from.table()).require(user, SELECT);
            case ZoneStatement.Change change ->
                change.target()
                        .filter(target -> !(target instanceof RangeStatement.OfNamedRange))
                        .ifPresentOrElse(
                                target -> of(target).require(user, ZONECONFIG, CREATE),
                                () -> requireAdmin(statement));
            case ZoneStatement.ShowOne show ->
                show.target()
                        .filter(target -> !(target instanceof RangeStatement.OfNamedRange))
                        .ifPresentOrElse(
                                target -> of(target).requireAny(user),
                                () -> requireAdmin(statement));
            case RangeStatement.Relocate _, ZoneStatement.ShowAll _ -> requireAdmin(statement);
            // Needs the system privilege MANAGEVIRTUALCLUSTER.
            case FingerprintStatement.FromVirtualCluster _ -> {}
        }
    }

    /** The catalog as SHOW TABLES or SHOW DATABASES lists it. */
    CatalogSnapshot listedBy(Statement.Schema statement) {
        if (user.isAdmin()) {
            return catalog;
        }
        return new CatalogSnapshot(
                catalog.databases().stream()
                        .filter(one -> !(statement instanceof Statement.ShowDatabases
                                        || statement instanceof ShowRegions)
                                || Securable.of(one).isVisibleTo(user))
                        .toList(),
                catalog.tables().stream()
                        .filter(table -> table.info().type() == ObjectType.SCHEMA
                                || Securable.of(parent(table), table).isVisibleTo(user))
                        .toList());
    }

    private void requireAdmin(RangeStatement statement) {
        if (!user.isAdmin()) {
            throw Principal.onlyAdmins(statement.tag());
        }
    }

    /** A foreign key changes the table that it references, and restricts its writers. */
    private void checkReferences(List<ConstraintDefinition> constraints) {
        for (ConstraintDefinition constraint : constraints) {
            if (constraint instanceof ConstraintDefinition.ForeignKey key) {
                TableNames.findIfKnown(catalog, path, key.table())
                        .filter(table -> !table.isSystem())
                        .ifPresent(parent -> of(parent).require(user, CREATE));
            }
        }
    }

    /** The owner of a schema may drop anything in it, and the owner of a database any schema. */
    private void checkDrop(TableDescriptor table) {
        ObjectType type = table.info().type();
        if (type == ObjectType.SCHEMA) {
            if (!parent(table).access().database().isOwnedBy(user)) {
                Securable.of(parent(table), table).requireOwner(user);
            }
        } else if (!schemaOf(table).acl().isOwnedBy(user)) {
            if (type == ObjectType.TYPE) {
                of(table).requireOwner(user);
            } else {
                of(table).require(user, DROP);
            }
        }
    }

    /** Empty for a system table, which everyone may read and nobody may change. */
    private Optional<Securable> table(Query.TableName name) {
        return Optional.of(TableNames.resolve(catalog, path, name))
                .filter(table -> !table.isSystem())
                .map(this::of);
    }

    private Securable of(RangeStatement.Target target) {
        return switch (target) {
            case RangeStatement.Relation relation ->
                of(IndexNames.resolve(catalog, path, relation).table());
            case RangeStatement.OfNamedRange range ->
                throw new IllegalArgumentException("RANGE " + range.name() + " has no privileges");
            case RangeStatement.OfDatabase database -> {
                Query.Name name = (database).name().orElse(new Query.Name(path.database(), 0));
                yield Securable.of(current(TableNames.database(catalog, name)));
            }
        };
    }

    /** Every use of a table needs USAGE on its schema. */
    private Securable of(TableDescriptor table) {
        DatabaseDescriptor parent = parent(table);
        schemaOf(table).require(user, USAGE);
        return Securable.of(parent, current(table));
    }

    /**
     * A database that was dropped just after planning counts as one with the initial privileges.
     */
    private DatabaseDescriptor parent(TableDescriptor table) {
        return catalog.database(table.databaseId())
                .map(this::current)
                .orElse(DatabaseDescriptor.DEFAULT);
    }
}
