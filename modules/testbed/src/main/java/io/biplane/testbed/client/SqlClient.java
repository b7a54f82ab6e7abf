package io.biplane.testbed.client;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport.PeerLost;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.session.SessionProtocol;
import io.biplane.testbed.client.OperationRecorder.Ending;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.tap.Taps;
import io.biplane.testbed.workload.ScriptState;
import io.biplane.testbed.workload.Step;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One connection of a load and its stream of operations, one at a time.
 *
 * <pre>
 *   connecting --connected--> idle --due--> busy --reply--> idle
 *       ^                      |             |
 *       +----- closed, peer lost, no answer -+
 * </pre>
 */
public final class SqlClient extends AbstractBehavior<SqlClient.Command> {
    /**
     * Class 40 with this code: the fate of the statement is not known. Source: PostgreSQL appendix
     * A.
     */
    private static final String COMPLETION_UNKNOWN = "40003";

    /** The transaction had no effect and may be run again. Source: PostgreSQL appendix A. */
    private static final String RETRY = "40001";

    static final String AT_THE_END = "when the load ended";

    /** Ends a transaction of which a statement failed; nobody waits for the answer. */
    private static final Step.Statement ROLLBACK =
            new Step.Statement("ROLLBACK", List.of(), Step.Result::new);

    private static final StatementResult NOTHING_SENT =
            new StatementResult(List.of(), List.of(), "", Optional.empty(), new WorkCounters());

    private final HostServices services;
    private final TimerScheduler<Command> timers;

    private final OperationRecorder recorder;
    private final SimRandom random;
    private final Connection connection;
    private final Deque<Pending> backlog = new ArrayDeque<>();
    /** The operation that was sent and is not answered; empty when idle. */
    private Optional<Pending> running = Optional.empty();
    /** Operations drawn so far. */
    private long drawn;

    private Phase phase = Phase.DUE;

    private ClientConfig config;

    /** Whether the connection is to be replaced before the next operation. */
    private boolean isExpired;

    /** How far the load is. */
    private enum Phase {
        /** Operations become due. */
        DUE,
        /** Nothing becomes due any more; what was is still sent and answered. */
        STOPPED,
        /** Nothing is sent any more. */
        ENDED
    }

    /** What a client takes. */
    public sealed interface Command
            permits Due,
                    Overdue,
                    TimedOut,
                    Thought,
                    Expired,
                    Stop,
                    End,
                    Reconnect,
                    Hold,
                    Move,
                    Redirect,
                    Connection.Signal {}

    /** The next operation is due. */
    @TraceName("client.due")
    enum Due implements Command {
        INSTANCE
    }

    /** The same since then: the last one was given up, and kept its session waiting on. */
    @TraceName("client.overdue")
    record Overdue(long atNanos) implements Command {}

    /** Nothing more is due; what was due may still be sent and answered. */
    @TraceName("client.stop")
    public enum Stop implements Command {
        INSTANCE
    }

    /** The load is over: what was due and has no answer is unanswered, and nothing is sent. */
    @TraceName("client.end")
    public enum End implements Command {
        INSTANCE
    }

    /** The connection is given up, and another one made. */
    @TraceName("client.reconnect")
    enum Reconnect implements Command {
        INSTANCE
    }

    /** While held, operations become due and wait; those that were sent go on. */
    @TraceName("client.hold")
    record Hold(boolean isHeld) implements Command {}

    /** The connection is given up, and the next one goes to another cluster. Ends a hold. */
    @TraceName("client.move")
    record Move(ClientConfig config) implements Command {}

    /**
     * The connection is kept. Those that are opened from an instant on go to another cluster.
     *
     * @param fromNanos in simulation time
     */
    @TraceName("client.redirect")
    record Redirect(ClientConfig config, long fromNanos) implements Command {}

    /** The oldest operation may have waited long enough. */
    @TraceName("client.timed-out")
    private enum TimedOut implements Command {
        INSTANCE
    }

    /** The client has thought, and sends the next statement of its transaction. */
    @TraceName("client.thought")
    private enum Thought implements Command {
        INSTANCE
    }

