package io.biplane.runner.shrink;

import io.biplane.runner.shrink.Size.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.LongStream;

/**
 * Finds a small part of a list that still fails, of which no single item can be left out.
 *
 * <p>Source: A. Zeller, R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE
 * Transactions on Software Engineering 28 (2002), the algorithm {@code ddmin}; nothing at all is
 * tried first.
 */
public final class DeltaDebugging {
    /** Shortest time that is tried, and what times are multiples of. */
    public static final long LEAST_NANOS = 100_000_000L;

    private DeltaDebugging() {}

    /** Says which of some lists still fails. */
    @FunctionalInterface
    public interface Oracle<T> {
        /** The first that fails; empty: none, or nobody asks any more. */
        OptionalInt firstFailing(List<List<T>> candidates);
    }

    /** The part that is left; all of the list when nothing can go. Items keep their order. */
    public static <T> List<T> smallest(List<T> all, Oracle<T> oracle) {
        return smallest(all, Integer.MAX_VALUE, oracle);
    }

    /**
     * The same, but it ends where none of so many parts can go: then the result has that many items
     * at least, and may have one that could go.
     *
     * @param partsMax 2 or more
     */
    public static <T> List<T> smallest(List<T> all, int partsMax, Oracle<T> oracle) {
        if (all.isEmpty() || oracle.firstFailing(List.of(List.of())).isPresent()) {
            return List.of();
        }
        List<T> left = all;
        int parts = 2;
        while (left.size() > 1) {
            List<List<T>> candidates = candidates(left, Math.min(parts, left.size()));
            OptionalInt failing = oracle.firstFailing(candidates);
            if (failing.isPresent()) {
                left = candidates.get(failing.getAsInt());
                parts = failing.getAsInt() < parts ? 2 : Math.max(parts - 1, 2);
            } else if (parts >= Math.min(left.size(), partsMax)) {
                return left;
            } else {
                parts = 2 * parts;
            }
        }
        return left;
    }

    /**
     * The operations that are left of those that are due.
     *
     * @param isInOrder whether a client keeps all before its last one: then whole clients go, and
     *     each other stops as soon as bisection finds that it may
     */
    public static List<Operation> fewest(
            List<Operation> due, boolean isInOrder, Oracle<Operation> oracle) {
        if (!isInOrder) {
            return smallest(due, oracle);
        }
        List<Integer> clients = smallest(
                due.stream().map(Operation::client).distinct().toList(),
                parts -> oracle.firstFailing(
                        parts.stream().map(part -> of(part, due)).toList()));
        List<Operation> left = of(clients, due);
        for (int client : clients) {
            List<Operation> own = of(List.of(client), due);
            int enough = own.size();
            for (int least = 1; least < enough; ) {
                int tried = (least + enough) / 2;
                long firstGone = own.get(tried).number();
                List<Operation> fewer = left.stream()
                        .filter(one -> one.client() != client || one.number() < firstGone)
                        .toList();
                if (oracle.firstFailing(List.of(fewer)).isPresent()) {
                    left = fewer;
                    enough = tried;
                } else {
                    least = tried + 1;
                }
            }
        }
        return left;
    }

    /** The shortest end of a list that bisection finds to fail still; never an empty one. */
    public static <T> List<T> shortestEnd(List<T> all, Oracle<T> oracle) {
        int from = 0;
        for (int latest = all.size() - 1; from < latest; ) {
            int tried = (from + latest + 1) / 2;
            if (oracle.firstFailing(List.of(all.subList(tried, all.size()))).isPresent()) {
                from = tried;
            } else {
                latest = tried - 1;
            }
        }
        return all.subList(from, all.size());
    }

    /** The shortest beginning, likewise. */
    public static <T> List<T> shortestBeginning(List<T> all, Oracle<T> oracle) {
        return all.subList(
                0,
                shortestEnd(
                                all,
                                ends -> oracle.firstFailing(
                                        List.of(all.subList(0, ends.get(0).size()))))
                        .size());
    }

    private static List<Operation> of(List<Integer> clients, List<Operation> due) {
        return due.stream().filter(one -> clients.contains(one.client())).toList();
    }

    /** Each of so many parts alone, then all but each; of two parts the one is the other's rest. */
    private static <T> List<List<T>> candidates(List<T> all, int parts) {
        List<List<T>> alone = new ArrayList<>();
        List<List<T>> rests = new ArrayList<>();
        for (int i = 0; i < parts; i++) {
            int from = (int) ((long) all.size() * i / parts);
            int until = (int) ((long) all.size() * (i + 1) / parts);
            alone.add(List.copyOf(all.subList(from, until)));
            List<T> rest = new ArrayList<>(all.subList(0, from));
            rest.addAll(all.subList(until, all.size()));
            rests.add(List.copyOf(rest));
        }
        if (parts > 2) {
            alone.addAll(rests);
        }
        return alone;
    }

    /** Some shorter times, the shortest first; none below a tenth of a second. */
    public static List<Long> shorter(long nanos) {
        return LongStream.of(nanos / 2, nanos / 4 * 3)
                .map(shorter -> shorter / LEAST_NANOS * LEAST_NANOS)
                .filter(shorter -> shorter >= LEAST_NANOS && shorter < nanos)
                .distinct()
                .boxed()
                .toList();
    }
}
