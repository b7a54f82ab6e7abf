package io.biplane.checker.isolation;

import io.biplane.checker.cycle.Graph;
import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Visible;
import io.biplane.checker.order.CycleRule;
import io.biplane.checker.order.VersionedKey;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Dependencies of transactions that append to lists and read them. Source: Elle, section 4. */
final class ListAppend implements Inference {
    private final List<Txn> transactions;
    private final Findings findings;
    private final Map<Object, ListKey> keys = new LinkedHashMap<>();
    /** By transaction: whether somebody read an element it appended. */
    private final boolean[] isSeen;

    private boolean missesOwnAppends;

    ListAppend(List<Txn> transactions, Findings findings) {
        this.transactions = transactions;
        this.findings = findings;
        this.isSeen = new boolean[transactions.size()];
    }

    @Override
    public boolean happened(Txn txn) {
        return txn.isOk() || txn.operation().isPossible() && isSeen[txn.id()];
    }

    @Override
    public void observe() {
        for (Txn txn : transactions) {
            observeAppends(txn);
        }
        for (Txn txn : transactions) {
            if (txn.isOk()) {
                observeReads(txn);
            }
        }
        for (ListKey list : keys.values()) {
            markSeen(list);
            checkOrder(list);
            checkWhole(list);
            checkReads(list);
            checkLostUpdates(list);
        }
    }

    /** Whether a read lacks what its transaction had appended, or has it elsewhere. */
    boolean missesOwnAppends() {
        return missesOwnAppends;
    }

    private ListKey list(Object key, Txn txn) {
        return keys.computeIfAbsent(key, name -> new ListKey(name, txn));
    }

    private void observeAppends(Txn txn) {
        Map<Object, Object> later = new LinkedHashMap<>();
        for (int i = txn.steps().size() - 1; i >= 0; i--) {
            Txn.Step step = txn.steps().get(i);
            if (!step.isRead()) {
                Optional<Object> next = Optional.ofNullable(later.put(step.key(), step.value()));
                ListKey list = list(step.key(), txn);
                ListKey.Append append = new ListKey.Append(txn, next);
                if (list.appends.put(step.value(), append) != null) {
                    findings.ambiguous(() -> "the workload appends " + step.value() + " to "
                            + step.key() + " twice, so its writer cannot be identified");
                }
            }
        }
    }

    /**
     * Keeps what each read saw, and compares it with what the transaction itself did before. A list
     * is a version whoever reads it, so one that contradicts its own transaction counts as well.
     */
    private void observeReads(Txn txn) {
        Map<Object, List<Object>> own = new LinkedHashMap<>();
        Map<Object, List<?>> seen = new LinkedHashMap<>();
        Map<Object, List<?>> last = new LinkedHashMap<>();
        for (int i = 0; i < txn.steps().size(); i++) {
            Txn.Step step = txn.steps().get(i);
            List<Object> mine = own.computeIfAbsent(step.key(), key -> new ArrayList<>(2));
            if (!step.isRead()) {
                if (mine.isEmpty() && last.containsKey(step.key())) {
                    list(step.key(), txn)
                            .updates
                            .add(new ListKey.Update(txn, last.get(step.key()), step.value()));
                }
                mine.add(step.value());
                continue;
            }
            List<?> now = step.value() instanceof Nil ? List.of() : (List<?>) step.value();
            if (!now.equals(last.put(step.key(), now))) {
                list(step.key(), txn).read(txn, now);
            }
            if (readsFuture(txn, i, now)) {
                continue;
            }
            int others = now.size() - mine.size();
            if (others < 0 || !now.subList(others, now.size()).equals(mine)) {
                missesOwnAppends = true;
                internal(txn, step.key(), now, "its own appends " + mine + " at the end");
                continue;
            }
            List<?> theirs = mine.isEmpty() ? now : now.subList(0, others);
            if (mine.stream().anyMatch(theirs::contains)) {
                missesOwnAppends = true;
                internal(txn, step.key(), now, "its own appends " + mine + " once");
                continue;
            }
            List<?> before = seen.putIfAbsent(step.key(), theirs);
            if (before != null && !before.equals(theirs)) {
                internal(
                        txn, step.key(), now, "what it had read before, " + Findings.brief(before));
            }
        }
    }

