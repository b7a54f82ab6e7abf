package io.biplane.sqlserver.port;

import akka.actor.typed.ActorRef;

import io.biplane.base.async.Promise;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.protocol.CallReply;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.pgwire.LoginRequest;
import io.biplane.sqlserver.pgwire.NodePort;
import io.biplane.sqlserver.pgwire.SessionPort;
import io.biplane.sqlserver.pgwire.message.CancelKey;
import io.biplane.sqlserver.session.SessionProtocol;

import java.util.Optional;

/**
 * A conversation's way to its session, by messages: first to the SQL server that makes it, then to
 * the session itself. One question is open at a time.
 */
final class SessionLink implements NodePort, SessionPort {
    private final PortConnection.Setup setup;
    private final ActorRef<ConnectProtocol.ConnectReply> connects;
    private final ActorRef<SessionProtocol.Event> events;
    /** What the client was asked to prove. */
    private final Promise<ConnectProtocol.Identified> identified = Promise.pending();

    /** Waits for the SQL server. */
    private Optional<Promise<ConnectProtocol.ConnectReply>> connecting = Optional.empty();
    /** Waits for the session. */
    private Optional<Call> calling = Optional.empty();

    private Optional<ActorRef<SessionProtocol.Command>> session = Optional.empty();

    /** A call that was not answered yet. */
    private record Call(long requestId, Promise<CallReply> reply) {}

    SessionLink(
            PortConnection.Setup setup,
            ActorRef<ConnectProtocol.ConnectReply> connects,
            ActorRef<SessionProtocol.Event> events) {
        this.setup = setup;
        this.connects = connects;
        this.events = events;
    }

    /** Whether a session may still come that somebody has to close. */
    boolean isConnecting() {
        return connecting.isPresent();
    }

    boolean hasSession() {
        return session.isPresent();
    }

    private Promise<ConnectProtocol.ConnectReply> ask(ConnectProtocol.Command request) {
        Promise<ConnectProtocol.ConnectReply> reply = Promise.pending();
        connecting = Optional.of(reply);
        setup.port().router().tell(request);
        return reply.map(answer -> {
            if (answer instanceof ConnectProtocol.Refused refused) {
                throw error(refused.sqlState(), refused.message())
                        .hint(refused.hint())
                        .toException();
            }
            return answer;
        });
    }

    private static SqlError error(String sqlState, String message) {
        return SqlError.of(SqlState.of(sqlState).orElse(SqlState.INTERNAL_ERROR), message);
    }

    @Override
    public Promise<String> verifier(LoginRequest request) {
        return ask(new ConnectProtocol.Identify(
                        request.virtualCluster(),
                        request.user(),
                        setup.client().isLocal(),
                        connects))
                .map(answer -> {
                    identified.complete((ConnectProtocol.Identified) answer);
                    String verifier = ((ConnectProtocol.Identified) answer).verifier();
                    long workNanos = setup.port().costs().login().scramNanos();
                    setup.port().services().charge(verifier.isEmpty() ? 0 : workNanos);
                    byte[] key = setup.client().secrets().mockSaltKey().array();
                    return ScramVerifier.parse(verifier)
                            .map(asked -> asked.withMockSaltKey(key).toString())
                            .orElse(verifier);
                });
    }

    @Override
    public Promise<SessionPort> open(LoginRequest request) {
        String client = "pg-" + setup.key().processId();
        ConnectProtocol.Connect connect = new ConnectProtocol.Connect(
                request.virtualCluster(), request.user(), "", client, connects, events);
        return identified
                .flatMap(proven -> ask(new ConnectProtocol.Admit(
                        connect,
                        setup.client().isLocal(),
                        proven,
                        setup.client().host())))
                .map(answer -> this);
    }

    void onConnectReply(ConnectProtocol.ConnectReply reply) {
        if (reply instanceof ConnectProtocol.Connected connected) {
            session = Optional.of(connected.session());
        }
        Promise<ConnectProtocol.ConnectReply> waiting =
                connecting.orElseThrow(() -> new InvariantViolation("nobody asked for " + reply));
        connecting = Optional.empty();
        waiting.complete(reply);
    }

    @Override
    public Promise<CallReply> call(SessionCall call) {
        if (session.isEmpty()) {
            return Promise.failed(SqlSession.CLOSED);
        }
        long requestId = calling.map(Call::requestId).orElse(0L) + 1;
        Promise<CallReply> reply = Promise.pending();
        calling = Optional.of(new Call(requestId, reply));
        session.orElseThrow().tell(new SessionProtocol.Call(requestId, call, events));
        return reply;
    }

    void onCalled(SessionProtocol.Called called) {
        calling.filter(call -> call.requestId() == called.requestId())
                .ifPresent(call -> call.reply().complete(called.reply()));
    }

    /** The session ended by itself. */
    void onClosed() {
        session = Optional.empty();
    }

    void cancelStatement() {
        session.ifPresent(open -> open.tell(SessionProtocol.Cancel.INSTANCE));
    }

    /** The client is gone, or is to go. */
    void close() {
        session.ifPresent(open -> open.tell(SessionProtocol.Close.INSTANCE));
        session = Optional.empty();
    }

    @Override
    public void cancel(CancelKey key) {
        setup.cancel().accept(key);
    }

    @Override
    public CancelKey cancelKey() {
        return setup.key();
    }

    @Override
    public byte[] nonce() {
        return setup.client().secrets().nonce().array();
    }
}
