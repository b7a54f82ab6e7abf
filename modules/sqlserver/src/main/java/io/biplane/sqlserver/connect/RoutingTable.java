package io.biplane.sqlserver.connect;

import akka.actor.typed.ActorRef;

import io.biplane.sqlserver.record.TenantRecord;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which SQL server on this node a name leads to. Immutable.
 *
 * @param servers by name of the virtual cluster; only those that take connections
 * @param defaultTarget where connections without a name go
 * @param draining names whose server has begun to drain, and has had no successor
 */
public record RoutingTable(
        SortedMap<String, ActorRef<ConnectProtocol.ToServer>> servers,
        String defaultTarget,
        SortedSet<String> draining) {
    private static final String SYSTEM = TenantRecord.SYSTEM.name();

    /** Before anything is known. */
    public static final RoutingTable EMPTY =
            new RoutingTable(new TreeMap<>(), SYSTEM, new TreeSet<>());

    public RoutingTable {
        servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
        draining = Collections.unmodifiableSortedSet(new TreeSet<>(draining));
    }

    /** What becomes of a connection. */
    public sealed interface Route {}

    /** It goes to the server. */
    public record To(ActorRef<ConnectProtocol.ToServer> server) implements Route {}

    /** It waits for the default target to be served. */
    public record Wait(String name) implements Route {}

    /** The system's server has drained; it turns clients away until the process ends. */
    public enum Drained implements Route {
        INSTANCE
    }

    /** Nobody serves it here. */
    public record Nowhere(String name) implements Route {}

    /**
     * Decides about a name; an empty one means the default target. That is waited for also on a
     * node that drains, where it will not come. Source:
     * docs/reference/cockroachdb-virtual-clusters.md §8; CockroachDB
     * {@code shouldWaitForTenantServer}.
     */
    public Route route(String requested) {
        String name = target(requested);
        ActorRef<ConnectProtocol.ToServer> server = servers.get(name);
        if (server != null) {
            return new To(server);
        }
        if (name.equals(SYSTEM) && draining.contains(name)) {
            return Drained.INSTANCE;
        }
        return name.equals(defaultTarget) ? new Wait(name) : new Nowhere(name);
    }

    /** The virtual cluster that a name means: the default target if it is empty. */
    public String target(String requested) {
        return requested.isEmpty() ? defaultTarget : requested;
    }

    public RoutingTable with(String name, ActorRef<ConnectProtocol.ToServer> server) {
        TreeMap<String, ActorRef<ConnectProtocol.ToServer>> next = new TreeMap<>(servers);
        next.put(name, server);
        return new RoutingTable(next, defaultTarget, draining);
    }

    public RoutingTable without(String name) {
        TreeMap<String, ActorRef<ConnectProtocol.ToServer>> next = new TreeMap<>(servers);
        next.remove(name);
        return new RoutingTable(next, defaultTarget, draining);
    }

    public RoutingTable withDefault(String name) {
        return new RoutingTable(servers, name, draining);
    }

    /** The server of that name begins to drain, or a new one starts. */
    public RoutingTable withDraining(String name, boolean isDraining) {
        TreeSet<String> next = new TreeSet<>(draining);
        if (isDraining) {
            next.add(name);
        } else {
            next.remove(name);
        }
        return new RoutingTable(servers, defaultTarget, next);
    }

    /** Whether the server of that name has begun to drain; empty means the default target. */
    public boolean isDraining(String name) {
        return draining.contains(target(name));
    }

    public boolean serves(String name) {
        return servers.containsKey(target(name));
    }
}
