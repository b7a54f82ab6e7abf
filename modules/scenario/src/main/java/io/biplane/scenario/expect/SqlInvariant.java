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
    /** Its name, or else its text. */
    public String title() {
        return name.orElseGet(this::text);
    }

    /** Its query on one line, without secrets. */
    public String text() {
        return Secrets.redact(query).strip().replaceAll("\\s+", " ");
    }
}
