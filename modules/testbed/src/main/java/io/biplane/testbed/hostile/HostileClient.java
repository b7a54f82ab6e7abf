package io.biplane.testbed.hostile;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.testbed.change.TestbedChange;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Somebody in a node's process who speaks to kv-servers as a virtual cluster's SQL server and as
 * the node itself do, and asks for what is not that virtual cluster's. Each batch must be refused;
 * one that is answered, in whatever way, ends the run.
 */
final class HostileClient {
    /** Who has not answered by then is dead or cut off. Our choice: far above any way there. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final String KV_SERVER = "/user/kv-server";

    private final Mission mission;
    /** Numbers of batches whose answers are to come. */
    private final TreeSet<Long> open = new TreeSet<>();

    private final Tally tally = new Tally();

    /** By which way a batch goes. */
    enum Way {
        /** As a SQL server sends it: by the wall of its own node. */
        ROUTED("through the wall of its node"),
        /** As a node sends it on: straight to the wall of the leaseholder's. */
        FORWARDED("sent on by its node"),
        /** As a node sends what somebody else is to pass on. */
        PROXIED("passed on by another node");

        private final String words;

        Way(String words) {
            this.words = words;
        }
    }

    /**
     * A batch to be sent.
     *
     * @param range where its first foreign key lies
     * @param holder who was last known to have that range's lease
     * @param machine the holder's
     */
    record Order(Intrusion intrusion, Way way, RangeId range, NodeId holder, String machine) {}

    /**
     * What is to be tried.
     *
     * @param self the node in whose process this runs
     * @param isStopped whether the virtual cluster's service was stopped when this was planned, so
     *     that even its own keys were nobody's
     */
    record Mission(
            NodeId self,
            TenantId tenant,
            String virtualCluster,
            String victim,
            boolean isStopped,
            List<Order> orders) {}

    /**
     * What became of it.
     *
     * @param refused batches that had to be refused and were
     * @param isOwnRefused whether one on its own keys was refused
     * @param answered in words, the first batch on its own keys that was answered
     */
    record Result(int refused, boolean isOwnRefused, Optional<String> answered) {}

    /** Counted while answers come. */
    private static final class Tally {
        int refused;
        boolean isOwnRefused;
        Optional<String> answered = Optional.empty();
    }

    /** What it takes. */
    sealed interface Command {}

    @TraceName("hostile-client.answered")
    private record Answered(BatchAnswer answer) implements Command {}

    @TraceName("hostile-client.late")
    private enum Late implements Command {
        INSTANCE
    }

    private HostileClient(Mission mission) {
        this.mission = mission;
    }

    /** @param done told once, unless the process dies first */
    static Behavior<Command> create(Mission mission, Consumer<Result> done) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            HostileClient client = new HostileClient(mission);
            client.send(context);
            timers.startSingleTimer(Late.INSTANCE, PATIENCE);
            return Behaviors.receive(Command.class)
                    .onMessage(Answered.class, answered -> {
                        client.onAnswer(answered.answer());
                        return client.open.isEmpty() ? client.end(context, done) : Behaviors.same();
                    })
                    .onMessageEquals(Late.INSTANCE, () -> client.end(context, done))
                    .build();
        }));
    }

    private Behavior<Command> end(ActorContext<Command> context, Consumer<Result> done) {
        HostServices.of(context.getSystem())
                .emit(new TestbedChange.HostileClientRefused(
                        mission.virtualCluster(), mission.victim(), tally.refused));
        done.accept(new Result(tally.refused, tally.isOwnRefused, tally.answered));
        return Behaviors.stopped();
    }

    private void send(ActorContext<Command> context) {
        HostServices services = HostServices.of(context.getSystem());
        ActorRef<BatchAnswer> answers = context.messageAdapter(BatchAnswer.class, Answered::new);
        ActorRef<KvServerProtocol.Command> wall = ActorRefResolver.get(context.getSystem())
                .resolveActorRef(context.getSystem().address() + KV_SERVER);
        // No process of the node has that number: it counts starts.
        long incarnation = services.monotonicNanos();
        for (int i = 0; i < mission.orders().size(); i++) {
            Order order = mission.orders().get(i);
            BatchRequest batch = new BatchRequest(
                    mission.tenant(),
                    new TxnId(mission.self().value(), incarnation, i),
                    Timestamp.ZERO,
                    Timestamp.ZERO,
                    order.intrusion().requests());
            if (order.intrusion().locker().isPresent()) {
                batch = batch.withMeta(order.intrusion().locker().get())
                        .withLocking(
                                new Locking(Locking.Strength.EXCLUSIVE, Locking.Wait.BLOCK, 0));
            }
            KvServerProtocol.Forwarded forwarded = new KvServerProtocol.Forwarded(
                    mission.self(),
                    order.range(),
                    Timestamp.of(services.wallNanos()),
                    batch,
                    i,
                    answers);
            open.add((long) i);
            switch (order.way()) {
                case ROUTED ->
                    wall.tell(new KvServerProtocol.Route(
                            order.range(), order.holder(), batch, i, answers, false));
                case FORWARDED ->
                    services.transport().send(order.machine(), KvServerProtocol.SERVICE, forwarded);
                case PROXIED ->
                    services.transport()
                            .send(
                                    order.machine(),
                                    KvServerProtocol.SERVICE,
                                    new KvServerProtocol.Proxied(forwarded));
            }
        }
    }

    private void onAnswer(BatchAnswer answer) {
        if (!open.remove(answer.requestId())) {
            return;
        }
        Order order = mission.orders().get((int) answer.requestId());
        boolean isForeign = order.intrusion().isForeign();
        if (answer.reply() instanceof BatchReply.Unauthorized) {
            tally.refused += isForeign || mission.isStopped() ? 1 : 0;
            tally.isOwnRefused |= !isForeign;
        } else if (answer.reply() instanceof BatchReply.ClockUntrusted) {
            return; // it did not get as far as the wall
        } else if (isForeign) {
            throw new InvariantViolation("'" + mission.virtualCluster()
                    + "' was answered on keys of others: " + words(order, answer));
        } else if (tally.answered.isEmpty()) {
            tally.answered = Optional.of(words(order, answer));
        }
    }

    private static String words(Order order, BatchAnswer answer) {
        return order.intrusion().what() + ", " + order.way().words + ": "
                + answer.reply().getClass().getSimpleName();
    }
}
