package io.biplane.scenario.timeline;

import io.biplane.base.random.Latency;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Role;
import io.biplane.scenario.timeline.VerbFacts.Trait;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Faults of links between machines. Each is a rule of the network, which ends alone. */
public sealed interface NetworkFault extends Verb {
    @Override
    default boolean outlivesProcess() {
        return facts().takesFor();
    }

    @Override
    default String label(List<List<String>> names) {
        return isOnAllLinks()
                ? name() + " among " + String.join(",", names.get(0))
                : labelled(names, " | ");
    }

    /**
     * Whether it is on each link between two nodes, of one cluster or of all: both its sides are
     * the same {@code all_nodes}. A cut or a loss one way never is; that is {@code isolate}.
     */
    default boolean isOnAllLinks() {
        boolean mayBe = switch (this) {
            case HoldPackets _, DropConnections _, SlowNetwork _ -> true;
            case Partition _, OneWay _, Isolate _, PartitionRing _ -> false;
        };
        return mayBe
                && sides().stream().allMatch(side -> Target.GroupKind.ALL_NODES.isAllOf(side))
                && sides().get(0).toString().equals(sides().get(1).toString());
    }

    /** How many of its sides, from the first, send packets that it acts on. */
    default int senderCount() {
        return switch (this) {
            case OneWay _ -> 1;
            case Partition _,
                    Isolate _,
                    PartitionRing _,
                    HoldPackets _,
                    DropConnections _,
                    SlowNetwork _ -> sides().size();
        };
    }

    /** Whether it may be on a link between a client and a node. */
    default boolean mayMeetClients() {
        boolean hasThem = switch (this) {
            case Isolate _ -> true;
            case Partition partition -> partition.clientsSide().isPresent();
            case OfTwoSides _, PartitionRing _ -> false;
        };
        return hasThem || targets().anyMatch(Target.Clients.class::isInstance);
    }

    /** Whether nothing passes the links that it is on, for as long as it lasts. */
    default boolean cutsItsLinks() {
        return cost() != Cost.NONE;
    }

    /** One of the links between two sides. */
    sealed interface OfTwoSides extends NetworkFault {
        List<Target> from();

        List<Target> to();

        @Override
        default List<List<Target>> sides() {
            return List.of(from(), to());
        }
    }

    /**
     * {@code partition}: no packet passes between any two of the sides.
     *
     * @param clients a target of the side on which clients are; empty: they reach every node
     */
    @Declared(
            word = "partition",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.LINKS,
            doc = "Cuts the network between groups of nodes, both ways.")
    record Partition(
            @Key(
                    name = "between",
                    form = Form.SIDES,
                    doc =
                            "Sides; no packet passes between any two of them. 'others' stands for all nodes not "
                                    + "named.")
            List<List<Target>> sides,

            @Key(
                    name = "clients",
                    form = Form.CLIENTS_SIDE,
                    otherwise = "everywhere",
                    doc =
                            "The nodes that clients and their load balancers can reach: all, or those on"
                                    + " the side of the named node.")
            Optional<Target> clients)
            implements NetworkFault {
        @Override
        public String label(List<List<String>> names) {
            OptionalInt side = clientsSide();
            return labelled(names, " | ")
                    + (side.isEmpty()
                            ? ""
                            : ", clients with " + String.join(",", names.get(side.getAsInt())));
        }

        /** Number of the side on which clients are; empty: they reach every node. */
        public OptionalInt clientsSide() {
            String beside = clients.map(Target::toString).orElse("");
            return IntStream.range(0, sides.size())
                    .filter(side ->
                            sides.get(side).stream().map(Target::toString).anyMatch(beside::equals))
                    .findFirst();
        }
    }

    /** {@code one_way}: packets from one side to the other are lost, the way back is open. */
    @Declared(
            word = "one_way",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.LINKS,
            doc = "Drops all packets from some nodes to others. Packets in the other direction"
                    + " pass, but TCP soon stalls there too for lack of acknowledgements.")
    record OneWay(
            List<Target> from,

            @Key(name = "to", form = Form.LINK_ENDS, doc = "Nodes that do not get them.")
            List<Target> to)
            implements OfTwoSides {
        @Override
        public String label(List<List<String>> names) {
            return labelled(names, " > ");
        }
    }

    /** {@code isolate}: no packet between the nodes and all others, clients included. */
    @Declared(
            word = "isolate",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NODES,
            doc = "Cuts a node off from everything, clients included.")
    record Isolate(List<Target> nodes) implements NetworkFault {
        @Override
        public List<List<Target>> sides() {
            return List.of(nodes);
        }
    }

