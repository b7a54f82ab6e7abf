package io.biplane.testbed.client;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.kernel.host.ConnectionTimeouts;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport.PeerLost;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.session.SessionProtocol;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.tap.SessionTap;
import io.biplane.testbed.tap.Taps;
import io.biplane.testbed.workload.Step;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A client's session: picked by the load balancer, opened at a node, lost and made again.
 * Statements are prepared at their first use in a session, as drivers do.
 *
 * <p>Lives inside a {@link SqlClient}, on its thread. Replies to an earlier session are told apart
 * by the attempt they belong to.
 */
final class Connection {
    /**
     * How long each round trip of a connect may take. Source: our choice, HAProxy's usual
     * {@code timeout connect}.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /** Command tags behind which a session has no prepared statement. */
    private static final List<String> FORGETTING = List.of("DISCARD ALL", "DEALLOCATE ALL");

    private final ActorContext<SqlClient.Command> context;
    private final TimerScheduler<SqlClient.Command> timers;
    private final HostServices services;
    private final Taps taps;

    private final Map<String, String> preparedBySql = new LinkedHashMap<>();
    private final ActorRef<LoadBalancer.Picked> picks;
    private final State state = new State();
    private final ReconnectPause pause;

    private ClientConfig config;

    /** A change of address that no attempt has used yet. */
    private Optional<SqlClient.Redirect> redirect = Optional.empty();

    /** Whether the client sends no new operation until it is moved or released. */
    private boolean isHeld;
    /**
     * When the round trip runs out that follows a greeting; 0 outside one. The timer is set anew
     * only when it fires, which spares each round trip an event.
     */
    private long patientUntilNanos;

    /** Whether the request before the last one has prepared it. */
    private boolean isLastNew;

    /** Whether the session has selected its load's database. */
    private boolean hasDatabase;

    /** Whether the node was asked for a session and has not answered. */
    private boolean isAnswerDue;

    /** What happens to a connection; the client hands it on. */
    sealed interface Signal extends SqlClient.Command {}

    /** The balancer answered. */
    @TraceName("client-connection.picked")
    private record Picked(int attempt, Optional<String> host) implements Signal {}

    /** The node answered a step of making the connection. */
    @TraceName("client-connection.greeted")
    private record Greeted(int attempt, ConnectProtocol.Greeting step) implements Signal {}

    /** The node answered. */
    @TraceName("client-connection.answered")
    private record Answered(int attempt, String host, ConnectProtocol.ConnectReply reply)
            implements Signal {}

    /** Nobody answered in time, or the pause after a refusal is over. */
    @TraceName("client-connection.again")
    private record Again(int attempt, String avoid) implements Signal {}

    /** The session told something. */
    @TraceName("client-connection.told")
    record Told(int attempt, SessionProtocol.Event event) implements Signal {}

    /** A host is gone. */
    @TraceName("client-connection.lost")
    record Lost(PeerLost peer) implements Signal {}

    /** For the relay of a login that was given up: no answer comes any more. */
    @TraceName("client-connection.overdue")
    private record Overdue() {}

    /** Where the connection stands: one owner object, all on the client's thread. */
    private static final class State {
        /** Grows with each try; answers to earlier ones are void. */
        int attempt;
        /** Node of the session or of the try; empty before. */
        String node = "";
        /** Node of the session before this one; empty for the first. */
        String previousNode = "";

        Optional<ActorRef<SessionProtocol.Command>> session = Optional.empty();
        /** Present with the session. */
        Optional<SessionTap> tap = Optional.empty();
        /** Takes what the session of this attempt tells; ends with the attempt. */
        Optional<ActorRef<Object>> relay = Optional.empty();

        long lastRequestId;
    }

    Connection(
            ActorContext<SqlClient.Command> context,
            TimerScheduler<SqlClient.Command> timers,
            HostServices services,
            ClientConfig config,
            Taps taps) {
        this.taps = taps;
        this.context = context;
        this.timers = timers;
        this.services = services;
        this.config = config;
        this.pause = new ReconnectPause(services.random("reconnect." + config.name()));
        services.transport()
                .onPeerLost(this::speaksWith, context.messageAdapter(PeerLost.class, Lost::new));
        this.picks = context.messageAdapter(
                LoadBalancer.Picked.class, picked -> new Picked(picked.attempt(), picked.host()));
    }

    ClientConfig config() {
        return config;
    }

    boolean isHeld() {
        return isHeld;
    }

    void hold(boolean held) {
        isHeld = held;
    }

    /** Later attempts go to another cluster, without the backoff that the old one caused. */
    void moveTo(ClientConfig moved) {
        config = moved;
        isHeld = false;
        redirect = Optional.empty();
        pause.reset();
    }

    void redirect(SqlClient.Redirect changed) {
        redirect = Optional.of(changed);
    }

    boolean isReady() {
        return state.session.isPresent();
    }

    /** Whether it has a session, or speaks to a node about one. */
    boolean isOpen() {
        return state.relay.isPresent();
    }

