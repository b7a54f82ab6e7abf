package io.biplane.runner.cone;

import io.biplane.kernel.trace.TraceEvent;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** When messages were sent that are counted and not drawn; some bytes each. */
final class Traffic {
    /** What is lost on a link that loses packets on its own. */
    private static final String NO_RULE = "lost";

    private long[] atNanos = new long[1 << 12];
    private int[] losses = new int[1 << 12];
    private int count;
    /** Numbers of ways on which something is lost, with what it is lost by, from 1. */
    private final Map<String, Integer> ways = new LinkedHashMap<>();

    void add(long at, TraceEvent.PacketVerdict packet) {
        if (count == atNanos.length) {
            atNanos = Arrays.copyOf(atNanos, 2 * count);
            losses = Arrays.copyOf(losses, 2 * count);
        }
        atNanos[count] = at;
        losses[count++] = packet.arrives()
                ? 0
                : ways.computeIfAbsent(packet.verdict(), way -> ways.size() + 1);
    }

    /** How many there were in a stretch, and what lost how many of them, in words. */
    String words(long fromNanos, long untilNanos) {
        int from = place(fromNanos);
        int until = place(untilNanos);
        TreeMap<Integer, Integer> lost = new TreeMap<>();
        for (int i = from; i < until; i++) {
            if (losses[i] > 0) {
                lost.merge(losses[i], 1, Integer::sum);
            }
        }
        if (from == until) {
            return "";
        }
        String count = until - from + (until - from == 1 ? " other message" : " other messages");
        int all = lost.values().stream().mapToInt(Integer::intValue).sum();
        if (all == 0) {
            return count;
        }
        int most = lost.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElseThrow();
        String by = ways.entrySet().stream()
                .filter(way -> way.getValue() == most && !way.getKey().equals(NO_RULE))
                .map(way -> (lost.size() == 1 ? " by " : ", most by ") + way.getKey())
                .findFirst()
                .orElse("");
        return count + ", " + all + " lost" + by;
    }

    private int place(long at) {
        int found = Arrays.binarySearch(atNanos, 0, count, at);
        int place = found < 0 ? -found - 1 : found;
        while (place > 0 && atNanos[place - 1] == at) {
            place--;
        }
        return place;
    }
}
