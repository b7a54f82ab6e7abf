package io.biplane.sql.types.registry;

import io.biplane.sql.types.AggregateSignature;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Conversion.Context;
import io.biplane.sql.types.InetKind;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Kind.Category;
import io.biplane.sql.types.Moments;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.ArrayAccumulator;
import io.biplane.sql.types.array.ArrayKind;
import io.biplane.sql.types.array.Collected;
import io.biplane.sql.types.array.ElementsKind;
import io.biplane.sql.types.array.RecordKind;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.array.VectorKind;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.json.JsonAccumulator;
import io.biplane.sql.types.json.JsonKind;
import io.biplane.sql.types.json.JsonOperators;
import io.biplane.sql.types.json.JsonValues;
import io.biplane.sql.types.json.JsonbKind;
import io.biplane.sql.types.system.ObjectNames;
import io.biplane.sql.types.system.OidKind;
import io.biplane.sql.types.system.RegisteredKind;
import io.biplane.sql.types.text.CharKind;
import io.biplane.sql.types.text.InternalCharKind;
import io.biplane.sql.types.text.NameKind;
import io.biplane.sql.types.time.DateKind;
import io.biplane.sql.types.time.IntervalKind;
import io.biplane.sql.types.time.TimeKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * All kinds of values, and what they bring along, found by name, object id or signature. Filled
 * once, in the order of the list below, and never changed: a new kind is a class and an entry here.
 */
public final class Types {
    private static final Kind REGPROC = new RegisteredKind("regproc", 24, 1008, ObjectNames.NONE);

    private static final List<Kind> SCALARS = List.of(
            Kind.BOOL,
            Kind.INT8,
            Kind.INT4,
            Kind.INT2,
            Kind.FLOAT8,
            Kind.FLOAT4,
            Kind.DECIMAL,
            Kind.STRING,
            Kind.VARCHAR,
            Kind.BYTES,
            Kind.TIMESTAMP,
            Kind.TIMESTAMPTZ,
            Kind.UUID,
            Kind.UNKNOWN,
            DateKind.DATE,
            TimeKind.TIME,
            IntervalKind.INTERVAL,
            JsonbKind.JSONB,
            InetKind.INET,
            CharKind.CHAR,
            NameKind.NAME,
            InternalCharKind.INTERNAL_CHAR,
            OidKind.OID,
            new RegisteredKind("regclass", 2205, 2210, ObjectNames.NONE),
            REGPROC,
            new RegisteredKind("regprocedure", 2202, 2207, ObjectNames.NONE, "-", List.of(REGPROC)),
            new RegisteredKind("regoperator", 2204, 2209, ObjectNames.NONE, "0", List.of()),
            new RegisteredKind("regnamespace", 4089, 4090, ObjectNames.NONE),
            new RegisteredKind("regrole", 4096, 4097, ObjectNames.NONE),
            new RegisteredKind("regtype", 2206, 2211, new TypeNamesById()),
            RecordKind.RECORD,
            new VectorKind("int2vector", 22, 1006, Kind.INT2),
            new VectorKind("oidvector", 30, 1013, OidKind.OID));

    /** Those above, then the arrays of each that has any. */
    private static final List<Kind> ALL = withArrays();

    /** A kind that only parameters are sent as, and the kind that they have in a statement. */
    private record Sent(Kind declared, int oidInStatement) {}

    /** Not among all. */
    private static final List<Sent> SENT = List.of(
            new Sent(JsonKind.JSON, JsonbKind.JSONB.oid()),
            new Sent(new ArrayKind(JsonKind.JSON), JsonbKind.JSONB.arrayOid()));

    private static final TreeMap<String, Kind> BY_NAME = new TreeMap<>();
    /** Source: PostgreSQL {@code access/transam.h}, ids given by hand are below 10,000. */
    private static final Kind[] BY_OID = new Kind[10_000];

    private static final TreeMap<Long, Conversion> CONVERSIONS = new TreeMap<>();
    private static final TreeMap<String, List<OperatorSignature>> OPERATORS = new TreeMap<>();
    private static final TreeMap<String, TreeMap<Integer, AggregateSignature>> AGGREGATES =
            new TreeMap<>();

    /** The aggregates that are made for a kind when they are asked for. */
    private static final List<String> OF_ANY_KIND = List.of(
            "array_agg",
            "array_cat_agg",
            "count",
            "json_agg",
            "json_object_agg",
            "jsonb_agg",
            "jsonb_object_agg",
            "max",
            "min",
            "string_agg");

