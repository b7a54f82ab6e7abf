package io.biplane.sql.scalar;

import io.biplane.base.id.ClusterVersion;
import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Functions of arrays of any kind. Source: PostgreSQL 15 manual §9.19. */
public final class ArrayFunctions {
    /** All names, in order, for documentation. */
    public static final List<String> NAMES = List.of(
            "array_append",
            "array_cat",
            "array_length",
            "array_lower",
            "array_position",
            "array_positions",
            "array_prepend",
            "array_remove",
            "array_replace",
            "array_to_string",
            "array_upper",
            "cardinality");

    /**
     * What {@code string_agg} does with the texts it has collected: of no texts, NULL; without a
     * delimiter, one text behind the other.
     */
    public static final Function JOINED =
            Function.lenient("string_join", List.of(), SqlType.STRING, arguments -> {
                if (arguments[0] == Null.NULL) {
                    return Null.NULL;
                }
                StringJoiner joined =
                        new StringJoiner(arguments[1] == Null.NULL ? "" : (String) arguments[1]);
                ((SqlArray) arguments[0])
                        .elements()
                        .forEach(text ->
                                DataErrors.checkLength(joined.add((String) text).length()));
                return joined.toString();
            });

    /** The name of {@code array[low:high]}. */
    public static final String SLICE = "slice";

    private static final ClusterVersion POSITION_FROM = new ClusterVersion(24, 1);

    private ArrayFunctions() {}

