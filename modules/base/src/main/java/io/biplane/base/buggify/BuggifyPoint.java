package io.biplane.base.buggify;

/**
 * All points at which product code may take a legal but rare way, each with its chance to fire when
 * it is active and passed. What fires seldom costs a client something, such as a wait for the next
 * lease; what fires often costs nothing but work.
 *
 * <p>Chances are our choice. FoundationDB's default is 25 % for all
 * ({@code P_BUGGIFIED_SECTION_FIRES}), and {@code BUGGIFY_WITH_PROB} where that does not fit.
 */
public enum BuggifyPoint {
    // Raft
    LOG_CUT_EARLY(
            "log.cut_early",
            0.5,
            "a Raft log is truncated after 20 entries, and keeps none for a possible next leader"),
    RAFT_SMALL_MESSAGES(
            "raft.small_messages",
            0.5,
            "a replica sends and applies one entry at a time, for its whole lifetime"),
    RAFT_CAMPAIGN("raft.campaign", 0.02, "a follower starts an election although it has a leader"),
    RAFT_STAYS_AWAKE("raft.stays_awake", 0.5, "an idle range does not quiesce"),
    PROPOSAL_TWICE("proposal.twice", 0.25, "a command is proposed twice"),
    PROPOSAL_OVERTAKEN("proposal.overtaken", 0.05, "a command is proposed after the next one"),

    // Leases and liveness
    LEASE_MOVES(
            "lease.moves",
            0.05,
            "a leaseholder transfers its lease to another replica without a request"),
    LEASE_TRANSFER_FAILS(
            "lease.transfer_fails",
            0.2,
            "a leaseholder gives up its lease, and the transfer's proposal is dropped"),
    LEASE_RENEWED_LATE("lease.renewed_late", 0.9, "a leaseholder delays the renewal of its lease"),
    LIVENESS_BEAT_SKIPPED("liveness.beat_skipped", 0.03, "a node skips one heartbeat"),
    SUPPORT_ASKED_LATE(
            "support.asked_late", 0.05, "a store asks its peers for support one second late"),
    SUPPORT_WITHDRAWN_AT_ONCE(
            "support.withdrawn_at_once",
            0.5,
            "a store withdraws its support as soon as that expires"),
    GOSSIP_SKIPPED("gossip.skipped", 0.5, "a node skips a round of gossip"),

    // Persistence and snapshots
    JOURNAL_SNAPSHOT_EARLY(
            "journal.snapshot_early",
            0.5,
            "a log's journal takes a snapshot every 5 events and deletes those events,"
                    + " for its whole lifetime"),
    JOURNAL_SYNCS_ALONE(
            "journal.syncs_alone", 0.25, "a sync covers only one of the writes that wait for it"),
    RECORDS_REWRITTEN_EARLY(
            "records.rewritten_early",
            0.25,
            "the file of a node's records is rewritten, however short it is"),
    SNAPSHOT_SMALL_PARTS("snapshot.small_parts", 0.5, "a Raft snapshot is sent in parts of 1 KiB"),
    SNAPSHOT_REFUSED("snapshot.refused", 0.2, "a node refuses an offered snapshot"),

    // Requests and routing
    REQUEST_READS_DISK(
            "request.reads_disk", 0.05, "a batch's reads miss the cache and go to the disk"),
    REQUEST_OUTCOME_UNKNOWN(
            "request.outcome_unknown",
            0.02,
            "a leaseholder loses track of a write's outcome, and the sender retries"),
    ROUTING_RANGE_FORGOTTEN(
            "routing.range_forgotten", 0.05, "a client looks up a range that it has cached"),
    ROUTING_HOLDER_FORGOTTEN(
            "routing.holder_forgotten",
            0.1,
            "a client asks the nearest replica instead of the leaseholder"),

    // SQL
    SQL_PLAN_FORGOTTEN("sql.plan_forgotten", 0.1, "a statement is planned again"),
    SQL_CATALOG_FORGOTTEN("sql.catalog_forgotten", 0.02, "a server reloads its catalog");

    private final String word;
    private final double chance;
    private final String summary;

    BuggifyPoint(String word, double chance, String summary) {
        this.word = word;
        this.chance = chance;
        this.summary = summary;
    }

    /** What scenario files and summaries call it: {@code log.cut_early}. */
    public String word() {
        return word;
    }

    /** Share of its passings at which it fires while it is active. */
    public double chance() {
        return chance;
    }

    /** What happens when it fires, for people. */
    public String summary() {
        return summary;
    }

    /** Whether it can leave a range without a lease or a leader for a while, as a fault does. */
    public boolean isDisruptive() {
        return this == RAFT_CAMPAIGN
                || this == LEASE_MOVES
                || this == LEASE_TRANSFER_FAILS
                || this == LEASE_RENEWED_LATE
                || this == LIVENESS_BEAT_SKIPPED
                || this == SUPPORT_ASKED_LATE;
    }

    /** Whether it fires when an actor starts, and holds for as long as that lives. */
    public boolean isLasting() {
        return this == RAFT_SMALL_MESSAGES || this == JOURNAL_SNAPSHOT_EARLY;
    }
}
