package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Expr.TypeName;
import io.biplane.sql.ast.Query;

import org.antlr.v4.runtime.Vocabulary;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Expressions to canonical text. */
final class ExprUnparser {
    /** All keywords, reserved or not: quoting more than needed does no harm. */
    private static final SortedSet<String> KEYWORDS = keywords();

    /** Functions that are called without parentheses. */
    private static final List<String> BARE = List.of(
            "current_catalog",
            "current_date",
            "current_role",
            "current_time",
            "current_timestamp",
            "current_user",
            "localtime",
            "localtimestamp",
            "session_user");

    /** The rule {@code plainWord}, and {@code constraints}, which is a field of zones. */
    private static final List<String> UNQUOTED = List.of(
            ("constraints day extension hash hour indexes interval inverted invisible keys minute month"
                            + " second stored until visibility visible year failure global goal locality"
                            + " region regional regions secondary survival survive escape placing similar within")
                    .split(" "));

    private ExprUnparser() {}

    private static SortedSet<String> keywords() {
        TreeSet<String> words = new TreeSet<>();
        Vocabulary vocabulary = BiplaneSqlLexer.VOCABULARY;
        for (int type = 1; type <= vocabulary.getMaxTokenType(); type++) {
            String literal = vocabulary.getLiteralName(type);
            if (literal != null && Character.isLetter(literal.charAt(1))) {
                words.add(literal.substring(1, literal.length() - 1));
            }
        }
        return Collections.unmodifiableSortedSet(words);
    }

    static boolean isPlainName(String name) {
        return name.matches("[a-z_][a-z_0-9$]*")
                && (!KEYWORDS.contains(name) || UNQUOTED.contains(name));
    }

