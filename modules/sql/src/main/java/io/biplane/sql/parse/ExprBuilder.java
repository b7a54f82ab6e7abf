package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.ast.Expr.TruthTest;
import io.biplane.sql.ast.Expr.TypeName;
import io.biplane.sql.ast.Expr.UnaryOperator;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Parse trees of expressions to {@link Expr}. Remembers only the highest placeholder it met. */
final class ExprBuilder {
    private boolean hasSubquery;
    private final LiteralBuilder literals = new LiteralBuilder();
    private final TypeBuilder types = new TypeBuilder(literals);
    private final QueryBuilder queries = new QueryBuilder(this);

    int placeholderCount() {
        return literals.placeholderCount();
    }

    Expr.Placeholder placeholder(Token token) {
        return literals.placeholder(token, token.getStartIndex() + 1);
    }

    /** Builds the queries within expressions, and whole ones. */
    boolean hasSubquery() {
        return hasSubquery;
    }

    private Statement.Select subquery(BiplaneSqlParser.SelectContext context) {
        hasSubquery = true;
        return queries.select(context);
    }

    QueryBuilder queries() {
        return queries;
    }

    List<Expr> exprs(List<BiplaneSqlParser.ExprContext> contexts) {
        List<Expr> exprs = new ArrayList<>(contexts.size());
        for (BiplaneSqlParser.ExprContext context : contexts) {
            exprs.add(expr(context));
        }
        return exprs;
    }

    Optional<Expr> optional(BiplaneSqlParser.ExprContext context) {
        return context == null ? Optional.empty() : Optional.of(expr(context));
    }

    /**
     * Operands are taken from one list: to ask the context for each is quadratic in a long chain.
     */
    Expr expr(BiplaneSqlParser.ExprContext context) {
        List<BiplaneSqlParser.AndExprContext> operands = context.andExpr();
        Expr left = and(operands.get(0));
        for (int i = 1; i < operands.size(); i++) {
            Expr right = and(operands.get(i));
            left = new Expr.Binary(BinaryOperator.OR, left, right, operatorPosition(context, i));
        }
        return left;
    }

    private Expr and(BiplaneSqlParser.AndExprContext context) {
        List<BiplaneSqlParser.NotExprContext> operands = context.notExpr();
        Expr left = not(operands.get(0));
        for (int i = 1; i < operands.size(); i++) {
            Expr right = not(operands.get(i));
            left = new Expr.Binary(BinaryOperator.AND, left, right, operatorPosition(context, i));
        }
        return left;
    }

    private Expr not(BiplaneSqlParser.NotExprContext context) {
        if (context.notExpr() != null) {
            return new Expr.Unary(
                    UnaryOperator.NOT, not(context.notExpr()), Names.position(context));
        }
        return is(context.isExpr());
    }

    private Expr is(BiplaneSqlParser.IsExprContext context) {
        Expr operand = comparison(context.comparison());
        for (BiplaneSqlParser.IsSuffixContext suffix : context.isSuffix()) {
            int position = Names.position(suffix);
            boolean isNegated = suffix.NOT() != null || suffix.NOTNULL() != null;
            operand = suffix.DISTINCT() != null
                    ? new Expr.IsDistinct(
                            operand, comparison(suffix.comparison()), isNegated, position)
                    : new Expr.IsTest(operand, truthTest(suffix), isNegated, position);
        }
        return operand;
    }

    private static TruthTest truthTest(BiplaneSqlParser.IsSuffixContext suffix) {
        if (suffix.TRUE() != null) {
            return TruthTest.TRUE;
        }
        if (suffix.FALSE() != null) {
            return TruthTest.FALSE;
        }
        return suffix.UNKNOWN() != null ? TruthTest.UNKNOWN : TruthTest.NULL;
    }

