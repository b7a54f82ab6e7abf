package io.biplane.testbed.strike;

/**
 * How a test ended.
 *
 * @param detail its failure on one line; empty if it passed
 */
public record TestEnding(Kind kind, String detail) {
    public static final TestEnding PASSED = new TestEnding(Kind.PASSED, "");

    public enum Kind {
        PASSED,
        FAILED,
        HUNG
    }
}
