package io.biplane.explain.cause;

import io.biplane.testbed.detail.OperationPath.Part;
import io.biplane.testbed.detail.OperationPath.Step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What an operation waited for, from the steps of its path. */
final class PathWaits {
    private PathWaits() {}

    /**
     * Steps that hang on the same machine, or on the same range, added up and each told as what
     * most of it was; the longest first.
     */
    static List<Step> longestFirst(List<Step> steps) {
        Map<String, List<Step>> groups = new TreeMap<>();
        for (Step step : steps) {
            String machine = machine(step);
            String group = switch (step.part()) {
                case READ, SYNC -> "disk " + machine;
                case LEASE, REFUSED, LATCH, LOCK, QUORUM, DESCRIPTOR_LEASE, STAGE ->
                    step.part() + " " + step.about();
                case CONNECT, QUEUE, MORE -> step.part().toString();
                default -> "machine " + machine;
            };
            groups.computeIfAbsent(group, key -> new ArrayList<>()).add(step);
        }
        if (groups.size() > 1) {
            groups.remove(Part.MORE.toString());
        }
        return groups.values().stream()
                .map(PathWaits::sum)
                .sorted(Comparator.comparingLong(Step::nanos).reversed())
                .toList();
    }

    private static Step sum(List<Step> group) {
        Map<Part, Long> nanos = new EnumMap<>(Part.class);
        group.forEach(step -> nanos.merge(step.part(), step.nanos(), Long::sum));
        Part most =
                Collections.max(nanos.entrySet(), Map.Entry.comparingByValue()).getKey();
        Step longest = group.stream()
                .filter(step -> step.part() == most)
                .max(Comparator.comparingLong(Step::nanos))
                .orElseThrow();
        long from = group.get(0).fromNanos();
        return new Step(
                longest.part(),
                longest.host(),
                longest.part() == Part.CONNECT ? longestTried(group) : longest.about(),
                from,
                from + group.stream().mapToLong(Step::nanos).sum(),
                longest.isOwn(),
                longest.holders());
    }

    /** Of the node that a client has lost and those that it tries; of equals the first. */
    private static String longestTried(List<Step> connecting) {
        Map<String, Long> nanos = new LinkedHashMap<>();
        connecting.forEach(step -> nanos.merge(step.about(), step.nanos(), Long::sum));
        nanos.remove("");
        return nanos.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }

    /** Whose work or answer a step waits for. */
    static String machine(Step step) {
        return switch (step.part()) {
            case ASK, SEND, CONNECT, HELP, NOTIFY, DESCRIPTOR_LEASE -> step.about();
            default -> step.host();
        };
    }
}
