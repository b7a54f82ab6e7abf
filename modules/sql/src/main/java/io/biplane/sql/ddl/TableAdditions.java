package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.LocalityClause;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.TableChange.Action;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.PendingChange.OtherKey;
import io.biplane.sql.catalog.PendingChange.Phase;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;

/**
 * Collects what a statement adds to a table: columns, indexes and constraints. These can fail on
 * the table's rows, so the statement's other actions are deferred until they are published.
 */
@NullMarked
final class TableAdditions {
    private final TableDescriptor before;
    private final CatalogSnapshot catalog;
    private final SchemaSession session;
    private final ColumnObjects objects;
    private final List<Statement.ColumnDefinition> newColumns = new ArrayList<>();
    private final TreeSet<Integer> notNull = new TreeSet<>();
    private final List<Constraint> added = new ArrayList<>();
    private final List<String> validated = new ArrayList<>();
    private final List<Action> deferred = new ArrayList<>();
    private Optional<KeyChange> primaryKey = Optional.empty();

    /** With all additions so far, as if they were public. */
    private TableDescriptor draft;

    TableAdditions(TableDescriptor table, CatalogEdit edit) {
        this.before = table;
        this.draft = table;
        this.catalog = edit.catalog();
        this.session = edit.session();
        this.objects = ColumnObjects.of(edit);
    }

    /** Continues after the deferred actions of the transaction's earlier statements. */
    void follow(List<Action> earlier) {
        deferred.addAll(earlier);
    }

    /** Columns come first, so that constraints can name them in any order. */
    void addAll(List<Action> actions) {
        List<Action> rest = new ArrayList<>();
        for (Action action : actions) {
            if (!(action instanceof TableChange.AddColumn add)) {
                if (!isSkipped(action)) {
                    rest.add(action);
                }
            } else if (addColumn(add, rest)) {
                add.constraints()
                        .forEach(one -> rest.add(new TableChange.AddConstraint(one, false, false)));
            }
        }
        for (Action action : rest) {
            switch (action) {
                case TableChange.AddConstraint add -> addConstraint(add);
                case TableChange.SetNotNull(Name column) -> {
                    deferred.removeIf(earlier -> earlier instanceof TableChange.DropNotNull drop
                            && drop.column().text().equals(column.text()));
                    setNotNull(TableEditor.column(draft, column));
                }
                case TableChange.ValidateConstraint(Name constraint) -> validate(constraint);
                case TableChange.AlterPrimaryKey(ConstraintDefinition.PrimaryKey key) ->
                    alterPrimaryKey(key);
                case TableChange.SetType set -> setType(set, actions.size() == 1);
                case TableChange.SetParameters set -> setParameters(set);
                case TableChange.SetLocality set -> setLocality(set);
                case TableChange.AddColumn _,
                        TableChange.DropColumn _,
                        TableChange.RenameColumn _,
                        TableChange.SetDefault _,
                        TableChange.SetProperty _,
                        TableChange.DropNotNull _,
                        TableChange.ResetParameters _,
                        TableChange.DropConstraint _,
                        TableChange.RenameConstraint _ -> deferred.add(action);
            }
        }
    }

    /** IF EXISTS refers to the table as it was, not to what the statement adds. */
    private boolean isSkipped(Action action) {
        if (action instanceof TableChange.DropColumn drop) {
            return drop.isIfExists() && before.ordinal(drop.column().text()).isEmpty();
        }
        return action instanceof TableChange.DropConstraint drop
                && drop.isIfExists()
                && !TableEditor.hasConstraint(before, drop.constraint().text());
    }

