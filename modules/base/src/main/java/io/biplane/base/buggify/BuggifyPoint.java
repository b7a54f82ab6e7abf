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
            "a Raft log is cut after 20 entries, and keeps none for who might lead next"),
    RAFT_SMALL_MESSAGES(
            "raft.small_messages",
            0.5,
            "a replica, from its start on, sends and applies one entry at a time"),
    RAFT_CAMPAIGN("raft.campaign", 0.02, "a follower stands for election though it has a leader"),
    RAFT_STAYS_AWAKE("raft.stays_awake", 0.5, "an idle range does not fall quiet"),
    PROPOSAL_TWICE("proposal.twice", 0.25, "a command is proposed twice"),
    PROPOSAL_OVERTAKEN("proposal.overtaken", 0.05, "a command is proposed behind the next one"),

    // Leases and liveness
    LEASE_MOVES("lease.moves", 0.05, "a holder hands its lease to another replica unasked"),
    LEASE_TRANSFER_FAILS(
            "lease.transfer_fails",
            0.2,
            "a holder gives its lease up, and the transfer's proposal is dropped"),
    LEASE_RENEWED_LATE(
            "lease.renewed_late", 0.9, "a holder that might renew its lease waits a little longer"),
    LIVENESS_BEAT_SKIPPED("liveness.beat_skipped", 0.03, "a node leaves one heartbeat out"),
    SUPPORT_ASKED_LATE(
            "support.asked_late", 0.05, "a store asks its peers for support a second later"),
    SUPPORT_WITHDRAWN_AT_ONCE(
            "support.withdrawn_at_once",
            0.5,
            "a store withdraws its support in the moment in which it ends"),
    GOSSIP_SKIPPED("gossip.skipped", 0.5, "a node leaves a round of gossip out"),

    // Persistence and snapshots
    JOURNAL_SNAPSHOT_EARLY(
            "journal.snapshot_early",
            0.5,
            "a log's journal, from its start on, has a snapshot every 5 events, and deletes them"),
    JOURNAL_SYNCS_ALONE(
            "journal.syncs_alone", 0.25, "of the writes that wait for a sync, one gets it"),
    RECORDS_REWRITTEN_EARLY(
            "records.rewritten_early",
            0.25,
            "the file of a node's records is written anew, however short it is"),
    SNAPSHOT_SMALL_PARTS("snapshot.small_parts", 0.5, "a Raft snapshot is sent in parts of 1 KiB"),
    SNAPSHOT_REFUSED("snapshot.refused", 0.2, "a node refuses a snapshot that is offered"),

    // Requests and routing
    REQUEST_READS_DISK(
            "request.reads_disk", 0.05, "what a batch has read has to come from the disk"),
    REQUEST_OUTCOME_UNKNOWN(
            "request.outcome_unknown",
            0.02,
            "a leaseholder cannot tell what became of a write; its sender asks again"),
    ROUTING_RANGE_FORGOTTEN(
            "routing.range_forgotten", 0.05, "a client looks a range up that it knows"),
    ROUTING_HOLDER_FORGOTTEN(
            "routing.holder_forgotten", 0.1, "a client asks the nearest replica, not the holder"),

    // SQL
    SQL_PLAN_FORGOTTEN("sql.plan_forgotten", 0.1, "a statement is planned anew"),
    SQL_CATALOG_FORGOTTEN("sql.catalog_forgotten", 0.02, "a server reads its catalog anew");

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
