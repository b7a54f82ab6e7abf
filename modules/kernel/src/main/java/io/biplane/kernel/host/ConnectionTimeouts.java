package io.biplane.kernel.host;

/**
 * How long a process holds on to a peer that does not answer.
 *
 * @param connectNanos until an attempt to connect has failed
 * @param unacknowledgedNanos what was sent may stay without acknowledgement for so long; then the
 *     connection breaks
 */
public record ConnectionTimeouts(long connectNanos, long unacknowledgedNanos) {
    /**
     * Those of a program that sets none. Source: Linux, {@code tcp_syn_retries} 6 and
     * {@code tcp_retries2} 15.
     */
    public static final ConnectionTimeouts LINUX =
            new ConnectionTimeouts(127_000_000_000L, 924_600_000_000L);

    /** In the trace, why a message is lost whose connection could not be made in time. */
    public static final String SLOW_DIAL = "slow dial";

    public ConnectionTimeouts {
        if (connectNanos <= 0 || unacknowledgedNanos <= 0) {
            throw new IllegalArgumentException("timeouts must be above 0, are " + connectNanos
                    + " ns and " + unacknowledgedNanos + " ns");
        }
    }
}
