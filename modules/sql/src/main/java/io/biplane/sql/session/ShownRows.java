package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Supplies the {@code [SHOW …]} sources of a query. Each statement is run first, and its rows are
 * put in front of the query as a common table, which {@link Query.Shown#text} names.
 */
@NullMarked
final class ShownRows {
    private ShownRows() {}

    /** @param run gives the result of a statement in brackets */
    static Promise<Statement.Plannable> prepend(
            Statement.Plannable query,
            List<Query.Shown> sources,
            Function<Statement, Promise<StatementResult>> run) {
        TreeMap<String, Query.Shown> distinct = new TreeMap<>();
        sources.forEach(source -> distinct.putIfAbsent(source.text(), source));
        return Async.collect(
                        List.copyOf(distinct.values()),
                        source ->
                                run.apply(source.statement()).map(result -> table(source, result)))
                .map(tables -> with(tables, query));
    }

    private static Statement.Plannable with(
            List<Query.CommonTable> tables, Statement.Plannable statement) {
        Stream<Statement.WithPart> parts = tables.stream()
                .map(table -> new Statement.WithPart(table.name(), table.columns(), table.query()));
        return switch (statement) {
            case Statement.Select query ->
                new Statement.Select(
                        Stream.concat(tables.stream(), query.with().stream()).toList(),
                        query.body(),
                        query.ordering());
            case Statement.WithChanges with ->
                new Statement.WithChanges(
                        with.isRecursive(),
                        Stream.concat(parts, with.parts().stream()).toList(),
                        with.body());
            case Statement.Insert _,
                    Statement.Update _,
                    Statement.Delete _,
                    Statement.SplitPoints _ ->
                new Statement.WithChanges(false, parts.toList(), statement);
        };
    }

    /**
     * A first row of typed NULLs, which is skipped, gives the table its columns even without rows.
     */
    private static Query.CommonTable table(Query.Shown source, StatementResult result) {
        int at = source.position();
        List<ResultColumn> columns = result.columns();
        List<List<Expr>> rows = new ArrayList<>();
        rows.add(columns.stream().map(column -> literal(Null.NULL, column, at)).toList());
        for (Row row : result.rows()) {
            rows.add(IntStream.range(0, columns.size())
                    .mapToObj(i -> literal(row.value(i), columns.get(i), at))
                    .toList());
        }
        return new Query.CommonTable(
                new Query.Name(source.text(), at),
                columns.stream()
                        .map(column -> new Query.Name(column.name(), at))
                        .toList(),
                new Statement.Select(
                        List.of(),
                        new Query.Values(rows, at),
                        new Query.Ordering(
                                List.of(),
                                Optional.empty(),
                                Optional.of(new Expr.IntegerLiteral("1", at)))));
    }

    private static Expr literal(Object value, ResultColumn column, int at) {
        Kind kind = column.type().kind();
        String name = kind.sqlName();
        return new Expr.Cast(
                value == Null.NULL
                        ? new Expr.NullLiteral(at)
                        : new Expr.StringLiteral(kind.format(value), at),
                new Expr.TypeName(name.replace("[]", ""), List.of(), name.endsWith("[]"), at),
                at);
    }
}
