package io.biplane.gateway.served;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.scalar.PostgresKeywords;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.pgwire.LoginParameters;
import io.biplane.sqlserver.pgwire.LoginRequest;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.MessageBody;
import io.biplane.sqlserver.pgwire.message.ServerStream;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.testbed.border.BorderInput;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Holds each login back until its database and user exist, and sends it to the virtual cluster of
 * its port. A connection has a thread of its own until then.
 */
final class LoginGate implements Consumer<BorderInput> {
    /** A startup packet begins with this major version; requests for TLS or a cancel do not. */
    private static final int PROTOCOL_MAJOR = 3;

    private final Consumer<BorderInput> cluster;
    private final BiConsumer<String, List<String>> administrator;

    /** The input of connections that have not logged in. Guarded by itself. */
    private final Map<Long, BlockingQueue<BorderInput>> waiting = new TreeMap<>();

    /** The first statement of each creation that has run, by virtual cluster. Guarded by this. */
    private final Map<String, Set<String>> created = new TreeMap<>();

    private volatile boolean hasSeenAny;

    /** @param administrator runs statements in a virtual cluster, until one fails */
    LoginGate(Consumer<BorderInput> cluster, BiConsumer<String, List<String>> administrator) {
        this.cluster = cluster;
        this.administrator = administrator;
    }

    boolean hasSeenAny() {
        return hasSeenAny;
    }

    synchronized void forget(String virtualCluster) {
        created.remove(virtualCluster);
    }

    /** The node of a {@link BorderInput.Connected} is the port's virtual cluster. */
    @Override
    public void accept(BorderInput input) {
        synchronized (waiting) {
            BlockingQueue<BorderInput> queue = waiting.get(input.connection());
            if (queue != null) {
                queue.add(input);
                return;
            }
            cluster.accept(input);
            if (input instanceof BorderInput.Connected connected) {
                BlockingQueue<BorderInput> inputs = new LinkedBlockingQueue<>();
                waiting.put(input.connection(), inputs);
                // The application may occupy every carrier of virtual threads.
                Thread.ofPlatform()
                        .daemon()
                        .name("biplane-login")
                        .start(() -> admit(connected, inputs));
            }
        }
    }

    private void admit(BorderInput.Connected connected, BlockingQueue<BorderInput> inputs) {
        long number = connected.connection();
        ClientStream stream = new ClientStream();
        boolean isHungUp = false;
        try {
            for (boolean hasStarted = false; !hasStarted && !isHungUp; ) {
                Optional<byte[]> packet = stream.nextStartup();
                if (packet.isPresent()) {
                    hasStarted = new MessageBody(packet.get()).u16() == PROTOCOL_MAJOR;
                    byte[] body =
                            hasStarted ? prepared(packet.get(), connected.node()) : packet.get();
                    pass(
                            number,
                            new ServerStream()
                                    .i32(Integer.BYTES + body.length)
                                    .raw(body)
                                    .take(Integer.MAX_VALUE));
                } else if (inputs.take() instanceof BorderInput.Received received) {
                    stream.add(received.bytes().array());
                } else {
                    isHungUp = true;
                }
            }
        } catch (SqlException | InterruptedException rejectedByServerToo) {
            // The server gets the remaining bytes.
        }
        pass(number, stream.waiting());
        synchronized (waiting) {
            waiting.remove(number);
            if (isHungUp) {
                cluster.accept(new BorderInput.HungUp(number));
            }
            inputs.forEach(cluster);
        }
    }

    private void pass(long connection, byte[] bytes) {
        if (bytes.length > 0) {
            cluster.accept(new BorderInput.Received(connection, Bytes.wrap(bytes)));
        }
    }

    /** Creates what a startup packet names, and returns the packet for the server. */
    private byte[] prepared(byte[] packet, String ofPort) {
        hasSeenAny = true;
        try {
            MessageBody body = new MessageBody(packet);
            ServerStream changed = new ServerStream().i32(body.i32());
            SortedMap<String, String> parameters = new TreeMap<>();
            for (String name = body.text(); !name.isEmpty(); name = body.text()) {
                parameters.put(name, body.text());
            }
            // A container's user is often named like this role, which cannot log in.
            if (UserRecord.ADMIN.equalsIgnoreCase(parameters.get("user"))) {
                parameters.put("user", UserRecord.ROOT);
            }
            LoginRequest login = LoginParameters.read(parameters);
            String virtualCluster =
                    login.virtualCluster().isEmpty() ? ofPort : login.virtualCluster();
            if (virtualCluster.equals(ofPort)) {
                create(ofPort, login);
            }
            parameters.put("database", "cluster:" + virtualCluster + "/" + login.database());
            parameters.forEach((name, value) -> changed.text(name).text(value));
            return changed.u8(0).take(Integer.MAX_VALUE);
        } catch (SqlException | IllegalStateException reportedByServer) {
            return packet;
        }
    }

    /** A user who exists keeps the privileges from the set-up. Other errors fail the login too. */
    private synchronized void create(String virtualCluster, LoginRequest login) {
        String user = PostgresKeywords.quoted(login.user());
        for (List<String> statements : List.of(
                List.of("CREATE DATABASE IF NOT EXISTS "
                        + PostgresKeywords.quoted(login.database())),
                List.of("CREATE USER " + user, "GRANT admin TO " + user))) {
            if (created.computeIfAbsent(virtualCluster, _ -> new TreeSet<>())
                    .add(statements.getFirst())) {
                administrator.accept(virtualCluster, statements);
            }
        }
    }
}
