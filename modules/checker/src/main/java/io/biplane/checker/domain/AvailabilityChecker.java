package io.biplane.checker.domain;

import io.biplane.checker.history.EventType;
import io.biplane.checker.history.Operation;
import io.biplane.checker.verdict.Verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * How long clients waited with nothing acknowledged. A client waits from when it asks until the
 * next acknowledgement, however often it asks again meanwhile; a client that asks for nothing does
 * not wait. An operation that never returns is waited for until the history's last moment.
 */
public final class AvailabilityChecker {
    private AvailabilityChecker() {}

    /**
     * A time with nothing acknowledged.
     *
     * @param first the operation with which the wait began, or that was open when it did
     * @param fromNanos its start
     * @param toNanos its end
     */
    private record Wait(Operation first, Operation last, long fromNanos, long toNanos) {
        long nanos() {
            return Millis.between(fromNanos, toNanos);
        }
    }

    /** A moment at which an operation begins or ends, and whether its client is served then. */
    private record Moment(long atNanos, Operation operation, boolean isEnd, boolean isServed) {
        static Moment end(long atNanos, Operation operation) {
            return new Moment(atNanos, operation, true, operation.isOk());
        }
    }

    /**
     * Checks that no client's longest wait exceeds a bound.
     *
     * @param clientOf a process's client: processes change when an operation's outcome is unknown;
     *     without such knowledge see {@link #checkProcesses}, or pass a constant for all clients
     *     together
     * @param gapNanosMax the bound
     */
    public static Verdict check(
            List<Operation> operations, Function<Operation, Object> clientOf, long gapNanosMax) {
        return check(operations, clientOf, gapNanosMax, own -> Stream.empty());
    }

    /**
     * The same where nobody knows which processes are one client's. A process that ends with an
     * unknown outcome is followed by one of those that begin later, so its wait lasts at least
     * until the first of them is served. A process whose operations all fail in no time is no
     * client: it stands for what nobody could send, and each of those waits until anybody is
     * served.
     */
    public static Verdict checkProcesses(List<Operation> operations, long gapNanosMax) {
        Set<Long> clients = new TreeSet<>();
        // When somebody is served, and the history's last moment.
        TreeSet<Long> ends = new TreeSet<>();
        for (Operation operation : operations) {
            if (operation.outcome() != EventType.FAIL
                    || lastNanosOf(operation) > operation.span().invokedAtNanos()) {
                clients.add(operation.process());
            }
            if (operation.isOk()) {
                ends.add(lastNanosOf(operation));
            }
        }
        operations.stream()
                .map(AvailabilityChecker::lastNanosOf)
                .max(Long::compare)
                .ifPresent(ends::add);
        ToLongFunction<Operation> goesOnUntil = untilSuccessorServed(operations.stream()
                .filter(operation -> clients.contains(operation.process()))
                .toList());
        return check(operations, Operation::process, gapNanosMax, own -> {
            Operation last = own.get(own.size() - 1);
            if (!clients.contains(last.process())) {
                return own.stream()
                        .map(unsent ->
                                new Moment(ends.ceiling(lastNanosOf(unsent)), unsent, true, true));
            }
            long untilNanos = goesOnUntil.applyAsLong(last);
            return untilNanos > last.span().invokedAtNanos()
                    ? Stream.of(Moment.end(untilNanos, last))
                    : Stream.empty();
        });
    }

    /** By a process's last operation: how long its client waits on at least. */
    private static ToLongFunction<Operation> untilSuccessorServed(List<Operation> operations) {
        Map<Long, Long> begins = new LinkedHashMap<>();
        // By where a process begins; then of all that begin there or later.
        TreeMap<Long, Long> served = new TreeMap<>();
        TreeMap<Long, Long> last = new TreeMap<>();
        for (Operation operation : operations) {
            Operation.Span span = operation.span();
            long begin = begins.computeIfAbsent(operation.process(), first -> span.invokeIndex());
            served.merge(
                    begin, operation.isOk() ? span.returnedAtNanos() : Long.MAX_VALUE, Math::min);
            last.merge(begin, lastNanosOf(operation), Math::max);
        }
        TreeMap<Long, Long> until = new TreeMap<>();
        long servedNanos = Long.MAX_VALUE;
        long lastNanos = Long.MIN_VALUE;
        for (long begin : served.descendingKeySet()) {
            servedNanos = Math.min(servedNanos, served.get(begin));
            lastNanos = Math.max(lastNanos, last.get(begin));
            until.put(begin, Math.min(servedNanos, lastNanos));
        }
        return ended -> {
            Map.Entry<Long, Long> later = until.higherEntry(ended.span().invokeIndex());
            return ended.outcome() == EventType.INFO && later != null
                    ? later.getValue()
                    : Long.MIN_VALUE;
        };
    }

