package io.biplane.cli.fuzz;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
     */
    record Operation(
            String load, String name, long dueAt, long sentAt, long doneAt, String ending) {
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
                    load, name, at, sentAt < 0 ? sentAt : Math.max(at, sentAt), doneAt, ending);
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
                    isAnswered ? (String) line.get("type") : "unanswered"));
        }
        return operations;
    }
}
