package io.biplane.kernel.network;

import akka.actor.ActorRef;

import io.biplane.base.random.Latency;
import io.biplane.base.random.Streams;
import io.biplane.kernel.host.StreamMessage;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.network.TcpSender.Attempt;
import io.biplane.kernel.wire.ActorAddress;
import io.biplane.kernel.wire.WireCodecs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The simulated network: directed links between machines, in-order connections, and the rules that
 * break them.
 *
 * <p>A packet is judged as it is sent: first the rules in the order they were added, then the
 * link's loss, then its latency. What is on its way when a rule comes into force arrives; what
 * arrives at a machine without power is lost; what arrives where no process or service listens is
 * refused, and the sender learns of it over the same network.
 */
public final class Network {
    /** In the trace, why a message is lost whose connection was forgotten on the way. */
    public static final String FORGOTTEN = "forgotten";

    private final EventLoop loop;
    private final Streams streams;
    private final Topology topology = new Topology();
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final Rules rules;
    private final NetworkCounters counters = new NetworkCounters();
    private final AskReplies replies;
    /** Shown what reaches a process; empty while nobody looks, which costs nothing. */
    private final List<Consumer<PacketView>> arrivals = new ArrayList<>();

    private Link[][] links = new Link[0][];
    /** Whether some link loses packets by itself. */
    private boolean mayLose;
    /** Least time after which TCP sends again what is not acknowledged. */
    private long rtoMinNanos = TcpSender.RTO_MIN_NANOS;

    private final Framing framing;
    private final Connections connections = new Connections(this);

    /**
     * A network without machines.
     *
     * @param codecs of the messages it carries; without, it carries anything by reference
     * @param living finds the actors that run by their addresses
     * @param isChecking whether receivers get what is read from a message's bytes, not the message
     *     itself, so that nothing is shared by accident; costs time, changes nothing else
     */
    public Network(
            EventLoop loop,
            Streams streams,
            Optional<WireCodecs> codecs,
            Function<ActorAddress, Optional<akka.actor.typed.ActorRef<?>>> living,
            boolean isChecking) {
        this.loop = loop;
        this.streams = streams;
        this.rules = new Rules(loop);
        this.framing = new Framing(codecs, living, isChecking);
        this.replies = new AskReplies(loop);
    }

    // ------------------------------------------------------------------ topology

    /** Plugs a machine in. */
    public Endpoint plug(String name, String region, String zone) {
        Endpoint endpoint = new Endpoint(endpoints.size(), name, region, zone);
        endpoints.add(endpoint);
        return endpoint;
    }

    /** Sets the links within a zone. */
    public void withinZone(Latency latency) {
        change(() -> topology.among(Topology.Distance.ZONE, LinkSpec.of(latency)));
    }

    /** Sets the links between zones of a region. */
    public void betweenZones(Latency latency) {
        change(() -> topology.among(Topology.Distance.REGION, LinkSpec.of(latency)));
    }

    /** Sets the links between regions that have no setting of their own. */
    public void betweenRegions(Latency latency) {
        change(() -> topology.among(Topology.Distance.REGIONS, LinkSpec.of(latency)));
    }

    /**
     * Sets the links between machines of different sites, whatever their regions.
     *
     * @param areApart whether two machines, by name, are of different sites; symmetric, and the
     *     same whenever it is asked
     */
    public void betweenSites(BiPredicate<String, String> areApart, Latency latency) {
        change(() -> topology.betweenSites(areApart, LinkSpec.of(latency)));
    }

    /** Sets all links to the same. */
    public void everywhere(LinkSpec spec) {
        change(() -> topology.withinSites(spec));
    }

    /**
     * Sets the links between two regions, both ways; with one region twice, all links within it.
     */
    public void regions(String one, String other, Latency latency) {
        change(() -> topology.regions(one, other, LinkSpec.of(latency)));
    }

    /** Sets one directed link; before all other settings. Empty takes the setting back. */
    public void link(String from, String to, Optional<LinkSpec> spec) {
        change(() -> topology.link(endpoint(from).name(), endpoint(to).name(), spec));
    }

    /** The specification in force from one host to another. */
    public LinkSpec link(String from, String to) {
        return topology.between(endpoint(from), endpoint(to));
    }

