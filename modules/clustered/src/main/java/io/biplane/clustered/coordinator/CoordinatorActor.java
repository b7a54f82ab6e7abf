package io.biplane.clustered.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.Join;
import akka.cluster.typed.Subscribe;

import io.biplane.clustered.message.ResultParts;
import io.biplane.clustered.message.ToCoordinator;
import io.biplane.clustered.message.ToWorker;
import io.biplane.runner.swarm.SwarmRun;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The coordinator's guardian. It is the first member of the cluster and the only one that downs
 * others: a worker that cannot be reached for a while has lost its leases, however many other
 * workers it can see.
 */
final class CoordinatorActor extends AbstractBehavior<ToCoordinator> {
    /** Behind the failure detector's own patience. */
    private static final Duration UNREACHABLE_MAX = Duration.ofSeconds(3);
    /** For each run that is made, one that waits, so that no processor waits for the network. */
    private static final int LEASES_PER_SLOT = 2;

    private static final Duration GOODBYE = Duration.ofSeconds(5);
    private static final Duration GOODBYE_AGAIN = Duration.ofSeconds(1);

    /** All is over, or given up. */
    enum Close implements ToCoordinator {
        NOW,
        /** Who has not gone by now is not waited for. */
        AT_LAST
    }

    private record Reachability(ClusterEvent.ReachabilityEvent event) implements ToCoordinator {}

    private record Gone(Member member) implements ToCoordinator {}

    private record Left(String worker) implements ToCoordinator {}

    /** A worker that takes part. */
    private record Enlisted(ActorRef<ToWorker> actor, int slots) {}

    private final SwarmCoordinator.Work work;
    private final Results results;
    private final TimerScheduler<ToCoordinator> timers;
    private final TreeMap<String, Enlisted> workers = new TreeMap<>();
    private final TreeMap<String, ResultParts> arriving = new TreeMap<>();
    private boolean closing;

    private CoordinatorActor(
            ActorContext<ToCoordinator> context,
            TimerScheduler<ToCoordinator> timers,
            SwarmCoordinator.Work work,
            Results results) {
        super(context);
        this.timers = timers;
        this.work = work;
        this.results = results;
        Cluster cluster = Cluster.get(context.getSystem());
        cluster.subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(
                                ClusterEvent.ReachabilityEvent.class, Reachability::new),
                        ClusterEvent.ReachabilityEvent.class));
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
    }

    static Behavior<ToCoordinator> create(SwarmCoordinator.Work work, Results results) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new CoordinatorActor(context, timers, work, results)));
    }

    @Override
    public Receive<ToCoordinator> createReceive() {
        return newReceiveBuilder()
                .onMessage(ToCoordinator.Ended.class, this::onEnded)
                .onMessage(ToCoordinator.Holds.class, this::onHolds)
                .onMessage(ToCoordinator.Enlist.class, this::onEnlist)
                .onMessage(Left.class, this::onLeft)
                .onMessage(Reachability.class, this::onReachability)
                .onMessage(Gone.class, this::onGone)
                .onMessageEquals(Close.NOW, this::onClose)
                .onMessageEquals(Close.AT_LAST, Behaviors::stopped)
                .build();
    }

    private Behavior<ToCoordinator> onEnlist(ToCoordinator.Enlist wish) {
        if (!wish.build().equals(work.build())) {
            results.refused(wish.worker(), wish.build());
            wish.from()
                    .tell(new ToWorker.Refused("the swarm is run by build " + work.build()
                            + ", this is " + wish.build()
                            + "; a seed may come to another result in another build, so start"
                            + " the worker from the swarm's"));
            return this;
        }
        if (closing) {
            wish.from().tell(new ToWorker.Over(work.order().id()));
            return this;
        }
        if (!workers.containsKey(wish.worker())) {
            results.joined(wish.worker(), wish.slots());
        } else {
            // It came back with another system before the old one was found to be gone.
            getContext().unwatch(workers.get(wish.worker()).actor());
        }
        workers.put(wish.worker(), new Enlisted(wish.from(), wish.slots()));
        getContext().watchWith(wish.from(), new Left(wish.worker()));
        // What it had before, it makes or has made: it says so, or takes it again.
        work.leases().giveBack(wish.worker());
        wish.from().tell(work.order());
        supply();
        return this;
    }

    private Behavior<ToCoordinator> onEnded(ToCoordinator.Ended ended) {
        if (!ended.order().equals(work.order().id())) {
            return this;
        }
        Optional<SwarmRun> run = arriving.computeIfAbsent(
                        ended.worker(), first -> new ResultParts())
                .add(ended);
        if (run.isEmpty()) {
            return this;
        }
        arriving.remove(ended.worker());
        if (work.leases().endBy(ended.worker(), ended.job())) {
            results.ended(ended.job(), run.get());
        }
        Enlisted worker = workers.get(ended.worker());
        if (worker != null && !results.hasLostAny()) {
            worker.actor().tell(new ToWorker.Kept(ended.order(), ended.job()));
        }
        supply();
        return this;
    }

    /** Each worker gets as many runs as it can make, the lowest numbers first. */
    private void supply() {
        if (closing) {
            return;
        }
        workers.forEach((name, worker) -> {
            int wanted = worker.slots() * LEASES_PER_SLOT
                    - work.leases().heldBy(name).size();
            tell(worker, work.leases().take(name, Math.max(0, wanted)));
        });
    }

    private void tell(Enlisted worker, List<Integer> jobs) {
        if (!jobs.isEmpty()) {
            worker.actor()
                    .tell(new ToWorker.Lease(
                            work.order().id(),
                            jobs.stream().map(work.jobs()::apply).toList()));
        }
    }

    private Behavior<ToCoordinator> onHolds(ToCoordinator.Holds told) {
        Enlisted worker = workers.get(told.worker());
        if (worker != null && told.order().equals(work.order().id())) {
            tell(
                    worker,
                    work.leases().heldBy(told.worker()).stream()
                            .filter(job -> !told.jobs().contains(job))
                            .toList());
            // More may have been opened since it last got any.
            supply();
        }
        return this;
    }

    private Behavior<ToCoordinator> onLeft(Left left) {
        workers.remove(left.worker());
        arriving.remove(left.worker());
        work.leases().giveBack(left.worker());
        results.left(left.worker());
        supply();
        return closing && workers.isEmpty() ? Behaviors.stopped() : this;
    }

    private Behavior<ToCoordinator> onReachability(Reachability changed) {
        Member member = changed.event().member();
        if (changed.event() instanceof ClusterEvent.UnreachableMember) {
            timers.startSingleTimer(member.uniqueAddress(), new Gone(member), UNREACHABLE_MAX);
        } else {
            timers.cancel(member.uniqueAddress());
        }
        return this;
    }

    private Behavior<ToCoordinator> onGone(Gone gone) {
        Cluster cluster = Cluster.get(getContext().getSystem());
        // Downing goes by address, at which the worker may have joined anew.
        for (Member member : cluster.state().getMembers()) {
            if (member.uniqueAddress().equals(gone.member().uniqueAddress())) {
                cluster.manager().tell(new Down(member.address()));
            }
        }
        return this;
    }

    private Behavior<ToCoordinator> onClose() {
        if (workers.isEmpty()) {
            return Behaviors.stopped();
        }
        if (!closing) {
            closing = true;
            timers.startTimerWithFixedDelay(Close.NOW, GOODBYE_AGAIN);
            timers.startSingleTimer(Close.AT_LAST, GOODBYE);
        }
        workers.values()
                .forEach(worker ->
                        worker.actor().tell(new ToWorker.Over(work.order().id())));
        return this;
    }
}
