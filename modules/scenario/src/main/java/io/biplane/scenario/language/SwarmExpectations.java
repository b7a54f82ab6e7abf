package io.biplane.scenario.language;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.language.grammar.ExpectShape;
import io.biplane.scenario.language.grammar.LoadKeys;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.Measures;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What is left of {@code expect} for one seed of many. Files have no mistakes. */
final class SwarmExpectations {
    private static final String EXPECT = ScenarioKeys.EXPECT.name();
    private static final String ALWAYS = ExpectShape.ALWAYS.name();
    private static final String AS_WRITTEN = ExpectShape.AS_WRITTEN.name();

    private static final String OVERALL = "overall";
    private static final String LOST = Metric.RangesLost.WORD;

    private SwarmExpectations() {}

    /** For a seed that draws its steps and conditions. */
    static Tree ofSeed(Tree file) {
        return withoutAsWritten(withoutSometimes(file));
    }

    static boolean hasAsWritten(Tree file) {
        return file.at(EXPECT, AS_WRITTEN).isPresent();
    }

    static Tree withoutAsWritten(Tree file) {
        Tree rest = changed(file, SwarmExpectations::rest);
        // A default check must not take the place of one that holds only as written.
        for (Tree written : items(file.at(EXPECT, AS_WRITTEN, ALWAYS))) {
            Optional<String> load =
                    Measures.CHECK.read(written, new ReadContext(0)).flatMap(Check::load);
            if (load.isPresent()) {
                List<String> keys = List.of(
                        ScenarioKeys.LOAD.name(), load.get(), LoadKeys.DEFAULT_CHECKS.name());
                Tree off = new Tree.Scalar("false", true, written.position());
                rest = Overlay.set(rest, keys, off, _ -> false).orElse(rest);
            }
        }
        // Nor may a loss that the file shows as it is written fail a seed.
        boolean allowsLoss = file.at(EXPECT, AS_WRITTEN).map(Tree::keys).orElse(List.of()).stream()
                .anyMatch(scope -> file.at(EXPECT, AS_WRITTEN, scope, LOST).isPresent());
        if (allowsLoss && rest.at(EXPECT, OVERALL, LOST).isEmpty()) {
            Tree any = new Tree.Scalar("at least 0", true, file.position());
            rest = Overlay.set(rest, List.of(EXPECT, OVERALL, LOST), any, _ -> true)
                    .orElse(rest);
        }
        return rest;
    }

    /** A seed need not see what has to happen sometimes; all seeds together have to. */
    static Tree withoutSometimes(Tree file) {
        return changed(file, expect -> Overlay.without(expect, ExpectShape.SOMETIMES.name()));
    }

    private static Tree changed(Tree file, UnaryOperator<Tree> change) {
        return file.at(EXPECT)
                .filter(Tree.Mapping.class::isInstance)
                .flatMap(expect -> Overlay.set(file, EXPECT, change.apply(expect)))
                .orElse(file);
    }

    /**
     * An anomaly that the file shows as it is written may still come. To leave it out would not do:
     * some checks are made unless the file says otherwise.
     */
    private static Tree rest(Tree expect) {
        Tree without = Overlay.without(expect, AS_WRITTEN);
        List<Tree> anomalies = items(expect.at(AS_WRITTEN, ALWAYS)).stream()
                .filter(Tree.Scalar.class::isInstance)
                .flatMap(check -> allowed((Tree.Scalar) check).stream())
                .toList();
        if (anomalies.isEmpty()) {
            return without;
        }
        List<Tree> checks = new ArrayList<>(items(expect.at(ALWAYS)));
        checks.addAll(anomalies);
        return Overlay.set(without, ALWAYS, new Tree.Sequence(checks, expect.position()))
                .orElseThrow();
    }

    private static Optional<Tree> allowed(Tree.Scalar check) {
        String either = Check.Demand.EITHER.prefix();
        String text = check.text().replaceFirst("^" + Check.Demand.BROKEN.prefix(), either);
        return text.startsWith(either)
                ? Optional.of(new Tree.Scalar(text, true, check.position()))
                : Optional.empty();
    }

    private static List<Tree> items(Optional<Tree> oneOrMore) {
        return oneOrMore
                .map(value -> value instanceof Tree.Sequence list ? list.items() : List.of(value))
                .orElse(List.of());
    }
}
