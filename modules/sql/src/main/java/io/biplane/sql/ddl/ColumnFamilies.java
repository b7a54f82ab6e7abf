package io.biplane.sql.ddl;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The names of a table's column families. A row is one pair, whatever its families. Pure. */
@NullMarked
final class ColumnFamilies {
    /** The family of a table that declares none. Source: CockroachDB. */
    private static final String PRIMARY = "primary";

    private ColumnFamilies() {}

    /** If a new table declares families, the columns without one join the first. */
    static TableDescriptor assigned(TableDescriptor table) {
        Optional<String> first = table.columns().stream()
                .flatMap(column -> column.family().stream())
                .findFirst();
        return table.toBuilder()
                .columns(table.columns().stream()
                        .map(column -> column.isVirtual()
                                ? column
                                : column.withFamily(column.family().or(() -> first)))
                        .toList())
                .build();
    }

    /** A column that is added to {@code table}, in its family; 42704 or 42710 for a wrong name. */
    static ColumnDescriptor added(
            TableDescriptor table, ColumnDescriptor column, Optional<Statement.Family> written) {
        if (written.isEmpty()) {
            return column.isVirtual()
                    ? column
                    : column.withFamily(table.columns().stream()
                            .filter(one -> !one.isVirtual())
                            .findFirst()
                            .flatMap(ColumnDescriptor::family));
        }
        Name name = written.get().name();
        boolean exists = members(table).containsKey(name.text());
        if (exists ? !written.get().mayExist() : !written.get().mayBeNew()) {
            throw SqlError.of(
                            exists ? SqlState.DUPLICATE_OBJECT : SqlState.UNDEFINED_OBJECT,
                            "family \"" + name.text()
                                    + (exists ? "\" already exists" : "\" does not exist"))
                    .at(name.position())
                    .hint("Write CREATE IF NOT EXISTS FAMILY.")
                    .toException();
        }
        return column;
    }

    /** The FAMILY elements of SHOW CREATE; none for the default family alone. */
    static List<String> text(TableDescriptor table) {
        Map<String, List<String>> members = members(table);
        return members.size() == 1 && members.containsKey(PRIMARY)
                ? List.of()
                : members.entrySet().stream()
                        .map(family -> "FAMILY " + Unparser.name(family.getKey()) + " ("
                                + String.join(", ", family.getValue()) + ")")
                        .toList();
    }

    private static Map<String, List<String>> members(TableDescriptor table) {
        Map<String, List<String>> members = new LinkedHashMap<>();
        for (ColumnDescriptor column : table.columns()) {
            if (column.isPublic() && !column.isVirtual()) {
                members.computeIfAbsent(column.family().orElse(PRIMARY), _ -> new ArrayList<>())
                        .add(Unparser.name(column.name()));
            }
        }
        return members;
    }
}