    private void internal(Txn txn, Object key, List<?> now, String expected) {
        findings.add(
                "internal",
                key,
                () -> txn.label() + " reads " + Findings.brief(now) + " from " + key
                        + " but should see " + expected,
                txn);
    }

    private boolean readsFuture(Txn txn, int at, List<?> now) {
        Object key = txn.steps().get(at).key();
        for (int i = at + 1; i < txn.steps().size(); i++) {
            Txn.Step later = txn.steps().get(i);
            if (!later.isRead() && later.key().equals(key) && now.contains(later.value())) {
                findings.add(
                        "future-read",
                        key,
                        () -> txn.label() + " reads " + later.value() + " from " + key
                                + " before it appends it",
                        txn);
                return true;
            }
        }
        return false;
    }

    /** All that is on the order was read, and what is on reads that are no part of it. */
    private void markSeen(ListKey list) {
        markSeen(list, list.order());
        for (ListKey.Read read : list.reads) {
            boolean isOnOrder = list.isBeginning(read.seen());
            if (!isOnOrder) {
                markSeen(list, read.seen());
            }
        }
    }

    private void markSeen(ListKey list, List<?> elements) {
        for (Object element : elements) {
            ListKey.Append append = list.appends.get(element);
            if (append != null) {
                isSeen[append.txn().id()] = true;
            }
        }
    }

    private void checkOrder(ListKey list) {
        checkDuplicates(list, list.longest);
        for (ListKey.Read read : list.reads) {
            if (!list.isBeginning(read.seen())) {
                checkDuplicates(list, read);
                findings.add(
                        "incompatible-order",
                        list.key,
                        () -> read.txn().label() + " read " + Findings.brief(read.seen()) + " from "
                                + list.key + " and " + list.longest.txn().label() + " read "
                                + Findings.brief(list.order())
                                + "; neither is a beginning of the other",
                        read.txn(),
                        list.longest.txn());
            }
        }
    }

    /** What one transaction appended is there in its order, or not at all. */
    private void checkWhole(ListKey list) {
        for (Object element : list.withoutPredecessor()) {
            Txn writer = list.appends.get(element).txn();
            if (writer == list.longest.txn() && isFuture(list, element)) {
                continue; // told as such
            }
            findings.add(
                    "incompatible-order",
                    list.key,
                    () -> list.longest.txn().label() + " read " + Findings.brief(list.order())
                            + " from " + list.key + ", where " + element
                            + " stands without what " + writer.label() + " had appended before it",
                    list.longest.txn(),
                    writer);
        }
    }

    /** Whether the reader of the order appended an element of it only afterwards. */
    private static boolean isFuture(ListKey list, Object element) {
        for (Txn.Step step : list.longest.txn().steps()) {
            if (step.key().equals(list.key)
                    && step.value().equals(step.isRead() ? list.order() : element)) {
                return step.isRead();
            }
        }
        return false;
    }

    private void checkDuplicates(ListKey list, ListKey.Read read) {
        Set<Object> met = new LinkedHashSet<>();
        for (Object element : read.seen()) {
            if (!met.add(element)) {
                findings.add(
                        "duplicate-append",
                        list.key,
                        () -> read.txn().label() + " read " + Findings.brief(read.seen()) + " from "
                                + list.key + ", where " + element + " stands twice",
                        read.txn());
                return;
            }
        }
    }

