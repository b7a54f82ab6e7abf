package io.biplane.kvserver.wall;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.id.RangeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchExecutor;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.kv.server.TenantTraffic;
import io.biplane.kvserver.admission.Intake;
import io.biplane.kvserver.change.WallReached;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The wall of one node. Takes batches of this node's clients ({@link KvServerProtocol.Route}) and
 * of other nodes ({@link KvServerProtocol.Forwarded}), judges them, and hands them to a replica
 * here or to the peer's kv-server. Answers go straight from the replica to the client.
 *
 * <p>Batches for a replica here pass through the {@link Intake}, where they may wait.
 */
public final class KvServer extends AbstractBehavior<KvServerProtocol.Command>
        implements Intake.ServerPort {
    private record Local(RangeDescriptor descriptor, BatchExecutor replica) {}

    private final KvServerSetup setup;
    private final ClockDoor door;
    private final TimerScheduler<KvServerProtocol.Command> timers;
    private final Intake intake;
    private final TreeMap<RangeId, Local> replicas = new TreeMap<>();
    private final TreeMap<TenantId, TenantTraffic> traffic = new TreeMap<>();

    private KvServer(
            ActorContext<KvServerProtocol.Command> context,
            TimerScheduler<KvServerProtocol.Command> timers,
            KvServerSetup setup) {
        super(context);
        this.timers = timers;
        this.intake = new Intake(setup.services(), setup.settings(), setup.tenants(), this);
        this.setup = setup;
        this.door = new ClockDoor(setup.clock(), setup.services()::emit, KvServerProtocol.SERVICE);
    }

    /** The kv-server of a node; binds itself as service {@value #KvServerProtocol.SERVICE}. */
    public static Behavior<KvServerProtocol.Command> create(KvServerSetup setup) {
        return Behaviors.setup(context -> {
            setup.services().transport().bind(KvServerProtocol.SERVICE, context.getSelf());
            return Behaviors.withTimers(timers -> new KvServer(context, timers, setup));
        });
    }

    @Override
    public Receive<KvServerProtocol.Command> createReceive() {
        return ReceiveByClass.<KvServerProtocol.Command>builder()
                .onMessage(KvServerProtocol.Route.class, this::onRoute)
                .onMessage(KvServerProtocol.Forwarded.class, this::onForwarded)
                .onMessage(KvServerProtocol.Proxied.class, this::onProxied)
                .onMessage(KvServerProtocol.ReplicaAvailable.class, this::onReplicaAvailable)
                .onMessage(KvServerProtocol.ReplicaGone.class, this::onReplicaGone)
                .onMessage(KvServerProtocol.CountTraffic.class, this::onCountTraffic)
                .onMessage(KvServerProtocol.LimiterDue.class, due -> onLimiterDue())
                .build();
    }

    private Behavior<KvServerProtocol.Command> onRoute(KvServerProtocol.Route route) {
        charge(route.batch());
        boolean isRefused = isRefused(route.batch(), route.requestId(), route.replyTo());
        if (setup.services().isMeasuring()) {
            setup.services().measured(new WallReached(route.batch().tenant(), !isRefused));
        }
        if (isRefused) {
            return this;
        }
        if (route.target().equals(setup.self())) {
            intake.submit(new Intake.Call(
                    route.range(), route.batch(), route.requestId(), route.replyTo()));
            return this;
        }
        count(route.batch().tenant(), TenantTraffic::sentOn);
        KvServerProtocol.Forwarded forwarded = new KvServerProtocol.Forwarded(
                setup.self(),
                route.range(),
                setup.clock().now(),
                route.batch(),
                route.requestId(),
                route.replyTo());
        setup.nodes()
                .send(
                        route.target(),
                        KvServerProtocol.SERVICE,
                        route.mayProxy() ? new KvServerProtocol.Proxied(forwarded) : forwarded);
        return this;
    }

    /** The proxy comes back to this actor with batches of its own, which are judged like others. */
    private Behavior<KvServerProtocol.Command> onProxied(KvServerProtocol.Proxied proxied) {
        KvServerProtocol.Forwarded request = proxied.request();
        if (door.admits(request.sentAt(), request.from())) {
            ActorRef<Proxy.Command> proxy = getContext()
                    .getChild("proxy")
                    .map(ActorRef::<Proxy.Command>unsafeUpcast)
                    .orElseGet(() -> getContext()
                            .spawn(
                                    Proxy.create(
                                            setup.nodes(),
                                            getContext().getSelf().narrow(),
                                            setup.services()),
                                    "proxy"));
            proxy.tell(new Proxy.Pass(request));
        } else {
            BatchReply untrusted = new BatchReply.ClockUntrusted(door.refusal(request.sentAt()));
            request.replyTo().tell(BatchAnswer.of(request.requestId(), untrusted));
        }
        return this;
    }

    private Behavior<KvServerProtocol.Command> onForwarded(KvServerProtocol.Forwarded forwarded) {
        charge(forwarded.batch());
        if (!door.admits(forwarded.sentAt(), forwarded.from())) {
            BatchReply untrusted = new BatchReply.ClockUntrusted(door.refusal(forwarded.sentAt()));
            forwarded.replyTo().tell(BatchAnswer.of(forwarded.requestId(), untrusted));
            return this;
        }
        if (!isRefused(forwarded.batch(), forwarded.requestId(), forwarded.replyTo())) {
            intake.submit(new Intake.Call(
                    forwarded.range(),
                    forwarded.batch(),
                    forwarded.requestId(),
                    forwarded.replyTo()));
        }
        return this;
    }

    private boolean isRefused(BatchRequest batch, long requestId, ActorRef<BatchAnswer> replyTo) {
        Optional<String> refusal =
                TenantAuthorizer.refusal(batch, setup.tenants().current());
        if (refusal.isEmpty()) {
            return false;
        }
        count(batch.tenant(), TenantTraffic::turnedAway);
        replyTo.tell(BatchAnswer.of(requestId, new BatchReply.Unauthorized(refusal.get())));
        return true;
    }

    private void charge(BatchRequest batch) {
        setup.services().cores().runTaskAs(intake.accountOf(batch));
        setup.services().charge(setup.costs().rpcNanos());
    }

    private Behavior<KvServerProtocol.Command> onLimiterDue() {
        intake.onTimer();
        return this;
    }

    @Override
    public void setTimer(Duration delay) {
        timers.startSingleTimer(KvServerProtocol.LimiterDue.INSTANCE, delay);
    }

    /** After a wait for admission this runs outside the actor's turn, so it uses no context. */
    @Override
    public Optional<BatchExecutor> replicaFor(Intake.Call call, boolean hasWaited) {
        BatchRequest batch = call.batch();
        if (hasWaited && isRefused(batch, call.requestId(), call.replyTo())) {
            return Optional.empty();
        }
        Local local = replicas.get(call.range());
        if (local == null) {
            call.replyTo()
                    .tell(BatchAnswer.of(
                            call.requestId(), new BatchReply.RangeKeyMismatch(knownFor(batch))));
            return Optional.empty();
        }
        count(batch.tenant(), counts -> counts.served(batch.writes()));
        return Optional.of(local.replica());
    }

    /** Descriptors of replicas here that hold some key of the batch. */
    private List<RangeDescriptor> knownFor(BatchRequest batch) {
        List<RangeDescriptor> known = new ArrayList<>();
        Span wanted = batch.requests().get(0).span();
        for (Local local : replicas.values()) {
            if (local.descriptor().span().overlaps(wanted)) {
                known.add(local.descriptor());
            }
        }
        return known;
    }

    private void count(TenantId tenant, UnaryOperator<TenantTraffic> step) {
        traffic.put(tenant, step.apply(traffic.getOrDefault(tenant, TenantTraffic.NONE)));
    }

    private Behavior<KvServerProtocol.Command> onReplicaAvailable(
            KvServerProtocol.ReplicaAvailable available) {
        replicas.put(
                available.descriptor().id(),
                new Local(available.descriptor(), available.replica()));
        return this;
    }

    private Behavior<KvServerProtocol.Command> onReplicaGone(KvServerProtocol.ReplicaGone gone) {
        replicas.remove(gone.range());
        gone.forgotten().run();
        return this;
    }

    private Behavior<KvServerProtocol.Command> onCountTraffic(KvServerProtocol.CountTraffic query) {
        query.replyTo().tell(new KvServerProtocol.Traffic(traffic));
        return this;
    }
}
