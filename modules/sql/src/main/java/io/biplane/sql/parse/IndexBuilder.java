package io.biplane.sql.parse;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.IndexColumn;
import io.biplane.sql.ast.Statement.IndexDefinition;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Indexes from their parse trees. */
final class IndexBuilder {
    /** Source of the three: CockroachDB "Hash-sharded Indexes". */
    private static final int BUCKETS = 16;

    private static final int BUCKETS_MIN = 2;
    private static final int BUCKETS_MAX = 2_048;

    private final ExprBuilder exprs;

    IndexBuilder(ExprBuilder exprs) {
        this.exprs = exprs;
    }

    Statement create(BiplaneSqlParser.CreateIndexContext context) {
        String method = context.method == null ? "btree" : Names.text(context.method);
        boolean isInverted =
                context.inverted() != null || method.equals("gin") || method.equals("gist");
        if (!isInverted && !method.equals("btree")) {
            throw SqlError.unsupported(
                            "an index USING " + method,
                            "Create an ordinary index.",
                            Names.position(context.method))
                    .toException();
        }
        IndexDefinition index = definition(
                Optional.ofNullable(context.index).map(Names::name),
                context.UNIQUE() != null,
                isInverted,
                context.indexColumns(),
                context.indexOptions(),
                Names.position(context.indexColumns()));
        return new Statement.CreateIndex(
                context.IF() != null, Names.table(context.tableName()), index);
    }

    static Statement drop(BiplaneSqlParser.DropIndexContext context) {
        if (context.indexName().size() > 1) {
            throw SqlError.unsupported(
                            "DROP INDEX of several indexes",
                            "Use one statement for each.",
                            Names.position(context.indexName(1)))
                    .toException();
        }
        return new Statement.DropIndex(
                context.IF() != null,
                AlterSyntax.index(context.indexName(0)),
                context.CASCADE() != null);
    }

    IndexDefinition index(BiplaneSqlParser.IndexElementContext element) {
        return definition(
                Optional.ofNullable(element.name()).map(Names::name),
                element.UNIQUE() != null,
                element.inverted() != null,
                element.indexColumns(),
                element.indexOptions(),
                Names.position(element));
    }

    IndexDefinition definition(
            Optional<Name> name,
            boolean isUnique,
            boolean isInverted,
            BiplaneSqlParser.IndexColumnsContext columns,
            BiplaneSqlParser.IndexOptionsContext options,
            int position) {
        return new IndexDefinition(
                name,
                isUnique,
                columns.indexColumn().stream().map(this::column).toList(),
                storing(options.storing()),
                exprs.queries().where(options.where()),
                new IndexOptions(
                        bucketCount(options.hashSharding(), options.indexParameters()),
                        method(columns.indexColumn(), isInverted),
                        options.indexVisibility() != null && isHidden(options.indexVisibility())),
                position);
    }

    static ConstraintDefinition.PrimaryKey primaryKey(
            Optional<Name> name,
            List<IndexColumn> columns,
            BiplaneSqlParser.@Nullable HashShardingContext sharding,
            BiplaneSqlParser.@Nullable IndexParametersContext parameters,
            int position) {
        return new ConstraintDefinition.PrimaryKey(new IndexDefinition(
                name,
                true,
                columns,
                List.of(),
                Optional.empty(),
                IndexOptions.sharded(bucketCount(sharding, parameters)),
                position));
    }

    static List<IndexColumn> keyColumns(BiplaneSqlParser.NameListContext list) {
        return list.name().stream()
                .map(name -> new IndexColumn(
                        Names.name(name),
                        Optional.empty(),
                        list.DESC().contains(list.getChild(list.children.indexOf(name) + 1))))
                .toList();
    }

