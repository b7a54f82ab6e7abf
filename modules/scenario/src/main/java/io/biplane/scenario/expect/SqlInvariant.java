package io.biplane.scenario.expect;

import io.biplane.sql.parse.Secrets;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * A query under {@code always}.
 *
 * @param name empty if the query names it
 * @param rows what it must return; empty if it must return true
 * @param everyNanos how often it also runs before the end
 * @param virtualCluster empty for that of the first load, wherever a failover has moved it
 * @param database empty for that of the first load
 */
@NullMarked
public record SqlInvariant(
        String query,
        Optional<String> name,
        Optional<List<List<String>>> rows,
        Optional<Long> everyNanos,
        Optional<String> virtualCluster,
        Optional<String> database) {
    private static final int HEAD_LENGTH = 28;
    private static final int TAIL_LENGTH = 18;

    /** Its name, or both ends of its query without secrets. */
    public String title() {
        int[] line = Secrets.redact(query)
                .strip()
                .replaceAll("\\s+", " ")
                .codePoints()
                .toArray();
        return name.orElse(
                line.length <= HEAD_LENGTH + TAIL_LENGTH + 1
                        ? new String(line, 0, line.length)
                        : new String(line, 0, HEAD_LENGTH) + "…"
                                + new String(line, line.length - TAIL_LENGTH, TAIL_LENGTH));
    }
}