    /** False if IF NOT EXISTS skips it. */
    private boolean addColumn(TableChange.AddColumn add, List<Action> earlier) {
        Name name = add.column().name();
        if (earlier.stream()
                .anyMatch(action -> action instanceof TableChange.DropColumn drop
                        && drop.column().text().equals(name.text()))) {
            throw SqlError.unsupported(
                            "dropping and adding a column of the same name in one statement",
                            "Use two statements.",
                            name.position())
                    .toException();
        }
        if (add.isIfNotExists() && draft.ordinal(name.text()).isPresent()) {
            return false;
        }
        TableEditor.checkColumnFree(draft, name);
        TableDefinitions.checkColumnCount(draft.columns().size() + 1, name.position());
        ColumnDescriptor column = TableDefinitions.column(
                add.column(), draft.nextColumnId(), List.of(), objects, session.settings());
        newColumns.add(add.column());
        draft = draft.withColumn(ColumnFamilies.added(
                        draft,
                        withDefaultComputed(column, add.column()),
                        add.column().family())
                .withNullable(true));
        draft = ColumnRules.withExpression(
                draft, draft.columns().size() - 1, add.column(), session.settings());
        if (!column.isNullable()) {
            notNull.add(column.id());
        }
        return true;
    }

    /**
     * A job has no session, and so no time zone or user. A default that depends on them is replaced
     * by its present value until the column is published.
     */
    private ColumnDescriptor withDefaultComputed(
            ColumnDescriptor column, Statement.ColumnDefinition definition) {
        Optional<Scalar> computed = Binder.defaultOfSession(column, session.settings());
        if (computed.isEmpty()) {
            return column;
        }
        deferred.add(new TableChange.SetDefault(definition.name(), definition.defaultValue()));
        return column.withDefault(computed.map(session.evaluate())
                .filter(value -> value != Null.NULL)
                .map(value -> Unparser.unparse(
                        new Expr.StringLiteral(column.type().kind().format(value), 0))));
    }

    /** Creates the sequences of the new columns. */
    Promise<?> link() {
        return objects.link(draft, newColumns).then(linked -> draft = linked);
    }

    private void setNotNull(ColumnDescriptor column) {
        if (column.isNullable()) {
            notNull.add(column.id());
        }
    }

    /** CREATE INDEX. */
    void createIndex(Statement.IndexDefinition index) {
        addIndex(index);
        IndexDescriptor added = draft.indexes().getLast();
        if (added.isUnique()) {
            draft = draft.replacing(added.withOptions(added.options().explicit()));
        }
    }

    void addIndex(Statement.IndexDefinition index) {
        adopt(IndexDefinitions.add(draft, index, session.settings()));
    }

    /** Takes a draft with further hidden columns. They are nullable until they are filled. */
    private void adopt(TableDescriptor wider) {
        List<ColumnDescriptor> hidden =
                wider.columns().subList(draft.columns().size(), wider.columns().size());
        draft = wider;
        for (ColumnDescriptor column : hidden) {
            if (!column.isNullable()) {
                notNull.add(column.id());
                draft = draft.withColumn(column.withNullable(true));
            }
        }
    }

    private void addConstraint(TableChange.AddConstraint add) {
        ConstraintDefinition definition = underFreeName(add.constraint());
        if (add.isIfNotExists()
                && TableEditor.hasConstraint(
                        draft, definition.name().orElseThrow().text())) {
            return;
        }
        boolean isIndex = definition instanceof ConstraintDefinition.Unique
                || definition instanceof ConstraintDefinition.PrimaryKey;
        if (isIndex && add.isNotValid()) {
            throw SqlError.unsupported(
                            "NOT VALID on a unique constraint or primary key",
                            "Leave it out.",
                            definition.position())
                    .toException();
        }
        switch (definition) {
            case ConstraintDefinition.Unique unique -> {
                addIndex(unique.index());
                unique.name()
                        .filter(name -> draft.constraints().has(name.text()))
                        .ifPresent(name -> ConstraintDefinitions.checkNameFree(draft, name));
            }
            case ConstraintDefinition.PrimaryKey key -> addPrimaryKey(key);
            case ConstraintDefinition.Check _, ConstraintDefinition.ForeignKey _ -> {
                ConstraintDefinitions.Added result =
                        ConstraintDefinitions.add(draft, definition, false, catalog, session);
                draft = result.table();
                added.add(draft.constraints().named(result.name()).orElseThrow());
                if (!add.isNotValid()) {
                    validated.add(result.name());
                }
            }
        }
    }