    private Expr comparison(BiplaneSqlParser.ComparisonContext context) {
        Expr left = range(context.rangeExpr(0));
        if (context.getChildCount() == 1) {
            return left;
        }
        Token token = ((TerminalNode) context.getChild(1)).getSymbol();
        int position = token.getStartIndex() + 1;
        return context.quantified() != null
                ? quantified(operator(token), left, context.quantified(), position)
                : new Expr.Binary(operator(token), left, range(context.rangeExpr(1)), position);
    }

    private Expr quantified(
            BinaryOperator operator,
            Expr operand,
            BiplaneSqlParser.QuantifiedContext context,
            int position) {
        Expr.Quantity over = context.select() != null
                ? new Expr.QueryQuantity(subquery(context.select()))
                : new Expr.ArrayQuantity(expr(context.expr()));
        return new Expr.Quantified(operator, operand, context.ALL() != null, over, position);
    }

    private Expr range(BiplaneSqlParser.RangeExprContext context) {
        Expr operand = concat(context.concat());
        BiplaneSqlParser.RangeSuffixContext suffix = context.rangeSuffix();
        if (suffix == null) {
            return operand;
        }
        int position = Names.position(suffix);
        boolean isNegated = suffix.NOT() != null;
        if (suffix.BETWEEN() != null) {
            Expr.Range range =
                    new Expr.Range(operand, concat(suffix.concat(0)), concat(suffix.concat(1)));
            return new Expr.Between(range, isNegated, suffix.SYMMETRIC() != null, position);
        }
        if (suffix.IN() != null) {
            if (suffix.select() != null) {
                return new Expr.Quantified(
                        isNegated ? BinaryOperator.NE : BinaryOperator.EQ,
                        operand,
                        isNegated,
                        new Expr.QueryQuantity(subquery(suffix.select())),
                        position);
            }
            return new Expr.InList(operand, exprs(suffix.expr()), isNegated, position);
        }
        if (suffix.likeAny() != null) {
            return quantified(
                    likeOperator(suffix.ILIKE() != null, isNegated),
                    operand,
                    suffix.likeAny().quantified(),
                    position);
        }
        List<Expr> parts = suffix.concat().stream().map(this::concat).toList();
        // As in PostgreSQL, a function rewrites the pattern for a plain operator.
        if (suffix.SIMILAR() != null) {
            Expr pattern =
                    new Expr.FunctionCall("similar_to_escape", parts, false, false, position);
            return new Expr.Binary(
                    isNegated ? BinaryOperator.NOT_MATCH : BinaryOperator.MATCH,
                    operand,
                    pattern,
                    position);
        }
        Expr pattern = suffix.ESCAPE() == null
                ? parts.getFirst()
                : new Expr.FunctionCall("like_escape", parts, false, false, position);
        return new Expr.Like(operand, pattern, suffix.ILIKE() != null, isNegated, position);
    }

    private Expr concat(BiplaneSqlParser.ConcatContext context) {
        Expr first = sum(context.sum(0));
        return context.getChildCount() == 1
                ? first
                : chain(
                        first,
                        new ArrayDeque<>(context.children.subList(1, context.getChildCount())),
                        0);
    }

    /** Takes operators and operands from {@code rest} while the operators have {@code rankMin}. */
    private Expr chain(Expr first, ArrayDeque<ParseTree> rest, int rankMin) {
        Expr left = first;
        while (rest.peek() instanceof BiplaneSqlParser.OtherOperatorContext named
                && rank(named) >= rankMin) {
            rest.remove();
            Token token = named.operatorSymbol() == null
                    ? named.getStart()
                    : named.operatorSymbol().getStart();
            int position = Names.position(named);
            // ~~ is LIKE, ~~* is ILIKE, and a leading ! negates them.
            boolean isLike = token.getType() == BiplaneSqlLexer.LIKE_OPERATOR;
            boolean isAnyCase = token.getText().endsWith("*");
            boolean isNegated = token.getText().startsWith("!");
            ParseTree operand = rest.remove();
            if (operand instanceof BiplaneSqlParser.QuantifiedContext over) {
                left = quantified(
                        isLike ? likeOperator(isAnyCase, isNegated) : operator(token),
                        left,
                        over,
                        position);
                continue;
            }
            Expr right = chain(sum((BiplaneSqlParser.SumContext) operand), rest, rank(named) + 1);
            left = isLike
                    ? new Expr.Like(left, right, isAnyCase, isNegated, position)
                    : new Expr.Binary(operator(token), left, right, position);
        }
        return left;
    }

