package io.biplane.node.change;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.trace.StateChange;
import io.biplane.node.drain.NodeDrain;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Changes that a node as a whole tells of. */
public sealed interface NodeChange extends StateChange {
    /**
     * The process has come up: it answers SQL, health and key-value requests.
     *
     * @param binary what it runs
     */
    record NodeBooted(ClusterVersion binary) implements NodeChange {
        @Override
        public String kind() {
            return "node.booted";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("version", binary);
        }
    }

    /**
     * A process on an empty disk was taken into the cluster.
     *
     * @param node the id it was given
     */
    record NodeJoined(NodeId node, ClusterId cluster) implements NodeChange {
        @Override
        public String kind() {
            return "node.joined";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("node", node, "cluster_id", cluster);
        }
    }

    /**
     * A node was started on another machine than last time.
     *
     * @param from the address it had
     */
    record NodeMoved(NodeId node, String from) implements NodeChange {
        @Override
        public String kind() {
            return "node.moved";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("node", node, "from", from);
        }
    }

    /** A process was started on a disk that is not its own; it ends. */
    record DiskRefused(String reason) implements NodeChange {
        @Override
        public String kind() {
            return "node.disk_refused";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("reason", reason);
        }
    }

    /**
     * A binary refuses to start on what it finds on disk or in the cluster; the process ends.
     *
     * @param host name of the node's machine
     */
    record BinaryRefused(String host, String reason) implements NodeChange {
        @Override
        public String kind() {
            return "version.refused";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("scope", host, "reason", reason);
        }
    }

    /**
     * A node ends itself: its clock is too far from its peers', or beyond what it had written down.
     *
     * @param host name of the node's machine
     */
    record EndedOverClock(String host, String reason) implements NodeChange {
        @Override
        public String kind() {
            return "clock.ended_process";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("node", host, "reason", reason);
        }
    }

    /**
     * A node ends itself: its disk has lost what was written to it, or does not take what must be
     * written.
     *
     * @param host name of the node's machine
     * @param isPassing whether the next process may find the disk well: it hangs, is full, or
     *     failed to sync
     * @param damaged the store in which damage was found, if that is why
     */
    record EndedOverDisk(String host, boolean isPassing, String reason, Optional<String> damaged)
            implements NodeChange {
        /** No store is known to be damaged. */
        public EndedOverDisk(String host, boolean isPassing, String reason) {
            this(host, isPassing, reason, Optional.empty());
        }

        @Override
        public String kind() {
            return "disk.ended_process";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("node", host, "reason", reason);
        }
    }

    /**
     * A schema change waits for a SQL server that has a descriptor lease and does not answer in the
     * usual half second.
     */
    record DescriptorLeaseAwaited(String virtualCluster, NodeId holder) implements NodeChange {
        @Override
        public String kind() {
            return "descriptor_lease.awaited";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant", virtualCluster, "holder", holder);
        }
    }

    /**
     * A descriptor lease that a schema change has waited for is over.
     *
     * @param hasExpired else its holder has released it
     */
    record DescriptorLeaseEnded(String virtualCluster, NodeId holder, boolean hasExpired)
            implements NodeChange {
        @Override
        public String kind() {
            return "descriptor_lease.ended";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant", virtualCluster, "holder", holder, "expired", hasExpired);
        }
    }

    /** The drain of a node entered a step. */
    record NodeDrainEntered(NodeId node, NodeDrain.Step step) implements NodeChange {
        @Override
        public String kind() {
            return "drain.phase";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf(
                    "node", node, "tenant", "", "phase", step.name().toLowerCase(Locale.ROOT));
        }
    }

    /**
     * A round of a drain says what is left.
     *
     * @param remaining servers, sessions, leases and leaderships
     */
    record DrainRemaining(NodeId node, long remaining) implements NodeChange {
        @Override
        public String kind() {
            return "drain.remaining";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("node", node, "count", remaining);
        }
    }

    /** A drain has ended with nothing left. */
    record DrainDone(NodeId node) implements NodeChange {
        @Override
        public String kind() {
            return "drain.done";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("node", node);
        }
    }
}
