package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.replica.Replica;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Allocates range ids by incrementing {@link Keyspace#LAST_RANGE_ID}. A child of the store, started
 * with its first split. A write with an unknown outcome may leave a gap; no id is given out twice.
 */
@NullMarked
final class RangeIdAllocator extends AbstractBehavior<RangeIdAllocator.Command> {
    /** Our choice; the client has tried for its whole patience when it reports a failure. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    sealed interface Command {}

    /** Asks for one id, which is sent as {@link Replica.RangeIdAllocated}. */
    @TraceName("range-ids.allocate")
    record Allocate(ActorRef<Replica.Command> replyTo) implements Command {}

    @TraceName("range-ids.answered")
    private record Answered(BatchAnswer answer) implements Command {}

    @TraceName("range-ids.retry")
    private enum Retry implements Command {
        INSTANCE
    }

    private final StoreSetup setup;
    private final TimerScheduler<Command> timers;
    private final ActorRef<BatchAnswer> answers;

    /** While it is not empty, a write for its head is under way or due. */
    private final ArrayDeque<Allocate> waiting = new ArrayDeque<>();

    /** The counter as last seen. If that is outdated, the conditional write returns the value. */
    private long last;

    private RangeIdAllocator(
            ActorContext<Command> context, TimerScheduler<Command> timers, StoreSetup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.answers = context.messageAdapter(BatchAnswer.class, Answered::new);
    }

    static Behavior<Command> create(StoreSetup setup) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new RangeIdAllocator(context, timers, setup)));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Allocate.class, this::onAllocate)
                .onMessage(Answered.class, this::onAnswered)
                .onMessageEquals(Retry.INSTANCE, this::increment)
                .build();
    }

    private Behavior<Command> onAllocate(Allocate allocate) {
        waiting.addLast(allocate);
        return waiting.size() == 1 ? increment() : this;
    }

    private Behavior<Command> increment() {
        KvRequest write =
                new KvRequest.ConditionalPut(Keyspace.LAST_RANGE_ID, bytes(last), bytes(last + 1));
        setup.ports()
                .client()
                .tell(new KvClient.Send(setup.systemBatch(List.of(write)), 0, answers));
        return this;
    }

    private Behavior<Command> onAnswered(Answered answered) {
        BatchReply reply = answered.answer().reply();
        if (reply instanceof BatchReply.Ok) {
            waiting.removeFirst().replyTo().tell(new Replica.RangeIdAllocated(new RangeId(++last)));
            return waiting.isEmpty() ? this : increment();
        }
        if (reply instanceof BatchReply.ConditionFailed failed) {
            last = new ByteReader(failed.actual().orElseThrow()).i64();
            return increment();
        }
        timers.startSingleTimer(Retry.INSTANCE, RETRY_DELAY);
        return this;
    }

    private static byte[] bytes(long id) {
        return new ByteWriter(8).i64(id).toBytes();
    }
}
