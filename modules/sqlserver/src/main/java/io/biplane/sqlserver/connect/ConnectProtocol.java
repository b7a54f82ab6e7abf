package io.biplane.sqlserver.connect;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sqlserver.session.SessionProtocol;

import java.util.List;

/**
 * Protocol of a node's SQL port, the service {@value #SERVICE} of its host: one port for all
 * virtual clusters.
 *
 * <pre>
 *   client                    gateway              session
 *     | --- Greet (each step) ---> |                    |
 *     | <-- Greeted -------------- |                    |
 *     | --- Connect ------------> |                    |
 *     | <-- Refused ------------- |        or          |
 *     | <-- Connected ------------ (made by the virtual cluster's SQL server)
 *     | --- Execute, Prepare … ----------------------> |
 *     | <-- Reply ------------------------------------ |
 *     | <-- Closed (drain, shutdown) or --- Close ---> |
 * </pre>
 *
 * <p>Nothing here is acknowledged twice: a client that hears nothing asks again after a time-out of
 * its own, and learns of a process that died from {@link Transport#onPeerLost}. Source:
 * docs/reference/cockroachdb-virtual-clusters.md §8.
 */
public final class ConnectProtocol {
    /** Service name on each node. */
    public static final String SERVICE = "sql";

    private ConnectProtocol() {}

    /** What a gateway takes. */
    public sealed interface Command {}

    /**
     * The round trips a connection takes before its first statement, in order; the last one, in
     * which the server says that the session stands, is {@link Connect}'s. Sources: RFC 8446 §2
     * (TLS 1.3), PostgreSQL 15 manual §55.2 (SSLRequest, StartupMessage, SASL).
     */
    public enum Greeting {
        TCP,
        SSL_REQUEST,
        TLS,
        STARTUP,
        SASL_INITIAL;

        /** Of a cluster that was started insecure. */
        public static final List<Greeting> INSECURE = List.of(TCP);

        /** Of any other, without channel binding. */
        public static final List<Greeting> SECURE =
                List.of(TCP, SSL_REQUEST, TLS, STARTUP, SASL_INITIAL);
    }

    /** One round trip of making a connection. */
    @TraceName("connect.greet")
    public record Greet(Greeting step, ActorRef<Greeted> replyTo) implements Command, WireMessage {}

    /** The server's half of it. */
    @TraceName("connect.greeted")
    public record Greeted(Greeting step) implements WireMessage {}

    /** What a gateway passes on to the SQL server of a virtual cluster. */
    public sealed interface ToServer extends Command {
        /** Empty means the default target. */
        String virtualCluster();

        ActorRef<ConnectReply> replyTo();
    }

    /**
     * Asks what proves a user; from a client's connection on the same node, which then sees the
     * proof itself.
     *
     * @param isLocal whether the client came over a unix socket
     */
    @TraceName("connect.identify")
    public record Identify(
            String virtualCluster, String user, boolean isLocal, ActorRef<ConnectReply> replyTo)
            implements ToServer {}

    /**
     * Answer to {@link Identify}.
     *
     * @param tenant whose user it is; a name, and the default target, may come to mean another
     * @param verifier its text, or nothing if none is asked for
     */
    @TraceName("connect.identified")
    public record Identified(TenantId tenant, String verifier) implements ConnectReply {
        /** Without the verifier, which is not for logs. */
        @Override
        public String toString() {
            return "Identified[]";
        }
    }

    /**
     * Opens a session for a client whose proof its connection, on the same node, has seen.
     *
     * @param isLocal whether the client came over a unix socket
     * @param proven what it was asked; refused with 28P01 if it would be asked something else now
     * @param clientHost the machine at the other end of the connection
     */
    @TraceName("connect.admit")
    public record Admit(Connect connect, boolean isLocal, Identified proven, String clientHost)
            implements ToServer {
        @Override
        public String virtualCluster() {
            return connect.virtualCluster();
        }

        @Override
        public ActorRef<ConnectReply> replyTo() {
            return connect.replyTo();
        }
    }

    /**
     * Opens a session.
     *
     * @param virtualCluster as in {@code options=-ccluster=NAME}; empty means the default target
     * @param user such as {@code root}
     * @param password proves the user; empty for {@code root} on an insecure cluster, which
     *     Biplane's clusters are unless a user has a password
     * @param clientName for traces, such as {@code kv-3}
     * @param replyTo told once, {@link Connected} or {@link Refused}
     * @param events where the session sends {@link SessionProtocol.Closed} when the server ends it
     */
    @TraceName("connect.connect")
    public record Connect(
            String virtualCluster,
            String user,
            String password,
            String clientName,
            ActorRef<ConnectReply> replyTo,
            ActorRef<SessionProtocol.Event> events)
            implements ToServer, WireMessage {
        /** A connection of {@code root} without a password. */
        public static Connect root(
                String virtualCluster,
                String clientName,
                ActorRef<ConnectReply> replyTo,
                ActorRef<SessionProtocol.Event> events) {
            return new Connect(virtualCluster, "root", "", clientName, replyTo, events);
        }
    }

    /** Another server serves, or none does any more. */
    @TraceName("connect.routes-changed")
    public enum RoutesChanged implements Command {
        INSTANCE
    }

    /** The first connection has waited for the default target as long as it may. */
    @TraceName("connect.waited-enough")
    public enum WaitedEnough implements Command {
        INSTANCE
    }

    /** Answer to {@link Connect}. */
    public sealed interface ConnectReply {}

    /**
     * The session stands.
     *
     * @param session takes statements
     * @param virtualCluster the one it belongs to
     * @param node where it runs, such as {@code n2}
     */
    @TraceName("connect.connected")
    public record Connected(
            ActorRef<SessionProtocol.Command> session, String virtualCluster, String node)
            implements ConnectReply, WireMessage {}

    /**
     * No session. Codes: 08000 not served, 57P01 refused by a draining server, 28P01 bad user or
     * password.
     *
     * @param sqlState five characters
     * @param hint empty when there is none
     */
    @TraceName("connect.refused")
    public record Refused(String sqlState, String message, String hint)
            implements ConnectReply, WireMessage {
        /** By a server that drains. */
        public static final Refused DRAINING =
                new Refused("57P01", "server is not accepting clients, try another node", "");
    }
}
