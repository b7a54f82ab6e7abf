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
import io.biplane.settings.kv.KvConfig.RoutingTimings;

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
    /** Source: CockroachDB {@code rpc/keepalive.go}; gRPC sets it as {@code TCP_USER_TIMEOUT}. */
    private static final long UNACKNOWLEDGED_NANOS = 10_000_000_000L;

    /**
     * What a process says of itself.
     *
     * @param active version it works by now
     */
    public record Identity(
            ClusterId cluster, ClusterVersion binary, Supplier<ClusterVersion> active) {}

    private final Identity identity;
    private final ConnectionTimeouts timeouts;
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
     * @param outcast called with the reason when most of the cluster refuses the process; may be
     *     called more than once, and must do no more than tell an actor
     */
    public PeerPolicy(
            Identity identity,
            RoutingTimings timings,
            AddressBook nodes,
            HostServices services,
            Consumer<String> outcast) {
        this.identity = identity;
        this.timeouts = new ConnectionTimeouts(timings.dialTimeoutNanos(), UNACKNOWLEDGED_NANOS);
        this.nodes = nodes;
        this.services = services;
        this.outcast = outcast;
    }

    @Override
    public boolean isPublic(String service) {
        return service.equals(AddressBook.REPLICATION_SERVICE);
    }

    @Override
    public ConnectionTimeouts timeouts() {
        return timeouts;
    }

    @Override
    public Handshake handshake(String host) {
        return new Handshake(
                identity.cluster(),
                nodes.self(),
                nodes.process().incarnation(),
                wanted(host),
                identity.binary(),
                identity.active().get());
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
            if (before.filter(other -> !other.host().equals(host)).isPresent()) {
                // If that one still runs it has to show itself again, and is refused then. If not,
                // its connection stands until its pings have had no answer for long enough.
                services.transport().policy(this);
            }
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
                .filter(each -> !each.isMisdirected() && !nodes.hasLeft(each.by()))
                .count();
        if (refused.isForGood()
                || !refused.isMisdirected() && 2 * judges > nodes.members().size()) {
            outcast.accept(refused.reason());
        }
    }
}