    /** A higher rank binds tighter. Source: CockroachDB docs, "Functions and Operators". */
    private static int rank(BiplaneSqlParser.OtherOperatorContext operator) {
        return switch (operator.getStart().getType()) {
            case BiplaneSqlLexer.SHIFT_LEFT, BiplaneSqlLexer.SHIFT_RIGHT, BiplaneSqlLexer.OVERLAP ->
                4;
            case BiplaneSqlLexer.AMPERSAND -> 3;
            case BiplaneSqlLexer.HASH_SIGN -> 2;
            case BiplaneSqlLexer.PIPE -> 1;
            default -> 0;
        };
    }

    private static BinaryOperator likeOperator(boolean isAnyCase, boolean isNegated) {
        return isAnyCase
                ? isNegated ? BinaryOperator.NOT_ILIKE : BinaryOperator.ILIKE
                : isNegated ? BinaryOperator.NOT_LIKE : BinaryOperator.LIKE;
    }

    private Expr sum(BiplaneSqlParser.SumContext context) {
        List<BiplaneSqlParser.ProductContext> operands = context.product();
        Expr left = product(operands.get(0));
        for (int i = 1; i < operands.size(); i++) {
            left = binary(context, i, left, product(operands.get(i)));
        }
        return left;
    }

    private Expr product(BiplaneSqlParser.ProductContext context) {
        List<BiplaneSqlParser.SignContext> operands = context.sign();
        if (operands.size() == 1) {
            return sign(operands.get(0));
        }
        return new Products(context, operands.stream().map(this::sign).toList()).build();
    }

    private Expr sign(BiplaneSqlParser.SignContext context) {
        if (context.sign() == null) {
            Expr operand = cast(context.castExpr());
            for (BiplaneSqlParser.CollationContext collation : context.collation()) {
                operand = new Expr.Collate(
                        operand, Names.text(collation.anyName()), Names.position(collation));
            }
            return operand;
        }
        int position = Names.position(context);
        Expr operand = sign(context.sign());
        UnaryOperator operator = context.complement() != null
                ? UnaryOperator.COMPLEMENT
                : context.MINUS() != null ? UnaryOperator.MINUS : UnaryOperator.PLUS;
        return new Expr.Unary(operator, operand, position);
    }

    private Expr cast(BiplaneSqlParser.CastExprContext context) {
        Expr operand = subscripted(context.subscripted());
        for (int i = 1; i < context.getChildCount(); i++) {
            if (context.getChild(i) instanceof BiplaneSqlParser.AnnotationContext annotation) {
                TypeName type = typeName(annotation.typeName());
                // A cast of a string literal means the same, and gives stored text one form.
                boolean isCast = operand instanceof Expr.StringLiteral
                        && type.arguments().isEmpty();
                operand = new Expr.Cast(operand, type, !isCast, Names.position(annotation));
            } else if (context.getChild(i) instanceof BiplaneSqlParser.TypeNameContext type) {
                Token colons = ((TerminalNode) context.getChild(i - 1)).getSymbol();
                operand = new Expr.Cast(operand, typeName(type), colons.getStartIndex() + 1);
            }
        }
        return operand;
    }

