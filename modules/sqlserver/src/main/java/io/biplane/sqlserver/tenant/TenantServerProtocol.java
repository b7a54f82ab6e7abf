package io.biplane.sqlserver.tenant;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.KvRequest;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.drain.ServerDrain;
import io.biplane.sqlserver.job.JobRunner;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.rpc.RpcServices;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What is said to and by one virtual cluster's SQL server on one node.
 *
 * <pre>
 * node    --Operator, Refresh, Drain, Crash--&gt; server --Serving, Refused, Draining--&gt; node
 * router  --Connect--------------------------&gt; server (answered by the session)
 * </pre>
 */
public final class TenantServerProtocol {
    private TenantServerProtocol() {}

    /** What a server takes. */
    public sealed interface Command {}

    /** A client wants a session, or to know how it gets one. */
    @TraceName("tenant-server.connect")
    public record Connect(ConnectProtocol.ToServer request) implements Command {}

    /**
     * What the system virtual cluster imposes changed: overrides of settings, the storage cluster
     * version.
     */
    @TraceName("tenant-server.operator")
    public record OverridesChanged(
            SettingsSnapshot.OperatorSettings settings, ClusterVersion storageVersion)
            implements Command {}

    /** Own rows changed somewhere: read them now, and answer once those tables are released. */
    @TraceName("tenant-server.refresh")
    public record Refresh(long id, TableRelease tables, ActorRef<Refreshed> replyTo)
            implements Command {}

    /** Own rows have been read after the request of that number. */
    @TraceName("tenant-server.refreshed")
    public record Refreshed(long id) {}

    /** A request about the server's sessions. */
    @TraceName("tenant-server.ask-sessions")
    public record AskSessions(long id, StatusRequest.ToServer request, ActorRef<Sessions> replyTo)
            implements Command {}

    /** The reply to the request of that number. */
    @TraceName("tenant-server.sessions")
    public record Sessions(long id, StatusReply reply) {}

    /**
     * Checks whether the server reaches a range, without opening a session.
     *
     * @param request by the owner of the keys that the server's SQL sees; empty to read the users,
     *     as each login does
     * @param failure called at most once, with an empty value if the probe succeeded
     */
    @TraceName("tenant-server.probe")
    public record Probe(
            Function<TenantId, Optional<KvRequest>> request, Consumer<Optional<String>> failure)
            implements Command {}

    /** Ends the clients' sessions by phases, then the server. */
    @TraceName("tenant-server.drain")
    public enum Drain implements Command {
        INSTANCE
    }

    /**
     * Fails, as a bug would make it.
     *
     * @param failing run as it does; never, if the server is gone before
     */
    @TraceName("tenant-server.crash")
    public record Crash(Runnable failing) implements Command {}

    @TraceName("tenant-server.kv-answered")
    record KvAnswered(BatchAnswer answer) implements Command {}

    @TraceName("tenant-server.operator-answered")
    record CoordinatorAnswered(CoordinatorClient.Answer answer) implements Command {}

    @TraceName("tenant-server.wake")
    record Wake(long id) implements Command {}

    @TraceName("tenant-server.job-stopped")
    record JobStopped(JobRunner.Stopped stopped) implements Command {}

    @TraceName("tenant-server.called")
    record Called(RpcServices.Arrival arrival) implements Command {}

    @TraceName("tenant-server.session-ended")
    record SessionEnded(long id) implements Command {}

    /** What the flow server tells. */
    @TraceName("tenant-server.news")
    enum News implements Command {
        FLOW_ENDED,
        INSTANCES_CHANGED,
        INTERVAL_CHANGED
    }

    @TraceName("tenant-server.timer")
    enum Timer implements Command {
        REFRESH,
        RETRY,
        HEARTBEAT,
        UPGRADE,
        STATISTICS,
        KEEP_ALIVE,
        DRAIN
    }

    /** What a server tells its parent. */
    public sealed interface Event {
        TenantRecord tenant();
    }

    /** It takes connections. */
    @TraceName("tenant-server.serving")
    public record Serving(TenantRecord tenant, ActorRef<ConnectProtocol.ToServer> connections)
            implements Event {}

    /** Its binary may not serve this virtual cluster; it has stopped. */
    @TraceName("tenant-server.refused")
    public record Refused(TenantRecord tenant, String reason) implements Event {}

    /**
     * Its drain entered a phase, or a session ended; the last phase is {@code DONE}, then it has
     * stopped.
     */
    @TraceName("tenant-server.draining")
    public record Draining(TenantRecord tenant, ServerDrain.Phase phase, int sessions)
            implements Event {}
}
