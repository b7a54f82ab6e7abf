package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

/**
 * Which values a statement may write into identity columns. Source: PostgreSQL 15 manual, INSERT.
 */
@NullMarked
final class IdentityColumns {
    private IdentityColumns() {}

    /** Whether INSERT uses a value that it was given for a column; 428C9 if none may be given. */
    static boolean takesValue(
            TableDescriptor table,
            ColumnDescriptor column,
            Statement.Overriding overriding,
            int position) {
        if (overriding == Statement.Overriding.NOTHING
                && table.info().isAlwaysIdentity(column.id())) {
            throw refusal(
                            "cannot insert a non-DEFAULT value into column \"" + column.name()
                                    + "\"",
                            column,
                            position)
                    .hint("Use OVERRIDING SYSTEM VALUE to override.")
                    .toException();
        }
        return overriding != Statement.Overriding.USER || !table.info().isIdentity(column.id());
    }

    static void checkUpdate(TableDescriptor table, ColumnDescriptor column, Expr value) {
        if (table.info().isAlwaysIdentity(column.id()) && !(value instanceof Expr.Default)) {
            throw refusal(
                            "column \"" + column.name() + "\" can only be updated to DEFAULT",
                            column,
                            value.position())
                    .toException();
        }
    }

    private static SqlError refusal(String message, ColumnDescriptor column, int position) {
        return SqlError.of(SqlState.GENERATED_ALWAYS, message)
                .at(position)
                .detail("Column \"" + column.name()
                        + "\" is an identity column defined as GENERATED ALWAYS.");
    }
}
