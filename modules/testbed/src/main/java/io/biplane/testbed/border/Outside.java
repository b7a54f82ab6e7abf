package io.biplane.testbed.border;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

import io.biplane.kernel.egress.Egress;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.port.PortProtocol;
import io.biplane.testbed.client.LoadBalancer;
import io.biplane.testbed.tap.Tap;
import io.biplane.testbed.tap.Taps;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The machine on which real clients seem to run: brings what comes in over the border to the nodes'
 * PostgreSQL ports by modelled links, and takes their answers out.
 *
 * <pre>
 *   Connected ──(load balancer: Pick, Picked)──> Open ──> Received, Read … ──> HungUp
 *                                                        Sent, Taken … ──────> Ended | process lost
 * </pre>
 */
final class Outside extends AbstractBehavior<Outside.Command> {
    /**
     * As HAProxy with {@code option redispatch}, which tries three times. Our choice is more: until
     * they are checked, machines kept for later are on its list, too, and a person's first client
     * has to be let in.
     */
    private static final int BALANCER_TRIES = 50;

    /**
     * How long the load balancer tries to deliver the bytes of a client that has hung up. Our
     * choice: long enough to try several dead nodes.
     */
    private static final Duration LINGER = Duration.ofSeconds(10);

    private final HostServices services;
    private final Egress egress;
    /** By {@link Border#balancerOf}. */
    private final Map<String, Backend> backends;

    private final ActorRef<PortProtocol.Event> events;
    private final ActorRef<LoadBalancer.Picked> picks;
    private final Optional<Taps> taps;
    private final Map<Long, Line> lines = new TreeMap<>();

    /** What this machine takes. */
    sealed interface Command permits BorderInput, FromPort, Chosen, Lost, StartedAnew, Lingered {}

    @TraceName("outside.from-port")
    private record FromPort(PortProtocol.Event event) implements Command {}

    @TraceName("outside.chosen")
    private record Chosen(LoadBalancer.Picked picked) implements Command {}

    @TraceName("outside.lost")
    private record Lost(Transport.PeerLost peer) implements Command {}

    @TraceName("outside.lingered")
    private record Lingered(long connection) implements Command {}

    /** A process was started on a machine: connections with an earlier one are over. */
    @TraceName("outside.started-anew")
    record StartedAnew(String node) implements Command {}

    /**
     * Who chooses a node for those that do not.
     *
     * @param balancer host of the load balancer
     * @param virtualCluster whose health it asks for
     * @param nearest as in {@link LoadBalancer.Pick}
     */
    record Backend(String balancer, String virtualCluster, List<List<String>> nearest) {}

    /** One connection. */
    private static final class Line {
        /** The node or load balancer that the client connected to. */
        private final String port;

        /** Empty while the load balancer chooses. */
        private Optional<String> node;
        /**
         * What the client said while nobody had answered: the load balancer's to say again to
         * another node.
         */
        private final List<PortProtocol.FromClient> unanswered = new ArrayList<>();

        /** How often the load balancer may still choose another node; 0 once one has answered. */
        private int triesLeft;

        /** Whether no node serves the virtual cluster that is asked for first. */
        private boolean asksForSystem;

        /** Whether the client has closed its socket; it gets no more output. */
        private boolean isHungUp;

        private final Optional<Tap> tap;
        private final WindowCredit toServer = new WindowCredit();
        private final WindowCredit toClient = new WindowCredit();

        Line(String node, Optional<Tap> tap) {
            this.tap = tap;
            this.port = node;
            this.node = Optional.of(node).filter(name -> !Border.isBalancer(name));
            this.triesLeft = this.node.isPresent() ? 0 : BALANCER_TRIES;
        }

        /** Whether the load balancer may still have to send the client's bytes to a node. */
        boolean isUndelivered() {
            return triesLeft > 0 || node.isEmpty();
        }
    }

