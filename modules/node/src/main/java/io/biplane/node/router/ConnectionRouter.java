package io.biplane.node.router;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.config.NodeView;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.connect.ConnectProtocol.WaitedEnough;
import io.biplane.sqlserver.connect.RoutingTable;
import io.biplane.sqlserver.cost.SqlCostModel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The SQL port of one node. Its state: connections that wait for the default target. */
public final class ConnectionRouter extends AbstractBehavior<ConnectProtocol.Command> {
    /**
     * Code of a connection nobody serves. Source: docs/reference/cockroachdb-virtual-clusters.md
     * §8.
     */
    private static final String NOT_SERVED = "08000";

    private static final String HINT =
            "Double check your \"-ccluster=\" connection option or your \"cluster:\" database name"
                    + " prefix.";

    private final Setup setup;
    private final TimerScheduler<ConnectProtocol.Command> timers;

    /**
     * In the order they came. They share the deadline of the first, as in CockroachDB's
     * {@code waitForTenantServer}.
     */
    private final List<ConnectProtocol.ToServer> waiting = new ArrayList<>();

    /**
     * What the gateway works by.
     *
     * @param routes kept up to date by the node
     * @param defaultWait how long a connection waits for the default target
     * @param costs CPU time of SQL work
     * @param services the machine
     */
    public record Setup(
            NodeView<RoutingTable> routes,
            Supplier<Duration> defaultWait,
            SqlCostModel costs,
            HostServices services) {}

    private ConnectionRouter(
            ActorContext<ConnectProtocol.Command> context,
            TimerScheduler<ConnectProtocol.Command> timers,
            Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
    }

    /** A gateway; binds itself as service {@link ConnectProtocol#SERVICE}. */
    public static Behavior<ConnectProtocol.Command> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            var self = context.getSelf();
            setup.services().transport().bind(ConnectProtocol.SERVICE, self);
            setup.routes().onChange(table -> self.tell(ConnectProtocol.RoutesChanged.INSTANCE));
            return new ConnectionRouter(context, timers, setup);
        }));
    }

    @Override
    public Receive<ConnectProtocol.Command> createReceive() {
        return ReceiveByClass.<ConnectProtocol.Command>builder()
                .onMessage(ConnectProtocol.Greet.class, this::onGreet)
                .onMessage(ConnectProtocol.Connect.class, this::onConnect)
                .onMessage(ConnectProtocol.Identify.class, this::onConnect)
                .onMessage(ConnectProtocol.Admit.class, this::onConnect)
                .onMessageEquals(ConnectProtocol.RoutesChanged.INSTANCE, this::onRoutesChanged)
                .onMessageEquals(WaitedEnough.INSTANCE, this::onWaitedEnough)
                .build();
    }

    private Behavior<ConnectProtocol.Command> onGreet(ConnectProtocol.Greet greet) {
        long workNanos = switch (greet.step()) {
            case TLS -> setup.costs().login().tlsNanos();
            case STARTUP, SASL_INITIAL -> setup.costs().login().scramNanos();
            case TCP, SSL_REQUEST -> 0;
        };
        setup.services().charge(workNanos);
        greet.replyTo().tell(new ConnectProtocol.Greeted(greet.step()));
        return this;
    }

    private Behavior<ConnectProtocol.Command> onConnect(ConnectProtocol.ToServer request) {
        switch (setup.routes().current().route(request.virtualCluster())) {
            case RoutingTable.To(var server) -> server.tell(request);
            case RoutingTable.Nowhere(String name) -> refuse(request, name);
            case RoutingTable.Drained _ -> request.replyTo().tell(ConnectProtocol.Refused.DRAINING);
            case RoutingTable.Wait _ -> {
                waiting.add(request);
                if (!timers.isTimerActive(WaitedEnough.INSTANCE)) {
                    timers.startSingleTimer(
                            WaitedEnough.INSTANCE, setup.defaultWait().get());
                }
            }
        }
        return this;
    }

    private Behavior<ConnectProtocol.Command> onRoutesChanged() {
        takeWaiting().forEach(this::onConnect);
        if (waiting.isEmpty()) {
            timers.cancel(WaitedEnough.INSTANCE);
        }
        return this;
    }

    private Behavior<ConnectProtocol.Command> onWaitedEnough() {
        for (ConnectProtocol.ToServer request : takeWaiting()) {
            refuse(request, setup.routes().current().target(request.virtualCluster()));
        }
        return this;
    }

    private List<ConnectProtocol.ToServer> takeWaiting() {
        List<ConnectProtocol.ToServer> taken = List.copyOf(waiting);
        waiting.clear();
        return taken;
    }

    private static void refuse(ConnectProtocol.ToServer request, String name) {
        request.replyTo()
                .tell(new ConnectProtocol.Refused(
                        NOT_SERVED, "service unavailable for target tenant (" + name + ")", HINT));
    }
}
