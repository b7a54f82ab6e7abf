package io.biplane.explain.cause;

import io.biplane.testbed.detail.Cause;

/**
 * Something that was wrong with a machine for a time.
 *
 * @param text what, behind the machine's name: {@code was killed}
 * @param untilNanos {@link Long#MAX_VALUE} while it lasts
 * @param server the virtual cluster whose SQL server alone is missing; empty if it is the machine's
 */
record Trouble(
        Cause.Kind kind, String host, String text, long fromNanos, long untilNanos, String server) {
    Trouble(Cause.Kind kind, String host, String text, long fromNanos, long untilNanos) {
        this(kind, host, text, fromNanos, untilNanos, "");
    }

    /** Whether only a SQL server is missing, of which the machine's replicas notice nothing. */
    boolean isOfServer() {
        return !server.isEmpty();
    }

    /** Of {@link #server}, without its cluster's name. */
    String virtualCluster() {
        return virtualClusterOf(server);
    }

    static String virtualClusterOf(String server) {
        return server.substring(server.lastIndexOf('.') + 1);
    }

    Trouble until(long endNanos) {
        return new Trouble(kind, host, text, fromNanos, endNanos, server);
    }

    /** Since when, behind the machine's name: {@code was killed at 4.0 s}. */
    String since() {
        return kind == Cause.Kind.PROCESS_DOWN
                ? text + " at " + Troubles.seconds(fromNanos)
                : text + " from " + Troubles.seconds(fromNanos) + " on";
    }

    /** How much of a stretch that it touches it takes. */
    long nanosWithin(long from, long until) {
        return Math.min(untilNanos, until) - Math.max(fromNanos, from);
    }

    boolean touches(long from, long until) {
        return fromNanos <= until && untilNanos >= from;
    }
}
