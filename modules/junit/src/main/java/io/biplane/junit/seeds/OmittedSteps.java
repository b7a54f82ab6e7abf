package io.biplane.junit.seeds;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The steps of a file that each seed of a swarm omits. That follows from file and seeds: nothing
 * runs for it.
 *
 * @param file from which each seed draws
 * @param first the lowest seed
 * @param seedCount how many seeds there are
 * @param steps in words, each with its variant
 */
public record OmittedSteps(ScenarioFile file, long first, int seedCount, List<String> steps) {
    /**
     * So many seeds are held to have each step. Our choice, what a test has by default: half of all
     * seeds omit a fault, so two often do, and ten once in a thousand; the end of a chain of steps
     * once in eighteen.
     */
    private static final int SEEDS_MIN = 10;

    /** How many further seeds are asked. Our choice: a quarter of all have a step that is drawn. */
    private static final int FURTHER_SEEDS = 64;

    public OmittedSteps {
        steps = List.copyOf(steps);
    }

    /**
     * Of consecutive seeds.
     *
     * @param written the file's variants with all their steps; none where nothing is drawn
     */
    public static OmittedSteps of(
            ScenarioFile file, List<Scenario> written, long first, int seedCount) {
        List<String> left = new ArrayList<>(stepsOf(written));
        for (long seed = 1; seed <= seedCount && !left.isEmpty(); seed++) {
            left.removeAll(drawn(file, first + seed - 1));
        }
        return new OmittedSteps(file, first, seedCount, left);
    }

    /**
     * Why the test is vacuous, with the remedy. Empty where it has few seeds, and where more would
     * not help: what comes before the mark of {@code from} is drawn once for all.
     */
    public Optional<String> complaint() {
        if (seedCount < SEEDS_MIN) {
            return Optional.empty();
        }
        List<String> left = new ArrayList<>(steps);
        long enough = seedCount;
        for (long seed = seedCount + 1;
                seed <= seedCount + FURTHER_SEEDS && !left.isEmpty();
                seed++) {
            if (left.removeAll(drawn(file, first + seed - 1))) {
                enough = seed;
            }
        }
        List<String> owed = steps.stream().filter(step -> !left.contains(step)).toList();
        return owed.isEmpty()
                ? Optional.empty()
                : Optional.of("each of " + seedCount + " seeds of the swarm omits "
                        + String.join(", ", owed) + "; give the test " + enough
                        + " seeds at least");
    }

    /** A seed that draws what cannot be has no step; it is refused when its turn comes. */
    private static List<String> drawn(ScenarioFile file, long seed) {
        try {
            return stepsOf(file.scenarios(seed));
        } catch (InvalidScenario impossible) {
            return List.of();
        }
    }

    private static List<String> stepsOf(List<Scenario> variants) {
        return variants.stream()
                .flatMap(variant -> variant.timeline().stream()
                        .map(step ->
                                "step " + step.group() + with(variant.variant().label())))
                .distinct()
                .toList();
    }

    private static String with(String variant) {
        return variant.isEmpty() ? "" : " with " + variant;
    }
}
