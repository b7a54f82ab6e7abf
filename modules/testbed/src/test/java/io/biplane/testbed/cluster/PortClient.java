package io.biplane.testbed.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.port.ConnectionSecrets;
import io.biplane.sqlserver.port.PortProtocol;

import java.io.ByteArrayOutputStream;
import java.util.TreeMap;

/** A machine outside the cluster that holds TCP connections to the nodes' PostgreSQL ports. */
final class PortClient {
    private final ActorSystem<Object> system;
    private final TreeMap<Long, Connection> connections = new TreeMap<>();
    private final Simulation sim;
    private long lastNumber;

    /** One connection: what came, and whether the server has closed. */
    final class Connection {
        final long number;
        final String node;
        final ByteArrayOutputStream heard = new ByteArrayOutputStream();
        boolean isEnded;
        int taken;
        int sent;
        /** Whether what comes is read at once, which opens the server's window again. */
        boolean isReading = true;

        private Connection(long number, String node) {
            this.number = number;
            this.node = node;
        }

        void send(byte[] bytes) {
            sent += bytes.length;
            system.tell(
                    new Order(node, new PortProtocol.Received(number, Bytes.wrap(bytes.clone()))));
        }

        void read(int count) {
            system.tell(new Order(node, new PortProtocol.Read(number, count)));
        }

        void hangUp() {
            system.tell(new Order(node, new PortProtocol.HungUp(number)));
        }

        private void on(PortProtocol.Event event) {
            if (event instanceof PortProtocol.Sent sent) {
                heard.writeBytes(sent.bytes().array());
                if (isReading) {
                    read(sent.bytes().array().length);
                }
            } else if (event instanceof PortProtocol.Taken some) {
                taken += some.count();
            } else {
                isEnded = true;
            }
        }
    }

    private record Order(String node, PortProtocol.FromClient message) {}

    private record Dial(String node, long number) {}

    private PortClient(Simulation sim, String host) {
        this.sim = sim;
        this.system = sim.addHost(host, HostSpec.defaults().region("local").zone("local-a"))
                .boot(this::behavior);
    }

    static PortClient create(Simulation sim, String host) {
        return new PortClient(sim, host);
    }

    private Behavior<Object> behavior(HostServices services) {
        return Behaviors.setup(context -> Behaviors.receive(Object.class)
                .onMessage(Dial.class, dial -> {
                    ActorRef<PortProtocol.Event> self = context.getSelf().unsafeUpcast();
                    services.transport()
                            .send(
                                    dial.node(),
                                    PortProtocol.SERVICE,
                                    new PortProtocol.Open(
                                            dial.number(), false, ConnectionSecrets.NONE, self));
                    return Behaviors.same();
                })
                .onMessage(Order.class, order -> {
                    services.transport().send(order.node(), PortProtocol.SERVICE, order.message());
                    return Behaviors.same();
                })
                .onMessage(PortProtocol.Event.class, event -> {
                    connections.get(event.connection()).on(event);
                    return Behaviors.same();
                })
                .build());
    }

    Connection connect(String node) {
        lastNumber++;
        Connection connection = new Connection(lastNumber, node);
        connections.put(lastNumber, connection);
        system.tell(new Dial(node, lastNumber));
        return connection;
    }

    Simulation simulation() {
        return sim;
    }
}
