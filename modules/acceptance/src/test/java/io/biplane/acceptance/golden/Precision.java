package io.biplane.acceptance.golden;

import java.util.List;
import java.util.regex.Pattern;

/** How much of a run's text a golden file compares. */
enum Precision {
    /** The verdict, the order of steps and the kinds of causes. Times and counts are masked. */
    MASKED,
    /** Also the text of each cause, with times and counts masked. */
    WORDING,
    /** All text, with times and counts. */
    EXACT;

    /**
     * A time, a size or a count. Names ({@code n3}, {@code kill-1}, {@code round#2}, {@code kv/1}),
     * releases and the SQLSTATE of a refusal do not depend on timing and do not match.
     */
    private static final Pattern FIGURE =
            Pattern.compile("(?<![\\w#/.]|\\w-|refused: )(?!2\\d\\.[1-4](?![\\d%]| ?[mµun]?s\\b))"
                    + "-?\\d+(?:[.,]\\d+)*(?: ?(?:[mµun]?s|[KMG]i?B)\\b)?");

    private static final Pattern PLURAL = Pattern.compile("# (time|row|replica|write|key)s\\b");

    /** The precision that the directives of a file ask for. */
    static Precision of(List<String> head) {
        return head.contains("exact") ? EXACT : head.contains("wording") ? WORDING : MASKED;
    }

    /** Text that a run produced, as it is compared. */
    String mask(String text) {
        if (this == EXACT) {
            return text;
        }
        return PLURAL.matcher(FIGURE.matcher(text).replaceAll("#")).replaceAll("# $1");
    }
}
