package io.biplane.scenario.timeline;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.scenario.timeline.VerbFacts.Role;
import io.biplane.scenario.timeline.VerbFacts.Trait;

import java.util.List;
import java.util.Optional;

/** Verbs about the processes of nodes. */
public sealed interface ProcessVerb extends Verb {
    /** Nodes whose processes are meant. */
    List<Target> nodes();

    @Override
    default List<List<Target>> sides() {
        return List.of(nodes());
    }

    /** The release to which it takes its nodes, unless it is there to take them back. */
    default Optional<ClusterVersion> newBinary() {
        return switch (this) {
            case UpgradeBinary upgrade -> Optional.of(upgrade.version());
            case Rollout rollout -> rollout.version();
            case Restart restart -> restart.version();
            case Rollback _,
                    AddNode _,
                    MoveNode _,
                    Drain _,
                    Stop _,
                    Kill _,
                    PowerOff _,
                    Wipe _,
                    CrashSqlServer _,
                    AbandonTransaction _,
                    HostileClient _ -> Optional.empty();
        };
    }

    /**
     * {@code drain}: moves sessions, then leases, off the nodes; one after another when there are
     * several.
     */
    @Declared(
            word = "drain",
            role = Role.DRAIN,
            course = Course.WORKS,
            effect = Effect.DRAINS,
            cost = Cost.NODES,
            traits = Trait.CLEARS_NODES,
            doc = "Moves sessions, then leases and Raft leadership, off a node, starting with"
                    + " its virtual clusters. The node stays up. Several nodes are drained one"
                    + " after another.")
    record Drain(
            List<Target> nodes,

            @Key(
                    name = "wait",
                    form = Form.DURATION,
                    otherwise = "10m",
                    doc =
                            "Time limit for the whole drain (--drain-wait); raised to the sum that the"
                                    + " system's settings allow its phases.")
            long waitNanos,

            @Key(
                    name = "shutdown",
                    form = Form.BOOLEAN,
                    otherwise = "false",
                    doc = "Whether the process ends after the drain (--shutdown).")
            boolean shutdown)
            implements ProcessVerb {
        @Override
        public VerbFacts.Effect effect() {
            return shutdown ? VerbFacts.Effect.DRAINS_AND_ENDS : VerbFacts.Effect.DRAINS;
        }
    }