    static String quoted(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    static String type(TypeName type) {
        boolean isKeyword = type.name().equals("timestamp") || type.name().equals("timestamptz");
        boolean isQuoted = type.name().startsWith("\"");
        String name = isKeyword || isQuoted ? type.name() : Unparser.name(type.name());
        String numbers = type.arguments().isEmpty()
                ? ""
                : "(" + Unparser.list(type.arguments(), String::valueOf) + ")";
        return name + numbers + (type.isArray() ? "[]" : "");
    }

    static String unparse(Expr expr) {
        return switch (expr) {
            case Expr.NullLiteral _ -> "NULL";
            case Expr.BoolLiteral literal -> literal.value() ? "true" : "false";
            case Expr.IntegerLiteral literal -> literal.digits();
            case Expr.DecimalLiteral literal -> literal.text();
            case Expr.StringLiteral literal -> quoted(literal.value());
            case Expr.BytesLiteral literal -> "x'" + literal.hexDigits() + "'";
            case Expr.Placeholder placeholder -> "$" + placeholder.number();
            case Expr.Default _ -> "DEFAULT";
            case Expr.ColumnName column ->
                column.qualifiers().stream()
                                .map(part -> Unparser.name(part) + ".")
                                .collect(Collectors.joining())
                        + Unparser.name(column.column());
            case Expr.Unary unary ->
                switch (unary.operator()) {
                    case NOT -> "(NOT " + unparse(unary.operand()) + ")";
                    case MINUS -> "(- " + unparse(unary.operand()) + ")";
                    case COMPLEMENT -> "(~ " + unparse(unary.operand()) + ")";
                    case PLUS -> "(+ " + unparse(unary.operand()) + ")";
                };
            case Expr.Binary binary ->
                "(" + unparse(binary.left()) + " " + binary.operator().symbol() + " "
                        + unparse(binary.right()) + ")";
            case Expr.FunctionCall call -> call(call);
            case Expr.Collate collate ->
                unparse(collate.operand()) + " COLLATE " + Unparser.name(collate.collation());
            case Expr.Aggregated aggregated -> aggregated(aggregated);
            case Expr.Windowed windowed -> {
                String partition = windowed.partition().isEmpty()
                        ? ""
                        : "PARTITION BY "
                                + Unparser.list(windowed.partition(), ExprUnparser::unparse);
                yield unparse(windowed.call()) + " OVER (" + partition + order(windowed.order())
                        + windowed.frame().text(ExprUnparser::unparse) + ")";
            }
            case Expr.Case choice -> choice(choice);
            case Expr.ArrayLiteral array ->
                "ARRAY[" + Unparser.list(array.elements(), ExprUnparser::unparse) + "]";
            case Expr.Row row ->
                (row.items().size() < 2 ? "ROW(" : "(")
                        + Unparser.list(row.items(), ExprUnparser::unparse) + ")";
            case Expr.Subscript subscript ->
                "(" + unparse(subscript.array()) + ")[" + unparse(subscript.index()) + "]";
            case Expr.Slice slice ->
                "(" + unparse(slice.array()) + ")["
                        + slice.low().map(ExprUnparser::unparse).orElse("") + ":"
                        + slice.high().map(ExprUnparser::unparse).orElse("") + "]";
            case Expr.Field field ->
                "(" + unparse(field.record()) + ")." + Unparser.name(field.name());
            case Expr.Cast cast
            when cast.isAnnotation() ->
                (cast.operand() instanceof Expr.Collate
                                ? "(" + unparse(cast.operand()) + ")"
                                : unparse(cast.operand()))
                        + ":::" + type(cast.type());
            case Expr.Cast cast ->
                "CAST(" + unparse(cast.operand()) + " AS " + type(cast.type()) + ")";
            case Expr.Subquery subquery -> "(" + QueryUnparser.unparse(subquery.query()) + ")";
            case Expr.Exists exists -> "EXISTS (" + QueryUnparser.unparse(exists.query()) + ")";
            case Expr.ArrayQuery array -> "ARRAY(" + QueryUnparser.unparse(array.query()) + ")";
            case Expr.Quantified quantified -> quantified(quantified);

            case Expr.IsTest is ->
                "(" + unparse(is.operand()) + " IS " + not(is.isNegated()) + is.test() + ")";
            case Expr.IsDistinct is ->
                "(" + unparse(is.left()) + " IS " + not(is.isNegated()) + "DISTINCT FROM "
                        + unparse(is.right()) + ")";
            case Expr.Between between -> {
                Expr.Range range = between.range();
                yield "(" + unparse(range.operand()) + " " + not(between.isNegated()) + "BETWEEN "
                        + (between.isSymmetric() ? "SYMMETRIC " : "") + unparse(range.low())
                        + " AND "
                        + unparse(range.high()) + ")";
            }
            case Expr.InList in ->
                "(" + unparse(in.operand()) + " " + not(in.isNegated()) + "IN ("
                        + Unparser.list(in.items(), ExprUnparser::unparse) + "))";
            case Expr.Like like ->
                "(" + unparse(like.operand()) + " " + not(like.isNegated())
                        + (like.isCaseInsensitive() ? "ILIKE " : "LIKE ") + unparse(like.pattern())
                        + ")";
        };
    }

    private static String quantified(Expr.Quantified quantified) {
        String over = switch (quantified.over()) {
            case Expr.QueryQuantity query -> QueryUnparser.unparse(query.query());
            case Expr.ArrayQuantity(Expr array) -> unparse(array);
        };
        return "(" + unparse(quantified.operand()) + " " + quantified.operator().symbol()
                + (quantified.isAll() ? " ALL (" : " ANY (") + over + "))";
    }

    private static String aggregated(Expr.Aggregated aggregated) {
        String call = call(aggregated.call());
        String ordered = aggregated.isWithinGroup()
                ? call + " WITHIN GROUP (" + order(aggregated.order()).strip() + ")"
                : call.substring(0, call.length() - 1) + order(aggregated.order()) + ")";
        return ordered
                + aggregated
                        .filter()
                        .map(filter -> " FILTER (WHERE " + unparse(filter) + ")")
                        .orElse("");
    }

    private static String order(List<Query.Sort> keys) {
        return keys.isEmpty() ? "" : " ORDER BY " + Unparser.list(keys, QueryUnparser::sort);
    }

    private static String not(boolean isNegated) {
        return isNegated ? "NOT " : "";
    }

    private static String call(Expr.FunctionCall call) {
        if (BARE.contains(call.name())) {
            return call.name();
        }
        String arguments =
                call.isStar() ? "*" : Unparser.list(call.arguments(), ExprUnparser::unparse);
        boolean isPlain = call.name().equals("substring") || call.name().equals("current_schema");
        String name = isPlain ? call.name() : Unparser.dotted(call.name());
        return name + "(" + (call.isDistinct() ? "DISTINCT " : "") + arguments + ")";
    }

    private static String choice(Expr.Case choice) {
        StringBuilder text = new StringBuilder("CASE");
        choice.operand().ifPresent(operand -> text.append(" ").append(unparse(operand)));
        for (Expr.When when : choice.whens()) {
            text.append(" WHEN ").append(unparse(when.condition()));
            text.append(" THEN ").append(unparse(when.result()));
        }
        choice.otherwise().ifPresent(last -> text.append(" ELSE ").append(unparse(last)));
        return text.append(" END").toString();
    }
}
