package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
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
            "current_timestamp",
            "current_user",
            "session_user");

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

    /** {@code constraints} is a field of zones, which users know without quotes. */
    static boolean isPlainName(String name) {
        return name.matches("[a-z_][a-z_0-9$]*")
                && (!KEYWORDS.contains(name) || name.equals("constraints"));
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
        if (expr instanceof Expr.NullLiteral) {
            return "NULL";
        }
        if (expr instanceof Expr.BoolLiteral literal) {
            return literal.value() ? "true" : "false";
        }
        if (expr instanceof Expr.IntegerLiteral literal) {
            return literal.digits();
        }
        if (expr instanceof Expr.DecimalLiteral literal) {
            return literal.text();
        }
        if (expr instanceof Expr.StringLiteral literal) {
            return quoted(literal.value());
        }
        if (expr instanceof Expr.BytesLiteral literal) {
            return "x'" + literal.hexDigits() + "'";
        }
        if (expr instanceof Expr.Placeholder placeholder) {
            return "$" + placeholder.number();
        }
        if (expr instanceof Expr.Default) {
            return "DEFAULT";
        }
        if (expr instanceof Expr.ColumnName column) {
            return column.qualifiers().stream()
                            .map(part -> Unparser.name(part) + ".")
                            .collect(Collectors.joining())
                    + Unparser.name(column.column());
        }
        return compound(expr);
    }

    private static String compound(Expr expr) {
        if (expr instanceof Expr.Unary unary) {
            return switch (unary.operator()) {
                case NOT -> "(NOT " + unparse(unary.operand()) + ")";
                case MINUS -> "(- " + unparse(unary.operand()) + ")";
                case PLUS -> "(+ " + unparse(unary.operand()) + ")";
            };
        }
        if (expr instanceof Expr.Binary binary) {
            return "(" + unparse(binary.left()) + " " + binary.operator().symbol() + " "
                    + unparse(binary.right()) + ")";
        }
        if (expr instanceof Expr.FunctionCall call) {
            return call(call);
        }
        if (expr instanceof Expr.Collate collate) {
            return unparse(collate.operand()) + " COLLATE " + Unparser.name(collate.collation());
        }
        if (expr instanceof Expr.Aggregated aggregated) {
            return aggregated(aggregated);
        }
        if (expr instanceof Expr.Windowed windowed) {
            String partition = windowed.partition().isEmpty()
                    ? ""
                    : "PARTITION BY " + Unparser.list(windowed.partition(), ExprUnparser::unparse);
            return unparse(windowed.call()) + " OVER (" + partition + order(windowed.order())
                    + windowed.frame().text(ExprUnparser::unparse) + ")";
        }
        if (expr instanceof Expr.Case choice) {
            return choice(choice);
        }
        if (expr instanceof Expr.ArrayLiteral array) {
            return "ARRAY[" + Unparser.list(array.elements(), ExprUnparser::unparse) + "]";
        }
        if (expr instanceof Expr.Row row) {
            return (row.items().size() < 2 ? "ROW(" : "(")
                    + Unparser.list(row.items(), ExprUnparser::unparse) + ")";
        }
        if (expr instanceof Expr.Subscript subscript) {
            return "(" + unparse(subscript.array()) + ")[" + unparse(subscript.index()) + "]";
        }
        if (expr instanceof Expr.Field field) {
            return "(" + unparse(field.record()) + ")." + Unparser.name(field.name());
        }
        if (expr instanceof Expr.Cast cast) {
            return "CAST(" + unparse(cast.operand()) + " AS " + type(cast.type()) + ")";
        }
        return expr instanceof Expr.Subquery
                        || expr instanceof Expr.Exists
                        || expr instanceof Expr.ArrayQuery
                        || expr instanceof Expr.Quantified
                ? query(expr)
                : predicate(expr);
    }

    private static String query(Expr expr) {
        if (expr instanceof Expr.Subquery subquery) {
            return "(" + QueryUnparser.unparse(subquery.query()) + ")";
        }
        if (expr instanceof Expr.Exists exists) {
            return "EXISTS (" + QueryUnparser.unparse(exists.query()) + ")";
        }
        if (expr instanceof Expr.ArrayQuery array) {
            return "ARRAY(" + QueryUnparser.unparse(array.query()) + ")";
        }
        Expr.Quantified quantified = (Expr.Quantified) expr;
        String over = quantified.over() instanceof Expr.QueryQuantity query
                ? QueryUnparser.unparse(query.query())
                : unparse(((Expr.ArrayQuantity) quantified.over()).array());
        return "(" + unparse(quantified.operand()) + " " + quantified.operator().symbol()
                + (quantified.isAll() ? " ALL (" : " ANY (") + over + "))";
    }

    private static String aggregated(Expr.Aggregated aggregated) {
        String call = call(aggregated.call());
        String ordered = call.substring(0, call.length() - 1) + order(aggregated.order()) + ")";
        return ordered
                + aggregated
                        .filter()
                        .map(filter -> " FILTER (WHERE " + unparse(filter) + ")")
                        .orElse("");
    }

    private static String order(List<Query.Sort> keys) {
        return keys.isEmpty() ? "" : " ORDER BY " + Unparser.list(keys, QueryUnparser::sort);
    }

    private static String predicate(Expr expr) {
        if (expr instanceof Expr.IsTest is) {
            return "(" + unparse(is.operand()) + " IS " + not(is.isNegated()) + is.test() + ")";
        }
        if (expr instanceof Expr.IsDistinct is) {
            return "(" + unparse(is.left()) + " IS " + not(is.isNegated()) + "DISTINCT FROM "
                    + unparse(is.right()) + ")";
        }
        if (expr instanceof Expr.Between between) {
            Expr.Range range = between.range();
            return "(" + unparse(range.operand()) + " " + not(between.isNegated()) + "BETWEEN "
                    + (between.isSymmetric() ? "SYMMETRIC " : "") + unparse(range.low()) + " AND "
                    + unparse(range.high()) + ")";
        }
        if (expr instanceof Expr.InList in) {
            return "(" + unparse(in.operand()) + " " + not(in.isNegated()) + "IN ("
                    + Unparser.list(in.items(), ExprUnparser::unparse) + "))";
        }
        if (expr instanceof Expr.Like like) {
            return "(" + unparse(like.operand()) + " " + not(like.isNegated())
                    + (like.isCaseInsensitive() ? "ILIKE " : "LIKE ") + unparse(like.pattern())
                    + ")";
        }
        throw InvariantViolation.noCase(expr);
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
