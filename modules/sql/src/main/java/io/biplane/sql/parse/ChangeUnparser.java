package io.biplane.sql.parse;

import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.ConflictAction;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** The canonical text of INSERT, UPSERT, UPDATE and DELETE, and of WITH around them. */
@NullMarked
final class ChangeUnparser {
    private ChangeUnparser() {}

    static String with(Statement.WithChanges with) {
        return (with.isRecursive() ? "WITH RECURSIVE " : "WITH ")
                + Unparser.list(
                        with.parts(),
                        part -> Unparser.name(part.name().text()) + names(part.columns()) + " AS ("
                                + Unparser.unparse(part.statement()) + ")")
                + (with.body() instanceof Statement.Select select
                                && !select.with().isEmpty()
                        ? " (" + Unparser.unparse(select) + ")"
                        : " " + Unparser.unparse(with.body()));
    }

    static String insert(Statement.Insert insert) {
        return (insert.conflict().action() == ConflictAction.OVERWRITE
                        ? "UPSERT INTO "
                        : "INSERT INTO ")
                + target(insert.table(), Optional.empty(), insert.alias())
                + names(insert.columns())
                + (insert.source() instanceof Statement.FromSelect from
                        ? " " + QueryUnparser.unparse(from.select())
                        : " DEFAULT VALUES")
                + conflict(insert.conflict())
                + returning(insert.returning());
    }

    private static String conflict(Statement.OnConflict conflict) {
        if (conflict.action() == ConflictAction.FAIL
                || conflict.action() == ConflictAction.OVERWRITE) {
            return "";
        }
        return " ON CONFLICT" + names(conflict.columns())
                + Unparser.clause(" WHERE ", conflict.predicate())
                + conflict.constraint()
                        .map(name -> " ON CONSTRAINT " + Unparser.name(name.text()))
                        .orElse("")
                + (conflict.action() == ConflictAction.DO_NOTHING
                        ? " DO NOTHING"
                        : " DO UPDATE" + set(conflict.assignments())
                                + Unparser.clause(" WHERE ", conflict.where()));
    }

    static String update(Statement.Update update) {
        return "UPDATE " + target(update.table(), update.index(), update.alias())
                + set(update.assignments())
                + update.from()
                        .map(from -> " FROM " + QueryUnparser.source(from))
                        .orElse("")
                + Unparser.clause(" WHERE ", update.where())
                + limit(update.ordering()) + returning(update.returning());
    }

    static String delete(Statement.Delete delete) {
        return "DELETE FROM " + target(delete.table(), delete.index(), delete.alias())
                + delete.using()
                        .map(using -> " USING " + QueryUnparser.source(using))
                        .orElse("")
                + Unparser.clause(" WHERE ", delete.where())
                + limit(delete.ordering()) + returning(delete.returning());
    }

    private static String limit(Query.Ordering ordering) {
        return ordering.keys().isEmpty()
                ? Unparser.clause(" LIMIT ", ordering.limit())
                : " ORDER BY " + Unparser.list(ordering.keys(), QueryUnparser::sort) + " LIMIT "
                        + ordering.limit().map(ExprUnparser::unparse).orElse("ALL");
    }

    private static String target(
            Query.TableName table, Optional<Query.Name> index, Optional<String> alias) {
        return Unparser.table(table)
                + IndexHints.unparse(index)
                + alias.map(name -> " AS " + Unparser.name(name)).orElse("");
    }

    private static String names(List<Query.Name> names) {
        return names.isEmpty() ? "" : " " + Unparser.names(names);
    }

    private static String set(List<Statement.Assignment> assignments) {
        return " SET "
                + Unparser.list(
                        assignments,
                        one -> (one.columns().size() == 1
                                        ? Unparser.name(one.columns().get(0).text())
                                        : Unparser.names(one.columns()))
                                + " = " + ExprUnparser.unparse(one.value()));
    }

    private static String returning(List<Query.Item> items) {
        return items.isEmpty() ? "" : " RETURNING " + Unparser.list(items, QueryUnparser::item);
    }
}
