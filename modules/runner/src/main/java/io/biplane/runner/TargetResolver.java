package io.biplane.runner;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.random.SimRandom;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.runner.step.Spares;
import io.biplane.runner.step.StepEffects;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Target;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.PlacedRange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes a target means at the moment it is asked. */
final class TargetResolver {
    /** One of so many random splits is exactly at a row, the edge case of a border. Our choice. */
    private static final int SPLITS_PER_ROW_KEY = 4;

    private final Scenario scenario;
    private final TableRanges tables;
    private final SimClusters clusters;
    private final UnaryOperator<String> gatewayOf;
    private final Function<String, Optional<String>> coordinatorOf;
    private final Supplier<Optional<String>> stagedGateway;
    /** Streams of random numbers by name. */
    private final Function<String, SimRandom> streams;

    /** Ids of the file's steps; the empty one when a node has been drawn for no step. */
    private final Set<String> byChanceAlone = new TreeSet<>();

    /**
     * Over all clusters of a scenario.
     *
     * @param coordinatorOf node that runs a job, as {@code coordinator(…)} names it
     * @param stagedGateway gateway of the transaction that was staged at this instant
     * @param streams random numbers by the stream's name
     */
    TargetResolver(
            Scenario scenario,
            SimClusters clusters,
            Loads loads,
            Function<String, Optional<String>> coordinatorOf,
            Supplier<Optional<String>> stagedGateway,
            Function<String, SimRandom> streams) {
        this.stagedGateway = stagedGateway;
        this.coordinatorOf = coordinatorOf;
        this.scenario = scenario;
        this.clusters = clusters;
        this.tables = new TableRanges(scenario, clusters, loads);
        this.gatewayOf = loads::gatewayOf;
        this.streams = streams;
        scenario.timeline().forEach(step -> byChanceAlone.add(step.id()));
    }

    /**
     * Names of the nodes of each side, without repeats; empty when a role is held by nobody right
     * now. What leaves a choice is chosen after what does not, and among nodes that nothing else
     * names, so that two roles are two nodes where that is possible.
     *
     * @param asker id of the step that asks; what one draws shifts nothing that another does
     * @param legal nodes that may be drawn
     */
    Optional<List<List<String>>> resolve(
            String asker, List<List<Target>> sides, Predicate<SimNode> legal) {
        Draw draw = new Draw(asker, legal);
        Set<String> named = new TreeSet<>();
        Map<Target, List<String>> found = new LinkedHashMap<>();
        for (Choice choice : Choice.values()) {
            for (Target target : sides.stream().flatMap(List::stream).distinct().toList()) {
                if (Choice.of(target) == choice) {
                    Set<String> beside = beside(target, sides, found);
                    List<String> nodes = resolve(
                            target, new Others(named, beside, opposite(target, sides)), draw);
                    boolean mayBeNobody =
                            choice == Choice.REST || choice == Choice.MINORITY && !beside.isEmpty();
                    if (nodes.isEmpty() && !mayBeNobody) {
                        return Optional.empty();
                    }
                    found.put(target, nodes);
                    named.addAll(nodes);
                }
            }
        }
        return Optional.of(sides.stream()
                .map(side -> side.stream()
                        .flatMap(target -> found.get(target).stream())
                        .distinct()
                        .toList())
                .toList());
    }

    /**
     * Nodes that the step's other targets have come down to so far.
     *
     * @param named on any side
     * @param beside on the side of the target that is asked for
     * @param opposite clusters that groups on other sides name, which may be found later
     */
    private record Others(Set<String> named, Set<String> beside, List<SimCluster> opposite) {}

    private List<SimCluster> opposite(Target target, List<List<Target>> sides) {
        return sides.stream()
                .filter(side -> !side.contains(target))
                .flatMap(List::stream)
                .filter(other ->
                        other instanceof Target.Group group && !group.cluster().isEmpty())
                .map(other -> clusters.named(((Target.Group) other).cluster()))
                .toList();
    }

