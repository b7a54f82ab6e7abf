package io.biplane.sql.ddl;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.bind.CheckExpressions;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextSettings;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds CHECK and foreign key constraints to descriptors, and keeps their versions. Pure. Source of
 * names and errors: PostgreSQL 15, {@code tablecmds.c}.
 */
@NullMarked
public final class ConstraintDefinitions {
    /**
     * @param table with the constraint
     * @param referenced another table that the constraint references. It has to be stored as its
     *     next version, so that no server deletes its rows by an older plan
     */
    public record Added(TableDescriptor table, String name, Optional<TableDescriptor> referenced) {}

    private ConstraintDefinitions() {}

    /** @param definition a CHECK or a foreign key */
    public static Added add(
            TableDescriptor table,
            ConstraintDefinition definition,
            boolean isValidated,
            CatalogSnapshot catalog,
            SchemaSession session) {
        return switch (definition) {
            case ConstraintDefinition.Check check ->
                check(table, check, isValidated, session.settings());
            case ConstraintDefinition.ForeignKey key -> {
                TableDescriptor parent = TableNames.resolve(catalog, session.path(), key.table());
                yield foreignKey(
                        table, key, isValidated, parent.id() == table.id() ? table : parent);
            }
            case ConstraintDefinition.Unique _, ConstraintDefinition.PrimaryKey _ ->
                throw new InvariantViolation("an index enforces " + definition);
        };
    }

    static Added check(
            TableDescriptor table,
            ConstraintDefinition.Check check,
            boolean isValidated,
            TextSettings settings) {
        String sql = CheckExpressions.text(check.condition(), table, settings);
        List<Integer> ordinals = CheckExpressions.ordinals(table, sql);
        String name = name(table, check, ordinals.size() == 1 ? ordinals : List.of(), "check");
        return new Added(
                with(table, new Constraint.Check(name, isValidated, ids(table, ordinals), sql)),
                name,
                Optional.empty());
    }

    private static Added foreignKey(
            TableDescriptor table,
            ConstraintDefinition.ForeignKey definition,
            boolean isValidated,
            TableDescriptor parent) {
        int position = definition.table().position();
        checkReferable(parent, table, position);
        List<Integer> columns = ordinals(table, definition.columns());
        List<Integer> referenced = referenced(parent, definition);
        Constraint.ForeignKey key = new Constraint.ForeignKey(
                name(table, definition, columns, "fkey"),
                isValidated,
                ids(table, columns),
                parent.id(),
                ids(parent, referenced),
                definition.isMatchFull(),
                definition.onDelete(),
                definition.onUpdate());
        Reference reference = new Reference(table, key, parent);
        if (!reference.isToPrimaryKey() && reference.uniqueIndex().isEmpty()) {
            throw new SqlException(
                    SqlState.INVALID_FOREIGN_KEY,
                    "there is no unique constraint matching given keys for referenced table \""
                            + parent.name() + "\"",
                    position);
        }
        if (columns.size() != referenced.size()) {
            throw new SqlException(
                    SqlState.INVALID_FOREIGN_KEY,
                    "number of referencing and referenced columns for foreign key disagree",
                    position);
        }
        checkTypes(reference, definition.position());
        ColumnRules.checkReferencing(table, key, definition.position());
        referenced.forEach(ordinal ->
                ColumnRules.checkNotVirtual(parent.column(ordinal), "a foreign key", position));
        return parent.id() == table.id()
                ? new Added(referenced(with(table, key)), key.name(), Optional.empty())
                : new Added(with(table, key), key.name(), Optional.of(referenced(parent)));
    }

