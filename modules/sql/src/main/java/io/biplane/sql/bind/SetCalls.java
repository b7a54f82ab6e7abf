package io.biplane.sql.bind;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.scalar.SetFunction;
import io.biplane.sql.scalar.ZippedSets;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The set functions that a select list calls, each once. They advance together, except that a call
 * in the arguments of another runs before it. Source: PostgreSQL 15 manual §38.5.9.
 */
@NullMarked
final class SetCalls {
    private final List<Rel.SetCall> calls = new ArrayList<>();

    /** A result of {@code call}. */
    Scalar add(Rel.SetCall call) {
        if (!calls.contains(call)) {
            calls.add(call);
        }
        return new Scalar.SetResult(
                calls.indexOf(call), call.function().columns().getFirst());
    }

    List<Scalar> arguments() {
        return calls.stream().flatMap(call -> call.arguments().stream()).toList();
    }

    /**
     * {@code rel} with the results of windows and then these behind its columns, and
     * {@code columns} over it.
     *
     * @param grouped how arguments look above an aggregation
     */
    Rel extract(Rel rel, List<Scalar> columns, UnaryOperator<Scalar> grouped) {
        if (calls.isEmpty()) {
            return WindowBinder.extract(rel, columns);
        }
        List<Scalar> all = new ArrayList<>(columns);
        arguments().stream().map(grouped).forEach(all::add);
        Rel result = WindowBinder.extract(rel, all);
        List<List<Scalar>> arguments = new ArrayList<>();
        int next = columns.size();
        for (Rel.SetCall call : calls) {
            arguments.add(all.subList(next, next + call.arguments().size()));
            next += call.arguments().size();
        }
        // The column of each call that has run, by its index.
        TreeMap<Integer, Integer> places = new TreeMap<>();
        while (places.size() < calls.size()) {
            List<Integer> ready = IntStream.range(0, calls.size())
                    .filter(i -> !places.containsKey(i) && isReady(arguments.get(i), places))
                    .boxed()
                    .toList();
            SetFunction zipped = ZippedSets.of(
                    ready.stream().map(i -> calls.get(i).function()).toList());
            List<Scalar> values = ready.stream()
                    .flatMap(i -> arguments.get(i).stream())
                    .map(argument -> replaced(argument, places))
                    .toList();
            int width = Rels.types(result).size();
            for (int index : ready) {
                places.put(index, width++);
            }
            result = new Rel.ProjectSet(result, new Rel.SetCall(zipped, values), false);
        }
        for (int i = 0; i < columns.size(); i++) {
            columns.set(i, replaced(all.get(i), places));
        }
        return result;
    }

    private static boolean isReady(List<Scalar> arguments, TreeMap<Integer, Integer> places) {
        return arguments.stream()
                .noneMatch(argument -> Scalars.any(
                        argument,
                        node -> node instanceof Scalar.SetResult result
                                && !places.containsKey(result.index())));
    }

    private static Scalar replaced(Scalar scalar, TreeMap<Integer, Integer> places) {
        return scalar instanceof Scalar.SetResult result
                ? new Scalar.Column(
                        Objects.requireNonNull(places.get(result.index())), result.type(), "set")
                : Scalars.mapChildren(scalar, child -> replaced(child, places));
    }
}
