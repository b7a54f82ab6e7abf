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

    private Optional<String> problem(RangeDescriptor range) {
        if (configs.firstBorder(range.span()).isPresent()) {
            return Optional.of("is not split where its zone changes");
        }
        SpanConfig config = configs.of(range);
        // During a move, the voters that will stay.
        List<NodeId> voters = range.replicas().stream()
                .filter(replica -> replica.type().votesInNew())
                .map(ReplicaDescriptor::node)
                .toList();
        List<NodeId> free = live.stream().filter(node -> !voters.contains(node)).toList();
        return wrongCount(config, voters, free)
                .or(() -> unmetConstraint(config, voters, free))
                .or(() -> cluster.leaseholder(range.id())
                        .flatMap(holder -> misplacedLease(config, voters, holder)));
    }

    private Optional<String> wrongCount(SpanConfig config, List<NodeId> voters, List<NodeId> free) {
        long suitable = free.stream()
                .filter(node -> config.constraints().isEmpty()
                        || config.constraints().stream()
                                .anyMatch(conjunction -> satisfies(node, conjunction)))
                .count();
        long reachable = suitable + voters.stream().filter(live::contains).count();
        boolean isWrong = voters.size() > config.numReplicas()
                || (voters.size() < config.numReplicas() && reachable >= config.numReplicas());
        return isWrong
                ? Optional.of("has " + voters.size() + " voters, and num_replicas is "
                        + config.numReplicas())
                : Optional.empty();
    }

    private Optional<String> unmetConstraint(
            SpanConfig config, List<NodeId> voters, List<NodeId> free) {
        // With too few nodes the range has fewer voters than the constraints count.
        if (voters.size() < config.countedReplicas()
                && voters.stream().allMatch(voter -> isNeeded(voter, config, voters))) {
            return Optional.empty();
        }
        for (Conjunction conjunction : config.constraints()) {
            long wanted = conjunction.replicas() == Conjunction.ALL
                    ? voters.size()
                    : conjunction.replicas();
            long matching = matching(voters, conjunction);
            if (matching < wanted && free.stream().anyMatch(node -> satisfies(node, conjunction))) {
                return Optional.of("has " + matching + " of " + wanted + " voters in "
                        + conjunction.constraints());
            }
        }
        return Optional.empty();
    }

    /** Whether a counted constraint would be short without the voter. */
    private boolean isNeeded(NodeId voter, SpanConfig config, List<NodeId> voters) {
        return config.constraints().stream()
                .anyMatch(conjunction -> satisfies(voter, conjunction)
                        && matching(voters, conjunction) <= conjunction.replicas());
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
