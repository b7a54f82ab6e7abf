package io.biplane.sqlserver.rpc;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.async.Promise;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.job.JobRunner;
import io.biplane.sqlserver.timer.Timers;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.TreeMap;

/** Runs one service's handler, with ports of its own. */
final class RpcServer extends AbstractBehavior<RpcServer.Command> {
    sealed interface Command
            permits RpcWire.Request, KvAnswered, CoordinatorAnswered, Wake, Close {}

    @TraceName("rpc.kv-answered")
    private record KvAnswered(BatchAnswer answer) implements Command {}

    @TraceName("rpc.operator-answered")
    private record CoordinatorAnswered(CoordinatorClient.Answer answer) implements Command {}

    @TraceName("rpc.wake")
    private record Wake(long id) implements Command {}

    /** The SQL server has drained. */
    @TraceName("rpc.close")
    enum Close implements Command {
        INSTANCE
    }

    private final KvPort kv;
    private final CoordinatorClient coordinator;
    private final Timers timers;
    private final RpcService.Handler handler;
    /** The requests without a reply, in the order of their arrival. */
    private final TreeMap<Long, RpcWire.Request> pending = new TreeMap<>();

    private long arrivalCount;

    private RpcServer(
            ActorContext<Command> context,
            TimerScheduler<Command> scheduler,
            JobRunner.Setup setup,
            RpcService service) {
        super(context);
        this.kv =
                new KvPort(setup.kv(), context.messageAdapter(BatchAnswer.class, KvAnswered::new));
        kv.setBackground(service.isBackground());
        this.coordinator = new CoordinatorClient(
                kv.tenant(),
                setup.coordinator(),
                context.messageAdapter(CoordinatorClient.Answer.class, CoordinatorAnswered::new));
        this.timers = Timers.of(scheduler, Wake::new);
        this.handler = service.open(ControlContext.of(
                ControlContext.NODE_USER, kv, coordinator, setup.server(), timers));
    }

    static Behavior<Command> create(JobRunner.Setup setup, RpcService service) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                scheduler -> new RpcServer(context, scheduler, setup, service)));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(RpcWire.Request.class, this::onRequest)
                .onMessage(
                        KvAnswered.class, answered -> after(() -> kv.onAnswer(answered.answer())))
                .onMessage(
                        CoordinatorAnswered.class,
                        answered -> after(() -> coordinator.onAnswer(answered.answer())))
                .onMessage(Wake.class, wake -> after(() -> timers.onWake(wake.id())))
                .onMessageEquals(Close.INSTANCE, this::onClose)
                .build();
    }

    private Behavior<Command> onRequest(RpcWire.Request request) {
        long arrival = ++arrivalCount;
        pending.put(arrival, request);
        Promise.ready(request.body()).flatMap(handler::handle).onComplete(outcome -> {
            pending.remove(arrival);
            request.replyTo().tell(new RpcWire.Reply(request.id(), outcome));
        });
        return this;
    }

    private Behavior<Command> onClose() {
        pending.values().forEach(RpcServer::refuse);
        return Behaviors.stopped();
    }

    static void refuse(RpcWire.Request request) {
        request.replyTo()
                .tell(new RpcWire.Reply(
                        request.id(), RpcCaller.failure("server is shutting down")));
    }

    private Behavior<Command> after(Runnable step) {
        step.run();
        return this;
    }
}
