package io.biplane.sql.ddl;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates, drops and shows tables and databases. {@link TableChanges} changes existing tables. */
public final class SchemaStatements {
    /** A result as a table. */
    public record Table(List<Output> outputs, List<Object[]> rows) {}

    private final CatalogStore store;
    private final Set<Long> made;

    /**
     * @param made ids of the tables that the transaction has made, which nobody else knows; this
     *     adds to them
     */
    public SchemaStatements(CatalogStore store, Set<Long> made) {
        this.store = store;
        this.made = made;
    }

    /** Whether {@code statement} changes the catalog. */
    public static boolean isChange(Statement.Schema statement) {
        return statement instanceof Statement.DatabaseChange
                || statement instanceof PrivilegeStatement.Change
                || statement instanceof Statement.CreateTable
                || statement instanceof Statement.DropTable
                || statement instanceof TableChange;
    }

    /** Whether a change replaces or drops a descriptor that servers may have leased. */
    public static boolean isReplacing(Statement.Schema change) {
        return change instanceof Statement.CreateTable create
                ? !ConstraintStatements.foreignKeys(create).isEmpty()
                : !(change instanceof Statement.CreateDatabase);
    }

    /** Buffers a change within {@code transaction}; the command tag. */
    public Promise<String> change(
            Statement.Schema statement, KvTransaction transaction, SchemaSession session) {
        if (statement instanceof Statement.CreateTable create) {
            return create(create, transaction, session);
        }
        if (statement instanceof Statement.DropTable drop) {
            return new ConstraintStatements(store, transaction, session)
                    .dropForeignKeys(drop)
                    .flatMap(done -> drop(drop, 0, transaction, session));
        }
        if (statement instanceof Statement.CreateDatabase create) {
            return new DatabaseStatements(store).create(create, transaction, session.user());
        }
        if (statement instanceof Statement.DropDatabase drop) {
            return new DatabaseStatements(store).drop(drop, transaction, session);
        }
        throw new InvariantViolation("no change: " + statement);
    }

    /** The catalog as {@code transaction} sees it, its own changes included. */
    public Promise<CatalogSnapshot> catalog(KvTransaction transaction) {
        return store.load(transaction);
    }

    private Promise<String> create(
            Statement.CreateTable create, KvTransaction transaction, SchemaSession session) {
        TableName name = create.name();
        QualifiedName qualified =
                TableNames.ofNewTable(name, session.database(), session.searchPath());
        TableDefinitions.describe(create, 0, session.settings());
        return store.name(transaction, qualified).flatMap(entry -> {
            long databaseId =
                    entry.databaseId().orElseThrow(() -> TableNames.noTarget(name, qualified));
            if (entry.tableId().isPresent() && create.isIfNotExists()) {
                return Promise.ready("CREATE TABLE");
            }
            if (entry.tableId().isPresent()) {
                throw new SqlException(
                        SqlState.DUPLICATE_TABLE,
                        "relation \"" + name.table() + "\" already exists",
                        name.position());
            }
            // A server that has not seen the drop would resolve the name to the old table, and
            // acknowledge writes that nobody can read.
            Promise<?> free = entry.mayBeLeased() ? session.leaseWait().get() : Promise.ready(true);
            return free.flatMap(released -> store.aclOfNew(transaction, entry, session.user()))
                    .flatMap(acl -> store.allocateId(transaction).flatMap(id -> {
                        store.create(
                                transaction,
                                qualified,
                                TableDefinitions.describe(create, id, session.settings())
                                        .in(databaseId)
                                        .with(acl, 1));
                        made.add(id);
                        return new ConstraintStatements(store, transaction, session)
                                .addForeignKeys(create, id, made)
                                .map(done -> "CREATE TABLE");
                    }));
        });
    }

    private Promise<String> drop(
            Statement.DropTable drop, int index, KvTransaction transaction, SchemaSession session) {
        if (index == drop.names().size()) {
            return Promise.ready("DROP TABLE");
        }
        TableName name = drop.names().get(index);
        QualifiedName qualified = TableNames.qualify(name, session.database());
        return store.name(transaction, qualified).flatMap(entry -> {
            Optional<Long> id = entry.tableId();
            if (id.isEmpty() && !drop.isIfExists()) {
                throw entry.databaseId().isPresent()
                        ? TableNames.undefined(name)
                        : TableNames.inUnknownDatabase(name, qualified.database());
            }
            Promise<?> dropped = id.isEmpty()
                    ? Promise.ready(true)
                    : session.dropped()
                            .table(transaction, qualified, id.get())
                            .then(done -> store.drop(transaction, id.get(), qualified));
            return dropped.flatMap(done -> drop(drop, index + 1, transaction, session));
        });
    }

    /** Answers a SHOW from {@code catalog}, for a session whose database is {@code database}. */
    public static Table show(Statement.Schema statement, CatalogSnapshot catalog, String database) {
        if (statement instanceof Statement.ShowDatabases) {
            return DatabaseStatements.show(catalog);
        }
        if (statement instanceof Statement.ShowTables show) {
            return tables(TableNames.schema(catalog, database, show.from()), catalog);
        }
        if (statement instanceof Statement.ShowCreateTable show) {
            TableDescriptor table = TableNames.resolve(catalog, database, show.name());
            String text = TableDefinitions.createStatement(catalog, table);
            return new Table(
                    strings("table_name", "create_statement"),
                    List.<Object[]>of(new Object[] {table.name(), text}));
        }
        if (statement instanceof Statement.ShowConstraints show) {
            return ConstraintStatements.show(
                    catalog, TableNames.resolve(catalog, database, show.name()));
        }
        if (statement instanceof Statement.ShowColumns show) {
            return columns(TableNames.resolve(catalog, database, show.name()));
        }
        throw new InvariantViolation("nothing to show: " + statement);
    }

    private static Table tables(TableNames.Schema schema, CatalogSnapshot catalog) {
        List<String> names = schema.isSystem()
                ? CatalogTables.namesIn(schema.name())
                : catalog
                        .tables(catalog.database(schema.database())
                                .orElseThrow()
                                .id())
                        .stream()
                        .map(TableDescriptor::name)
                        .toList();
        List<Object[]> rows = new ArrayList<>();
        names.forEach(name -> rows.add(new Object[] {schema.name(), name, "table"}));
        return new Table(strings("schema_name", "table_name", "type"), rows);
    }

    private static Table columns(TableDescriptor table) {
        List<Output> outputs = List.of(
                new Output("column_name", SqlType.STRING),
                new Output("data_type", SqlType.STRING),
                new Output("is_nullable", SqlType.BOOL),
                new Output("column_default", SqlType.STRING),
                new Output("is_hidden", SqlType.BOOL));
        List<Object[]> rows = new ArrayList<>();
        for (ColumnDescriptor column : table.columns()) {
            Optional<String> sql = column.defaultSql();
            rows.add(new Object[] {
                column.name(),
                column.type().toString(),
                column.isNullable(),
                sql.isPresent() ? sql.get() : Null.NULL,
                column.isHidden()
            });
        }
        return new Table(outputs, rows);
    }

    private static List<Output> strings(String... names) {
        List<Output> outputs = new ArrayList<>(names.length);
        for (String name : names) {
            outputs.add(new Output(name, SqlType.STRING));
        }
        return outputs;
    }
}