    private static void checkReferable(
            TableDescriptor parent, TableDescriptor child, int position) {
        if (parent.isSystem() || parent.info().type() != ObjectType.TABLE) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    "referenced relation \"" + parent.name() + "\" is not a table",
                    position);
        }
        if (parent.databaseId() != child.databaseId()) {
            throw SqlError.unsupported(
                            "a foreign key to another database",
                            "Create both tables in one database.",
                            position)
                    .toException();
        }
    }

    private static List<Integer> referenced(
            TableDescriptor parent, ConstraintDefinition.ForeignKey definition) {
        if (!definition.referenced().isEmpty()) {
            return ordinals(parent, definition.referenced());
        }
        if (!parent.hasPrimaryKey()) {
            throw new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "there is no primary key for referenced table \"" + parent.name() + "\"",
                    definition.table().position());
        }
        return parent.declaredKey();
    }

    /** A value of one side has to be usable as a key of the other as it is. */
    private static void checkTypes(Reference reference, int position) {
        for (int i = 0; i < reference.childOrdinals().size(); i++) {
            ColumnDescriptor from =
                    reference.child().column(reference.childOrdinals().get(i));
            ColumnDescriptor to =
                    reference.parent().column(reference.parentOrdinals().get(i));
            Kind a = from.type().kind();
            Kind b = to.type().kind();
            if (!a.equals(b) && !isSame(a, b) && !isSame(b, a)) {
                throw SqlError.of(
                                SqlState.DATATYPE_MISMATCH,
                                "foreign key constraint \"" + reference.key().name()
                                        + "\" cannot be implemented")
                        .detail("Key columns \"" + from.name() + "\" and \"" + to.name()
                                + "\" are of incompatible types: " + a.standardName() + " and "
                                + b.standardName() + ".")
                        .hint("Give both columns the same type.")
                        .at(position)
                        .toException();
            }
        }
    }

    private static boolean isSame(Kind from, Kind to) {
        return from.category() == to.category()
                && Types.conversion(from, to).filter(Conversion::isSame).isPresent();
    }

    private static List<Integer> ordinals(TableDescriptor table, List<Name> columns) {
        List<Integer> ordinals = new ArrayList<>();
        for (Name column : columns) {
            int ordinal = table.ordinal(column.text())
                    .orElseThrow(() -> new SqlException(
                            SqlState.UNDEFINED_COLUMN,
                            "column \"" + column.text()
                                    + "\" referenced in foreign key constraint does not exist",
                            column.position()));
            if (ordinals.contains(ordinal)) {
                throw new SqlException(
                        SqlState.INVALID_FOREIGN_KEY,
                        "foreign key column lists must not contain duplicates",
                        column.position());
            }
            ordinals.add(ordinal);
        }
        return ordinals;
    }

    private static List<Integer> ids(TableDescriptor table, List<Integer> ordinals) {
        return ordinals.stream().map(ordinal -> table.column(ordinal).id()).toList();
    }

    private static TableDescriptor with(TableDescriptor table, Constraint constraint) {
        return table.toBuilder()
                .constraints(table.constraints().with(constraint))
                .build();
    }

    private static TableDescriptor referenced(TableDescriptor table) {
        return table.toBuilder().constraints(table.constraints().referenced()).build();
    }

    /** The given name, or one like {@code t_a_b_fkey} with a number if that is taken. */
    private static String name(
            TableDescriptor table,
            ConstraintDefinition definition,
            List<Integer> ordinals,
            String suffix) {
        if (definition.name().isPresent()) {
            checkNameFree(table, definition.name().get());
            return definition.name().get().text();
        }
        StringBuilder stem = new StringBuilder(table.name());
        ordinals.forEach(
                ordinal -> stem.append('_').append(table.column(ordinal).name()));
        stem.append('_').append(suffix);
        String name = stem.toString();
        for (int number = 1; isTaken(table, name); number++) {
            name = stem.toString() + number;
        }
        return name;
    }

    /** Fails with 42710 if a constraint of {@code table} has that name. */
    public static void checkNameFree(TableDescriptor table, Name name) {
        if (isTaken(table, name.text())) {
            throw new SqlException(
                    SqlState.DUPLICATE_OBJECT,
                    "constraint \"" + name.text() + "\" for relation \"" + table.name()
                            + "\" already exists",
                    name.position());
        }
    }

    private static boolean isTaken(TableDescriptor table, String name) {
        return table.constraints().has(name)
                || (table.hasPrimaryKey() && table.primaryKeyName().equals(name))
                || table.index(name).filter(IndexDescriptor::isUnique).isPresent();
    }
}
