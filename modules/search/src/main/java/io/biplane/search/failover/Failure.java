package io.biplane.search.failover;

import io.biplane.kv.api.LeaseKind;

/** Ways in which a leaseholder's node fails, all of {@code n1}. */
public enum Failure {
    /** Its process is gone, and peers see their connections reset. */
    KILL("kill", "kill: n1", ""),
    /** Its machine is gone, and peers see silence. */
    POWER_OFF("power off", "power_off: n1", ""),
    /** Its process stands still. */
    PAUSE("pause", "pause: n1", ""),
    /** Its disk hangs, and nothing else. */
    DISK_STALL(
            "disk stall",
            "disk_stall: n1",
            "A node whose disk hangs is heard, so its followers elect nobody. It loses a range when a "
                    + "replica that wants the lease finds its leader's node not alive, or its support "
                    + "run out; others wait until it ends itself, after 20 s "
                    + "(storage.max_sync_duration), and miss the 10 s that Cockroach Labs expect "
                    + "(#121942). Its followers still commit its requests for an expiration lease, "
                    + "the last one 4 s behind the first, so that ends after 10 s to 13 s."),
    /** Its store is stuck, with all replicas; what else runs there goes on. */
    STUCK_ACTOR(
            "stuck actor",
            "stall_actor: { node: n1, actor: store }",
            "A node whose store is stuck is alive, and epoch and leader leases live as long as their "
                    + "node does: by design nobody takes them. Expiration leases run out, since "
                    + "nothing extends them; but a server that knows the old holder goes on asking it."),
    /** No packet passes between it and the others. */
    PARTITION("cut both ways", "partition: { between: [[n1], [others]] }", ""),
    /** Nothing of what it says arrives. */
    SEND("cannot send", "one_way: { from: n1, to: others }", ""),
    /** Nothing arrives of what the others say to it. */
    RECEIVE(
            "cannot receive",
            "one_way: { from: others, to: n1 }",
            "What such a node sends still arrives: a lease that it extends last, before another "
                    + "leads, runs out later.");

    /** The host that fails; the first ranges' leases are there. */
    static final String HOST = "n1";

    /** The default of {@code storage.max_sync_duration}. */
    private static final double SYNC_SECONDS_MAX = 20;

    private final String words;
    private final String step;
    private final String whyOutside;

    Failure(String words, String step, String whyOutside) {
        this.words = words;
        this.step = step;
        this.whyOutside = whyOutside;
    }

    /** For people: {@code disk stall}. */
    public String words() {
        return words;
    }

    /** Why ranges may take longer than published for dead nodes; empty when they may not. */
    String whyOutside() {
        return whyOutside;
    }

    /** How much later than published {@link #whyOutside} lets anything come. */
    double delaySecondsMax() {
        return switch (this) {
            case DISK_STALL -> SYNC_SECONDS_MAX;
            case RECEIVE -> Published.ELECTION_SECONDS_MAX;
            default -> 0;
        };
    }

    /**
     * Time simulated at most: beyond the end of a stalled process, a second election where no lease
     * is expected to go, else the published peaks.
     */
    private String horizon() {
        return this == DISK_STALL ? "32s" : this == STUCK_ACTOR ? "14s" : "22s";
    }

    /**
     * The scenario: the node fails {@link FailoverRun#FAILS_AT_NANOS} after its beginning.
     *
     * @param kind of the leases that tables have: leader leases at the first release that has them,
     *     the others at one whose leaders are not fortified
     */
    public String scenario(LeaseKind kind) {
        return """
                scenario: a leaseholder's node fails
                clusters:
                  east:
                    nodes: 5
                    version: "%s"
                    storage: heap
                    settings: { kv.lease.expiration_leases_only.enabled: %s }
                    virtual_clusters: { main: { ranges: 10 } }
                load: { kv: { virtual_cluster: main, workload: kv, clients: 30, rate: 20/s, keys: 200, timeout: 60s } }
                warmup: 0s
                horizon: %s
                timeline: [{ at: 2s, id: fails, %s }]
                """.formatted(
                        kind == LeaseKind.LEADER ? "25.2" : "24.1",
                        kind == LeaseKind.EXPIRATION,
                        horizon(),
                        step);
    }
}
