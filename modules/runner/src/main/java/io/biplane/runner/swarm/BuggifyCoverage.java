package io.biplane.runner.swarm;

import io.biplane.base.buggify.BuggifyPoint;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What the runs of a swarm did at one point of {@code buggify}.
 *
 * @param active runs in which it could fire
 * @param reached those in which it did
 * @param fired how often it did in all of them
 */
public record BuggifyCoverage(BuggifyPoint point, int active, int reached, long fired) {
    /** Of all points there are; none when no run had an active one. */
    static List<BuggifyCoverage> of(List<SwarmRun> runs) {
        List<Map<String, Long>> counts = runs.stream()
                .map(run -> run.reach().buggified())
                .filter(fired -> !fired.isEmpty())
                .toList();
        List<BuggifyCoverage> all = new ArrayList<>();
        for (BuggifyPoint point : counts.isEmpty() ? new BuggifyPoint[0] : BuggifyPoint.values()) {
            List<Long> fired = counts.stream()
                    .filter(run -> run.containsKey(point.word()))
                    .map(run -> run.get(point.word()))
                    .toList();
            all.add(new BuggifyCoverage(
                    point,
                    fired.size(),
                    (int) fired.stream().filter(count -> count > 0).count(),
                    fired.stream().mapToLong(Long::longValue).sum()));
        }
        return all;
    }
}
