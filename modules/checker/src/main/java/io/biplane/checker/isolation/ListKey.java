package io.biplane.checker.isolation;

import io.biplane.checker.history.Visible;
import io.biplane.checker.isolation.Inference.Reads;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
        int version = committedFrom(size);
        return version < order().size()
                ? Optional.of(appends.get(order().get(version)).txn())
                : Optional.empty();
    }

    /** The first version from one on that may have been committed; or as many as there are. */
    int committedFrom(int version) {
        int next = version;
        while (next < order().size() && !isCommitted(order().get(next))) {
            next++;
        }
        return next;
    }

    /** Those who read the order as far as a version. */
    Stream<Txn> readersOfVersion(int version) {
        return reads.stream()
                .filter(read -> read.seen.size() > version
                        && read.seen.get(version).equals(order().get(version)))
                .map(Read::txn);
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

    /**
     * The version that a read must have to show that one transaction appended directly after
     * another: the later one's, or the last if nobody read that; -1 if it did not.
     */
    int showing(Txn from, Txn to, Predicate<Txn> happened) {
        Versions versions = new Versions(writers());
        for (int i = 1; i < versions.count(); i++) {
            boolean isHere = versions.isWritten(i)
                    && versions.from(i).filter(to::equals).isPresent()
                    && versions.upTo(i - 1).filter(from::equals).isPresent();
            if (isHere) {
                return i;
            }
        }
        boolean isUnseen =
                versions.upTo(versions.count() - 1).filter(from::equals).isPresent()
                        && unseenWriters(happened).contains(to);
        return isUnseen ? versions.writtenUpTo(versions.count() - 1) : -1;
    }

    /** Why this list puts one transaction before another, as a clause; empty if it does not. */
    String because(Txn from, Txn to, int kind, Predicate<Txn> happened) {
        Versions versions = new Versions(writers());
        if (kind == Edges.WW) {
            int version = showing(from, to, happened);
            if (version < 0) {
                return "";
            }
            return versions.from(version).filter(to::equals).isPresent()
                    ? to.label() + " appended " + order().get(version) + " to " + key
                            + " directly after " + from.label() + " appended "
                            + order().get(versions.writtenUpTo(version - 1))
                    : "the longest read of " + key + " ends with what " + from.label()
                            + " appended and lacks what " + to.label() + " appended";
        }
        List<Read> onOrder = onOrder(versions, Reads.ALL);
        Txn reader = kind == Edges.WR ? to : from;
        for (Read read : onOrder) {
            int size = read.seen().size();
            if (read.txn() != reader) {
                continue;
            }
            if (kind == Edges.WR && versions.upTo(size - 1).filter(from::equals).isPresent()) {
                return to.label() + " read " + from.label() + "'s append of "
                        + order().get(versions.writtenUpTo(size - 1)) + " to " + key;
            }
            if (kind == Edges.RW && versions.from(size).filter(to::equals).isPresent()) {
                return from.label() + " read " + key + " without "
                        + order().get(versions.writtenFrom(size)) + ", which " + to.label()
                        + " appended";
            }
        }
        boolean isUnseen = kind == Edges.RW
                && unseenWriters(happened).contains(to)
                && readersOfLast(versions, onOrder).contains(from);
        return isUnseen
                ? from.label() + " read " + key + " without " + Visible.value(unseenOf(to))
                        + ", which " + to.label() + " appended"
                : "";
    }
}
