package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.typing.Parameters;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The conditions of CHECK constraints, which descriptors store as canonical text. */
@NullMarked
public final class CheckExpressions {
    private static final String NAME = "(?:(?:\"[^\"]*+\")++|\\b[a-z_][a-z_0-9$]*+)";

    /**
     * In canonical text: a literal, a type or collation, a function's name, or a column as group 1
     * after its qualifiers.
     */
    private static final Pattern TOKEN =
            Pattern.compile("x?'[^']*+'|(?:\\bAS |::|COLLATE )(?:" + NAME + "\\.)*+" + NAME + "|(?:"
                    + NAME + "\\.)*+" + NAME + "\\(|(?:" + NAME + "\\.)*+(" + NAME + ")");

    private CheckExpressions() {}

    /** The text to store; 42703, 42804 and the like if the condition does not fit the table. */
    public static String text(Expr condition, TableDescriptor table, TextSettings settings) {
        return unqualified(StoredExpressions.text(
                condition, settings, (expr, parameters) -> bind(table, expr, parameters)));
    }

    static String unqualified(String sql) {
        return mapColumns(sql, UnaryOperator.identity());
    }

    /** A stored condition over the rows of {@code table}. */
    public static Scalar bind(TableDescriptor table, String sql) {
        return bind(table, ChangeBinder.parse(sql), new Parameters(0, List.of()));
    }

    static Scalar bind(TableDescriptor table, Expr condition, Parameters parameters) {
        Scope scope = Scope.ofStored(table);
        // Its types are those of the columns, whatever the statement's database and search path.
        UserTypes ofStatement = parameters.userTypes();
        parameters.useTypes(UserTypes.NONE);
        Scalar bound = new ExprBinder(
                        scope, parameters, AggregateCollector.none("check constraints"))
                .condition(condition, "CHECK");
        parameters.useTypes(ofStatement);
        return bound;
    }

    /** Positions of the columns that a stored condition reads, ascending. */
    public static List<Integer> ordinals(TableDescriptor table, String sql) {
        return ComputedColumns.inputs(table, bind(table, sql));
    }

    /** A stored condition or index predicate after a column has got another name. */
    public static String renameColumn(String sql, String old, String name) {
        return mapColumns(
                sql,
                written -> written.equals(old)
                                || written.equals("\"" + old.replace("\"", "\"\"") + "\"")
                        ? Unparser.name(name)
                        : written);
    }

    /** Also drops the qualifiers, so that the table can be renamed. */
    private static String mapColumns(String sql, UnaryOperator<String> change) {
        return TOKEN.matcher(sql)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? found.group() : change.apply(found.group(1))));
    }
}
