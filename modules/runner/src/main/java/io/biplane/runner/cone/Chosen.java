package io.biplane.runner.cone;

import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Cause;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Chooses as many messages as a person reads. What is said again and again is drawn twice, the
 * first time and the last; then what led to the latest goes before what came to nothing.
 */
final class Chosen {
    /** Our choice: two screens. */
    static final int ARROWS_MAX = 40;

    private static final int KINDS_MAX = 4;

    private final List<Arrow> shown = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    Chosen(List<Arrow> all) {
        Map<Integer, Integer> alike = new TreeMap<>();
        List<Arrow> different = withoutRepeats(all, alike);
        Set<Integer> chosen = choose(different);
        Map<String, Integer> others = new TreeMap<>();
        for (Arrow arrow : different) {
            if (!chosen.contains(arrow.number())) {
                others.merge(arrow.label().replaceFirst(":? .*", ""), 1, Integer::sum);
                continue;
            }
            shown.add(new Arrow(
                    arrow.number(),
                    arrow.way(),
                    arrow.label(),
                    arrow.text(),
                    cause(arrow, chosen),
                    alike.getOrDefault(arrow.number(), 1)));
        }
        if (!others.isEmpty()) {
            leftOut.add(different.size() - shown.size() + " messages: " + kinds(others));
        }
    }

    private static String kinds(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                        .sorted(Map.Entry.<String, Integer>comparingByValue()
                                .reversed()
                                .thenComparing(Map.Entry.comparingByKey()))
                        .limit(KINDS_MAX)
                        .map(kind -> kind.getValue() + " " + kind.getKey())
                        .collect(Collectors.joining(", "))
                + (counts.size() > KINDS_MAX ? ", …" : "");
    }

    /**
     * Leaves out all but the first and the last of those that say the same.
     *
     * @param alike is told for how many the first one stands
     */
    private static List<Arrow> withoutRepeats(List<Arrow> all, Map<Integer, Integer> alike) {
        Map<String, List<Arrow>> groups = new LinkedHashMap<>();
        all.forEach(arrow -> groups.computeIfAbsent(
                        arrow.way().from() + ">" + arrow.way().to()
                                + arrow.way().lostBy() + arrow.label(),
                        key -> new ArrayList<>())
                .add(arrow));
        Set<Integer> left = new TreeSet<>();
        for (List<Arrow> group : groups.values()) {
            if (group.size() > 2) {
                alike.put(group.get(0).number(), group.size() - 1);
                group.subList(1, group.size() - 1).forEach(arrow -> left.add(arrow.number()));
            }
        }
        return all.stream().filter(arrow -> !left.contains(arrow.number())).toList();
    }

    private static Set<Integer> choose(List<Arrow> all) {
        Map<Integer, Arrow> byNumber = new TreeMap<>();
        all.forEach(arrow -> byNumber.put(arrow.number(), arrow));
        Set<Integer> chosen = new TreeSet<>();
        for (int i = all.size() - 1; i >= 0 && chosen.size() < ARROWS_MAX; i--) {
            Arrow next = all.get(i);
            while (next != null && chosen.size() < ARROWS_MAX && chosen.add(next.number())) {
                next = byNumber.get(next.cause().arrow());
            }
        }
        return chosen;
    }

    private static Cause cause(Arrow arrow, Set<Integer> chosen) {
        Cause cause = arrow.cause();
        return cause.arrow() == 0 || chosen.contains(cause.arrow())
                ? cause
                : new Cause(0, "cause left out");
    }

    List<Arrow> shown() {
        return shown;
    }

    List<String> leftOut() {
        return leftOut;
    }
}
