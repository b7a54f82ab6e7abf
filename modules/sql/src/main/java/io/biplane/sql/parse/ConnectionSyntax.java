package io.biplane.sql.parse;

import io.biplane.sql.ast.ConnectionStatement;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** Statements on external connections, from parse trees and to canonical text. */
@NullMarked
final class ConnectionSyntax {
    private ConnectionSyntax() {}

    static ConnectionStatement build(BiplaneSqlParser.ExternalConnectionContext context) {
        Optional<String> name = Optional.ofNullable(context.clusterName())
                .map(written -> ControlBuilder.name(written).text());
        RangeBuilder.expect(name.isPresent() ? "connection" : "connections", context.word);
        if (context.SHOW() != null) {
            return new ConnectionStatement.Show(name);
        }
        return context.DROP() != null
                ? new ConnectionStatement.Drop(name.orElseThrow())
                : new ConnectionStatement.Create(
                        context.IF() != null, name.orElseThrow(), Names.string(context.string()));
    }

    static String unparse(ConnectionStatement statement) {
        return switch (statement) {
            case ConnectionStatement.Create create ->
                create.tag() + (create.isIfNotExists() ? " IF NOT EXISTS " : " ")
                        + ExprUnparser.quoted(create.name()) + " AS "
                        + ExprUnparser.quoted(create.uri());
            case ConnectionStatement.Drop drop ->
                drop.tag() + " " + ExprUnparser.quoted(drop.name());
            case ConnectionStatement.Show show ->
                show.name()
                        .map(name -> "SHOW EXTERNAL CONNECTION " + ExprUnparser.quoted(name))
                        .orElse(show.tag());
        };
    }
}
