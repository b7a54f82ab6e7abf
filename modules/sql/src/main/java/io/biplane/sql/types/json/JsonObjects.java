package io.biplane.sql.types.json;

import org.jspecify.annotations.NullMarked;

import java.util.SortedMap;
import java.util.TreeMap;

/** Writes JSON for other packages. */
@NullMarked
public final class JsonObjects {
    private JsonObjects() {}

    /** The text of an object whose values are strings. */
    public static String text(SortedMap<String, String> members) {
        SortedMap<String, Json> values = new TreeMap<>();
        members.forEach((name, value) -> values.put(name, new Json.Text(value)));
        return JsonWriter.write(new Json.Members(values));
    }
}