    /**
     * A constraint that replaces one of the same name has another name until that one is dropped.
     */
    private ConstraintDefinition underFreeName(ConstraintDefinition definition) {
        Optional<Name> taken = definition
                .name()
                .filter(name -> deferred.stream()
                        .anyMatch(action -> action instanceof TableChange.DropConstraint drop
                                && drop.constraint().text().equals(name.text())));
        if (taken.isEmpty() || definition instanceof ConstraintDefinition.PrimaryKey) {
            return definition;
        }
        Optional<Name> name =
                Optional.of(new Name(taken.get().text() + " (new)", taken.get().position()));
        deferred.add(new TableChange.RenameConstraint(name.get(), taken.get()));
        return switch (definition) {
            case ConstraintDefinition.Check check ->
                new ConstraintDefinition.Check(name, check.condition(), check.position());
            case ConstraintDefinition.ForeignKey key ->
                new ConstraintDefinition.ForeignKey(
                        name,
                        key.columns(),
                        key.table(),
                        key.referenced(),
                        key.isMatchFull(),
                        key.onDelete(),
                        key.onUpdate(),
                        key.position());
            case ConstraintDefinition.Unique(Statement.IndexDefinition index) ->
                new ConstraintDefinition.Unique(index.named(name));
            case ConstraintDefinition.PrimaryKey _ -> definition;
        };
    }

    private void addPrimaryKey(ConstraintDefinition.PrimaryKey key) {
        if ((before.hasPrimaryKey() && !dropsPrimaryKey()) || primaryKey.isPresent()) {
            throw multipleKeys(key);
        }
        key.columns().forEach(name -> setNotNull(TableEditor.column(draft, name)));
        replaceKey(key, false);
    }

    private void replaceKey(ConstraintDefinition.PrimaryKey key, boolean keepsOldUnique) {
        IndexDefinitions.KeyColumns resolved =
                IndexDefinitions.key(draft, key.index(), session.settings());
        if (!keepsOldUnique || !resolved.columns().equals(KeyChange.unpartitioned(draft))) {
            adopt(resolved.table());
            primaryKey = Optional.of(new KeyChange(
                    key.name(),
                    resolved.columns(),
                    key.index().options().bucketCount(),
                    draft.regionOrdinal(),
                    keepsOldUnique,
                    key.position()));
        }
    }

    private boolean dropsPrimaryKey() {
        return deferred.stream()
                .anyMatch(action -> action instanceof TableChange.DropConstraint drop
                        && drop.constraint().text().equals(before.primaryKeyName()));
    }

    private SqlException multipleKeys(ConstraintDefinition.PrimaryKey key) {
        return SqlError.of(
                        SqlState.INVALID_TABLE_DEFINITION,
                        "multiple primary keys for table \"" + before.name() + "\" are not allowed")
                .at(key.position())
                .toException();
    }

    private void alterPrimaryKey(ConstraintDefinition.PrimaryKey key) {
        if (primaryKey.isPresent()) {
            throw multipleKeys(key);
        }
        for (Name name : key.columns()) {
            ColumnDescriptor column = TableEditor.column(draft, name);
            if (column.isNullable() && !notNull.contains(column.id())) {
                throw SqlError.of(
                                SqlState.INVALID_TABLE_DEFINITION,
                                "cannot use nullable column \"" + name.text() + "\" in primary key")
                        .at(name.position())
                        .hint("Use ALTER COLUMN " + Unparser.name(name.text())
                                + " SET NOT NULL first.")
                        .toException();
            }
        }
        replaceKey(key, true);
    }

    /**
     * The column may have its name from a deferred action; then its values must fit as they are.
     */
    private void setType(TableChange.SetType set, boolean isAlone) {
        deferred.add(set);
        if (draft.ordinal(set.column().text()).isEmpty()) {
            return;
        }
        TypeChange change = new TypeChange(draft, set, objects.type(set.type()));
        switch (change.method()) {
            case NOTHING -> {}
            case CHECK -> addConstraint(change.check());
            case REWRITE -> {
                if (!isAlone) {
                    throw change.notAlone();
                }
                if (!change.column().isNullable()) {
                    notNull.add(draft.nextColumnId());
                }
                draft = change.withConversion(catalog, session.settings());
            }
        }
    }

