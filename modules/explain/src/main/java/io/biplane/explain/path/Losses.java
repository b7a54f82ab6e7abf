package io.biplane.explain.path;

import io.biplane.kernel.host.ConnectionTimeouts;
import io.biplane.kernel.network.Network;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the network lost, between which machines and when: stretches, as single messages are too
 * many.
 */
public final class Losses {
    /**
     * Messages of a pair that were lost this close together belong to one stretch. Our choice: more
     * than a node's heartbeat interval.
     */
    private static final long TOGETHER_NANOS = 5_000_000_000L;

    /** And by rule. */
    private final Map<String, List<Stretch>> byPair = new TreeMap<>();

    /**
     * A time in which messages from one machine to another were lost.
     *
     * @param rule what lost them, as the network names it
     */
    public record Stretch(
            String from, String to, String rule, long fromNanos, long untilNanos, long count) {
        /** Whether they vanished with a connection that was forgotten on the way. */
        public boolean isOfForgotten() {
            return rule.equals(Network.FORGOTTEN);
        }

        /** Whether they found no connection, as delays left no time to make one. */
        public boolean isOfSlowDial() {
            return rule.equals(ConnectionTimeouts.SLOW_DIAL);
        }

        /** What became of them, behind their name: {@code were lost}. */
        public String fate() {
            if (rule.startsWith("hold(")) {
                return "were held back";
            }
            if (rule.startsWith("corrupt(")) {
                return "were damaged";
            }
            return isOfSlowDial() ? "found no connection, as dials timed out," : "were lost";
        }
    }

    void lost(long atNanos, String from, String to, String rule) {
        List<Stretch> stretches =
                byPair.computeIfAbsent(from + ">" + to + " " + rule, pair -> new ArrayList<>());
        int last = stretches.size() - 1;
        boolean goesOn = last >= 0 && atNanos - stretches.get(last).untilNanos() < TOGETHER_NANOS;
        Stretch before =
                goesOn ? stretches.remove(last) : new Stretch(from, to, rule, atNanos, atNanos, 0);
        stretches.add(new Stretch(from, to, rule, before.fromNanos(), atNanos, before.count() + 1));
    }

    /** Stretches that touch [from, until], between any two machines, in order of their begin. */
    public List<Stretch> between(long fromNanos, long untilNanos) {
        List<Stretch> found = new ArrayList<>();
        byPair.values()
                .forEach(stretches -> stretches.stream()
                        .filter(stretch -> stretch.fromNanos() <= untilNanos
                                && stretch.untilNanos() >= fromNanos)
                        .forEach(found::add));
        found.sort(java.util.Comparator.comparingLong(Stretch::fromNanos));
        return found;
    }
}
