package io.biplane.testbed.change;

import io.biplane.kernel.trace.FaultKinds;
import io.biplane.kernel.trace.StateChange;

import java.util.List;

/** Changes that clients, the load balancer and whoever injects faults tell of. */
public sealed interface TestbedChange extends StateChange {
    /**
     * A client that lost its session has a new one on another node.
     *
     * @param fromNode host name of the session before
     * @param toNode host name of the new one
     */
    record SessionMoved(String client, String fromNode, String toNode) implements TestbedChange {
        @Override
        public String kind() {
            return "session.moved";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("client", client, "from", fromNode, "to", toNode);
        }
    }

    /**
     * A client that lost its session has a new one on the same node.
     *
     * @param node host name of both sessions
     */
    record ClientReconnected(String client, String node) implements TestbedChange {
        @Override
        public String kind() {
            return "client.reconnected";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("client", client, "from", node, "to", node);
        }
    }

    /**
     * The load balancer's health checks found a node up, or down, for a virtual cluster.
     *
     * @param node host name
     */
    record BackendMarked(String virtualCluster, String node, boolean isUp)
            implements TestbedChange {
        @Override
        public String kind() {
            return "lb.backend";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant", virtualCluster, "node", node, "up", isUp);
        }
    }

    /**
     * Batches that a hostile client sent in the name of one virtual cluster for what is another's.
     *
     * @param victim whose keys it wanted
     * @param batches how many were refused
     */
    record HostileClientRefused(String virtualCluster, String victim, int batches)
            implements TestbedChange {
        @Override
        public String kind() {
            return "wall.refused";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("tenant", virtualCluster, "against", victim, "batches", batches);
        }
    }

    /**
     * A fault of the trace, told with the changes.
     *
     * @param fault kind of the fault, such as {@code host.kill}
     * @param detail as the trace says it
     */
    record FaultHappened(String fault, String detail) implements TestbedChange {
        /** What {@link #kind} may be. */
        public static final List<String> KINDS = FaultKinds.ALL.stream()
                .map(fault -> new FaultHappened(fault, "").kind())
                .toList();

        @Override
        public String kind() {
            return "fault." + fault;
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("detail", detail);
        }
    }
}
