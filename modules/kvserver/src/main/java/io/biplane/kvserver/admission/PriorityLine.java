package io.biplane.kvserver.admission;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;

/** One tenant's waiting work, by priority and then arrival. All operations take constant time. */
final class PriorityLine<T> {
    /**
     * Low-priority work competes as normal work after this wait, so that a job slows down under
     * sustained overload and does not fail. Our choice, well below the KV client's timeout.
     */
    static final long PROMOTION_NANOS = 10_000_000_000L;

    record Entry<T>(T work, WorkPriority priority, long sinceNanos) {
        /** Whether it goes strictly before {@code other}. */
        boolean precedes(Entry<T> other, long nowNanos) {
            int order = priorityAt(nowNanos).compareTo(other.priorityAt(nowNanos));
            return order != 0 ? order < 0 : sinceNanos < other.sinceNanos;
        }

        WorkPriority priorityAt(long nowNanos) {
            return priority == WorkPriority.LOW && nowNanos - sinceNanos >= PROMOTION_NANOS
                    ? WorkPriority.NORMAL
                    : priority;
        }
    }

    /** By the priority's ordinal. */
    private final List<ArrayDeque<Entry<T>>> lines = Stream.of(WorkPriority.values())
            .map(any -> new ArrayDeque<Entry<T>>())
            .toList();

    private int size;

    void add(T work, WorkPriority priority, long nowNanos) {
        lines.get(priority.ordinal()).add(new Entry<>(work, priority, nowNanos));
        size++;
    }

    /** The entry that is next; null if there is none. */
    @Nullable
    Entry<T> peek(long nowNanos) {
        return peek(WorkPriority.BYPASS, nowNanos);
    }

    /** The same, of the entries whose priority is at most {@code highest}. */
    @Nullable
    Entry<T> peek(WorkPriority highest, long nowNanos) {
        Entry<T> best = null;
        for (int i = highest.ordinal(); i < lines.size(); i++) {
            ArrayDeque<Entry<T>> line = lines.get(i);
            Entry<T> head = line.peek();
            if (head != null && (best == null || head.precedes(best, nowNanos))) {
                best = head;
            }
        }
        return best;
    }

    /** Removes the entry that {@link #peek} has returned. */
    void remove(Entry<T> next) {
        lines.get(next.priority().ordinal()).remove();
        size--;
    }

    boolean isEmpty() {
        return size == 0;
    }
}
