package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.change.NodeState;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.zone.Conjunction;
import io.biplane.settings.zone.SpanConfig;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds ranges that do not obey their zones although the live nodes would allow it. It shares no
 * code with the allocator that it checks. Source: CockroachDB's span config conformance report.
 */
@NullMarked
public final class ZoneConformance {
    private final SimCluster cluster;
    private final SpanConfigs configs;

    /** The nodes that could take a replica or a lease. */
    private final List<NodeId> live;

    private ZoneConformance(SimCluster cluster) {
        this.cluster = cluster;
        this.configs = cluster.storedTables().wantedConfigs();
        this.live = cluster.nodes().stream()
                .filter(node ->
                        node.isReady() && Availability.shown(cluster, node) == NodeState.LIVE)
                .flatMap(node -> node.id().stream())
                .toList();
    }

    /** A range and what is wrong with it, as the predicate of a sentence. */
    public record Violation(RangeDescriptor range, String problem) {}

    /** The first range in key order that does not obey its zone at this moment. */
    public static Optional<Violation> firstViolation(SimCluster cluster) {
        ZoneConformance conformance = new ZoneConformance(cluster);
        return cluster.ranges().stream()
                .flatMap(range ->
                        conformance
                                .problem(range)
                                .map(problem -> new Violation(range, problem))
                                .stream())
                .findFirst();
    }

    /** The first range of a table whose constraints ask for more nodes than are live. */
    public static Optional<Violation> firstShortfall(SimCluster cluster) {
        ZoneConformance conformance = new ZoneConformance(cluster);
        return cluster.ranges().stream()
                .flatMap(range -> conformance.shortfall(conformance.configs.of(range)).stream()
                        .filter(_ ->
                                cluster.storedTables().firstIn(range.span()).isPresent())
                        .map(problem -> new Violation(range, problem)))
                .findFirst();
    }

    private Optional<String> shortfall(SpanConfig config) {
        return Stream.concat(
                        shortfall(config.voterConstraints(), config.voters(), "voters"),
                        shortfall(
                                config.constraints(),
                                config.voters() + config.nonVoters(),
                                "replicas"))
                .findFirst()
                .or(() -> Optional.of("needs " + config.voters() + " voters, and there are "
                                + live.size() + " nodes")
                        .filter(_ -> live.size() < config.voters()));
    }

    private Stream<String> shortfall(List<Conjunction> constraints, int all, String role) {
        return constraints.stream().flatMap(conjunction -> {
            long wanted = conjunction.replicas() == Conjunction.ALL ? all : conjunction.replicas();
            long nodes = matching(live, conjunction);
            return Stream.of("needs " + wanted + " " + role + " in " + conjunction.constraints()
                            + ", which has " + nodes + (nodes == 1 ? " node" : " nodes"))
                    .filter(_ -> nodes < wanted);
        });
    }

    private Optional<String> problem(RangeDescriptor range) {
        if (configs.firstBorder(range.span()).isPresent()) {
            return Optional.of("is not split where its zone changes");
        }
        SpanConfig config = configs.of(range);
        // During a move, the replicas that will stay.
        List<NodeId> voters = nodes(range, replica -> replica.type().votesInNew());
        List<NodeId> nonVoters = nodes(
                range,
                replica -> replica.isNonVoter()
                        || replica.type() == ReplicaDescriptor.Type.VOTER_DEMOTING);
        List<NodeId> all = Stream.concat(voters.stream(), nonVoters.stream()).toList();
        List<NodeId> free = live.stream().filter(node -> !all.contains(node)).toList();
        List<NodeId> notVoting =
                live.stream().filter(node -> !voters.contains(node)).toList();
        boolean allVote = config.numVoters().isEmpty();
        return wrongCount(
                        voters,
                        config.voters(),
                        suitable(
                                suitable(notVoting, config.constraints()),
                                config.voterConstraints()))
                .map(count -> "has " + count + " voters, and "
                        + (allVote ? "num_replicas" : "num_voters") + " is " + config.voters())
                .or(() -> wrongCount(
                                nonVoters, config.nonVoters(), suitable(free, config.constraints()))
                        .map(count -> "has " + count + " non-voters, and its zone asks for "
                                + config.nonVoters()))
                .or(() -> unmetConstraint(config.voterConstraints(), voters, notVoting, "voters"))
                .or(() -> unmetConstraint(
                        config.constraints(), all, free, allVote ? "voters" : "replicas"))
                .or(() -> allVote ? Optional.empty() : crowdedRegion(config, voters, notVoting))
                .or(() -> cluster.leaseholder(range.id())
                        .flatMap(holder -> misplacedLease(config, voters, holder)));
    }

