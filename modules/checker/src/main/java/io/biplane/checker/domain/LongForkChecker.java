package io.biplane.checker.domain;

import io.biplane.checker.history.Operation;
import io.biplane.checker.verdict.Verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * No two readers see independent writes in different orders (parallel snapshot isolation's
 * anomaly). Each key is written once; {@code read} gives a list of {@code [key, value or null]}. Of
 * the keys that two reads have in common, one must have seen all that the other saw. Source:
 * Jepsen's workload of that name.
 */
public final class LongForkChecker {
    /** Our choice: up to so many keys a read may cost the square of their number. */
    private static final int PAIRED_KEYS_MAX = 32;

    private LongForkChecker() {}

    /** The reads of the same keys; mutable, and equal to itself alone. */
    private static final class Group {
        private final Set<Object> keys;
        private final List<View> views = new ArrayList<>();

        Group(Set<Object> keys) {
            this.keys = keys;
        }

        boolean isSmall() {
            return keys.size() <= PAIRED_KEYS_MAX;
        }
    }

    /** What a read of a group of keys saw: the keys that were there. */
    private record View(Operation read, Set<Object> there) {
        View of(Set<Object> keys) {
            Set<Object> among = new LinkedHashSet<>(there);
            among.retainAll(keys);
            return new View(read, among);
        }
    }

    /** Checks all ok reads, group by group of keys. */
    public static Verdict check(List<Operation> operations) {
        Report report = new Report("long-fork");
        // By the sorted numbers of their keys: hashes of sets are sums, and fall together.
        Map<List<Integer>, Group> groups = new LinkedHashMap<>();
        Map<Object, Integer> numbers = new LinkedHashMap<>();
        Map<Object, Object> values = new LinkedHashMap<>();
        for (Operation operation : operations) {
            if (!operation.isOk() || !operation.isRead()) {
                continue;
            }
            Optional<List<Row>> rows = Row.allOf(operation.output());
            if (rows.isEmpty()) {
                report.undecided(operation.describe() + " is no list of [key, value]");
                continue;
            }
            report.judged();
            Set<Object> keys = new LinkedHashSet<>();
            Set<Object> there = new LinkedHashSet<>();
            for (Row row : rows.get()) {
                keys.add(row.key());
                if (row.isThere()) {
                    there.add(row.key());
                    Object other = values.putIfAbsent(row.key(), row.value());
                    if (other != null && !other.equals(row.value())) {
                        report.undecided("key " + row.key() + " had the values " + other + " and "
                                + row.value() + ": each key must be written once");
                    }
                }
            }
            List<Integer> name = keys.stream()
                    .map(key -> numbers.computeIfAbsent(key, first -> numbers.size()))
                    .sorted()
                    .toList();
            groups.computeIfAbsent(name, first -> new Group(keys))
                    .views
                    .add(new View(operation, there));
        }
        groups.values().forEach(group -> judge(group.keys, group.views, report));
        judgeSmall(groups.values().stream().filter(Group::isSmall).toList(), report);
        judgeOverlaps(List.copyOf(groups.values()), report);
        return report.verdict("reads");
    }

    /** A fork is a read that saw a and not b, and one that saw b and not a. Finds the first. */
    private static void judgeSmall(List<Group> groups, Report report) {
        Map<Object, List<Group>> byKey = new LinkedHashMap<>();
        groups.forEach(group -> group.keys.forEach(
                key -> byKey.computeIfAbsent(key, first -> new ArrayList<>()).add(group)));
        byKey.forEach((key, having) -> {
            if (having.size() > 1 && !report.isBroken()) {
                judgeKey(key, having, report);
            }
        });
    }

    /** One key at a time: all pairs at once would take far more memory than the history. */
    private static void judgeKey(Object key, List<Group> having, Report report) {
        // By another key, a read that saw this one without it; and one that saw it without this.
        Map<Object, View> sawThis = new LinkedHashMap<>();
        Map<Object, View> sawOther = new LinkedHashMap<>();
        for (Group group : having) {
            for (View view : group.views) {
                boolean isSeen = view.there.contains(key);
                for (Object other : group.keys) {
                    if (view.there.contains(other) != isSeen) {
                        (isSeen ? sawThis : sawOther).putIfAbsent(other, view);
                    }
                }
            }
        }
        sawThis.keySet().stream().filter(sawOther::containsKey).findFirst().ifPresent(other -> {
            Set<Object> both = new LinkedHashSet<>(List.of(key, other));
            judge(both, List.of(sawThis.get(other).of(both), sawOther.get(other).of(both)), report);
        });
    }

    /** A large group is held against each that shares keys with it, until a fork is found. */
    private static void judgeOverlaps(List<Group> groups, Report report) {
        Map<Object, List<Group>> earlier = new LinkedHashMap<>();
        // The large ones first, so that a small one meets them all.
        for (Group group :
                groups.stream().sorted(Comparator.comparing(Group::isSmall)).toList()) {
            Map<Group, Set<Object>> shared = new LinkedHashMap<>();
            for (Object key : group.keys) {
                List<Group> others = earlier.computeIfAbsent(key, first -> new ArrayList<>());
                others.forEach(
                        other -> shared.computeIfAbsent(other, first -> new LinkedHashSet<>())
                                .add(key));
                if (!group.isSmall()) {
                    others.add(group);
                }
            }
            shared.forEach((other, common) -> {
                if (common.size() > 1 && !report.isBroken()) {
                    List<View> both = Stream.concat(other.views.stream(), group.views.stream())
                            .map(view -> view.of(common))
                            .toList();
                    judge(common, both, report);
                }
            });
        }
    }

    /**
     * Sorted by how much they saw, views agree if and only if each saw all that the one before it
     * saw.
     */
    private static void judge(Set<Object> keys, List<View> views, Report report) {
        List<View> bySize = new ArrayList<>(views);
        bySize.sort((a, b) -> Integer.compare(a.there.size(), b.there.size()));
        for (int i = 1; i < bySize.size(); i++) {
            View one = bySize.get(i - 1);
            View other = bySize.get(i);
            if (!other.there.containsAll(one.there)) {
                report.broken(
                        "long-fork",
                        "keys " + keys,
                        one.read.describe() + "\nand " + other.read.describe()
                                + "\neach saw something that the other did not",
                        List.of(one.read, other.read));
            }
        }
    }
}