    private static long lastNanosOf(Operation operation) {
        Operation.Span span = operation.span();
        return span.returnedAtNanos() == Operation.Span.NEVER
                ? span.invokedAtNanos()
                : span.returnedAtNanos();
    }

    /** @param further by a client's operations: ends of its waits that they do not show */
    private static Verdict check(
            List<Operation> operations,
            Function<Operation, Object> clientOf,
            long gapNanosMax,
            Function<List<Operation>, Stream<Moment>> further) {
        Report report = new Report("availability");
        Map<Object, List<Operation>> clients = new LinkedHashMap<>();
        long lastNanos = Long.MIN_VALUE;
        for (Operation operation : operations) {
            clients.computeIfAbsent(clientOf.apply(operation), client -> new ArrayList<>())
                    .add(operation);
            lastNanos = Math.max(lastNanos, lastNanosOf(operation));
        }
        long longestNanos = 0;
        for (Map.Entry<Object, List<Operation>> client : clients.entrySet()) {
            report.judged();
            Optional<Wait> longest =
                    longest(client.getValue(), lastNanos, further.apply(client.getValue()));
            longestNanos = Math.max(longestNanos, longest.map(Wait::nanos).orElse(0L));
            longest.filter(wait -> wait.nanos() > gapNanosMax)
                    .ifPresent(wait -> report.broken(
                            "unavailable",
                            "client " + client.getKey(),
                            "nothing was acknowledged from " + Millis.text(wait.fromNanos)
                                    + " to " + Millis.text(wait.toNanos) + ", for "
                                    + Millis.text(wait.nanos()) + ", more than "
                                    + Millis.text(gapNanosMax) + ";\nwaiting since then: "
                                    + wait.first.describe(),
                            List.of(wait.first),
                            List.of(wait.first, wait.last)));
        }
        if (!operations.isEmpty() && operations.stream().noneMatch(Operation::isOk)) {
            report.undecided("nothing was acknowledged, in a history that is too short for more");
        }
        report.fact("longest_gap_nanos", longestNanos);
        return report.verdict("clients");
    }

    private static Optional<Wait> longest(
            List<Operation> operations, long lastNanos, Stream<Moment> further) {
        List<Moment> moments = new ArrayList<>(2 * operations.size());
        for (Operation operation : operations) {
            long end = operation.span().returnedAtNanos();
            moments.add(new Moment(operation.span().invokedAtNanos(), operation, false, false));
            moments.add(Moment.end(end == Operation.Span.NEVER ? lastNanos : end, operation));
        }
        further.forEach(moments::add);
        // A beginning before an end at the same time: an operation may take no time.
        moments.sort(Comparator.comparingLong(Moment::atNanos).thenComparing(Moment::isEnd));
        Map<Integer, Operation> open = new LinkedHashMap<>();
        Optional<Operation> waiting = Optional.empty();
        long sinceNanos = 0;
        Optional<Wait> longest = Optional.empty();
        for (Moment moment : moments) {
            if (moment.isEnd) {
                open.remove(moment.operation.id());
            } else {
                open.put(moment.operation.id(), moment.operation);
                sinceNanos = waiting.isEmpty() ? moment.atNanos : sinceNanos;
                waiting = waiting.or(() -> Optional.of(moment.operation));
            }
            if (waiting.isPresent()) {
                Wait wait = new Wait(waiting.get(), moment.operation, sinceNanos, moment.atNanos);
                boolean isLonger =
                        longest.map(known -> known.nanos() < wait.nanos()).orElse(true);
                longest = isLonger ? Optional.of(wait) : longest;
            }
            if (moment.isServed()) {
                sinceNanos = moment.atNanos;
                waiting = open.values().stream().findFirst();
            }
        }
        return longest;
    }
}
