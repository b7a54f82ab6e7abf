package io.biplane.sqlserver.port;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport;
import io.biplane.kv.address.AddressBook;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.cost.SqlCostModel;
import io.biplane.sqlserver.pgwire.message.CancelKey;

import java.util.TreeMap;

/**
 * A node's PostgreSQL port: one child a TCP connection. Its state: the connections that are open,
 * by the client's side's number and by the number that cancels their statements.
 */
public final class PostgresPort extends AbstractBehavior<PortProtocol.Command> {
    private final Setup setup;
    private final TreeMap<Long, Open> connections = new TreeMap<>();
    private final TreeMap<Integer, Open> byProcessId = new TreeMap<>();
    private int lastNumber;
    private boolean watchesPeers;

    /**
     * What ports work by.
     *
     * @param router leads to the virtual clusters' SQL servers
     * @param nodes of the cluster, seen from this one
     * @param costs CPU time of logins
     * @param services the machine
     */
    public record Setup(
            ActorRef<ConnectProtocol.Command> router,
            AddressBook nodes,
            SqlCostModel costs,
            HostServices services) {}

    /** A connection and what cancels its statements. */
    private record Open(CancelKey key, String host, ActorRef<PortConnection.Command> actor) {}

    private PostgresPort(ActorContext<PortProtocol.Command> context, Setup setup) {
        super(context);
        this.setup = setup;
    }

    /** A port without connections. */
    public static Behavior<PortProtocol.Command> create(Setup setup) {
        return Behaviors.setup(context -> new PostgresPort(context, setup));
    }

    @Override
    public Receive<PortProtocol.Command> createReceive() {
        return ReceiveByClass.<PortProtocol.Command>builder()
                .onMessage(PortProtocol.Open.class, this::onOpen)
                .onMessage(PortProtocol.Received.class, this::pass)
                .onMessage(PortProtocol.Read.class, this::pass)
                .onMessage(PortProtocol.HungUp.class, this::pass)
                .onMessage(PortProtocol.Cancel.class, this::onCancel)
                .onMessage(PortProtocol.ConnectionEnded.class, this::onEnded)
                .onMessage(PortProtocol.PeerLost.class, this::onPeerLost)
                .build();
    }

    private Behavior<PortProtocol.Command> onOpen(PortProtocol.Open open) {
        watchPeers();
        int processId = nextProcessId();
        CancelKey key = new CancelKey(processId, open.secrets().cancelSecret());
        PortConnection.Setup connection = new PortConnection.Setup(setup, key, open, this::cancel);
        ActorRef<PortConnection.Command> actor =
                getContext().spawn(PortConnection.create(connection), "connection-" + processId);
        getContext()
                .watchWith(actor, new PortProtocol.ConnectionEnded(open.connection(), processId));
        Open opened = new Open(key, open.host(), actor);
        connections.put(open.connection(), opened);
        byProcessId.put(processId, opened);
        return this;
    }

    /** Not before the first connection, so that an unused port adds no events to a run. */
    private void watchPeers() {
        if (!watchesPeers) {
            watchesPeers = true;
            setup.services()
                    .transport()
                    .onPeerLost(getContext()
                            .messageAdapter(
                                    Transport.PeerLost.class,
                                    lost -> new PortProtocol.PeerLost(lost.host())));
        }
    }

    private Behavior<PortProtocol.Command> onPeerLost(PortProtocol.PeerLost lost) {
        connections.forEach((number, open) -> {
            if (open.host().equals(lost.host())) {
                open.actor().tell(new PortConnection.Heard(new PortProtocol.HungUp(number)));
            }
        });
        return this;
    }

    private int nextProcessId() {
        int node = setup.nodes().self().value();
        int processId;
        do {
            lastNumber = (lastNumber + 1) % (1 << CancelKey.CONNECTION_BITS);
            processId = node << CancelKey.CONNECTION_BITS | lastNumber;
        } while (byProcessId.containsKey(processId));
        return processId;
    }

    /** What comes for a connection that has ended is too late, as TCP would have it. */
    private Behavior<PortProtocol.Command> pass(PortProtocol.FromClient message) {
        Open open = connections.get(message.connection());
        if (open != null) {
            open.actor().tell(new PortConnection.Heard(message));
        }
        return this;
    }

    private Behavior<PortProtocol.Command> onCancel(PortProtocol.Cancel cancel) {
        cancel(new CancelKey(cancel.processId(), cancel.secret()));
        return this;
    }

    /** A wrong key is met with silence. */
    private void cancel(CancelKey key) {
        NodeId node = key.node();
        if (!node.equals(setup.nodes().self())) {
            setup.nodes()
                    .send(
                            node,
                            PortProtocol.SERVICE,
                            new PortProtocol.Cancel(key.processId(), key.secret()));
            return;
        }
        Open open = byProcessId.get(key.processId());
        if (open != null && open.key().equals(key)) {
            open.actor().tell(PortConnection.Cancel.INSTANCE);
        }
    }

    private Behavior<PortProtocol.Command> onEnded(PortProtocol.ConnectionEnded ended) {
        Open open = byProcessId.remove(ended.processId());
        connections.remove(ended.connection(), open);
        return this;
    }
}
