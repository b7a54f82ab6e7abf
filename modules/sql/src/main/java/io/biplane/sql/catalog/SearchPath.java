package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/**
 * Where a session looks for unqualified names.
 *
 * @param database the name of the current database, which may not exist
 * @param schemas those of {@code search_path}, which may not exist
 * @param isPlain whether it has {@code public} and none of the system's schemas; computed once,
 *     since every statement asks
 */
@NullMarked
public record SearchPath(String database, List<String> schemas, boolean isPlain) {
    public SearchPath {
        schemas = List.copyOf(schemas);
    }

    public SearchPath(String database, List<String> schemas) {
        this(database, schemas, isPlain(schemas));
    }

    /** The schema {@code public} of a database. */
    public static SearchPath of(String database) {
        return new SearchPath(database, List.of(Securable.SCHEMA));
    }

    /** @param variable the value of {@code search_path} */
    public static SearchPath parse(String database, String variable, String user) {
        return new SearchPath(
                database,
                identifiers(variable, ',').stream()
                        .map(name -> name.equals("$user") ? user : name)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList());
    }

    private static boolean isPlain(List<String> schemas) {
        return schemas.contains(Securable.SCHEMA)
                && !schemas.contains("pg_catalog")
                && !schemas.contains("information_schema")
                && !schemas.contains("crdb_internal");
    }

    /** The parts of a dotted name: as they are in quotes, in lower case otherwise. */
    public static List<String> identifiers(String name) {
        return identifiers(name, '.');
    }

    private static List<String> identifiers(String text, char separator) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        boolean isQuoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' && isQuoted && text.startsWith("\"", i + 1)) {
                part.append(c);
                i++; // the second quote
            } else if (c == '"') {
                isQuoted = !isQuoted;
            } else if (isQuoted) {
                part.append(c);
            } else if (c == separator) {
                parts.add(part.toString());
                part.setLength(0);
            } else if (!Character.isWhitespace(c)) {
                part.append(Character.toLowerCase(c));
            }
        }
        parts.add(part.toString());
        return parts;
    }
}
