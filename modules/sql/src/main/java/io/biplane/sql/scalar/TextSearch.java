package io.biplane.sql.scalar;

/**
 * Finds a part in texts, in as many steps as both are long; {@code String.indexOf} may take their
 * product. Source: Knuth, Morris, Pratt, "Fast Pattern Matching in Strings", 1977.
 */
final class TextSearch {
    private final int[] part;

    /** For each length of a beginning of the part: of the longest shorter one that it ends with. */
    private final int[] borders;

    /** @param part code points */
    TextSearch(int[] part) {
        this.part = part;
        this.borders = new int[part.length + 1];
        for (int length = 1; length < part.length; length++) {
            borders[length + 1] = matched(borders[length], part[length]);
        }
    }

    /** Where the part first begins within {@code from} and before {@code to}; -1 if nowhere. */
    int find(int[] text, int from, int to) {
        int length = 0;
        int at = from;
        while (length < part.length && at < to) {
            length = matched(length, text[at++]);
        }
        return length == part.length ? at - length : -1;
    }

    /** How much of the part matches if {@code next} follows {@code before} code points of it. */
    private int matched(int before, int next) {
        int length = before;
        while (length > 0 && part[length] != next) {
            length = borders[length];
        }
        return part[length] == next ? length + 1 : 0;
    }
}
