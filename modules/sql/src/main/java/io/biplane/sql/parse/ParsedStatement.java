package io.biplane.sql.parse;

import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;

import java.util.List;

/**
 * A parsed text.
 *
 * @param tokenCount tokens it had, the measure of parsing work
 * @param placeholderCount highest number of a {@code $n} that is to be given with it; what PREPARE
 *     prepares has its own
 * @param fingerprint the text without what differs from one execution to the next: constants,
 *     layout, comments, the case of letters
 * @param shown its sources that are statements in brackets
 * @param hasSubquery whether an expression has a query in it
 */
public record ParsedStatement(
        Statement statement,
        int tokenCount,
        int placeholderCount,
        String fingerprint,
        List<Query.Shown> shown,
        boolean hasSubquery) {
    public ParsedStatement(
            Statement statement,
            int tokenCount,
            int placeholderCount,
            String fingerprint,
            List<Query.Shown> shown) {
        this(statement, tokenCount, placeholderCount, fingerprint, shown, false);
    }
}
