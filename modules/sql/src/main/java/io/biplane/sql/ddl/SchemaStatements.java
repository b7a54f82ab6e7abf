package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.ast.ShowRegions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.ObjectInfo;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.Notice;
import io.biplane.sql.exec.KvTransaction;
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
        return switch (statement) {
            case Statement.DatabaseChange _,
                    PrivilegeStatement.Change _,
                    ObjectStatement.Change _,
                    Statement.CreateTable _,
                    Statement.DropTable _,
                    TableChange _ -> true;
            case Statement.ShowTables _,
                    Statement.ShowDatabases _,
                    Statement.ShowCreateTable _,
                    Statement.ShowColumns _,
                    ShowDefinitions _,
                    Statement.ShowConstraints _,
                    ObjectStatement.Show _,
                    PrivilegeStatement.ShowGrants _,
                    PrivilegeStatement.ShowDefaults _ -> false;
        };
    }

    /** Whether a change replaces or drops a descriptor that servers may have leased. */
    public static boolean isReplacing(Statement.Schema change) {
        return switch (change) {
            case Statement.CreateTable create ->
                !ConstraintStatements.foreignKeys(create).isEmpty();
            case ObjectStatement.CreateView view -> view.isOrReplace();
            case ObjectStatement.Create _, Statement.CreateDatabase _ -> false;
            case TableChange _,
                    ObjectStatement _,
                    PrivilegeStatement _,
                    Statement.DropTable _,
                    Statement.DropDatabase _,
                    Statement.ShowTables _,
                    Statement.ShowDatabases _,
                    Statement.ShowCreateTable _,
                    Statement.ShowColumns _,
                    ShowDefinitions _,
                    Statement.ShowConstraints _ -> isChange(change);
        };
    }

    /** Notices for the clauses of a statement that are accepted but ignored. */
    public static List<Notice> notices(Statement.Schema statement) {
        List<Notice> notices = new ArrayList<>();
        List<Statement.IndexDefinition> indexes = statement instanceof Statement.CreateIndex create
                ? List.of(create.index())
                : List.of();
        if (statement instanceof Statement.CreateTable create) {
            create.ignored().forEach(name -> notices.add(Notice.ignored(name.text())));
            indexes = create.indexes();
        }
        if (indexes.stream().anyMatch(index -> index.options().isInverted())) {
            notices.add(Notice.INVERTED_INDEX);
        }
        return notices;
    }

    /** Buffers a change within {@code transaction}; the command tag. */
    public Promise<String> change(
            Statement.Schema statement, KvTransaction transaction, SchemaSession session) {
        return switch (statement) {
            case Statement.CreateTable create -> create(create, transaction, session);
            case Statement.DropTable drop ->
                change(
                        new ObjectStatement.Drop(
                                ObjectType.TABLE,
                                drop.isIfExists(),
                                drop.names(),
                                drop.isCascade()),
                        transaction,
                        session);
            case ObjectStatement.Change change ->
                CatalogEdit.begin(store, transaction, session, made)
                        .flatMap(edit ->
                                new ObjectStatements(edit).run(change).map(done -> change.tag()));
            case Statement.CreateDatabase create ->
                new DatabaseStatements(store).create(create, transaction, session, made);
            case Statement.DropDatabase drop ->
                new DatabaseStatements(store).drop(drop, transaction, session);
            case TableChange _,
                    Statement.ShowTables _,
                    Statement.ShowDatabases _,
                    Statement.ShowCreateTable _,
                    Statement.ShowColumns _,
                    ShowDefinitions _,
                    ObjectStatement.Show _,
                    Statement.ShowConstraints _,
                    PrivilegeStatement _ -> throw new InvariantViolation("no change: " + statement);
        };
    }

    /** The catalog as {@code transaction} sees it, its own changes included. */
    public Promise<CatalogSnapshot> catalog(KvTransaction transaction) {
        return store.load(transaction);
    }

    private Promise<String> create(
            Statement.CreateTable create, KvTransaction transaction, SchemaSession session) {
        Promise<ColumnObjects> needed = create.locality().isPresent()
                        || ColumnObjects.areNeeded(create.columns())
                ? CatalogEdit.begin(store, transaction, session, made).map(ColumnObjects::of)
                : Promise.ready(ColumnObjects.none(session));
        return needed.flatMap(objects -> create(create, objects, transaction, session))
                .map(_ -> "CREATE TABLE");
    }

    private Promise<Unit> create(
            Statement.CreateTable create,
            ColumnObjects objects,
            KvTransaction transaction,
            SchemaSession session) {
        TableDescriptor model = session.locks()
                .created(
                        TableDefinitions.describe(create, objects, session.settings()),
                        create.parameters());
        return NewObject.place(
                        store,
                        transaction,
                        session,
                        ObjectType.TABLE,
                        create.name(),
                        create.isIfNotExists())
                .flatMap(place -> {
                    if (place.isEmpty()) {
                        return Promise.done();
                    }
                    return objects.link(place.get().holding(model), create.columns())
                            .map(table -> create.locality()
                                    .map(clause ->
                                            Localities.created(objects.catalog(), table, clause))
                                    .orElse(table))
                            .flatMap(table -> {
                                store.create(transaction, place.get().name(), table);
                                made.add(table.id());
                                return new ConstraintStatements(store, transaction, session)
                                        .addForeignKeys(create, table.id(), made)
                                        .unit();
                            });
                });
    }

    /**
     * Answers a SHOW.
     *
     * @param catalog the objects that the user may see
     * @param all also those that their definitions refer to
     */
    public static Table show(
            Statement.Schema statement,
            CatalogSnapshot catalog,
            CatalogSnapshot all,
            SearchPath path,
            RegionPort cluster) {
        return switch (statement) {
            case ObjectStatement.Show show -> ObjectListing.show(show, catalog, path.database());
            case Statement.ShowDatabases _ -> RegionListing.databases(catalog);
            case ShowRegions show ->
                RegionListing.show(show, catalog, path.database(), cluster.clusterRegions());
            case Statement.ShowTables show ->
                tables(
                        TableNames.schema(catalog, path.database(), show.from()),
                        show.from()
                                .map(from -> TableNames.isDatabaseAlone(
                                        catalog, path.database(), from.parts()))
                                .orElse(true),
                        catalog);
            case Statement.ShowCreateTable show -> {
                TableDescriptor table = TableNames.resolve(catalog, path, show.name());
                String text = ObjectListing.createStatement(
                        table, all, () -> TableText.create(all, table, _ -> true));
                yield new Table(
                        strings("table_name", "create_statement"),
                        List.<Object[]>of(new Object[] {table.name(), text}));
            }
            case ShowDefinitions.TableIndexes show ->
                IndexListing.of(
                        List.of(TableNames.resolve(catalog, path, show.table())),
                        show.hasComments());
            case ShowDefinitions.DatabaseIndexes show ->
                IndexListing.of(
                        catalog.objects(
                                TableNames.database(catalog, show.database()).id(),
                                ObjectType.TABLE),
                        show.hasComments());
            case ShowDefinitions.CreateAll show ->
                new Table(
                        strings("create_statement"),
                        CreateScript.of(
                                        show,
                                        catalog,
                                        all,
                                        TableNames.database(catalog, new Name(path.database(), 0))
                                                .id())
                                .stream()
                                .map(text -> new Object[] {text})
                                .toList());
            case Statement.ShowConstraints show ->
                ConstraintStatements.show(all, TableNames.resolve(catalog, path, show.name()));
            case Statement.ShowColumns show ->
                columns(TableNames.resolve(catalog, path, show.name()));
            case Statement.CreateTable _,
                    TableChange _,
                    Statement.DropTable _,
                    Statement.DatabaseChange _,
                    ObjectStatement.Change _,
                    PrivilegeStatement _ ->
                throw new InvariantViolation("nothing to show: " + statement);
        };
    }

    /** @param isWhole whether all schemas of the database are meant */
    private static Table tables(
            TableNames.Schema schema, boolean isWhole, CatalogSnapshot catalog) {
        List<Object[]> rows = new ArrayList<>();
        if (schema.isSystem()) {
            CatalogTables.namesIn(schema.name())
                    .forEach(name ->
                            rows.add(new Object[] {schema.name(), name, "table", Null.NULL}));
        }
        for (TableDescriptor table :
                catalog.tables(catalog.database(schema.database()).orElseThrow().id())) {
            ObjectInfo info = table.info();
            if (info.type().isRelation() && (isWhole || info.schema().equals(schema.name()))) {
                rows.add(new Object[] {
                    info.schema(),
                    table.name(),
                    info.type().word(),
                    RegionListing.orNull(Localities.text(catalog, table))
                });
            }
        }
        return new Table(strings("schema_name", "table_name", "type", "locality"), rows);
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
            if (!column.isNamed() || column.isHidden() && table.info().type() != ObjectType.TABLE) {
                continue;
            }
            Optional<String> sql = column.defaultSql().map(SequenceNames::shown);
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
