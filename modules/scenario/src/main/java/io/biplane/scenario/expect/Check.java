package io.biplane.scenario.expect;

import io.biplane.scenario.source.SourcePosition;

import java.util.Locale;
import java.util.Optional;

/**
 * A property that holds at every moment of the run, or of the whole history of a load.
 *
 * @param kind which property
 * @param ownClass name of the class that checks, for {@link Kind#OWN}; else empty
 * @param invariant the query, for {@link Kind#SQL}; else empty
 * @param load the load whose history is checked; empty for kinds that need none
 * @param demand what has to be found
 * @param variant {@code key=value} of the only variant it is about; empty for all
 * @param position where it was asked for; the {@code scenario} key when it is there by default
 * @param isDefault whether a load has it because no check of the file names that load. If it cannot
 *     decide, the verdict stays as it is, and writes that a failover loses do not break it.
 */
public record Check(
        Kind kind,
        Optional<String> ownClass,
        Optional<SqlInvariant> invariant,
        Optional<String> load,
        Demand demand,
        Optional<String> variant,
        SourcePosition position,
        boolean isDefault) {
    /** One that has to hold in every variant. */
    public Check(Kind kind, Optional<String> load, SourcePosition position) {
        this(
                kind,
                Optional.empty(),
                Optional.empty(),
                load,
                Demand.HOLDS,
                Optional.empty(),
                position,
                false);
    }

    /** One that a query makes. */
    public static Check of(SqlInvariant invariant, SourcePosition position) {
        return new Check(
                Kind.SQL,
                Optional.empty(),
                Optional.of(invariant),
                Optional.empty(),
                Demand.HOLDS,
                Optional.empty(),
                position,
                false);
    }

    /** What has to be found of a property. */
    public enum Demand {
        HOLDS(""),
        /** The run is there to show that. */
        BROKEN("not "),
        /** It is looked at and told: an anomaly that some runs have. */
        EITHER("maybe not ");

        private final String prefix;

        Demand(String prefix) {
            this.prefix = prefix;
        }

        /** What stands before the check in the language, with its space. */
        public String prefix() {
            return prefix;
        }
    }

    /** Whether both look at the same, whatever they demand of it. */
    public boolean isOfSameProperty(Check other) {
        return kind == other.kind && ownClass.equals(other.ownClass) && load.equals(other.load);
    }

    /** Whether a run fails when the property is broken. */
    public boolean hasToHold() {
        return demand == Demand.HOLDS;
    }

    /** The properties. */
    public enum Kind {
        RAFT_SAFETY(
                false,
                "Raft invariants after every event: one leader per term, matching logs, and"
                        + " no loss of committed entries. At the end, replicas that have applied the"
                        + " same entries have the same rows, and none is stuck once all faults are"
                        + " healed. A replica that is still catching up is not compared"),
        SINGLE_LEASEHOLDER(
                false,
                "no two nodes hold a valid lease of one range at the same time while clocks"
                        + " stay within max_offset; with max_offset_check: false, also beyond it"),
        TENANT_ISOLATION(
                false,
                "no request of a virtual cluster reaches a key outside its keyspace, and no"
                        + " client reaches a virtual cluster other than the one it names"),
        CLUSTER_ISOLATION(
                false,
                "a cluster reaches another cluster's actors only through its sql and"
                        + " replication services; checked in every run with several clusters"),
        VERSION_ORDER(
                false,
                "no virtual cluster is ahead of the system's version, and served ones lag by"
                        + " at most one major version. No record format (ranges, sql_instances), kind"
                        + " of lease or store liveness message is used before its version is active. No"
                        + " node stores a version that a member's binary lacks"),
        EFFECTIVE_SETTINGS(
                false,
                "every SQL server applies the settings that it has read, in this order:"
                        + " overrides for its virtual cluster, overrides for all, its own values,"
                        + " defaults. Once all faults are healed at the end, each server has received"
                        + " every change"),
        ZONES_OBEYED(
                false,
                "at the horizon, before faults are healed, each range has the number of replicas, the placement and the leaseholder that its zone asks for, as far as the live nodes allow"),
        INDEXES_EQUAL(
                false,
                "at the end, each secondary index has exactly the entries of its table's rows, and no NOT NULL column holds NULL. Rows and entries are read from the stores, those of a standby as of its replicated time"),
        RESTORES_EQUAL(
                false,
                "when a restore step makes its tables visible, they and their indexes equal those of the source at the time of the latest backup step. The expected rows come from the source's stores, not from the backup"),
        STANDBY_EQUAL(
                false,
                "each stream's standby has every version of the source up to its replicated time. After a failover it equals the source at the failover time, keeps no later version, and has a prefix of each session's writes. Checked in every run with streams"),
        CHANGEFEED_GUARANTEES(
                false,
                "each changefeed into Kafka has delivered every version up to its high-water mark, first deliveries of a key are in order, no new version follows a resolved message that covers it, and each message is a committed version or a row of a scan. Checked in every run with a changefeed job"),
        SQL(
                false,
                "your own query returns true, or its rows, at the end and with 'every' during the run (docs/sql-workloads.md)"),
        NO_LOST_WRITES(true, "every acknowledged write of the load is read back at the end"),
        LINEARIZABLE(
                true,
                "the load's history is linearizable, key by key (workload kv) or list by list (workload append)"),
        SERIALIZABLE(true, "the load's transactions are serializable (workload append)"),
        SPAN_COUNTS(
                true,
                "every count of all rows is at least the number certainly written and at most"
                        + " the number possibly written (workload kv with span_percent)"),
        BANK_TOTAL(true, "every audit of the load sees the same total (workload bank)"),
        ROWS_CONSISTENT(
                true,
                "each row of the load has the value of its last change, scans return exactly"
                        + " the rows of their span, and the secondary index agrees with the table"
                        + " (workload records)"),
        OWN(
                true,
                "your own checker of the load's history; write its class name in place of the"
                        + " check's name");

        private final boolean needsLoad;
        private final String summary;

        Kind(boolean needsLoad, String summary) {
            this.needsLoad = needsLoad;
            this.summary = summary;
        }

        /** Whether it checks one load's history: {@code linearizable(kv)}. */
        public boolean needsLoad() {
            return needsLoad;
        }

        /** One line for the reference. */
        public String summary() {
            return summary;
        }

        /** The word in the language. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What it says of a run it is about: {@code linearizable(kv)}, {@code not linearizable(kv)}.
     */
    public String label() {
        return demand.prefix()
                + ownClass.map(name -> name.replaceAll(".*[.$]", "")).orElse(kind.word())
                + load.or(() -> invariant.map(SqlInvariant::title))
                        .map(name -> "(" + name + ")")
                        .orElse("");
    }
}