    /** Node of the session; of the one being made while there is none. */
    String node() {
        return state.node;
    }

    /** All clients share a machine, whose transport reports the losses of each of them. */
    private boolean speaksWith(PeerLost peer) {
        return isOpen() && peer.host().equals(state.node);
    }

    /** Whether it is about the session, or the node of the try that is under way. */
    boolean concerns(PeerLost peer) {
        return speaksWith(peer)
                && state.session
                        .map(session ->
                                peer.service().isEmpty() && peer.sessions().include(session))
                        .orElse(peer.service().equals(ConnectProtocol.SERVICE));
    }

    /** Gives the session up, if there is one. */
    void close() {
        if (isReady()) {
            state.previousNode = state.node;
            state.session.get().tell(SessionProtocol.Close.INSTANCE);
        }
        state.session = Optional.empty();
        state.tap.ifPresent(SessionTap::close);
        state.tap = Optional.empty();
        if (isAnswerDue) {
            // The node may still make the session, which is closed when it says so.
            context.scheduleOnce(
                    Duration.ofNanos(ConnectionTimeouts.LINUX.connectNanos()),
                    state.relay.orElseThrow(),
                    new Overdue());
        } else {
            state.relay.ifPresent(context::stop);
        }
        isAnswerDue = false;
        state.relay = Optional.empty();
        state.attempt++;
        patientUntilNanos = 0;
        preparedBySql.clear();
        hasDatabase = false;
        timers.cancel("connect");
    }

    /** Gives the session up, if there is one, and makes another, rather not on {@code avoid}. */
    void open(String avoid) {
        close();
        redirect.filter(changed -> services.monotonicNanos() >= changed.fromNanos())
                .ifPresent(changed -> {
                    config = changed.config();
                    redirect = Optional.empty();
                });
        services.reached(ClientStage.CONNECT, config.name(), avoid);
        LoadBalancer.Pick pick = new LoadBalancer.Pick(
                config.address(), avoid, state.attempt, config.nearest(), picks);
        services.transport().send(config.balancer(), LoadBalancer.SERVICE, pick);
        timers.startSingleTimer("connect", new Again(state.attempt, avoid), CONNECT_TIMEOUT);
    }

    /**
     * Nobody listens at the node that is being connected to. The next try waits as after any
     * refusal: the balancer names dead nodes until its health checks have failed.
     */
    void failed() {
        String avoid = state.node;
        close();
        timers.startSingleTimer("connect", new Again(state.attempt, avoid), pause.next());
    }

    /**
     * Goes on with what a node or the balancer said; the result is why a connect was refused, if it
     * was.
     */
    Optional<String> onSignal(Signal signal) {
        if (signal instanceof Picked picked && picked.attempt() == state.attempt) {
            return onPicked(picked);
        } else if (signal instanceof Greeted greeted && greeted.attempt() == state.attempt) {
            patientUntilNanos = services.monotonicNanos() + CONNECT_TIMEOUT.toNanos();
            greet(config.greetings().indexOf(greeted.step()) + 1);
        } else if (signal instanceof Answered answered && answered.attempt() == state.attempt) {
            return onAnswered(answered);
        } else if (signal instanceof Answered late
                && late.reply() instanceof ConnectProtocol.Connected unwanted) {
            unwanted.session().tell(SessionProtocol.Close.INSTANCE);
        } else if (signal instanceof Again again
                && again.attempt() == state.attempt
                && !isReady()) {
            onAgain(again);
        }
        return Optional.empty();
    }

    private void onAgain(Again again) {
        long leftNanos = patientUntilNanos - services.monotonicNanos();
        if (leftNanos > 0) {
            timers.startSingleTimer("connect", again, Duration.ofNanos(leftNanos));
        } else {
            open(again.avoid());
        }
    }

    private Optional<String> onPicked(Picked picked) {
        if (picked.host().isEmpty()) {
            timers.startSingleTimer("connect", new Again(state.attempt, ""), pause.next());
            return Optional.of("08001 the load balancer has no healthy node");
        }
        state.node = picked.host().get();
        services.reached(ClientStage.CONNECT, config.name(), state.node);
        ActorRef<Object> relay =
                context.spawn(relay(state.attempt, state.node), "attempt-" + state.attempt);
        state.relay = Optional.of(relay);
        greet(0);
        return Optional.empty();
    }

    /** The next round trip; behind the last greeting comes the session. */
    private void greet(int index) {
        ActorRef<Object> relay = state.relay.orElseThrow();
        isAnswerDue = index == config.greetings().size();
        WireMessage next = isAnswerDue
                ? ConnectProtocol.Connect.root(
                        config.address(), config.name(), relay.narrow(), relay.narrow())
                : new ConnectProtocol.Greet(config.greetings().get(index), relay.narrow());
        services.transport().send(state.node, ConnectProtocol.SERVICE, next);
    }

