package io.biplane.cli.fuzz;

import io.biplane.testbed.detail.RangeUse;
import io.biplane.testbed.detail.RawSample;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a run's files say, read line by line: each operation of {@code history.jsonl} from when it
 * was due to its end, and each change of {@code events.jsonl}. Times are virtual nanoseconds from
 * the run's zero.
 */
record Account(List<Operation> operations, List<Change> changes) {
    /**
     * An operation of a client.
     *
     * @param sentAt -1 when it was never sent
     * @param ending {@code ok}, {@code fail}, {@code info}, or {@code unanswered} when its time was
     *     over
     * @param ranges from the run's result, because no file has them
     */
    record Operation(
            String load,
            String name,
            long dueAt,
            long sentAt,
            long doneAt,
            String ending,
            RangeUse ranges) {
        boolean isOk() {
            return ending.equals("ok");
        }

        /** Whether its latency counts: one that nobody answered took at least so long. */
        boolean isTimed() {
            return !ending.equals("fail");
        }

        /** What is left of it from an instant on. */
        Operation from(long at) {
            return new Operation(
                    load,
                    name,
                    at,
                    sentAt < 0 ? sentAt : Math.max(at, sentAt),
                    doneAt,
                    ending,
                    ranges);
        }

        /** The same as a range sees it: it waits there from when it was sent, or not at all. */
        Operation on(String range) {
            long since = ranges.waitedOn().equals(range) ? sentAt : doneAt;
            return new Operation(load, name, since, sentAt, doneAt, ending, ranges);
        }

        /** Those on which it waited or succeeded. */
        Stream<String> rangeNames() {
            return Stream.concat(Stream.of(ranges.waitedOn()), ranges.served().stream())
                    .filter(range -> !range.isEmpty());
        }
    }

    /** A change of state on a machine. */
    record Change(long at, String host, String kind, Map<?, ?> fields) {}

    /** The account in a variant's folder. */
    static Account in(Path folder) throws IOException {
        List<Change> changes = new ArrayList<>();
        for (Map<?, ?> line : Json.lines(folder.resolve("events.jsonl"))) {
            changes.add(new Change(
                    (long) line.get("time"),
                    (String) line.get("host"),
                    (String) line.get("event"),
                    line));
        }
        return new Account(operations(Json.lines(folder.resolve("history.jsonl"))), changes);
    }

    /** The same with the ranges of each operation that was sent. */
    Account withRanges(List<RawSample> samples) {
        Map<List<?>, Deque<RangeUse>> used = new LinkedHashMap<>();
        for (RawSample sample : samples) {
            List<?> key = List.of(
                    sample.load(),
                    sample.operation(),
                    sample.dueAtNanos(),
                    sample.doneAtNanos(),
                    sample.ranges().sinceNanos());
            used.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(sample.ranges());
        }
        List<Operation> all = new ArrayList<>();
        for (Operation one : operations) {
            Deque<RangeUse> same = used.getOrDefault(
                    List.of(one.load, one.name, one.dueAt, one.doneAt, one.sentAt),
                    new ArrayDeque<>());
            all.add(new Operation(
                    one.load,
                    one.name,
                    one.dueAt,
                    one.sentAt,
                    one.doneAt,
                    one.ending,
                    same.isEmpty() ? RangeUse.NONE : same.remove()));
        }
        return new Account(all, changes);
    }

    private static List<Operation> operations(List<Map<?, ?>> history) {
        List<Operation> operations = new ArrayList<>();
        Map<Object, Map<?, ?>> invoked = new LinkedHashMap<>();
        for (Map<?, ?> line : history) {
            if (line.get("type").equals("invoke")) {
                invoked.put(line.get("process"), line);
                continue;
            }
            Map<?, ?> begin = invoked.remove(line.get("process"));
            Object due = begin.get("due");
            String error = String.valueOf(line.get("error"));
            boolean isSent = !error.contains("never sent");
            boolean isAnswered = !error.startsWith("unanswered for ");
            long dueAt = (long) (due == null ? begin.get("time") : due);
            operations.add(new Operation(
                    (String) begin.get("load"),
                    (String) begin.get("f"),
                    dueAt,
                    isSent ? (long) begin.get("time") : -1,
                    isAnswered
                            ? (long) line.get("time")
                            : dueAt + Long.parseLong(error.split(" ")[2]),
                    isAnswered ? (String) line.get("type") : "unanswered",
                    RangeUse.NONE));
        }
        return operations;
    }
}
