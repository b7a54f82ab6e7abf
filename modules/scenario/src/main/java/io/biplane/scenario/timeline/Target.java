package io.biplane.scenario.timeline;

import io.biplane.scenario.source.SourcePosition;

import java.util.List;
import java.util.Locale;

/** One or more nodes, by name or by the role they have when the step fires. */
public sealed interface Target {
    /** Where the file says it. */
    SourcePosition position();

    /**
     * Whether it may come down to a machine: whom a role or a draw means is not known before its
     * step fires.
     */
    default boolean mayBe(String machine) {
        return !(this instanceof Named named) || named.node().equals(machine);
    }

    /** The cluster to which a group, a place or a gateway is kept; else empty. */
    default String cluster() {
        return "";
    }

    /** Whether it surely lies in that one of several clusters. */
    default boolean isIn(String cluster) {
        Object named = this instanceof OfRange role ? role.range() : this;
        return cluster().isEmpty()
                ? named.toString().startsWith(cluster + ".")
                : cluster().equals(cluster);
    }

    /** Whether it may come down to a node of that one of several clusters. */
    default boolean mayBeIn(String cluster) {
        boolean namesOne =
                this instanceof Named || this instanceof OfRange || !cluster().isEmpty();
        return !namesOne || isIn(cluster);
    }

    /** A node by name: {@code n3}, or {@code east.n3} where the scenario has several clusters. */
    record Named(String node, SourcePosition position) implements Target {
        @Override
        public String toString() {
            return node;
        }
    }

    /** The node that has a role for one range: {@code leaseholder(main.kv)}. */
    record OfRange(RangeRole role, RangeRef range, SourcePosition position) implements Target {
        @Override
        public String toString() {
            return role.name().toLowerCase(Locale.ROOT) + "(" + range + ")";
        }
    }

    /**
     * The node whose session serves a client: {@code gateway(kv-3)}.
     *
     * @param cluster that of the load; empty where there is only one, or it is not known
     */
    record Gateway(String cluster, String load, int clientNumber, SourcePosition position)
            implements Target {
        @Override
        public String toString() {
            return "gateway(" + load + "-" + clientNumber + ")";
        }
    }

    /** The gateway of a transaction, at the instant of its staging: {@code gateway(staged)}. */
    record StagedGateway(SourcePosition position) implements Target {
        @Override
        public String toString() {
            return "gateway(staged)";
        }
    }

    /**
     * The node that runs a job: {@code coordinator(backup)}, {@code coordinator(dr)}.
     *
     * @param job one of {@link #JOB_TYPES} for the newest unfinished job of that type, or a
     *     stream's name for its ingestion job
     */
    record Coordinator(String job, SourcePosition position) implements Target {
        /** As SHOW JOBS names them, in lower case. */
        public static final List<String> JOB_TYPES =
                List.of("backup", "changefeed", "migration", "restore", "schema-change");

        @Override
        public String toString() {
            return "coordinator(" + job + ")";
        }
    }

    /** No node, but the machine of a load's clients, at one end of links: {@code clients(kv)}. */
    record Clients(String load, SourcePosition position) implements Target {
        @Override
        public String toString() {
            return "clients(" + load + ")";
        }
    }

    /** No node, but the machine behind the sinks of changefeeds: {@code kafka}. */
    record Kafka(SourcePosition position) implements Target {
        public static final String NAME = "kafka";

        @Override
        public boolean mayBe(String machine) {
            return machine.equals(NAME);
        }

        @Override
        public boolean mayBeIn(String cluster) {
            return false;
        }

        @Override
        public String toString() {
            return NAME;
        }
    }

    /**
     * All nodes of a region or zone: {@code region(us-east)}.
     *
     * @param cluster the one that its verb is about; empty: the nodes of all are meant
     */
    record OfPlace(String cluster, PlaceKind kind, String place, SourcePosition position)
            implements Target {
        @Override
        public String toString() {
            return kind.name().toLowerCase(Locale.ROOT) + "(" + place + ")";
        }
    }

    /**
     * A role without parameters: {@code any_node}.
     *
     * @param cluster whose nodes are meant; empty: those of all
     */
    record Group(String cluster, GroupKind kind, SourcePosition position) implements Target {
        @Override
        public String toString() {
            return (cluster.isEmpty() ? "" : cluster + ".") + kind.name().toLowerCase(Locale.ROOT);
        }
    }

    /** Roles a node can have for one range. */
    enum RangeRole {
        /** Holds the range's lease; the step waits up to 10 s for one when there is none. */
        LEASEHOLDER,
        /** Leads the range's Raft group; waits likewise. */
        LEADER,
        /** A voter that neither leads nor holds the lease; the one with the lowest number. */
        FOLLOWER
    }

    /** Kinds of places. */
    enum PlaceKind {
        REGION,
        ZONE
    }

    /** Roles without parameters. */
    enum GroupKind {
        /** One running node, drawn from the seed. */
        ANY_NODE,
        /** Running nodes, drawn from the seed, as many as leave the others a majority. */
        ANY_MINORITY,
        /** Every node. */
        ALL_NODES,
        /** Every node that the step's other side does not name. */
        OTHERS,
        /**
         * As few voters of the liveness range as break its quorum: 3 of 5, 2 of 3; leaseholder
         * first.
         */
        LIVENESS_QUORUM,
        /** The same for {@code system.tables}; it spares other ranges where it can. */
        SYSTEM_QUORUM;

        /** Whether it is the quorum of one range, and so of one cluster. */
        public boolean isQuorum() {
            return this == LIVENESS_QUORUM || this == SYSTEM_QUORUM;
        }

        /** Whether a side is a group of this kind, and nothing else. */
        public boolean isAllOf(List<Target> side) {
            return side.size() == 1 && side.get(0) instanceof Group group && group.kind() == this;
        }
    }
}
