package io.biplane.sql.scalar;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.RecordValue;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.json.JsonOperators;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.time.Interval;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A function whose result is rows, for FROM. Two are equal if they have the same signature.
 *
 * @param parameters types of the arguments
 * @param columns types of the rows it gives
 * @param names of the columns, none if the only one is called as the function is
 * @param body makes the rows, one at a time, for {@link #rows}
 */
public record SetFunction(
        String name,
        List<SqlType> parameters,
        List<SqlType> columns,
        List<String> names,
        Body body) {
    /** The rows of one call in a session with that time zone. */
    @FunctionalInterface
    public interface Body {
        Iterator<Object[]> rows(Object[] arguments, ZoneId zone);
    }

    public static final String UNNEST = "unnest";
    private static final String SUBSCRIPTS = "generate_subscripts";
    /** What drivers take the columns of keys apart with. */
    private static final String EXPAND = "information_schema._pg_expandarray";

    private static final TreeMap<String, List<SetFunction>> BY_NAME = new TreeMap<>();
    /** What PostgreSQL says of them. */
    private static final TreeMap<String, String> KEYWORD_CATEGORIES = new TreeMap<>();

    static {
        List<SqlType> one = List.of(SqlType.INT8);
        List<SqlType> two = List.of(SqlType.INT8, SqlType.INT8);
        List<SqlType> three = List.of(SqlType.INT8, SqlType.INT8, SqlType.INT8);
        String series = "generate_series";
        BY_NAME.put(
                series,
                List.of(
                        new SetFunction(series, two, one, (a, _) -> series(a[0], a[1], 1L)),
                        new SetFunction(series, three, one, (a, _) -> series(a[0], a[1], a[2])),
                        timeSeries(SqlType.TIMESTAMP),
                        timeSeries(SqlType.TIMESTAMPTZ)));
        for (String type : List.of("json", "jsonb")) {
            jsonElements(type + "_array_elements", JsonFunctions.JSONB);
            jsonElements(type + "_array_elements_text", SqlType.STRING);
            jsonMembers(type + "_each", JsonFunctions.JSONB);
            jsonMembers(type + "_each_text", SqlType.STRING);
            String keys = type + "_object_keys";
            BY_NAME.put(
                    keys,
                    List.of(new SetFunction(
                            keys,
                            List.of(JsonFunctions.JSONB),
                            List.of(SqlType.STRING),
                            (a, _) -> JsonOperators.membersOf(a[0], false)
                                    .map(member -> new Object[] {member[0]})
                                    .iterator())));
        }
        KEYWORD_CATEGORIES.put("U", "unreserved");
        KEYWORD_CATEGORIES.put("C", "unreserved (cannot be function or type name)");
        KEYWORD_CATEGORIES.put("T", "reserved (can be function or type name)");
        KEYWORD_CATEGORIES.put("R", "reserved");
        BY_NAME.put("pg_get_keywords", List.of(keywords()));
        SqlType relation = SqlType.of(Types.named("regclass").orElseThrow());
        // Only partitions have ancestors and trees, and there are none; nor does anybody listen.
        empty("pg_partition_ancestors", List.of(relation), List.of(relation), List.of());
        empty(
                "pg_partition_tree",
                List.of(relation),
                List.of(relation, relation, SqlType.BOOL, SqlType.INT4),
                List.of("relid", "parentrelid", "isleaf", "level"));
        empty("pg_listening_channels", List.of(), List.of(SqlType.STRING), List.of());
        String options = "pg_options_to_table";
        BY_NAME.put(
                options,
                List.of(new SetFunction(
                        options,
                        List.of(SqlType.of(Types.arrayOf(Kind.STRING).orElseThrow())),
                        List.of(SqlType.STRING, SqlType.STRING),
                        List.of("option_name", "option_value"),
                        (a, _) -> options(((SqlArray) a[0]).elements()))));
    }

    private static void empty(
            String name, List<SqlType> parameters, List<SqlType> columns, List<String> names) {
        BY_NAME.put(
                name,
                List.of(new SetFunction(
                        name, parameters, columns, names, (a, _) -> Collections.emptyIterator())));
    }

    /** Name and value, which may be missing. Source: PostgreSQL {@code untransformRelOptions}. */
    private static Iterator<Object[]> options(List<Object> options) {
        return options.stream()
                .filter(option -> option != Null.NULL)
                .map(option -> ((String) option).split("=", 2))
                .map(sides -> new Object[] {sides[0], sides.length == 1 ? Null.NULL : sides[1]})
                .iterator();
    }

    private static SetFunction keywords() {
        SqlType flag = SqlType.of(Types.named("\"char\"").orElseThrow());
        return new SetFunction(
                "pg_get_keywords",
                List.of(),
                List.of(SqlType.STRING, flag, SqlType.BOOL, SqlType.STRING, SqlType.STRING),
                List.of("word", "catcode", "barelabel", "catdesc", "baredesc"),
                (arguments, _) -> PostgresKeywords.all().stream()
                        .map(word -> new Object[] {
                            word.word(),
                            word.category(),
                            word.isBareLabel(),
                            KEYWORD_CATEGORIES.get(word.category()),
                            word.isBareLabel() ? "can be bare label" : "requires AS"
                        })
                        .iterator());
    }

    /** Whether {@link #ofArray} knows the function. */
    public static boolean isOfArray(String name) {
        return name.equals(UNNEST) || name.equals(EXPAND) || name.equals(SUBSCRIPTS);
    }

    /** The function that takes apart {@code arrays}; empty if it has no such signature. */
    public static Optional<SetFunction> ofArray(String name, List<SqlType> arrays) {
        if (name.equals(UNNEST)) {
            return unnest(arrays);
        }
        if (name.equals(SUBSCRIPTS)) {
            return subscripts(arrays);
        }
        return arrays.size() == 1 ? expand(arrays.get(0)) : Optional.empty();
    }

    /** Of an array, and optionally its dimension and whether to count down. */
    private static Optional<SetFunction> subscripts(List<SqlType> types) {
        List<Kind> kinds = types.stream().map(type -> type.kind().general()).toList();
        if (kinds.isEmpty()
                || kinds.size() > 3
                || kinds.getFirst().element().isEmpty()
                || !kinds.subList(1, kinds.size())
                        .equals(List.of(Kind.INT8, Kind.BOOL).subList(0, kinds.size() - 1))) {
            return Optional.empty();
        }
        long first = types.getFirst().kind().firstSubscript();
        return Optional.of(new SetFunction(
                SUBSCRIPTS,
                types.stream().map(SqlType::base).toList(),
                List.of(SqlType.INT8),
                (a, _) -> {
                    long last = first
                            - 1
                            + (a.length > 1 && (Long) a[1] != 1
                                    ? 0
                                    : ((SqlArray) a[0]).elements().size());
                    return a.length > 2 && (Boolean) a[2]
                            ? series(last, first, -1L)
                            : series(first, last, 1L);
                }));
    }

    private static void jsonElements(String name, SqlType type) {
        BY_NAME.put(
                name,
                List.of(new SetFunction(
                        name,
                        List.of(JsonFunctions.JSONB),
                        List.of(type),
                        List.of("value"),
                        (a, _) -> JsonOperators.elementsOf(a[0], type.equals(SqlType.STRING))
                                .map(element -> new Object[] {element})
                                .iterator())));
    }

    private static void jsonMembers(String name, SqlType type) {
        BY_NAME.put(
                name,
                List.of(new SetFunction(
                        name,
                        List.of(JsonFunctions.JSONB),
                        List.of(SqlType.STRING, type),
                        List.of("key", "value"),
                        (a, _) -> JsonOperators.membersOf(a[0], type.equals(SqlType.STRING))
                                .iterator())));
    }

    /** Each step is added to the value before it, as by the operator {@code +}. */
    private static SetFunction timeSeries(SqlType type) {
        Kind interval = Types.named("interval").orElseThrow();
        OperatorSignature.Body plus =
                Types.infix("+", type.kind(), interval).orElseThrow().body();
        return new SetFunction(
                "generate_series",
                List.of(type, type, SqlType.of(interval)),
                List.of(type),
                (a, zone) -> {
                    UnaryOperator<Object> step =
                            time -> plus instanceof OperatorSignature.Zoned zoned
                                    ? zoned.apply(time, a[2], zone)
                                    : plus.apply(time, a[2]);
                    int direction = ((Interval) a[2]).compareTo(new Interval(0, 0, 0));
                    if (direction == 0) {
                        throw zeroStep();
                    }
                    return Stream.iterate(
                                    a[0],
                                    time -> direction > 0
                                            ? (Long) time <= (Long) a[1]
                                            : (Long) time >= (Long) a[1],
                                    time -> advanced(time, step.apply(time), direction))
                            .map(time -> new Object[] {time})
                            .iterator();
                });
    }

    /**
     * A step such as 1 month -30 days, or any step from infinity, may not get closer to the end.
     */
    private static Object advanced(Object time, Object next, int direction) {
        if (direction > 0 ? (Long) next <= (Long) time : (Long) next >= (Long) time) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "the step does not advance the series");
        }
        return next;
    }

    private static SqlException zeroStep() {
        return new SqlException(SqlState.INVALID_PARAMETER_VALUE, "step size cannot equal zero");
    }

    /** Each element, a number, with its place. Source: PostgreSQL's {@code information_schema}. */
    private static Optional<SetFunction> expand(SqlType array) {
        return array.kind()
                .element()
                .filter(element -> element.valueClass() == Long.class)
                .map(element -> new SetFunction(
                        EXPAND,
                        List.of(array.base()),
                        List.of(SqlType.of(Types.named("record").orElseThrow())),
                        (arguments, _) -> numbered(((SqlArray) arguments[0]).elements())));
    }

    private static Iterator<Object[]> numbered(List<Object> elements) {
        List<Object[]> rows = new ArrayList<>(elements.size());
        for (Object element : elements) {
            rows.add(new Object[] {
                new RecordValue(
                        List.of(Kind.INT8, Kind.INT8), List.of(element, rows.size() + 1L), true)
            });
        }
        return rows.iterator();
    }

    /** One column for each array. */
    private static Optional<SetFunction> unnest(List<SqlType> arrays) {
        List<SqlType> columns = arrays.stream()
                .flatMap(array -> array.kind().element().stream())
                .map(SqlType::of)
                .toList();
        if (arrays.isEmpty() || columns.size() < arrays.size()) {
            return Optional.empty();
        }
        return Optional.of(new SetFunction(
                UNNEST,
                arrays.stream().map(SqlType::base).toList(),
                columns,
                arrays.size() == 1 ? List.of() : Collections.nCopies(arrays.size(), UNNEST),
                (a, _) -> zipped(a)));
    }

    /** Short arrays are padded with NULLs, and a NULL array counts as empty. */
    private static Iterator<Object[]> zipped(Object[] arrays) {
        List<List<Object>> columns = Arrays.stream(arrays)
                .map(array -> array instanceof SqlArray some ? some.elements() : List.of())
                .toList();
        return IntStream.range(0, columns.stream().mapToInt(List::size).max().orElseThrow())
                .mapToObj(i -> columns.stream()
                        .map(column -> i < column.size() ? column.get(i) : Null.NULL)
                        .toArray())
                .iterator();
    }

    /** The rows of one call. A NULL argument gives none, except to {@code unnest}. */
    public Iterator<Object[]> rows(Object[] arguments, ZoneId zone) {
        return !name.equals(UNNEST)
                        && !(body instanceof ZippedSets)
                        && Arrays.asList(arguments).contains(Null.NULL)
                ? Collections.emptyIterator()
                : body.rows(arguments, zone);
    }

    private SetFunction(String name, List<SqlType> parameters, List<SqlType> columns, Body body) {
        this(name, parameters, columns, List.of(), body);
    }

    /** The functions called {@code name}; none if no function of that name gives rows. */
    public static List<SetFunction> overloads(String name) {
        return BY_NAME.getOrDefault(name, List.of());
    }

    /** All names, in order, for documentation. */
    public static List<String> allNames() {
        List<String> names = new ArrayList<>(BY_NAME.keySet());
        names.addAll(List.of(SUBSCRIPTS, UNNEST));
        return names;
    }

    private static Iterator<Object[]> series(Object start, Object stop, Object step) {
        if ((Long) step == 0) {
            throw zeroStep();
        }
        return new Series((Long) start, (Long) stop, (Long) step);
    }

    /** Counts from one number to another. State: the next one. */
    private static final class Series implements Iterator<Object[]> {
        private final long stop;
        private final long step;
        private long next;
        private boolean isOver;

        Series(long start, long stop, long step) {
            this.next = start;
            this.stop = stop;
            this.step = step;
        }

        @Override
        public boolean hasNext() {
            return !isOver && (step > 0 ? next <= stop : next >= stop);
        }

        @Override
        public Object[] next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            long value = next;
            next += step;
            // Beyond 64 bits there is nothing more to come.
            isOver = step > 0 ? next < value : next > value;
            return new Object[] {value};
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SetFunction function
                && name.equals(function.name)
                && parameters.equals(function.parameters);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name + parameters;
    }
}
