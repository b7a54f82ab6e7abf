package io.biplane.checker.isolation;

import io.biplane.checker.isolation.Inference.Reads;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What is known of one list: who appended what, what was read. Mutable while transactions are
 * observed.
 */
final class ListKey {
    /**
     * A transaction's append.
     *
     * @param next what the transaction appended to this list after it; empty if it was the last
     */
    record Append(Txn txn, Optional<Object> next) {
        boolean isFinal() {
            return next.isEmpty();
        }
    }

    /**
     * A list that a transaction saw, with its own appends. It has several if what it saw changed.
     */
    record Read(Txn txn, List<?> seen) {}

    /**
     * What a transaction had read last when it began to append.
     *
     * @param next the first element it appended
     */
    record Update(Txn txn, List<?> seen, Object next) {}

    final Object key;
    final Map<Object, Append> appends = new LinkedHashMap<>();
    final List<Read> reads = new ArrayList<>();
    final List<Update> updates = new ArrayList<>();
    /**
     * The longest read: the order of versions, once the other reads are known to be its beginnings.
     */
    Read longest;

    ListKey(Object key, Txn nobody) {
        this.key = key;
        this.longest = new Read(nobody, List.of());
    }

    List<?> order() {
        return longest.seen();
    }

    /** Whether an element was appended by a transaction that may have committed. */
    boolean isCommitted(Object element) {
        Append append = appends.get(element);
        return append != null && append.txn().operation().isPossible();
    }

    /**
     * Per version the transaction that wrote it; empty if that is nobody who committed, and where
     * an element stands again.
     */
    List<Optional<Txn>> writers() {
        List<Optional<Txn>> writers = new ArrayList<>(order().size());
        Set<Object> met = new LinkedHashSet<>();
        for (Object element : order()) {
            boolean counts = met.add(element) && isCommitted(element);
            writers.add(counts ? Optional.of(appends.get(element).txn()) : Optional.empty());
        }
        return writers;
    }

    void read(Txn txn, List<?> seen) {
        Read read = new Read(txn, seen);
        reads.add(read);
        if (seen.size() > longest.seen().size()) {
            longest = read;
        }
    }

    /** The transactions that happened with an append which the longest read does not show. */
    List<Txn> unseenWriters(Predicate<Txn> happened) {
        Map<Object, Append> unseen = new LinkedHashMap<>(appends);
        order().forEach(unseen::remove);
        return unseen.values().stream()
                .map(Append::txn)
                .filter(happened)
                .distinct()
                .toList();
    }

    /** The first append of one of {@link #unseenWriters} that the longest read does not show. */
    Object unseenOf(Txn writer) {
        Set<Object> seen = new LinkedHashSet<>(order());
        return appends.keySet().stream()
                .filter(element -> appends.get(element).txn() == writer && !seen.contains(element))
                .findFirst()
                .orElseThrow();
    }

    /**
     * The reads that count and are beginnings of the order; none of what the reader wrote itself.
     */
    List<Read> onOrder(Versions versions, Reads counted) {
        List<Read> all = counted == Reads.ALL
                ? reads
                : updates.stream()
                        .map(update -> new Read(update.txn, update.seen))
                        .toList();
        List<Read> onOrder = new ArrayList<>(all.size());
        for (Read read : all) {
            Optional<Txn> writer = versions.upTo(read.seen.size() - 1);
            boolean isOwn = writer.isPresent() && writer.get() == read.txn;
            if (!isOwn && isBeginning(read.seen)) {
                onOrder.add(read);
            }
        }
        return onOrder;
    }

    /** Those who read all there is of the order, but for what nobody committed. */
    static List<Txn> readersOfLast(Versions versions, List<Read> onOrder) {
        return onOrder.stream()
                .filter(read -> versions.from(read.seen.size()).isEmpty())
                .map(Read::txn)
                .distinct()
                .toList();
    }

    /** Who committed the first version after the first few; empty if nobody is known to have. */
    Optional<Txn> writerAfter(int size) {
        List<?> later = order().subList(size, order().size());
        return later.stream()
                .filter(this::isCommitted)
                .findFirst()
                .map(element -> appends.get(element).txn());
    }

    /**
     * Elements of the order whose transaction had appended another one before, which does not stand
     * before them: a list that no sequence of whole transactions leaves.
     */
    List<Object> withoutPredecessor() {
        Map<Object, Object> predecessors = new LinkedHashMap<>();
        appends.forEach((element, append) ->
                append.next().ifPresent(next -> predecessors.put(next, element)));
        List<Object> torn = new ArrayList<>();
        if (!predecessors.isEmpty()) {
            Set<Object> met = new LinkedHashSet<>();
            for (Object element : order()) {
                Object predecessor = predecessors.get(element);
                if (predecessor != null && !met.contains(predecessor)) {
                    torn.add(element);
                }
                met.add(element);
            }
        }
        return torn;
    }

    /** Whether a list is a beginning of the order of versions. */
    boolean isBeginning(List<?> seen) {
        List<?> order = order();
        if (seen == order) {
            return true;
        }
        for (int i = seen.size() - 1; i >= 0; i--) {
            if (!seen.get(i).equals(order.get(i))) {
                return false;
            }
        }
        return true;
    }
}
