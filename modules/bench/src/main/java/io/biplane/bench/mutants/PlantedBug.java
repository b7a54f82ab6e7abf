package io.biplane.bench.mutants;

import java.util.List;
import java.util.Optional;

/**
 * A mistake that an expert might make, and what it does to the sources.
 *
 * @param name by which it is asked for
 * @param area what part of the product it is in
 * @param plants the mistake in words
 * @param scenario the file that looks for it, in the checkout
 * @param aim the one property that has to notice it; empty: any
 * @param changes of sources; at least one of them marks that it ran ({@link Planted})
 * @param survives why nothing finds it and what was done; empty when it has to be found
 * @param isQuick whether one of the first seeds is known to find it
 */
record PlantedBug(
        String name,
        String area,
        String plants,
        String scenario,
        Optional<Property> aim,
        List<Change> changes,
        String survives,
        boolean isQuick) {
    PlantedBug {
        changes = List.copyOf(changes);
    }

    /** The same, looked for with another scenario. */
    PlantedBug with(String file) {
        return new PlantedBug(name, area, plants, file, aim, changes, survives, isQuick);
    }

    /**
     * Whether seeds draw a part of the scenario, as in a swarm. Not where it is about
     * {@code sometimes}, which a swarm judges over all seeds.
     */
    boolean isDrawn() {
        return aim.filter(Property.SOMETIMES::equals).isEmpty();
    }

    /** Whether a run can tell that it met the bug. */
    boolean isMarked() {
        return changes.stream().anyMatch(change -> change.replace().contains("Planted."));
    }
}