    /** Loses a share of packets, 0 … 1, on all links that have no specification of their own. */
    public void loss(double share) {
        change(() -> topology.loss(share));
    }

    /**
     * Sets the least time after which TCP sends again what is not acknowledged.
     *
     * @param nanos above 0; by default 200 ms, as Linux has it
     */
    public void retransmitAfter(long nanos) {
        if (nanos <= 0) {
            throw new IllegalArgumentException("a timeout must be above 0, is " + nanos);
        }
        rtoMinNanos = nanos;
    }

    long rtoMinNanos() {
        return rtoMinNanos;
    }

    private void change(Runnable setting) {
        setting.run();
        mayLose = topology.mayLose();
        forEachLink(link -> link.spec(topology.between(link.from(), link.to())));
    }

    /** The endpoint of that name. */
    public Endpoint endpoint(String name) {
        for (Endpoint endpoint : endpoints) {
            if (endpoint.name().equals(name)) {
                return endpoint;
            }
        }
        throw new IllegalArgumentException("there is no host " + name);
    }

    Link link(Endpoint from, Endpoint to) {
        if (links.length < endpoints.size()) {
            Link[][] grown = new Link[endpoints.size()][];
            for (int i = 0; i < grown.length; i++) {
                Link[] row = i < links.length ? links[i] : new Link[0];
                grown[i] = java.util.Arrays.copyOf(row, endpoints.size());
            }
            links = grown;
        }
        Link link = links[from.index()][to.index()];
        if (link == null) {
            link = new Link(this, from, to, topology.between(from, to), streams);
            links[from.index()][to.index()] = link;
        }
        return link;
    }

    // ------------------------------------------------------------------ rules

    /** Puts a rule below TCP in force. */
    public ActiveRule add(String name, Rule rule) {
        return rules.add(name, rule);
    }

    /** Loses packets of links. */
    public ActiveRule lose(String name, Rule.Loss loss) {
        return rules.lose(name, loss);
    }

    /**
     * Lets so many bytes a second pass some links together, in equal shares; the rest waits with
     * its sender, and leaves at once when the rule ends.
     *
     * @param isNarrow whether it is about the link from a sender to a receiver, by name
     * @param bytesPerSecond above 0
     */
    public ActiveRule throttle(
            String name, BiPredicate<String, String> isNarrow, long bytesPerSecond) {
        return rules.throttle(
                name, new Bottleneck(loop, isNarrow, bytesPerSecond, this::passedBottleneck));
    }

    /** Has segments arrive twice. */
    public ActiveRule duplicate(String name, Rule.Copies copies) {
        return rules.duplicate(name, copies);
    }

    private void passedBottleneck(Bottleneck passed, Packet packet) {
        Link link = link(packet.from.endpoint(), packet.to);
        if (!rules.queue(link, packet, Optional.of(passed))) {
            depart(link, packet);
        }
    }

    /** The rules in force, in the order they are asked. */
    public List<ActiveRule> rules() {
        return rules.inForce();
    }

    /** Ends every rule. */
    public void heal() {
        rules().forEach(ActiveRule::end);
    }

    /** Cuts both directions between two groups of hosts; TCP sends again what is lost. */
    public ActiveRule partition(Collection<String> one, Collection<String> other) {
        return rules.partition(known(one), known(other));
    }

    /**
     * Holds back all packets between two groups of hosts, and lets them go at once when it ends. A
     * connection that its process gave up meanwhile is gone, with what it had sent.
     */
    public ActiveRule hold(Collection<String> one, Collection<String> other) {
        TreeSet<String> left = known(one);
        TreeSet<String> right = known(other);
        return rules.hold(left, right).onEnd(() -> connections.letGo(left, right));
    }

    /**
     * Whoever passes packets on between two groups of hosts, such as a firewall, forgets the
     * connections there are now: what is sent over them vanishes, while each end takes its own for
     * standing. New ones pass.
     */
    public void forgetConnections(Collection<String> one, Collection<String> other) {
        connections.forgetBetween(known(one), known(other));
    }

    /** A delay between two groups of hosts is over: TCP sends again what it would hold for long. */
    public void sendDelayedAgain(Collection<String> one, Collection<String> other) {
        connections.across(known(one), known(other)).forEach(link -> link.sendDelayedAgain(rules));
    }