    private static Set<String> beside(
            Target target, List<List<Target>> sides, Map<Target, List<String>> found) {
        return sides.stream()
                .filter(side -> side.contains(target))
                .flatMap(List::stream)
                .flatMap(other -> found.getOrDefault(other, List.of()).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** How much choice a target leaves; those that leave none come first. */
    private enum Choice {
        NONE,
        FOLLOWER,
        DRAWN_IN_CLUSTER,
        DRAWN,
        MINORITY,
        REST;

        static Choice of(Target target) {
            if (target instanceof Target.Group group) {
                return switch (group.kind()) {
                    case ANY_NODE -> group.cluster().isEmpty() ? DRAWN : DRAWN_IN_CLUSTER;
                    case ANY_MINORITY -> MINORITY;
                    case OTHERS -> REST;
                    case ALL_NODES, LIVENESS_QUORUM, SYSTEM_QUORUM -> NONE;
                };
            }
            return target instanceof Target.OfRange range
                            && range.role() == Target.RangeRole.FOLLOWER
                    ? FOLLOWER
                    : NONE;
        }
    }

    /** The range a reference means; empty when there is none of that number. */
    Optional<PlacedRange> range(RangeRef reference) {
        if (reference instanceof RangeRef.OfTable table) {
            return tables.find(table);
        }
        if (reference instanceof RangeRef.OfSystem system) {
            SimCluster cluster = clusters.of(system.system());
            return Optional.of(new PlacedRange(
                    cluster,
                    switch (system.range()) {
                        case META -> cluster.metaRange();
                        case LIVENESS -> cluster.livenessRange();
                        case TABLES -> cluster.systemTablesRange();
                        case SYSTEM -> ownTables(cluster, clusters.within(system.system()));
                    }));
        }
        RangeRef.ById byId = (RangeRef.ById) reference;
        SimCluster cluster = clusters.named(byId.cluster());
        return cluster.range(new RangeId(byId.rangeId()))
                .map(range -> new PlacedRange(cluster, range));
    }

    /** Without virtualization they are the system's. */
    private RangeDescriptor ownTables(SimCluster cluster, String virtualCluster) {
        return cluster.ranges().stream()
                .filter(range -> nameWithin(cluster, range.id()).equals(virtualCluster + ".system"))
                .findFirst()
                .or(() -> cluster.storedTables()
                        .tenantOf(virtualCluster)
                        .filter(tenant -> !tenant.isSystem())
                        .map(tenant -> cluster.ranges(Span.of(TenantKeys.prefix(tenant)))
                                .getFirst()))
                .orElseGet(cluster::systemTablesRange);
    }

    TableRanges tables() {
        return tables;
    }

    /** Why one of some targets is refused, if its table's name is ambiguous. */
    Optional<String> ambiguity(Stream<Target> targets) {
        return targets.flatMap(target -> target instanceof Target.OfRange role
                        ? ambiguity(role.range()).stream()
                        : Stream.empty())
                .findFirst();
    }

    Optional<String> ambiguity(RangeRef range) {
        return range instanceof RangeRef.OfTable table ? tables.ambiguity(table) : Optional.empty();
    }

    /**
     * What people call a range: {@code main.kv/3}, {@code system.liveness}, {@code r7}, with the
     * cluster's name before it where there are several.
     *
     * @param rangeId {@code r7}, or {@code east.r7}
     */
    String nameOf(String rangeId) {
        SimCluster cluster = clusters.of(rangeId);
        RangeId id = RangeId.parse(clusters.within(rangeId));
        return cluster.fullName(nameWithin(cluster, id));
    }

    private String nameWithin(SimCluster cluster, RangeId id) {
        if (cluster.livenessRange().id().equals(id)) {
            return "system.liveness";
        }
        if (cluster.metaRange().id().equals(id)) {
            return "system.meta";
        }
        if (cluster.systemTablesRange().id().equals(id)) {
            return "system.tables";
        }
        return tables.nameOf(cluster, id)
                .or(() -> cluster.range(id)
                        .map(range -> keyspace(cluster, range.span().start())))
                .orElse(id.toString());
    }

    /**
     * Name of a range without tables of a load, by the key it begins with: {@code main.system},
     * {@code tenant.5}.
     */
    private static String keyspace(SimCluster cluster, Key start) {
        if (start.equals(Keyspace.SYSTEM_LOCAL.start())) {
            return "system.local";
        }
        if (start.equals(Keyspace.TENANTS_START)) {
            return "tenants";
        }
        return cluster.config().virtualClusters().stream()
                .map(VirtualClusterConfig::name)
                .filter(name -> cluster.config().virtualized()
                        && cluster.tableSpan(name, 0).start().startsWith(start)
                        && cluster.tableSpan(name, 0).start().compareTo(start) > 0)
                .findFirst()
                .map(name -> name + ".system")
                .orElseGet(() -> KeyPrinter.print(start)
                        .substring(1)
                        .toLowerCase(Locale.ROOT)
                        .replace('/', '.'));
    }

    /**
     * A key at which to split a table: one of its load's keys, or any integer between them.
     *
     * @param asker id of the step that asks
     */
    long splitKey(String asker, String table) {
        SimRandom random = streams.apply("scenario.split." + asker);
        long[] keys = TableRanges.loadKeys(scenario, table).sorted().toArray();
        if (keys.length == 0) {
            return random.nextLong();
        }
        long key = keys[random.nextInt(keys.length)];
        long width = keys[keys.length - 1] - keys[0];
        return width == 0 || random.nextInt(SPLITS_PER_ROW_KEY) == 0
                ? key
                : keys[0] + Long.remainderUnsigned(random.nextLong(), width);
    }

    private List<String> resolve(Target target, Others others, Draw draw) {
        if (target instanceof Target.Named one) {
            return List.of(one.node());
        }
        if (target instanceof Target.OfRange ofRange) {
            return range(ofRange.range())
                    .flatMap(range -> holder(ofRange.role(), range, others.named()))
                    .map(List::of)
                    .orElse(List.of());
        }
        if (target instanceof Target.Gateway gateway) {
            String node = gatewayOf.apply(gateway.load() + "-" + gateway.clientNumber());
            return node.isEmpty() ? List.of() : List.of(node);
        }
        if (target instanceof Target.StagedGateway) {
            return stagedGateway.get().stream().toList();
        }
        if (target instanceof Target.Coordinator coordinator) {
            return coordinatorOf.apply(coordinator.job()).stream().toList();
        }
        if (target instanceof Target.Kafka) {
            return List.of(clusters.kafka().host().name());
        }
        if (target instanceof Target.Clients clients) {
            return Loads.hostsOf(
                    clients.load(), scenario.load(clients.load()).orElseThrow().regions());
        }
        if (target instanceof Target.OfPlace place) {
            return names(nodesOf(place.cluster()).stream()
                    .filter(node -> Spares.isPlaceOf(node, place))
                    .toList());
        }
        return group((Target.Group) target, others, draw);
    }

    private Optional<String> holder(Target.RangeRole role, PlacedRange range, Set<String> named) {
        SimCluster cluster = range.cluster();
        return switch (role) {
            // A process that starts has no use of the leases of the last one.
            case LEASEHOLDER ->
                running(cluster, cluster.leaseholder(range.id()))
                        .filter(name ->
                                cluster.node(name).isReady() || cluster.serves(range.id(), name));
            case LEADER -> running(cluster, cluster.leader(range.id()));
            case FOLLOWER ->
                voters(range.descriptor())
                        .filter(node -> cluster.leaseholder(range.id())
                                .filter(node::equals)
                                .isEmpty())
                        .filter(node ->
                                cluster.leader(range.id()).filter(node::equals).isEmpty())
                        .filter(node -> running(cluster, Optional.of(node)).isPresent())
                        .filter(node -> !named.contains(cluster.nameOf(node)))
                        .map(cluster::nameOf)
                        .min(fromSeed(cluster));
        };
    }

    /**
     * By machine, round and round; each seed begins at the next. So a few seeds have each follower,
     * and all steps of one seed the same. Seeds that share a past share their follower.
     */
    private Comparator<String> fromSeed(SimCluster cluster) {
        List<String> machines = names(cluster.machines());
        return Comparator.comparingLong(name -> Math.floorMod(
                machines.indexOf(name) + 1 - cluster.simulation().seed(), machines.size()));
    }

    private static Optional<String> running(SimCluster cluster, Optional<NodeId> node) {
        return node.flatMap(cluster::nodeOf).filter(SimNode::isRunning).map(SimNode::name);
    }

    /** Those among which a group is found: of its cluster, or of all; none is decommissioned. */
    List<SimNode> membersOf(Target.Group group) {
        return nodesOf(group.cluster()).stream()
                .filter(node -> node.location().isMember())
                .toList();
    }

    private List<SimNode> nodesOf(String cluster) {
        return cluster.isEmpty() ? clusters.nodes() : clusters.named(cluster).nodes();
    }

    private List<String> group(Target.Group group, Others others, Draw draw) {
        Set<String> named = others.named();
        return switch (group.kind()) {
            case ALL_NODES -> names(membersOf(group));
            // A decommissioned node may still run, and has to be on some side of a cut.
            case OTHERS ->
                names(nodesOf(group.cluster()).stream()
                        .filter(node -> !named.contains(node.name()))
                        .toList());
            case ANY_NODE -> draw.of(facing(group, others), 1, named);
            case ANY_MINORITY ->
                (group.cluster().isEmpty()
                                ? clusters.all()
                                : List.of(clusters.named(group.cluster())))
                        .stream()
                                .flatMap(cluster -> minority(cluster, others, draw).stream())
                                .toList();
            case LIVENESS_QUORUM -> livenessQuorum(clusters.named(group.cluster()));
            case SYSTEM_QUORUM -> SystemQuorum.of(clusters.named(group.cluster()));
        };
    }

    /** One end of a link is drawn in the cluster of the other: no other sends anything there. */
    private List<SimNode> facing(Target.Group group, Others others) {
        List<SimCluster> faced = Stream.concat(
                        others.opposite().stream(),
                        others.named().stream()
                                .filter(host -> !others.beside().contains(host))
                                .map(host ->
                                        StepEffects.clusterOf(host, scenario.loads(), clusters)))
                .toList();
        return membersOf(group).stream()
                .filter(node -> faced.isEmpty()
                        || !group.cluster().isEmpty()
                        || faced.contains(clusters.of(node.name())))
                .toList();
    }

    /** As many nodes as the cluster can lose beside those that it lacks, and loses with them. */
    private static List<String> minority(SimCluster cluster, Others others, Draw draw) {
        List<SimNode> members = Availability.members(cluster);
        Set<String> away = Availability.unavailable(cluster);
        names(members).stream().filter(others.beside()::contains).forEach(away::add);
        int spared = (members.size() - 1) / 2
                - away.size()
                - Availability.former(cluster).size();
        away.addAll(others.named());
        return draw.of(members, Math.max(0, spared), away);
    }

    /**
     * Chance as one step has it. Each node draws a number in a stream of its own, and the lowest
     * are taken: so neither other steps nor nodes that cannot be meant shift who is.
     */
    private final class Draw {
        private final String asker;
        private final Predicate<SimNode> legal;

        Draw(String asker, Predicate<SimNode> legal) {
            this.asker = asker;
            this.legal = legal;
        }

        /** Running members that nothing else names; fewer when there are not so many. */
        List<String> of(List<SimNode> meant, int count, Set<String> named) {
            Map<String, Long> numbers = new TreeMap<>();
            meant.forEach(node -> numbers.put(node.name(), number(node)));
            // Who asks twice for any node does not want the same one.
            boolean takesTurns =
                    asker.isEmpty() ? byChanceAlone.add(asker) : !byChanceAlone.contains(asker);
            if (takesTurns && !meant.isEmpty()) {
                numbers.put(inTurn(meant).name(), Long.MIN_VALUE);
            }
            return meant.stream()
                    .filter(SimNode::isRunning)
                    .filter(node -> !named.contains(node.name()))
                    .filter(legal)
                    .map(SimNode::name)
                    .sorted(Comparator.comparing(numbers::get))
                    .limit(count)
                    .sorted()
                    .toList();
        }

        /**
         * Whose turn it is with this seed. A test has few seeds, which chance alone may keep from
         * the one node that matters: here seeds 1 to n have each of n nodes once, and so have the
         * next n. Each step has an order of its own. Source: Latin hypercube sampling.
         */
        private SimNode inTurn(List<SimNode> meant) {
            long seed = clusters.all().get(0).simulation().drawingSeed();
            long round = Math.floorDiv(seed - 1, meant.size());
            return meant.stream()
                    .sorted(Comparator.comparingLong(
                            node -> new SimRandom(round, asker + "." + node.name()).nextLong()))
                    .toList()
                    .get(Math.floorMod(seed - 1, meant.size()));
        }

        private long number(SimNode node) {
            return streams.apply("scenario.target." + asker + "." + node.name()).nextLong();
        }
    }

    /** As few voters as break the quorum of the liveness range, its leaseholder first. */
    private static List<String> livenessQuorum(SimCluster cluster) {
        RangeDescriptor range = cluster.livenessRange();
        return Stream.concat(cluster.leaseholder(range.id()).stream(), voters(range))
                .distinct()
                .flatMap(node -> cluster.nodeOf(node).stream())
                .map(SimNode::name)
                .limit((voters(range).count() + 1) / 2)
                .toList();
    }

    static Stream<NodeId> voters(RangeDescriptor range) {
        return range.replicas().stream()
                .filter(ReplicaDescriptor::isVoter)
                .map(ReplicaDescriptor::node);
    }

    private static List<String> names(List<SimNode> nodes) {
        return nodes.stream().map(SimNode::name).toList();
    }
}
