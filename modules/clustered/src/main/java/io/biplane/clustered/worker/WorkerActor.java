package io.biplane.clustered.worker;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.SelfUp;
import akka.cluster.typed.Subscribe;

import io.biplane.clustered.message.ResultParts;
import io.biplane.clustered.message.ToCoordinator;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.ClusterSystem;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A worker's guardian, for as long as it is a member of one coordinator's cluster. */
final class WorkerActor extends AbstractBehavior<ToWorker> {
    /** An answer that did not come is asked for again. */
    private static final Duration AGAIN = Duration.ofSeconds(2);
    /** Behind the failure detector's own patience. */
    private static final Duration UNREACHABLE_MAX = Duration.ofSeconds(3);
    /** For the last results of a swarm that is over. Its coordinator waits a second longer. */
    private static final Duration LAST_RESULTS_MAX = Duration.ofSeconds(4);

    /**
     * What it takes part as.
     *
     * @param ending completed when there is nothing more to do here
     */
    record Part(
            String name,
            SwarmWorker.Settings settings,
            Consumer<String> news,
            CompletableFuture<SwarmWorker.Ending> ending) {}

    private record Up(SelfUp event) implements ToWorker {}

    private record Reachability(ClusterEvent.ReachabilityEvent event) implements ToWorker {}

    private record Made(Spool.Place place) implements ToWorker {}

    private enum Timer implements ToWorker {
        /** What was told and not answered is told again. */
        AGAIN,
        /** The coordinator has been unreachable for long enough. */
        LOST,
        /** The swarm is over, and what has not arrived by now is not waited for. */
        OVER
    }

    private final Part part;
    private final Runs runs;
    private final TimerScheduler<ToWorker> timers;
    private final Address coordinatorAddress;
    private final ActorRef<ToCoordinator> coordinator;
    /** Empty until the coordinator has said what there is to do. */
    private Optional<ToWorker.Order> order = Optional.empty();

    private WorkerActor(
            ActorContext<ToWorker> context, TimerScheduler<ToWorker> timers, Part part, Runs runs) {
        super(context);
        this.part = part;
        this.runs = runs;
        this.timers = timers;
        coordinatorAddress = ClusterSystem.address(part.settings().coordinator());
        coordinator = ActorRefResolver.get(context.getSystem())
                .resolveActorRef(coordinatorAddress + "/user");
        Cluster cluster = Cluster.get(context.getSystem());
        cluster.subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(SelfUp.class, Up::new), SelfUp.class));
        cluster.subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(
                                ClusterEvent.ReachabilityEvent.class, Reachability::new),
                        ClusterEvent.ReachabilityEvent.class));
        cluster.manager().tell(new JoinSeedNodes(List.of(coordinatorAddress)));
        runs.onMade(place -> context.getSelf().tell(new Made(place)));
    }

    static Behavior<ToWorker> create(Part part, Runs runs) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new WorkerActor(context, timers, part, runs)));
    }

    @Override
    public Receive<ToWorker> createReceive() {
        return newReceiveBuilder()
                .onMessage(Up.class, up -> onUp())
                .onMessage(ToWorker.Order.class, this::onOrder)
                .onMessage(ToWorker.Lease.class, this::onLease)
                .onMessage(Made.class, this::onMade)
                .onMessage(ToWorker.Kept.class, this::onKept)
                .onMessage(ToWorker.Over.class, this::onOver)
                .onMessage(ToWorker.Refused.class, this::onRefused)
                .onMessage(Reachability.class, this::onReachability)
                .onMessageEquals(Timer.AGAIN, this::onAgain)
                .onMessageEquals(Timer.LOST, this::onLost)
                .onMessageEquals(Timer.OVER, () -> end(SwarmWorker.Ending.OVER))
                .build();
    }

    private Behavior<ToWorker> onUp() {
        timers.startTimerWithFixedDelay(Timer.AGAIN, AGAIN);
        return onAgain();
    }

    private Behavior<ToWorker> onAgain() {
        if (order.isEmpty()) {
            SwarmWorker.Settings settings = part.settings();
            coordinator.tell(new ToCoordinator.Enlist(
                    part.name(),
                    settings.build(),
                    settings.slots(),
                    getContext().getSelf()));
        } else {
            String known = order.get().id();
            runs.spool().all().keySet().forEach(this::tell);
            coordinator.tell(new ToCoordinator.Holds(part.name(), known, runs.underWay(known)));
        }
        return this;
    }

    private Behavior<ToWorker> onOrder(ToWorker.Order given) {
        if (order.isEmpty()) {
            part.news().accept("joined " + part.settings().coordinator());
            runs.spool().removeRanOut();
        }
        order = Optional.of(given);
        return onAgain();
    }

    private Behavior<ToWorker> onLease(ToWorker.Lease lease) {
        order.filter(known -> known.id().equals(lease.order()))
                .ifPresent(known -> lease.jobs().forEach(job -> runs.start(known, job)));
        return this;
    }

    private Behavior<ToWorker> onMade(Made made) {
        tell(made.place());
        return endIfOver();
    }

    private void tell(Spool.Place place) {
        boolean isIts = order.filter(known -> known.id().equals(place.order())).isPresent();
        if (isIts && runs.spool().has(place)) {
            ResultParts.of(
                            part.name(),
                            place.order(),
                            place.job(),
                            runs.spool().all().get(place))
                    .forEach(coordinator::tell);
        }
    }

    private Behavior<ToWorker> onKept(ToWorker.Kept kept) {
        runs.spool().remove(new Spool.Place(kept.order(), kept.job()));
        return endIfOver();
    }

    /** A run that is under way may have a broken variant, of which the swarm has to hear. */
    private Behavior<ToWorker> onOver(ToWorker.Over over) {
        if (!runs.isGivenUp()) {
            runs.giveUp();
            timers.startSingleTimer(Timer.OVER, LAST_RESULTS_MAX);
        }
        return endIfOver();
    }

    private Behavior<ToWorker> endIfOver() {
        boolean isOver = runs.isGivenUp()
                && order.map(known -> runs.isSettled(known.id())).orElse(true);
        return isOver ? end(SwarmWorker.Ending.OVER) : this;
    }

    private Behavior<ToWorker> onRefused(ToWorker.Refused refused) {
        part.news().accept("refused: " + refused.reason());
        return end(SwarmWorker.Ending.REFUSED);
    }

    private Behavior<ToWorker> onReachability(Reachability changed) {
        if (!changed.event().member().address().equals(coordinatorAddress)) {
            return this; // another worker, which is the coordinator's concern
        }
        if (changed.event() instanceof ClusterEvent.UnreachableMember) {
            timers.startSingleTimer(Timer.LOST, UNREACHABLE_MAX);
        } else {
            timers.cancel(Timer.LOST);
        }
        return this;
    }

    private Behavior<ToWorker> onLost() {
        part.news()
                .accept("lost " + part.settings().coordinator()
                        + "; keeping the results and trying to reconnect");
        return end(SwarmWorker.Ending.LOST);
    }

    private Behavior<ToWorker> end(SwarmWorker.Ending ending) {
        part.ending().complete(ending);
        return Behaviors.stopped();
    }
}