    private Expr subscripted(BiplaneSqlParser.SubscriptedContext context) {
        Expr operand = primary(context.primary());
        for (int i = 1; i < context.getChildCount(); i++) {
            if (context.getChild(i) instanceof BiplaneSqlParser.FieldContext field) {
                operand =
                        new Expr.Field(operand, Names.text(field.anyName()), Names.position(field));
            } else if (context.getChild(i) instanceof BiplaneSqlParser.SubscriptContext index) {
                operand = index.COLON() == null
                        ? new Expr.Subscript(operand, expr(index.low), Names.position(index.low))
                        : new Expr.Slice(
                                operand,
                                optional(index.low),
                                optional(index.high),
                                Names.position(index));
            }
        }
        return operand;
    }

    private Expr primary(BiplaneSqlParser.PrimaryContext context) {
        int position = Names.position(context);
        if (context.columnName() != null) {
            return columnName(context.columnName());
        }
        if (context.functionCall() != null) {
            return functionCall(context);
        }
        if (context.intervalLiteral() != null) {
            return IntervalLiterals.build(context.intervalLiteral(), literals);
        }
        if (context.clockFunction() != null) {
            return clock(context.clockFunction(), position);
        }
        if (context.caseExpr() != null) {
            return caseExpr(context.caseExpr(), position);
        }
        if (context.CAST() != null) {
            return new Expr.Cast(expr(context.expr(0)), typeName(context.typeName()), position);
        }
        if (context.bareFunction() != null) {
            return new Expr.FunctionCall(
                    Names.text(context.bareFunction()), List.of(), false, false, position);
        }
        if (context.SUBSTRING() != null) {
            return substring(context, position);
        }
        if (context.EXTRACT() != null || context.POSITION() != null || context.precision != null) {
            return standardCall(context, position);
        }
        if (context.TRIM() != null) {
            return trim(context, position);
        }
        if (context.scalarType() != null) {
            TypeName type = types.scalarType(context.scalarType(), false);
            Expr text = new Expr.StringLiteral(Names.string(context.string()), position);
            return new Expr.Cast(text, type, position);
        }
        if (context.select() != null) {
            Statement.Select query = subquery(context.select());
            if (context.EXISTS() != null) {
                return new Expr.Exists(query, position);
            }
            return context.ARRAY() != null
                    ? new Expr.ArrayQuery(query, position)
                    : new Expr.Subquery(query, position);
        }
        if (context.ARRAY() != null) {
            return new Expr.ArrayLiteral(
                    context.expr().stream().map(this::expr).toList(), position);
        }
        if (!context.expr().isEmpty()) {
            return context.expr().size() > 1
                    ? new Expr.Row(exprs(context.expr()), position)
                    : expr(context.expr(0));
        }
        return literals.literal(context, position);
    }

    private Expr clock(BiplaneSqlParser.ClockFunctionContext context, int position) {
        String type = context.LOCALTIMESTAMP() != null ? "timestamp" : "time";
        String name = context.CURRENT_TIME() != null ? "current_time" : "local" + type;
        Expr call = new Expr.FunctionCall(name, List.of(), false, false, position);
        if (context.precision == null) {
            return call;
        }
        List<Integer> digits = List.of(literals.smallNumber(context.precision));
        return new Expr.Cast(call, new TypeName(type, digits, false, position), position);
    }

    private Expr functionCall(BiplaneSqlParser.PrimaryContext context) {
        BiplaneSqlParser.FunctionCallContext called = context.functionCall();
        Expr.FunctionCall call = call(called);
        Optional<Expr> filter = queries.where(context.where());
        List<BiplaneSqlParser.OrderItemContext> order = called.orderItem();
        if (Expr.Aggregated.WITHIN_GROUP.contains(call.name())) {
            if (context.withinGroup() == null || !order.isEmpty()) {
                throw new SqlException(
                        SqlState.WRONG_OBJECT_TYPE,
                        "WITHIN GROUP is required for ordered-set aggregate " + call.name(),
                        call.position());
            }
            order = context.withinGroup().orderItem();
        } else if (context.withinGroup() != null) {
            throw Unsupported.WITHIN_GROUP
                    .at(Names.position(context.withinGroup()), call.name())
                    .toException();
        }
        Expr whole = order.isEmpty() && filter.isEmpty()
                ? call
                : new Expr.Aggregated(call, queries.sorts(order), filter);
        if (context.OVER() != null) {
            return new WindowBuilder(this).over(whole, context);
        }
        boolean isRow = called.functionName().getText().equalsIgnoreCase("row")
                && whole instanceof Expr.FunctionCall
                && !call.isStar()
                && !call.isDistinct();
        return isRow ? new Expr.Row(call.arguments(), call.position()) : whole;
    }

