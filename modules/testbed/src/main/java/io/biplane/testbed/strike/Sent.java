package io.biplane.testbed.strike;

import io.biplane.testbed.tap.LoggedStatement;

import java.util.regex.Pattern;

/**
 * A query or a write of a transaction.
 *
 * @param order its place among those of all connections, from 0
 * @param shape its text without values, and with lists of any length made equal
 * @param frame where the application sent it; empty if unknown
 */
record Sent(int order, LoggedStatement statement, String shape, String frame) {
    private static final Pattern WORD_VALUE = Pattern.compile("\\b(?:true|false|null)\\b");
    private static final Pattern SIGN = Pattern.compile("(?<=[(,=<>\\[] )- _");
    private static final Pattern LIST = Pattern.compile("(?<= )_(?: , _(?= ))++");
    private static final Pattern ROWS =
            Pattern.compile("(\\( (?:[^()]|\\([^()]*+\\))*+\\))(?: , \\1)++");

    /** What drivers and ORMs ask now and then, and cache. */
    private static final Pattern LOOKUP = Pattern.compile("\\b(?:nextval|pg_catalog)\\b");

    static String shapeOf(String fingerprint) {
        String values =
                SIGN.matcher(WORD_VALUE.matcher(fingerprint).replaceAll("_")).replaceAll("_");
        return ROWS.matcher(LIST.matcher(values).replaceAll("_")).replaceAll("$1");
    }

    /** Whether it would make two sites of transactions that the same code sends. */
    boolean isLookup() {
        return !statement.isWrite() && LOOKUP.matcher(shape).find();
    }
}
