package io.biplane.scenario.language;

import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.source.Problem;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes one advice of what steps, bounds and quiet windows each say of a horizon that is too short.
 */
final class ShortHorizon {
    private static final Pattern ADVICE = Pattern.compile("horizon: ([0-9][0-9a-z.]*)");

    private ShortHorizon() {}

    /**
     * The problems, of which each asks for the horizon that suits all. One that a flag has set is
     * one mistake, which the file cannot mend.
     */
    static List<Problem> advise(Collection<Problem> problems, Overrides overrides) {
        Optional<Problem> longest = problems.stream()
                .filter(problem -> advice(problem).isPresent())
                .max(Comparator.comparingLong(ShortHorizon::nanos));
        if (longest.isEmpty()) {
            return List.copyOf(problems);
        }
        String enough = advice(longest.get()).orElseThrow();
        Optional<String> flag = overrides.settings().stream()
                .filter(setting -> setting.path().equals(ScenarioKeys.HORIZON.name()))
                .map(Overrides.Setting::flag)
                .reduce((earlier, later) -> later);
        Optional<String> remedy =
                Optional.of(flag.map(typed -> typed + " is too short; " + enough + " would do")
                        .orElse("horizon: " + enough));
        return problems.stream()
                .filter(problem -> flag.isEmpty()
                        || advice(problem).isEmpty()
                        || problem.equals(longest.get()))
                .map(problem -> advice(problem).isEmpty()
                        ? problem
                        : new Problem(
                                problem.position(), problem.kind(), problem.message(), remedy))
                .toList();
    }

    private static Optional<String> advice(Problem problem) {
        return problem.remedy()
                .map(ADVICE::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1));
    }

    private static long nanos(Problem problem) {
        try {
            return DurationText.parse(advice(problem).orElseThrow());
        } catch (BadValue beyondAnyHorizon) {
            return Long.MAX_VALUE;
        }
    }
}