    /** A call in FROM, where no ORDER BY belongs into the parentheses. */
    Expr.FunctionCall plainCall(BiplaneSqlParser.FunctionCallContext context) {
        if (!context.orderItem().isEmpty()) {
            throw SqlParser.syntaxError(context.ORDER().getSymbol());
        }
        return call(context);
    }

    private Expr.FunctionCall call(BiplaneSqlParser.FunctionCallContext context) {
        int position = Names.position(context);
        BiplaneSqlParser.FunctionNameContext function = context.functionName();
        String name = function.name().isEmpty() || function.CURRENT_SCHEMA() != null
                ? Names.text(function)
                : Names.dotted(function.name());
        if (context.PLACING() != null && !name.equals("overlay")) {
            throw SqlParser.syntaxError(context.PLACING().getSymbol());
        }
        return new Expr.FunctionCall(
                name.startsWith("pg_catalog.") ? name.substring("pg_catalog.".length()) : name,
                exprs(context.expr()),
                context.STAR() != null,
                context.DISTINCT() != null,
                position);
    }

    /** The standard's {@code substring(s from a for b)} and the plain form are one function. */
    private Expr substring(BiplaneSqlParser.PrimaryContext context, int position) {
        List<Expr> arguments = exprs(context.expr());
        if (context.FOR() != null && context.FROM() == null) {
            arguments.add(1, new Expr.IntegerLiteral("1", position));
        }
        return new Expr.FunctionCall("substring", arguments, false, false, position);
    }

    /** EXTRACT, POSITION and CURRENT_TIMESTAMP(p), as the plain calls that they stand for. */
    private Expr standardCall(BiplaneSqlParser.PrimaryContext context, int position) {
        if (context.precision != null) {
            List<Integer> digits = List.of(literals.smallNumber(context.precision));
            return new Expr.Cast(
                    new Expr.FunctionCall("current_timestamp", List.of(), false, false, position),
                    new TypeName("timestamptz", digits, false, position),
                    position);
        }
        if (context.POSITION() != null) {
            List<Expr> arguments = List.of(concat(context.concat(1)), concat(context.concat(0)));
            return new Expr.FunctionCall("position", arguments, false, false, position);
        }
        String field = context.name() == null
                ? Names.string(context.string())
                : Names.text(context.name());
        List<Expr> arguments =
                List.of(new Expr.StringLiteral(field, position), expr(context.expr(0)));
        return new Expr.FunctionCall("extract", arguments, false, false, position);
    }

    /** The characters to be taken off come first in the standard's form. */
    private Expr trim(BiplaneSqlParser.PrimaryContext context, int position) {
        List<Expr> arguments = exprs(context.expr());
        if (context.FROM() != null) {
            Collections.reverse(arguments);
        }
        String name = context.LEADING() != null
                ? "ltrim"
                : context.TRAILING() != null ? "rtrim" : "btrim";
        return new Expr.FunctionCall(name, arguments, false, false, position);
    }

    private Expr columnName(BiplaneSqlParser.ColumnNameContext context) {
        List<String> parts = context.name().stream().map(Names::text).toList();
        int last = parts.size() - 1;
        return new Expr.ColumnName(
                parts.subList(0, last), parts.get(last), Names.position(context));
    }

