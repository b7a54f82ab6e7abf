package io.biplane.sqlserver.session;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.route.KvClient;
import io.biplane.sql.protocol.CallReply;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.flow.FlowProtocol;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * One SQL session, as its client sees it. Statements run one at a time in the order they came; a
 * client may send several without waiting. Parameters and results carry the Java classes that
 * {@code io.biplane.sql.types.SqlType} names.
 */
public final class SessionProtocol {
    private SessionProtocol() {}

    /** What a session takes. */
    public sealed interface Command {}

    /**
     * A command that runs a statement and is answered by a {@link Reply}, unless the session ends
     * before.
     */
    public sealed interface Statement extends Command {
        /** Comes back with the reply; grows from statement to statement of a session. */
        long requestId();

        ActorRef<Event> replyTo();
    }

    /**
     * Runs one statement.
     *
     * @param requestId comes back with the reply
     * @param sql text of one statement
     * @param parameters values of {@code $1} … in order
     */
    @TraceName("session.execute")
    public record Execute(
            long requestId, String sql, List<Object> parameters, ActorRef<Event> replyTo)
            implements Statement, WireMessage {
        public Execute {
            parameters = Collections.unmodifiableList(new ArrayList<>(parameters));
        }
    }

    /** Prepares a statement under a name; replied with an empty result. */
    @TraceName("session.prepare")
    public record Prepare(long requestId, String name, String sql, ActorRef<Event> replyTo)
            implements Statement, WireMessage {}

    /** Runs a prepared statement: no text on the wire, nothing to parse. */
    @TraceName("session.execute-prepared")
    public record ExecutePrepared(
            long requestId, String name, List<Object> parameters, ActorRef<Event> replyTo)
            implements Statement, WireMessage {
        public ExecutePrepared {
            parameters = Collections.unmodifiableList(new ArrayList<>(parameters));
        }
    }

    /** A part of a wire protocol's conversation; its client is on the same node. */
    @TraceName("session.call")
    public record Call(long requestId, SessionCall call, ActorRef<Event> replyTo)
            implements Statement {}

    /**
     * Ends the statement that runs with 57014, wherever it waits for others; one that commits goes
     * on. Nothing happens if none runs. Source: PostgreSQL's CancelRequest.
     */
    @TraceName("session.cancel")
    public enum Cancel implements Command, WireMessage {
        INSTANCE
    }

    /** As {@link Cancel}, but only if the statement with this id still runs. */
    @TraceName("session.cancel-query")
    public record CancelQuery(String id) implements Command {}

    /** The client hangs up; an open transaction is rolled back. */
    @TraceName("session.close")
    public enum Close implements Command, WireMessage {
        INSTANCE
    }

    /**
     * The server drains: the session ends as soon as no statement runs and no transaction is open.
     */
    @TraceName("session.drain")
    public enum Drain implements Command {
        INSTANCE
    }

    /** The server ends the session now. */
    @TraceName("session.end")
    public record End(String sqlState, String message) implements Command {}

    /** A statement has run as long as {@code statement_timeout} allows. */
    @TraceName("session.statement-timed-out")
    enum StatementTimedOut implements Command {
        INSTANCE
    }

    /** A statement that let others go first may compute on. */
    @TraceName("session.turn")
    record Turn(long number) implements Command {}

    /** A statement has slept long enough. */
    @TraceName("session.wake")
    record Wake(long id) implements Command {}

    /** The key-value layer answered. */
    @TraceName("session.kv-answered")
    record KvAnswered(BatchAnswer answer) implements Command {}

    /** A flow on another node told something. */
    @TraceName("session.flow-told")
    record FlowTold(FlowProtocol.ToGateway told) implements Command {}

    /** The kv-client knows where spans are. */
    @TraceName("session.located")
    record Located(KvClient.Located located) implements Command {}

    /** The node answered. */
    @TraceName("session.operator-answered")
    record CoordinatorAnswered(CoordinatorClient.Answer answer) implements Command {}

    /** What a session tells its client. */
    public sealed interface Event {}

    /**
     * A statement's end, good or bad.
     *
     * @param result {@link StatementResult#error()} tells a failure
     */
    @TraceName("session.reply")
    public record Reply(long requestId, StatementResult result) implements Event, WireMessage {}

    /** Answer to {@link Call}. */
    @TraceName("session.called")
    public record Called(long requestId, CallReply reply) implements Event {}

    /**
     * The server ended the session. Statements without a reply will not get one; one that was
     * running may have taken effect.
     *
     * @param sqlState {@code 57P01} when the server shuts down or drains
     * @param lastBegunRequestId highest request id the session began to execute (0: none): a
     *     statement with a higher id certainly did not run, which is what lets a client send it
     *     again elsewhere
     */
    @TraceName("session.closed")
    public record Closed(String sqlState, String message, long lastBegunRequestId)
            implements Event, WireMessage {}
}
