package io.biplane.testbed.client;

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
import io.biplane.node.health.Health;
import io.biplane.testbed.change.TestbedChange;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * Sends new connections to one virtual cluster to the nearest healthy nodes in turn. It asks every
 * node's {@code /health?ready=1} for that virtual cluster each interval; a check not answered
 * before the next one is due has failed, whatever is answered later. Source: HAProxy's
 * configuration manual, {@code inter}.
 */
final class Frontend extends AbstractBehavior<Frontend.Command> {
    private final HostServices services;
    private final String virtualCluster;
    private final BackendPool pool;
    private final boolean redispatches;
    private final ActorRef<Health.Answer> answers;
    private final TreeSet<String> unanswered = new TreeSet<>();
    /** The number of the checks under way. */
    private int round;

    /** What a front end takes. */
    sealed interface Command permits LoadBalancer.Pick, Answered, Check {}

    @TraceName("load-balancer.answered")
    private record Answered(Health.Answer answer) implements Command {}

    @TraceName("load-balancer.check")
    private enum Check implements Command {
        INSTANCE
    }

    private Frontend(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            HostServices services,
            String virtualCluster,
            LoadBalancer.Backends backends) {
        super(context);
        this.services = services;
        this.virtualCluster = virtualCluster;
        this.pool = new BackendPool(backends.nodes());
        this.redispatches = backends.rules().redispatches();
        this.answers = context.messageAdapter(Health.Answer.class, Answered::new);
        long firstNanos = services.firstRoundNanos(
                "health-checks." + virtualCluster,
                backends.rules().checkInterval().toNanos());
        timers.startTimerWithFixedDelay(
                Check.INSTANCE,
                Check.INSTANCE,
                Duration.ofNanos(firstNanos),
                backends.rules().checkInterval());
    }

    /** A front end. */
    static Behavior<Command> create(
            HostServices services, String virtualCluster, LoadBalancer.Backends backends) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new Frontend(context, timers, services, virtualCluster, backends)));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(LoadBalancer.Pick.class, this::onPick)
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(Check.class, check -> onCheck())
                .build();
    }

    private Behavior<Command> onPick(LoadBalancer.Pick pick) {
        pick.replyTo()
                .tell(new LoadBalancer.Picked(
                        pick.attempt(),
                        pool.pick(pick.nearest(), redispatches ? pick.avoid() : "")));
        return this;
    }

    private Behavior<Command> onAnswered(Answered answered) {
        String node = answered.answer().node();
        if (answered.answer().check() == round && unanswered.remove(node)) {
            note(node, answered.answer().isOk());
        }
        return this;
    }

    private Behavior<Command> onCheck() {
        List.copyOf(unanswered).forEach(node -> note(node, false));
        unanswered.clear();
        round++;
        for (String node : pool.hosts()) {
            unanswered.add(node);
            services.transport()
                    .send(node, Health.SERVICE, new Health.Ready(virtualCluster, round, answers));
        }
        return this;
    }

    private void note(String node, boolean healthy) {
        if (pool.checked(node, healthy)) {
            services.emit(new TestbedChange.BackendMarked(virtualCluster, node, healthy));
        }
    }
}