    /** NULL sorts first in a key, so only the NULLS clause that says so is accepted. */
    private IndexColumn column(BiplaneSqlParser.IndexColumnContext context) {
        boolean isDescending = context.DESC() != null;
        if (context.indexNulls() != null && (context.indexNulls().LAST() != null) != isDescending) {
            throw unsupported(
                    "this order of NULLs in an index",
                    "Use ASC NULLS FIRST or DESC NULLS LAST.",
                    context.indexNulls());
        }
        BiplaneSqlParser.IndexExpressionContext written = context.indexExpression();
        if (written == null) {
            return new IndexColumn(Names.name(context.name()), Optional.empty(), isDescending);
        }
        Expr expr = written.expr() == null
                ? exprs.plainCall(written.functionCall())
                : exprs.expr(written.expr());
        return expr instanceof Expr.ColumnName column
                ? new IndexColumn(
                        new Name(column.column(), column.position()),
                        Optional.empty(),
                        isDescending)
                : new IndexColumn(
                        new Name("expr", Names.position(written)), Optional.of(expr), isDescending);
    }

    private static IndexOptions.Method method(
            List<BiplaneSqlParser.IndexColumnContext> columns, boolean isInverted) {
        IndexOptions.Method method =
                isInverted ? IndexOptions.Method.INVERTED : IndexOptions.Method.FORWARD;
        for (BiplaneSqlParser.IndexColumnContext column : columns) {
            if (column.operatorClass() == null) {
                continue;
            }
            if (!isInverted || !column.equals(columns.getLast())) {
                throw new SqlException(
                        SqlState.DATATYPE_MISMATCH,
                        "operator classes are only allowed for the last column of an inverted index",
                        Names.position(column.operatorClass()));
            }
            String name = column.operatorClass().getText().toLowerCase(Locale.ROOT);
            method = switch (name) {
                case "gin_trgm_ops", "gist_trgm_ops" -> IndexOptions.Method.TRIGRAM;
                case "jsonb_ops", "array_ops" -> IndexOptions.Method.INVERTED;
                default ->
                    throw unsupported(
                            "operator class " + name, "Leave it out.", column.operatorClass());
            };
        }
        return method;
    }

    /** 0 without USING HASH. */
    private static int bucketCount(
            BiplaneSqlParser.@Nullable HashShardingContext sharding,
            BiplaneSqlParser.@Nullable IndexParametersContext parameters) {
        int count = sharding == null ? 0 : BUCKETS;
        if (sharding != null && sharding.bucketCount != null) {
            RangeBuilder.expect("bucket_count", sharding.bucketCount);
            count = bucketCount(sharding.INTEGER().getText(), sharding);
        }
        if (parameters != null) {
            for (BiplaneSqlParser.StorageParameterContext one :
                    parameters.storageParameters().storageParameter()) {
                if (!Names.text(one.name()).equals("bucket_count")) {
                    throw unsupported(
                            "index parameter " + Names.text(one.name()), "Leave it out.", one);
                }
                if (sharding == null) {
                    throw new SqlException(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "\"bucket_count\" storage param should only be set with \"USING HASH\"",
                            Names.position(one));
                }
                count = bucketCount(one.expr() == null ? "" : one.expr().getText(), one);
            }
        }
        return count;
    }

    private static int bucketCount(String text, ParserRuleContext at) {
        int count = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        if (count < BUCKETS_MIN || count > BUCKETS_MAX) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "hash sharded index bucket count must be in range [" + BUCKETS_MIN + ", "
                            + BUCKETS_MAX + "], got " + text,
                    Names.position(at));
        }
        return count;
    }

    static boolean isHidden(BiplaneSqlParser.IndexVisibilityContext context) {
        if (context.number() == null) {
            return context.NOT() != null || context.INVISIBLE() != null;
        }
        double share = Double.parseDouble(context.number().getText());
        if (share != 0 && share != 1) {
            throw unsupported("a partially visible index", "Use VISIBLE or NOT VISIBLE.", context);
        }
        return share == 0;
    }

    static ShowDefinitions show(BiplaneSqlParser.ShowIndexesContext context) {
        return context.database == null
                ? new ShowDefinitions.TableIndexes(
                        Names.table(context.tableName()), context.COMMENT() != null)
                : new ShowDefinitions.DatabaseIndexes(
                        Names.name(context.database), context.COMMENT() != null);
    }

    private static SqlException unsupported(String what, String remedy, ParserRuleContext at) {
        return SqlError.unsupported(what, remedy, Names.position(at)).toException();
    }

    private static List<Name> storing(BiplaneSqlParser.StoringContext context) {
        return context == null ? List.of() : Names.names(context.nameList().name());
    }
}