    static {
        for (Kind kind : ALL) {
            BY_NAME.put(kind.sqlName(), kind);
            kind.aliases().forEach(alias -> BY_NAME.put(alias, kind));
            BY_OID[kind.oid()] = kind;
            kind.conversions()
                    .forEach(conversion ->
                            CONVERSIONS.put(edge(conversion.from(), conversion.to()), conversion));
            kind.operators().forEach(Types::add);
            kind.aggregates().forEach(Types::add);
        }
        Moments.all(RecordKind.RECORD).forEach(Types::add);
        JsonOperators.all(BY_OID[Kind.STRING.arrayOid()]).forEach(Types::add);
    }

    private Types() {}

    private static void add(OperatorSignature operator) {
        OPERATORS
                .computeIfAbsent(operator.symbol(), symbol -> new ArrayList<>())
                .add(operator);
    }

    private static void add(AggregateSignature aggregate) {
        AGGREGATES
                .computeIfAbsent(aggregate.name(), name -> new TreeMap<>())
                .put(aggregate.operand().oid(), aggregate);
    }

    private static List<Kind> withArrays() {
        List<Kind> all = new ArrayList<>(SCALARS);
        for (Kind kind : SCALARS) {
            if (kind.arrayOid() != 0) {
                all.add(new ArrayKind(kind));
            }
        }
        return List.copyOf(all);
    }

    private static long edge(Kind from, Kind to) {
        return (long) from.oid() << Integer.SIZE | to.oid();
    }

    /** All kinds, in the order they are registered. */
    public static List<Kind> all() {
        return ALL;
    }

    /** The kind SQL calls {@code name}, in lower case. */
    public static Optional<Kind> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /** The kind with an id of {@code pg_type}. */
    public static Optional<Kind> withOid(int oid) {
        return oid >= 0 && oid < BY_OID.length
                ? Optional.ofNullable(BY_OID[oid])
                : Optional.empty();
    }

    /** The same of what clients declare parameters with: JSON and its arrays, too. */
    public static Optional<Kind> declaredWith(int oid) {
        return withOid(oid)
                .or(() -> SENT.stream()
                        .map(Sent::declared)
                        .filter(kind -> kind.oid() == oid)
                        .findFirst());
    }

    /** The kind that a parameter which is so declared has within its statement. */
    public static Kind inStatement(Kind declared) {
        for (Sent sent : SENT) {
            if (sent.declared() == declared) {
                return BY_OID[sent.oidInStatement()];
            }
        }
        return declared;
    }

    /**
     * How {@code from} becomes {@code to}; empty if a cast makes no sense. Through text everything
     * can go, as in PostgreSQL: to it by assignment, from it when asked.
     */
    public static Optional<Conversion> conversion(Kind from, Kind to) {
        if (from.equals(to)) {
            return Optional.of(new Conversion(from, to, Context.IMPLICIT, Conversion.SAME));
        }
        Conversion declared = CONVERSIONS.get(edge(from, to));
        if (declared != null) {
            return Optional.of(declared);
        }
        if (from instanceof ElementsKind && to instanceof ElementsKind) {
            return conversion(from.element().orElseThrow(), to.element().orElseThrow())
                    .map(ofElements -> ElementsKind.conversion(from, to, ofElements));
        }
        if (from == Kind.UNKNOWN) {
            return Optional.of(
                    new Conversion(from, to, Context.IMPLICIT, value -> to.parse((String) value)));
        }
        if (to.category() == Category.STRING || to == Kind.UNKNOWN) {
            return Optional.of(new Conversion(
                    from, to, Context.ASSIGNMENT, value -> to.parse(from.toText(value))));
        }
        return from.category() == Category.STRING
                ? Optional.of(new Conversion(
                        from, to, Context.EXPLICIT, value -> to.parse(from.toText(value))))
                : Optional.empty();
    }

    /** Whether {@code from} becomes {@code to} in an expression without being asked to. */
    public static boolean isImplicit(Kind from, Kind to) {
        return conversion(from, to)
                .filter(conversion -> conversion.context() == Context.IMPLICIT)
                .isPresent();
    }

    /** Whether values of {@code from} are values of {@code to}, as they are. */
    public static boolean isSame(Kind from, Kind to) {
        return conversion(from, to)
                .filter(found -> found.context() == Context.IMPLICIT && found.isSame())
                .isPresent();
    }

    /**
     * The kind that values of both can be compared as; empty if there is none. Source: PostgreSQL
     * 15 manual §10.5, with the general kinds of CockroachDB.
     */
    public static Optional<Kind> common(Kind left, Kind right) {
        if (left == right || right == Kind.UNKNOWN) {
            return Optional.of(left);
        }
        if (left == Kind.UNKNOWN) {
            return Optional.of(right);
        }
        Kind a = left.general();
        Kind b = right.general();
        if (a == b || isImplicit(b, a)) {
            return Optional.of(a);
        }
        return isImplicit(a, b) ? Optional.of(b) : Optional.empty();
    }

