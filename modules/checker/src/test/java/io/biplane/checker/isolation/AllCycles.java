package io.biplane.checker.isolation;

import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The definitions, spelled out a second time: all dependencies of a small history by looking at
 * each pair of transactions, all simple cycles by trying every way, and for each class the length
 * of its shortest. Shares nothing with the checker but {@link Operation}.
 */
final class AllCycles {
    private record Step(String word, Object key, Object value) {}

    private record Edge(int to, String kind) {}

    private final boolean isLists;
    private final List<Operation> operations;
    private final List<List<Step>> steps = new ArrayList<>();
    private final List<List<Edge>> edges = new ArrayList<>();
    private final Map<String, Integer> shortest = new TreeMap<>();

    private AllCycles(List<Operation> operations, TxnWorkload workload) {
        this.isLists = workload == TxnWorkload.LIST_APPEND;
        this.operations = operations.stream()
                .filter(Operation::isPossible)
                .filter(operation -> operation.isOk() || isSeen(operation, operations))
                .toList();
        for (Operation operation : this.operations) {
            List<Step> own = new ArrayList<>();
            Object all = operation.isOk() ? operation.output() : operation.input();
            for (Object item : (List<?>) all) {
                List<?> step = (List<?>) item;
                own.add(new Step((String) step.get(0), step.get(1), step.get(2)));
            }
            steps.add(own);
            edges.add(new ArrayList<>());
        }
    }

