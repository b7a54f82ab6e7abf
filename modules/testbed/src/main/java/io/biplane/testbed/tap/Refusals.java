package io.biplane.testbed.tap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The different statements that the server has refused in one run. */
public final class Refusals {
    /** Of each of the two groups. Our choice: more than a failure prints. */
    private static final int KEPT_MAX = 50;

    /** Errors of the text and errors of the data, each with the latest last. */
    private final List<Refusal> ofText = new ArrayList<>();

    private final List<Refusal> ofData = new ArrayList<>();

    /** What the application takes as an answer, such as a migration tool's probe for its table. */
    private final List<LoggedStatement> ofStart = new ArrayList<>();

    private long count;

    /**
     * A statement's text with one SQLSTATE.
     *
     * @param statement the latest
     */
    public record Refusal(ConnectionLog connection, LoggedStatement statement, long times) {}

    void add(ConnectionLog connection, LoggedStatement statement, ServerError error) {
        if (!error.isRefusal() || ofStart.stream().anyMatch(statement::isSameError)) {
            return;
        }
        count++;
        List<Refusal> group = error.isOfText() ? ofText : ofData;
        Refusal same = group.stream()
                .filter(known -> known.statement().isSameError(statement))
                .findFirst()
                .orElse(null);
        group.remove(same);
        group.add(new Refusal(connection, statement, same == null ? 1 : same.times() + 1));
        if (group.size() > KEPT_MAX) {
            group.removeFirst();
        }
    }

    /**
     * Leaves out the refusals so far, and their repetitions: the application has started in spite
     * of them. Refused schema changes stay, since a tool may only have logged them.
     */
    public void excuseStart() {
        for (List<Refusal> group : List.of(ofText, ofData)) {
            for (Refusal refusal : List.copyOf(group)) {
                if (!refusal.statement().isSchemaChange()) {
                    group.remove(refusal);
                    ofStart.add(refusal.statement());
                    count -= refusal.times();
                }
            }
        }
    }

    /** How many statements were refused, with repetitions. */
    public long count() {
        return count;
    }

    /** The latest ones in the order of time. Errors of syntax, names and features have priority. */
    public List<Refusal> latest(int countMax) {
        return Stream.concat(ofText.reversed().stream(), ofData.reversed().stream())
                .limit(countMax)
                .sorted(Comparator.comparingLong(refusal -> refusal.statement().sentNanos()))
                .toList();
    }
}
