package io.biplane.sqlserver.flow;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.flow.FlowBatch;
import io.biplane.sql.flow.FlowSpec;

import java.util.List;

/** What the SQL servers of one virtual cluster say to each other. */
public final class FlowProtocol {
    private FlowProtocol() {}

    /** Name of the service on each node. */
    public static String service(TenantId tenant) {
        return "flows-" + tenant.value();
    }

    /** To a flow server on another node. */
    public sealed interface ToServer extends FlowServer.Command, WireMessage {}

    /**
     * Work on a part of a query.
     *
     * @param flow unique among those of the gateway
     * @param gateway node that wants the rows
     * @param tenant on whose behalf; the flow server serves no other
     * @param replyTo takes the rows
     */
    @TraceName("flow.setup")
    public record Setup(
            long flow, NodeId gateway, TenantId tenant, FlowSpec spec, ActorRef<ToGateway> replyTo)
            implements ToServer {}

    /** The gateway wants no more of a flow. */
    @TraceName("flow.cancel")
    public record Cancel(long flow, NodeId gateway) implements ToServer {}

    /** Are you there? */
    @TraceName("flow.ping")
    public record Ping(NodeId from) implements ToServer {}

    /**
     * I am.
     *
     * @param upNanos for how long: what was sent before may have ended with another server
     */
    @TraceName("flow.pong")
    public record Pong(NodeId from, long upNanos) implements ToServer {}

    /** The system virtual cluster's server on that node drains, or serves again. */
    @TraceName("flow.gossip")
    public record Gossip(NodeId from, boolean isDraining) implements ToServer {}

    /**
     * A row of {@code system.sql_instances} has changed: what a rangefeed on the table would tell.
     */
    @TraceName("flow.instances-changed")
    public enum InstancesChanged implements ToServer {
        INSTANCE
    }

    /** To the session that wants the rows. */
    public sealed interface ToGateway extends WireMessage {
        long flow();
    }

    /**
     * Rows; {@code worker} takes {@link Credit} for them.
     *
     * @param observed the clock readings of the flow's reads since its last rows
     */
    @TraceName("flow.rows")
    public record Rows(
            long flow, FlowBatch batch, ActorRef<ToWorker> worker, List<ObservedTimestamp> observed)
            implements ToGateway {}

    /** The flow has ended without its last rows. */
    @TraceName("flow.failed")
    public record Failed(long flow, SqlError error) implements ToGateway {}

    /** To a worker. */
    public sealed interface ToWorker extends WireMessage {}

    /** A batch has been used up: one more may follow. */
    @TraceName("flow.credit")
    public enum Credit implements ToWorker {
        INSTANCE
    }

    /** Tells the flow servers of one virtual cluster on all other nodes. */
    public static void tellOthers(AddressBook nodes, TenantId tenant, ToServer message) {
        nodes.peers().forEach(node -> nodes.send(node, service(tenant), message));
    }
}
