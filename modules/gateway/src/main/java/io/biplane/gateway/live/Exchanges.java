package io.biplane.gateway.live;

import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;

import java.util.Map;
import java.util.TreeMap;

/** Which of a session's clients wait for an answer; the simulation's thread. */
final class Exchanges {
    /**
     * A client that has waited so long in virtual time is taken to wait for somebody else, such as
     * for a lock, and no longer has time hurry.
     */
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Map<Long, Exchange> exchanges = new TreeMap<>();

    void input(BorderInput input, long nowNanos) {
        if (input instanceof BorderInput.Received) {
            exchanges
                    .computeIfAbsent(input.connection(), number -> new Exchange())
                    .clientSaid(nowNanos + PATIENCE_NANOS);
        } else if (input instanceof BorderInput.HungUp) {
            exchanges.remove(input.connection());
        }
    }

    void output(BorderOutput output) {
        Exchange exchange = exchanges.get(output.connection());
        if (exchange != null && output instanceof BorderOutput.Sent sent) {
            exchange.serverSaid(sent.bytes());
        } else if (output instanceof BorderOutput.Closed) {
            exchanges.remove(output.connection());
        }
    }

    boolean isAnyDue(long nowNanos) {
        for (Exchange exchange : exchanges.values()) {
            if (exchange.isDue(nowNanos)) {
                return true;
            }
        }
        return false;
    }
}
