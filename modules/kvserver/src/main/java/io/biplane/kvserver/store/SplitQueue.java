package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.route.KvClient;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Splits ranges where the span config changes, and where {@link AutomaticSplits} asks for it. A
 * child of the store, started with the first such split.
 */
@NullMarked
final class SplitQueue extends AbstractBehavior<SplitQueue.Command> {
    private static final String NAME = "split-queue";

    /** Our choice; the client has tried for its whole patience when it reports a failure. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    sealed interface Command {}

    @TraceName("split-queue.split")
    private record Split(Key key) implements Command {}

    /** A split by size or load. If it fails and is still wanted, it is offered again. */
    @TraceName("split-queue.split-once")
    private record SplitOnce(Key key) implements Command {}

    @TraceName("split-queue.answered")
    private record Answered(BatchAnswer answer) implements Command {}

    private final StoreSetup setup;
    private final TimerScheduler<Command> timers;
    private final ActorRef<BatchAnswer> answers;

    /** The keys of the requests without an answer, by request id. */
    private final TreeMap<Long, Key> sent = new TreeMap<>();

    private long lastRequestId;

    private SplitQueue(
            ActorContext<Command> context, TimerScheduler<Command> timers, StoreSetup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.answers = context.messageAdapter(BatchAnswer.class, Answered::new);
    }

    /** Has the range split at a border, if it has one. The halves are offered later. */
    static void offer(ActorContext<Store.Command> store, StoreSetup setup, RangeDescriptor range) {
        setup.views()
                .spanConfigs()
                .current()
                .flatMap(configs -> configs.nextSplit(range.span()))
                .ifPresent(key -> of(store, setup).tell(new Split(key)));
    }

    /** Has a range split at a key that was chosen by size or load. */
    static void offer(ActorContext<Store.Command> store, StoreSetup setup, Key key) {
        of(store, setup).tell(new SplitOnce(key));
    }

    private static ActorRef<Command> of(ActorContext<Store.Command> store, StoreSetup setup) {
        return store.getChild(NAME)
                .map(ActorRef::<Command>unsafeUpcast)
                .orElseGet(() -> store.spawn(create(setup), NAME));
    }

    private static Behavior<Command> create(StoreSetup setup) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new SplitQueue(context, timers, setup)));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Split.class, this::onSplit)
                .onMessage(SplitOnce.class, split -> send(split.key()))
                .onMessage(Answered.class, this::onAnswered)
                .build();
    }

    private Behavior<Command> onSplit(Split split) {
        Key key = split.key();
        return setup.views().spanConfigs().current().orElseThrow().isBorder(key) ? send(key) : this;
    }

    private Behavior<Command> send(Key key) {
        if (!sent.containsValue(key)) {
            sent.put(++lastRequestId, key);
            BatchRequest batch =
                    setup.systemBatch(List.of(new KvRequest.Split(key, Timestamp.ZERO)));
            setup.ports().client().tell(new KvClient.Send(batch, lastRequestId, answers));
        }
        return this;
    }

    private Behavior<Command> onAnswered(Answered answered) {
        Key key = Objects.requireNonNull(sent.remove(answered.answer().requestId()));
        if (!(answered.answer().reply() instanceof BatchReply.Ok)) {
            timers.startSingleTimer(new Split(key), RETRY_DELAY);
        }
        return this;
    }
}
