package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;

import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;

/** Groups the operands of the rule {@code product}: AT TIME ZONE first, then ^, then the rest. */
@NullMarked
final class Products {
    private final BiplaneSqlParser.ProductContext context;
    private final List<Expr> operands;

    /** The operand that was taken last. */
    private int at;

    Products(BiplaneSqlParser.ProductContext context, List<Expr> operands) {
        this.context = context;
        this.operands = operands;
    }

    Expr build() {
        Expr left = power();
        while (next() instanceof TerminalNode operator) {
            at++;
            left = binary(operator, left, power());
        }
        return left;
    }

    private Expr power() {
        Expr left = zoned();
        while (next() instanceof TerminalNode operator
                && operator.getSymbol().getType() == BiplaneSqlLexer.CARET) {
            at++;
            left = binary(operator, left, zoned());
        }
        return left;
    }

    private Expr zoned() {
        Expr time = operands.get(at);
        while (next() instanceof BiplaneSqlParser.AtTimeZoneContext words) {
            if (!words.at.getText().equalsIgnoreCase("at")) {
                throw SqlParser.syntaxError(words.TIME().getSymbol());
            }
            List<Expr> arguments = List.of(operands.get(++at), time);
            time = new Expr.FunctionCall(
                    "timezone", arguments, false, false, Names.position(words));
        }
        return time;
    }

    /** The operator behind the operand that was taken last; null at the end. */
    private @Nullable ParseTree next() {
        return context.getChild(2 * at + 1);
    }

    private static Expr binary(TerminalNode operator, Expr left, Expr right) {
        Token token = operator.getSymbol();
        return new Expr.Binary(ExprBuilder.operator(token), left, right, token.getStartIndex() + 1);
    }
}