    /**
     * Marks what comes from one attempt's session, so that a late word of an old session is known
     * as such.
     */
    private Behavior<Object> relay(int attempt, String host) {
        ActorRef<SqlClient.Command> client = context.getSelf();
        return Behaviors.receive(Object.class)
                .onMessage(ConnectProtocol.ConnectReply.class, reply -> {
                    client.tell(new Answered(attempt, host, reply));
                    return Behaviors.same();
                })
                .onMessage(ConnectProtocol.Greeted.class, greeted -> {
                    client.tell(new Greeted(attempt, greeted.step()));
                    return Behaviors.same();
                })
                .onMessage(SessionProtocol.Event.class, event -> {
                    client.tell(new Told(attempt, event));
                    return Behaviors.same();
                })
                .onMessage(Overdue.class, overdue -> Behaviors.stopped())
                .build();
    }

    private Optional<String> onAnswered(Answered answered) {
        patientUntilNanos = 0;
        isAnswerDue = false;
        if (answered.reply() instanceof ConnectProtocol.Connected connected) {
            timers.cancel("connect");
            pause.reset();
            state.session = Optional.of(connected.session());
            state.tap = Optional.of(new SessionTap(taps, config.name(), state.node));
            services.transport().opened(state.node, connected.session());
            services.reached(ClientStage.CONNECTED, config.name(), state.node);
            if (!state.previousNode.isEmpty()) {
                boolean moved = !state.previousNode.equals(state.node);
                services.emit(
                        moved
                                ? new TestbedChange.SessionMoved(
                                        config.name(), state.previousNode, state.node)
                                : new TestbedChange.ClientReconnected(config.name(), state.node));
            }
            return Optional.empty();
        }
        timers.startSingleTimer("connect", new Again(state.attempt, answered.host()), pause.next());
        ConnectProtocol.Refused refused = (ConnectProtocol.Refused) answered.reply();
        return Optional.of(refused.sqlState() + " " + refused.message());
    }

    /** What to send in place of an operation's first statement. */
    Step.Statement beginning(Step.Statement first) {
        Optional<String> database = config.load().workload().database();
        return hasDatabase || database.isEmpty()
                ? first
                : Step.Statement.ofScript(
                        UseDatabase.sql(database.get()),
                        new UseDatabase(first, () -> hasDatabase = true));
    }

    /**
     * Sends a statement; unless it is a script's, it is prepared first when this session has not
     * seen it.
     */
    long execute(Step.Statement statement) {
        ActorRef<SessionProtocol.Command> session = state.session.orElseThrow();
        ActorRef<SessionProtocol.Event> events = state.relay.orElseThrow().narrow();
        Optional<String> sql = state.tap.orElseThrow().fromClient(statement.sql());
        isLastNew = false;
        if (sql.isEmpty()) {
            // The client cannot know that the server never got the statement.
            events.tell(new SessionProtocol.Closed("08006", "connection reset", Long.MAX_VALUE));
            return ++state.lastRequestId;
        }
        if (statement.script().isPresent() || !sql.get().equals(statement.sql())) {
            session.tell(new SessionProtocol.Execute(
                    ++state.lastRequestId, sql.get(), List.of(), events));
            services.reached(ClientStage.SEND, config.name(), state.node);
            return state.lastRequestId;
        }
        String name = preparedBySql.get(statement.sql());
        if (name == null) {
            isLastNew = true;
            name = "s" + (preparedBySql.size() + 1);
            preparedBySql.put(statement.sql(), name);
            session.tell(new SessionProtocol.Prepare(
                    ++state.lastRequestId, name, statement.sql(), events));
        }
        session.tell(new SessionProtocol.ExecutePrepared(
                ++state.lastRequestId, name, statement.params(), events));
        services.reached(ClientStage.SEND, config.name(), state.node);
        return state.lastRequestId;
    }

    /** Whether the word comes from the session in use. */
    boolean isCurrent(Told told) {
        return told.attempt() == state.attempt;
    }

    /**
     * Whether it is what became of the last statement. One that cannot be prepared is not run, and
     * what is said of its preparation says why.
     */
    boolean isAnswerToLast(long requestId, StatementResult result) {
        return requestId == state.lastRequestId
                || isLastNew && requestId == state.lastRequestId - 1 && !result.isSuccess();
    }

    /**
     * The last statement was answered. If that was said of its preparation, the session has not got
     * it, and what it still says of running it is skipped.
     *
     * @return the client's result; empty if a fault has reset the connection
     */
    Optional<StatementResult> answered(long requestId, StatementResult result) {
        if (FORGETTING.contains(result.commandTag())) {
            preparedBySql.clear();
        } else if (requestId < state.lastRequestId) {
            String newest = "s" + preparedBySql.size();
            preparedBySql.values().remove(newest);
            state.lastRequestId++;
        }
        return state.tap.orElseThrow().fromServer(result);
    }

    /** Whether the session that was closed never began the last statement sent to it. */
    boolean lastNeverBegan(SessionProtocol.Closed closed) {
        return closed.lastBegunRequestId() < state.lastRequestId;
    }
}
