package io.biplane.sqlserver.tenant;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.Capability;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kv.route.KvClient;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.context.RemoteAccess;
import io.biplane.sqlserver.context.TenantPolicy;
import io.biplane.sqlserver.cost.SqlCostModel;
import io.biplane.sqlserver.job.JobType;
import io.biplane.sqlserver.rpc.RpcService;
import io.biplane.sqlserver.zone.ZoneDefaults;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What all tenant servers of a node are made from.
 *
 * @param nodes of the cluster, seen from the one they run on
 * @param binary version of the process
 * @param presets settings that a virtual cluster has unless it sets them
 * @param storage ways to the ranges
 * @param coordinator way to the node's coordinator
 * @param recovery runs the statements on backups
 * @param zoneDefaults what zones start from
 * @param limits what the virtual clusters may do
 * @param costs CPU time of SQL work
 * @param services the machine
 * @param jobTypes the kinds of job that the servers run
 */
public record TenantServerSetup(
        AddressBook nodes,
        ClusterVersion binary,
        SortedMap<String, String> presets,
        Storage storage,
        ActorRef<CoordinatorClient.Question> coordinator,
        Function<ControlContext, RecoveryPort> recovery,
        ZoneDefaults zoneDefaults,
        Limits limits,
        Rpc rpc,
        SqlCostModel costs,
        HostServices services,
        List<JobType> jobTypes) {
    /**
     * What calls between hosts need.
     *
     * @param services offered by the system cluster's server, and some by every server
     */
    public record Rpc(ClusterId cluster, RemoteAccess access, List<RpcService> services) {}

    /**
     * @param refusal the kv-server's reason to deny a virtual cluster a capability; empty if it has
     *     it
     * @param isCoalesced whether a virtual cluster's tables and indexes may share a range
     */
    public record Limits(
            TenantPolicy policy,
            BiFunction<TenantId, Capability, Optional<String>> refusal,
            Predicate<TenantId> isCoalesced) {}

    /** Where they run. */
    NodeId node() {
        return nodes.self();
    }

    /**
     * How a tenant server reaches storage: a client of its own, which holds the one reference to
     * the node's wall.
     *
     * @param client behaviour of the client of one tenant
     * @param clock the node's
     * @param maxOffsetNanos greatest difference of two nodes' clocks
     * @param rpcTimeoutNanos a peer that answers no ping for so long is given up
     * @param ids names transactions
     * @param isLive whether a node's liveness record, as known here, has not run out
     */
    public record Storage(
            BiFunction<TenantId, LiveSettings, Behavior<KvClient.Command>> client,
            HybridClock clock,
            long maxOffsetNanos,
            long rpcTimeoutNanos,
            ProcessIds ids,

            Predicate<NodeId> isLive) {}
}
