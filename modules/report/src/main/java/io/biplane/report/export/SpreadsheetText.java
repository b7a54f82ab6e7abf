package io.biplane.report.export;

import io.biplane.checker.history.Visible;

import org.jspecify.annotations.NullMarked;

import java.util.regex.Pattern;

/** Text for a cell of a CSV or TSV file. Source: OWASP, "CSV Injection". */
@NullMarked
public final class SpreadsheetText {
    /**
     * The signs that start a formula, and their full-width forms. A spreadsheet removes a leading
     * quote before it looks for them. An apostrophe is escaped too, so that a program can always
     * remove one leading apostrophe to get the text back.
     */
    private static final Pattern UNSAFE_START =
            Pattern.compile("'| *[-=+@\"\\uFF0D\\uFF1D\\uFF0B\\uFF20]");

    private SpreadsheetText() {}

    /** The text on one line, after an apostrophe if it could start a formula. Not for numbers. */
    public static String of(String text) {
        String line = Visible.line(text);
        return UNSAFE_START.matcher(line).lookingAt() ? "'" + line : line;
    }

    /** The same as a field of a CSV file, in quotes where it needs them. */
    public static String csv(String text) {
        String shown = of(text);
        return shown.contains(",") || shown.contains("\"")
                ? "\"" + shown.replace("\"", "\"\"") + "\""
                : shown;
    }
}
