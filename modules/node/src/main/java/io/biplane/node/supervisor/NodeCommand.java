package io.biplane.node.supervisor;

import io.biplane.base.async.Promise;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.node.drain.DrainListener;
import io.biplane.node.drain.DrainOptions;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.context.Ranges;
import io.biplane.sqlserver.port.PortProtocol;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What an operator at the machine may ask of a node's process: the command line's side door.
 * Listeners and consumers are called within the node's own actor; who passes them from outside
 * brings the call back to where it wants it.
 */
public interface NodeCommand {
    /** Drains the node, or joins the drain under way. */
    @TraceName("node.drain")
    record Drain(DrainOptions options, DrainListener listener)
            implements SystemClusterSupervisor.Command {}

    /**
     * Runs statements as {@code root} in a session of their own, as long as they succeed.
     *
     * @param virtualCluster name
     * @param hangsUp whether the session is closed behind the last; if not, nobody ever says
     *     anything in it again
     * @param result told once, failures to connect included; not told when the process dies first
     */
    @TraceName("node.run-sql")
    record RunSql(
            String virtualCluster,
            List<String> statements,
            boolean hangsUp,
            Consumer<StatementResult> result)
            implements SystemClusterSupervisor.Command {
        public RunSql {
            statements = List.copyOf(statements);
        }
    }

    /**
     * Opens a session as {@code root}.
     *
     * @param opened is called after the login; if that fails, each statement returns its error
     */
    @TraceName("node.open-session")
    record OpenSession(String virtualCluster, Consumer<AdminSession> opened)
            implements SystemClusterSupervisor.Command {}

    /** For the node's PostgreSQL port, which there is from its first connection on. */
    @TraceName("node.for-port")
    record ForPort(PortProtocol.Command message) implements SystemClusterSupervisor.Command {}

    /** Makes the SQL server of a virtual cluster on this node fail, as a bug in it would. */
    @TraceName("node.crash-tenant")
    record CrashTenant(String virtualCluster, Runnable failing)
            implements SystemClusterSupervisor.Command {}

    /**
     * Changes a node's standing in the cluster; any node can be asked.
     *
     * @param stored run once its liveness record says so; not run when the process dies first
     */
    @TraceName("node.set-membership")
    record SetMembership(NodeId node, Membership membership, Runnable stored)
            implements SystemClusterSupervisor.Command {}

    /** Splits or moves ranges in the system cluster's name, at keys that SQL cannot name. */
    @TraceName("node.administer-ranges")
    record AdministerRanges(Function<Ranges, Promise<?>> work)
            implements SystemClusterSupervisor.Command {}

    /** Asks this node, which holds the lease, to hand it over. */
    @TraceName("node.transfer-lease")
    record TransferLease(RangeId range, NodeId to) implements SystemClusterSupervisor.Command {}

    /**
     * Asks this node, which leads the Raft group, to hand leadership over and leave the lease where
     * it is.
     */
    @TraceName("node.transfer-leadership")
    record TransferLeadership(RangeId range, NodeId to)
            implements SystemClusterSupervisor.Command {}
}
