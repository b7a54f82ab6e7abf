package io.biplane.testbed.measure;

import io.biplane.testbed.result.ErrorTotal;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the errors of one load by what its clients were told. */
public final class ErrorTally {
    /**
     * Further texts are counted by their SQLSTATE alone: one that quotes a value may be another
     * each time. Our choice.
     */
    static final int TEXTS_MAX = 20;

    /** So many of each text are {@link #latest}. */
    public static final int LATEST_COUNT = 3;

    private static final Pattern SQLSTATE = Pattern.compile("[0-9A-Z]{5}(?= |$)");

    /** Times, keys and the numbers of nodes, which do not make another error. */
    private static final Pattern NUMBER = Pattern.compile("\\\\x\\p{XDigit}{2}|-?[0-9]+");

    private final String load;
    private final Map<String, ErrorTotal> byShape = new LinkedHashMap<>();
    private final Map<String, Queue<ErrorTotal>> latest = new LinkedHashMap<>();

    /** Of a load that has had none. */
    public ErrorTally(String load) {
        this.load = load;
    }

    /** An operation did not end well. */
    public void add(String text, long dueAtNanos) {
        Matcher state = SQLSTATE.matcher(text);
        String code = state.lookingAt() ? state.group() : "";
        String shape = code + NUMBER.matcher(text.substring(code.length())).replaceAll("#");
        String told = text;
        if (!code.isEmpty() && byShape.size() >= TEXTS_MAX && !byShape.containsKey(shape)) {
            shape = code + " with other texts";
            told = shape;
        }
        ErrorTotal one = new ErrorTotal(load, told, 1, dueAtNanos, dueAtNanos);
        byShape.merge(shape, one, this::sum);
        Queue<ErrorTotal> own = latest.computeIfAbsent(
                shape,
                first -> new PriorityQueue<>(Comparator.comparingLong(ErrorTotal::lastDueAtNanos)));
        own.add(one);
        if (own.size() > LATEST_COUNT) {
            own.remove();
        }
    }

    /** One by one, those of each text that were due last; the latest first. */
    public List<ErrorTotal> latest() {
        return latest.values().stream()
                .flatMap(Queue::stream)
                .sorted(Comparator.comparingLong(ErrorTotal::lastDueAtNanos)
                        .thenComparing(ErrorTotal::text)
                        .reversed())
                .toList();
    }

    private ErrorTotal sum(ErrorTotal before, ErrorTotal next) {
        return new ErrorTotal(
                load,
                before.text(),
                before.count() + next.count(),
                Math.min(before.firstDueAtNanos(), next.firstDueAtNanos()),
                Math.max(before.lastDueAtNanos(), next.lastDueAtNanos()));
    }

    /** The most frequent first. */
    public List<ErrorTotal> totals() {
        return byShape.values().stream()
                .sorted(Comparator.comparingLong(ErrorTotal::count).reversed())
                .toList();
    }
}