    /** The connection has reached its lifetime. */
    @TraceName("client.expired")
    private enum Expired implements Command {
        INSTANCE
    }

    private SqlClient(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            HostServices services,
            ClientConfig config,
            OperationRecorder recorder,
            Taps taps) {
        super(context);
        this.services = services;
        this.timers = timers;
        this.config = config;
        this.recorder = recorder;
        this.random = services.random(
                "workload." + config.load().name() + ".client-" + (config.number() + 1));
        this.connection = new Connection(context, timers, services, config, taps);
        recorder.started(
                config, connection, () -> Stream.concat(running.stream(), backlog.stream()));
        connection.open("");
        scheduleOnTime();
    }

    /** A client that begins to connect at once and sends its first operation when it is due. */
    public static Behavior<Command> create(
            HostServices services, ClientConfig config, OperationRecorder recorder, Taps taps) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new SqlClient(context, timers, services, config, recorder, taps)));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Due.class, due -> onDue(dueAtOf(drawn)))
                .onMessage(Overdue.class, due -> onDue(due.atNanos()))
                .onMessage(Stop.class, stop -> onStop())
                .onMessage(End.class, end -> onEnd())
                .onMessage(Reconnect.class, reconnect -> onReconnect())
                .onMessage(Hold.class, this::onHold)
                .onMessage(Move.class, this::onMove)
                .onMessage(Redirect.class, this::onRedirect)
                .onMessage(Connection.Told.class, this::onTold)
                .onMessage(Connection.Lost.class, lost -> onPeerLost(lost.peer()))
                .onMessage(Connection.Signal.class, signal -> onSignal(signal))
                .onMessage(TimedOut.class, timedOut -> onTimedOut())
                .onMessage(Thought.class, thought -> onThought())
                .onMessage(Expired.class, expired -> onExpired())
                .build();
    }

    private Behavior<Command> onDue(long dueAt) {
        backlog.add(
                Pending.due(config.load().workload().next(config.number(), drawn, random), dueAt));
        drawn++;
        if (!config.isClosedLoop()) {
            scheduleOnTime();
        }
        sendNext();
        return this;
    }

    private Behavior<Command> onStop() {
        phase = Phase.STOPPED;
        timers.cancel(Due.INSTANCE);
        return this;
    }

    private Behavior<Command> onEnd() {
        phase = Phase.ENDED;
        timers.cancel(Due.INSTANCE);
        running = running.map(pending -> counted(pending, AT_THE_END));
        while (!backlog.isEmpty()) {
            giveUp(backlog.remove(), AT_THE_END);
        }
        if (running.isEmpty()) {
            connection.close();
        }
        return this;
    }

    /** Nobody answered this operation in time; what its session still says of it comes too late. */
    private Pending counted(Pending pending, String why) {
        if (!pending.isCounted()) {
            recorder.unanswered(config, sinceZero(), pending, why);
        }
        return pending.counted();
    }

    /**
     * What waits was never sent, or certainly had no effect: its session never began it, or it only
     * reads.
     */
    private void giveUp(Pending pending, String why) {
        Pending over = counted(pending, why);
        if (over.wasSent()) {
            recorder.ended(
                    config,
                    connection.node(),
                    sinceZero(),
                    over,
                    Ending.without(over, Samples.Outcome.FAILED, "57014 given up"));
        }
    }

    private long dueAtOf(long number) {
        return config.isClosedLoop() ? sinceZero() : config.dueAtNanos(number);
    }

    /**
     * Passes over what is not sent, and says whether anything is left. The operations passed over
     * are drawn all the same, so that those behind them are what they always are.
     */
    private boolean passOver() {
        OptionalLong next = config.load().schedule().selection().nextFrom(config.number(), drawn);
        while (drawn < next.orElse(drawn)) {
            config.load().workload().next(config.number(), drawn, random);
            drawn++;
        }
        return next.isPresent();
    }

    private void scheduleOnTime() {
        if (passOver()) {
            schedule(config.dueAtNanos(drawn));
        }
    }

    /** In a closed loop, in which the client may think before its next operation. */
    private void scheduleBehind(Pending last) {
        Duration pause = config.load().workload().pause(config.number(), drawn, random);
        long freeAt =
                last.isCounted() ? Math.min(sinceZero(), config.runsOutAt(last)) : sinceZero();
        schedule(Math.max(freeAt + pause.toNanos(), config.earliestNanos(drawn, last)));
    }

    private void schedule(long dueAt) {
        if (dueAt < config.load().schedule().untilNanos() && phase == Phase.DUE) {
            long delay = Math.max(0, dueAt - sinceZero());
            Command due = config.isClosedLoop() && dueAt < sinceZero()
                    ? new Overdue(dueAt)
                    : Due.INSTANCE;
            timers.startSingleTimer(Due.INSTANCE, due, Duration.ofNanos(delay));
        }
    }

    private void startLifetime(LoadConfig.Lifetime lifetime) {
        long jitterNanos =
                services.random("lifetime." + config.name()).nextLong(lifetime.jitterNanos() + 1);
        timers.startSingleTimer(
                Expired.INSTANCE, Duration.ofNanos(lifetime.maxNanos() - jitterNanos));
    }

    private Behavior<Command> onExpired() {
        isExpired = true;
        sendNext();
        return this;
    }

    private void sendNext() {
        if (isExpired && running.isEmpty() && connection.isReady()) {
            connection.open("");
        }
        if (running.isPresent() || backlog.isEmpty()) {
            return;
        }
        if (connection.isReady() && (!connection.isHeld() || backlog.element().wasSent())) {
            Pending next = backlog.remove();
            Pending sent = next.sentAt(sinceZero())
                    .goingOn(connection.beginning(next.operation().first()));
            running = Optional.of(sent);
            if (!next.wasSent()) {
                recorder.invoked(config, connection.node(), sinceZero(), sent);
            }
            send(sent.at());
        }
        watchOldest();
    }

    private void send(Step.Statement statement) {
        if (isLocal(statement)) {
            onReply(NOTHING_SENT);
        } else {
            connection.execute(statement);
        }
    }

    private static boolean isLocal(Step.Statement statement) {
        return statement.sql().isEmpty() && statement.script().isPresent();
    }

    /** Wakes the client when the next operation has waited long enough, or the session has. */
    private void watchOldest() {
        long next = Math.min(
                running.map(config::patienceEndsAt).orElse(Long.MAX_VALUE),
                backlog.isEmpty() ? Long.MAX_VALUE : config.runsOutAt(Pending.oldest(backlog)));
        if (next < Long.MAX_VALUE) {
            Duration delay = Duration.ofNanos(Math.max(0, next - sinceZero()));
            timers.startSingleTimer(TimedOut.INSTANCE, TimedOut.INSTANCE, delay);
        }
    }

    private boolean isTooOld(Pending pending) {
        return sinceZero() >= config.runsOutAt(pending);
    }

    private Behavior<Command> onTold(Connection.Told told) {
        SessionProtocol.Event event = told.event();
        if (!connection.isCurrent(told)) {
            return this;
        }
        if (event instanceof SessionProtocol.Reply reply) {
            if (running.isPresent()
                    && connection.isAnswerToLast(reply.requestId(), reply.result())) {
                connection
                        .answered(reply.requestId(), reply.result())
                        .ifPresentOrElse(this::onReply, () -> onConnectionGone(false, "08006"));
            }
        } else if (event instanceof SessionProtocol.Closed closed) {
            onConnectionGone(connection.lastNeverBegan(closed), closed.sqlState());
        }
        return this;
    }

    private void onReply(StatementResult result) {
        Pending pending = running.orElseThrow();
        timers.cancel(TimedOut.INSTANCE);
        Optional<ScriptState> script = pending.at().script();
        if (script.isPresent() && result.work().readsAllRegions()) {
            recorder.readAllRegions(config, pending);
        }
        if (!result.isSuccess() && script.isEmpty()) {
            onRefused(pending, result.error().orElseThrow());
            return;
        }
        Step next = script.isPresent()
                ? script.get().after(result, phase != Phase.ENDED && !isTooOld(pending))
                : pending.at().then().apply(Statements.rows(result));
        if (next instanceof Step.Statement statement) {
            goOn(pending, statement);
        } else if (next instanceof Step.Think think) {
            running = Optional.of(pending.goingOn(think.next()));
            services.reached(ClientStage.THINK, config.name(), "");
            timers.startSingleTimer(Thought.INSTANCE, Thought.INSTANCE, think.time());
            watchOldest();
        } else if (next instanceof Step.Failure(String error, boolean mayHaveTakenEffect)) {
            over(
                    pending,
                    Ending.without(
                            pending,
                            mayHaveTakenEffect ? Samples.Outcome.UNKNOWN : Samples.Outcome.FAILED,
                            error));
        } else {
            over(pending, new Ending(Samples.Outcome.OK, ((Step.Result) next).value(), ""));
        }
    }

    private Behavior<Command> onThought() {
        running.ifPresent(pending -> goOn(pending, pending.at()));
        return this;
    }

    private void goOn(Pending pending, Step.Statement next) {
        // Breaking off a script that has committed a part would break invariants without any fault.
        boolean isHalfDone =
                next.script().filter(script -> !script.hadNoEffect(true)).isPresent();
        if (phase == Phase.ENDED && !isHalfDone) {
            boolean neverBegan = pending.at() == next;
            over(pending, Ending.without(pending, pending.brokenOff(neverBegan), AT_THE_END));
            return;
        }
        running = Optional.of(pending.goingOn(next));
        send(next);
        watchOldest();
    }

    private void onRefused(Pending pending, SqlError error) {
        boolean unknown = pending.operation().writes() && error.code().equals(COMPLETION_UNKNOWN);
        if (pending.operation().isTransaction()) {
            connection.execute(ROLLBACK);
        }
        Object answer = pending.operation().refusals().get(error.code());
        if (answer != null) {
            over(pending, new Ending(Samples.Outcome.OK, answer, ""));
            return;
        }
        boolean hasTime = phase != Phase.ENDED && !isTooOld(pending);
        if (error.code().equals(RETRY) && pending.isRetried() && hasTime) {
            running = Optional.empty();
            backlog.addFirst(pending.restarted());
            sendNext();
            return;
        }
        over(
                pending,
                Ending.without(
                        pending,
                        unknown ? Samples.Outcome.UNKNOWN : pending.brokenOff(true),
                        error.code() + " " + error.message()));
    }

    /** The statement is over, one way or the other; goes on with the next. */
    private void over(Pending pending, Ending ending) {
        running = Optional.empty();
        recorder.ended(config, connection.node(), sinceZero(), pending, ending);
        if (phase == Phase.ENDED) {
            connection.close();
            return;
        }
        markIfHeld();
        goOnBehind(pending, ending.error());
        sendNext();
    }

    private void goOnBehind(Pending last, String error) {
        Optional<Pending> next = last.followUp(error, sinceZero());
        next.ifPresent(backlog::addFirst);
        if (next.isEmpty() && config.isClosedLoop()) {
            scheduleBehind(last);
        }
    }

    private Behavior<Command> onPeerLost(PeerLost peer) {
        boolean lost = connection.concerns(peer);
        if (lost && (connection.isReady() || phase == Phase.ENDED)) {
            onConnectionGone(false, "08006");
        } else if (lost) {
            connection.failed();
        }
        return this;
    }

    private Behavior<Command> onReconnect() {
        if (connection.isReady()) {
            onConnectionGone(false, "08006");
        }
        return this;
    }

    private Behavior<Command> onHold(Hold hold) {
        connection.hold(hold.isHeld());
        markIfHeld();
        sendNext();
        return this;
    }

    private void markIfHeld() {
        if (connection.isHeld() && running.isEmpty()) {
            services.reached(ClientStage.HELD, config.name(), "a planned failover");
        }
    }

    private Behavior<Command> onMove(Move move) {
        connection.moveTo(move.config());
        onConnectionGone(false, "08006");
        config = move.config();
        return this;
    }

    private Behavior<Command> onRedirect(Redirect redirect) {
        connection.redirect(redirect);
        return this;
    }

    private Behavior<Command> onSignal(Connection.Signal signal) {
        boolean wasReady = connection.isReady();
        Optional<String> refusal = connection.onSignal(signal);
        if (connection.isReady() && !wasReady) {
            config = connection.config();
            recorder.connected(config, connection.node(), sinceZero());
            isExpired = false;
            config.load().lifetime().ifPresent(this::startLifetime);
        }
        // Who asks for a connection and is refused has an error; the next operation tries again.
        if (refusal.isPresent() && !backlog.isEmpty()) {
            refuse(backlog.remove(), refusal.get());
        }
        sendNext();
        return this;
    }

    private void refuse(Pending pending, String why) {
        if (pending.wasSent()) {
            over(pending, Ending.without(pending, Samples.Outcome.FAILED, why));
        } else {
            recorder.refused(config, sinceZero(), pending, why);
            goOnBehind(pending, why);
        }
    }

    /**
     * An operation has its time from when it was due. A session is given up when it has not
     * answered for as long since the statement was sent: what waited long for a connection would
     * else take the new one along, again and again.
     */
    private Behavior<Command> onTimedOut() {
        String why = "within " + config.load().timeoutNanos() / 1_000_000 + " ms";
        running = running.map(pending -> isTooOld(pending) ? counted(pending, why) : pending);
        if (running.filter(sent -> sinceZero() >= config.patienceEndsAt(sent)).isPresent()) {
            onConnectionGone(false, "57014");
        }
        while (!backlog.isEmpty() && isTooOld(Pending.oldest(backlog))) {
            Pending oldest = Pending.oldest(backlog);
            // An application hears only of what its client was at.
            boolean wasNext = running.isEmpty() && oldest.equals(backlog.peek());
            backlog.remove(oldest);
            giveUp(oldest, why);
            goOnBehind(oldest, wasNext ? "57014" : "");
        }
        sendNext();
        watchOldest();
        return this;
    }

    /**
     * The session is gone. What certainly did not run, and what only reads, is sent again on the
     * next session, as long as it has time; a write that may have run is over with an unknown
     * outcome. See {@link Pending#isSentAgain}.
     */
    private void onConnectionGone(boolean neverBegan, String why) {
        boolean wasThinking = timers.isTimerActive(Thought.INSTANCE);
        if (wasThinking
                && phase != Phase.ENDED
                && running.filter(pending -> isLocal(pending.at()) && !isTooOld(pending))
                        .isPresent()) {
            // A script sleeps after its last statement, and needs no session to end.
            connection.open(connection.node());
            return;
        }
        timers.cancel(Thought.INSTANCE);
        timers.cancel(TimedOut.INSTANCE);
        String lostNode = connection.node();
        Optional<Pending> interrupted = running;
        running = Optional.empty();
        if (phase == Phase.ENDED) {
            connection.close();
        } else {
            connection.open(lostNode);
        }
        if (interrupted.isEmpty()) {
            sendNext();
            return;
        }
        Pending pending = interrupted.get();
        String lost =
                why + " connection to " + lostNode + ("57014".equals(why) ? " closed" : " lost");
        boolean isAtRest = neverBegan || wasThinking;
        boolean hadNoEffect = pending.hadNoEffect(isAtRest);
        if (pending.isCounted() || isTooOld(pending)) {
            over(
                    counted(pending, "in its time"),
                    Ending.without(
                            pending,
                            hadNoEffect ? Samples.Outcome.FAILED : Samples.Outcome.UNKNOWN,
                            lost));
        } else if (!pending.isSentAgain(isAtRest)) {
            over(pending, Ending.without(pending, pending.brokenOff(isAtRest), lost));
        } else if (phase == Phase.ENDED) {
            counted(pending, AT_THE_END);
        } else {
            backlog.addFirst(pending);
            watchOldest();
        }
    }

    private long sinceZero() {
        return services.monotonicNanos() - config.zeroNanos();
    }
}