    /** Whether an acknowledged transaction read something that one of unknown outcome wrote. */
    private static boolean isSeen(Operation unknown, List<Operation> operations) {
        for (Object item : (List<?>) unknown.input()) {
            List<?> write = (List<?>) item;
            for (Operation operation : operations) {
                for (Object other : operation.isOk() ? (List<?>) operation.output() : List.of()) {
                    List<?> read = (List<?>) other;
                    boolean isRead = read.get(0).equals("r") && read.get(1).equals(write.get(1));
                    Object seen = read.get(2);
                    boolean shows = seen.equals(write.get(2))
                            || seen instanceof List<?> list && list.contains(write.get(2));
                    if (isRead && !write.get(0).equals("r") && shows) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** By class the length of its shortest cycle. */
    static Map<String, Integer> of(List<Operation> operations, TxnWorkload workload) {
        AllCycles all = new AllCycles(operations, workload);
        all.dependencies();
        for (int start = 0; start < all.operations.size(); start++) {
            all.extend(start, new ArrayList<>(List.of(start)), new ArrayList<>());
        }
        return all.shortest;
    }

    private void dependencies() {
        int n = operations.size();
        for (int a = 0; a < n; a++) {
            for (int b = 0; b < n; b++) {
                if (a == b) {
                    continue;
                }
                for (Object key : List.of("x", "y")) {
                    if (isWrittenNext(a, b, key)) {
                        edges.get(a).add(new Edge(b, "ww"));
                    }
                    if (isLists ? sees(a, b, key) : reads(a, b, key)) {
                        edges.get(a).add(new Edge(b, "wr"));
                    }
                    if (isLists ? misses(a, b, key) : isOverwrittenBy(a, b, key)) {
                        edges.get(a).add(new Edge(b, "rw"));
                    }
                }
                Operation one = operations.get(a);
                Operation other = operations.get(b);
                if (one.isOk() && one.isBefore(other)) {
                    edges.get(a).add(new Edge(b, "realtime"));
                    if (one.process() == other.process()) {
                        edges.get(a).add(new Edge(b, "session"));
                    }
                }
            }
        }
    }

    // Lists.

    /** What a transaction's reads of a list saw. */
    private List<List<Object>> views(int txn, Object key) {
        List<List<Object>> views = new ArrayList<>();
        for (Step step : operations.get(txn).isOk() ? steps.get(txn) : List.<Step>of()) {
            if (step.key.equals(key) && step.word.equals("r")) {
                List<Object> seen = new ArrayList<>();
                if (step.value instanceof List<?> list) {
                    seen.addAll(list);
                }
                views.add(seen);
            }
        }
        return views;
    }

    /** The longest view, first come if several are; the order of versions. */
    private List<Object> order(Object key) {
        List<Object> longest = List.of();
        for (int txn = 0; txn < operations.size(); txn++) {
            for (List<Object> view : views(txn, key)) {
                longest = view.size() > longest.size() ? view : longest;
            }
        }
        return longest;
    }

    /** Who wrote version i of a list; -1 if nobody who may have committed, or it stood before. */
    private int writer(Object key, int version) {
        Object element = order(key).get(version);
        return order(key).subList(0, version).contains(element) ? -1 : appender(key, element);
    }

    private int appender(Object key, Object element) {
        for (int txn = 0; txn < operations.size(); txn++) {
            for (Step step : steps.get(txn)) {
                if (!step.word.equals("r") && step.key.equals(key) && step.value.equals(element)) {
                    return txn;
                }
            }
        }
        return -1;
    }

    private boolean isWrittenNext(int a, int b, Object key) {
        return isLists && (overwrites(a, b, key) || isLast(a, key) && hasUnseen(b, key));
    }

    private boolean overwrites(int a, int b, Object key) {
        int before = -1;
        for (int version = 0; version < order(key).size(); version++) {
            int writer = writer(key, version);
            if (writer >= 0) {
                if (before == a && writer == b) {
                    return true;
                }
                before = writer;
            }
        }
        return false;
    }

    /** How many versions each read saw that saw the work of another at the end, or nothing. */
    private List<Integer> sizes(int txn, Object key) {
        return views(txn, key).stream()
                .filter(view -> order(key).subList(0, view.size()).equals(view))
                .map(List::size)
                .filter(size -> last(key, size) != txn)
                .toList();
    }

    /** Who wrote the last of the first few versions that anybody is known to have; else -1. */
    private int last(Object key, int size) {
        for (int version = size - 1; version >= 0; version--) {
            if (writer(key, version) >= 0) {
                return writer(key, version);
            }
        }
        return -1;
    }

    private boolean sees(int a, int b, Object key) {
        return sizes(b, key).stream().anyMatch(size -> last(key, size) == a);
    }

    /** Whether a transaction wrote the last version that the longest view of a list shows. */
    private boolean isLast(int txn, Object key) {
        return last(key, order(key).size()) == txn;
    }

    private boolean hasUnseen(int txn, Object key) {
        return steps.get(txn).stream()
                .anyMatch(step -> !step.word.equals("r")
                        && step.key.equals(key)
                        && !order(key).contains(step.value));
    }

    private boolean misses(int a, int b, Object key) {
        return sizes(a, key).stream().anyMatch(size -> comesAfter(b, key, size));
    }

    /** Whether a transaction wrote the first version after the first few that anybody wrote. */
    private boolean comesAfter(int b, Object key, int size) {
        for (int version = size; version < order(key).size(); version++) {
            if (writer(key, version) >= 0) {
                return writer(key, version) == b;
            }
        }
        return hasUnseen(b, key);
    }

    // Registers.

    /** What a transaction read of a register, but for its own writes, earlier or later. */
    private List<Object> versions(int txn, Object key) {
        List<Step> own = operations.get(txn).isOk() ? steps.get(txn) : List.of();
        return own.stream()
                .filter(step -> step.key.equals(key) && step.word.equals("r"))
                .map(Step::value)
                .filter(value -> own.stream()
                        .noneMatch(step -> !step.word.equals("r")
                                && step.key.equals(key)
                                && step.value.equals(value)))
                .toList();
    }

    private boolean writes(int txn, Object key) {
        return steps.get(txn).stream()
                .anyMatch(step -> !step.word.equals("r") && step.key.equals(key));
    }

    private boolean reads(int a, int b, Object key) {
        return steps.get(a).stream()
                .anyMatch(step -> !step.word.equals("r")
                        && step.key.equals(key)
                        && versions(b, key).contains(step.value));
    }

    private boolean isOverwrittenBy(int a, int b, Object key) {
        // All that is left happened, and the initial version comes first.
        return writes(b, key)
                && versions(a, key).stream()
                        .anyMatch(version ->
                                version instanceof Nil || versions(b, key).contains(version));
    }

    // Cycles.

    private void extend(int start, List<Integer> nodes, List<String> kinds) {
        for (Edge edge : edges.get(nodes.get(nodes.size() - 1))) {
            if (edge.to == start) {
                kinds.add(edge.kind);
                closed(nodes, kinds);
                kinds.remove(kinds.size() - 1);
            } else if (edge.to > start && !nodes.contains(edge.to)) {
                // Cycles are counted from their smallest node.
                nodes.add(edge.to);
                kinds.add(edge.kind);
                extend(start, nodes, kinds);
                nodes.remove(nodes.size() - 1);
                kinds.remove(kinds.size() - 1);
            }
        }
    }

    /** Whether overwrites go in a circle also if those of unknown outcome among them aborted. */
    private boolean closesWithoutUnknown(List<Integer> nodes) {
        int n = nodes.size();
        int[] sure = IntStream.range(0, n)
                .filter(place -> operations.get(nodes.get(place)).isOk())
                .toArray();
        for (int i = 0; i < sure.length; i++) {
            int from = sure[i];
            int to = i + 1 < sure.length ? sure[i + 1] : sure[0] + n;
            boolean isOfOneKey = Stream.of("x", "y")
                    .anyMatch(key -> IntStream.range(from, to)
                            .allMatch(at -> isWrittenNext(
                                    nodes.get(at % n), nodes.get((at + 1) % n), key)));
            if (!isOfOneKey) {
                return false;
            }
        }
        return sure.length >= 2;
    }

    private void closed(List<Integer> nodes, List<String> kinds) {
        long realTime = kinds.stream().filter("realtime"::equals).count();
        boolean hasSession = kinds.contains("session");
        boolean isData = realTime == 0 && !hasSession;
        boolean isSession = realTime == 0 && hasSession;
        boolean isRealTime = realTime == 1 && !hasSession;
        if (!isData && !isSession && !isRealTime) {
            return;
        }
        long antiDependencies = kinds.stream().filter("rw"::equals).count();
        boolean isAdjacent = false;
        for (int i = 0; i < kinds.size(); i++) {
            isAdjacent |= kinds.get(i).equals("rw")
                    && kinds.get((i + 1) % kinds.size()).equals("rw");
        }
        String name;
        if (antiDependencies == 0) {
            boolean isFlow = kinds.contains("wr") || isData && !closesWithoutUnknown(nodes);
            name = isFlow ? "G1c" : "G0";
        } else if (antiDependencies == 1) {
            name = "G-single";
        } else {
            name = isAdjacent ? "G2-item" : "G-nonadjacent";
        }
        name += isSession ? "-session" : isRealTime ? "-realtime" : "";
        shortest.merge(name, kinds.size(), Math::min);
    }
}
