package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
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
        if (statement instanceof ConnectionStatement.Create create) {
            return create.tag() + (create.isIfNotExists() ? " IF NOT EXISTS " : " ")
                    + ExprUnparser.quoted(create.name()) + " AS "
                    + ExprUnparser.quoted(create.uri());
        }
        if (statement instanceof ConnectionStatement.Drop drop) {
            return drop.tag() + " " + ExprUnparser.quoted(drop.name());
        }
        if (statement instanceof ConnectionStatement.Show show) {
            return show.name()
                    .map(name -> "SHOW EXTERNAL CONNECTION " + ExprUnparser.quoted(name))
                    .orElse(show.tag());
        }
        throw InvariantViolation.noCase(statement);
    }
}
