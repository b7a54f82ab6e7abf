package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** A statement that changes the definition of an existing table. */
@NullMarked
public sealed interface TableChange extends Statement.Schema
        permits Statement.CreateIndex,
                Statement.DropIndex,
                TableChange.Alter,
                TableChange.RenameTable,
                TableChange.RenameIndex,
                TableChange.SetIndexHidden,
                TableChange.Truncate {
    /** The command tag. */
    String tag();

    record Alter(boolean isIfExists, TableName table, List<Action> actions) implements TableChange {
        @Override
        public String tag() {
            return actions.getFirst() instanceof SetLocality
                    ? "ALTER TABLE SET LOCALITY"
                    : "ALTER TABLE";
        }
    }

    record RenameTable(boolean isIfExists, TableName table, Name name) implements TableChange {
        @Override
        public String tag() {
            return "ALTER TABLE";
        }
    }

    record RenameIndex(boolean isIfExists, IndexName index, Name name) implements TableChange {
        @Override
        public String tag() {
            return "ALTER INDEX";
        }
    }

    record SetIndexHidden(boolean isIfExists, IndexName index, boolean isHidden)
            implements TableChange {
        @Override
        public String tag() {
            return "ALTER INDEX";
        }
    }

    record Truncate(List<TableName> tables, boolean isCascade) implements TableChange {
        @Override
        public String tag() {
            return "TRUNCATE TABLE";
        }
    }

    /**
     * An index as {@code table@index} or {@code schema.index}.
     *
     * @param path ends with the name of the index
     */
    record IndexName(Optional<TableName> table, TableName path) {
        public Name name() {
            return new Name(path.table(), path.position());
        }
    }

    /** One part of ALTER TABLE. */
    sealed interface Action {}

    /** @param constraints those written on the column */
    record AddColumn(
            boolean isIfNotExists,
            Statement.ColumnDefinition column,
            List<ConstraintDefinition> constraints)
            implements Action {}

    record DropColumn(boolean isIfExists, Name column, boolean isCascade) implements Action {}

    record RenameColumn(Name column, Name name) implements Action {}

    /** @param value absent for DROP DEFAULT */
    record SetDefault(Name column, Optional<Expr> value) implements Action {}

    record SetNotNull(Name column) implements Action {}

    record DropNotNull(Name column) implements Action {}

    record SetType(Name column, Expr.TypeName type, Optional<Expr> using) implements Action {}

    /** ALTER COLUMN of a property that no stored value depends on. */
    sealed interface SetProperty extends Action {
        Name column();
    }

    /** @param value absent for DROP ON UPDATE */
    record SetOnUpdate(Name column, Optional<Expr> value) implements SetProperty {}

    record SetHidden(Name column, boolean isHidden) implements SetProperty {}

    record DropStored(Name column) implements SetProperty {}

    record AddConstraint(ConstraintDefinition constraint, boolean isNotValid, boolean isIfNotExists)
            implements Action {}

    record DropConstraint(boolean isIfExists, Name constraint, boolean isCascade)
            implements Action {}

    record RenameConstraint(Name constraint, Name name) implements Action {}

    record ValidateConstraint(Name constraint) implements Action {}

    record AlterPrimaryKey(ConstraintDefinition.PrimaryKey key) implements Action {}

    record SetParameters(List<StorageParameter> parameters) implements Action {}

    record ResetParameters(List<Name> names) implements Action {}

    /** Always the only action of its statement. */
    record SetLocality(LocalityClause locality) implements Action {}
}
