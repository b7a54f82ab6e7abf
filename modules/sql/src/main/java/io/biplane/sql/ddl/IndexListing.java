package io.biplane.sql.ddl;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** SHOW INDEX: one row for each column of each index. Source: CockroachDB "SHOW INDEX". */
@NullMarked
final class IndexListing {
    private static final List<Output> OUTPUTS = List.of(
            new Output("table_name", SqlType.STRING),
            new Output("index_name", SqlType.STRING),
            new Output("non_unique", SqlType.BOOL),
            new Output("seq_in_index", SqlType.INT8),
            new Output("column_name", SqlType.STRING),
            new Output("definition", SqlType.STRING),
            new Output("direction", SqlType.STRING),
            new Output("storing", SqlType.BOOL),
            new Output("implicit", SqlType.BOOL),
            new Output("visible", SqlType.BOOL),
            new Output("visibility", SqlType.FLOAT8),
            new Output("comment", SqlType.STRING));

    /** @param direction N/A for a stored column */
    private record Part(int ordinal, String direction, boolean isImplicit) {}

    private IndexListing() {}

    static SchemaStatements.Table of(List<TableDescriptor> tables, boolean hasComments) {
        int width = OUTPUTS.size() - (hasComments ? 0 : 1);
        return new SchemaStatements.Table(
                OUTPUTS.subList(0, width),
                tables.stream()
                        .filter(table ->
                                !table.isSystem() && table.info().type() == ObjectType.TABLE)
                        .flatMap(table -> Stream.concat(
                                        Stream.of(table.primaryIndex()), table.indexes().stream())
                                .filter(IndexDescriptor::isReadable)
                                .sorted(Comparator.comparing(IndexDescriptor::name))
                                .flatMap(index -> rows(table, index).stream()))
                        .map(row -> Arrays.copyOf(row, width))
                        .toList());
    }

    private static List<Object[]> rows(TableDescriptor table, IndexDescriptor index) {
        List<Object[]> rows = new ArrayList<>();
        boolean isVisible = !index.options().isHidden();
        for (Part part : parts(table, index)) {
            ColumnDescriptor column = table.column(part.ordinal());
            rows.add(new Object[] {
                table.name(),
                index.name(),
                !index.isUnique(),
                rows.size() + 1L,
                column.name(),
                column.label(name -> name),
                part.direction(),
                part.direction().equals("N/A"),
                part.isImplicit(),
                isVisible,
                isVisible ? 1.0 : 0.0,
                table.info()
                        .comments()
                        .on(Comments.index(index.id()))
                        .<Object>map(text -> text)
                        .orElse(Null.NULL)
            });
        }
        return rows;
    }

    private static List<Part> parts(TableDescriptor table, IndexDescriptor index) {
        List<Part> parts = new ArrayList<>();
        index.columns()
                .forEach(column -> parts.add(new Part(
                        column.ordinal(),
                        column.isDescending() ? "DESC" : "ASC",
                        !index.declared().contains(column))));
        index.stored().stream()
                .filter(ordinal -> table.column(ordinal).isPublic()
                        && !table.column(ordinal).isVirtual())
                .forEach(ordinal -> parts.add(new Part(ordinal, "N/A", false)));
        table.keyOrdinals().stream()
                .filter(ordinal ->
                        !index.ordinals().contains(ordinal) && !index.stored().contains(ordinal))
                .forEach(ordinal -> parts.add(new Part(ordinal, "ASC", true)));
        return parts;
    }
}
