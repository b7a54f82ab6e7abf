package io.biplane.runner.cone;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a message is, in some words. */
final class MessageLabel {
    /** Records nested in the type that owns them say what a message carries. */
    private static final Pattern CARRIED = Pattern.compile(
            "(?:\\bKvRequest|\\bBatchReply|\\bmessage=(?:RaftMessage|Outgoing(?!\\.Raft\\b)))\\.([A-Z][A-Za-z]+)");

    private static final Pattern RANGE = Pattern.compile("\\brange=(r[0-9]+)\\b");
    private static final int CARRIED_MAX = 2;

    private MessageLabel() {}

    /**
     * A label such as {@code forwarded Get main.kv/1}.
     *
     * @param kind the message's name in traces
     * @param text its content
     * @param rangeNames what people call ranges, by their ids in its cluster
     */
    static String of(String kind, String text, UnaryOperator<String> rangeNames) {
        if (kind.equals("packet.lost")) {
            return "connection refused or reset";
        }
        Set<String> carried = new LinkedHashSet<>();
        Matcher found = CARRIED.matcher(text);
        while (found.find() && carried.size() < CARRIED_MAX) {
            carried.add(found.group(1));
        }
        String verb = kind.substring(kind.lastIndexOf('.') + 1).replace('-', ' ');
        String label = kind.equals("raft.envelope") && !carried.isEmpty()
                ? String.join(", ", carried)
                : carried.isEmpty() ? verb : verb + ": " + String.join(", ", carried);
        return range(text).map(id -> label + " " + rangeNames.apply(id)).orElse(label);
    }

    /** The first range that a message names. */
    static Optional<String> range(String text) {
        Matcher range = RANGE.matcher(text);
        return range.find() ? Optional.of(range.group(1)) : Optional.empty();
    }
}