    private void setParameters(TableChange.SetParameters set) {
        TableParameters.newColumn(draft, set.parameters(), session.settings())
                .ifPresent(column -> adopt(
                        draft.withColumn(ColumnFamilies.added(draft, column, Optional.empty()))));
        deferred.add(set);
    }

    /** Every index is built again if the column that partitions them changes. */
    private void setLocality(TableChange.SetLocality set) {
        RegionConfig regions = Localities.regions(catalog, draft, set.locality());
        OptionalInt region = set.locality() instanceof LocalityClause.ByRow clause
                ? OptionalInt.of(regionColumn(clause, regions))
                : OptionalInt.empty();
        if (!region.equals(draft.regionOrdinal())) {
            primaryKey = Optional.of(
                    KeyChange.repartitioning(draft, region, set.locality().position()));
        }
        deferred.add(set);
    }

    /** A new column puts the rows in the primary region until it is published. */
    private int regionColumn(LocalityClause.ByRow clause, RegionConfig regions) {
        Optional<ColumnDescriptor> column = RowRegions.newColumn(catalog, draft, clause);
        if (column.isEmpty()) {
            return RowRegions.ordinal(catalog, draft, clause);
        }
        adopt(draft.withColumn(column.get()
                .withDefault(Unparser.unparse(new Expr.StringLiteral(regions.primary(), 0)))));
        deferred.add(new TableChange.SetDefault(
                RowRegions.name(clause), Optional.of(RowRegions.defaultValue())));
        return draft.columns().size() - 1;
    }

    private void validate(Name name) {
        TableEditor.checkConstraint(draft, name);
        if (!draft.constraints().has(name.text())) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    "constraint \"" + name.text() + "\" of relation \"" + draft.name()
                            + "\" is not a foreign key or check constraint",
                    name.position());
        }
        if (!draft.constraints().isValidated(name.text())) {
            validated.add(name.text());
        }
    }

    boolean isEmpty() {
        return draft.equals(before)
                && notNull.isEmpty()
                && validated.isEmpty()
                && primaryKey.isEmpty();
    }

    List<Action> deferred() {
        return deferred;
    }

    /** Ids of the tables that new foreign keys reference. */
    List<Long> referenced() {
        return added.stream()
                .filter(Constraint.ForeignKey.class::isInstance)
                .map(key -> ((Constraint.ForeignKey) key).tableId())
                .toList();
    }

    /**
     * The table in the first phase of the change, which has no job yet.
     *
     * @param deferredSql the text of {@link #deferred}
     */
    TableDescriptor started(List<String> deferredSql) {
        if (dropsPrimaryKey() && primaryKey.filter(KeyChange::keepsOldUnique).isPresent()) {
            throw TableEditor.keyIsFixed("dropping a primary key", new Name("", 0));
        }
        TableDescriptor table =
                primaryKey.map(key -> key.addTo(draft, before.indexes())).orElse(draft);
        List<Long> ids = table.indexes().stream()
                .map(IndexDescriptor::id)
                .filter(id -> id >= before.nextIndexId())
                .toList();
        Optional<OtherKey> otherKey = primaryKey.map(key -> new OtherKey(
                draft.nextIndexId(),
                ids.stream().filter(id -> id != draft.nextIndexId()).toList()));
        boolean hasElements = !ids.isEmpty() || table.nextColumnId() > before.nextColumnId();
        return table.toBuilder()
                .columns(table.columns().stream()
                        .map(column -> column.id() < before.nextColumnId()
                                ? column
                                : column.withState(ElementState.DELETE_ONLY))
                        .toList())
                .indexes(table.indexes().stream()
                        .map(index -> ids.contains(index.id())
                                ? index.withState(ElementState.DELETE_ONLY)
                                : index)
                        .toList())
                .constraints(before.constraints())
                .change(Optional.of(new PendingChange(
                        0,
                        hasElements ? Phase.STARTING : Phase.BACKFILLING,
                        List.copyOf(notNull),
                        List.copyOf(added),
                        List.copyOf(validated),
                        otherKey,
                        deferredSql,
                        PendingChange.Dropped.NONE)))
                .build();
    }
}
