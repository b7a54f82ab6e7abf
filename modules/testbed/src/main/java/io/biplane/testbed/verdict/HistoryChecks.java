package io.biplane.testbed.verdict;

import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.UnknownTransfers.Transfer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Safety checks of the kv and the bank load: what their reads and final states have to show. */
public final class HistoryChecks {
    private HistoryChecks() {}

    /**
     * A write of the kv load: acknowledged at {@code endNanos}, or never if that is
     * {@link Long#MAX_VALUE}.
     */
    private record Write(String value, HistoryEvent begin, long endNanos) {
        long beginNanos() {
            return begin.atNanos();
        }
    }

    /**
     * Every acknowledged write of a kv load is still there at the end: each key's final value comes
     * from a write that no other write began after and was acknowledged before the final read was
     * asked for. What was acknowledged later, or begun later, is left out: the read need not have
     * seen it.
     */
    public static Finding noLostKvWrites(List<HistoryEvent> events) {
        List<FinalRead> reads = FinalRead.of(events);
        Map<Long, List<Write>> writes = kvWrites(events);
        Map<List<?>, HistoryEvent> firstReads = firstReads(events);
        TreeSet<Long> seen = new TreeSet<>();
        for (FinalRead read : reads) {
            for (Object row : read.rows().orElse(List.of())) {
                Long key = (Long) ((List<?>) row).get(0);
                seen.add(key);
                List<Write> ofKey = writes.getOrDefault(key, List.of());
                Optional<Finding> problem = lost(
                        key,
                        ofKey,
                        (String) ((List<?>) row).get(1),
                        read,
                        Optional.ofNullable(firstReads.get(row)));
                if (problem.isPresent()) {
                    return problem.get();
                }
            }
        }
        long unread = reads.stream().filter(read -> read.rows().isEmpty()).count();
        if (unread > 0 || reads.isEmpty()) {
            return Finding.unknown("the final state could not be read"
                    + (unread < reads.size() ? " in full" : "") + FinalRead.whyNot(events));
        }
        FinalRead first = reads.get(0);
        long readBack = writes.values().stream()
                .mapToLong(ofKey -> acknowledged(ofKey, first))
                .sum();
        writes.keySet().removeAll(seen);
        for (Map.Entry<Long, List<Write>> unseen : writes.entrySet()) {
            long acknowledged = acknowledged(unseen.getValue(), first);
            if (acknowledged > 0) {
                return Finding.broken(
                                "key " + unseen.getKey() + ": " + acknowledged
                                        + " acknowledged writes, and no value at the end",
                                first.askedAtNanos())
                        .shownBy(List.of(
                                unseen.getValue().stream()
                                        .filter(write -> write.endNanos < first.askedAtNanos())
                                        .map(Write::begin)
                                        .reduce((earlier, later) -> later)
                                        .orElseThrow(),
                                first.asked()));
            }
        }
        return readBack == 0
                ? Finding.unknown("no write was acknowledged")
                : Finding.held(readBack + " acknowledged writes read back");
    }

    private static long acknowledged(List<Write> writes, FinalRead before) {
        return writes.stream()
                .filter(write -> write.endNanos < before.askedAtNanos())
                .count();
    }

    /** By key and value, the first answer that has shown them. */
    private static Map<List<?>, HistoryEvent> firstReads(List<HistoryEvent> events) {
        Map<List<?>, HistoryEvent> first = new LinkedHashMap<>();
        for (HistoryEvent event : events) {
            if (event.type() == HistoryEvent.Type.OK && event.f().equals("read")) {
                first.putIfAbsent((List<?>) event.value(), event);
            }
        }
        return first;
    }

    /** @param firstRead of the value that was seen: its write had taken effect by then */
    private static Optional<Finding> lost(
            long key,
            List<Write> writes,
            String seen,
            FinalRead read,
            Optional<HistoryEvent> firstRead) {
        for (Write write : writes) {
            if (write.value.equals(seen)) {
                Optional<HistoryEvent> proof =
                        firstRead.filter(answer -> answer.atNanos() < write.endNanos);
                long effectNanos = proof.map(HistoryEvent::atNanos).orElse(write.endNanos);
                for (Write later : writes) {
                    boolean mustShow = later.endNanos < read.askedAtNanos();
                    if (mustShow && !later.equals(write) && later.beginNanos() > effectNanos) {
                        String problem = "key " + key + ": acknowledged write " + later.value
                                + " is lost, the end shows " + seen;
                        return Optional.of(Finding.broken(problem, read.askedAtNanos())
                                .shownBy(Stream.of(
                                                Stream.of(write.begin),
                                                proof.stream(),
                                                Stream.of(later.begin, read.asked()))
                                        .flatMap(part -> part)
                                        .toList()));
                    }
                }
                return Optional.empty();
            }
        }
        return Optional.of(Finding.broken(
                        "key " + key + ": the end shows " + seen + ", which nobody wrote",
                        read.askedAtNanos())
                .shownBy(List.of(read.asked())));
    }

