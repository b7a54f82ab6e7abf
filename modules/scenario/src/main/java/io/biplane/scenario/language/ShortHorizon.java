package io.biplane.scenario.language;

import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.source.Problem;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes one advice of what steps, bounds and quiet windows each say of a horizon that is too short.
 */
final class ShortHorizon {
    private ShortHorizon() {}

    /**
     * The problems, of which each asks for the horizon that suits all. One that a flag has set is
     * one mistake, which the file cannot mend.
     */
    static List<Problem> advise(
            Collection<Problem> problems, List<ReadContext> readings, Overrides overrides) {
        Map<Problem, Long> enoughNanos = new LinkedHashMap<>();
        readings.forEach(reading -> enoughNanos.putAll(reading.horizonsNanos()));
        Optional<Problem> longest = problems.stream()
                .filter(enoughNanos::containsKey)
                .max(Comparator.comparingLong(enoughNanos::get));
        if (longest.isEmpty()) {
            return List.copyOf(problems);
        }
        String enough = DurationText.print(enoughNanos.get(longest.get()));
        Optional<String> flag = overrides.settings().stream()
                .filter(setting -> setting.path().equals(ScenarioKeys.HORIZON.name()))
                .map(Overrides.Setting::flag)
                .reduce((earlier, later) -> later);
        Optional<String> remedy =
                Optional.of(flag.map(typed -> typed + " is too short; " + enough + " would do")
                        .orElse("horizon: " + enough));
        return problems.stream()
                .filter(problem -> flag.isEmpty()
                        || !enoughNanos.containsKey(problem)
                        || problem.equals(longest.get()))
                .map(problem -> !enoughNanos.containsKey(problem)
                        ? problem
                        : new Problem(
                                problem.position(), problem.kind(), problem.message(), remedy))
                .toList();
    }
}
