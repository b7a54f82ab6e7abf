package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.IndexColumn;
import io.biplane.sql.ast.Statement.IndexDefinition;

import java.util.List;
import java.util.Optional;

/** Indexes from their parse trees. */
final class IndexBuilder {
    private IndexBuilder() {}

    static Statement create(BiplaneSqlParser.CreateIndexContext context, Optional<Expr> where) {
        IndexDefinition index = new IndexDefinition(
                Optional.ofNullable(context.name()).map(Names::name),
                context.UNIQUE() != null,
                columns(context.indexColumns()),
                storing(context.storing()),
                where,
                Names.position(context.indexColumns()));
        return new Statement.CreateIndex(
                context.IF() != null, Names.table(context.tableName()), index);
    }

    static Statement drop(BiplaneSqlParser.DropIndexContext context) {
        return new Statement.DropIndex(
                context.IF() != null,
                Optional.ofNullable(context.tableName()).map(Names::table),
                Names.name(context.name()));
    }

    static IndexDefinition index(
            BiplaneSqlParser.IndexElementContext element, Optional<Expr> where) {
        return new IndexDefinition(
                Optional.ofNullable(element.name()).map(Names::name),
                element.UNIQUE() != null,
                columns(element.indexColumns()),
                storing(element.storing()),
                where,
                Names.position(element));
    }

    static List<IndexColumn> columns(BiplaneSqlParser.IndexColumnsContext context) {
        return context.indexColumn().stream()
                .map(column -> new IndexColumn(Names.name(column.name()), column.DESC() != null))
                .toList();
    }

    private static List<Name> storing(BiplaneSqlParser.StoringContext context) {
        return context == null ? List.of() : Names.names(context.nameList().name());
    }
}