    private static Map<Long, List<Write>> kvWrites(List<HistoryEvent> events) {
        Map<Long, List<Write>> writes = new TreeMap<>();
        Map<Long, HistoryEvent> open = new TreeMap<>();
        for (HistoryEvent event : events) {
            if (!event.f().equals("write")) {
                continue;
            }
            if (event.type() == HistoryEvent.Type.INVOKE) {
                open.put(event.process(), event);
                continue;
            }
            HistoryEvent begin = open.remove(event.process());
            if (event.type() != HistoryEvent.Type.FAIL) {
                boolean acknowledged = event.type() == HistoryEvent.Type.OK;
                add(writes, begin, acknowledged ? event.atNanos() : Long.MAX_VALUE);
            }
        }
        open.values().forEach(begin -> add(writes, begin, Long.MAX_VALUE));
        return writes;
    }

    private static void add(Map<Long, List<Write>> writes, HistoryEvent begin, long endNanos) {
        List<?> pair = (List<?>) begin.value();
        writes.computeIfAbsent((Long) pair.get(0), key -> new ArrayList<>())
                .add(new Write((String) pair.get(1), begin, endNanos));
    }

    /**
     * What was found, or unknown if it held and the final state could not be read: what was written
     * last has not been seen then.
     */
    public static Finding toTheEnd(List<HistoryEvent> events, Finding found) {
        boolean isUnread =
                FinalRead.of(events).stream().anyMatch(read -> read.rows().isEmpty());
        return found.outcome() == Outcome.HELD && isUnread
                ? Finding.unknown("the final state could not be read" + FinalRead.whyNot(events))
                : found;
    }

    /** A kv load's history whose final reads lack the rows of keys that the load never used. */
    public static List<HistoryEvent> withoutOtherRows(List<HistoryEvent> events) {
        TreeSet<Long> keys = new TreeSet<>();
        for (HistoryEvent event : events) {
            if (event.type() == HistoryEvent.Type.INVOKE
                    && (event.f().equals("read") || event.f().equals("write"))) {
                keys.add((Long) ((List<?>) event.value()).getFirst());
            }
        }
        return events.stream()
                .map(event ->
                        event.type() == HistoryEvent.Type.OK && event.f().equals(FinalRead.NAME)
                                ? event.ended(
                                        event.type(),
                                        event.atNanos(),
                                        ((List<?>) event.value())
                                                .stream()
                                                        .filter(row -> keys.contains(
                                                                (Long) ((List<?>) row).getFirst()))
                                                        .toList(),
                                        event.error())
                                : event)
                .toList();
    }

    /** The number of rows that the final reads returned. */
    public static long finalRowCount(List<HistoryEvent> events) {
        return FinalRead.of(events).stream()
                .flatMap(read -> read.rows().stream())
                .mapToLong(List::size)
                .sum();
    }

    /** Whether a load's history goes on to a read of the final state. */
    public static boolean hasEnd(List<HistoryEvent> events) {
        return !FinalRead.of(events).isEmpty();
    }

    /** Every read of all accounts shows all of them with the same total. */
    public static Finding bankTotal(List<HistoryEvent> events, int accounts, long total) {
        long reads = 0;
        for (HistoryEvent event : events) {
            boolean readsAll = event.f().equals("balance") || event.f().equals(FinalRead.NAME);
            if (!readsAll || event.type() != HistoryEvent.Type.OK) {
                continue;
            }
            reads++;
            List<?> rows = (List<?>) event.value();
            long sum = 0;
            for (Object row : rows) {
                if (!isAccount(row)) {
                    return Finding.broken("a read saw " + row + " as an account", event.atNanos())
                            .shownBy(List.of(event));
                }
                sum += (Long) ((List<?>) row).get(1);
            }
            if (sum != total || rows.size() != accounts) {
                return Finding.broken(
                                "a read saw " + rows.size() + " accounts with " + sum
                                        + ", expected " + accounts + " with " + total,
                                event.atNanos())
                        .shownBy(List.of(event));
            }
        }
        return reads == 0
                ? Finding.unknown("no read of all accounts succeeded")
                : Finding.held(reads + " reads of all accounts");
    }

