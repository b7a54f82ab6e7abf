package io.biplane.sql.types.json;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.array.SqlArray;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operators of JSONB. Source: PostgreSQL 15 manual §8.14.3 and §9.16.1. */
@NullMarked
public final class JsonOperators {
    private static final Kind JSONB = JsonbKind.JSONB;
    private static final Pattern INDEX = Pattern.compile("\\s*[-+]?\\d{1,10}");

    private JsonOperators() {}

    /** @param texts the kind of arrays of STRING */
    public static List<OperatorSignature> all(Kind texts) {
        List<OperatorSignature> all = new ArrayList<>(List.of(
                of("#>", texts, JSONB, JsonOperators::path),
                of("#>>", texts, Kind.STRING, (a, b) -> text(path(a, b))),
                of("#-", texts, JSONB, (a, b) -> edit(a, b, Edit.REMOVE, Json.Absent.NULL)),
                of("@>", JSONB, Kind.BOOL, (a, b) -> contains((Json) a, (Json) b)),
                of("<@", JSONB, Kind.BOOL, (a, b) -> contains((Json) b, (Json) a)),
                of("?", Kind.STRING, Kind.BOOL, JsonOperators::has),
                of("?|", texts, Kind.BOOL, (a, b) -> keys(b).anyMatch(key -> has(a, key))),
                of("?&", texts, Kind.BOOL, (a, b) -> keys(b).allMatch(key -> has(a, key))),
                of("||", JSONB, JSONB, (a, b) -> concatenated((Json) a, (Json) b)),
                of("-", Kind.STRING, JSONB, (a, b) -> without(a, Stream.of(b))),
                of("-", texts, JSONB, (a, b) -> without(a, keys(b))),
                of("-", Kind.INT8, JSONB, (a, b) -> withoutElement(a, (Long) b))));
        for (Kind step : List.of(Kind.STRING, Kind.INT8)) {
            all.add(of("->", step, JSONB, JsonOperators::get));
            all.add(of("->>", step, Kind.STRING, (a, b) -> text(get(a, b))));
        }
        return all;
    }

    private static OperatorSignature of(
            String symbol, Kind right, Kind result, OperatorSignature.Body body) {
        return OperatorSignature.infix(symbol, JSONB, right, result, body);
    }

    /** A member by its key, or an element by its index; NULL if there is none. */
    private static Object get(Object json, Object step) {
        if (json instanceof Json.Members object) {
            Json member = step instanceof String key ? object.members().get(key) : null;
            return member == null ? Null.NULL : member;
        }
        List<Json> elements = elements((Json) json);
        int index = step instanceof Long number ? index(number, elements) : -1;
        return index < 0 ? Null.NULL : elements.get(index);
    }

    /** A negative number counts from the end; -1 if there is no such element. */
    private static int index(long number, List<Json> elements) {
        long index = number < 0 ? elements.size() + number : number;
        return index >= 0 && index < elements.size() ? (int) index : -1;
    }

    /** What is no array counts as an array of one element. */
    private static List<Json> elements(Json json) {
        return json instanceof Json.Array array ? array.elements() : List.of(json);
    }

    private static Object path(Object json, Object steps) {
        Object found = json;
        for (Object step : ((SqlArray) steps).elements()) {
            if (found instanceof Json.Members) {
                found = get(found, step);
            } else if (found instanceof Json.Array
                    && step instanceof String text
                    && INDEX.matcher(text).matches()) {
                found = get(found, Long.valueOf(text.strip()));
            } else {
                return Null.NULL;
            }
        }
        return found;
    }

