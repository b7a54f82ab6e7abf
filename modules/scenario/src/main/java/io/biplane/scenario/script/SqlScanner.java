package io.biplane.scenario.script;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a SQL file into statements and backslash commands, skipping quotes and comments. */
public final class SqlScanner {
    private static final Pattern DOLLAR_QUOTE =
            Pattern.compile("(?<![\\w$])\\$([A-Za-z_]\\w*)?\\$");

    /** The line from which a migration of goose, sql-migrate or dbmate undoes itself. */
    private static final Pattern DOWN_SECTION =
            Pattern.compile("(?im)^--\\s*(\\+goose down|\\+migrate down|migrate:down)\\b");

    private static final Pattern UP_SECTION =
            Pattern.compile("(?im)^--\\s*(\\+goose up|\\+migrate up|migrate:up)\\b");

    private final SqlFile file;
    private final String text;
    private final boolean isSetUp;
    private int at;

    SqlScanner(SqlFile file) {
        this(file, false);
    }

    private SqlScanner(SqlFile file, boolean isSetUp) {
        this.file = file;
        this.text = file.text();
        this.isSetUp = isSetUp;
    }

    /**
     * The statements of a set-up file, without the down section of a migration.
     *
     * @throws BadScript if it has a backslash command, or leaves a transaction open
     */
    public static List<SqlStatement> statements(SqlFile file) throws BadScript {
        SqlScanner scanner = new SqlScanner(file, true);
        List<SqlStatement> statements = new ArrayList<>();
        int openedAt = -1;
        while (scanner.hasNext()) {
            if (scanner.isAtCommand()) {
                throw new BadScript(
                        file,
                        scanner.at,
                        "a set-up file cannot have backslash commands",
                        "remove the line; load rows with INSERT, and name a database under 'setup'");
            }
            SqlStatement statement = scanner.statement();
            statements.add(statement);
            if (!statement.kind().leavesOpen(openedAt >= 0)) {
                openedAt = -1;
            } else if (openedAt < 0) {
                openedAt = statement.offset();
            }
        }
        if (openedAt >= 0) {
            throw new BadScript(file, openedAt, "this transaction never ends", "add COMMIT;");
        }
        return statements;
    }

    /** Moves to the next statement or command. */
    boolean hasNext() throws BadScript {
        while (at < text.length()) {
            if (text.charAt(at) == ';') {
                at++;
            } else if (isAtDownSection()) {
                Matcher up = UP_SECTION.matcher(text);
                at = up.find(at) ? up.start() : text.length();
            } else if (!skipBlank()) {
                return true;
            }
        }
        return false;
    }

    private boolean isAtDownSection() {
        return isSetUp
                && text.startsWith("--", at)
                && (at == 0 || text.charAt(at - 1) == '\n')
                && DOWN_SECTION.matcher(text).region(at, text.length()).lookingAt();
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

    /** Reads up to a semicolon, a backslash, a down section or the end of the file. */
    SqlStatement statement() throws BadScript {
        int start = at;
        int end = at;
        while (at < text.length()
                && text.charAt(at) != ';'
                && !isAtCommand()
                && !isAtDownSection()) {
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