    private static List<NodeId> nodes(RangeDescriptor range, Predicate<ReplicaDescriptor> which) {
        return range.replicas().stream()
                .filter(which)
                .map(ReplicaDescriptor::node)
                .toList();
    }

    private List<NodeId> suitable(List<NodeId> nodes, List<Conjunction> constraints) {
        return nodes.stream()
                .filter(node -> constraints.isEmpty()
                        || constraints.stream()
                                .anyMatch(conjunction -> satisfies(node, conjunction)))
                .toList();
    }

    /** The number of replicas, if it is too high, or too low although there are nodes for all. */
    private Optional<Integer> wrongCount(List<NodeId> replicas, int wanted, List<NodeId> free) {
        long reachable = free.size() + replicas.stream().filter(live::contains).count();
        return Optional.of(replicas.size())
                .filter(count -> count > wanted || (count < wanted && reachable >= wanted));
    }

    private Optional<String> unmetConstraint(
            List<Conjunction> constraints, List<NodeId> replicas, List<NodeId> free, String role) {
        // With too few nodes the range has fewer replicas than the constraints count.
        if (replicas.size()
                        < constraints.stream().mapToLong(Conjunction::replicas).sum()
                && replicas.stream().allMatch(node -> isNeeded(node, constraints, replicas))) {
            return Optional.empty();
        }
        for (Conjunction conjunction : constraints) {
            long wanted = conjunction.replicas() == Conjunction.ALL
                    ? replicas.size()
                    : conjunction.replicas();
            long matching = matching(replicas, conjunction);
            if (matching < wanted && free.stream().anyMatch(node -> satisfies(node, conjunction))) {
                return Optional.of("has " + matching + " of " + wanted + " " + role + " in "
                        + conjunction.constraints());
            }
        }
        return Optional.empty();
    }

    /**
     * A region with a majority of the voters, one of which the constraints would let go to a region
     * with at least two fewer. The range would not survive the loss of that region.
     */
    private Optional<String> crowdedRegion(
            SpanConfig config, List<NodeId> voters, List<NodeId> notVoting) {
        List<NodeId> targets = suitable(notVoting, config.constraints());
        boolean areBound = config.voterConstraints().stream()
                .anyMatch(each -> each.replicas() == Conjunction.ALL);
        if (areBound || !live.containsAll(voters)) {
            return Optional.empty();
        }
        return voters.stream()
                .filter(voter -> 2 * beside(voter, voters) > voters.size())
                .filter(voter -> !isNeeded(voter, config.voterConstraints(), voters)
                        && !isNeeded(voter, config.constraints(), voters))
                .filter(voter -> targets.stream()
                        .anyMatch(to -> beside(to, voters) + 2 <= beside(voter, voters)))
                .findFirst()
                .map(voter -> "has " + beside(voter, voters) + " of its " + voters.size()
                        + " voters in " + region(voter));
    }

    /** How many of the nodes are in the region of {@code node}. */
    private long beside(NodeId node, List<NodeId> nodes) {
        return nodes.stream()
                .filter(other -> region(other).equals(region(node)))
                .count();
    }

    private String region(NodeId node) {
        return cluster.nodeOf(node).map(machine -> machine.config().region()).orElse("");
    }

    /** Whether a counted constraint would be short without the replica. */
    private boolean isNeeded(NodeId replica, List<Conjunction> constraints, List<NodeId> replicas) {
        return constraints.stream()
                .anyMatch(conjunction -> satisfies(replica, conjunction)
                        && matching(replicas, conjunction) <= conjunction.replicas());
    }

    private long matching(List<NodeId> nodes, Conjunction conjunction) {
        return nodes.stream().filter(node -> satisfies(node, conjunction)).count();
    }

    private Optional<String> misplacedLease(SpanConfig config, List<NodeId> voters, NodeId holder) {
        return config.leasePreferences().stream()
                .takeWhile(preference -> !satisfies(holder, preference))
                .filter(preference -> voters.stream()
                        .anyMatch(node -> live.contains(node) && satisfies(node, preference)))
                .findFirst()
                .map(preference -> "has its lease on " + cluster.nameOf(holder) + ", and prefers "
                        + preference.constraints());
    }

    private boolean satisfies(NodeId node, Conjunction conjunction) {
        List<String> tiers = cluster.nodeOf(node).stream()
                .map(SimNode::config)
                .flatMap(place -> Stream.of("region=" + place.region(), "zone=" + place.zone()))
                .toList();
        return conjunction.constraints().stream()
                .allMatch(constraint -> constraint.isRequired()
                        == tiers.contains(constraint.key() + "=" + constraint.value()));
    }
}
