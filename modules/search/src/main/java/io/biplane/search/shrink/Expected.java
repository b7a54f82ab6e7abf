package io.biplane.search.shrink;

import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.language.grammar.ExpectShape;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.Expectations;
import io.biplane.scenario.model.Scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds what a scenario expects that a failure breaks. Expectations change nothing in a run, but
 * that one of them has an invariant watched.
 */
final class Expected {
    static final String EXPECT = ScenarioKeys.EXPECT.name();

    private Expected() {}

    /**
     * The file with the one expectation that a failure is about; without any when it is about none,
     * such as an invariant that ends every run.
     */
    static Tree only(Tree file, FailureClass failure, Judge judge) {
        Tree without = Overlay.without(file, EXPECT);
        // Some checks are made in every run, and need no expectation.
        List<Tree> candidates = new ArrayList<>(List.of(without));
        singly(file.at(EXPECT).orElse(without))
                .forEach(one -> candidates.add(Overlay.set(file, EXPECT, one).orElseThrow()));
        for (Tree candidate : candidates) {
            Optional<Scenario> scenario = judge.read(TreeWriter.write(candidate));
            if (scenario.filter(read -> isAbout(read.expectations(), failure)).isPresent()) {
                return candidate;
            }
        }
        return without;
    }

    private static boolean isAbout(Expectations expectations, FailureClass failure) {
        return switch (failure.kind()) {
            case CHECK ->
                expectations.always().stream()
                        .anyMatch(check ->
                                !check.isDefault() && check.label().equals(failure.name()));
            case THRESHOLD ->
                expectations.thresholds().stream()
                        .anyMatch(threshold -> threshold.text().equals(failure.name()));
            case INVARIANT ->
                expectations.always().stream()
                        .anyMatch(check -> check.kind() == Check.Kind.EFFECTIVE_SETTINGS);
            case EXCEPTION, STEP, ABSENCE -> false;
        };
    }

    /** Each expectation as if it were the only one. */
    private static List<Tree> singly(Tree expect) {
        List<Tree> all = new ArrayList<>();
        if (!(expect instanceof Tree.Mapping mapping)) {
            return all;
        }
        for (Tree.Entry entry : mapping.entries()) {
            if (entry.key().text().equals(ExpectShape.AS_WRITTEN.name())) {
                all.addAll(singly(entry.value()));
            } else if (entry.value() instanceof Tree.Sequence sequence) {
                sequence.items()
                        .forEach(item -> all.add(
                                under(entry, new Tree.Sequence(List.of(item), item.position()))));
            } else if (entry.value() instanceof Tree.Mapping bounds) {
                bounds.entries()
                        .forEach(bound -> all.add(
                                under(entry, new Tree.Mapping(List.of(bound), bounds.position()))));
            } else {
                all.add(under(entry, entry.value()));
            }
        }
        return all;
    }

    private static Tree under(Tree.Entry entry, Tree value) {
        return new Tree.Mapping(
                List.of(new Tree.Entry(entry.key(), value)), entry.key().position());
    }
}
