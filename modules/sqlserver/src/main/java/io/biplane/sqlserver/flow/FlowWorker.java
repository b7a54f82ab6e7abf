package io.biplane.sqlserver.flow;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

import io.biplane.base.async.Promise;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.MemoryMonitor;
import io.biplane.sql.exec.StatementResources;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.flow.FlowBatch;
import io.biplane.sql.flow.FlowPlans;
import io.biplane.sql.operator.FlowSource;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.sqlserver.cost.SqlCostModel;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * One flow: works on a part of another node's query and sends rows as long as the gateway gives
 * credit. Ends by itself after the last rows or a failure; when it is stopped before, it tells so.
 */
final class FlowWorker extends AbstractBehavior<FlowWorker.Command> {
    /**
     * Batches on the way or not used up yet. Our choice: with pages of 64 to 4,096 rows a few keep
     * the link busy; CockroachDB leaves this to gRPC's windows.
     */
    private static final int CREDIT = 4;

    private final Setup setup;
    private final FlowId id;
    private final KvPort kv;
    private final FlowSource source;
    private final List<ObservedTimestamp> observed = new ArrayList<>();
    private final WorkCounters work = new WorkCounters();
    private final StatementResources resources;
    private final ActorRef<FlowProtocol.ToWorker> self;
    /** Batches that may be sent before the gateway asks for more; 0 stops the work. */
    private int credit = CREDIT;
    /** CPU time of this flow that the machine was charged for until now. */
    private long chargedNanos;

    /** Complete when the flow goes on after its time slice. */
    private Promise<Long> turn = Promise.ready(0L);

    private State state = State.IDLE;

    private enum State {
        IDLE,
        /** A batch is being made. */
        WORKING,
        /** The last word has been sent. */
        ENDED
    }

    /** What a worker takes. */
    sealed interface Command {}

    @TraceName("flow-worker.told")
    private record Told(FlowProtocol.ToWorker message) implements Command {}

    @TraceName("flow-worker.kv-answered")
    private record KvAnswered(BatchAnswer answer) implements Command {}

    @TraceName("flow-worker.turn")
    private enum Turn implements Command {
        INSTANCE
    }

    /**
     * What a worker is made from.
     *
     * @param request the gateway's
     * @param plan the request's, ready to run
     * @param kv way to the ranges, in the virtual cluster's own name
     * @param rowIds source of {@code unique_rowid()}
     * @param memory of the tenant server here
     */
    record Setup(
            FlowProtocol.Setup request,
            FlowPlans.Ready plan,
            KvPort.Setup kv,
            LongSupplier rowIds,
            MemoryMonitor memory,
            SqlCostModel costs,
            HostServices services) {}

    private FlowWorker(ActorContext<Command> context, Setup setup) {
        super(context);
        this.setup = setup;
        FlowProtocol.Setup request = setup.request();
        this.id = new FlowId(request.tenant(), request.gateway(), request.flow());
        this.kv =
                new KvPort(setup.kv(), context.messageAdapter(BatchAnswer.class, KvAnswered::new));
        kv.onSend(batch -> setup.services().reached(SqlStage.BATCH, batch, id));
        kv.observeLeaves(observed::add);
        this.resources = StatementResources.flow(work, setup.memory(), this::takeTurns);
        this.source = FlowSource.of(
                setup.request().spec(),
                setup.plan(),
                kv.leaf(setup.request().spec().leaf()),
                setup.rowIds(),
                resources);
        this.self = context.messageAdapter(FlowProtocol.ToWorker.class, Told::new);
    }

    static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> {
            FlowWorker worker = new FlowWorker(context, setup);
            setup.kv().runActorAs(setup.services(), Cores.Lane.GATED);
            setup.services().charge(setup.costs().flowNanos());
            worker.goOn();
            return worker;
        });
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Told.class, told -> onCredit())
                .onMessage(KvAnswered.class, this::onKvAnswered)
                .onMessageEquals(Turn.INSTANCE, this::onTurn)
                .onSignal(PostStop.class, stopped -> onPostStop())
                .build();
    }

    private Behavior<Command> onCredit() {
        credit++;
        goOn();
        return orStopped();
    }

    private Behavior<Command> onKvAnswered(KvAnswered answered) {
        kv.onAnswer(answered.answer());
        return orStopped();
    }

    /** A flow that computes for long is charged for it, and can be stopped meanwhile. */
    private Promise<Long> takeTurns(long rows) {
        setup.services().charge(setup.costs().nanosOfComputedRows(rows));
        turn = Promise.pending();
        getContext().getSelf().tell(Turn.INSTANCE);
        return turn;
    }

    private Behavior<Command> onTurn() {
        turn.complete(0L);
        return orStopped();
    }

    private Behavior<Command> orStopped() {
        return state == State.ENDED ? Behaviors.stopped() : this;
    }

    private void goOn() {
        if (state == State.IDLE && credit > 0) {
            state = State.WORKING;
            reached(SqlStage.FLOW_WORK);
            resources.paid(source.next()).onComplete(this::onBatch);
        }
    }

    private void onBatch(Promise.Outcome<FlowBatch> outcome) {
        long costNanos = setup.costs().nanosOf(work);
        setup.services().charge(costNanos - chargedNanos);
        chargedNanos = costNanos;
        switch (outcome) {
            case Promise.Success<FlowBatch>(FlowBatch batch) -> {
                credit--;
                state = batch.isLast() ? State.ENDED : State.IDLE;
                tell(new FlowProtocol.Rows(
                        setup.request().flow(), batch, self, List.copyOf(observed)));
                observed.clear();
                goOn();
            }
            case Promise.Failure<FlowBatch>(var error) -> {
                state = State.ENDED;
                fail(SqlError.from(error));
            }
        }
    }

    private Behavior<Command> onPostStop() {
        resources.memory().close();
        if (state != State.ENDED) {
            fail(SqlError.of(
                    SqlState.INTERNAL_CONNECTION_FAILURE, "the flow was canceled on its node"));
        }
        return this;
    }

    private void fail(SqlError error) {
        tell(new FlowProtocol.Failed(setup.request().flow(), error));
    }

    private void reached(SqlStage stage) {
        setup.services().reached(stage, id, setup.request().gateway());
    }

    private void tell(FlowProtocol.ToGateway message) {
        reached(SqlStage.FLOW_ROWS);
        setup.request().replyTo().tell(message);
    }
}
