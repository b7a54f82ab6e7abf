package io.biplane.kvserver.peer;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.ConnectionPolicy;
import io.biplane.kernel.host.ConnectionTimeouts;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kv.address.AddressBook;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.peer.Admission.Process;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A node's process among the others. Mutable: whom it has listened to, and who refuses it. A
 * process that most of the cluster refuses is the one that is wrong, and must not go on; nor must
 * one that hears that it is decommissioned.
 */
public final class PeerPolicy implements ConnectionPolicy {
    /**
     * Between nodes. Sources: docs/reference/operations.md §1 (dial timeout 4 s); CockroachDB
     * {@code rpc/keepalive.go} (10 s, which gRPC sets as {@code TCP_USER_TIMEOUT}).
     */
    private static final ConnectionTimeouts TIMEOUTS =
            new ConnectionTimeouts(4_000_000_000L, 10_000_000_000L);

    private final ClusterId cluster;
    private final ClusterVersion binary;
    private final Supplier<ClusterVersion> active;
    private final AddressBook nodes;
    private final HostServices services;
    private final Consumer<String> outcast;
    /** The latest process of each node that was listened to. */
    private final TreeMap<NodeId, Process> known = new TreeMap<>();
    /** Who spoke last from an address. */
    private final TreeMap<String, NodeId> speakers = new TreeMap<>();
    /** What nodes said that do not listen to this process. */
    private final TreeMap<NodeId, Refused> refusedBy = new TreeMap<>();

    /**
     * A policy of a process that has just begun.
     *
     * @param active version the process works by now
     * @param outcast called with the reason when most of the cluster refuses the process; may be
     *     called more than once, and must do no more than tell an actor
     */
    public PeerPolicy(
            ClusterId cluster,
            ClusterVersion binary,
            Supplier<ClusterVersion> active,
            AddressBook nodes,
            HostServices services,
            Consumer<String> outcast) {
        this.cluster = cluster;
        this.binary = binary;
        this.active = active;
        this.nodes = nodes;
        this.services = services;
        this.outcast = outcast;
    }

    @Override
    public ConnectionTimeouts timeouts() {
        return TIMEOUTS;
    }

    @Override
    public Handshake handshake(String host) {
        return new Handshake(
                cluster,
                nodes.self(),
                nodes.process().incarnation(),
                wanted(host),
                binary,
                active.get());
    }

    /** Nobody in particular where another node has spoken than the one that is known there. */
    private Optional<NodeId> wanted(String host) {
        return nodes.nodeAt(host).filter(node -> node.equals(speakers.getOrDefault(host, node)));
    }

    @Override
    public Optional<WireMessage> refusal(String host, WireMessage handshake) {
        Process from = new Process((Handshake) handshake, host);
        Process self = new Process(handshake(host), services.hostName());
        Optional<Process> before = Optional.ofNullable(known.get(from.says().node()));
        Optional<Refused> refusal = Admission.refusal(from, self, before)
                .or(() -> nodes.hasLeft(from.says().node())
                        ? Optional.of(Admission.removed(from, self))
                        : Optional.empty());
        if (refusal.isEmpty()) {
            known.put(from.says().node(), from);
            speakers.put(host, from.says().node());
            refusedBy.remove(from.says().node());
            // It has to show itself again, and is refused then.
            before.map(Process::host)
                    .filter(other -> !other.equals(host))
                    .ifPresent(services.transport()::disconnect);
        }
        return refusal.map(refused -> refused);
    }

    @Override
    public Optional<WireMessage> misdirected(String host, long wanted) {
        if (wanted == nodes.self().value()) {
            return Optional.empty();
        }
        Process self = new Process(handshake(host), services.hostName());
        return Optional.of(Admission.misdirected(
                new NodeId((int) wanted), speakers.get(host) + " at " + host, self));
    }

    @Override
    public void refused(String host, WireMessage refusal) {
        Refused refused = (Refused) refusal;
        if (!refused.equals(refusedBy.put(refused.by(), refused))) {
            services.emit(new KvServerChange.ConnectionRefused(refused.by(), refused.reason()));
        }
        long judges = refusedBy.values().stream()
                .filter(each -> !each.isMisdirected())
                .count();
        if (refused.isForGood()
                || !refused.isMisdirected() && 2 * judges > nodes.members().size()) {
            outcast.accept(refused.reason());
        }
    }
}
