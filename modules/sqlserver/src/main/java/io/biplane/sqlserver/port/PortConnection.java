package io.biplane.sqlserver.port;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.pgwire.Conversation;
import io.biplane.sqlserver.pgwire.message.CancelKey;
import io.biplane.sqlserver.session.SessionProtocol;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * One client's TCP connection as its node sees it: carries bytes between the client's side and the
 * {@link Conversation}, and the conversation's wishes to the virtual cluster's SQL server.
 */
final class PortConnection extends AbstractBehavior<PortConnection.Command> {
    /** Source: PostgreSQL 15 manual §20.3.3, {@code authentication_timeout}. */
    private static final Duration LOGIN_LIMIT = Duration.ofMinutes(1);

    private final Conversation conversation;
    private final ByteWindows windows;
    private final SessionLink link;

    /** What a connection takes. */
    sealed interface Command {}

    /** The client's side told something. */
    @TraceName("port-connection.heard")
    record Heard(PortProtocol.FromClient message) implements Command {}

    /** Another connection cancels the statement that runs. */
    @TraceName("port-connection.cancel")
    enum Cancel implements Command {
        INSTANCE
    }

    /** A client takes too long to say who it is. */
    @TraceName("port-connection.login-late")
    enum LoginLate implements Command {
        INSTANCE
    }

    /** The SQL server answered a request for a session. */
    @TraceName("port-connection.connected")
    record Connected(ConnectProtocol.ConnectReply reply) implements Command {}

    /** The session told something. */
    @TraceName("port-connection.told")
    record Told(SessionProtocol.Event event) implements Command {}

    /**
     * What a connection works by.
     *
     * @param port what all connections of the port share
     * @param key cancels this one's statements
     * @param client who it is with
     * @param cancel ends a statement of any connection in the cluster
     */
    record Setup(
            PostgresPort.Setup port,
            CancelKey key,
            PortProtocol.Open client,
            Consumer<CancelKey> cancel) {}

    private PortConnection(ActorContext<Command> context, Setup setup) {
        super(context);
        this.windows =
                new ByteWindows(setup.client().connection(), setup.client().client());
        this.link = new SessionLink(
                setup,
                context.messageAdapter(ConnectProtocol.ConnectReply.class, Connected::new),
                context.messageAdapter(SessionProtocol.Event.class, Told::new));
        this.conversation = new Conversation(link);
    }

    static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(LoginLate.INSTANCE, LOGIN_LIMIT);
            return new PortConnection(context, setup);
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Heard.class, this::onHeard)
                .onMessage(Connected.class, this::onConnected)
                .onMessage(Told.class, this::onTold)
                .onMessageEquals(Cancel.INSTANCE, this::onCancel)
                .onMessageEquals(LoginLate.INSTANCE, this::onLoginLate)
                .build();
    }

    private Behavior<Command> onHeard(Heard heard) {
        switch (heard.message()) {
            case PortProtocol.Received(var _, var bytes) -> windows.onReceived(bytes);
            case PortProtocol.Read(var _, int count) -> windows.onRead(count);
            case PortProtocol.HungUp _ -> {
                windows.close();
                conversation.abandon();
            }
            case PortProtocol.Open _ -> {}
        }
        return proceed();
    }

    private Behavior<Command> onConnected(Connected connected) {
        link.onConnectReply(connected.reply());
        return proceed();
    }

    private Behavior<Command> onTold(Told told) {
        switch (told.event()) {
            case SessionProtocol.Called called -> link.onCalled(called);
            case SessionProtocol.Closed closed -> {
                link.onClosed();
                onEnd(closed);
            }
            case SessionProtocol.Reply _ -> {}
        }
        return proceed();
    }

    /** A server that failed says nothing more; one that drains or loses patience says why. */
    private void onEnd(SessionProtocol.Closed closed) {
        if (closed.sqlState().equals(SqlState.CONNECTION_FAILURE.code())) {
            conversation.abandon();
        } else {
            conversation.onSessionEnd(closed.sqlState(), closed.message());
        }
    }

    private Behavior<Command> onLoginLate() {
        if (!link.hasSession() && !conversation.hasLostSession()) {
            conversation.end(SqlError.of(
                    SqlState.QUERY_CANCELED, "canceling authentication due to timeout"));
        }
        return proceed();
    }

    private Behavior<Command> onCancel() {
        link.cancelStatement();
        conversation.cancel();
        return proceed();
    }

    /** Goes on as far as the windows and the session allow; ends when all is said and sent. */
    private Behavior<Command> proceed() {
        boolean isMoving = true;
        while (isMoving) {
            conversation.advance();
            isMoving = windows.send(conversation);
            if (conversation.isListening()) {
                isMoving |= windows.take(conversation);
            }
        }
        if (!conversation.isOver() || conversation.hasOutput() && !windows.isClosed()) {
            return this;
        }
        windows.end();
        if (link.isConnecting()) {
            // A session may still come, and has to be closed then.
            return this;
        }
        link.close();
        return Behaviors.stopped();
    }
}
