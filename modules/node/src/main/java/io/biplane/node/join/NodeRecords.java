package io.biplane.node.join;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.keys.Keyspace;
import io.biplane.sqlserver.transaction.KvPort;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Has this process's descriptor in the system keyspace, and learns from there who else has ever
 * been in the cluster: gossip tells only what somebody who is up remembers. Done once a process; it
 * stops when both have come about.
 */
public final class NodeRecords extends AbstractBehavior<NodeRecords.Command> {
    /** Our choice; the client has tried for its whole patience by then. */
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final AddressBook nodes;
    private final KvPort kv;
    private final TimerScheduler<Command> timers;

    /** What it takes. */
    public sealed interface Command {}

    @TraceName("node-records.answered")
    private record Answered(BatchAnswer answer) implements Command {}

    @TraceName("node-records.again")
    private enum Again implements Command {
        INSTANCE
    }

    /** All is written and read. */
    @TraceName("node-records.done")
    private enum Done implements Command {
        INSTANCE
    }

    private NodeRecords(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            KvPort.Setup setup,
            AddressBook nodes) {
        super(context);
        this.timers = timers;
        this.nodes = nodes;
        this.kv = new KvPort(setup, context.messageAdapter(BatchAnswer.class, Answered::new));
    }

    /** @param nodes holds this process's own descriptor */
    public static Behavior<Command> create(KvPort.Setup setup, AddressBook nodes) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            NodeRecords records = new NodeRecords(context, timers, setup, nodes);
            records.exchange();
            return records;
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Answered.class, this::onAnswered)
                .onMessageEquals(Again.INSTANCE, this::exchange)
                .onMessageEquals(Done.INSTANCE, Behaviors::stopped)
                .build();
    }

    private Behavior<Command> exchange() {
        NodeDescriptor own = nodes.descriptor(nodes.self()).orElseThrow();
        KvRequest put = new KvRequest.Put(Keyspace.nodeRecord(own.id()), own.bytes());
        KvRequest all = new KvRequest.Scan(Keyspace.NODE_RECORDS, Integer.MAX_VALUE, false);
        send(put, _ -> send(all, this::onRecords));
        return this;
    }

    private void onRecords(BatchReply.Ok reply) {
        for (KvResponse.Row row : ((KvResponse.Rows) reply.responses().get(0)).rows()) {
            nodes.add(NodeDescriptor.read(row.value()));
        }
        getContext().getSelf().tell(Done.INSTANCE);
    }

    /** After a refusal, the exchange starts again. */
    private void send(KvRequest request, Consumer<BatchReply.Ok> next) {
        kv.send(List.of(request))
                .then(reply -> {
                    if (reply instanceof BatchReply.Ok ok) {
                        next.accept(ok);
                    } else {
                        timers.startSingleTimer(Again.INSTANCE, AGAIN);
                    }
                })
                .detach();
    }

    private Behavior<Command> onAnswered(Answered answered) {
        kv.onAnswer(answered.answer());
        return this;
    }
}
