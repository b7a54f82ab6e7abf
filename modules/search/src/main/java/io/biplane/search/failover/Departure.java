package io.biplane.search.failover;

import io.biplane.kv.api.LeaseKind;

import java.util.Optional;

/** Ways in which nodes go while clients are served, by them and by others. */
public enum Departure {
    /** One node is drained, and stays up. */
    DRAIN(
            "drain",
            "Of what clients feel nothing is published but that virtual clusters can cause a "
                    + "temporary latency spike up to v24.2. A connection has 10 s to end its "
                    + "transaction; a lease goes 25 s after the beginning at the latest, by the "
                    + "defaults of server.shutdown.*."),
    /** Every node is drained, ended and started again, one after another. */
    ROLLING_RESTART("rolling restart", "Each node counts for itself; as for a drain."),
    /** All nodes of one of three zones die at once. */
    ZONE_LOSS(
            "zone loss",
            "For answers, 1 s to 9 s of added latency are the published objective inside a "
                    + "cluster. Peers of dead processes see connections reset, so clients find "
                    + "another node at once, and wait for the leases.");

    /** So many nodes are restarted in one run. */
    private static final int NODES = 5;
    /** From the run's zero on. */
    private static final String GOES_AT = "2s";

    private final String words;
    private final String remark;

    Departure(String words, String remark) {
        this.words = words;
        this.remark = remark;
    }

    /** For people: {@code zone loss}. */
    public String words() {
        return words;
    }

    /** What is published, and what is not. */
    String remark() {
        return remark;
    }

    /** How many departures one run has. */
    public int departures() {
        return this == ROLLING_RESTART ? NODES : 1;
    }

    /** What is published of a phase; empty when nothing is. */
    Optional<Published> published(Felt phase) {
        return switch (phase) {
            case CLOSED ->
                this == ZONE_LOSS ? Optional.empty() : Optional.of(Published.CONNECTION_DRAIN);
            case LEASE ->
                Optional.of(
                        this == ZONE_LOSS ? Published.of(LeaseKind.EPOCH) : Published.LEASE_DRAIN);
            case LONGEST ->
                this == ZONE_LOSS ? Optional.of(Published.ADDED_LATENCY) : Optional.empty();
            case SERVED, P99 -> Optional.empty();
        };
    }

    /** The scenario, at the last release but one that does not announce drains to SQL servers. */
    public String scenario(boolean isVirtualized) {
        return """
                scenario: nodes go while clients are served
                clusters:
                  east:
                    nodes: %d
                    version: "24.1"
                    virtualized: %s
                    storage: heap
                    virtual_clusters: { main: { ranges: 10 } }
                load: { kv: { workload: kv, clients: 10, statements: 300, read_percent: 70, %s } }
                warmup: 0s
                horizon: 40s
                timeline:
                %s""".formatted(this == ZONE_LOSS ? 6 : NODES, isVirtualized, rate(), timeline());
    }

    /** Queries over all ranges are what feels a drain; there are enough of them to meet it. */
    private String rate() {
        return switch (this) {
            case DRAIN -> "rate: 120/s, span_percent: 15";
            case ROLLING_RESTART -> "rate: 50/s, span_percent: 15";
            case ZONE_LOSS -> "rate: 30/s";
        };
    }

    /** When all is over that is felt, unless a lease is late. */
    public long watchedNanos() {
        return 1_000_000L
                * switch (this) {
                    case DRAIN -> 4_900;
                    case ROLLING_RESTART -> 37_900;
                    case ZONE_LOSS -> 10_900;
                };
    }

    private String timeline() {
        return switch (this) {
            case DRAIN -> "  - { at: " + GOES_AT + ", drain: n3 }\n";
            case ROLLING_RESTART -> restarts();
            case ZONE_LOSS -> "  - { at: " + GOES_AT + ", kill: zone(us-east-a) }\n";
        };
    }

    private static String restarts() {
        StringBuilder steps = new StringBuilder();
        String begins = "at: " + GOES_AT;
        for (int node = 1; node <= NODES; node++) {
            steps.append("  - { ").append(begins).append(", id: n").append(node);
            steps.append("-goes, drain: { node: n").append(node).append(", shutdown: true } }\n");
            steps.append("  - { after: n").append(node).append("-goes, id: n").append(node);
            steps.append("-back, restart: n").append(node).append(" }\n");
            begins = "after: n" + node + "-back";
        }
        return steps.toString();
    }
}
