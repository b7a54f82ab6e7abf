package io.biplane.scenario.timeline;

import io.biplane.base.id.ClusterVersion;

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

    @Override
    default String label(List<List<String>> names) {
        return labelled(names, ",");
    }

    /**
     * {@code drain}: moves sessions, then leases, off the nodes; one after another when there are
     * several.
     */
    record Drain(List<Target> nodes, long waitNanos, boolean shutdown) implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("drain", VerbFacts.Course.WORKS, true, VerbFacts.Effect.DRAINS);

        public Drain {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public VerbFacts.Effect effect() {
            return shutdown ? VerbFacts.Effect.DRAINS_AND_ENDS : VerbFacts.Effect.DRAINS;
        }
    }

    /**
     * {@code restart}: ends the process if it runs (as {@code kill} does) and boots it, with
     * another binary if given.
     */
    record Restart(List<Target> nodes, Optional<ClusterVersion> version, Optional<Refusal> refusal)
            implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("restart", VerbFacts.Course.WORKS, false, VerbFacts.Effect.BOOTS);

        public Restart {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",")
                    + version.map(binary -> " with " + binary).orElse("");
        }
    }

    /** {@code add_node}: the first process on spare machines; each joins the cluster. */
    record AddNode(List<Target> nodes) implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("add_node", VerbFacts.Course.WORKS, false, VerbFacts.Effect.BOOTS);

        public AddNode {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /**
     * {@code move_node}: a node's machine is switched off, and the node starts from its disk on a
     * spare one, under that one's address.
     *
     * @param to the spare machine
     */
    record MoveNode(Target node, Target to) implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("move_node", VerbFacts.Course.WORKS, false, VerbFacts.Effect.BOOTS);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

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
    record Stop(List<Target> nodes) implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("stop", VerbFacts.Course.LASTS, true, VerbFacts.Effect.ENDS);

        public Stop {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /**
     * {@code upgrade_binary}: drains, stops, and boots with a newer binary; one node after another.
     */
    record UpgradeBinary(List<Target> nodes, ClusterVersion version, Optional<Refusal> refusal)
            implements ProcessVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "upgrade_binary", VerbFacts.Course.WORKS, false, VerbFacts.Effect.REPLACES);

        public UpgradeBinary {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return "upgrade " + String.join(",", names.get(0)) + " to " + version;
        }
    }

    /** {@code rollback}: drains, stops, and boots with an older binary; one node after another. */
    record Rollback(List<Target> nodes, ClusterVersion version, Optional<Refusal> refusal)
            implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("rollback", VerbFacts.Course.WORKS, false, VerbFacts.Effect.REPLACES);

        public Rollback {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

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
    record Rollout(
            List<Target> nodes,
            Optional<ClusterVersion> version,
            long graceNanos,
            Readiness readiness,
            boolean waitsForReplication,
            long timeoutNanos)
            implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("rollout", VerbFacts.Course.WORKS, false, VerbFacts.Effect.REPLACES);

        /**
         * When a restarted node counts as ready.
         *
         * @param delayNanos from the start of its process to the first probe
         * @param periodNanos between two probes; positive
         * @param minReadyNanos for how long every probe must have passed
         */
        public record Readiness(long delayNanos, long periodNanos, long minReadyNanos) {}

        public Rollout {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + version.map(binary -> " to " + binary).orElse("");
        }
    }

    /** {@code kill}: SIGKILL; the process is gone, what it wrote stays in the page cache. */
    record Kill(List<Target> nodes) implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("kill", VerbFacts.Course.LEAVES, true, VerbFacts.Effect.ENDS);

        public Kill {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code power_off}: the machine is gone, and with it everything not synced. */
    record PowerOff(List<Target> nodes) implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("power_off", VerbFacts.Course.LEAVES, true, VerbFacts.Effect.ENDS);

        public PowerOff {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code wipe}: the process is gone, and so is all that its disk held. */
    record Wipe(List<Target> nodes) implements ProcessVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("wipe", VerbFacts.Course.LEAVES, true, VerbFacts.Effect.ENDS);

        public Wipe {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /**
     * {@code crash_sql_server}: the SQL server of one virtual cluster on these nodes fails; its
     * supervisor restarts it.
     */
    record CrashSqlServer(List<Target> nodes, String virtualCluster) implements ProcessVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "crash_sql_server", VerbFacts.Course.MOMENT, true, VerbFacts.Effect.NONE);

        public CrashSqlServer {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + " on " + String.join(",", names.get(0));
        }
    }

    /**
     * {@code abandon_transaction}: a client begins a transaction on these nodes, runs a statement
     * in it, and is never heard of again.
     */
    record AbandonTransaction(List<Target> nodes, String virtualCluster, String statement)
            implements ProcessVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "abandon_transaction", VerbFacts.Course.REQUEST, true, VerbFacts.Effect.NONE);

        public AbandonTransaction {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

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
    record HostileClient(List<Target> nodes, String virtualCluster, String against)
            implements ProcessVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "hostile_client", VerbFacts.Course.REQUEST, true, VerbFacts.Effect.NONE);

        public HostileClient {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " of " + virtualCluster + " against " + against + " on "
                    + String.join(",", names.get(0));
        }
    }
}
