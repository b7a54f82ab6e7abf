package io.biplane.testbed.strike;

import io.biplane.sql.parse.Secrets;

/**
 * How a test ended.
 *
 * @param detail its failure on one line; empty if it passed
 */
public record TestEnding(Kind kind, String detail) {
    public static final TestEnding PASSED = new TestEnding(Kind.PASSED, "");

    /** Our choice: a line of a CI log. */
    private static final int DETAIL_CHARS = 200;

    /** With the detail redacted, and cut to one short line. */
    public static TestEnding of(Kind kind, String detail) {
        String line = Secrets.redactText(detail).strip().replaceAll("\\s+", " ");
        return new TestEnding(
                kind, line.length() <= DETAIL_CHARS ? line : line.substring(0, DETAIL_CHARS) + "…");
    }

    public enum Kind {
        PASSED,
        FAILED,
        HUNG
    }
}
