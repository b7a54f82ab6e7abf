package io.biplane.scenario.script;

import io.biplane.scenario.source.SourcePosition;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a SQL file into statements and backslash commands, skipping quotes and comments. */
public final class SqlScanner {
    private static final Pattern DOLLAR_QUOTE =
            Pattern.compile("(?<![\\w$])\\$([A-Za-z_]\\w*)?\\$");

    /** Commands of psql that change no data: pg_dump writes the first two. */
    private static final Pattern HARMLESS_COMMAND =
            Pattern.compile("\\\\(restrict|unrestrict|echo|set\\s+ON_ERROR_STOP)\\b");

    private final SqlFile file;
    private final String text;
    private final Optional<Matcher> stop;
    private int at;

    SqlScanner(SqlFile file) {
        this(file, Optional.empty());
    }

    private SqlScanner(SqlFile file, Optional<Pattern> stop) {
        this.file = file;
        this.text = file.text();
        this.stop = stop.map(marker ->
                marker.matcher(text).useTransparentBounds(true).useAnchoringBounds(false));
    }

    /**
     * Adds the statements of a part of a set-up file to a list.
     *
     * @param stop a comment that ends the part, unless it is quoted; starts with a hyphen or #
     * @return the offset of that comment, or the length of the file
     * @throws BadScript if the part has a backslash command, or an open quote
     */
    public static int readSetUp(SqlFile file, int from, Pattern stop, List<SqlStatement> statements)
            throws BadScript {
        SqlScanner scanner = new SqlScanner(file, Optional.of(stop));
        scanner.at = from;
        while (scanner.hasNext()) {
            if (!scanner.isAtCommand()) {
                statements.add(scanner.statement());
            } else if (HARMLESS_COMMAND
                    .matcher(scanner.text)
                    .region(scanner.at, scanner.text.length())
                    .lookingAt()) {
                scanner.skipCommand();
            } else {
                throw new BadScript(
                        file,
                        scanner.at,
                        "a set-up file cannot have backslash commands",
                        "remove the line; load rows with INSERT, and name a database under 'setup'");
            }
        }
        return scanner.at;
    }

    /** The text of a set-up file or script, with each statement mapped and all else unchanged. */
    public static String replace(String text, UnaryOperator<String> statement) {
        SqlScanner scanner =
                new SqlScanner(new SqlFile("", text, new SourcePosition("", 1, 1, "")));
        StringBuilder replaced = new StringBuilder();
        int copied = 0;
        try {
            while (scanner.hasNext()) {
                if (scanner.isAtCommand()) {
                    scanner.skipCommand();
                } else {
                    SqlStatement next = scanner.statement();
                    replaced.append(text, copied, next.offset())
                            .append(statement.apply(next.text()));
                    copied = next.offset() + next.text().length();
                }
            }
        } catch (BadScript _) {
            // A quote or comment is not closed, so the rest is one statement.
            return replaced + statement.apply(text.substring(copied));
        }
        return replaced + text.substring(copied);
    }

    /** Moves to the next statement or command. */
    boolean hasNext() throws BadScript {
        while (at < text.length() && !isAtStop()) {
            if (text.charAt(at) == ';') {
                at++;
            } else if (!skipBlank()) {
                return true;
            }
        }
        return false;
    }

    private boolean isAtStop() {
        return (text.charAt(at) == '-' || text.charAt(at) == '#')
                && stop.isPresent()
                && stop.get().region(at, text.length()).lookingAt();
    }

    boolean isAtCommand() {
        return text.charAt(at) == '\\';
    }

    int offset() {
        return at;
    }

    /** Passes a backslash command with its continuation lines, and returns where it ends. */
    int skipCommand() {
        do {
            at = after("\n", at);
        } while (at < text.length() && text.startsWith("\\\n", at - 2));
        return at;
    }

    /** Reads up to a semicolon, a backslash, the stop comment or the end of the file. */
    SqlStatement statement() throws BadScript {
        int start = at;
        int end = at;
        while (at < text.length() && text.charAt(at) != ';' && !isAtCommand() && !isAtStop()) {
            if (!skipBlank()) {
                skipToken();
                end = at;
            }
        }
        return new SqlStatement(file, start, text.substring(start, end));
    }

    private boolean skipBlank() throws BadScript {
        int start = at;
        if (Character.isWhitespace(text.charAt(at))) {
            at++;
        } else if (text.startsWith("--", at)) {
            at = after("\n", at);
        } else if (text.startsWith("/*", at)) {
            at = afterComment();
        }
        return at > start;
    }

    /** Block comments nest. */
    private int afterComment() throws BadScript {
        int end = at + 2;
        for (int depth = 1; depth > 0; end++) {
            if (end >= text.length()) {
                throw new BadScript(file, at, "this comment is not closed", "add */");
            } else if (text.startsWith("/*", end)) {
                depth++;
                end++;
            } else if (text.startsWith("*/", end)) {
                depth--;
                end++;
            }
        }
        return end;
    }

    private void skipToken() throws BadScript {
        char first = text.charAt(at);
        if (first == '\'' && at > 0 && isEscapePrefix(at - 1)) {
            int end = at + 1;
            while (end < text.length()
                    && (text.charAt(end) != '\'' || text.startsWith("''", end))) {
                end += text.charAt(end) == '\\' || text.charAt(end) == '\'' ? 2 : 1;
            }
            at = closed("'", end, "quote");
        } else if (first == '\'' || first == '"') {
            at = closed(String.valueOf(first), at + 1, "quote");
        } else if (first == '$') {
            Matcher tag = DOLLAR_QUOTE.matcher(text).useTransparentBounds(true);
            at = tag.region(at, text.length()).lookingAt()
                    ? closed(tag.group(), tag.end(), "quote")
                    : at + 1;
        } else {
            at++;
        }
    }

    /** Backslashes escape in {@code E'…'} and {@code b'…'}. */
    private boolean isEscapePrefix(int index) {
        return "EeBb".indexOf(text.charAt(index)) >= 0
                && (index == 0 || !Character.isJavaIdentifierPart(text.charAt(index - 1)));
    }

    private int closed(String closing, int from, String what) throws BadScript {
        int found = text.indexOf(closing, from);
        if (found < 0) {
            throw new BadScript(file, at, "this " + what + " is not closed", "add " + closing);
        }
        return found + closing.length();
    }

    private int after(String closing, int from) {
        int found = text.indexOf(closing, from);
        return found < 0 ? text.length() : found + closing.length();
    }
}
