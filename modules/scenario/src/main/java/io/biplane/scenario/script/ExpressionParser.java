package io.biplane.scenario.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses one expression by recursive descent, with pgbench's precedence. */
final class ExpressionParser {
    private static final String NUMBER = "(?:[0-9]+\\.?[0-9]*|\\.[0-9]+)(?:[eE][-+]?[0-9]+)?";
    private static final Pattern BLANK = Pattern.compile("(?:\\s|\\\\\\n|--.*)*+");
    private static final Pattern TOKEN =
            Pattern.compile(NUMBER + "|:?" + ScriptParser.NAME + "|<[<=>]|>[>=]|!=|\\S");

    /** The binary operators that bind tighter than {@code IS}, loosest first. */
    private static final List<List<String>> LEVELS = List.of(
            List.of("=", "<>", "!=", "<", "<=", ">", ">="),
            List.of("|", "#", "&", "<<", ">>"),
            List.of("+", "-"),
            List.of("*", "/", "%"));

    /** Bounds the depth of parsing and evaluation. Our choice. */
    private static final int TOKENS_MAX = 500;

    private final SqlFile file;
    private final int end;
    private final Predicate<String> isDefined;

    /** The current token; empty at the end. */
    private String token = "";

    private int tokenStart;
    private int tokenEnd;
    private int tokenCount;

    ExpressionParser(SqlFile file, int start, int end, Predicate<String> isDefined) {
        this.file = file;
        this.tokenEnd = start;
        this.end = end;
        this.isDefined = isDefined;
    }

    Expression parse() throws BadScript {
        advance();
        Expression whole = or();
        if (!token.isEmpty()) {
            throw unexpected("an operator or the end of the line");
        }
        return whole;
    }

    private Expression or() throws BadScript {
        Expression left = and();
        while (accept("or")) {
            left = new Expression.Logic(true, left, and());
        }
        return left;
    }

    private Expression and() throws BadScript {
        Expression left = not();
        while (accept("and")) {
            left = new Expression.Logic(false, left, not());
        }
        return left;
    }

    private Expression not() throws BadScript {
        if (accept("not")) {
            return call("not", not());
        }
        Expression operand = binary(0);
        if (accept("isnull")) {
            return new Expression.Is(operand, Values.Null.NULL);
        }
        if (accept("notnull")) {
            return call("not", new Expression.Is(operand, Values.Null.NULL));
        }
        if (!accept("is")) {
            return operand;
        }
        boolean isNegated = accept("not");
        if (!List.of("null", "true", "false").contains(word())) {
            throw unexpected("NULL, TRUE or FALSE");
        }
        Expression test = new Expression.Is(operand, ((Expression.Constant) primary()).value());
        return isNegated ? call("not", test) : test;
    }

    private Expression binary(int level) throws BadScript {
        if (level == LEVELS.size()) {
            return unary();
        }
        Expression left = binary(level + 1);
        while (LEVELS.get(level).contains(token)) {
            String operator = token;
            advance();
            left = call(operator, left, binary(level + 1));
        }
        return left;
    }

    private Expression unary() throws BadScript {
        if (accept("-")) {
            // The smallest integer has no positive counterpart.
            return accept("9223372036854775808")
                    ? new Expression.Constant(Long.MIN_VALUE)
                    : call("-", new Expression.Constant(0L), unary());
        }
        if (accept("~")) {
            return call("#", new Expression.Constant(-1L), binary(2));
        }
        return accept("+") ? unary() : primary();
    }

    private Expression primary() throws BadScript {
        if (accept("(")) {
            Expression inner = or();
            expect(")");
            return inner;
        }
        if (accept("case")) {
            expect("when");
            return when();
        }
        if (accept("null")) {
            return new Expression.Constant(Values.Null.NULL);
        }
        Expression leaf;
        if (word().equals("true") || word().equals("false")) {
            leaf = new Expression.Constant(word().equals("true"));
        } else if (token.matches(NUMBER)) {
            leaf = number();
        } else if (token.length() > 1 && token.startsWith(":")) {
            leaf = variable();
        } else if (token.matches(ScriptParser.NAME)) {
            return function();
        } else {
            throw unexpected("a number, a :variable or a function");
        }
        advance();
        return leaf;
    }

    private Expression number() throws BadScript {
        try {
            return new Expression.Constant(Values.parse(token));
        } catch (ScriptError _) {
            throw new BadScript(file, tokenStart, token + " is out of range", "");
        }
    }

    private Expression variable() throws BadScript {
        String name = token.substring(1);
        if (!isDefined.test(name)) {
            throw new BadScript(
                    file,
                    tokenStart,
                    "the variable " + token + " is not defined",
                    "\\set it first, or give the load variables: { " + name + ": 1 }");
        }
        return new Expression.Variable(name);
    }

    private Expression when() throws BadScript {
        Expression condition = or();
        expect("then");
        Expression then = or();
        if (accept("when")) {
            return new Expression.When(condition, then, when());
        }
        Expression otherwise = accept("else") ? or() : new Expression.Constant(Values.Null.NULL);
        expect("end");
        return new Expression.When(condition, then, otherwise);
    }

    private Expression function() throws BadScript {
        int start = tokenStart;
        String name = word();
        Builtin function = Builtin.named(name)
                .orElseThrow(() -> new BadScript(
                        file,
                        start,
                        "unknown function '" + name + "'",
                        "a variable is written :" + name + "; functions: "
                                + Builtin.functionNames()));
        advance();
        expect("(");
        List<Expression> arguments = new ArrayList<>();
        if (!accept(")")) {
            do {
                arguments.add(or());
            } while (accept(","));
            expect(")");
        }
        if (!function.takes(arguments.size())) {
            throw new BadScript(
                    file,
                    start,
                    name + " takes " + function.arity() + ", not " + arguments.size(),
                    "");
        }
        return new Expression.Call(function, List.copyOf(arguments));
    }

    private static Expression call(String operator, Expression... operands) {
        return new Expression.Call(Builtin.named(operator).orElseThrow(), List.of(operands));
    }

    private String word() {
        return token.toLowerCase(Locale.ROOT);
    }

    private boolean accept(String wanted) throws BadScript {
        boolean isThere = word().equals(wanted);
        if (isThere) {
            advance();
        }
        return isThere;
    }

    private void expect(String wanted) throws BadScript {
        if (!accept(wanted)) {
            throw unexpected("'" + wanted + "'");
        }
    }

    private void advance() throws BadScript {
        Matcher blank = BLANK.matcher(file.text()).region(tokenEnd, end);
        Matcher next =
                TOKEN.matcher(file.text()).region(blank.lookingAt() ? blank.end() : tokenEnd, end);
        boolean isThere = next.lookingAt();
        token = isThere ? next.group() : "";
        tokenStart = isThere ? next.start() : tokenEnd;
        tokenEnd = tokenStart + token.length();
        if (++tokenCount > TOKENS_MAX) {
            throw new BadScript(
                    file,
                    tokenStart,
                    "the expression has more than " + TOKENS_MAX + " tokens",
                    "split it over several \\set commands");
        }
    }

    private BadScript unexpected(String wanted) {
        return new BadScript(
                file,
                tokenStart,
                "expected " + wanted + ", found "
                        + (token.isEmpty() ? "the end of the line" : "'" + token + "'"),
                switch (token) {
                    case ";" -> "a backslash command ends with its line, without a semicolon";
                    case "'" ->
                        "expressions have no strings; put text under the load's 'variables'";
                    default -> "";
                });
    }
}
