package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.VerbFacts;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What the steps and SQL files of a scenario may do to tables, read from their text before they are
 * bound.
 */
@NullMarked
final class TimelineTables implements RangeCounts {
    private static final Pattern CREATED = Pattern.compile(
            "(?:create\\s+table\\s+(?:if\\s+not\\s+exists\\s+)?|rename\\s+to\\s+)(?:[^\\s.(]+\\.)*\"?([\\w-]+)");
    private static final Pattern SPLITS =
            Pattern.compile("\\bsplit\\s+at\\b|\\bconfigure\\s+zone\\b");

    private final Set<String> created = new TreeSet<>();
    private final List<String> loadNames;
    private boolean maySplit;

    TimelineTables(List<Tree> steps, List<String> sqlFiles, List<String> loadNames) {
        sqlFiles.forEach(this::read);
        this.loadNames = loadNames;

        for (Tree step : steps) {
            maySplit |= step.at(VerbFacts.of(AdminVerb.Split.class).word()).isPresent();
            if (VerbKeys.of(AdminVerb.Sql.class).firstIn(step).orElse(step)
                    instanceof Tree.Scalar statement) {
                read(statement.text());
            }
        }
    }

    private void read(String sql) {
        String text = sql.toLowerCase(Locale.ROOT);
        maySplit |= SPLITS.matcher(text).find();
        CREATED.matcher(text).results().forEach(name -> created.add(name.group(1)));
    }

    @Override
    public int of(String virtualCluster, String table) {
        return created.contains(table) || maySplit && loadNames.contains(table)
                ? Integer.MAX_VALUE
                : 0;
    }
}
