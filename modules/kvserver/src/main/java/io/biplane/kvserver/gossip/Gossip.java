package io.biplane.kvserver.gossip;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.NodeId;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kvserver.gossip.GossipProtocol.Exchange;
import io.biplane.kvserver.gossip.GossipProtocol.News;
import io.biplane.kvserver.gossip.GossipProtocol.Sender;
import io.biplane.kvserver.liveness.LivenessRecord;
import io.biplane.kvserver.liveness.NodeLiveness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Spreads what every node has to know, and learns it from others. Mutable: which changes were
 * passed on.
 */
public final class Gossip extends AbstractBehavior<Gossip.Command> {
    /** Name under which peers reach it. */
    public static final String SERVICE = "gossip";

    /**
     * Peers a round. Source: CockroachDB {@code gossip.minPeers}: a node keeps at least 3 links.
     */
    private static final int PEERS = 3;

    /**
     * Source: CockroachDB {@code gossip.defaultStallInterval} and {@code cullInterval}: seconds.
     */
    private static final long INTERVAL_NANOS = 1_000_000_000L;

    private final GossipSetup setup;
    private final SimRandom random;
    private final ClockDoor door;
    private final Rumors rumors = new Rumors();

    /** What it understands. */
    public interface Command {}

    @TraceName("gossip.round")
    private enum Round implements Command {
        INSTANCE
    }

    /** Something has changed here that others have to know at once. */
    @TraceName("gossip.changed")
    private record Changed(List<LivenessRecord> liveness, List<NodeDescriptor> descriptors)
            implements Command {}

    private Gossip(
            ActorContext<Command> context, TimerScheduler<Command> timers, GossipSetup setup) {
        super(context);
        this.setup = setup;
        this.random = setup.services().random("gossip");
        this.door = new ClockDoor(setup.clock(), setup.services()::emit, SERVICE);
        ActorRef<Command> self = context.getSelf();
        setup.liveness().onChange(view -> {
            List<LivenessRecord> news = rumors.of(view, setup.clock().peek());
            if (!news.isEmpty()) {
                self.tell(new Changed(news, List.of()));
            }
        });
        setup.nodes().onNews(news -> self.tell(new Changed(List.of(), List.of(news))));
        setup.nodes()
                .descriptor(setup.self())
                .filter(own -> own.startedAtNanos() > 0)
                .ifPresent(own -> self.tell(new Changed(List.of(), List.of(own))));
        // Nodes do not speak in step: the first round comes at a drawn instant.
        timers.startTimerWithFixedDelay(
                Round.INSTANCE,
                Round.INSTANCE,
                Duration.ofNanos(random.nextLong(INTERVAL_NANOS)),
                Duration.ofNanos(INTERVAL_NANOS));
    }

    /** The gossip of a node; binds itself as service {@value #SERVICE}. */
    public static Behavior<Command> create(GossipSetup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            setup.services().transport().bind(SERVICE, context.getSelf());
            return new Gossip(context, timers, setup);
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessageEquals(Round.INSTANCE, this::onRound)
                .onMessage(Changed.class, this::onChanged)
                .onMessage(Exchange.class, this::onExchange)
                .onMessage(News.class, this::onNews)
                .build();
    }

    private Knowledge knowledge() {
        return Knowledge.of(setup.liveness().current().records(), setup.nodes().descriptors());
    }

    private Sender sender() {
        return new Sender(
                setup.self(), setup.services().hostName(), setup.clock().now());
    }

    private List<NodeId> draw() {
        List<NodeId> left = new ArrayList<>(setup.nodes().peers());
        List<NodeId> drawn = new ArrayList<>(PEERS);
        while (drawn.size() < PEERS && !left.isEmpty()) {
            drawn.add(left.remove(random.nextInt(left.size())));
        }
        return drawn;
    }

    private Behavior<Command> onRound() {
        if (Buggify.at(BuggifyPoint.GOSSIP_SKIPPED)) {
            return this;
        }
        Knowledge known = knowledge();
        Exchange exchange = new Exchange(
                sender(), known.records(), known.summary(), setup.stores().all());
        draw().forEach(peer -> setup.nodes().send(peer, SERVICE, exchange));
        strangers()
                .forEach(address -> setup.services().transport().send(address, SERVICE, exchange));
        return this;
    }

    /**
     * Addresses of the start at which no node is known, while a peer is not connected: it may have
     * moved there, and know none of the present addresses. Source: CockroachDB
     * {@code gossip.bootstrap}, while gossip is stalled.
     */
    private List<String> strangers() {
        AddressBook nodes = setup.nodes();
        List<String> strangers = setup.join().stream()
                .filter(address -> nodes.nodeAt(address).isEmpty())
                .toList();
        return strangers.isEmpty() || isWithAll() ? List.of() : strangers;
    }

    private boolean isWithAll() {
        return setup.nodes().peers().stream()
                .allMatch(
                        peer -> setup.nodes().isConnected(peer, setup.services().transport()));
    }

    private Behavior<Command> onChanged(Changed changed) {
        News news = new News(sender(), changed.liveness(), changed.descriptors(), List.of());
        draw().forEach(peer -> setup.nodes().send(peer, SERVICE, news));
        return this;
    }

    private Behavior<Command> onExchange(Exchange exchange) {
        if (!isPlausible(exchange.from())) {
            return this;
        }
        exchange.stores().forEach(setup.stores()::learn);
        Knowledge known = knowledge();
        News news = new News(
                sender(),
                known.recordsAhead(exchange.liveness()),
                known.descriptorsAhead(exchange.descriptors()),
                known.behind(exchange.descriptors()));
        boolean isNothing = news.liveness().isEmpty()
                && news.descriptors().isEmpty()
                && news.wanted().isEmpty();
        if (!isNothing) {
            answer(exchange.from(), news);
        }
        hear(known.recordsBehind(exchange.liveness()));
        return this;
    }

    private Behavior<Command> onNews(News news) {
        if (!isPlausible(news.from())) {
            return this;
        }
        news.descriptors().forEach(setup.nodes()::add);
        hear(knowledge().recordsBehind(news.liveness()));
        List<NodeDescriptor> wanted = news.wanted().stream()
                .flatMap(node -> setup.nodes().descriptor(node).stream())
                .toList();
        if (!wanted.isEmpty()) {
            answer(news.from(), new News(sender(), List.of(), wanted, List.of()));
        }
        return this;
    }

    private void hear(List<LivenessRecord> records) {
        if (!records.isEmpty()) {
            setup.listener().tell(new NodeLiveness.Heard(records));
        }
    }

    private void answer(Sender to, GossipProtocol message) {
        setup.services().transport().send(to.address(), SERVICE, message);
    }

    private boolean isPlausible(Sender from) {
        return door.admits(from.sentAt(), from.node());
    }
}