    void forEachLink(Consumer<Link> action) {
        for (Link[] row : links) {
            for (Link link : row) {
                if (link != null) {
                    action.accept(link);
                }
            }
        }
    }

    /** Cuts one direction: every packet that {@code from} sends to {@code to} is lost. */
    public ActiveRule oneWay(Collection<String> from, Collection<String> to) {
        return rules.lose("one-way", known(from), known(to), 1);
    }

    /** Cuts one direction between two hosts. */
    public ActiveRule oneWay(String from, String to) {
        return oneWay(List.of(from), List.of(to));
    }

    /** Cuts a host off from all others, both ways. */
    public ActiveRule isolate(String host) {
        endpoint(host);
        return rules.lose(
                "isolate(" + host + ")",
                (from, to) -> from.equals(host) || to.equals(host) ? 1 : 0);
    }

    /** Delays everything that one group sends to another by a fixed time, in order. */
    public ActiveRule delay(Collection<String> from, Collection<String> to, long nanos) {
        return rules.delay(known(from), known(to), nanos);
    }

    /** Loses a share, 0 … 1, of the packets that one group sends to another. */
    public ActiveRule lose(Collection<String> from, Collection<String> to, double probability) {
        return rules.lose("lose", known(from), known(to), probability);
    }

    private TreeSet<String> known(Collection<String> hosts) {
        hosts.forEach(this::endpoint);
        return new TreeSet<>(hosts);
    }

    /** What the network has done so far. */
    public NetworkCounters counters() {
        return counters;
    }

    // ------------------------------------------------------------------ sending

    /** Prepares a message to a service of another host; {@link #send} sends it. */
    public Packet toService(Peer from, Endpoint to, String service, Object message, long wanted) {
        Object carried = framing.carried(out -> out.service(service), message);
        return new Packet.ForService(this, from, to, service, carried, wanted);
    }

    /** Prepares the outcome of an ask, see {@code SimulationContext.carryReply}. */
    public Packet toAsker(
            Peer from, Peer asker, Object outcome, Consumer<Object> arrive, Runnable timeOut) {
        AskReply reply = replies.open(asker, () -> loop.ready(asker, timeOut));
        Object carried = framing.carried(out -> out.service(""), outcome);
        return new Packet.ForAsker(this, from, asker, carried, arrive, reply);
    }

    /** Prepares a message to an actor of another process; {@link #send} sends it. */
    public Packet toActor(
            Peer from, Peer target, ActorRef receiver, Object message, ActorRef sender) {
        Object carried = framing.carried(out -> out.actor(receiver.path()), message);
        Optional<AskReply> reply = replies.ifReply(target, receiver, carried);
        return new Packet.ForActor(this, from, target, receiver, carried, sender, reply);
    }

    /** A running task answered an ask of {@code asker}, whose time-out was due at that instant. */
    public void askAnswered(Peer asker, long timeoutAtNanos) {
        replies.answered(asker, timeoutAtNanos);
    }

    Framing framing() {
        return framing;
    }

    EventLoop loop() {
        return loop;
    }

    void dropWaiting(Link link) {
        rules.reset(link);
    }

    Connections connections() {
        return connections;
    }

    void refuse(Packet refused) {
        if (refused.from.isAlive()) {
            String host = refused.to.name();
            Peer self = refused.to.processOrNull();
            sendFrom(
                    refused.to,
                    new Packet.Lost(
                            this, self, refused.from, host, refused.service(), Optional.empty()));
        }
    }

    /**
     * Shows every message to {@code watcher} as it reaches a service or an actor of another host,
     * before anybody acts on it. Costs an object a message. What it throws stops the run.
     */
    public void onArrival(Consumer<PacketView> watcher) {
        arrivals.add(watcher);
    }

    /** A packet got to whom it is meant for: the two processes are connected. */
    void arrived(Packet packet) {
        if (!arrivals.isEmpty()) {
            PacketView view = packet.view(packet.from.hostName());
            arrivals.forEach(watcher -> watcher.accept(view));
        }
        connections.open(packet.from, packet.to.processOrNull());
    }

