package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.ViewDefinition;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.scalar.SessionNeed;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.enums.EnumValue;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.typing.Parameters;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adapts the SQL that descriptors hold as text to a changed type: a renamed enum or label, or a
 * column's new type.
 */
@NullMarked
public final class StoredSql {
    private static final String QUOTED_NAME = "(?:\"[^\"]*+\")++";

    /** In canonical text: a type as group 2, a string literal as group 3, or something quoted. */
    private static final Pattern TOKEN = Pattern.compile("(\\bAS |::)(" + QUOTED_NAME
            + "|[a-z_][a-z_0-9$]*+)|" + QUOTED_NAME + "|x'[^']*+'|((?:'[^']*+')++)");

    /** Binds the text of one expression where it belongs. */
    interface Site {
        Scalar bind(String sql, Parameters parameters);
    }

    private StoredSql() {}

    /** {@code table} with the casts to {@code old} written as casts to {@code next}. */
    public static TableDescriptor withTypeRenamed(
            TableDescriptor table, EnumType old, EnumType next) {
        return map(
                table,
                (sql, _) -> TOKEN.matcher(sql).replaceAll(found -> {
                    boolean isNamed = Unparser.name(old.name()).equals(found.group(2));
                    boolean isQualified = found.group(2) != null
                            && UserTypes.isQualified(
                                    SearchPath.identifiers(found.group(2)).getFirst(), old);
                    return Matcher.quoteReplacement(
                            isNamed
                                    ? found.group(1) + Unparser.name(next.name())
                                    : isQualified
                                            ? found.group(1) + qualified(next)
                                            : found.group());
                }));
    }

    private static String qualified(EnumType type) {
        return Unparser.name(type.schema() + "." + type.name());
    }

    /**
     * {@code object} with its literals of an enum in the labels of {@code next}. Fails with 2BP01
     * if an expression over its rows converts between that enum and text, because stored rows and
     * index entries depend on the result.
     *
     * @param catalog has {@code object} and the previous version of the enum
     */
    public static TableDescriptor withLabels(
            CatalogSnapshot catalog, TableDescriptor object, EnumType next) {
        Optional<ViewDefinition> view = object.info().view();
        if (view.isEmpty()) {
            return map(object, (sql, site) -> {
                if (Scalars.any(
                        site.bind(sql, new Parameters(0, List.of())), node -> isText(node, next))) {
                    throw SqlError.of(
                                    SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                                    "cannot rename a value of type " + next.name()
                                            + " because table " + object.name()
                                            + " uses its labels as text")
                            .detail("The expression is " + sql + ".")
                            .hint("Compare the column with a label, without a cast to text.")
                            .toException();
                }
                return relabeled(sql, next, site::bind);
            });
        }
        SearchPath path = SearchPath.of(catalog.qualifiedName(object).database());
        return withQuery(
                object,
                relabeled(
                        view.get().sql(),
                        next,
                        (sql, parameters) -> Views.bind(
                                withQuery(object, sql),
                                BindingContext.of(catalog, path, parameters),
                                0)));
    }

    static TableDescriptor withQuery(TableDescriptor view, String sql) {
        return view.toBuilder()
                .info(view.info().with(view.info().view().orElseThrow().withSql(sql)))
                .build();
    }

    private static boolean isText(Scalar node, EnumType type) {
        return node instanceof Scalar.Cast cast
                && isOf(cast.type().kind(), type) != isOf(cast.operand().type().kind(), type);
    }

    private static boolean isOf(Kind kind, EnumType type) {
        return EnumType.within(kind).filter(found -> found.id() == type.id()).isPresent();
    }

    /** A placeholder gets its type from its surroundings exactly as a string literal does. */
    private static String relabeled(
            String sql, EnumType next, BiConsumer<String, Parameters> binder) {
        return TOKEN.matcher(sql).replaceAll(found -> {
            if (found.group(3) == null) {
                return Matcher.quoteReplacement(found.group());
            }
            Parameters probe = new Parameters(1, List.of());
            try {
                binder.accept(
                        sql.substring(0, found.start()) + "$1" + sql.substring(found.end()), probe);
            } catch (SqlException needsLiteral) {
                return Matcher.quoteReplacement(found.group());
            }
            Kind kind = probe.reference(1).type().kind();
            return Matcher.quoteReplacement(
                    isOf(kind, next) ? relabeled(found.group(), kind, next) : found.group());
        });
    }

