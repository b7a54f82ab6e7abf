package io.biplane.kv.address;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kv.identity.ProcessIds;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Every node a process knows of, and the way to it. Gossip writes into it; whoever speaks to a peer
 * does so through it, by the peer's id. One a process; mutable, on the node's one thread.
 */
public final class AddressBook {
    /**
     * The only service of a node that the nodes of other clusters may call. It has its own login.
     */
    public static final String REPLICATION_SERVICE = "replication";

    private final ProcessIds process;
    private final Wire wire;
    private final LongSupplier monotonicNanos;
    private final TreeMap<NodeId, NodeDescriptor> descriptors = new TreeMap<>();
    /** Who runs at an address: of those that say so, the one whose process began last. */
    private final TreeMap<String, NodeId> byAddress = new TreeMap<>();
    /**
     * Everybody who ran at an address, and the monotonic instant at which that was heard to end.
     */
    private final TreeMap<String, TreeMap<NodeId, Long>> leftAt = new TreeMap<>();
    /** Nodes that have left the cluster for good. */
    private final TreeSet<NodeId> gone = new TreeSet<>();

    private final List<Consumer<NodeDescriptor>> listeners = new ArrayList<>();
    private final List<Runnable> leavings = new ArrayList<>();
    /** What {@link #peers} returns; made anew when a node comes or goes. */
    private List<NodeId> peers = List.of();

    /** Sends to a service at an address: a process's transport. */
    @FunctionalInterface
    public interface Wire {
        /** @param wanted id of the node that it is for; no other at that address may take it */
        void send(String address, String service, WireMessage message, long wanted);
    }

    /**
     * A book with what is known from the start.
     *
     * @param process whose book it is; its node's own address is among {@code known}, or is added
     *     before anything is sent to itself
     */
    public AddressBook(
            ProcessIds process,
            Wire wire,
            LongSupplier monotonicNanos,
            Collection<NodeDescriptor> known) {
        this.monotonicNanos = monotonicNanos;
        this.process = process;
        this.wire = wire;
        known.forEach(this::add);
    }

    /** Whose book it is. */
    public ProcessIds process() {
        return process;
    }

    public NodeId self() {
        return process.node();
    }

    /** The newest form of records that this process's binary reads. */
    public int newestFormat() {
        return descriptor(self())
                .map(own -> RecordFormat.of(own.binary()))
                .orElse(RecordFormat.NEWEST);
    }

    /** Takes what a node says of itself; false when that is no news. */
    public boolean add(NodeDescriptor descriptor) {
        NodeDescriptor known = descriptors.get(descriptor.id());
        if (known != null && !descriptor.supersedes(known)) {
            return false;
        }
        descriptors.put(descriptor.id(), descriptor);
        TreeMap<String, NodeId> before = new TreeMap<>(byAddress);
        refresh();
        before.forEach((address, node) -> {
            if (!node.equals(byAddress.get(address))) {
                leftAt.computeIfAbsent(address, first -> new TreeMap<>())
                        .put(node, monotonicNanos.getAsLong());
            }
        });
        listeners.forEach(listener -> listener.accept(descriptor));
        return true;
    }

    /** These nodes are decommissioned: nobody speaks to them or waits for them any more. */
    public void remove(Collection<NodeId> decommissioned) {
        if (gone.addAll(decommissioned)) {
            refresh();
            leavings.forEach(Runnable::run);
        }
    }

    /** Those that are known to be decommissioned, in order. */
    public List<NodeId> left() {
        return List.copyOf(gone);
    }

    /** Whether the node is known to be decommissioned. */
    public boolean hasLeft(NodeId node) {
        return gone.contains(node);
    }

    private void refresh() {
        byAddress.clear();
        for (NodeDescriptor each : descriptors.values()) {
            byAddress.merge(
                    each.address(),
                    each.id(),
                    (first, second) -> descriptors.get(second).supersedes(descriptors.get(first))
                            ? second
                            : first);
        }
        peers = descriptors.keySet().stream()
                .filter(node -> !node.equals(self()) && !gone.contains(node))
                .toList();
    }

    /** Calls {@code listener} with each later news. It must do no more than tell an actor. */
    public void onNews(Consumer<NodeDescriptor> listener) {
        listeners.add(listener);
    }

    /**
     * The same whenever a node is first known to have left.
     *
     * @return what takes the listener off again
     */
    public Runnable onLeaving(Runnable listener) {
        leavings.add(listener);
        return () -> leavings.remove(listener);
    }

    /** All other nodes that have not left the cluster, in order; also those that are down. */
    public List<NodeId> peers() {
        return peers;
    }

    /** The nodes of the cluster, this one included, in order. */
    public List<NodeId> members() {
        TreeSet<NodeId> members = new TreeSet<>(peers);
        members.add(self());
        return List.copyOf(members);
    }

    /** What is known of each node, also of those that have left, in order of their ids. */
    public List<NodeDescriptor> descriptors() {
        return List.copyOf(descriptors.values());
    }

    public Optional<NodeDescriptor> descriptor(NodeId node) {
        return Optional.ofNullable(descriptors.get(node));
    }

    /** Where a node stands; {@link Locality#UNKNOWN} when that was never heard. */
    public Locality locality(NodeId node) {
        NodeDescriptor known = descriptors.get(node);
        return known == null ? Locality.UNKNOWN : known.locality();
    }

    /**
     * Where a node's process is to be found; empty when nobody has said so, or when another node
     * runs there now.
     */
    public Optional<String> address(NodeId node) {
        NodeDescriptor known = descriptors.get(node);
        return known != null && node.equals(byAddress.get(known.address()))
                ? Optional.of(known.address())
                : Optional.empty();
    }

    /** Whether there is a connection with a process at the node's address; false without one. */
    public boolean isConnected(NodeId node, Transport transport) {
        return address(node).filter(transport::isConnected).isPresent();
    }

    /** Who runs at an address, as far as known. */
    public Optional<NodeId> nodeAt(String address) {
        return Optional.ofNullable(byAddress.get(address));
    }

    /**
     * Who ran at an address and does so no more, in order. That a node has moved, or was replaced,
     * may be heard before the connection with its old machine ends: what was sent to it there is
     * still waited for then.
     *
     * @return for each the monotonic instant from which on all has gone to another address;
     *     {@code Long.MAX_VALUE} if it has none
     */
    public SortedMap<NodeId, Long> formerNodesAt(String address) {
        TreeMap<NodeId, Long> former = new TreeMap<>();
        leftAt.getOrDefault(address, new TreeMap<>()).forEach((node, atNanos) -> {
            if (!node.equals(byAddress.get(address))) {
                former.put(node, address(node).isPresent() ? atNanos + 1 : Long.MAX_VALUE);
            }
        });
        return former;
    }

    /**
     * Sends to a service of a node. Lost, as any message may be, when the node's address is not
     * known.
     */
    public void send(NodeId to, String service, WireMessage message) {
        NodeDescriptor known = descriptors.get(to);
        if (known != null && to.equals(byAddress.get(known.address()))) {
            wire.send(known.address(), service, message, to.value());
        }
    }

    /**
     * The same at an address that the node has just named itself, which the book does not learn.
     */
    public void answer(NodeId to, String address, String service, WireMessage message) {
        wire.send(address, service, message, to.value());
    }
}