    /**
     * The operator that {@code symbol} means between the two; comparisons are none, every kind has
     * them.
     */
    public static Optional<OperatorSignature> infix(String symbol, Kind left, Kind right) {
        Optional<Kind> ofEnums = Stream.of(left, right)
                .filter(kind -> kind.isUserDefined() && kind.element().isPresent())
                .findFirst();
        if (ofEnums.isPresent()) {
            return new OperatorSearch(ofEnums.get().operators().stream()
                            .filter(operator -> operator.symbol().equals(symbol))
                            .toList())
                    .infix(left, right);
        }
        OperatorSearch search = search(symbol);
        boolean areReal = (left == Kind.FLOAT4 || right == Kind.FLOAT4)
                && common(left, right).equals(Optional.of(Kind.FLOAT4));
        return areReal
                ? search.infix(Kind.FLOAT4, Kind.FLOAT4)
                : search.infix(left.general(), right.general());
    }

    /** The kind of arrays of {@code element}; empty if there are none. */
    public static Optional<Kind> arrayOf(Kind element) {
        if (element.isUserDefined() && element.arrayOid() != 0) {
            return Optional.of(new ArrayKind(element));
        }
        return element.arrayOid() == 0 ? Optional.empty() : withOid(element.arrayOid());
    }

    /** The kind of arrays of an enum. */
    public static Kind arrayOf(EnumType element) {
        return new ArrayKind(element.kind());
    }

    /** The operator that {@code symbol} means before {@code operand}. */
    public static Optional<OperatorSignature> prefix(String symbol, Kind operand) {
        return search(symbol).prefix(operand == Kind.FLOAT4 ? operand : operand.general());
    }

    private static OperatorSearch search(String symbol) {
        return new OperatorSearch(OPERATORS.getOrDefault(symbol, List.of()));
    }

    /** Whether {@code name} is an aggregate of any kind. */
    public static boolean isAggregate(String name) {
        return AGGREGATES.containsKey(name) || OF_ANY_KIND.contains(name);
    }

    /** The names of all aggregates. */
    public static TreeSet<String> aggregateNames() {
        TreeSet<String> names = new TreeSet<>(AGGREGATES.keySet());
        names.addAll(OF_ANY_KIND);
        return names;
    }

    /** The aggregate called {@code name} over values of {@code operand}, if there is one. */
    public static Optional<AggregateSignature> aggregate(String name, Kind operand) {
        return switch (name) {
            case "array_agg" ->
                arrayOf(operand)
                        .map(array -> new AggregateSignature(
                                name, operand, array, () -> new ArrayAccumulator(true)));
            // The texts of a group; what stands between them is put in when all are there.
            case "string_agg" ->
                arrayOf(operand)
                        .filter(array -> operand.category() == Category.STRING)
                        .map(array -> new AggregateSignature(
                                name, operand, array, () -> new ArrayAccumulator(false)));
            case "json_agg", "jsonb_agg", JsonAccumulator.FILTERED ->
                Optional.of(new AggregateSignature(
                        name,
                        operand,
                        JsonbKind.JSONB,
                        () -> new JsonAccumulator(
                                operand, !name.equals(JsonAccumulator.FILTERED))));
            case "array_cat_agg" ->
                operand.element()
                        .map(_ -> new AggregateSignature(
                                name,
                                operand,
                                operand,
                                () -> new Collected(arrays -> new SqlArray(arrays.stream()
                                        .flatMap(array -> ((SqlArray) array).elements().stream())
                                        .toList()))));
            // The operand is an object with a row's key and value.
            case "json_object_agg", "jsonb_object_agg" ->
                Optional.of(new AggregateSignature(
                                name, operand, operand, () -> new Collected(JsonValues::merged)))
                        .filter(_ -> operand == JsonbKind.JSONB);
            case "count" -> Optional.of(AggregateSignature.count(operand));
            case "min" -> Optional.of(AggregateSignature.extreme(name, operand, -1));
            case "max" -> Optional.of(AggregateSignature.extreme(name, operand, 1));
            default ->
                Optional.ofNullable(
                        AGGREGATES.getOrDefault(name, new TreeMap<>()).get(operand.oid()));
        };
    }

    /** CHAR without a length. */
    public static SqlType paddedText() {
        return SqlType.of(CharKind.CHAR);
    }
}