    private static String relabeled(String literal, Kind kind, EnumType next) {
        Object value = kind.parse(((Expr.StringLiteral) ChangeBinder.parse(literal)).value());
        UnaryOperator<Object> current =
                one -> one instanceof EnumValue old ? next.at(old.order()).orElseThrow() : one;
        Object renamed = value instanceof SqlArray array
                ? new SqlArray(array.elements().stream().map(current).toList())
                : current.apply(value);
        return Unparser.unparse(new Expr.StringLiteral(kind.format(renamed), 0));
    }

    /**
     * The text by which a column's values get their new type. Fails with 42804 if they, or the
     * column's DEFAULT or ON UPDATE, need an explicit cast.
     *
     * @param target the column with that type
     */
    public static String conversion(
            TableDescriptor table,
            ColumnDescriptor target,
            Optional<Expr> using,
            TextSettings settings,
            int position) {
        String name = Unparser.name(target.name());
        String what = "column \"" + target.name() + "\" cannot be cast automatically to type "
                + target.type();
        for (String sql : Stream.concat(target.defaultSql().stream(), target.onUpdateSql().stream())
                .toList()) {
            checkFits(
                    table,
                    target,
                    sql,
                    SqlError.of(SqlState.DATATYPE_MISMATCH, "the DEFAULT or ON UPDATE of " + what)
                            .at(position)
                            .hint("Drop it before the change, and set it again afterwards."));
        }
        if (using.isEmpty()) {
            checkFits(
                    table,
                    target,
                    name,
                    SqlError.of(SqlState.DATATYPE_MISMATCH, what)
                            .at(position)
                            .hint("Add USING " + name + "::" + target.type() + "."));
            return name;
        }
        String sql = StoredExpressions.text(
                using.get(),
                settings,
                (expr, parameters) -> bind(table, Optional.of(target), expr, parameters));
        Parameters parameters = new Parameters(0, List.of());
        Scalar value = bind(table, Optional.of(target), ChangeBinder.parse(sql), parameters);
        if (parameters.need() != SessionNeed.NONE
                || Scalars.any(
                        value, node -> Scalars.isVolatile(node) || node instanceof Scalar.Now)) {
            throw SqlError.unsupported(
                            "a USING expression that depends on more than its row",
                            "Use a constant, and change the values with UPDATE afterwards.",
                            using.get().position())
                    .toException();
        }
        return CheckExpressions.unqualified(sql);
    }

    private static void checkFits(
            TableDescriptor table, ColumnDescriptor target, String sql, SqlError otherwise) {
        try {
            Parameters none = new Parameters(0, List.of());
            Expr expr = ChangeBinder.parse(sql);
            if (sql.equals(Unparser.name(target.name()))) {
                bind(table, Optional.of(target), expr, none);
            } else {
                ChangeBinder.bindDefault(expr, target, none);
            }
        } catch (SqlException mismatch) {
            throw otherwise.toException();
        }
    }

    /** Changes the text of each expression of a table. */
    static TableDescriptor map(TableDescriptor table, BiFunction<String, Site, String> change) {
        Function<Optional<ColumnDescriptor>, UnaryOperator<String>> into =
                column -> sql -> change.apply(
                        sql,
                        (text, parameters) ->
                                bind(table, column, ChangeBinder.parse(text), parameters));
        UnaryOperator<String> condition = into.apply(Optional.empty());
        return RowTtl.withExpression(table, condition).toBuilder()
                .columns(table.columns().stream()
                        .map(column -> map(column, into.apply(Optional.of(column))))
                        .toList())
                .indexes(table.indexes().stream()
                        .map(index -> index.withPredicate(index.predicateSql().map(condition)))
                        .toList())
                .constraints(table.constraints()
                        .map(one -> one instanceof Constraint.Check check
                                ? new Constraint.Check(
                                        check.name(),
                                        check.isValidated(),
                                        check.columnIds(),
                                        condition.apply(check.sql()))
                                : one))
                .build();
    }

    private static ColumnDescriptor map(ColumnDescriptor column, UnaryOperator<String> change) {
        return column.withDefault(column.defaultSql().map(change))
                .withOnUpdate(column.onUpdateSql().map(change))
                .withComputed(column.computed()
                        .map(how -> new Computed(how.form(), change.apply(how.sql()))));
    }

    /**
     * An expression over a row of {@code table}.
     *
     * @param column takes the value, if one does
     */
    static Scalar bind(
            TableDescriptor table,
            Optional<ColumnDescriptor> column,
            Expr expr,
            Parameters parameters) {
        parameters.useTypes(UserTypes.among(
                table.columns().stream().map(ColumnDescriptor::type).toList()));
        ExprBinder exprs = new ExprBinder(
                Scope.ofStored(table), parameters, AggregateCollector.none("table definitions"));
        return column.map(target -> exprs.assigned(expr, target)).orElseGet(() -> exprs.bind(expr));
    }
}
