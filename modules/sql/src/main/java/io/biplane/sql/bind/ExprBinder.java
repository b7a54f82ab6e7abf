package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Function;
import io.biplane.sql.scalar.LikePattern;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.RegularExpression;
import io.biplane.sql.scalar.RowFunctions;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.scalar.SharedOperands;
import io.biplane.sql.scalar.SimpleCase;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.typing.ArrayForms;
import io.biplane.sql.typing.Coercion;
import io.biplane.sql.typing.MixedNumbers;
import io.biplane.sql.typing.Parameters;
import io.biplane.sql.typing.TypeNames;
import io.biplane.sql.typing.UserTypes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Binds expressions in one scope. Its only own state is the current depth. */
final class ExprBinder {
    /**
     * Deepest expression tree. Our choice: bounded by the smallest default stack, above any use.
     */
    static final int DEPTH_MAX = 1_000;

    /** Source: PostgreSQL 15 manual §24.2.2.2. */
    private static final List<String> COLLATIONS = List.of("default", "C", "POSIX", "ucs_basic");

    private final Scope scope;
    private final Parameters parameters;
    private final AggregateCollector aggregates;
    private final Coercion coercion;
    private final ArrayForms arrays;
    private final FunctionBinder functions;
    /** Absent where a query cannot be. */
    private final Optional<SubqueryBinder> queries;

    private int depth;

    /** For expressions that have no queries in them. */
    ExprBinder(Scope scope, Parameters parameters, AggregateCollector aggregates) {
        this(scope, parameters, Optional.empty(), aggregates);
    }

    ExprBinder(Scope scope, BindingContext context, AggregateCollector aggregates) {
        this(
                scope,
                context.parameters(),
                Optional.of(new SubqueryBinder(scope, context)),
                aggregates);
    }

    private ExprBinder(
            Scope scope,
            Parameters parameters,
            Optional<SubqueryBinder> queries,
            AggregateCollector aggregates) {
        this.scope = scope;
        this.parameters = parameters;
        this.aggregates = aggregates;
        this.coercion = new Coercion(parameters);
        this.arrays = new ArrayForms(coercion);
        this.functions = new FunctionBinder(this, coercion, aggregates);
        this.queries = queries;
    }

    Coercion coercion() {
        return coercion;
    }

    /** The typed form of {@code expr}. */
    Scalar bind(Expr expr) {
        depth++;
        checkDepth(depth, expr);
        // The links of long chains go around bindOne, whose stack frame is large.
        Scalar bound = Coercion.fold(
                expr instanceof Expr.Binary binary
                        ? binary(binary)
                        : expr instanceof Expr.IsTest is ? isTest(is) : bindOne(expr));
        depth--;
        return bound;
    }

    /** {@code ARRAY[]} takes the type of the first array beside it, as in CockroachDB. */
    List<Scalar> bind(List<Expr> exprs) {
        List<Scalar> bound = new ArrayList<>(exprs.size());
        for (Expr expr : exprs) {
            if (!isEmptyArray(expr)) {
                bound.add(bind(expr));
            }
        }
        for (int i = 0; bound.size() < exprs.size(); i++) {
            if (isEmptyArray(exprs.get(i))) {
                bound.add(i, emptyArray(exprs.get(i), bound.stream().map(Scalar::type)));
            }
        }
        return bound;
    }

    /** The value of {@code expr} for a column, whose type {@code ARRAY[]} takes. */
    Scalar assigned(Expr expr, ColumnDescriptor column) {
        Scalar value = isEmptyArray(expr) ? emptyArray(expr, Stream.of(column.type())) : bind(expr);
        if (!parameters.isOfStoredText()) {
            MixedNumbers.checkQuotient(expr, value, column.type().kind());
        }
        return coercion.assign(value, column, expr.position());
    }

    Scalar condition(Expr expr, String clause) {
        return coercion.condition(bind(expr), clause, Positions.start(expr));
    }

