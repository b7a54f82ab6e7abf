package io.biplane.testbed.result;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A stretch of the run with a name a reader understands: {@code before}, {@code during drain n3},
 * {@code after drain n3}.
 *
 * @param step id of the step that its name tells of; empty before the first
 * @param operations one a load and operation, in file order
 * @param regions per load and region of its clients: all operations, then each
 */
public record Phase(
        String name,
        String step,
        long fromNanos,
        long untilNanos,
        List<OperationTotal> operations,
        List<RegionTotal> regions) {
    /** The phase until all clients are connected. */
    public static final String WARM_UP = "warm-up";

    /** The phase from the end of the warm-up until the first step fires. */
    public static final String BEFORE = "before";

    public Phase {
        operations = List.copyOf(operations);
        regions = List.copyOf(regions);
    }

    /** One that tells of no step. */
    public Phase(String name, long fromNanos, long untilNanos, List<OperationTotal> operations) {
        this(name, "", fromNanos, untilNanos, operations, List.of());
    }

    /**
     * The name of each among the phases of all variants, in which a step may have met other nodes,
     * and another step the same ones. Where names would part what belongs together, or join what
     * does not, it is called by its step: {@code during nap#2}.
     */
    public static Function<Phase, String> namesAmong(List<Phase> all) {
        Map<String, Set<String>> byName = new TreeMap<>();
        Map<String, Set<String>> byStep = new TreeMap<>();
        for (Phase phase : all) {
            byName.computeIfAbsent(phase.name, name -> new TreeSet<>()).add(phase.byStep());
            byStep.computeIfAbsent(phase.byStep(), step -> new TreeSet<>()).add(phase.name);
        }
        return phase ->
                byName.get(phase.name).size() == 1 && byStep.get(phase.byStep()).size() == 1
                        ? phase.name
                        : phase.byStep();
    }

    private String byStep() {
        return step.isEmpty() ? name : name.substring(0, name.indexOf(' ') + 1) + step;
    }
}