    private Outside(
            ActorContext<Command> context,
            HostServices services,
            Egress egress,
            Map<String, Backend> backends,
            Optional<Taps> taps) {
        super(context);
        this.taps = taps;
        this.services = services;
        this.egress = egress;
        this.backends = backends;
        this.events = context.messageAdapter(PortProtocol.Event.class, FromPort::new);
        this.picks = context.messageAdapter(LoadBalancer.Picked.class, Chosen::new);
        services.transport()
                .onPeerLost(context.messageAdapter(Transport.PeerLost.class, Lost::new));
    }

    static Behavior<Command> create(
            HostServices services,
            Egress egress,
            Map<String, Backend> backends,
            Optional<Taps> taps) {
        return Behaviors.setup(context -> new Outside(context, services, egress, backends, taps));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(BorderInput.Connected.class, this::onConnected)
                .onMessage(BorderInput.Received.class, this::onReceived)
                .onMessage(BorderInput.Read.class, this::onRead)
                .onMessage(BorderInput.HungUp.class, this::onHungUp)
                .onMessage(Lingered.class, this::onLingered)
                .onMessage(Chosen.class, this::onChosen)
                .onMessage(FromPort.class, this::onFromPort)
                .onMessage(Lost.class, lost -> onGone(lost.peer().host()))
                .onMessage(StartedAnew.class, this::onStartedAnew)
                .build();
    }

    private Behavior<Command> onConnected(BorderInput.Connected connected) {
        long connection = connected.connection();
        lines.put(
                connection,
                new Line(
                        connected.node(),
                        taps.map(all -> all.open(
                                connection, connected.node(), null, () -> reset(connection)))));
        pass(new PortProtocol.Open(connection, connected.isLocal(), connected.secrets(), events));
        if (Border.isBalancer(connected.node())) {
            choose(connection, "");
        }
        return this;
    }

    /** Has the load balancer choose a node. */
    private void choose(long connection, String avoided) {
        Backend backend = backends.get(lines.get(connection).port);
        services.transport()
                .send(
                        backend.balancer(),
                        LoadBalancer.SERVICE,
                        new LoadBalancer.Pick(
                                lines.get(connection).asksForSystem
                                        ? TenantSpec.SYSTEM_NAME
                                        : backend.virtualCluster(),
                                avoided,
                                Math.toIntExact(connection),
                                backend.nearest(),
                                picks));
    }

    private Behavior<Command> onChosen(Chosen chosen) {
        long connection = chosen.picked().attempt();
        Line line = lines.get(connection);
        if (line == null) {
            return this;
        }
        line.node = chosen.picked().host();
        if (line.node.isEmpty() && !line.asksForSystem) {
            // The client may want another one, and has not said so yet; if not, a node tells it
            // why.
            line.asksForSystem = true;
            choose(connection, "");
        } else if (line.node.isEmpty()) {
            close(connection, true);
        } else {
            line.unanswered.forEach(command -> send(line.node.get(), command));
        }
        return this;
    }

    private void send(String node, PortProtocol.FromClient command) {
        services.transport().send(node, PortProtocol.SERVICE, command);
    }

    private Behavior<Command> onReceived(BorderInput.Received received) {
        long connection = received.connection();
        Line line = lines.get(connection);
        if (line == null || line.tap.isEmpty()) {
            pass(new PortProtocol.Received(connection, received.bytes()));
            return this;
        }
        try {
            byte[] bytes = line.tap.get().fromClient(received.bytes().array());
            taken(connection, line.toServer.passed(received.bytes().array().length, bytes.length));
            if (bytes.length > 0) {
                pass(new PortProtocol.Received(connection, Bytes.wrap(bytes)));
            }
        } catch (IOException ofAFault) {
            // The tap has reset the connection.
        }
        return this;
    }

    private void taken(long connection, int count) {
        if (count > 0) {
            egress.send(Border.CHANNEL, new BorderOutput.Taken(connection, count));
        }
    }

    private void read(long connection, int count) {
        if (count > 0) {
            pass(new PortProtocol.Read(connection, count));
        }
    }

