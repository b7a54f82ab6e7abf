package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.typing.Parameters;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** The expressions that give the time at which a row expires. */
@NullMarked
public final class TtlExpressions {
    private TtlExpressions() {}

    /** The text to store for {@code ttl_expiration_expression}; fails with 22023. */
    public static String text(
            String written, TableDescriptor table, TextSettings settings, int position) {
        try {
            Expr expr = Optional.of(SqlParser.parse("SELECT " + written).statement())
                    .filter(statement -> statement instanceof Statement.Select select
                            && select.body() instanceof Query.Block block
                            && block.projection().items().getFirst() instanceof Query.Value value
                            && Unparser.unparse(select)
                                    .equals("SELECT " + Unparser.unparse(value.expr())))
                    .map(_ -> ChangeBinder.parse(written))
                    .orElseThrow(() -> new SqlException(
                            SqlState.SYNTAX_ERROR, "it is not a single expression"));
            String sql = StoredExpressions.text(
                    expr, settings, (value, parameters) -> bind(table, value, parameters));
            Scalar stored = bind(table, ChangeBinder.parse(sql), new Parameters(0, List.of()));
            if (!stored.type().kind().equals(SqlType.TIMESTAMPTZ.kind())) {
                throw new SqlException(SqlState.DATATYPE_MISMATCH, "its type is " + stored.type());
            }
            if (Scalars.any(stored, Scalars::isVolatile)) {
                throw new SqlException(
                        SqlState.FEATURE_NOT_SUPPORTED, "it calls a volatile function");
            }
            return CheckExpressions.unqualified(sql);
        } catch (SqlException invalid) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "ttl_expiration_expression \"" + written
                                    + "\" must be a valid expression resulting in a TIMESTAMPTZ: "
                                    + invalid.error().message())
                    .at(position)
                    .hint(
                            "For example: ttl_expiration_expression = 'created_at + INTERVAL ''30 days'''.")
                    .toException();
        }
    }

    public static Scalar bind(RowTtl ttl) {
        return bind(
                ttl.table(), ChangeBinder.parse(ttl.expression()), new Parameters(0, List.of()));
    }

    private static Scalar bind(TableDescriptor table, Expr expr, Parameters parameters) {
        return StoredSql.bind(table, Optional.empty(), expr, parameters);
    }

    /** Whether the table's TTL needs the column at that position. */
    public static boolean uses(TableDescriptor table, int ordinal) {
        return RowTtl.of(table)
                .filter(ttl -> isExpiration(table, ordinal)
                        || Scalars.any(
                                bind(ttl),
                                node -> node instanceof Scalar.Column column
                                        && column.index() == ordinal))
                .isPresent();
    }

    /** Whether the column at that position belongs to {@code ttl_expire_after}. */
    public static boolean isExpiration(TableDescriptor table, int ordinal) {
        return table.parameters().containsKey(RowTtl.EXPIRE_AFTER)
                && table.column(ordinal).name().equals(RowTtl.COLUMN);
    }
}
