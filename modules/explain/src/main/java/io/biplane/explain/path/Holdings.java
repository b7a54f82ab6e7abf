package io.biplane.explain.path;

import org.jspecify.annotations.NullMarked;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What the holders of a latch did in turn. Immutable. The lists of a queue's waiters overlap, so
 * they are windows on one array, and a long queue costs no more for each waiter than a short one.
 */
@NullMarked
final class Holdings extends AbstractList<Holding> {
    /** Only ever appended to. */
    private final List<Holding> shared;

    private final int from;
    private final int to;

    private Holdings(List<Holding> shared, int from, int to) {
        this.shared = shared;
        this.from = from;
        this.to = to;
    }

    static Holdings of(List<Holding> holdings) {
        return new Holdings(new ArrayList<>(holdings), 0, holdings.size());
    }

    Holdings plus(Holding next) {
        if (to == shared.size()) {
            shared.add(next);
        } else if (shared.get(to).mark() != next.mark()) {
            return of(this).plus(next);
        }
        return new Holdings(shared, from, to + 1);
    }

    /** Without what was over at an instant; the holding in force then stays. */
    Holdings since(long atNanos) {
        int first = from;
        while (first + 1 < to && shared.get(first + 1).mark().atNanos() <= atNanos) {
            first++;
        }
        Holdings rest = new Holdings(shared, first, to);
        return first > rest.size() ? of(rest) : rest;
    }

    @Override
    public Holding get(int index) {
        return shared.get(from + Objects.checkIndex(index, size()));
    }

    @Override
    public int size() {
        return to - from;
    }
}
