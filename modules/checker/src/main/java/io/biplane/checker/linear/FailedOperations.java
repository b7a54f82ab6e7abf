package io.biplane.checker.linear;

import io.biplane.checker.history.Operation;
import io.biplane.checker.model.Model;
import io.biplane.checker.model.ModelMismatchException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The operations that failed. No verdict needs them, but an explanation does: one may be what
 * another has seen. Mutable: it has a budget of its own, as each of them makes a search longer.
 */
final class FailedOperations {
    /** Failed operations that are tried as what was seen. Our choice: each takes a search. */
    private static final int TRIED_MAX = 16;

    private final Map<Object, List<Failed>> byPart = new LinkedHashMap<>();
    private final ConflictShrinker.Budget budget;

    /**
     * What they have to do with a conflict.
     *
     * @param lastEvent by which it is one: an operation may take effect as long as it has not
     *     failed
     * @param seen one with whose effect all would fit
     */
    record Share(long lastEvent, Optional<Operation> seen) {}

    /** @param unknown what it would have done to one part */
    private record Failed(Operation operation, Operation unknown) {
        Operation.Span span() {
            return operation.span();
        }
    }

    FailedOperations(List<Operation> history, Model<?> model, Limits limits) {
        this.budget = new ConflictShrinker.Budget(limits);
        history.stream()
                .filter(operation -> !operation.isPossible())
                .sorted(Comparator.comparingLong(operation -> operation.span().returnIndex()))
                .forEach(failed -> add(failed, model));
    }

    private void add(Operation failed, Model<?> model) {
        try {
            for (Map.Entry<Object, Operation> there :
                    model.hadItHappened(failed).entrySet()) {
                model.bind(there.getValue());
                byPart.computeIfAbsent(there.getKey(), part -> new ArrayList<>())
                        .add(new Failed(failed, there.getValue()));
            }
        } catch (ModelMismatchException e) {
            // What makes no sense to the model may well have failed for that, and explains nothing.
        }
    }

    /**
     * Of a part that fails.
     *
     * @param prefix its operations up to the conflict's end
     * @param conflict the same with all forgotten that are not in conflict
     */
    <S> Share shareIn(
            Explanation.Failure<S> failure, List<Operation> prefix, List<Operation> conflict)
            throws ModelMismatchException {
        Judge<S> judge = new Judge<>(failure.model(), failure.usesShortcuts());
        Map<Boolean, List<Failed>> byEnd = byPart.getOrDefault(failure.part(), List.of()).stream()
                .filter(failed -> failed.span().invokeIndex() <= failure.end())
                .collect(Collectors.partitioningBy(
                        failed -> failed.span().returnIndex() > failure.end()));
        List<Failed> underWay = byEnd.get(true);
        int needed = needed(judge, conflict, underWay);
        List<Failed> tried = new ArrayList<>(underWay.subList(Math.max(0, needed - 1), needed));
        tried.addAll(lastUnrepeated(byEnd.get(false), prefix));
        long lastEvent = needed == 0 ? failure.end() : tried.get(0).span().returnIndex();
        for (Failed failed : tried) {
            if (budget.judge(judge, with(prefix, List.of(failed))) == Judge.Answer.FITS) {
                return new Share(lastEvent, Optional.of(failed.operation));
            }
        }
        return new Share(lastEvent, Optional.empty());
    }

    /**
     * How many of those under way have to fail, in their order, until the conflict is known to be
     * one.
     */
    private int needed(Judge<?> judge, List<Operation> conflict, List<Failed> underWay)
            throws ModelMismatchException {
        int tooFew = -1;
        int enough = underWay.size();
        while (tooFew + 1 < enough) {
            int next = tooFew < 0 ? 0 : (tooFew + enough) >>> 1; // mostly none is needed
            List<Failed> open = underWay.subList(next, underWay.size());
            if (budget.judge(judge, with(conflict, open)) == Judge.Answer.FAILS) {
                enough = next;
            } else {
                tooFew = next;
            }
        }
        return enough;
    }

    /**
     * The latest first. What somebody else has asked for too, as a retry does, explains too much.
     */
    private static List<Failed> lastUnrepeated(List<Failed> failed, List<Operation> others) {
        Set<List<Object>> asked = new LinkedHashSet<>();
        others.forEach(other -> asked.add(List.of(other.f(), other.input())));
        List<Failed> last = new ArrayList<>();
        for (int i = failed.size() - 1; i >= 0 && last.size() < TRIED_MAX; i--) {
            if (asked.add(
                    List.of(failed.get(i).operation.f(), failed.get(i).operation.input()))) {
                last.add(failed.get(i));
            }
        }
        return last;
    }

    /** Together with failed ones, as if nobody knew what came of these; by invocation. */
    private static List<Operation> with(List<Operation> operations, List<Failed> failed) {
        List<Operation> all = new ArrayList<>(operations);
        failed.forEach(one -> all.add(one.unknown));
        all.sort(Comparator.comparingLong(operation -> operation.span().invokeIndex()));
        return all;
    }
}
