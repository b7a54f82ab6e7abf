package io.biplane.sqlserver.context;

import io.biplane.sql.exec.KvConnection;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.timer.Timers;
import io.biplane.sqlserver.transaction.KvPort;

/**
 * What a statement for the control plane is carried out with. One a session, made when it is
 * opened, and one for the tenant server's own work.
 *
 * @param user in whose name: the session's, or {@link #NODE_USER}
 * @param kv the session's own way to the ranges
 * @param ranges lists and changes them
 * @param bulk exports, ingests and clears spans
 * @param coordinator the session's own way to the node
 * @param server what the session's server knows
 * @param timers complete on the actor that owns this context
 */
public record ControlContext(
        String user,
        KvConnection kv,
        Ranges ranges,
        BulkKv bulk,
        CoordinatorPort coordinator,
        ServerView server,
        Timers timers) {
    /** In whose name a server works by itself. Source: CockroachDB {@code username.NodeUser}. */
    public static final String NODE_USER = "node";

    /** The context of the actor that owns these ports. */
    public static ControlContext of(
            String user, KvPort kv, CoordinatorPort coordinator, ServerView server, Timers timers) {
        return new ControlContext(
                user,
                kv,
                new Ranges(kv.tenant(), kv::send, server.nodes()),
                new BulkKv(kv),
                coordinator,
                server,
                timers);
    }

    /** The same ports in the name of another user. */
    public ControlContext as(String other) {
        return new ControlContext(other, kv, ranges, bulk, coordinator, server, timers);
    }
}
