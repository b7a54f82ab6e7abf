package io.biplane.sql.types.json;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.array.RecordValue;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.style.TextStyle;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Builds JSONB from SQL values, and describes it. Source: PostgreSQL 15 manual §9.16.1. */
@NullMarked
public final class JsonValues {
    /** By {@link Json#rank}. */
    private static final List<String> TYPES =
            List.of("null", "string", "number", "boolean", "array", "object");

    /** About how many bytes of memory a character of JSON takes, at most. */
    private static final int BYTES_PER_CHARACTER = 8;

    private static final List<Kind> NUMBERS =
            List.of(Kind.INT2, Kind.INT4, Kind.INT8, Kind.FLOAT4, Kind.FLOAT8, Kind.DECIMAL);

    private JsonValues() {}

    /**
     * {@code to_jsonb}, with JSON's null for NULL; instants are written in {@code style}'s zone.
     */
    public static Object of(Kind kind, Object value, TextStyle style) {
        if (value == Null.NULL || value instanceof Json) {
            return json(value);
        }
        if (value instanceof Boolean truth) {
            return new Json.Truth(truth);
        }
        if (value instanceof RecordValue row) {
            List<Object> members = new ArrayList<>();
            for (int i = 0; i < row.fields().size(); i++) {
                members.add(row.isNumbered() ? kind.fields().get(i) : "f" + (i + 1));
                members.add(of(row.kinds().get(i), row.fields().get(i), style));
            }
            return object(members.toArray());
        }
        if (value instanceof SqlArray array) {
            Kind element = kind.element().orElseThrow();
            return array(array.elements().stream()
                    .map(item -> of(element, item, style))
                    .toList());
        }
        if (NUMBERS.contains(kind)
                && Kind.DECIMAL.parse(kind.format(value)) instanceof BigDecimal number) {
            return new Json.Number(number);
        }
        if (kind == Kind.TIMESTAMP || kind == Kind.TIMESTAMPTZ) {
            return new Json.Text(
                    timestamp((Long) value, kind.isInstant(), style.settings().zone()));
        }
        boolean isIso = kind.category() == Kind.Category.DATETIME;
        return new Json.Text(isIso ? kind.format(value) : kind.format(value, style));
    }

    /** ISO 8601 with a T, and with minutes in the offset. */
    private static String timestamp(long micros, boolean isInstant, ZoneId zone) {
        long local = isInstant ? TimestampText.toLocal(micros, zone) : micros;
        String text = TimestampText.format(local, false).replaceFirst(" ", "T");
        if (!isInstant || TimestampText.isInfinite(micros)) {
            return text;
        }
        String offset =
                ZoneOffset.ofTotalSeconds((int) ((local - micros) / 1_000_000)).getId();
        return text.replaceFirst("( BC)?$", offset.replace("Z", "+00:00") + "$1");
    }

    private static Json json(Object value) {
        return value == Null.NULL ? Json.Absent.NULL : (Json) value;
    }

    /** Of JSONB values and NULLs. */
    public static Object array(List<Object> elements) {
        return checked(new Json.Array(elements.stream().map(JsonValues::json).toList()));
    }

    /** Of texts and JSONB values in turn; of equal keys the last one counts. */
    public static Object object(Object[] keysAndValues) {
        TreeMap<String, Json> members = new TreeMap<>(Json.KEYS);
        for (int i = 0; i < keysAndValues.length; i += 2) {
            if (!(keysAndValues[i] instanceof String key)) {
                throw invalid("argument " + (i + 1) + ": key must not be null");
            }
            members.put(key, json(keysAndValues[i + 1]));
        }
        return checked(new Json.Members(members));
    }

    /** The members of all {@code objects}; of equal keys the last one counts. */
    public static Object merged(List<Object> objects) {
        TreeMap<String, Json> members = new TreeMap<>(Json.KEYS);
        objects.forEach(object -> members.putAll(((Json.Members) object).members()));
        return checked(new Json.Members(members));
    }

    /** {@code jsonb_object}: of one array with keys and values in turn, or of one for each. */
    public static Object ofTexts(Object[] arrays) {
        List<Object> first = ((SqlArray) arrays[0]).elements();
        List<Object> last = ((SqlArray) arrays[arrays.length - 1]).elements();
        boolean isPaired = arrays.length == 1;
        if (isPaired ? first.size() % 2 != 0 : first.size() != last.size()) {
            throw invalid("keys and values differ in number");
        }
        Object[] members = new Object[first.size() * arrays.length];
        Arrays.setAll(
                members,
                i -> i % 2 == 0
                        ? first.get(i / arrays.length)
                        : of(Kind.STRING, last.get(i / arrays.length), TextStyle.DEFAULT));
        return object(members);
    }

    /** {@code jsonb_strip_nulls}, which leaves the nulls of arrays. */
    public static Object withoutNulls(Object json) {
        if (json instanceof Json.Members object) {
            TreeMap<String, Json> members = new TreeMap<>(object.members());
            members.values().removeIf(value -> value == Json.Absent.NULL);
            members.replaceAll((_, value) -> (Json) withoutNulls(value));
            return new Json.Members(members);
        }
        if (json instanceof Json.Array array) {
            List<Json> elements = new ArrayList<>(array.elements());
            elements.replaceAll(element -> (Json) withoutNulls(element));
            return new Json.Array(elements);
        }
        return json;
    }

    /** {@code jsonb_pretty}. */
    public static String pretty(Object json) {
        StringBuilder text = new StringBuilder();
        JsonWriter.writeIndented((Json) json, "\n", text);
        return text.toString();
    }

    /** What is built must be small and flat enough to be read again once it is stored. */
    static Json checked(Json json) {
        checkDepth(json, 1);
        DataErrors.checkLength(json.heldBytes() / BYTES_PER_CHARACTER);
        return json;
    }

    private static void checkDepth(Json json, int depth) {
        Collection<Json> parts;
        switch (json) {
            case Json.Array(List<Json> elements) -> parts = elements;
            case Json.Members object -> parts = object.members().values();
            case Json.Absent _, Json.Text _, Json.Number _, Json.Truth _ -> {
                return;
            }
        }
        JsonReader.checkDepth(depth);
        for (Json part : parts) {
            checkDepth(part, depth + 1);
        }
    }

    /** {@code jsonb_typeof}. */
    public static String typeOf(Object json) {
        return TYPES.get(((Json) json).rank());
    }

    /** {@code jsonb_array_length}. */
    public static long length(Object json) {
        if (json instanceof Json.Array array) {
            return array.elements().size();
        }
        throw invalid("cannot get array length of a "
                + (json instanceof Json.Members ? "non-array" : "scalar"));
    }

    private static SqlException invalid(String message) {
        return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
    }
}
