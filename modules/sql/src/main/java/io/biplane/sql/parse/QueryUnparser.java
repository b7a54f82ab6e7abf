package io.biplane.sql.parse;

import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Item;
import io.biplane.sql.ast.Query.Source;
import io.biplane.sql.ast.Statement;

import java.util.List;
import java.util.Optional;

/** Queries to canonical text. */
final class QueryUnparser {
    private QueryUnparser() {}

    static String unparse(Statement.Select select) {
        StringBuilder text = new StringBuilder();
        if (!select.with().isEmpty()) {
            text.append(
                            select.with().stream().anyMatch(Query.CommonTable::isRecursive)
                                    ? "WITH RECURSIVE "
                                    : "WITH ")
                    .append(Unparser.list(select.with(), QueryUnparser::commonTable))
                    .append(" ");
        }
        text.append(body(select.body()));
        if (!select.ordering().keys().isEmpty()) {
            text.append(" ORDER BY ")
                    .append(Unparser.list(select.ordering().keys(), QueryUnparser::sort));
        }
        text.append(Unparser.clause(" LIMIT ", select.ordering().limit()));
        text.append(Unparser.clause(" OFFSET ", select.ordering().offset()));
        select.ordering()
                .locking()
                .forEach(clause -> text.append(' ').append(TransactionSyntax.unparse(clause)));
        return text.toString();
    }

    private static String commonTable(Query.CommonTable table) {
        return Unparser.name(table.name().text()) + columns(table.columns()) + " AS ("
                + unparse(table.query()) + ")";
    }

    private static String columns(List<Query.Name> columns) {
        return columns.isEmpty() ? "" : " " + Unparser.names(columns);
    }

    private static String body(Query.Body body) {
        return switch (body) {
            case Query.Block block -> block(block);
            case Query.Values values ->
                "VALUES "
                        + Unparser.list(
                                values.rows(),
                                row -> "(" + Unparser.list(row, ExprUnparser::unparse) + ")");
            case Query.SetOperation operation ->
                "(" + unparse(operation.left().query()) + ") "
                        + operation.kind().operator() + (operation.kind().isAll() ? " ALL (" : " (")
                        + unparse(operation.right().query()) + ")";
        };
    }

    private static String block(Query.Block block) {
        StringBuilder text = new StringBuilder("SELECT ");
        text.append(block.projection().isDistinct() ? "DISTINCT " : "");
        if (!block.projection().distinctOn().isEmpty()) {
            text.append("DISTINCT ON (")
                    .append(Unparser.list(block.projection().distinctOn(), ExprUnparser::unparse))
                    .append(") ");
        }
        text.append(Unparser.list(block.projection().items(), QueryUnparser::item));
        block.from().ifPresent(from -> text.append(" FROM ").append(source(from)));
        text.append(Unparser.clause(" AS OF SYSTEM TIME ", block.asOf()));
        text.append(Unparser.clause(" WHERE ", block.where()));
        if (!block.grouping().keys().isEmpty()) {
            text.append(" GROUP BY ")
                    .append(Unparser.list(block.grouping().keys(), ExprUnparser::unparse));
        }
        return text.append(Unparser.clause(" HAVING ", block.grouping().having()))
                .toString();
    }

    static String item(Item item) {
        return switch (item) {
            case Query.Star star ->
                star.table().map(table -> Unparser.name(table) + ".*").orElse("*");
            case Query.Value value ->
                ExprUnparser.unparse(value.expr())
                        + value.alias()
                                .map(alias -> " AS " + Unparser.name(alias))
                                .orElse("");
        };
    }

    static String source(Source source) {
        return switch (source) {
            case Query.Table table ->
                Unparser.table(table.name())
                        + IndexHints.unparse(table.index())
                        + alias(table.alias());
            case Query.Derived derived ->
                (derived.isLateral() ? "LATERAL (" : "(") + unparse(derived.query()) + ")"
                        + alias(derived.alias());
            case Query.Shown shown -> shown.text() + alias(shown.alias());
            case Query.Function function ->
                ExprUnparser.unparse(function.call())
                        + (function.hasOrdinality() ? " WITH ORDINALITY" : "")
                        + alias(function.alias());
            case Query.Join join -> join(join);
        };
    }

    private static String join(Query.Join join) {
        String right = source(join.right());
        if (join.right() instanceof Query.Join) {
            right = "(" + right + ")";
        }
        String kind = (join.isNatural() ? " NATURAL" : "")
                + (join.kind() == Query.JoinKind.INNER ? "" : " " + join.kind()) + " JOIN ";
        String condition = Unparser.clause(" ON ", join.on());
        if (!join.using().isEmpty()) {
            condition = " USING " + Unparser.names(join.using());
        }
        return source(join.left()) + kind + right + condition;
    }

    private static String alias(Optional<Query.Alias> alias) {
        return alias.map(a -> " AS " + Unparser.name(a.name()) + columns(a.columns()))
                .orElse("");
    }

    static String sort(Query.Sort sort) {
        String nulls = sort.isNullsFirst()
                .map(isFirst -> isFirst ? " NULLS FIRST" : " NULLS LAST")
                .orElse("");
        return ExprUnparser.unparse(sort.expr()) + (sort.isDescending() ? " DESC" : "") + nulls;
    }
}