    /**
     * The final balances are those of all transfers acknowledged before they were asked for, and of
     * some of those with unknown outcome or under way meanwhile. What was begun after the answer is
     * left out. Inconclusive if the balances also fit with one acknowledged transfer missing.
     */
    public static Finding noLostTransfers(
            List<HistoryEvent> events, int accounts, long initialBalance) {
        Optional<FinalRead> found = FinalRead.of(events).stream()
                .filter(read -> read.rows().isPresent())
                .reduce((earlier, later) -> later);
        if (found.isEmpty()) {
            return Finding.unknown("the final state could not be read" + FinalRead.whyNot(events));
        }
        FinalRead read = found.get();
        long[] balances = new long[accounts];
        java.util.Arrays.fill(balances, initialBalance);
        List<Transfer> doubtful = new ArrayList<>();
        Map<Long, HistoryEvent> open = new TreeMap<>();
        List<HistoryEvent> acknowledged = new ArrayList<>();
        for (HistoryEvent event : events) {
            if (!event.f().equals("transfer")) {
                continue;
            }
            if (event.type() == HistoryEvent.Type.INVOKE) {
                if (event.atNanos() <= read.answeredAtNanos()) {
                    open.put(event.process(), event);
                }
                continue;
            }
            Optional<HistoryEvent> begin = Optional.ofNullable(open.remove(event.process()));
            if (begin.isEmpty() || event.type() == HistoryEvent.Type.FAIL) {
                continue;
            }
            Transfer transfer = Transfer.of(begin.get().value());
            if (event.type() == HistoryEvent.Type.OK && event.atNanos() < read.askedAtNanos()) {
                acknowledged.add(begin.get());
                balances[transfer.from()] -= transfer.amount();
                balances[transfer.to()] += transfer.amount();
            } else {
                doubtful.add(transfer);
            }
        }
        open.values().forEach(event -> doubtful.add(Transfer.of(event.value())));
        for (Object row : read.rows().get()) {
            if (!isAccount(row)) {
                return Finding.broken(
                        "the end shows " + row + " as an account", read.askedAtNanos());
            }
            List<?> pair = (List<?>) row;
            long account = (Long) pair.get(0);
            if (account < 0 || account >= accounts) {
                return Finding.broken(
                        "the end shows account " + account + ", which nobody made",
                        read.askedAtNanos());
            }
            balances[(int) account] -= (Long) pair.get(1);
        }
        Finding finding = explain(balances, doubtful, acknowledged, read.askedAtNanos());
        return finding.outcome() == Outcome.BROKEN
                ? finding.shownBy(Stream.concat(
                                suspect(balances, acknowledged).stream(), Stream.of(read.asked()))
                        .toList())
                : finding;
    }

    /**
     * The last transfer whose loss is just what both its accounts are off by; else the first of an
     * account that is off, behind which the cause may be anywhere.
     */
    private static Optional<HistoryEvent> suspect(long[] missing, List<HistoryEvent> transfers) {
        Optional<HistoryEvent> touching = Optional.empty();
        for (int i = transfers.size() - 1; i >= 0; i--) {
            Transfer transfer = Transfer.of(transfers.get(i).value());
            long from = missing[transfer.from()];
            long to = missing[transfer.to()];
            if (to == transfer.amount() && from == -to) {
                return Optional.of(transfers.get(i));
            }
            if (from != 0 || to != 0) {
                touching = Optional.of(transfers.get(i));
            }
        }
        return touching;
    }

    private static Finding explain(
            long[] missing,
            List<Transfer> doubtful,
            List<HistoryEvent> acknowledged,
            long atNanos) {
        UnknownTransfers unknown = new UnknownTransfers(missing, doubtful);
        Outcome explained = unknown.search();
        Optional<Transfer> hidden = explained == Outcome.HELD
                ? unknown.hiddenLoss(acknowledged.stream()
                        .map(event -> Transfer.of(event.value()))
                        .toList())
                : Optional.empty();
        if (explained == Outcome.UNKNOWN || unknown.isExhausted()) {
            return Finding.unknown(
                    doubtful.size() + " transfers of unknown outcome are too many to try");
        }
        if (hidden.isPresent()) {
            Transfer lost = hidden.get();
            return Finding.unknown("transfers of unknown outcome could hide the loss of "
                    + lost.amount() + " from account " + lost.from() + " to account " + lost.to()
                    + "; raise the load's max_transfer, such as to 1000000");
        }
        if (explained == Outcome.HELD) {
            return acknowledged.isEmpty()
                    ? Finding.unknown("no transfer was acknowledged")
                    : Finding.held(
                            acknowledged.size() + " acknowledged transfers in the final balances"
                                    + (doubtful.isEmpty()
                                            ? ""
                                            : ", and some or none of " + doubtful.size()
                                                    + " of unknown outcome"));
        }
        for (int account = 0; account < missing.length; account++) {
            if (isBeyondDoubt(account, -missing[account], doubtful)) {
                return Finding.broken(
                        "account " + account + " is off by " + -missing[account], atNanos);
            }
        }
        // Some account is off, whichever; a run with fewer doubts fails in the same way.
        return Finding.broken(
                        "the final balances fit no combination of the " + doubtful.size()
                                + " transfers of unknown outcome",
                        atNanos)
                .signed("account 0 is off by 0");
    }

    /** Whether no choice of the doubtful transfers could give an account so much more. */
    private static boolean isBeyondDoubt(int account, long surplus, List<Transfer> doubtful) {
        long most = doubtful.stream()
                .filter(transfer -> (surplus > 0 ? transfer.to() : transfer.from()) == account)
                .mapToLong(Transfer::amount)
                .sum();
        return Math.abs(surplus) > most;
    }

    /** A number and a balance, of which none is NULL. */
    private static boolean isAccount(Object row) {
        return ((List<?>) row).stream().allMatch(Long.class::isInstance);
    }
}