    /** Aborted, intermediate and unwritten elements; one report per read. */
    private void checkReads(ListKey list) {
        int firstBad = 0;
        while (firstBad < list.order().size() && list.isCommitted(list.order().get(firstBad))) {
            firstBad++;
        }
        for (ListKey.Read read : list.reads) {
            int size = read.seen().size();
            boolean isOnOrder = list.isBeginning(read.seen());
            int from = isOnOrder ? firstBad : 0;
            for (int i = from; i < size; i++) {
                if (!list.isCommitted(read.seen().get(i))) {
                    uncommitted(list, read, read.seen().get(i));
                    break;
                }
            }
            if (size > 0) {
                checkIntermediate(list, read, read.seen().get(size - 1));
            }
        }
    }

    private void uncommitted(ListKey list, ListKey.Read read, Object element) {
        ListKey.Append append = list.appends.get(element);
        if (append == null) {
            findings.add(
                    "unwritten-read",
                    list.key,
                    () -> read.txn().label() + " read " + Visible.value(element) + " from "
                            + list.key + ", which nobody appended",
                    read.txn());
        } else {
            findings.add(
                    "G1a",
                    list.key,
                    () -> read.txn().label() + " read " + element + " from " + list.key + ", which "
                            + append.txn().label() + " appended and aborted",
                    read.txn(),
                    append.txn());
        }
    }

    private void checkIntermediate(ListKey list, ListKey.Read read, Object last) {
        ListKey.Append append = list.appends.get(last);
        if (append != null && !append.isFinal() && append.txn() != read.txn()) {
            findings.add(
                    "G1b",
                    list.key,
                    () -> read.txn().label() + " read " + list.key + " as it was after "
                            + append.txn().label() + " appended " + last + ", which "
                            + append.txn().label() + " went on to append to",
                    read.txn(),
                    append.txn());
        }
    }

    private void checkLostUpdates(ListKey list) {
        Optional<Txn> afterLast = Optional.empty();
        for (ListKey.Update update : list.updates) {
            if (!list.isBeginning(update.seen())) {
                continue;
            }
            Optional<Txn> next = list.writerAfter(update.seen().size());
            if (next.isEmpty()) {
                // What it appended nobody read; only one such append can be the next.
                next = afterLast;
                afterLast = Optional.of(update.txn());
            }
            next.filter(other -> other != update.txn())
                    .ifPresent(other -> lostUpdate(list, update, other));
        }
    }

    private void lostUpdate(ListKey list, ListKey.Update update, Txn other) {
        if (!findings.keeps("lost-update")) {
            findings.add("lost-update", list.key, () -> "");
            return;
        }
        String seen = Findings.brief(update.seen()) + " from " + list.key;
        boolean isUpdate = list.updates.stream()
                .anyMatch(that -> that.txn() == other && that.seen().equals(update.seen()));
        String words = isUpdate
                ? other.label() + " and " + update.txn().label() + " both read " + seen
                        + ", both appended to it and both committed"
                : update.txn().label() + " read " + seen + " and appended to it, but "
                        + other.label() + " had appended in between";
        Optional<Txn> reader = isUpdate
                ? Optional.empty()
                : list.readersOfVersion(list.committedFrom(update.seen().size()))
                        .min(Txn.BY_RETURN);
        findings.add(
                "lost-update", list.key, () -> words, other, update.txn(), reader.orElse(other));
    }

    @Override
    public int addEdges(Graph.Builder graph, Reads reads, int nodeCount) {
        int nodes = nodeCount;
        for (ListKey list : keys.values()) {
            Versions versions = new Versions(list.writers());
            for (int i = 1; i < versions.count(); i++) {
                if (versions.isWritten(i)) {
                    add(graph, versions.upTo(i - 1), versions.from(i), Edges.WW);
                }
            }
            List<ListKey.Read> all = list.onOrder(versions, Reads.ALL);
            for (ListKey.Read read : all) {
                Optional<Txn> writer = versions.upTo(read.seen().size() - 1);
                add(graph, writer, Optional.of(read.txn()), Edges.WR);
            }
            List<ListKey.Read> counted = reads == Reads.ALL ? all : list.onOrder(versions, reads);
            for (ListKey.Read read : counted) {
                Optional<Txn> next = versions.from(read.seen().size());
                add(graph, Optional.of(read.txn()), next, Edges.RW);
            }
            nodes = addUnseen(graph, list, versions, counted, nodes);
        }
        return nodes;
    }