    private Scalar bindOne(Expr expr) {
        return switch (expr) {
            case Expr.ColumnName column -> column(column);
            case Expr.Placeholder placeholder -> parameters.reference(placeholder.number());
            case Expr.Binary binary -> binary(binary);
            case Expr.FunctionCall call ->
                ChangefeedQuery.eventOp(call, scope).orElseGet(() -> functions.bind(call));
            case Expr.IsTest is -> isTest(is);
            case Expr.Unary unary -> unary(unary);
            case Expr.Cast cast -> cast(cast);
            case Expr.Case choice -> choice(choice);
            case Expr.Default _ -> throw misplacedDefault(expr);
            case Expr.Literal literal -> Literals.bind(literal);
            case Expr.Aggregated aggregated -> aggregated(aggregated);
            case Expr.Row _ -> row(expr);
            case Expr _ when RowBinder.isAbout(expr) -> row(expr);
            case Expr.Windowed windowed -> windowed(windowed);
            case Expr.Collate collate -> collate(collate);
            case Expr.Quantified quantified -> quantified(quantified);
            case Expr.Subquery _, Expr.Exists _, Expr.ArrayQuery _ -> query(expr);
            case Expr.IsDistinct is -> isDistinct(is);
            case Expr.Between between -> between(between);
            case Expr.InList in -> in(in);
            case Expr.Like like -> like(like);
            case Expr.ArrayLiteral array -> arrayLiteral(array);
            case Expr.Subscript subscript -> subscript(subscript);
            case Expr.Slice slice -> functions.slice(slice);
            case Expr.Field field -> field(field);
        };
    }

    private Scalar column(Expr.ColumnName column) {
        return aggregates.met(scope.resolve(column), column.position());
    }

    /**
     * The columns of the table that {@code expr} names; none if it names no table of this query.
     */
    List<Scalar.Column> wholeRow(Expr expr) {
        List<Scalar.Column> columns =
                expr instanceof Expr.ColumnName name ? scope.wholeRow(name) : List.of();
        columns.forEach(column -> aggregates.met(column, expr.position()));
        return columns;
    }

    private static SqlException misplacedDefault(Expr expr) {
        return new SqlException(
                SqlState.SYNTAX_ERROR,
                "DEFAULT can only appear in a VALUES list within INSERT or on the right side of a SET",
                expr.position());
    }

    private Scalar aggregated(Expr.Aggregated aggregated) {
        return aggregates.within(() -> functions.bind(aggregated));
    }

    private Scalar row(Expr expr) {
        return new RowBinder(this).bind(expr);
    }

    private Scalar windowed(Expr.Windowed windowed) {
        aggregates.checkWindow(windowed.position());
        return WindowBinder.bind(windowed, this);
    }

    private Scalar subscript(Expr.Subscript subscript) {
        return arrays.subscript(
                bind(subscript.array()),
                bind(subscript.index()),
                Positions.start(subscript.array()),
                subscript.position());
    }

    private Scalar quantified(Expr.Quantified quantified) {
        return switch (quantified.over()) {
            case Expr.QueryQuantity _ -> query(quantified);
            case Expr.ArrayQuantity(Expr array) -> {
                Scalar operand = bind(quantified.operand());
                yield quantified(
                        quantified,
                        operand,
                        arrays.settled(bind(array), operand, quantified.position()));
            }
        };
    }

    /** {@code = ANY} of a known array is IN, which the planner turns into keys. */
    private Scalar quantified(Expr.Quantified quantified, Scalar operand, Scalar array) {
        List<Scalar> known = ArrayForms.constants(array);
        if (quantified.operator() == BinaryOperator.EQ && !quantified.isAll() && !known.isEmpty()) {
            List<Scalar> all = new ArrayList<>(known);
            all.add(0, operand);
            return inList(all, quantified.position());
        }
        ArrayForms.Quantifier quantifier = new ArrayForms.Quantifier(
                quantified.operator(), quantified.isAll(), quantified.position());
        return arrays.quantified(quantifier, operand, array);
    }

    private Scalar arrayLiteral(Expr.ArrayLiteral array) {
        if (array.elements().isEmpty()) {
            throw ArrayForms.emptyLiteral(array.position());
        }
        List<Scalar> elements = coercion.sameType(
                bind(array.elements()), "ARRAY", Positions.starts(array.elements()));
        return ArrayForms.literal(elements, array.position());
    }

    private Scalar query(Expr expr) {
        SubqueryBinder binder = queries.orElseThrow(
                () -> Unsupported.SUBQUERY_HERE.at(expr.position()).toException());
        return binder.bind(expr, this);
    }