    /**
     * {@code restart}: ends the process if it runs (as {@code kill} does) and boots it, with
     * another binary if given.
     */
    @Declared(
            word = "restart",
            role = Role.OPERATION,
            course = Course.WORKS,
            effect = Effect.BOOTS,
            cost = Cost.NODES_IN_TURN,
            doc = "Kills the process if it still runs, and boots the node. Several running"
                    + " nodes restart one after another; use kill with for to restart them"
                    + " together.")
    record Restart(
            List<Target> nodes,

            @Key(
                    name = "version",
                    form = Form.VERSION,
                    doc = "Release of the binary to boot. Default: the one that the node had.")
            Optional<ClusterVersion> version,

            Optional<Refusal> refusal)
            implements ProcessVerb {
        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",")
                    + version.map(binary -> " with " + binary).orElse("");
        }
    }

    /** {@code add_node}: the first process on spare machines; each joins the cluster. */
    @Declared(
            word = "add_node",
            role = Role.OPERATION,
            course = Course.WORKS,
            effect = Effect.BOOTS,
            cost = Cost.NONE,
            traits = {
                Trait.CHANGES_MEMBERS,
                Trait.MOVES_REPLICAS,
                Trait.ENDS_NO_SERVER,
                Trait.KEEPS_PROCESS,
                Trait.JOINS
            },
            doc = "Starts a node on a spare machine (spare_nodes), with the newest binary in"
                    + " the cluster, and joins it to the cluster. Several nodes join one after"
                    + " another.")
    record AddNode(
            @Key(name = "node", form = Form.SPARES, doc = "The target node or nodes.")
            List<Target> nodes)
            implements ProcessVerb {}

    /**
     * {@code move_node}: a node's machine is switched off, and the node starts from its disk on a
     * spare one, under that one's address.
     *
     * @param to the spare machine
     */
    @Declared(
            word = "move_node",
            role = Role.OPERATION,
            course = Course.WORKS,
            effect = Effect.BOOTS,
            cost = Cost.NODES_IN_TURN,
            traits = {Trait.CUTS_POWER, Trait.CHANGES_MEMBERS, Trait.DISTURBS},
            doc = "Powers a node's machine off and starts the node from its disk on another"
                    + " machine, under a new address. Later steps use that machine's name.")
    record MoveNode(
            @Key(name = "node", form = Form.NODE, isDrawn = true, doc = "Node that moves.")
            Target node,

            @Key(
                    name = "to",
                    form = Form.SPARE,
                    doc = "Spare machine (spare_nodes) that gets its disk.")
            Target to)
            implements ProcessVerb {
        @Override
        public List<Target> nodes() {
            return List.of(node);
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " to " + to;
        }
    }

    /** {@code stop}: SIGTERM; drains, then the process ends. */
    @Declared(
            word = "stop",
            role = Role.DRAIN,
            course = Course.LASTS,
            effect = Effect.ENDS,
            cost = Cost.NODES,
            doc = "SIGTERM: the node drains, and then its process exits. Several nodes stop one"
                    + " after another, and 'for' counts from the exit of the last.")
    record Stop(List<Target> nodes) implements ProcessVerb {}

    /**
     * {@code upgrade_binary}: drains, stops, and boots with a newer binary; one node after another.
     */
    @Declared(
            word = "upgrade_binary",
            role = Role.OPERATION,
            course = Course.WORKS,
            effect = Effect.REPLACES,
            cost = Cost.NODES_IN_TURN,
            traits = Trait.SETS_VERSION,
            doc =
                    "Drains a node, stops it, and boots it with a newer binary; several nodes one after "
                            + "another.")
    record UpgradeBinary(List<Target> nodes, ClusterVersion version, Optional<Refusal> refusal)
            implements ProcessVerb {
        @Override
        public String label(List<List<String>> names) {
            return "upgrade " + String.join(",", names.get(0)) + " to " + version;
        }
    }

    /** {@code rollback}: drains, stops, and boots with an older binary; one node after another. */
    @Declared(
            word = "rollback",
            role = Role.OPERATION,
            course = Course.WORKS,
            effect = Effect.REPLACES,
            cost = Cost.NODES_IN_TURN,
            traits = Trait.SETS_VERSION,
            doc =
                    "Drains a node, stops it, and boots it with an older binary; several nodes one after "
                            + "another.")
    record Rollback(List<Target> nodes, ClusterVersion version, Optional<Refusal> refusal)
            implements ProcessVerb {
        @Override
        public String label(List<List<String>> names) {
            return "rollback " + String.join(",", names.get(0)) + " to " + version;
        }
    }

    /**
     * {@code rollout}: the rolling update of a Kubernetes StatefulSet.
     *
     * @param version of the new binary; empty if each node keeps its own
     * @param graceNanos from SIGTERM to SIGKILL
     * @param timeoutNanos the longest wait for one node, or for the replication
     */
    @Declared(
            word = "rollout",
            role = Role.OPERATION,
            course = Course.WORKS,
            effect = Effect.REPLACES,
            cost = Cost.NODES_IN_TURN,
            doc =
                    "Restarts or upgrades nodes as a Kubernetes StatefulSet does. Each node drains, is killed if that outlasts the grace period, starts again and must become ready.")
    record Rollout(
            @Key(
                    name = "node",
                    form = Form.NODES,
                    otherwise = "all_nodes",
                    doc = "The nodes. They are replaced from the highest number down.")
            List<Target> nodes,

            @Key(
                    name = "version",
                    form = Form.VERSION,
                    isDrawn = true,
                    doc = "Release of the new binary. Default: the one that each node has.")
            Optional<ClusterVersion> version,

            @Key(
                    name = "grace",
                    form = Form.DURATION,
                    isDrawn = true,
                    otherwise = "5m",
                    doc =
                            "Time from SIGTERM to SIGKILL (terminationGracePeriodSeconds). Default: that of CockroachDB's operator; Kubernetes' own is 30s.")
            long graceNanos,

            Readiness readiness,

            @Key(
                    name = "wait_for_replication",
                    form = Form.BOOLEAN,
                    otherwise = "false",
                    doc =
                            "Whether the step waits until no range is under-replicated, before each node and after the last.")
            boolean waitsForReplication,

            @Key(
                    name = "timeout",
                    form = Form.DURATION,
                    otherwise = "10m",
                    doc =
                            "The longest wait for a node to become ready, or for the replication. After it the step fails.")
            long timeoutNanos)
            implements ProcessVerb {
        /**
         * When a restarted node counts as ready.
         *
         * @param delayNanos from the start of its process to the first probe
         * @param periodNanos between two probes; positive
         * @param minReadyNanos for how long every probe must have passed
         */
        public record Readiness(
                @Key(
                        name = "probe_delay",
                        form = Form.DURATION,
                        otherwise = "10s",
                        doc =
                                "Time from the start of a process to its first readiness probe (initialDelaySeconds).")
                long delayNanos,

                @Key(
                        name = "probe_period",
                        form = Form.DURATION,
                        otherwise = "5s",
                        doc = "Time between two readiness probes (periodSeconds); at least 1s.")
                long periodNanos,

                @Key(
                        name = "min_ready",
                        form = Form.DURATION,
                        isDrawn = true,
                        otherwise = "0s",
                        doc =
                                "How long a node must stay ready before the next one is terminated (minReadySeconds).")
                long minReadyNanos) {}

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + version.map(binary -> " to " + binary).orElse("");
        }
    }

    /** {@code kill}: SIGKILL; the process is gone, what it wrote stays in the page cache. */
    @Declared(
            word = "kill",
            role = Role.FAULT,
            course = Course.LEAVES,
            effect = Effect.ENDS,
            cost = Cost.NODES,
            doc = "SIGKILL: the process ends at once; its writes are kept.")
    record Kill(List<Target> nodes) implements ProcessVerb {}

    /** {@code power_off}: the machine is gone, and with it everything not synced. */
    @Declared(
            word = "power_off",
            role = Role.FAULT,
            course = Course.LEAVES,
            effect = Effect.ENDS,
            cost = Cost.NODES,
            traits = {Trait.TAKES_OVER, Trait.CUTS_POWER},
            doc = "The machine loses power, and with it every unsynced write.")
    record PowerOff(List<Target> nodes) implements ProcessVerb {}

    /** {@code wipe}: the process is gone, and so is all that its disk held. */
    @Declared(
            word = "wipe",
            role = Role.FAULT,
            course = Course.LEAVES,
            effect = Effect.ENDS,
            cost = Cost.NODES_FOR_GOOD,
            traits = {Trait.TAKES_OVER, Trait.MOVES_REPLICAS},
            doc = "The process ends and its disk is erased. A process that starts there later"
                    + " joins as a new node.")
    record Wipe(List<Target> nodes) implements ProcessVerb {}

    /**
     * {@code crash_sql_server}: the SQL server of one virtual cluster on these nodes fails; its
     * supervisor restarts it.
     */
    @Declared(
            word = "crash_sql_server",
            role = Role.FAULT,
            course = Course.MOMENT,
            cost = Cost.NONE,
            traits = Trait.NO_SHORTHAND,
            doc =
                    "Crashes the SQL server of one virtual cluster on a node; its supervisor restarts it.")
    record CrashSqlServer(List<Target> nodes, String virtualCluster) implements ProcessVerb {
        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + " on " + String.join(",", names.get(0));
        }
    }

    /**
     * {@code abandon_transaction}: a client begins a transaction on these nodes, runs a statement
     * in it, and is never heard of again.
     */
    @Declared(
            word = "abandon_transaction",
            role = Role.FAULT,
            course = Course.REQUEST,
            cost = Cost.NONE,
            traits = {Trait.ENDS_NO_SERVER, Trait.KEEPS_PROCESS},
            doc = "A client begins a transaction, runs one statement and then stays silent. Its"
                    + " session ends with idle_in_transaction_session_timeout, or at a drain's time"
                    + " limit.")
    record AbandonTransaction(List<Target> nodes, String virtualCluster, String statement)
            implements ProcessVerb {
        @Override
        public String label(List<List<String>> names) {
            return name() + " of " + virtualCluster + " on " + String.join(",", names.get(0));
        }
    }

    /**
     * {@code hostile_client}: somebody on these nodes sends batches in the name of one virtual
     * cluster for what is another's.
     *
     * @param against whose keys are wanted, the system's perhaps
     */
    @Declared(
            word = "hostile_client",
            role = Role.FAULT,
            course = Course.REQUEST,
            cost = Cost.NONE,
            traits = {Trait.NO_SHORTHAND, Trait.ENDS_NO_SERVER, Trait.KEEPS_PROCESS},
            doc = "A client on a node sends requests of every kind, as one virtual cluster, for"
                    + " the keys of another. All must be refused; an answer ends the run.")
    record HostileClient(
            List<Target> nodes,
            String virtualCluster,

            @Key(
                    name = "against",
                    form = Form.NEIGHBOUR,
                    otherwise = "system",
                    doc =
                            "The owner of the requested keys: another virtual cluster, or the system.")
            String against)
            implements ProcessVerb {
        @Override
        public String label(List<List<String>> names) {
            return name() + " of " + virtualCluster + " against " + against + " on "
                    + String.join(",", names.get(0));
        }
    }
}
