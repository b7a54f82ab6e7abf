package io.biplane.sql.parse;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.IndexColumn;
import io.biplane.sql.ast.Statement.IndexDefinition;
import io.biplane.sql.error.SqlError;

import java.util.List;
import java.util.Optional;

/** Indexes from their parse trees. */
final class IndexBuilder {
    private final ExprBuilder exprs;

    IndexBuilder(ExprBuilder exprs) {
        this.exprs = exprs;
    }

    Statement create(BiplaneSqlParser.CreateIndexContext context) {
        if (context.method != null && !Names.text(context.method).equals("btree")) {
            throw SqlError.unsupported(
                            "an index USING " + Names.text(context.method),
                            "Create an ordinary index.",
                            Names.position(context.method))
                    .toException();
        }
        IndexDefinition index = definition(
                Optional.ofNullable(context.index).map(Names::name),
                context.UNIQUE() != null,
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
                element.indexColumns(),
                element.indexOptions(),
                Names.position(element));
    }

    IndexDefinition definition(
            Optional<Name> name,
            boolean isUnique,
            BiplaneSqlParser.IndexColumnsContext columns,
            BiplaneSqlParser.IndexOptionsContext options,
            int position) {
        return new IndexDefinition(
                name,
                isUnique,
                columns(columns),
                storing(options.storing()),
                exprs.queries().where(options.where()),
                position);
    }

    private static List<IndexColumn> columns(BiplaneSqlParser.IndexColumnsContext context) {
        return context.indexColumn().stream()
                .map(column -> new IndexColumn(Names.name(column.name()), column.DESC() != null))
                .toList();
    }

    private static List<Name> storing(BiplaneSqlParser.StoringContext context) {
        return context == null ? List.of() : Names.names(context.nameList().name());
    }
}
