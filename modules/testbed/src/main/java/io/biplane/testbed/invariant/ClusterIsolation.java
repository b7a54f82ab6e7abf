package io.biplane.testbed.invariant;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.network.PacketView;
import io.biplane.kv.address.AddressBook;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.rpc.RpcWire;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Checks the border between the clusters of a simulation: what a machine of one sends reaches
 * another's actors only as a SQL client does, or as a call of the replication service or the reply
 * to one. Told of all arrivals by the network.
 */
public final class ClusterIsolation {
    private final Function<String, Optional<String>> clusterOf;
    /** What {@link #clusterOf} has said: it is asked for each message, and machines do not move. */
    private final Map<String, Optional<String>> clusters = new LinkedHashMap<>();
    /** Pairs of machines, sender first, of which one is the other's SQL client. */
    private final TreeSet<String> conversations = new TreeSet<>();
    /** Pairs of machines, source first, of which the second has called the replication service. */
    private final TreeSet<String> replications = new TreeSet<>();

    private long checkCount;

    /**
     * A watch.
     *
     * @param clusterOf name of the cluster a machine is part of; empty for a client's
     */
    public ClusterIsolation(Function<String, Optional<String>> clusterOf) {
        this.clusterOf = clusterOf;
    }

    /** Messages looked at so far that reached a machine of some cluster. */
    public long checkCount() {
        return checkCount;
    }

    /** Whether a cluster has called another's replication service. */
    public boolean hasSeenReplication() {
        return !replications.isEmpty();
    }

    /** Looks at a message that has reached its host. */
    public void onArrival(PacketView packet) {
        Optional<String> to = clusters.computeIfAbsent(packet.to(), clusterOf);
        if (to.isEmpty()) {
            return;
        }
        checkCount++;
        Optional<String> from = clusters.computeIfAbsent(packet.from(), clusterOf);
        if (from.isPresent() && !from.equals(to)) {
            checkCrossing(packet);
        }
    }

    private void checkCrossing(PacketView packet) {
        if (packet.service().equals(AddressBook.REPLICATION_SERVICE)
                && packet.message() instanceof RpcWire.Request) {
            replications.add(packet.to() + ">" + packet.from());
        } else if (packet.service().equals(ConnectProtocol.SERVICE)) {
            conversations.add(packet.from() + ">" + packet.to());
            conversations.add(packet.to() + ">" + packet.from());
        } else if (!packet.service().isEmpty()
                || !(packet.message() instanceof RpcWire.Reply ? replications : conversations)
                        .contains(packet.from() + ">" + packet.to())) {
            throw new InvariantViolation(packet.from() + " reached "
                    + (packet.service().isEmpty()
                            ? "an actor"
                            : "service '" + packet.service() + "'")
                    + " of another cluster on " + packet.to() + " with "
                    + packet.message().getClass().getSimpleName());
        }
    }
}