    /** {@code jsonb_array_elements}, or its variant that returns texts. */
    public static Stream<Object> elementsOf(Object json, boolean isText) {
        if (!(json instanceof Json.Array(List<Json> elements))) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "cannot be called on a non-array");
        }
        return elements.stream().map(element -> isText ? text(element) : element);
    }

    /** {@code jsonb_each}, or its variant that returns texts: rows of a key and a value. */
    public static Stream<Object[]> membersOf(Object json, boolean isText) {
        if (!(json instanceof Json.Members object)) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "cannot be called on a non-object");
        }
        return object.members().entrySet().stream()
                .map(member -> new Object[] {
                    member.getKey(), isText ? text(member.getValue()) : member.getValue()
                });
    }

    /** What happens at the last step of a path. */
    public enum Edit {
        REPLACE,
        REPLACE_OR_ADD,
        INSERT_BEFORE,
        INSERT_AFTER,
        REMOVE
    }

    /**
     * {@code jsonb_set}, {@code jsonb_insert} and {@code #-}: only the last step of the path is
     * created.
     */
    public static Object edit(Object json, Object path, Edit edit, Object value) {
        List<Object> steps = ((SqlArray) path).elements();
        if (isScalar((Json) json)) {
            throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "cannot set path in scalar");
        }
        if (steps.contains(Null.NULL)) {
            throw new SqlException(
                    SqlState.NULL_VALUE_NOT_ALLOWED,
                    "path element at position " + (steps.indexOf(Null.NULL) + 1) + " is null");
        }
        return steps.isEmpty()
                ? json
                : JsonValues.checked(edited((Json) json, steps, edit, (Json) value));
    }

    private static Json edited(Json json, List<Object> steps, Edit edit, Json value) {
        if (isScalar(json)) {
            return json;
        }
        String step = (String) steps.getFirst();
        List<Object> rest = steps.subList(1, steps.size());
        boolean adds = rest.isEmpty() && edit != Edit.REPLACE && edit != Edit.REMOVE;
        if (json instanceof Json.Members object) {
            TreeMap<String, Json> members = new TreeMap<>(object.members());
            members.compute(step, (_, old) -> {
                if (old == null) {
                    return adds ? value : null;
                }
                return !rest.isEmpty()
                        ? edited(old, rest, edit, value)
                        : switch (edit) {
                            case REPLACE, REPLACE_OR_ADD -> value;
                            case REMOVE -> null;
                            case INSERT_BEFORE, INSERT_AFTER ->
                                throw new SqlException(
                                        SqlState.INVALID_PARAMETER_VALUE,
                                        "cannot replace existing key");
                        };
            });
            return new Json.Members(members);
        }
        if (!INDEX.matcher(step).matches()) {
            throw new SqlException(
                    SqlState.INVALID_TEXT_REPRESENTATION,
                    "path element is not an integer: \"" + step + "\"");
        }
        List<Json> elements = new ArrayList<>(elements(json));
        long number = Long.parseLong(step.strip());
        int index = index(number, elements);
        if (index >= 0 && !rest.isEmpty()) {
            elements.set(index, edited(elements.get(index), rest, edit, value));
        } else if (index >= 0) {
            switch (edit) {
                case REPLACE, REPLACE_OR_ADD -> elements.set(index, value);
                case INSERT_BEFORE -> elements.add(index, value);
                case INSERT_AFTER -> elements.add(index + 1, value);
                case REMOVE -> elements.remove(index);
            }
        } else if (adds) {
            elements.add(number < 0 ? 0 : elements.size(), value);
        }
        return new Json.Array(elements);
    }

    private static Object text(Object json) {
        if (json == Null.NULL || json == Json.Absent.NULL) {
            return Null.NULL;
        }
        return json instanceof Json.Text text ? text.value() : JSONB.format(json);
    }

    /** At the top, and only there, an array contains its scalars. */
    private static boolean contains(Json whole, Json part) {
        return whole instanceof Json.Array array && isScalar(part)
                ? array.elements().contains(part)
                : includes(whole, part);
    }

    private static boolean includes(Json whole, Json part) {
        if (whole instanceof Json.Members object && part instanceof Json.Members wanted) {
            for (Map.Entry<String, Json> member : wanted.members().entrySet()) {
                Json own = object.members().get(member.getKey());
                if (own == null || !includes(own, member.getValue())) {
                    return false;
                }
            }
            return true;
        }
        if (whole instanceof Json.Array array && part instanceof Json.Array wanted) {
            TreeSet<Json> scalars = new TreeSet<>(Json::compareTo);
            array.elements().stream().filter(JsonOperators::isScalar).forEach(scalars::add);
            for (Json element : wanted.elements()) {
                if (!(isScalar(element)
                        ? scalars.contains(element)
                        : anyIncludes(array, element))) {
                    return false;
                }
            }
            return true;
        }
        return whole.equals(part);
    }

    /** A loop, since a stream would take ten times the stack at each level. */
    private static boolean anyIncludes(Json.Array array, Json part) {
        for (Json element : array.elements()) {
            if (includes(element, part)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isScalar(Json json) {
        return !(json instanceof Json.Array || json instanceof Json.Members);
    }

    private static Stream<Object> keys(Object array) {
        return ((SqlArray) array).elements().stream().filter(key -> key != Null.NULL);
    }

    private static boolean has(Object json, Object key) {
        return json instanceof Json.Members object
                ? object.members().containsKey((String) key)
                : elements((Json) json).contains(new Json.Text((String) key));
    }

    private static Json concatenated(Json left, Json right) {
        if (left instanceof Json.Members first && right instanceof Json.Members second) {
            TreeMap<String, Json> members = new TreeMap<>(first.members());
            members.putAll(second.members());
            return JsonValues.checked(new Json.Members(members));
        }
        List<Json> elements = new ArrayList<>(elements(left));
        elements.addAll(elements(right));
        return JsonValues.checked(new Json.Array(elements));
    }

    private static Json without(Object json, Stream<Object> keys) {
        TreeSet<String> gone =
                keys.map(String.class::cast).collect(Collectors.toCollection(TreeSet::new));
        if (json instanceof Json.Members object) {
            TreeMap<String, Json> members = new TreeMap<>(object.members());
            gone.forEach(members::remove);
            return new Json.Members(members);
        }
        List<Json> elements = removable(json);
        elements.removeIf(
                element -> element instanceof Json.Text text && gone.contains(text.value()));
        return new Json.Array(elements);
    }

    private static Json withoutElement(Object json, long number) {
        List<Json> elements = removable(json);
        int index = index(number, elements);
        if (index >= 0) {
            elements.remove(index);
        }
        return new Json.Array(elements);
    }

    private static List<Json> removable(Object json) {
        if (json instanceof Json.Array array) {
            return new ArrayList<>(array.elements());
        }
        throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                json instanceof Json.Members
                        ? "cannot delete from object using integer index"
                        : "cannot delete from scalar");
    }
}
