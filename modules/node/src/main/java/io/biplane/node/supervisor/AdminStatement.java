package io.biplane.node.supervisor;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.connect.RoutingTable;
import io.biplane.sqlserver.session.SessionProtocol;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Statements of the operator at the machine: connects as {@code root}, runs them one after another,
 * reports, and hangs up, or is never heard of again.
 */
final class AdminStatement {
    /** Between two looks at a login without an answer. Our choice: far above a usual login. */
    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(5);

    /** What it takes. */
    sealed interface Command
            permits Connection,
                    FromSession,
                    Unanswered,
                    OpenAdminSession.Run,
                    OpenAdminSession.HangUp {}

    @TraceName("admin-statement.connection")
    private record Connection(ConnectProtocol.ConnectReply reply) implements Command {}

    @TraceName("admin-statement.from-session")
    record FromSession(SessionProtocol.Event event) implements Command {}

    /** The login has no answer yet; {@code route} is where it led at the last look. */
    @TraceName("admin-statement.unanswered")
    private record Unanswered(RoutingTable.Route route) implements Command {}

    /** What follows the login. */
    interface Client {
        Behavior<Command> connected(
                ActorRef<Command> self,
                ActorRef<SessionProtocol.Command> session,
                ActorRef<SessionProtocol.Event> events);

        Behavior<Command> refused(ActorRef<Command> self, StatementResult error);
    }

    private AdminStatement() {}

    /** Runs the statements of a request. */
    static Client batch(NodeCommand.RunSql request) {
        return new Client() {
            @Override
            public Behavior<Command> connected(
                    ActorRef<Command> self,
                    ActorRef<SessionProtocol.Command> session,
                    ActorRef<SessionProtocol.Event> events) {
                return running(request, session, events, 0);
            }

            @Override
            public Behavior<Command> refused(ActorRef<Command> self, StatementResult error) {
                request.result().accept(error);
                return Behaviors.stopped();
            }
        };
    }

    static Behavior<Command> create(
            String virtualCluster,
            Client client,
            String name,
            ActorRef<ConnectProtocol.Command> gateway,
            Supplier<RoutingTable.Route> route) {
        return Behaviors.setup(context -> {
            ActorRef<SessionProtocol.Event> events =
                    context.messageAdapter(SessionProtocol.Event.class, FromSession::new);
            gateway.tell(ConnectProtocol.Connect.root(
                    virtualCluster,
                    name,
                    context.messageAdapter(ConnectProtocol.ConnectReply.class, Connection::new),
                    events));
            return connecting(context, client, events, route);
        });
    }

    /**
     * A server that crashes loses the logins in its mailbox, and nothing else would end the wait.
     */
    private static Behavior<Command> connecting(
            ActorContext<Command> context,
            Client client,
            ActorRef<SessionProtocol.Event> events,
            Supplier<RoutingTable.Route> route) {
        Cancellable look =
                context.scheduleOnce(LOOK_INTERVAL, context.getSelf(), new Unanswered(route.get()));
        return Behaviors.receive(Command.class)
                .onMessage(
                        Unanswered.class,
                        late -> late.route() instanceof RoutingTable.To
                                        && !late.route().equals(route.get())
                                ? client.refused(
                                        context.getSelf(),
                                        failure(
                                                SqlState.CONNECTION_FAILURE,
                                                "connection reset by peer",
                                                ""))
                                : connecting(context, client, events, route))
                .onMessage(Connection.class, connection -> {
                    look.cancel();
                    if (connection.reply() instanceof ConnectProtocol.Connected connected) {
                        return client.connected(context.getSelf(), connected.session(), events);
                    }
                    ConnectProtocol.Refused refused = (ConnectProtocol.Refused) connection.reply();
                    return client.refused(
                            context.getSelf(),
                            failure(state(refused.sqlState()), refused.message(), refused.hint()));
                })
                .build();
    }

    /** Sends the statement of that index, and waits for what becomes of it. */
    private static Behavior<Command> running(
            NodeCommand.RunSql request,
            ActorRef<SessionProtocol.Command> session,
            ActorRef<SessionProtocol.Event> events,
            int index) {
        String sql = request.statements().get(index);
        session.tell(new SessionProtocol.Execute(index + 1, sql, List.of(), events));
        return Behaviors.receive(Command.class)
                .onMessage(FromSession.class, message -> {
                    if (message.event() instanceof SessionProtocol.Reply reply) {
                        boolean isLast = index + 1 == request.statements().size();
                        if (reply.result().isSuccess() && !isLast) {
                            return running(request, session, events, index + 1);
                        }
                        request.result().accept(reply.result());
                        if (reply.result().isSuccess() && !request.hangsUp()) {
                            return silent();
                        }
                        session.tell(SessionProtocol.Close.INSTANCE);
                        return Behaviors.stopped();
                    }
                    request.result()
                            .accept(failure((SessionProtocol.Closed) message.event(), index + 1));
                    return Behaviors.stopped();
                })
                .build();
    }

    /** Says nothing more; the session ends when its server has had enough of that. */
    private static Behavior<Command> silent() {
        return Behaviors.receive(Command.class)
                .onMessage(FromSession.class, closed -> Behaviors.stopped())
                .build();
    }

    /** The result of a request whose session the server has closed. */
    static StatementResult failure(SessionProtocol.Closed closed, long requestId) {
        // What the session had begun may have taken effect, as when the process ends.
        SqlState state = closed.lastBegunRequestId() >= requestId
                ? SqlState.CONNECTION_FAILURE
                : state(closed.sqlState());
        return failure(state, closed.message(), "");
    }

    private static StatementResult failure(SqlState state, String message, String hint) {
        SqlError error = SqlError.of(state, message).hint(hint);
        return new StatementResult(
                List.of(), List.of(), "", Optional.of(error), new WorkCounters());
    }

    private static SqlState state(String code) {
        for (SqlState state : SqlState.values()) {
            if (state.code().equals(code)) {
                return state;
            }
        }
        return SqlState.CONNECTION_EXCEPTION;
    }
}
