package io.biplane.testbed.verdict;

import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Operation;
import io.biplane.checker.isolation.IsolationChecker;
import io.biplane.checker.isolation.Level;
import io.biplane.checker.isolation.TxnWorkload;
import io.biplane.checker.verdict.Anomaly;
import io.biplane.checker.verdict.Verdict;
import io.biplane.testbed.history.HistoryEvent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Hands an append load's history to the checker of isolation levels. */
public final class Isolation {
    private static final Finding NOTHING = Finding.unknown("no transaction has read a list");
    /** Anomalies of order that show without a cycle. */
    private static final List<String> OF_ORDER =
            List.of("incompatible-order", "lost-update", "fractured-read");

    private Isolation() {}

    /** Whether the transactions could have run one after another, in any order. */
    public static Finding serializable(List<HistoryEvent> history) {
        return FirstViolation.in(history, Isolation::ofAllLists);
    }

    private static Finding ofAllLists(List<HistoryEvent> history) {
        CheckedHistory checked = of(history);
        return listsRead(checked).isEmpty()
                ? NOTHING
                : find(checked, checked.operations(), Level.SERIALIZABLE);
    }

    /**
     * Whether each list, taken alone, is read and written in real time: who begins to read it after
     * an append was acknowledged sees that. Of several lists together the modelled system does not
     * promise it. Source: CockroachDB's consistency model, "no stale reads".
     */
    public static Finding linearizable(List<HistoryEvent> history) {
        return FirstViolation.in(history, Isolation::ofEachList);
    }

    private static Finding ofEachList(List<HistoryEvent> history) {
        CheckedHistory checked = of(history);
        List<Finding> ofLists = new ArrayList<>();
        Map<Object, List<Operation>> byList = byList(checked);
        for (Object list : listsRead(checked)) {
            Finding found =
                    find(checked, byList.getOrDefault(list, List.of()), Level.STRICT_SERIALIZABLE);
            ofLists.add(found.reworded("list " + list + " alone: " + found.detail()));
        }
        return ofLists.isEmpty()
                ? NOTHING
                : Finding.worst(ofLists)
                        .orElse(Finding.held(
                                ofLists.size() + " lists, each read and appended to in real time"));
    }

    private static CheckedHistory of(List<HistoryEvent> history) {
        return CheckedHistory.of(history, new TreeSet<>(List.of("txn", FinalRead.NAME)));
    }

    private static Finding find(CheckedHistory checked, List<Operation> operations, Level level) {
        Verdict verdict = IsolationChecker.check(operations, TxnWorkload.LIST_APPEND, level);
        if (verdict.anomalies().isEmpty()) {
            return checked.finding(verdict);
        }
        Anomaly first = verdict.anomalies().get(0);
        String words = first.explanation().replaceAll("\\s*\n\\s*", " ");
        return Finding.broken(first.kind() + ": " + words, first.atNanos())
                .shownBy(checked.witnesses(verdict))
                .signed(signature(first));
    }

    /**
     * How transactions that fit no order first show it is chance; a read of what was never to be
     * seen, such as {@code G1a}, has causes of its own.
     */
    private static String signature(Anomaly anomaly) {
        return !anomaly.evidence().cycle().isEmpty() || OF_ORDER.contains(anomaly.kind())
                ? "transactions fit no order"
                : anomaly.kind();
    }

    /** Lists that somebody has seen. */
    private static Set<Object> listsRead(CheckedHistory checked) {
        Set<Object> lists = new LinkedHashSet<>();
        for (Operation operation : checked.operations()) {
            for (Object step : operation.isOk() ? (List<?>) operation.output() : List.of()) {
                if (((List<?>) step).get(0).equals("r")) {
                    lists.add(((List<?>) step).get(1));
                }
            }
        }
        return lists;
    }

    /** What the transactions did with each list. */
    private static Map<Object, List<Operation>> byList(CheckedHistory checked) {
        Map<Object, List<Operation>> byList = new LinkedHashMap<>();
        for (Operation operation : checked.operations()) {
            Map<Object, List<Object>> outputs =
                    stepsByList(operation.isOk() ? operation.output() : List.of());
            stepsByList(operation.input())
                    .forEach((list, steps) -> byList.computeIfAbsent(
                                    list, first -> new ArrayList<>())
                            .add(new Operation(
                                    operation.id(),
                                    operation.process(),
                                    operation.f(),
                                    steps,
                                    operation.isOk()
                                            ? outputs.getOrDefault(list, List.of())
                                            : operation.output(),
                                    operation.outcome(),
                                    operation.span(),
                                    Nil.NIL)));
        }
        return byList;
    }

    private static Map<Object, List<Object>> stepsByList(Object steps) {
        Map<Object, List<Object>> byList = new LinkedHashMap<>();
        for (Object step : (List<?>) steps) {
            byList.computeIfAbsent(((List<?>) step).get(1), first -> new ArrayList<>())
                    .add(step);
        }
        return byList;
    }
}
