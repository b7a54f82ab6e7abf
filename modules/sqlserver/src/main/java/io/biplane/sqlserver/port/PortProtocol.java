package io.biplane.sqlserver.port;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.host.StreamMessage;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.types.Bytes;

/**
 * A node's PostgreSQL port as the world outside sees it, the service {@value #SERVICE} of its host:
 * the byte streams of TCP connections, with TCP's window in both directions.
 *
 * <pre>
 *   client's side                     port
 *     | --- Open ---------------------> |
 *     | --- Received (bytes) ---------> |   at most {@link #WINDOW_BYTES} beyond what was taken
 *     | <-- Taken (count) ------------- |
 *     | <-- Sent (bytes) -------------- |   at most {@link #WINDOW_BYTES} beyond what was read
 *     | --- Read (count) -------------> |
 *     | <-- Ended --------------------- |   or: --- HungUp --->
 * </pre>
 *
 * <p>Nothing is acknowledged twice. A process that dies is told by
 * {@link io.biplane.kernel.host.Transport#onPeerLost}, as a TCP reset is; a silent one is not.
 * Numbers of connections are the client's side's, unique among all that it has open at one node.
 */
public final class PortProtocol {
    /** Service name on each node. */
    public static final String SERVICE = "pgwire";

    /** Bytes under way in one direction. Source: TCP's window without scaling, RFC 9293 §3.1. */
    public static final int WINDOW_BYTES = 64 * 1024;

    private PortProtocol() {}

    /** What a node's port takes. */
    public sealed interface Command {}

    /** What the client's side tells of one connection. */
    public sealed interface FromClient extends Command, StreamMessage {
        long connection();
    }

    /**
     * A connection stands.
     *
     * @param isLocal whether it comes from the node's own machine, over a unix socket
     * @param secrets its cancel secret and what its SCRAM exchange needs
     * @param client is told what the server sends
     */
    @TraceName("port.open")
    public record Open(
            long connection, boolean isLocal, ConnectionSecrets secrets, ActorRef<Event> client)
            implements FromClient {
        /** The client's machine, after which its actor system is named. */
        String host() {
            return client.path().address().system();
        }
    }

    /** The client's next bytes, cut anywhere. */
    @TraceName("port.received")
    public record Received(long connection, Bytes bytes) implements FromClient {}

    /** The client's side has taken so many bytes of the server's: the window opens again. */
    @TraceName("port.read")
    public record Read(long connection, int count) implements FromClient {}

    /** The client closed, or its network died. */
    @TraceName("port.hung-up")
    public record HungUp(long connection) implements FromClient {}

    /**
     * A request to cancel reached another node than the statement's. Source: CockroachDB forwards
     * them likewise ("Cancel query").
     *
     * @param processId names the node, too
     */
    @TraceName("port.cancel")
    public record Cancel(int processId, int secret) implements Command, WireMessage {
        /** Without the secret, which is not for logs. */
        @Override
        public String toString() {
            return "Cancel[" + processId + "]";
        }
    }

    /** A connection's actor has ended. */
    @TraceName("port.connection-ended")
    record ConnectionEnded(long connection, int processId) implements Command {}

    /** A client's process, or the connection with it, is gone. */
    @TraceName("port.peer-lost")
    record PeerLost(String host) implements Command {}

    /** What a port tells the client's side. */
    public sealed interface Event extends StreamMessage {
        long connection();
    }

    /** The server's next bytes. */
    @TraceName("port.sent")
    public record Sent(long connection, Bytes bytes) implements Event {}

    /** The server has taken so many bytes of the client's. */
    @TraceName("port.taken")
    public record Taken(long connection, int count) implements Event {}

    /** The server closed after what it sent. */
    @TraceName("port.ended")
    public record Ended(long connection) implements Event {}
}
