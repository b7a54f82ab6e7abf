package io.biplane.runner.swarm;

import io.biplane.scenario.expect.Coverage;
import io.biplane.testbed.result.ChangesSeen;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * In how many runs of a swarm each kind of state change was seen, at all and while a kind of fault
 * was active.
 *
 * @param faults verbs of all faults in the files
 * @param runs by kind of change, then by fault; {@link ChangesSeen#WHOLE_RUN} is at all
 */
public record ChangeCoverage(Set<String> faults, Map<String, Map<String, Integer>> runs) {
    public ChangeCoverage {
        faults = Collections.unmodifiableSet(new TreeSet<>(faults));
        runs = Collections.unmodifiableMap(new TreeMap<>(runs));
    }

    static ChangeCoverage of(Set<String> faults, List<SwarmRun> swarm) {
        TreeMap<String, Map<String, Integer>> runs = new TreeMap<>();
        swarm.forEach(run -> run.reach()
                .changes()
                .forEach((fault, kind, magnitude) -> runs.computeIfAbsent(
                                kind, first -> new TreeMap<>())
                        .merge(fault, 1, Integer::sum)));
        return new ChangeCoverage(faults, runs);
    }

    /** Runs that saw a kind of change during a fault. */
    public int runs(String kind, String fault) {
        return runs.getOrDefault(kind, Collections.emptyMap()).getOrDefault(fault, 0);
    }

    /** Combinations of a fault and a kind of change that were seen. */
    public int pairs() {
        return runs.values().stream()
                .mapToInt(byFault ->
                        byFault.size() - (byFault.containsKey(ChangesSeen.WHOLE_RUN) ? 1 : 0))
                .sum();
    }

    /** What a scenario can wait for with {@code sometimes}, and no run has seen. */
    public List<Coverage.Word> missing() {
        return Arrays.stream(Coverage.Word.values())
                .filter(word -> !runs.containsKey(word.stateChange()))
                .toList();
    }
}
