package io.biplane.runner.cone;

import io.biplane.kernel.trace.TraceEvent;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Messages that were lost and may be sent again. */
final class Unacknowledged {
    /** Of one way; TCP's window holds fewer. Our choice. */
    private static final int KEPT_MAX = 1024;

    private final Map<String, ArrayDeque<Lost>> ways = new TreeMap<>();

    private record Lost(Object message, int number) {}

    void add(TraceEvent.PacketVerdict packet, int number) {
        ArrayDeque<Lost> way = ways.computeIfAbsent(way(packet), name -> new ArrayDeque<>());
        if (way.size() == KEPT_MAX) {
            way.removeFirst();
        }
        way.addLast(new Lost(packet.message(), number));
    }

    /**
     * The loss after which a message is sent again; empty when it is sent for the first time. They
     * arrive in order, so whatever was lost before it is past.
     */
    OptionalInt sentAgain(TraceEvent.PacketVerdict packet) {
        ArrayDeque<Lost> way = ways.isEmpty() ? null : ways.get(way(packet));
        while (way != null && !way.isEmpty()) {
            Lost lost = way.removeFirst();
            if (lost.message() == packet.message()) {
                return OptionalInt.of(lost.number());
            }
        }
        return OptionalInt.empty();
    }

    private static String way(TraceEvent.PacketVerdict packet) {
        return packet.host() + " " + packet.to();
    }
}