    private Expr caseExpr(BiplaneSqlParser.CaseExprContext context, int position) {
        List<Expr> parts = exprs(context.expr());
        int count = context.WHEN().size();
        boolean hasElse = context.ELSE() != null;
        int first = parts.size() - 2 * count - (hasElse ? 1 : 0);
        List<Expr.When> whens = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            whens.add(new Expr.When(parts.get(first + 2 * i), parts.get(first + 2 * i + 1)));
        }
        return new Expr.Case(
                first == 1 ? Optional.of(parts.get(0)) : Optional.empty(),
                whens,
                hasElse ? Optional.of(parts.get(parts.size() - 1)) : Optional.empty(),
                position);
    }

    TypeName typeName(BiplaneSqlParser.TypeNameContext context) {
        return types.typeName(context);
    }

    /**
     * The operator before operand {@code index} of a layer; children alternate operand, operator.
     */
    private static Expr binary(ParserRuleContext context, int index, Expr left, Expr right) {
        Token token = ((TerminalNode) context.getChild(2 * index - 1)).getSymbol();
        return new Expr.Binary(operator(token), left, right, token.getStartIndex() + 1);
    }

    private static int operatorPosition(ParserRuleContext context, int index) {
        ParseTree operator = context.getChild(2 * index - 1);
        return ((TerminalNode) operator).getSymbol().getStartIndex() + 1;
    }

    static BinaryOperator operator(Token token) {
        return switch (token.getType()) {
            case BiplaneSqlLexer.EQ -> BinaryOperator.EQ;
            case BiplaneSqlLexer.NE -> BinaryOperator.NE;
            case BiplaneSqlLexer.LT -> BinaryOperator.LT;
            case BiplaneSqlLexer.LE -> BinaryOperator.LE;
            case BiplaneSqlLexer.GT -> BinaryOperator.GT;
            case BiplaneSqlLexer.GE -> BinaryOperator.GE;
            case BiplaneSqlLexer.CONCAT -> BinaryOperator.CONCAT;
            case BiplaneSqlLexer.MATCH -> BinaryOperator.MATCH;
            case BiplaneSqlLexer.NOT_MATCH -> BinaryOperator.NOT_MATCH;
            case BiplaneSqlLexer.MATCH_ANY_CASE -> BinaryOperator.MATCH_ANY_CASE;
            case BiplaneSqlLexer.NOT_MATCH_ANY_CASE -> BinaryOperator.NOT_MATCH_ANY_CASE;
            case BiplaneSqlLexer.PLUS -> BinaryOperator.ADD;
            case BiplaneSqlLexer.MINUS -> BinaryOperator.SUBTRACT;
            case BiplaneSqlLexer.STAR -> BinaryOperator.MULTIPLY;
            case BiplaneSqlLexer.SLASH -> BinaryOperator.DIVIDE;
            case BiplaneSqlLexer.DOUBLE_SLASH -> BinaryOperator.FLOOR_DIVIDE;
            case BiplaneSqlLexer.PERCENT -> BinaryOperator.MODULO;
            case BiplaneSqlLexer.AMPERSAND -> BinaryOperator.BIT_AND;
            case BiplaneSqlLexer.PIPE -> BinaryOperator.BIT_OR;
            case BiplaneSqlLexer.CARET -> BinaryOperator.POWER;
            case BiplaneSqlLexer.JSON_OPERATOR,
                    BiplaneSqlLexer.SHIFT_LEFT,
                    BiplaneSqlLexer.SHIFT_RIGHT,
                    BiplaneSqlLexer.HASH_SIGN,
                    BiplaneSqlLexer.OVERLAP,
                    BiplaneSqlLexer.CONTAINED_OR_EQUAL,
                    BiplaneSqlLexer.CONTAINS_OR_EQUAL ->
                Arrays.stream(BinaryOperator.values())
                        .filter(operator -> operator.symbol().equals(token.getText()))
                        .findFirst()
                        .orElseThrow();
            default ->
                throw new SqlException(SqlState.INTERNAL_ERROR, "no operator " + token.getText());
        };
    }
}