    private void reset(long connection) {
        pass(new PortProtocol.HungUp(connection));
        close(connection, true);
    }

    private Behavior<Command> onRead(BorderInput.Read read) {
        Line line = lines.get(read.connection());
        if (line != null) {
            read(read.connection(), line.toClient.reported(read.count()));
        }
        return this;
    }

    /** A client may send a cancel request and close before the load balancer has found a node. */
    private Behavior<Command> onHungUp(BorderInput.HungUp hungUp) {
        long connection = hungUp.connection();
        pass(new PortProtocol.HungUp(connection));
        Line line = lines.get(connection);
        if (line != null) {
            line.tap.ifPresent(Tap::close);
        }
        if (line != null && line.isUndelivered()) {
            line.isHungUp = true;
            getContext().scheduleOnce(LINGER, getContext().getSelf(), new Lingered(connection));
        } else {
            lines.remove(connection);
        }
        return this;
    }

    private Behavior<Command> onLingered(Lingered lingered) {
        lines.remove(lingered.connection());
        return this;
    }

    /** What comes for a connection that is over crossed its end on the way. */
    private void pass(PortProtocol.FromClient command) {
        Line line = lines.get(command.connection());
        if (line != null) {
            line.node.ifPresent(node -> send(node, command));
            if (line.isUndelivered()) {
                line.unanswered.add(command);
            }
        }
    }

    private Behavior<Command> onFromPort(FromPort message) {
        PortProtocol.Event event = message.event();
        Line line = lines.get(event.connection());
        if (line == null) {
            return this;
        }
        if (line.isHungUp) {
            lines.remove(event.connection());
            return this;
        }
        line.triesLeft = 0;
        line.unanswered.clear();
        if (event instanceof PortProtocol.Sent sent) {
            onSent(line, sent);
        } else if (event instanceof PortProtocol.Taken taken) {
            taken(taken.connection(), line.toServer.reported(taken.count()));
        } else if (event instanceof PortProtocol.Ended ended) {
            close(ended.connection(), false);
        }
        return this;
    }

    private void onSent(Line line, PortProtocol.Sent sent) {
        byte[] all = sent.bytes().array();
        try {
            byte[] bytes = line.tap.isEmpty() ? all : line.tap.get().fromServer(all);
            read(sent.connection(), line.toClient.passed(all.length, bytes.length));
            if (bytes.length > 0) {
                egress.send(
                        Border.CHANNEL,
                        new BorderOutput.Sent(sent.connection(), Bytes.wrap(bytes)));
            }
        } catch (IOException ofAFault) {
            // The tap has reset the connection.
        }
    }

    /**
     * A machine that lost power has sent no reset. All clients share one transport connection with
     * it, so a later reset for that would end the next client's new connection.
     */
    private Behavior<Command> onStartedAnew(StartedAnew started) {
        if (services.transport().probe(started.node()).isPresent()) {
            services.transport().disconnect(started.node());
        }
        return onGone(started.node());
    }

    /**
     * A process is gone, as a reset tells, and its connections with it. Those that it never
     * answered are the load balancer's to put elsewhere.
     */
    private Behavior<Command> onGone(String node) {
        List<Long> broken = lines.entrySet().stream()
                .filter(line -> line.getValue().node.filter(node::equals).isPresent())
                .map(Map.Entry::getKey)
                .toList();
        broken.forEach(connection -> {
            Line line = lines.get(connection);
            if (line.triesLeft > 0) {
                line.triesLeft--;
                line.node = Optional.empty();
                choose(connection, node);
            } else {
                close(connection, true);
            }
        });
        return this;
    }

    private void close(long connection, boolean isReset) {
        Line line = lines.remove(connection);
        if (line != null && !line.isHungUp) {
            line.tap.ifPresent(tap -> {
                tap.interrupted(isReset ? "Connection reset" : "closed by the server");
                tap.close();
            });
            egress.send(Border.CHANNEL, new BorderOutput.Closed(connection, isReset));
        }
    }
}
