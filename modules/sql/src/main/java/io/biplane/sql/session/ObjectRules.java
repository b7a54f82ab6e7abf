package io.biplane.sql.session;

import static io.biplane.sql.privilege.ObjectPrivilege.CREATE;
import static io.biplane.sql.privilege.ObjectPrivilege.DROP;
import static io.biplane.sql.privilege.ObjectPrivilege.INSERT;
import static io.biplane.sql.privilege.ObjectPrivilege.SELECT;
import static io.biplane.sql.privilege.ObjectPrivilege.USAGE;
import static io.biplane.sql.privilege.ObjectPrivilege.ZONECONFIG;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.bind.IndexNames;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.ddl.TableChanges;
import io.biplane.sql.privilege.Principal;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The object privileges that each statement needs; a check fails with 42501. A name that does not
 * resolve is left to the statement, which reports it or has IF EXISTS. Source: "Required
 * privileges" on CockroachDB's page for each statement.
 *
 * @param catalog resolves the statement's names; it may be that of the past, or of a transaction
 * @param latest the server's catalog. Its grants hold where they are newer.
 * @param database the name of the session's
 */
@NullMarked
record ObjectRules(
        Principal user, CatalogSnapshot catalog, CatalogSnapshot latest, String database) {
    /** Whether {@link #check(List)} passes. */
    boolean allows(List<TableUse> uses) {
        for (TableUse use : uses) {
            TableDescriptor table = current(use.table());
            if (!table.acl().allows(user, use.privilege())
                    || !parent(table).access().schema().allows(user, USAGE)) {
                return false;
            }
        }
        return true;
    }

    void check(List<TableUse> uses) {
        uses.forEach(use -> of(use.table()).require(user, use.privilege()));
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
        if (statement instanceof Statement.CreateTable create) {
            catalog.database(TableNames.qualify(create.name(), database).database())
                    .ifPresent(parent -> Securable.schemaOf(parent).require(user, CREATE));
            checkReferences(create.constraints());
        } else if (statement instanceof Statement.DropTable drop) {
            drop.names()
                    .forEach(name -> catalog.table(TableNames.qualify(name, database))
                            .ifPresent(this::checkDrop));
        } else if (statement instanceof TableChange change) {
            TableChanges.targets(change, catalog, database).forEach(table -> check(change, table));
        } else if (statement instanceof Statement.DropDatabase drop) {
            catalog.database(drop.name().text()).ifPresent(dropped -> {
                Securable.of(dropped).require(user, DROP);
                catalog.tables(dropped.id()).forEach(this::checkDrop);
            });
        } else if (statement instanceof Statement.ShowCreateTable show) {
            table(show.name()).ifPresent(table -> table.requireAny(user));
        } else if (statement instanceof Statement.ShowConstraints show) {
            table(show.name()).ifPresent(table -> table.requireAny(user));
        } else if (statement instanceof Statement.ShowColumns show) {
            table(show.name()).ifPresent(table -> table.requireAny(user));
        } else if (!(statement
                        instanceof Statement.CreateDatabase // needs the system privilege CREATEDB
                || statement instanceof PrivilegeStatement // checks grant options and owners itself
                || statement instanceof Statement.ShowTables // lists what is visible
                || statement instanceof Statement.ShowDatabases)) {
            throw InvariantViolation.noCase(statement);
        }
    }

    private void check(TableChange change, TableDescriptor table) {
        if (change instanceof TableChange.Truncate) {
            of(table).require(user, DROP);
        } else if (change instanceof TableChange.RenameTable) {
            checkDrop(table);
            Securable.schemaOf(parent(table)).require(user, CREATE);
        } else {
            of(table).require(user, CREATE);
        }
        if (change instanceof TableChange.Alter alter) {
            for (TableChange.Action action : alter.actions()) {
                if (action instanceof TableChange.AddColumn add) {
                    checkReferences(add.constraints());
                } else if (action instanceof TableChange.AddConstraint add) {
                    checkReferences(List.of(add.constraint()));
                }
            }
        }
    }

    void check(RangeStatement statement) {
        if (statement instanceof RangeStatement.Split split) {
            of(split.points().relation()).require(user, INSERT);
        } else if (statement instanceof RangeStatement.Unsplit unsplit) {
            of(unsplit.points().relation()).require(user, INSERT);
        } else if (statement instanceof RangeStatement.UnsplitAll all) {
            of(all.relation()).require(user, INSERT);
        } else if (statement instanceof RangeStatement.Scatter scatter) {
            of(scatter.relation()).require(user, INSERT);
        } else if (statement instanceof RangeStatement.Show show) {
            of(show.target()).require(user, ZONECONFIG);
        } else if (statement instanceof FingerprintStatement.FromTable from) {
            of(from.table()).require(user, SELECT);
        } else if (statement instanceof ZoneStatement.Change change) {
            change.target()
                    .ifPresentOrElse(
                            target -> of(target).require(user, ZONECONFIG, CREATE),
                            () -> requireAdmin(statement));
        } else if (statement instanceof ZoneStatement.ShowOne show) {
            show.target()
                    .ifPresentOrElse(
                            target -> of(target).requireAny(user), () -> requireAdmin(statement));
        } else if (statement instanceof RangeStatement.Relocate
                || statement instanceof ZoneStatement.ShowAll) {
            requireAdmin(statement);
        } else if (!(statement instanceof FingerprintStatement.FromVirtualCluster)) {
            // That one needs the system privilege MANAGEVIRTUALCLUSTER.
            throw InvariantViolation.noCase(statement);
        }
    }

    /** The catalog as SHOW TABLES or SHOW DATABASES lists it. */
    CatalogSnapshot listedBy(Statement.Schema statement) {
        if (user.isAdmin()) {
            return catalog;
        }
        return new CatalogSnapshot(
                catalog.databases().stream()
                        .filter(one -> !(statement instanceof Statement.ShowDatabases)
                                || Securable.of(one).isVisibleTo(user))
                        .toList(),
                catalog.tables().stream()
                        .filter(table -> Securable.of(parent(table), table).isVisibleTo(user))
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
                catalog.table(TableNames.qualify(key.table(), database))
                        .ifPresent(parent -> of(parent).require(user, CREATE));
            }
        }
    }

    /** The owner of a schema may drop any table in it. */
    private void checkDrop(TableDescriptor table) {
        if (!parent(table).access().schema().isOwnedBy(user)) {
            of(table).require(user, DROP);
        }
    }

    /** Empty for a system table, which everyone may read and nobody may change. */
    private Optional<Securable> table(Query.TableName name) {
        return Optional.of(TableNames.resolve(catalog, database, name))
                .filter(table -> !table.isSystem())
                .map(this::of);
    }

    private Securable of(RangeStatement.Target target) {
        if (target instanceof RangeStatement.Relation relation) {
            return of(IndexNames.resolve(catalog, database, relation).table());
        }
        Query.Name name =
                ((RangeStatement.OfDatabase) target).name().orElse(new Query.Name(database, 0));
        return Securable.of(current(TableNames.database(catalog, name)));
    }

    /** Every use of a table needs USAGE on its schema. */
    private Securable of(TableDescriptor table) {
        DatabaseDescriptor parent = parent(table);
        Securable.schemaOf(parent).require(user, USAGE);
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
