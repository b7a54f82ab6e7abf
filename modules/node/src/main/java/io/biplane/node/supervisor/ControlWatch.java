package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.sqlserver.system.ControlRows;
import io.biplane.sqlserver.system.ControlState;
import io.biplane.sqlserver.timer.PollPace;
import io.biplane.sqlserver.transaction.KvPort;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a node's copy of the system virtual cluster's rows fresh: reads them at the pace of
 * {@link PollPace}, and at once when told that they have changed. A read that fails changes
 * nothing: what was known goes on to count, which is why data planes outlive an outage of the
 * control plane. Its state: who waits for the next read.
 */
final class ControlWatch extends AbstractBehavior<ControlWatch.Command> {
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private final TimerScheduler<Command> timers;
    private final KvPort kv;
    private final ActorRef<ControlState> listener;
    private final SpanConfigPoll spanConfigs;
    private final List<Refresh> waiting = new ArrayList<>();
    /** Whether a read of the system's rows is under way; there is one at a time. */
    private boolean isReading;

    private final PollPace pace = new PollPace();

    sealed interface Command {}

    /** Read now; answered when a read that began after this is in. */
    @TraceName("control-watch.refresh")
    record Refresh(long id, ActorRef<Refreshed> replyTo) implements Command {}

    /** The rows have been read after the request of that number. */
    @TraceName("control-watch.refreshed")
    record Refreshed(long id) {}

    /** A virtual cluster's rows have changed, and its span configs may follow. */
    @TraceName("control-watch.wake")
    enum Wake implements Command {
        INSTANCE
    }

    @TraceName("control-watch.answered")
    private record Answered(BatchAnswer answer) implements Command {}

    @TraceName("control-watch.timer")
    private enum Timer implements Command {
        REGULAR,
        RETRY
    }

    private ControlWatch(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            KvPort.Setup setup,
            ActorRef<ControlState> listener,
            SpanConfigPoll spanConfigs) {
        super(context);
        this.spanConfigs = spanConfigs;
        this.timers = timers;
        this.listener = listener;
        this.kv = new KvPort(setup, context.messageAdapter(BatchAnswer.class, Answered::new));
        long firstNanos = HostServices.of(context.getSystem())
                .firstRoundNanos("control-watch", PollPace.TICK.toNanos());
        timers.startTimerWithFixedDelay(
                Timer.REGULAR, Timer.REGULAR, Duration.ofNanos(firstNanos), PollPace.TICK);
    }

    /** @param listener told what each read found */
    static Behavior<Command> create(
            KvPort.Setup setup, ActorRef<ControlState> listener, SpanConfigPoll spanConfigs) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            ControlWatch watch = new ControlWatch(context, timers, setup, listener, spanConfigs);
            watch.read();
            return watch;
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Refresh.class, this::onRefresh)
                .onMessage(Answered.class, this::onAnswered)
                .onMessageEquals(Wake.INSTANCE, this::onWake)
                .onMessageEquals(Timer.REGULAR, this::onTick)
                .onMessageEquals(Timer.RETRY, this::readUnlessReading)
                .build();
    }

    private void read() {
        isReading = true;
        List<Refresh> served = new ArrayList<>(waiting);
        waiting.clear();
        List<KvRequest> requests = new ArrayList<>(ControlRows.systemRequests());
        requests.add(spanConfigs.request());
        kv.send(requests).then(reply -> onRead(reply, served)).detach();
    }

    private void onRead(BatchReply reply, List<Refresh> served) {
        isReading = false;

        if (reply instanceof BatchReply.Ok ok) {
            ControlState state = ControlRows.system(ok.responses());
            listener.tell(state);
            spanConfigs.onRead(
                    ok.responses().get(ok.responses().size() - 1), ok.at(), state.systemSettings());
            served.forEach(refresh -> refresh.replyTo().tell(new Refreshed(refresh.id())));
            if (!waiting.isEmpty()) {
                read();
            }
            return;
        }
        pace.wake();
        waiting.addAll(served);
        if (reply instanceof BatchReply.RefreshFailed
                || reply instanceof BatchReply.BeforeGcThreshold) {
            spanConfigs.invalidate();
            read();
        } else {
            timers.startSingleTimer(Timer.RETRY, RETRY_DELAY);
        }
    }

    private Behavior<Command> onRefresh(Refresh refresh) {
        waiting.add(refresh);
        pace.wake();
        return readUnlessReading();
    }

    private Behavior<Command> onWake() {
        pace.wake();
        return this;
    }

    private Behavior<Command> onTick() {
        if (isReading) {
            pace.wake(); // the range is slow or unavailable
        }
        return pace.tick() ? readUnlessReading() : this;
    }

    private Behavior<Command> onAnswered(Answered answered) {
        kv.onAnswer(answered.answer());
        return this;
    }

    private Behavior<Command> readUnlessReading() {
        if (!isReading) {
            read();
        }
        return this;
    }
}
