package io.biplane.search.shrink;

import io.biplane.runner.cone.Cone;
import io.biplane.search.shrink.Sentences.Sentence;
import io.biplane.testbed.history.HistoryEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Puts operations into words, with the keys and values that the history has of them.
 *
 * @param history of the run
 * @param verdicts of its broken checks, which may call transactions by numbers: {@code T18}
 */
record OperationWords(List<HistoryEvent> history, String verdicts) {
    /** Characters of a value that are told. Our choice: a transaction of four steps. */
    private static final int VALUE_LENGTH_MAX = 160;

    /** When each was due, and how it ended; and the final reads that a verdict names. */
    List<Sentence> of(List<Cone.Told> operations) {
        List<Sentence> all = new ArrayList<>();
        for (Cone.Told one : operations) {
            String whose = one.client() + "'s ";
            if (one.line() == 0) {
                all.add(new Sentence(one.dueAtNanos(), whose + one.name() + " is due"));
                all.add(new Sentence(one.doneAtNanos(), whose + one.name() + one.ending()));
                continue;
            }
            HistoryEvent invoked = history.get(one.line() - 1);
            String name = whose + one.name() + label(one.line() - 1);
            all.add(new Sentence(one.dueAtNanos(), name + " is due" + asked(invoked)));
            all.add(new Sentence(
                    one.doneAtNanos(),
                    name
                            + one.ending()
                            + (one.endedLine() == 0
                                    ? ""
                                    : answer(invoked, history.get(one.endedLine() - 1)))));
        }
        for (int i = 0; i < history.size(); i++) {
            HistoryEvent event = history.get(i);
            // Final reads name no node.
            if (event.type() == HistoryEvent.Type.INVOKE
                    && event.node().isEmpty()
                    && !label(i).isEmpty()) {
                all.add(new Sentence(
                        event.atNanos(),
                        "the final read" + label(i) + " of " + event.load() + " begins"));
            }
        }
        return all;
    }

    /** Checkers number a transaction by the events of its load that come before it. */
    private String label(int index) {
        String load = history.get(index).load();
        String label = "T"
                + history.subList(0, index).stream()
                        .filter(event -> event.load().equals(load))
                        .count();
        boolean isNamed = Pattern.compile(
                        "\\(" + Pattern.quote(load) + "\\): .*\\b" + label + "\\b")
                .matcher(verdicts)
                .find();
        return isNamed ? " " + label : "";
    }

    private static String asked(HistoryEvent invoked) {
        return invoked.value() == null ? "" : ": " + words(invoked);
    }

    private static String answer(HistoryEvent invoked, HistoryEvent ended) {
        if (ended.type() != HistoryEvent.Type.OK) {
            return ended.error().isEmpty() ? "" : ": " + ended.error();
        }
        // A read that finds nothing has the value that it was invoked with.
        boolean isRead = invoked.f().equals("read");
        return !isRead && Objects.equals(invoked.value(), ended.value()) ? "" : ": " + words(ended);
    }

    /** Values of other workloads than the known ones are told as they are. */
    private static String words(HistoryEvent event) {
        String value = String.valueOf(event.value());
        boolean isAsked = event.type() == HistoryEvent.Type.INVOKE;
        String words = switch (event.f()) {
            case "write" -> value.replaceFirst("^\\[(-?\\d+), ([^,\\]]*)]$", "$2 to key $1");
            case "read" ->
                value.replaceFirst("^\\[(-?\\d+)]$", isAsked ? "key $1" : "key $1 has no value")
                        .replaceFirst("^\\[(-?\\d+), ([^,\\]]*)]$", "key $1 is $2");
            case "transfer" ->
                value.replaceFirst(
                        "^\\{from=(\\d+), to=(\\d+), amount=(\\d+)}$",
                        "$3 from account $1 to account $2");
            case "txn" ->
                value.replaceAll("\\[append, (-?\\d+), ([^]]*)]", "appends $2 to list $1")
                        .replaceAll("\\[r, (-?\\d+), (\\[[^]]*])]", "reads $2 from list $1")
                        .replaceAll("\\[r, (-?\\d+)]", "reads list $1")
                        .replaceFirst("^\\[((?:appends|reads) .*)]$", "$1");
            default -> value;
        };
        return words.length() > VALUE_LENGTH_MAX
                ? words.substring(0, VALUE_LENGTH_MAX) + "..."
                : words;
    }

    /** How an operation ended of which no more is known than the event of its completion. */
    static Sentence of(HistoryEvent ended) {
        String how = switch (ended.type()) {
            case INVOKE, OK -> "is done";
            case FAIL -> "fails: " + ended.error();
            case INFO -> "ends with an unknown outcome: " + ended.error();
        };
        return new Sentence(
                ended.atNanos(),
                "process " + ended.process() + ": " + ended.f() + " " + words(ended) + " " + how);
    }
}
