package io.biplane.runner.admin;

import io.biplane.checker.history.Visible;
import io.biplane.scenario.language.grammar.Cell;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Rows as text: columns padded to their widest value, a line under the names. */
public final class ResultTable {
    private ResultTable() {}

    public static String of(StatementResult result) {
        if (result.error().isPresent()) {
            return result.error().get().toString();
        }
        if (result.columns().isEmpty()) {
            return result.commandTag();
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(result.columns().stream().map(column -> column.name()).toList());
        rows.addAll(cells(result));
        return of(rows) + "\n(" + result.rows().size()
                + (result.rows().size() == 1 ? " row)" : " rows)");
    }

    /** The values of a result as text. */
    public static List<List<String>> cells(StatementResult result) {
        List<List<String>> rows = new ArrayList<>();
        for (Row row : result.rows()) {
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < row.size(); i++) {
                texts.add(
                        row.isNull(i)
                                ? "NULL"
                                : result.columns().get(i).type().kind().toText(row.value(i)));
            }
            rows.add(texts);
        }
        return rows;
    }

    /** The same as a scenario writes them: with true and false spelled out. */
    public static List<List<String>> spelledOut(StatementResult result) {
        List<List<String>> rows = new ArrayList<>();
        for (Row row : result.rows()) {
            List<String> values = new ArrayList<>();
            for (int i = 0; i < row.size(); i++) {
                Kind kind = result.columns().get(i).type().kind();
                values.add(
                        row.isNull(i)
                                ? Cell.NULL
                                : row.value(i) instanceof Boolean truth
                                        ? truth.toString()
                                        : Cell.of(Datums.format(kind, row.value(i))));
            }
            rows.add(values);
        }
        return rows;
    }

    /** A table whose first row is its heading. Control characters are escaped. */
    public static String of(List<List<String>> cells) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(cells.get(0).stream().map(Visible::line).toList());
        cells.stream().skip(1).forEach(row -> rows.addAll(lines(row)));
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (int line = 0; line < rows.size(); line++) {
            StringBuilder padded = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                String value = rows.get(line).get(i);
                padded.append(value).append(" ".repeat(widths[i] - value.length() + 2));
            }
            text.append(line == 0 ? "" : "\n").append(padded.toString().stripTrailing());
            if (line == 0) {
                text.append('\n').append("-".repeat(padded.length() - 2));
            }
        }
        return text.toString();
    }

    /** A row's lines. As in psql, tabs are spaces and a value that continues ends with a plus. */
    private static List<List<String>> lines(List<String> row) {
        List<List<String>> values = row.stream()
                .map(value -> value.replace("\t", "    ").replace("\n", " +\n"))
                .map(value -> List.of(Visible.lines(value).split("\n", -1)))
                .toList();
        int height = values.stream().mapToInt(List::size).max().orElse(1);
        return IntStream.range(0, height)
                .mapToObj(line -> values.stream()
                        .map(value -> line < value.size() ? value.get(line) : "")
                        .toList())
                .toList();
    }
}