    /**
     * What happened but is not on the longest read comes after its last element; so whoever read
     * that element as the last one came before it, and its writer too. Among themselves such
     * appends have no order.
     */
    private int addUnseen(
            Graph.Builder graph,
            ListKey list,
            Versions versions,
            List<ListKey.Read> reads,
            int nodeCount) {
        List<Txn> unseen = list.unseenWriters(this::happened);
        if (unseen.isEmpty()) {
            return nodeCount;
        }
        List<Txn> last = versions.upTo(versions.count() - 1).stream().toList();
        int nodes = Everyone.before(graph, last, unseen, Edges.WW, nodeCount);
        List<Txn> readers = ListKey.readersOfLast(versions, reads);
        return Everyone.before(graph, readers, unseen, Edges.RW, nodes);
    }

    /**
     * Appends that nobody saw, several to one list. Where every cycle is forbidden they can be put
     * in the order of their transactions, whatever that is; under snapshot isolation none may run
     * beside another.
     */
    @Override
    public List<VersionedKey> open(CycleRule rule, Reads reads) {
        List<VersionedKey> open = new ArrayList<>();
        for (ListKey list : rule == CycleRule.ANY ? List.<ListKey>of() : keys.values()) {
            List<Txn> unseen = list.unseenWriters(this::happened);
            if (unseen.size() > 1) {
                open.add(new VersionedKey(
                        String.valueOf(list.key),
                        unseen.stream()
                                .map(txn -> "what " + txn.label() + " appended")
                                .toList(),
                        unseen.stream().mapToInt(Txn::id).toArray(),
                        new int[unseen.size()][0]));
            }
        }
        return open;
    }

    @Override
    public String remedy() {
        return "reads of these lists after the last append would decide it";
    }

    private static void add(Graph.Builder graph, Optional<Txn> from, Optional<Txn> to, int kind) {
        if (from.isPresent() && to.isPresent() && from.get() != to.get()) {
            graph.add(from.get().id(), to.get().id(), kind);
        }
    }

    @Override
    public String because(Txn from, Txn to, int kind) {
        Set<Object> touched = new LinkedHashSet<>();
        from.steps().forEach(step -> touched.add(step.key()));
        for (Object key : touched) {
            ListKey list = keys.get(key);
            String why = list == null ? "" : list.because(from, to, kind, this::happened);
            if (!why.isEmpty()) {
                return why;
            }
        }
        return from.label() + " came before " + to.label();
    }

    @Override
    public Set<Object> overwritten(Txn from, Txn to) {
        Set<Object> both = new LinkedHashSet<>();
        for (Txn.Step step : from.steps()) {
            if (!step.isRead() && keys.get(step.key()).showing(from, to, this::happened) >= 0) {
                both.add(step.key());
            }
        }
        return both;
    }

    @Override
    public Stream<Txn> readersOfOrder(Txn from, Txn to) {
        return from.steps().stream()
                .filter(step -> !step.isRead())
                .map(step -> keys.get(step.key()))
                .distinct()
                .flatMap(list -> {
                    int version = list.showing(from, to, this::happened);
                    return version < 0 ? Stream.empty() : list.readersOfVersion(version);
                });
    }

    @Override
    public Stream<Txn> readersOf(Txn writer) {
        return writer.steps().stream()
                .filter(step -> !step.isRead())
                .flatMap(step -> keys.get(step.key()).reads.stream()
                        .filter(read -> read.seen().contains(step.value()))
                        .map(ListKey.Read::txn));
    }
}
