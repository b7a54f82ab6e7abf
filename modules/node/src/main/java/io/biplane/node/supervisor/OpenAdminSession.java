package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.kernel.trace.TraceName;
import io.biplane.node.supervisor.AdminStatement.Command;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.session.SessionProtocol;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The node's side of an {@link AdminSession}: passes statements on until the client hangs up. */
@NullMarked
final class OpenAdminSession implements AdminStatement.Client {
    private final Consumer<AdminSession> opened;

    /** By request id. */
    private final SortedMap<Long, Consumer<StatementResult>> unanswered = new TreeMap<>();

    private long lastId;

    @TraceName("admin-session.run")
    record Run(String sql, List<Object> parameters, Consumer<StatementResult> result)
            implements Command {}

    @TraceName("admin-session.hang-up")
    enum HangUp implements Command {
        INSTANCE
    }

    private record Handle(ActorRef<Command> actor) implements AdminSession {
        @Override
        public void run(String sql, List<Object> parameters, Consumer<StatementResult> result) {
            actor.tell(new Run(sql, List.copyOf(parameters), result));
        }

        @Override
        public void close() {
            actor.tell(HangUp.INSTANCE);
        }
    }

    OpenAdminSession(Consumer<AdminSession> opened) {
        this.opened = opened;
    }

    @Override
    public Behavior<Command> connected(
            ActorRef<Command> self,
            ActorRef<SessionProtocol.Command> session,
            ActorRef<SessionProtocol.Event> events) {
        opened.accept(new Handle(self));
        return Behaviors.receive(Command.class)
                .onMessage(Run.class, run -> {
                    unanswered.put(++lastId, run.result());
                    session.tell(new SessionProtocol.Execute(
                            lastId, run.sql(), run.parameters(), events));
                    return Behaviors.same();
                })
                .onMessage(AdminStatement.FromSession.class, message -> onEvent(message.event()))
                .onMessage(HangUp.class, hangUp -> {
                    session.tell(SessionProtocol.Close.INSTANCE);
                    return Behaviors.stopped();
                })
                .build();
    }

    @Override
    public Behavior<Command> refused(ActorRef<Command> self, StatementResult error) {
        opened.accept(new Handle(self));
        return closed(error);
    }

    private Behavior<Command> onEvent(SessionProtocol.Event event) {
        if (event instanceof SessionProtocol.Reply reply) {
            Optional.ofNullable(unanswered.remove(reply.requestId()))
                    .ifPresent(result -> result.accept(reply.result()));
            return Behaviors.same();
        }
        SessionProtocol.Closed closed = (SessionProtocol.Closed) event;
        unanswered.forEach((id, result) -> result.accept(AdminStatement.failure(closed, id)));
        return closed(AdminStatement.failure(closed, lastId + 1));
    }

    private static Behavior<Command> closed(StatementResult error) {
        return Behaviors.receive(Command.class)
                .onMessage(Run.class, run -> {
                    run.result().accept(error);
                    return Behaviors.same();
                })
                .onMessage(HangUp.class, hangUp -> Behaviors.stopped())
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }
}
