package io.biplane.sql.parse;

import io.biplane.base.redact.UriCredentials;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.BaseErrorListener;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Recognizer;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;

import java.util.List;
import java.util.Locale;

/**
 * Parses one statement. Stateless; called on a session's thread.
 *
 * <p>Two stages, as ANTLR's authors advise (Parr, Harwell, Fisher: "Adaptive LL(*) Parsing", 2014,
 * §6): fast SLL first; only when that fails, full LL, whose error is the one reported.
 */
public final class SqlParser {
    /**
     * Nested parentheses, CASEs and prefix operators a text may have. Our choice: keeps the
     * recursive descent within the smallest default stack.
     */
    static final int NESTING_MAX = 150;

    private SqlParser() {}

    /** The statement of {@code text}; fails with 42601, 0A000 or 54001. */
    public static ParsedStatement parse(String text) {
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(CharStreams.fromString(text));
        lexer.removeErrorListeners();
        CommonTokenStream tokens = new CommonTokenStream(lexer);
        tokens.fill();
        NestingLimit.check(tokens.getTokens());
        String fingerprint = fingerprint(tokens.getTokens());
        // Not in the grammar: as keywords, UNLISTEN and AUTHORIZATION would stop being bare
        // aliases.
        for (Statement.PoolReset reset : Statement.PoolReset.values()) {
            if (reset.text().equalsIgnoreCase(fingerprint)) {
                return new ParsedStatement(reset, tokens.size() - 1, 0, fingerprint, List.of());
            }
        }
        ExprBuilder exprs = new ExprBuilder();
        AstBuilder builder = new AstBuilder(exprs);
        Statement statement;
        try {
            UnsupportedStatements.check(tokens.getTokens());
            BiplaneSqlParser.StatementContext tree = parseTree(tokens).statement();
            RefusedClauses.check(tree);
            statement = builder.statement(tree);
        } catch (SqlException failure) {
            UnsupportedStatements.checkNested(tokens.getTokens());
            throw UnsupportedFeatures.explain(tokens.getTokens(), failure);
        }
        boolean isOuter = statement instanceof Statement.Prepare;
        return new ParsedStatement(
                statement,
                tokens.size() - 1,
                isOuter ? 0 : builder.placeholderCount(),
                fingerprint,
                builder.shown(),
                exprs.hasSubquery());
    }

    /** The {@linkplain ParsedStatement#fingerprint fingerprint} of a text, which need not parse. */
    public static String fingerprint(String sql) {
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(CharStreams.fromString(sql));
        lexer.removeErrorListeners();
        CommonTokenStream tokens = new CommonTokenStream(lexer);
        tokens.fill();
        return fingerprint(tokens.getTokens());
    }

    /** Source: CockroachDB prints constants and placeholders of a fingerprint as {@code _}. */
    private static String fingerprint(List<Token> tokens) {
        StringBuilder out = new StringBuilder();
        for (Token token : tokens) {
            switch (token.getType()) {
                case Token.EOF, BiplaneSqlLexer.SEMICOLON -> {}
                case BiplaneSqlLexer.PLACEHOLDER,
                        BiplaneSqlLexer.INTEGER,
                        BiplaneSqlLexer.DECIMAL_NUMBER,
                        BiplaneSqlLexer.HEX_LITERAL,
                        BiplaneSqlLexer.BYTES_LITERAL,
                        BiplaneSqlLexer.ESCAPE_STRING,
                        BiplaneSqlLexer.UNTERMINATED_STRING,
                        BiplaneSqlLexer.UNTERMINATED_COMMENT,
                        BiplaneSqlLexer.STRING_LITERAL -> out.append("_ ");
                case BiplaneSqlLexer.QUOTED_IDENTIFIER ->
                    out.append(token.getText()).append(' ');
                default -> out.append(token.getText().toLowerCase(Locale.ROOT)).append(' ');
            }
        }
        return out.toString().stripTrailing();
    }

    static BiplaneSqlParser.SingleStatementContext parseTree(CommonTokenStream tokens) {
        BiplaneSqlParser parser = new BiplaneSqlParser(tokens);
        parser.removeErrorListeners();
        parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
        parser.setErrorHandler(new BailErrorStrategy());
        try {
            return parser.singleStatement();
        } catch (ParseCancellationException possiblyTooNarrow) {
            BiplaneSqlParser full = new BiplaneSqlParser(tokens);
            tokens.seek(0);
            full.removeErrorListeners();
            full.addErrorListener(new FirstError());
            full.getInterpreter().setPredictionMode(PredictionMode.LL);
            return full.singleStatement();
        }
    }

    /** The error at {@code token}, worded as PostgreSQL words it. */
    static SqlException syntaxError(Token token) {
        int position = token.getStartIndex() + 1;
        if (token.getType() == Token.EOF) {
            return new SqlException(
                    SqlState.SYNTAX_ERROR, "syntax error at end of input", position);
        }
        String what = switch (token.getType()) {
            case BiplaneSqlLexer.UNTERMINATED_STRING -> "unterminated quoted string";
            case BiplaneSqlLexer.UNTERMINATED_IDENTIFIER -> "unterminated quoted identifier";
            case BiplaneSqlLexer.UNTERMINATED_COMMENT -> "unterminated comment";
            case BiplaneSqlLexer.NUMBER_WITH_JUNK -> "trailing junk after numeric literal";
            default -> "syntax error";
        };
        return new SqlException(
                SqlState.SYNTAX_ERROR,
                what + " at or near \"" + UriCredentials.redact(UnparsedLiterals.shown(token))
                        + "\"",
                position);
    }

    /** Ends parsing at the first error. */
    private static final class FirstError extends BaseErrorListener {
        @Override
        public void syntaxError(
                Recognizer<?, ?> recognizer,
                Object offendingSymbol,
                int line,
                int column,
                String message,
                RecognitionException cause) {
            throw SqlParser.syntaxError((Token) offendingSymbol);
        }
    }

    /** An expression that a descriptor holds as text. */
    public static Expr expression(String sql) {
        Statement.Select select = (Statement.Select) parse("SELECT " + sql).statement();
        return ((Query.Value) ((Query.Block) select.body()).projection().items().getFirst()).expr();
    }
}
