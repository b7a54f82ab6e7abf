package io.biplane.scenario.language;

import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.StreamKeys;
import io.biplane.scenario.language.syntax.Tree;

import org.jspecify.annotations.NullMarked;

import java.util.regex.Pattern;

/** Finds uses of the features that release 24.1, which a swarm may choose, lacks. */
@NullMarked
final class LaterFeatures {
    /**
     * In statements and in the rows that they expect. A new feature with a release needs a line.
     */
    private static final Pattern SQL =
            Pattern.compile("""
              READ \\s+ VIRTUAL \\s+ CLUSTER                       # 24.3
            | is_draining                                         # 24.3
            | failover_time | pending \\s failover | failing \\s over  # 24.2
            | ingestion_job_id | initial \\s (scan|splits)         # 25.1
            | REPLICATION \\s* (SOURCE|DEST)                       # 25.2
            # The release itself.
            | SETTING \\s+ "?version | version \\s* \\( | preserve_downgrade_option
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

    private LaterFeatures() {}

    /** Whether a file uses one anywhere, in any of its variants. */
    static boolean areUsedIn(Tree tree) {
        return switch (tree) {
            case Tree.Scalar scalar -> SQL.matcher(scalar.text()).find();
            case Tree.Sequence list -> list.items().stream().anyMatch(LaterFeatures::areUsedIn);
            case Tree.Mapping mapping ->
                mapping.entries().stream()
                        .filter(entry ->
                                !entry.key().text().equals(ScenarioKeys.DESCRIPTION.name()))
                        .anyMatch(entry -> hasReader(entry) || areUsedIn(entry.value()));
            case Tree.Broken _ -> false;
        };
    }

    /** The key may be a path, as under {@code compare}. */
    private static boolean hasReader(Tree.Entry entry) {
        return ("." + entry.key().text()).endsWith("." + StreamKeys.READER.name())
                && !(entry.value() instanceof Tree.Scalar value && value.text().equals("false"))
                && !(entry.value() instanceof Tree.Mapping);
    }
}
