package io.biplane.sql.ddl;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.CheckExpressions;
import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.style.TextSettings;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** Sets the expressions and the visibility of columns, and refuses what CockroachDB does. Pure. */
@NullMarked
final class ColumnRules {
    private ColumnRules() {}

    /** {@code table} with the checked expression of a new column, if that is computed. */
    static TableDescriptor withExpression(
            TableDescriptor table,
            int ordinal,
            Statement.ColumnDefinition definition,
            TextSettings settings) {
        ColumnDescriptor column = table.column(ordinal);
        return column.computed()
                .map(how -> table.withColumn(column.withComputed(Optional.of(new Computed(
                        how.form(),
                        ComputedColumns.text(
                                definition.generation().orElseThrow().expr(),
                                table,
                                column,
                                settings))))))
                .orElse(table);
    }

    static ColumnDescriptor withOnUpdate(
            ColumnDescriptor column, Optional<Expr> value, TextSettings settings) {
        return column.withOnUpdate(value.map(expr -> {
            checkNotComputed(column, "an ON UPDATE expression", expr.position());
            String sql = Binder.defaultSql(expr, column, settings);
            if (!SequenceNames.written(sql).isEmpty()) {
                throw SqlError.unsupported(
                                "a sequence in ON UPDATE",
                                "Assign the column in UPDATE.",
                                expr.position())
                        .toException();
            }
            return sql;
        }));
    }

    static void checkNotComputed(ColumnDescriptor column, String what, int position) {
        if (column.isComputed()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "computed column \"" + column.name() + "\" cannot also have " + what,
                    position);
        }
    }

    static TableDescriptor changed(
            TableDescriptor table, TableChange.SetProperty change, TextSettings settings) {
        ColumnDescriptor column = TableEditor.column(table, change.column());
        TableDescriptor changed = table.withColumn(
                switch (change) {
                    case TableChange.SetHidden set -> column.withHidden(set.isHidden());
                    case TableChange.SetOnUpdate set -> withOnUpdate(column, set.value(), settings);
                    case TableChange.DropStored(Name name) -> {
                        if (!column.isComputed() || column.isVirtual()) {
                            throw new SqlException(
                                    SqlState.INVALID_COLUMN_DEFINITION,
                                    "column \"" + name.text()
                                            + "\" is not a stored computed column",
                                    name.position());
                        }
                        yield column.withComputed(Optional.empty());
                    }
                });
        changed.constraints()
                .foreignKeys()
                .forEach(key -> checkReferencing(changed, key, change.column().position()));
        return changed;
    }

    /** A referential action and an expression cannot both set a column. */
    static void checkReferencing(TableDescriptor table, Constraint.ForeignKey key, int position) {
        for (int id : key.columnIds()) {
            ColumnDescriptor column = table.column(table.ordinalOfId(id).orElseThrow());
            checkNotVirtual(column, "a foreign key", position);
            boolean isSetOnDelete = key.onDelete().isWriting()
                    && key.onDelete() != ConstraintDefinition.Action.CASCADE;
            if (column.isComputed() && (key.onUpdate().isWriting() || isSetOnDelete)) {
                throw new SqlException(
                        SqlState.INVALID_FOREIGN_KEY,
                        "a referential action cannot set the computed column \"" + column.name()
                                + "\"",
                        position);
            }
            if (column.onUpdateSql().isPresent() && key.onUpdate().isWriting()) {
                throw new SqlException(
                        SqlState.INVALID_TABLE_DEFINITION,
                        "cannot specify both an ON UPDATE expression and a foreign key ON UPDATE action for column \""
                                + column.name() + "\"",
                        position);
            }
        }
    }

    static void checkNotVirtual(ColumnDescriptor column, String place, int position) {
        if (column.isVirtual()) {
            throw SqlError.unsupported(
                            "virtual column \"" + column.name() + "\" in " + place,
                            "Make the column STORED.",
                            position)
                    .toException();
        }
    }

    /** The expressions of computed columns after a column has got another name. */
    static TableDescriptor renamed(TableDescriptor table, String old, String name) {
        return table.toBuilder()
                .columns(table.columns().stream()
                        .map(column -> column.withComputed(column.computed()
                                .map(how -> new Computed(
                                        how.form(),
                                        CheckExpressions.renameColumn(how.sql(), old, name)))))
                        .toList())
                .build();
    }
}
