package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.pgcatalog.ListedConstraint;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** What CREATE TABLE does about foreign keys, which involve other tables; and SHOW CONSTRAINTS. */
@NullMarked
final class ConstraintStatements {
    private final CatalogStore store;
    private final KvTransaction transaction;
    private final SchemaSession session;

    ConstraintStatements(CatalogStore store, KvTransaction transaction, SchemaSession session) {
        this.store = store;
        this.transaction = transaction;
        this.session = session;
    }

    static List<ConstraintDefinition> foreignKeys(Statement.CreateTable create) {
        return create.constraints().stream()
                .filter(ConstraintDefinition.ForeignKey.class::isInstance)
                .toList();
    }

    /**
     * Adds its foreign keys to a table that the transaction has just created.
     *
     * <p>The table takes rows as soon as it is committed. A server with a lease on a referenced
     * table would still delete rows of it without a check, so those leases end first.
     *
     * @param made ids of the transaction's own tables
     */
    Promise<?> addForeignKeys(Statement.CreateTable create, long id, Set<Long> made) {
        List<ConstraintDefinition> keys = foreignKeys(create);
        if (keys.isEmpty()) {
            return Promise.done();
        }
        return store.load(transaction).flatMap(catalog -> {
            TableDescriptor table = catalog.table(id).orElseThrow();
            TreeMap<Long, TableDescriptor> parents = new TreeMap<>();
            for (ConstraintDefinition key : keys) {
                ConstraintDefinitions.Added added =
                        ConstraintDefinitions.add(table, key, true, catalog, session);
                table = added.table();
                added.referenced().ifPresent(parent -> parents.put(parent.id(), parent));
            }
            store.change(transaction, table);
            parents.values()
                    .forEach(parent -> store.change(transaction, parent.next().build()));
            parents.keySet().removeAll(made);
            parents.keySet().forEach(parent -> store.unmark(transaction, parent));
            return parents.isEmpty()
                    ? Promise.done()
                    : session.endLeases()
                            .apply(parents.values().stream()
                                    .map(catalog::qualifiedName)
                                    .toList());
        });
    }

    /** Source: CockroachDB "SHOW CONSTRAINTS". */
    static SchemaStatements.Table show(CatalogSnapshot catalog, TableDescriptor table) {
        return new SchemaStatements.Table(
                List.of(
                        new Output("table_name", SqlType.STRING),
                        new Output("constraint_name", SqlType.STRING),
                        new Output("constraint_type", SqlType.STRING),
                        new Output("details", SqlType.STRING),
                        new Output("validated", SqlType.BOOL)),
                ListedConstraint.of(catalog, table).stream()
                        .sorted(Comparator.comparing(ListedConstraint::name))
                        .map(one -> new Object[] {
                            table.name(),
                            one.name(),
                            one.type().text(),
                            one.definition(),
                            one.isValidated()
                        })
                        .toList());
    }
}
