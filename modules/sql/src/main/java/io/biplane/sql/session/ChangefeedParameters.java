package io.biplane.sql.session;

import io.biplane.sql.ast.ChangefeedStatement;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/** The placeholders of a statement on changefeeds: its sink, its options' values or its job. */
@NullMarked
final class ChangefeedParameters {
    private ChangefeedParameters() {}

    static List<SqlType> types(
            ChangefeedStatement statement, PreparedStatements.Prepared prepared) {
        return SettingStatements.parameterTypes(
                prepared,
                statement instanceof ChangefeedStatement.Show ? SqlType.INT8 : SqlType.STRING);
    }

    /** The statement with the values in place of its placeholders. */
    static ChangefeedStatement bind(
            ChangefeedStatement statement,
            PreparedStatements.Prepared prepared,
            List<?> parameters) {
        List<SqlType> types = types(statement, prepared);
        Object[] values = ParameterValues.convert(parameters, types, SessionInfo.NONE);
        IntFunction<String> text = number -> {
            if (number > values.length || values[number - 1] == Null.NULL) {
                throw new SqlException(
                        SqlState.INVALID_PARAMETER_VALUE,
                        statement.tag() + " needs a value other than NULL for $" + number);
            }
            return types.get(number - 1).kind().toText(values[number - 1]);
        };
        return switch (statement) {
            case ChangefeedStatement.Show show ->
                new ChangefeedStatement.Show(show.id()
                        .map(id -> id instanceof Expr.Placeholder(int number, int position)
                                ? new Expr.StringLiteral(text.apply(number), position)
                                : id));
            case ChangefeedStatement.Create create -> {
                UnaryOperator<String> bound = written -> ChangefeedStatement.isPlaceholder(written)
                        ? text.apply(Integer.parseInt(written.substring(1)))
                        : written;
                TreeMap<String, String> options = new TreeMap<>(create.options());
                options.replaceAll((_, written) -> bound.apply(written));
                yield new ChangefeedStatement.Create(
                        create.tables(), create.sink().map(bound), options, create.query());
            }
        };
    }
}
