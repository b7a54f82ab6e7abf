package io.biplane.scenario.timeline;

import io.biplane.base.random.Latency;

import java.util.List;
import java.util.OptionalInt;

/** Faults of links between machines. Each is a rule of the network, which ends alone. */
public sealed interface NetworkFault extends Verb {
    @Override
    default boolean outlivesProcess() {
        return !(this instanceof DropConnections);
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
        return !(this instanceof Partition || this instanceof OneWay)
                && sides().size() == 2
                && sides().stream().allMatch(side -> Target.GroupKind.ALL_NODES.isAllOf(side))
                && sides().get(0).toString().equals(sides().get(1).toString());
    }

    /** Whether nothing passes the links that it is on, for as long as it lasts. */
    default boolean cutsItsLinks() {
        return this instanceof SlowNetwork slow ? slow.spoiledFraction() >= 1 : outlivesProcess();
    }

    /**
     * {@code partition}: no packet passes between any two of the sides.
     *
     * @param clientsSide number of the side on which clients are; empty: they reach every node
     */
    record Partition(List<List<Target>> sides, OptionalInt clientsSide) implements NetworkFault {
        public static final VerbFacts FACTS =
                new VerbFacts("partition", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public Partition {
            sides = sides.stream().map(List::copyOf).toList();
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            String clients = clientsSide.isEmpty()
                    ? ""
                    : ", clients with " + String.join(",", names.get(clientsSide.getAsInt()));
            return labelled(names, " | ") + clients;
        }
    }

    /** {@code one_way}: packets from one side to the other are lost, the way back is open. */
    record OneWay(List<Target> from, List<Target> to) implements NetworkFault {
        public static final VerbFacts FACTS =
                new VerbFacts("one_way", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public OneWay {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(from, to);
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, " > ");
        }
    }

    /** {@code isolate}: no packet between the nodes and all others, clients included. */
    record Isolate(List<Target> nodes) implements NetworkFault {
        public static final VerbFacts FACTS =
                new VerbFacts("isolate", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public Isolate {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(nodes);
        }
    }

    /**
     * {@code partition_ring}: each node reaches its nearest neighbours in a ring alone; so each
     * reaches a majority, and no two the same.
     */
    record PartitionRing(List<Target> nodes) implements NetworkFault {
        public static final VerbFacts FACTS = new VerbFacts(
                "partition_ring", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        /** Of fewer nodes in a ring each is a neighbour of all others. */
        public static final int NODES_MIN = 4;

        public PartitionRing {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(nodes);
        }
    }

    /** {@code hold_packets}: packets between the two sides wait, and arrive at once in the end. */
    record HoldPackets(List<Target> from, List<Target> to) implements NetworkFault {
        public static final VerbFacts FACTS =
                new VerbFacts("hold_packets", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public HoldPackets {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(from, to);
        }
    }

    /**
     * {@code drop_connections}: what is sent over the connections there are between the two sides
     * vanishes, and neither end is told.
     */
    record DropConnections(List<Target> from, List<Target> to) implements NetworkFault {
        public static final VerbFacts FACTS = new VerbFacts(
                "drop_connections", VerbFacts.Course.MOMENT, true, VerbFacts.Effect.NONE);

        public DropConnections {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(from, to);
        }
    }

    /**
     * {@code slow_network}: packets between the two sides, both ways, take longer and may be lost.
     *
     * @param burstNanos mean length of the times in which all are lost; 0 when each is lost for
     *     itself
     * @param bytesPerSecond what passes each way, for all pairs of machines together; 0 for as much
     *     as before
     */
    record SlowNetwork(
            List<Target> from,
            List<Target> to,
            Latency extra,
            double lossFraction,
            long burstNanos,
            long bytesPerSecond,
            LinkNoise noise)
            implements NetworkFault {
        public static final VerbFacts FACTS =
                new VerbFacts("slow_network", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public SlowNetwork {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(from, to);
        }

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
            String narrow = bytesPerSecond == 0 ? "" : " at " + Amounts.bandwidth(bytesPerSecond);
            return NetworkFault.super.label(names)
                    + slower
                    + lossy
                    + bursts
                    + narrow
                    + noise.label();
        }
    }
}
