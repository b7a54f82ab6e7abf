package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.ArrayFunctions;
import io.biplane.sql.scalar.Builtins;
import io.biplane.sql.scalar.Builtins.Overload;
import io.biplane.sql.scalar.Function;
import io.biplane.sql.scalar.KeyFunctions;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.scalar.SetFunction;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.json.JsonAccumulator;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.typing.ArrayForms;
import io.biplane.sql.typing.Coercion;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds what a call means: a special form, an aggregate, or a function's overload. */
final class FunctionBinder {
    private final ExprBinder exprs;
    private final Coercion coercion;
    private final AggregateCollector aggregates;

    FunctionBinder(ExprBinder exprs, Coercion coercion, AggregateCollector aggregates) {
        this.exprs = exprs;
        this.coercion = coercion;
        this.aggregates = aggregates;
    }

    Scalar bind(Expr.FunctionCall call) {
        if (Types.isAggregate(call.name())) {
            return aggregates.within(() -> aggregate(call, Optional.empty()));
        }
        if (call.isStar() || call.isDistinct()) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    call.name() + " is not an aggregate function",
                    call.position());
        }
        return switch (call.name()) {
            case "now", "current_timestamp", "transaction_timestamp" ->
                noArguments(call, new Scalar.Now(SqlType.TIMESTAMPTZ));
            case "current_date" -> noArguments(call, now("date"));
            case "localtime", "current_time" -> now("time");
            case "localtimestamp" -> now("timestamp");
            case "clock_timestamp" -> noArguments(call, clock());
            case "date" -> date(call);
            case "if" -> choice(call);
            case "row_to_json" -> new JsonBinder(exprs).row(call);
            case "unique_rowid" -> noArguments(call, Scalar.RowId.ROW_ID);
            case "unordered_unique_rowid" ->
                noArguments(
                        call,
                        new Scalar.Call(KeyFunctions.UNORDERED, List.of(Scalar.RowId.ROW_ID)));
            case KeyFunctions.DATUMS_TO_BYTES -> datumsToBytes(call);
            case "coalesce", "ifnull" -> new Scalar.Coalesce(sameArguments(call, 1));
            case "greatest" -> extreme(call, 1);
            case "least" -> extreme(call, -1);
            case "rollup", "cube", "grouping" ->
                throw Unsupported.GROUPING_SETS.at(call.position()).toException();
            case "to_json", "to_jsonb" -> new JsonBinder(exprs).conversion(call);
            case "json_build_array", "jsonb_build_array" -> new JsonBinder(exprs).array(call);
            case "json_build_object", "jsonb_build_object" -> new JsonBinder(exprs).object(call);
            case "json_extract_path",
                    "jsonb_extract_path",
                    "json_extract_path_text",
                    "jsonb_extract_path_text" -> new JsonBinder(exprs).path(call);
            case "array_to_json" -> new JsonBinder(exprs).ofArray(call);
            case "num_nulls", "num_nonnulls" -> countOfNulls(call);
            case "substring" -> overload(withTypedPattern(call));
            case "power", "pow" -> power(call);
            case "age" -> overload(call.arguments().size() == 1 ? sinceToday(call) : call);
            case "nullif" -> nullIf(call);
            default -> overload(call);
        };
    }

    /**
     * {@code f(x) FILTER (WHERE c)} is {@code f(CASE WHEN c THEN x END)}, since no aggregate looks
     * at NULLs.
     */
    Scalar bind(Expr.Aggregated aggregated) {
        Expr.FunctionCall call = aggregated.call();
        if (aggregated.isWithinGroup()) {
            AggregateForms forms = new AggregateForms(exprs);
            Scalar values = forms.filtered(forms.sorted(aggregated), aggregated.filter());
            return forms.ofSorted(aggregated, add("array_agg", values, call));
        }
        if (!Types.isAggregate(call.name())) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    call.name() + " is not an aggregate function",
                    call.position());
        }
        if (!aggregated.order().isEmpty()) {
            aggregates.orderBy(order(aggregated.order()), call.position());
        }
        return aggregates.within(() -> aggregate(call, aggregated.filter()));
    }

    private List<Scalar.WindowOrder> order(List<Query.Sort> keys) {
        List<Scalar.WindowOrder> order = new ArrayList<>(keys.size());
        for (Query.Sort key : keys) {
            order.add(new Scalar.WindowOrder(
                    exprs.bind(key.expr()),
                    key.isDescending(),
                    key.isNullsFirst().orElse(!key.isDescending())));
        }
        return order;
    }

    /** The texts are collected; the delimiter, one for all, goes between them in the end. */
    private Scalar stringAggregate(Expr.FunctionCall call, Optional<Expr> filter) {
        List<Scalar> arguments = exprs.bind(call.arguments());
        if (call.isStar() || arguments.size() != 2) {
            throw undefined(call, arguments);
        }
        List<Scalar> texts = new ArrayList<>(2);
        for (int i = 0; i < 2; i++) {
            texts.add(coercion.implicit(
                            arguments.get(i),
                            SqlType.STRING,
                            call.arguments().get(i).position())
                    .orElseThrow(() -> undefined(call, arguments)));
        }
        if (!Scalars.isRowIndependent(texts.get(1))) {
            throw Unsupported.CHANGING_DELIMITER.at(call.position()).toException();
        }
        Scalar collected =
                add(call.name(), new AggregateForms(exprs).filtered(texts.get(0), filter), call);
        return new Scalar.Call(ArrayFunctions.JOINED, List.of(collected, texts.get(1)));
    }

    private Scalar aggregate(Expr.FunctionCall call, Optional<Expr> filter) {
        String name = call.name();
        if (name.equals("string_agg")) {
            return stringAggregate(call, filter);
        }
        AggregateForms forms = new AggregateForms(exprs);
        if (call.isStar() && name.equals("count")) {
            return filter.isEmpty()
                    ? aggregates.add(Aggregate.countRows(), call.position())
                    : add(
                            name,
                            forms.filtered(new Scalar.Constant(true, SqlType.BOOL), filter),
                            call);
        }
        Scalar operand = forms.operand(call);
        // Those that keep NULLs get an operand that is NULL only in the rejected rows.
        if (filter.isPresent() && JsonBinder.isAggregate(name)) {
            return add(
                    JsonAccumulator.FILTERED,
                    forms.filtered(JsonBinder.neverNull(operand), filter),
                    call);
        }
        if (filter.isPresent() && name.equals("array_agg")) {
            return add(
                    "array_cat_agg",
                    forms.filtered(ArrayForms.literal(List.of(operand), call.position()), filter),
                    call);
        }
        return add(name, forms.filtered(operand, filter), call);
    }

    private Scalar add(String name, Scalar operand, Expr.FunctionCall call) {
        Aggregate aggregate =
                Aggregate.of(name, operand).orElseThrow(() -> undefined(call, List.of(operand)));
        return aggregates.add(
                call.isDistinct() ? aggregate.distinct() : aggregate, call.position());
    }

    private Scalar datumsToBytes(Expr.FunctionCall call) {
        List<Scalar> arguments = exprs.bind(call.arguments()).stream()
                .map(one -> one.type().kind() == Kind.UNKNOWN
                        ? coercion.implicit(one, SqlType.STRING, call.position())
                                .orElse(one)
                        : one)
                .toList();
        List<Kind> kinds = arguments.stream().map(one -> one.type().kind()).toList();
        if (!kinds.stream().allMatch(Kind::isIndexable)) {
            throw undefined(call, arguments);
        }
        return new Scalar.Call(KeyFunctions.datumsToBytes(kinds), arguments);
    }

    private Scalar power(Expr.FunctionCall call) {
        List<Scalar> arguments = exprs.bind(call.arguments());
        if (arguments.size() != 2) {
            throw undefined(call, arguments);
        }
        return coercion.operator(
                Expr.BinaryOperator.POWER, arguments.get(0), arguments.get(1), call.position());
    }

    /** {@code num_nulls(a, b)} is {@code (a IS NULL)::INT8 + (b IS NULL)::INT8}. */
    private Scalar countOfNulls(Expr.FunctionCall call) {
        int at = call.position();
        boolean isNegated = call.name().equals("num_nonnulls");
        Expr.TypeName integer = new Expr.TypeName("int8", List.of(), false, at);
        return exprs.bind(call.arguments().stream()
                .<Expr>map(one -> new Expr.Cast(
                        new Expr.IsTest(one, Expr.TruthTest.NULL, isNegated, at), integer, at))
                .reduce((sum, one) -> new Expr.Binary(Expr.BinaryOperator.ADD, sum, one, at))
                .orElseThrow(() -> undefined(call, List.of())));
    }

    /** A string literal after the text is a regular expression, not a position. */
    private static Expr.FunctionCall withTypedPattern(Expr.FunctionCall call) {
        List<Expr> given = call.arguments();
        if (given.size() != 2 || !(given.get(1) instanceof Expr.StringLiteral pattern)) {
            return call;
        }
        Expr.TypeName text = new Expr.TypeName("string", List.of(), false, pattern.position());
        return new Expr.FunctionCall(
                call.name(),
                List.of(given.get(0), new Expr.Cast(pattern, text, pattern.position())),
                false,
                false,
                call.position());
    }

    Scalar slice(Expr.Slice slice) {
        int at = slice.position();
        List<Expr> parts = List.of(
                slice.array(),
                slice.low().orElse(new Expr.IntegerLiteral("1", at)),
                slice.high()
                        .orElse(new Expr.IntegerLiteral(String.valueOf(Integer.MAX_VALUE), at)));
        return ofArray(
                new Expr.FunctionCall(ArrayFunctions.SLICE, parts, false, false, at),
                exprs.bind(parts));
    }

    /** {@code age(x)} is {@code age(current_date, x)}. */
    private static Expr.FunctionCall sinceToday(Expr.FunctionCall call) {
        Expr today =
                new Expr.FunctionCall("current_date", List.of(), false, false, call.position());
        return new Expr.FunctionCall(
                "age", List.of(today, call.arguments().get(0)), false, false, call.position());
    }

    /** {@code IF(c, a, b)} is {@code CASE WHEN c THEN a ELSE b END}. */
    private Scalar choice(Expr.FunctionCall call) {
        List<Expr> parts = call.arguments();
        if (parts.size() != 3) {
            throw undefined(call, exprs.bind(parts));
        }
        return exprs.bind(new Expr.Case(
                Optional.empty(),
                List.of(new Expr.When(parts.get(0), parts.get(1))),
                Optional.of(parts.get(2)),
                call.position()));
    }

    private Scalar clock() {
        return coercion.call(
                Builtins.overloads("clock_timestamp").getFirst().function(),
                List.of(new Scalar.Now(SqlType.TIMESTAMPTZ)));
    }

    private Scalar date(Expr.FunctionCall call) {
        if (call.arguments().size() != 1) {
            throw undefined(call, exprs.bind(call.arguments()));
        }
        Expr.TypeName type = new Expr.TypeName("date", List.of(), false, call.position());
        return exprs.bind(new Expr.Cast(call.arguments().getFirst(), type, call.position()));
    }

    private Scalar now(String type) {
        Scalar now = new Scalar.Now(SqlType.TIMESTAMPTZ);
        return coercion.cast(now, SqlType.of(Types.named(type).orElseThrow()), 0, 0);
    }

    private static Scalar noArguments(Expr.FunctionCall call, Scalar scalar) {
        if (!call.arguments().isEmpty()) {
            throw undefined(call, List.of());
        }
        return scalar;
    }

    private List<Scalar> sameArguments(Expr.FunctionCall call, int countMin) {
        if (call.arguments().size() < countMin) {
            throw undefined(call, List.of());
        }
        String name = call.name().toUpperCase(Locale.ROOT);
        List<Scalar> bound = exprs.bind(call.arguments());
        coercion.checkArguments(call, bound);
        return coercion.sameType(bound, name, Positions.starts(call.arguments()));
    }

    private Scalar extreme(Expr.FunctionCall call, int sign) {
        List<Scalar> arguments = sameArguments(call, 1);
        Kind kind = arguments.get(0).type().kind();
        return new Scalar.Call(Builtins.extreme(kind, sign), arguments);
    }

    private Scalar nullIf(Expr.FunctionCall call) {
        List<Scalar> arguments = sameArguments(call, 2);
        if (arguments.size() != 2) {
            throw undefined(call, arguments);
        }
        return new Scalar.Call(Builtins.nullIf(arguments.get(0).type().kind()), arguments);
    }

    /** The array decides the element's type, unless it has none itself. */
    private Scalar append(Expr.FunctionCall call, List<Scalar> arguments) {
        int at = call.position();
        Scalar array = new ArrayForms(coercion).settled(arguments.get(0), arguments.get(1), at);
        Kind kind = array.type().kind().element().orElseThrow(() -> undefined(call, arguments));
        Scalar element = narrowed(arguments.get(1), SqlType.of(kind), at)
                .orElseThrow(() -> undefined(call, arguments));
        return new Scalar.Call(
                ArrayFunctions.find(call.name(), List.of(array.type(), element.type()))
                        .orElseThrow(),
                List.of(array, element));
    }

    /** An INT8 serves as an element of an INT4[], if it fits. */
    private Optional<Scalar> narrowed(Scalar value, SqlType type, int at) {
        return coercion.implicit(value, SqlType.of(type.kind().general()), at)
                .map(general -> coercion.cast(general, type, at, at));
    }

    /** What the arguments have to be beside the array itself. */
    private Scalar ofArray(Expr.FunctionCall call, List<Scalar> arguments) {
        SqlType element = arguments.stream()
                .findFirst()
                .flatMap(array -> array.type().kind().element())
                .map(SqlType::of)
                .orElse(SqlType.STRING);
        List<Scalar> coerced = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            Scalar argument = arguments.get(i);
            SqlType wanted = switch (call.name()) {
                case "array_to_string" -> SqlType.STRING;
                case "array_cat" -> arguments.getFirst().type().base();
                case "array_remove", "array_replace", "array_positions" -> element;
                case "array_position" -> i == 1 ? element : SqlType.INT8;
                default -> SqlType.INT8;
            };
            int position = call.arguments().get(i).position();
            coerced.add(
                    i == 0
                            ? argument
                            : coercion.implicit(argument, wanted, position)
                                    .or(() -> narrowed(argument, wanted, position))
                                    .orElseThrow(() -> undefined(call, arguments)));
        }
        Function function = ArrayFunctions.find(
                        call.name(), coerced.stream().map(Scalar::type).toList())
                .orElseThrow(() -> undefined(call, arguments));
        return new Scalar.Call(function, coerced);
    }

    /**
     * The first overload that takes the arguments as they are, else the first that takes them
     * coerced.
     */
    private Scalar overload(Expr.FunctionCall call) {
        List<Overload> overloads = Builtins.overloads(call.name());
        List<Scalar> arguments = exprs.bind(call.arguments());
        if (call.name().equals("array_append") && arguments.size() == 2) {
            return append(call, arguments);
        }
        if (call.name().equals("array_prepend") && arguments.size() == 2) {
            return append(call, arguments.reversed());
        }
        if (call.name().equals("array_cat") && arguments.size() == 2) {
            return ofArray(call, exprs.sameType(arguments, "ARRAY_CAT", call.position()));
        }
        if (ArrayFunctions.NAMES.contains(call.name())) {
            return ofArray(call, arguments);
        }
        if (call.name().equals(SetFunction.UNNEST) && arguments.size() > 1) {
            // That form exists only in FROM.
            throw undefined(call, arguments);
        }
        Optional<Rel.SetCall> set = setCall(call);
        if (set.isPresent()) {
            if (set.get().function().columns().size() > 1) {
                throw Unsupported.SET_OF_ROWS.at(call.position(), call.name()).toException();
            }
            return aggregates.rowsOf(set.get(), call.position());
        }
        if (overloads.isEmpty()) {
            throw SqlError.of(
                            SqlState.UNDEFINED_FUNCTION, "unknown function: " + call.name() + "()")
                    .at(call.position())
                    .hint(
                            "CockroachDB may have it. docs/reference/sql.md lists the functions that Biplane has.")
                    .toException();
        }
        for (Overload overload : overloads) {
            if (matches(overload.parameters(), overload.isVariadic(), arguments, true)) {
                return coercion.call(
                        overload.function(), coerce(overload.parameters(), arguments, call));
            }
        }
        for (Overload overload : overloads) {
            if (matches(overload.parameters(), overload.isVariadic(), arguments, false)) {
                return coercion.call(
                        overload.function(), coerce(overload.parameters(), arguments, call));
            }
        }
        throw undefined(call, arguments);
    }

    private static boolean matches(
            List<Kind> parameters, boolean isVariadic, List<Scalar> arguments, boolean isExact) {
        if (isVariadic ? arguments.isEmpty() : parameters.size() != arguments.size()) {
            return false;
        }
        for (int i = 0; i < arguments.size(); i++) {
            Kind from = arguments.get(i).type().kind();
            Kind to = parameter(parameters, i);
            boolean isTaken = from == Kind.UNKNOWN
                    || isVariadic && !isExact
                    || (isExact ? Types.isSame(from, to) : Types.isImplicit(from, to));
            if (!isTaken) {
                return false;
            }
        }
        return true;
    }

    private static Kind parameter(List<Kind> parameters, int index) {
        return parameters.get(Math.min(index, parameters.size() - 1));
    }

    private List<Scalar> coerce(
            List<Kind> parameters, List<Scalar> arguments, Expr.FunctionCall call) {
        List<Scalar> coerced = new ArrayList<>(arguments.size());
        for (int i = 0; i < arguments.size(); i++) {
            Scalar argument = arguments.get(i);
            SqlType type = SqlType.of(parameter(parameters, i));
            int position = call.arguments().get(i).position();
            coerced.add(coercion.implicit(argument, type, position)
                    .orElseGet(() ->
                            Coercion.fold(coercion.cast(argument, type, position, position))));
        }
        return coerced;
    }

    /** The call as one that gives rows, if there is such a function; 42883 if it takes others. */
    Optional<Rel.SetCall> setCall(Expr.FunctionCall call) {
        if (SetFunction.isOfArray(call.name())) {
            List<Scalar> arrays = exprs.bind(call.arguments());
            SetFunction function = SetFunction.ofArray(
                            call.name(), arrays.stream().map(Scalar::type).toList())
                    .orElseThrow(() -> undefined(call, arrays));
            return Optional.of(new Rel.SetCall(function, arrays));
        }
        List<SetFunction> overloads = SetFunction.overloads(call.name());
        if (overloads.isEmpty()) {
            return Optional.empty();
        }
        List<Scalar> arguments = exprs.bind(call.arguments());
        for (SetFunction function : overloads) {
            List<Kind> kinds = function.parameters().stream().map(SqlType::kind).toList();
            if (matches(kinds, false, arguments, false)) {
                return Optional.of(new Rel.SetCall(function, coerce(kinds, arguments, call)));
            }
        }
        throw undefined(call, arguments);
    }

    static SqlException undefined(Expr.FunctionCall call, List<Scalar> arguments) {
        StringBuilder kinds = new StringBuilder();
        for (Scalar argument : arguments) {
            kinds.append(kinds.isEmpty() ? "" : ", ")
                    .append(argument.type().kind().sqlName());
        }
        return new SqlException(
                SqlState.UNDEFINED_FUNCTION,
                "unknown signature: " + call.name() + "(" + kinds + ")",
                call.position());
    }
}