    /**
     * A damaged packet arrives. The receiver cannot tell what was in it, so it ends the connection,
     * and both sides learn of that.
     */
    void damaged(Packet packet) {
        framing.damage(packet::destination, packet.message(), streams.stream("network.damage"));
        counters.corrupt();
        packet.to.process().ifPresent(receiver -> connections.damaged(packet, receiver));
    }

    /** Ends the connection that a process has with {@code other}. */
    public void disconnect(Peer process, Endpoint other) {
        process.contact(other).ifPresent(peer -> connections.close(process, peer));
    }

    /** A process died while its machine stays up: every peer it spoke with gets a reset. */
    public void processDied(Peer dead) {
        connections.processDied(dead);
    }

    /** A machine lost power: nobody hears of it. */
    public void machineDied(Peer dead) {
        connections.machineDied(dead);
    }

    /** Sends a prepared packet. */
    public void send(Packet packet) {
        sendFrom(packet.from.endpoint(), packet);
    }

    private void sendFrom(Endpoint from, Packet packet) {
        Link link = link(from, packet.to);
        if (!arrivals.isEmpty()) {
            packet.bytes(); // counted now, while a handshake may still be part of it
        }
        rules.copy(link, packet);
        // A reset waits behind nothing.
        if (packet instanceof Packet.Lost || !rules.queue(link, packet, Optional.empty())) {
            depart(link, packet);
        }
    }

    Judgement judge(Packet packet) {
        return rules.judge(packet.view(packet.from.hostName()));
    }

    private void depart(Link link, Packet packet) {
        if (!rules.hasJudges()) {
            pass(link, packet, TcpSender.Passage.FREE);
            return;
        }
        Judgement judgement = rules.judge(packet.view(link.from().name()));
        // A stream's checksum finds damage, its numbers find copies and put it in order.
        boolean isStream = packet.message() instanceof StreamMessage;
        boolean inOrder = isStream || judgement.isInOrder();
        TcpSender.Passage passage =
                new TcpSender.Passage(judgement.delayNanos(), inOrder, judgement.reason());
        boolean isFound = judgement.isCorrupt() && (isStream || link.isPerSession());
        if (isFound || isStream && judgement.isDrop()) {
            link.tcp(packet).send(packet, passage, Attempt.LOST);
            return;
        }
        if (judgement.isDrop()) {
            link.dropped(packet, judgement.reason());
            return;
        }
        Packet travelling = judgement.isCorrupt() ? new Packet.Damaged(packet) : packet;
        pass(link, travelling, passage);
        for (int copy = 0; !isStream && copy < judgement.copies(); copy++) {
            pass(link, travelling.copy(travelling.message()), passage);
        }
    }

    /** Lets a message travel, by TCP where packets may be lost. */
    private void pass(Link link, Packet packet, TcpSender.Passage passage) {
        TcpSender tcp = link.tcp(packet);
        boolean isReset = packet instanceof Packet.Lost;
        Attempt first = isReset ? Attempt.OPEN : tcp.attempt(packet, passage);
        if (first == Attempt.OPEN && tcp.isClear() && isWhole(link.from(), packet.to)
                || isReset && loss(link.from(), packet.to) < 1) {
            int bytes = link.spec().bytesPerSecond() > 0 ? packet.bytes() : 0;
            link.schedule(tcp, packet, passage, link.arrival(bytes, passage.extraNanos()));
        } else if (!isReset) {
            tcp.send(packet, passage, first);
        } else if (rules.holds(link)) {
            link.hold(() -> pass(link, packet, passage));
        } else {
            // Nobody sends a reset again: it answers what is.
            link.lost(packet, reason(link.from(), packet.to));
        }
    }

    /** Whether no packet gets lost on the way, nor an answer on the way back. */
    private boolean isWhole(Endpoint from, Endpoint to) {
        return !mayLose && !rules.hasLosses() && to.isPowered()
                || loss(from, to) == 0 && loss(to, from) == 0;
    }

    /** Share of packets that is lost from one machine to another, 0 … 1. */
    public double loss(Endpoint from, Endpoint to) {
        if (!to.isPowered()) {
            return 1;
        }
        double passing = 1 - link(from, to).spec().lossProbability();
        return 1 - passing * rules.passing(from.name(), to.name());
    }

    /** What loses most packets from one machine to another, for the trace. */
    String reason(Endpoint from, Endpoint to) {
        return rules.reason(from.name(), to.name());
    }
}