    /**
     * {@code partition_ring}: each node reaches its nearest neighbours in a ring alone; so each
     * reaches a majority, and no two the same.
     */
    @Declared(
            word = "partition_ring",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.RING,
            doc = "Each node reaches only its nearest neighbours in a ring, so that each sees a"
                    + " different majority. Needs at least four nodes.")
    record PartitionRing(
            @Key(
                    name = "node",
                    form = Form.NODES,
                    otherwise = "all_nodes",
                    doc = "Nodes of the ring, in its order.")
            List<Target> nodes)
            implements NetworkFault {
        /** Of fewer nodes in a ring each is a neighbour of all others. */
        public static final int NODES_MIN = 4;

        @Override
        public List<List<Target>> sides() {
            return List.of(nodes);
        }
    }

    /** {@code hold_packets}: packets between the two sides wait, and arrive at once in the end. */
    @Declared(
            word = "hold_packets",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.LINKS,
            traits = Trait.NO_SHORTHAND,
            doc =
                    "Delays all packets in both directions, and releases them at once when the fault ends.")
    record HoldPackets(List<Target> from, List<Target> to) implements OfTwoSides {}

    /**
     * {@code drop_connections}: what is sent over the connections there are between the two sides
     * vanishes, and neither end is told.
     */
    @Declared(
            word = "drop_connections",
            role = Role.FAULT,
            course = Course.MOMENT,
            cost = Cost.NONE,
            traits = Trait.NO_SHORTHAND,
            doc = "A firewall forgets the open connections: data sent over them vanishes, and"
                    + " each end considers its connection open until it times out. New connections"
                    + " work.")
    record DropConnections(List<Target> from, List<Target> to) implements OfTwoSides {}

    /**
     * {@code slow_network}: packets between the two sides, both ways, take longer and may be lost.
     *
     * @param burstNanos mean length of the times in which all are lost; 0 when each is lost for
     *     itself
     * @param bandwidth bytes a second that pass each way, for all pairs of machines together; empty
     *     for as much as before
     */
    @Declared(
            word = "slow_network",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            traits = Trait.NO_SHORTHAND,
            doc = "Makes links slow, lossy or narrow, or makes them reorder, duplicate or"
                    + " corrupt packets, in both directions.")
    record SlowNetwork(
            List<Target> from,
            List<Target> to,

            @Key(
                    name = "extra",
                    form = Form.DELAY,
                    isDrawn = true,
                    otherwise = "0ms",
                    doc = "Latency added to each packet.")
            Latency extra,

            @Key(
                    name = "loss",
                    form = Form.SHARE,
                    isDrawn = true,
                    otherwise = "0%",
                    doc = "Share of packets lost and sent again.")
            double lossFraction,

            @Key(
                    name = "burst",
                    form = Form.DURATION,
                    isDrawn = true,
                    otherwise = "0s",
                    doc =
                            "Mean length of the bursts in which all packets are lost; their total share"
                                    + " is 'loss'. With 0s, each packet is lost independently.")
            long burstNanos,

            @Key(
                    name = "bandwidth",
                    form = Form.BANDWIDTH,
                    isDrawn = true,
                    doc =
                            "Bandwidth in each direction, shared by all pairs of machines between the two sides.")
            Optional<Long> bandwidth,

            LinkNoise noise)
            implements OfTwoSides {
        /** Share of packets that does not arrive whole, 0 … 1. */
        public double spoiledFraction() {
            return noise.corruptFraction() == 0
                    ? lossFraction
                    : 1 - (1 - lossFraction) * (1 - noise.corruptFraction());
        }

        @Override
        public String label(List<List<String>> names) {
            String slower = extra.isZero() ? "" : " by " + Amounts.latency(extra);
            String lossy = lossFraction == 0 ? "" : " with loss " + Amounts.share(lossFraction);
            String bursts = burstNanos == 0 ? "" : " in bursts of " + Amounts.duration(burstNanos);
            String narrow =
                    bytesPerSecond() == 0 ? "" : " at " + Amounts.bandwidth(bytesPerSecond());
            return OfTwoSides.super.label(names) + slower + lossy + bursts + narrow + noise.label();
        }

        /** 0 for as much as before. */
        public long bytesPerSecond() {
            return bandwidth.orElse(0L);
        }

        @Override
        public Cost cost() {
            return spoiledFraction() >= 1 ? Cost.LINKS : Cost.NONE;
        }

        @Override
        public Optional<String> weakness() {
            return extra.isZero() && lossFraction == 0 && bytesPerSecond() == 0 && noise.isNone()
                    ? Optional.of(
                            "it has no 'extra', 'loss', 'bandwidth', 'reorder', 'duplicate' or 'corrupt'")
                    : Optional.empty();
        }
    }
}