    /** A record is a list whose elements have names. */
    private Scalar field(Expr.Field field) {
        Scalar record = bind(field.record());
        List<String> fields = record.type().kind().fields();
        int index = fields.indexOf(field.name()) + 1;
        if (fields.isEmpty()) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    "column notation ." + field.name() + " applied to type "
                            + record.type().kind().sqlName() + ", which is not a composite type",
                    field.position());
        }
        if (index == 0) {
            throw new SqlException(
                    SqlState.UNDEFINED_COLUMN,
                    "could not identify column \"" + field.name() + "\" in record data type",
                    field.position());
        }
        return new Scalar.Call(
                RowFunctions.FIELD,
                List.of(record, new Scalar.Constant(field.name(), SqlType.STRING)));
    }

    private Scalar binary(Expr.Binary binary) {
        if (binary.operator() == BinaryOperator.AND || binary.operator() == BinaryOperator.OR) {
            return logic(binary);
        }
        if (SubqueryBinder.comparesRow(binary)) {
            return query(binary);
        }
        if (RowBinder.isAbout(binary)) {
            return new RowBinder(this).bind(binary);
        }
        if (binary.operator().isMatch()) {
            Scalar text = text(binary.left(), binary);
            Scalar pattern = text(binary.right(), binary);
            return Coercion.fold(new Scalar.Call(
                    RegularExpression.function(binary.operator()), List.of(text, pattern)));
        }
        Coercion.Places places = new Coercion.Places(
                binary.position(), Positions.start(binary.left()), Positions.start(binary.right()));
        if (isEmptyArray(binary.left()) || isEmptyArray(binary.right())) {
            // The path into a JSONB is an array too, which the literal '{}' becomes.
            boolean isPath =
                    isEmptyArray(binary.right()) && binary.operator().symbol().startsWith("#>");
            List<Scalar> sides = bind(List.of(
                    binary.left(),
                    isPath ? new Expr.StringLiteral("{}", places.right()) : binary.right()));
            return coercion.operator(binary.operator(), sides.getFirst(), sides.getLast(), places);
        }
        return coercion.operator(
                binary.operator(), bind(binary.left()), bind(binary.right()), places);
    }

    /** A chain of one operator from its innermost left side out, so that it takes no stack. */
    private Scalar logic(Expr.Binary binary) {
        BinaryOperator operator = binary.operator();
        ArrayDeque<Expr.Binary> chain = new ArrayDeque<>();
        Expr first = binary;
        while (first instanceof Expr.Binary link && link.operator() == operator) {
            chain.push(link);
            checkDepth(depth + chain.size(), link);
            first = link.left();
        }
        depth += chain.size();
        Scalar all = condition(first, operator.symbol());
        depth -= chain.size();
        for (Expr.Binary link : chain) {
            Scalar next = condition(link.right(), operator.symbol());
            all = Coercion.fold(
                    operator == BinaryOperator.AND
                            ? new Scalar.And(all, next)
                            : new Scalar.Or(all, next));
        }
        return all;
    }

    private static void checkDepth(int depth, Expr expr) {
        if (depth > DEPTH_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX,
                    "expression nests deeper than " + DEPTH_MAX + " levels",
                    expr.position());
        }
    }

    private Scalar text(Expr side, Expr.Binary binary) {
        Scalar bound = bind(side);
        return coercion.implicit(bound, SqlType.STRING, side.position())
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_FUNCTION,
                        "unsupported comparison operator: <"
                                + bound.type().kind().sqlName() + "> "
                                + binary.operator().symbol() + " <string>",
                        binary.position()));
    }

    /** Text is ordered by code point, which the collations named so agree to. */
    private Scalar collate(Expr.Collate collate) {
        if (!COLLATIONS.contains(collate.collation())) {
            throw Unsupported.COLLATION
                    .at(collate.position(), collate.collation())
                    .toException();
        }
        Scalar operand = bind(collate.operand());
        return coercion.implicit(operand, SqlType.STRING, collate.position())
                .orElseThrow(() -> new SqlException(
                        SqlState.DATATYPE_MISMATCH,
                        "collations are not supported by type "
                                + operand.type().kind().sqlName(),
                        collate.position()));
    }

    /** The call as one that gives rows, if there is such a function; 42883 if it takes others. */
    Optional<Rel.SetCall> setCall(Expr.FunctionCall call) {
        return functions.setCall(call);
    }

    /** {@code left operator right} with both sides brought to what it takes; 42883 if none does. */
    Scalar operator(BinaryOperator operator, Scalar left, Scalar right, int position) {
        return coercion.operator(operator, left, right, position);
    }

    private Scalar unary(Expr.Unary unary) {
        return switch (unary.operator()) {
            case NOT -> not(condition(unary.operand(), "NOT"));
            case PLUS -> coercion.signed(bind(unary.operand()), false, unary.position());
            case MINUS -> negated(unary);
            case COMPLEMENT -> coercion.complement(bind(unary.operand()), unary.position());
        };
    }

    static Scalar not(Scalar condition) {
        return Coercion.fold(new Scalar.Call(Operators.NOT, List.of(condition)));
    }

    private Scalar negated(Expr.Unary unary) {
        if (unary.operand() instanceof Expr.IntegerLiteral literal
                && literal.digits().equals("9223372036854775808")) {
            return new Scalar.Constant(Long.MIN_VALUE, SqlType.INT8);
        }
        return coercion.signed(bind(unary.operand()), true, unary.position());
    }

    /** A chain of casts from the inside out, as {@link #logic}. */
    private Scalar cast(Expr.Cast outermost) {
        ArrayDeque<Expr.Cast> chain = new ArrayDeque<>();
        Expr first = outermost;
        while (first instanceof Expr.Cast link) {
            chain.push(link);
            checkDepth(depth + chain.size(), link);
            first = link.operand();
        }
        depth += chain.size();
        Scalar value = isEmptyArray(first)
                ? emptyArray(first, Stream.of(type(chain.element().type())))
                : bind(first);
        depth -= chain.size();
        for (Expr.Cast link : chain) {
            SqlType type = type(link.type());
            value = link.isAnnotation()
                    ? Annotations.bind(value, type.base(), link, coercion)
                    : Coercion.fold(
                            coercion.cast(value, type, link.operand().position(), link.position()));
        }
        return value;
    }

    /** A CHECK or an index predicate has no catalog, and finds the enums of its table's columns. */
    private SqlType type(Expr.TypeName name) {
        return TypeNames.resolve(
                name,
                text -> parameters.userTypes() == UserTypes.NONE
                        ? UserTypes.among(IntStream.range(0, scope.width())
                                        .mapToObj(i -> scope.column(i).type())
                                        .toList())
                                .find(text)
                        : parameters.userTypes().find(text));
    }

    private static boolean isEmptyArray(Expr expr) {
        return expr instanceof Expr.ArrayLiteral array && array.elements().isEmpty();
    }

    /** An empty array takes the first array type that its surroundings offer. */
    private static Scalar emptyArray(Expr array, Stream<SqlType> offered) {
        SqlType target = offered.filter(type -> type.kind().element().isPresent())
                .findFirst()
                .orElseThrow(() -> ArrayForms.emptyLiteral(array.position()));
        return new Scalar.Constant(SqlArray.EMPTY, target);
    }

    private Scalar choice(Expr.Case choice) {
        List<Scalar> conditions = new ArrayList<>();
        List<Scalar> results = new ArrayList<>();
        List<Expr> places = new ArrayList<>();
        Optional<Scalar> operand = choice.operand().map(this::bind);
        RowBinder.checkRepeated(operand.stream().toList(), "operand of CASE", choice.position());
        boolean isVolatile =
                operand.filter(value -> Scalars.any(value, Scalars::isVolatile)).isPresent();
        for (Expr.When when : choice.whens()) {
            conditions.add(
                    isVolatile
                            ? bind(when.condition())
                            : operand.isPresent()
                                    ? operator(
                                            BinaryOperator.EQ,
                                            operand.get(),
                                            bind(when.condition()),
                                            when.condition().position())
                                    : condition(when.condition(), "CASE WHEN"));
            results.add(bind(when.result()));
            places.add(when.result());
        }
        // As PostgreSQL, which compares the other results with that of ELSE.
        results.add(
                0,
                choice.otherwise()
                        .map(this::bind)
                        .orElse(new Scalar.Constant(Null.NULL, SqlType.UNKNOWN)));
        places.add(0, choice.otherwise().orElse(choice));
        List<Scalar> same = coercion.sameType(results, "CASE", Positions.starts(places));
        return isVolatile
                ? simpleCase(operand.orElseThrow(), conditions, same, choice.position())
                : new Scalar.Choice(conditions, same.subList(1, same.size()), same.get(0));
    }

    /** @param results that of ELSE, then one for each value */
    private Scalar simpleCase(
            Scalar operand, List<Scalar> values, List<Scalar> results, int position) {
        List<Scalar> compared = new ArrayList<>(values);
        compared.add(0, operand);
        List<Scalar> same = sameType(compared, "CASE", position);
        List<Scalar> arguments = new ArrayList<>();
        for (int i = 0; i < same.size(); i++) {
            arguments.addAll(List.of(same.get(i), results.get(i)));
        }
        return new Scalar.Call(
                SimpleCase.of(same.get(0).type().kind(), results.get(0).type().kind()), arguments);
    }

    /** All of {@code items} brought to one kind; 42804 if there is none. */
    List<Scalar> sameType(List<Scalar> items, String what, int position) {
        return coercion.sameType(items, what, index -> position);
    }

    private Scalar isTest(Expr.IsTest is) {
        Function test = switch (is.test()) {
            case NULL, UNKNOWN -> Operators.IS_NULL;
            case TRUE -> Operators.IS_TRUE;
            case FALSE -> Operators.IS_FALSE;
        };
        Scalar operand = is.test() == Expr.TruthTest.NULL
                ? bind(is.operand())
                : condition(is.operand(), "IS " + is.test());
        if (RowFunctions.isRow(operand.type().kind())) {
            return new Scalar.Call(
                    is.isNegated() ? RowFunctions.IS_NOT_NULL : RowFunctions.IS_NULL,
                    List.of(operand));
        }
        if (operand instanceof Scalar.Parameter && operand.type().kind() == Kind.UNKNOWN) {
            operand = coercion.implicit(operand, SqlType.STRING, is.position()).orElse(operand);
        }
        Scalar result = Coercion.fold(new Scalar.Call(test, List.of(operand)));
        return is.isNegated() ? not(result) : result;
    }

    private Scalar isDistinct(Expr.IsDistinct is) {
        List<Scalar> sides = sameType(
                List.of(bind(is.left()), bind(is.right())), "IS DISTINCT FROM", is.position());
        Function function = Operators.isDistinct(sides.get(0).type().kind());
        Scalar result = Coercion.fold(new Scalar.Call(function, sides));
        return is.isNegated() ? not(result) : result;
    }

    private Scalar between(Expr.Between between) {
        Expr.Range range = between.range();
        SharedOperands shared = new SharedOperands();
        Scalar operand = shared.share(bind(range.operand()));
        Scalar low = shared.share(bind(range.low()));
        Scalar high = shared.share(bind(range.high()));
        RowBinder.checkRepeated(List.of(operand, low, high), "BETWEEN", between.position());
        Scalar result = inRange(operand, low, high, between.position());
        if (between.isSymmetric()) {
            result = new Scalar.Or(result, inRange(operand, high, low, between.position()));
        }
        return shared.around(between.isNegated() ? not(Coercion.fold(result)) : result);
    }

    private Scalar inRange(Scalar operand, Scalar low, Scalar high, int position) {
        return new Scalar.And(
                operator(BinaryOperator.GE, operand, low, position),
                operator(BinaryOperator.LE, operand, high, position));
    }

    private Scalar in(Expr.InList in) {
        List<Scalar> all = new ArrayList<>(in.items().size() + 1);
        all.add(bind(in.operand()));
        all.addAll(bind(in.items()));
        Scalar result = inList(all, in.position());
        return in.isNegated() ? not(Coercion.fold(result)) : result;
    }

    /** @param all the operand, then the items */
    private Scalar inList(List<Scalar> all, int position) {
        List<Scalar> same = sameType(all, "IN", position);
        return new Scalar.InList(same.get(0), same.subList(1, same.size()));
    }

    private Scalar like(Expr.Like like) {
        List<Scalar> sides = new ArrayList<>(2);
        for (Expr side : List.of(like.operand(), like.pattern())) {
            Scalar bound = bind(side);
            sides.add(coercion.implicit(bound, SqlType.STRING, side.position())
                    .orElseThrow(() -> new SqlException(
                            SqlState.UNDEFINED_FUNCTION,
                            "unsupported comparison operator: <"
                                    + bound.type().kind().sqlName() + "> LIKE <string>",
                            like.position())));
        }
        Scalar result = Coercion.fold(
                new Scalar.Call(LikePattern.function(like.isCaseInsensitive()), sides));
        return like.isNegated() ? not(result) : result;
    }
}
