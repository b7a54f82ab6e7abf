package io.biplane.checker.linear;

import io.biplane.checker.history.Operation;
import io.biplane.checker.history.Operations;
import io.biplane.checker.model.Model;
import io.biplane.checker.model.ModelMismatchException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations that failed. No verdict needs them, but an explanation does: one may be what
 * another has seen. Mutable: they are sorted into parts when the first part fails.
 */
final class Refusals {
    private final List<Operation> history;
    private final Model<?> model;
    private final Map<Object, List<Operation>> byPart = new LinkedHashMap<>();
    private boolean areSorted;

    Refusals(List<Operation> history, Model<?> model) {
        this.history = history;
        this.model = model;
    }

    /** The other operations of a part together with its failed ones, by invocation. */
    List<Operation> addedTo(List<Operation> others, Object part) {
        if (!areSorted) {
            areSorted = true;
            history.stream().filter(operation -> !operation.isPossible()).forEach(this::add);
        }
        List<Operation> all = new ArrayList<>(others);
        all.addAll(byPart.getOrDefault(part, List.of()));
        all.sort(Comparator.comparingLong(operation -> operation.span().invokeIndex()));
        return all;
    }

    private void add(Operation failed) {
        try {
            Object part = model.partition(failed.forgotten());
            model.bind(failed.forgotten());
            byPart.computeIfAbsent(part, name -> new ArrayList<>()).add(failed);
        } catch (ModelMismatchException e) {
            // What makes no sense to the model may well have failed for that, and explains nothing.
        }
    }

    /** What was known at an event, without what had failed by then. */
    static List<Operation> possible(List<Operation> operations, long end) {
        return Operations.prefix(operations, end).stream()
                .filter(Operation::isPossible)
                .toList();
    }
}
