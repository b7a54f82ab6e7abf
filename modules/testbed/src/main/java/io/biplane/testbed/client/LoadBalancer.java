package io.biplane.testbed.client;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The load balancer's process: a {@link Frontend} for each virtual cluster that clients ask for,
 * since a node may serve one and not another. A front end begins to check nodes when the first
 * client asks.
 */
public final class LoadBalancer extends AbstractBehavior<LoadBalancer.Pick> {
    /** Service name on the balancer's host. */
    public static final String SERVICE = "lb";

    private final HostServices services;
    private final Backends backends;
    private final Map<String, ActorRef<Frontend.Command>> frontends = new TreeMap<>();

    /**
     * What it balances over.
     *
     * @param nodes hosts in their fixed order
     * @param rules how it does that
     */
    public record Backends(List<String> nodes, Rules rules) {
        public Backends {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * How it works.
     *
     * @param checkInterval HAProxy's {@code inter}: each node is asked so often
     * @param redispatches whether who comes back from a node is sent to another one
     */
    public record Rules(Duration checkInterval, boolean redispatches) {
        /** HAProxy's interval, which CockroachDB's generated haproxy.cfg keeps. */
        public static final Rules DEFAULT = new Rules(Duration.ofSeconds(2), true);
    }

    /**
     * Asks for a node to connect to.
     *
     * @param virtualCluster the client wants to reach
     * @param avoid a node that just failed, tried again only if no other is healthy; empty for none
     * @param attempt comes back with the answer
     * @param nearest the nodes in groups of equal distance from the client, the nearest first;
     *     empty if all are equally near
     */
    @TraceName("load-balancer.pick")
    public record Pick(
            String virtualCluster,

            String avoid,
            int attempt,
            List<List<String>> nearest,
            ActorRef<Picked> replyTo)
            implements Frontend.Command, WireMessage {}

    /** Answer to {@link Pick}: a host, or empty when no node is healthy. */
    @TraceName("load-balancer.picked")
    public record Picked(int attempt, Optional<String> host) implements WireMessage {}

    private LoadBalancer(ActorContext<Pick> context, HostServices services, Backends backends) {
        super(context);
        this.services = services;
        this.backends = backends;
        services.transport().bind(SERVICE, context.getSelf());
    }

    /** A balancer. */
    public static Behavior<Pick> create(HostServices services, Backends backends) {
        return Behaviors.setup(context -> new LoadBalancer(context, services, backends));
    }

    @Override
    public Receive<Pick> createReceive() {
        return ReceiveByClass.<Pick>builder()
                .onMessage(Pick.class, this::onPick)
                .build();
    }

    private Behavior<Pick> onPick(Pick pick) {
        frontends.computeIfAbsent(pick.virtualCluster(), this::open).tell(pick);
        return this;
    }

    private ActorRef<Frontend.Command> open(String virtualCluster) {
        return getContext()
                .spawn(
                        Frontend.create(services, virtualCluster, backends),
                        "frontend-" + virtualCluster);
    }
}