    /**
     * The function called {@code name} over {@code arguments}, of which the array is the first,
     * also for {@code array_prepend}. Empty if it takes others.
     */
    public static Optional<Function> find(String name, List<SqlType> arguments) {
        Optional<Kind> element =
                arguments.isEmpty() ? Optional.empty() : arguments.get(0).kind().element();
        boolean isNumbered = arguments.size() == 2 && arguments.get(1).kind().equals(Kind.INT8);
        if (element.isEmpty()) {
            return Optional.empty();
        }
        List<Kind> kinds = arguments.stream().map(SqlType::kind).toList();
        return switch (name) {
            case "cardinality" ->
                arguments.size() == 1
                        ? Optional.of(Function.strict(name, kinds, SqlType.INT8, a ->
                                (long) elements(a).size()))
                        : Optional.empty();
            case "array_length", "array_upper" ->
                isNumbered
                        ? Optional.of(Function.strict(
                                name,
                                kinds,
                                SqlType.INT8,
                                a -> bound(a, elements(a).size())))
                        : Optional.empty();
            case "array_lower" ->
                isNumbered
                        ? Optional.of(Function.strict(name, kinds, SqlType.INT8, a -> bound(a, 1)))
                        : Optional.empty();
            case "array_append" ->
                lenient(name, kinds, 2, a -> joined(a[0], new SqlArray(List.of(a[1]))));
            case "array_prepend" ->
                lenient(name, kinds, 2, a -> joined(new SqlArray(List.of(a[1])), a[0]));
            case "array_cat" -> lenient(name, kinds, 2, a -> joined(a[0], a[1]));
            case "array_replace" -> lenient(name, kinds, 3, ArrayFunctions::replaced);
            case SLICE -> lenient(name, kinds, 3, ArrayFunctions::slice);
            case "array_positions" ->
                Optional.of(Function.lenient(
                                name,
                                kinds,
                                SqlType.of(Types.arrayOf(Kind.INT8).orElseThrow()),
                                ArrayFunctions::positions))
                        .filter(_ -> kinds.size() == 2);
            case "array_position" -> position(kinds);
            case "array_remove" -> lenient(name, kinds, 2, ArrayFunctions::without);
            case "array_to_string" ->
                arguments.size() == 2 || arguments.size() == 3
                        ? Optional.of(text(name, kinds, element.get()))
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    /**
     * Where a value is in an array. The third argument, from where on to look, came later. Source:
     * CockroachDB 24.1 release notes (cockroach#112161).
     */
    private static Optional<Function> position(List<Kind> kinds) {
        Function function =
                Function.lenient("array_position", kinds, SqlType.INT8, ArrayFunctions::position);
        boolean hasStart = kinds.size() == 3 && kinds.get(2).equals(Kind.INT8);
        return hasStart
                ? Optional.of(function.since(POSITION_FROM))
                : Optional.of(function).filter(found -> kinds.size() == 2);
    }

    /** The place of the first element that equals the second argument; NULL equals NULL. */
    private static Object position(Object[] arguments) {
        if (arguments[0] == Null.NULL) {
            return Null.NULL;
        }
        if (arguments.length == 3 && arguments[2] == Null.NULL) {
            throw new SqlException(
                    SqlState.NULL_VALUE_NOT_ALLOWED, "initial position must not be null");
        }
        long start = arguments.length == 3 ? Math.max(1, (Long) arguments[2]) : 1;
        Object wanted = Datums.hashable(arguments[1]);
        List<Object> elements = elements(arguments);
        for (long i = start; i <= elements.size(); i++) {
            if (Datums.hashable(elements.get((int) i - 1)).equals(wanted)) {
                return i;
            }
        }
        return Null.NULL;
    }

    private static List<Object> elements(Object[] arguments) {
        return ((SqlArray) arguments[0]).elements();
    }

    /** One that returns an array like its first argument. */
    private static Optional<Function> lenient(
            String name, List<Kind> kinds, int count, Function.Body body) {
        return Optional.of(Function.lenient(name, kinds, SqlType.of(kinds.getFirst()), body))
                .filter(_ -> kinds.size() == count);
    }

    /** A NULL array counts as empty, unless both are. */
    private static Object joined(Object left, Object right) {
        if (!(left instanceof SqlArray first && right instanceof SqlArray second)) {
            return left == Null.NULL ? right : left;
        }
        DataErrors.checkLength(
                (long) first.elements().size() + second.elements().size());
        return new SqlArray(Stream.concat(first.elements().stream(), second.elements().stream())
                .toList());
    }

    private static Object positions(Object[] arguments) {
        Object wanted = Datums.hashable(arguments[1]);
        return arguments[0] instanceof SqlArray(List<Object> elements)
                ? new SqlArray(IntStream.range(0, elements.size())
                        .filter(i -> Datums.hashable(elements.get(i)).equals(wanted))
                        .<Object>mapToObj(i -> i + 1L)
                        .toList())
                : Null.NULL;
    }

    private static Object replaced(Object[] arguments) {
        Object wanted = Datums.hashable(arguments[1]);
        return arguments[0] instanceof SqlArray(List<Object> elements)
                ? new SqlArray(elements.stream()
                        .map(value -> Datums.hashable(value).equals(wanted) ? arguments[2] : value)
                        .toList())
                : Null.NULL;
    }

    private static Object slice(Object[] arguments) {
        if (!(arguments[0] instanceof SqlArray(List<Object> elements)
                && arguments[1] instanceof Long low
                && arguments[2] instanceof Long high)) {
            return Null.NULL;
        }
        int from = Math.clamp(low, 1, elements.size() + 1) - 1;
        return new SqlArray(elements.subList(from, Math.clamp(high, from, elements.size())));
    }

    /** Arrays have one dimension; an empty one has none. */
    private static Object bound(Object[] arguments, long bound) {
        return elements(arguments).isEmpty() || (Long) arguments[1] != 1 ? Null.NULL : bound;
    }

    /** The array without the elements that equal the second argument; NULL equals NULL. */
    private static Object without(Object[] arguments) {
        if (arguments[0] == Null.NULL) {
            return Null.NULL;
        }
        Object removed = Datums.hashable(arguments[1]);
        List<Object> kept = new ArrayList<>(elements(arguments));
        kept.removeIf(value -> Datums.hashable(value).equals(removed));
        return new SqlArray(kept);
    }

    private static Function text(String name, List<Kind> kinds, Kind element) {
        Function plain =
                Function.lenient(name, kinds, SqlType.STRING, a -> text(a, element::format));
        return element.isStyled() && !element.isNamed()
                ? plain.inSession(
                        (a, session) -> text(a, value -> element.format(value, session.style())))
                : plain;
    }

    /** NULLs are left out unless a third argument stands for them. */
    private static Object text(
            Object[] arguments, java.util.function.Function<Object, String> format) {
        if (arguments[0] == Null.NULL || arguments[1] == Null.NULL) {
            return Null.NULL;
        }
        Object forNull = arguments.length == 3 ? arguments[2] : Null.NULL;
        StringJoiner joined = new StringJoiner((String) arguments[1]);
        for (Object value : elements(arguments)) {
            if (value != Null.NULL) {
                joined.add(format.apply(value));
            } else if (forNull != Null.NULL) {
                joined.add((String) forNull);
            }
            DataErrors.checkLength(joined.length());
        }
        return joined.toString();
    }
}
