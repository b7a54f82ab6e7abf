package io.biplane.search.failover;

import io.biplane.kv.api.LeaseKind;

import java.util.Locale;
import java.util.Optional;

/**
 * How long something takes, as published.
 *
 * @param fromSeconds shortest
 * @param toSeconds longest
 */
record Published(double fromSeconds, double toSeconds) {
    static final double ELECTION_SECONDS_MAX = 4;

    /**
     * What the sums have for a new leader's lease: up to three round trips of 400 ms, to raise an
     * epoch and to ask.
     */
    private static final double BEHIND_ELECTION_SECONDS_MAX = 1.2;
    /**
     * The sums have a lease extended at once when half of it is over. An extension that was under
     * way when its node failed is not there: the lease ends so much earlier.
     */
    private static final double UNDER_WAY_SECONDS = 0.05;

    /** A lease or liveness record of 6 s, renewed each 3 s. */
    private static final Published EXPIRY = new Published(3.0, 6.0);
    /** Support for 3 s, asked for each second, looked at each 100 ms. */
    private static final Published WITHDRAWAL = new Published(2.0, 3.1);
    /** A heartbeat each second, a timeout of 2 s to 4 s, three round trips. */
    private static final Published ELECTION = new Published(1.0, 5.2);
    /** {@link #WITHDRAWAL}, a jitter of up to 2 s, three round trips. */
    private static final Published FORTIFIED_ELECTION = new Published(2.0, 6.3);

    /**
     * Until a drained node closes a connection: transactions have as long. Source: default of
     * {@code server.shutdown.transactions.timeout}.
     */
    static final Published CONNECTION_DRAIN = new Published(0, 10);

    /**
     * Until a drained node's lease is another's: it waits for transactions, then for flows, then
     * makes a pass over its leases. Source: docs/reference/operations.md §2, defaults of the
     * limits.
     */
    static final Published LEASE_DRAIN = new Published(0, 25);

    /**
     * Added latency when a part of one cluster is lost. Source: CockroachDB's objectives for
     * disaster recovery, docs/reference/ground-truth.md T6.
     */
    static final Published ADDED_LATENCY = new Published(1, 9);

    /**
     * How long a range is without a leaseholder after its node died, by CockroachDB's own sums of
     * its timeouts ({@code pkg/base}, test of the defaults). The lower ends are those of a network
     * without latency, as the simulated one all but is; the upper ends hold up to a round trip of
     * 400 ms.
     */
    static Published of(LeaseKind kind) {
        return switch (kind) {
            case EXPIRATION -> new Published(3.0, 6.4);
            case EPOCH -> new Published(3.0, 7.2);
            case LEADER -> new Published(2.0, 6.7);
        };
    }

    /**
     * When a moment of a failover comes; empty where nothing is published. Source:
     * docs/reference/ground-truth.md T5.
     */
    static Optional<Published> of(Takeover.Moment moment, LeaseKind kind) {
        return switch (moment) {
            case NOTICED -> Optional.empty();
            case ENDED -> Optional.of(kind == LeaseKind.LEADER ? WITHDRAWAL : EXPIRY);
            case ELECTED -> Optional.of(kind == LeaseKind.LEADER ? FORTIFIED_ELECTION : ELECTION);
            case TAKEN -> Optional.of(of(kind));
            case SERVED -> Optional.of(new Published(of(kind).fromSeconds, peakSeconds(kind)));
        };
    }

    /**
     * The longest that a client waited in Cockroach Labs' {@code failover/chaos} tests of February
     * 2025, which fail nodes in these ways among others; the higher of read-only and read-write.
     */
    private static double peakSeconds(LeaseKind kind) {
        return switch (kind) {
            case EXPIRATION -> 19.327;
            case EPOCH -> 16.642;
            case LEADER -> 13.421;
        };
    }

    /**
     * Whether one more election explains it: the sums have one. Its timeout is 2 s to 4 s, as
     * published.
     *
     * @param electedNanos when the range had its leader: an election explains no wait behind it
     * @param elections how many the range had in that time
     */
    boolean holdsWithSecondElection(long nanos, long electedNanos, long elections) {
        return elections > 1
                && nanos - electedNanos <= BEHIND_ELECTION_SECONDS_MAX * 1e9
                && nanos >= fromSeconds * 1e9
                && nanos <= (toSeconds + ELECTION_SECONDS_MAX) * 1e9;
    }

    /** The same, with a later upper end. */
    Published extended(double bySeconds) {
        return new Published(fromSeconds, toSeconds + bySeconds);
    }

    boolean holds(long nanos) {
        return nanos >= (fromSeconds - UNDER_WAY_SECONDS) * 1e9 && nanos <= toSeconds * 1e9;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f to %.1f", fromSeconds, toSeconds);
    }
}
