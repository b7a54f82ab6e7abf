package io.biplane.sql.parse;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * {@code COPY} as a wire protocol carries it out: by the queries and changes that it stands for.
 * Source: PostgreSQL 15 manual, "COPY".
 *
 * @param isFrom whether the client sends rows; otherwise it gets them
 * @param table as written; empty for a query
 * @param columns as written, with commas; empty for all
 * @param query what is read: of a table its columns
 */
public record CopyStatement(
        boolean isFrom, String table, String columns, String query, CopyFormat format) {
    /** The statement of {@code text}, if it begins with COPY; fails with 42601 and 0A000. */
    public static Optional<CopyStatement> parse(String text) {
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(CharStreams.fromString(text));
        lexer.removeErrorListeners();
        Words words = new Words(text, lexer.getAllTokens());
        return words.take("copy") ? Optional.of(words.statement()) : Optional.empty();
    }

    /** Reads the statement from left to right. */
    private static final class Words {
        private final String text;
        private final List<? extends Token> tokens;
        private int next;

        Words(String text, List<? extends Token> tokens) {
            this.text = text;
            this.tokens = tokens;
        }

        private String word() {
            return next < tokens.size() ? tokens.get(next).getText().toLowerCase(Locale.ROOT) : "";
        }

        /** The next word as the value of an option, which may be in single or double quotes. */
        private String value() {
            return word().replaceFirst("^(['\"])(.*)\\1$", "$2");
        }

        boolean take(String word) {
            boolean isNext = next < tokens.size() && word().equals(word);
            next += isNext ? 1 : 0;
            return isNext;
        }

        private SqlException wrong() {
            if (next < tokens.size()) {
                return SqlParser.syntaxError(tokens.get(next));
            }
            return new SqlException(SqlState.SYNTAX_ERROR, "syntax error at end of input");
        }

        private void expect(String word) {
            if (!take(word)) {
                throw wrong();
            }
        }

        CopyStatement statement() {
            if (word().equals("(")) {
                int begin = next;
                String query = inParentheses();
                requireRows(begin + 1, next - 1);
                expect("to");
                return new CopyStatement(false, "", "", query, ending("stdout"));
            }
            int from = next;
            while (!word().isEmpty() && !List.of("(", "from", "to").contains(word())) {
                next++;
            }
            String table = between(from, next);
            String columns = word().equals("(") ? inParentheses() : "";
            boolean isFrom = take("from");
            if (!isFrom) {
                expect("to");
            }
            String query = "SELECT " + (columns.isEmpty() ? "*" : columns) + " FROM " + table;
            return new CopyStatement(
                    isFrom, table, columns, query, ending(isFrom ? "stdin" : "stdout"));
        }

        /** Only what gives rows is run; whatever else would take effect before anybody noticed. */
        private void requireRows(int from, int to) {
            List<String> words = tokens.subList(from, to).stream()
                    .map(token -> token.getText().toLowerCase(Locale.ROOT))
                    .toList();
            if (List.of("insert", "upsert", "update", "delete").contains(words.get(0))) {
                if (!words.contains("returning")
                        || words.subList(words.size() - 2, words.size())
                                .equals(List.of("returning", "nothing"))) {
                    throw new SqlException(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "COPY query must have a RETURNING clause");
                }
            } else if (!List.of("select", "with", "values", "table", "show", "explain", "(")
                    .contains(words.get(0))) {
                throw SqlParser.syntaxError(tokens.get(from));
            }
        }

        private String between(int from, int to) {
            if (from >= to) {
                throw wrong();
            }
            int begin = text.offsetByCodePoints(0, tokens.get(from).getStartIndex());
            int end = text.offsetByCodePoints(0, tokens.get(to - 1).getStopIndex() + 1);
            return text.substring(begin, end);
        }

        private String inParentheses() {
            int from = next + 1;
            int depth = 0;
            do {
                depth += word().equals("(") ? 1 : word().equals(")") ? -1 : 0;
                if (word().isEmpty()) {
                    throw wrong();
                }
                next++;
            } while (depth > 0);
            return between(from, next - 1);
        }

        private CopyFormat ending(String place) {
            if (!take(place)) {
                throw word().startsWith("'") || word().equals("program")
                        ? SqlError.unsupported(
                                        "COPY with a file of the server",
                                        "Use STDIN and STDOUT, or \\copy in psql.",
                                        tokens.get(next).getStartIndex() + 1)
                                .toException()
                        : wrong();
            }
            CopyFormat.Builder format = new CopyFormat.Builder();
            take("with");
            boolean isList = take("(");
            while (next < tokens.size() && !word().equals(")")) {
                option(format, place.equals("stdin"));
                if (isList && !word().equals(")")) {
                    expect(",");
                }
            }
            if (isList) {
                expect(")");
            }
            if (next < tokens.size()) {
                throw wrong();
            }
            return format.build();
        }

        private void option(CopyFormat.Builder format, boolean isFrom) {
            int at = tokens.get(next).getStartIndex() + 1;
            String name = word();
            next++;
            if (name.equals("format")) {
                name = value();
                next++;
            }
            switch (name) {
                case "text" -> format.csv(false);
                case "csv" -> format.csv(true);
                case "binary" -> {
                    if (!isFrom) {
                        throw SqlError.unsupported("binary COPY TO", "Use text or csv.", at)
                                .toException();
                    }
                    format.binary();
                }
                case "header" -> {
                    boolean isOff = List.of("false", "off", "0").contains(value());
                    next += isOff || List.of("true", "on", "1").contains(value()) ? 1 : 0;
                    format.header(!isOff);
                }
                case "delimiter", "quote", "escape" -> {
                    take("as");
                    format.character(name, string(), at);
                }
                case "null" -> {
                    take("as");
                    format.nullText(string());
                }
                default ->
                    throw SqlError.unsupported(
                                    "option " + name + " of COPY",
                                    "Use FORMAT, HEADER, DELIMITER, NULL, QUOTE and ESCAPE.",
                                    at)
                            .toException();
            }
        }

        private String string() {
            if (next >= tokens.size()) {
                throw wrong();
            }
            Token token = tokens.get(next);
            if (!PasswordLiterals.isString(token.getType())) {
                throw wrong();
            }
            next++;
            return Names.string(token);
        }
    }
}
