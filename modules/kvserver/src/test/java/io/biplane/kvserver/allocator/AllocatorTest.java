package io.biplane.kvserver.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kv.address.Locality;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kvserver.change.NodeState;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/** Nodes 1 to 3 are in region a, 4 to 6 in b, 7 to 9 in c, each in a zone of its own. */
class AllocatorTest {
    private static StorePool pool(int nodes, List<Integer> dead, IntUnaryOperator replicas) {
        TreeMap<NodeId, StoreDescriptor> stores = new TreeMap<>();
        for (int n = 1; n <= nodes; n++) {
            boolean isLive = !dead.contains(n);
            stores.put(
                    new NodeId(n),
                    new StoreDescriptor(
                            new NodeId(n),
                            Locality.of(String.valueOf((char) ('a' + (n - 1) / 3)), "z" + n),
                            isLive ? NodeState.LIVE : NodeState.DEAD,
                            isLive,
                            isLive,
                            OptionalInt.of(replicas.applyAsInt(n))));
        }
        return new StorePool(stores, List.copyOf(stores.keySet()));
    }

    private static List<Integer> numbers(String text) {
        return text == null
                ? List.of()
                : Arrays.stream(text.split(" ")).map(Integer::valueOf).toList();
    }

    private static RangeDescriptor on(Collection<Integer> nodes) {
        List<ReplicaDescriptor> replicas = nodes.stream()
                .map(n -> new ReplicaDescriptor(new NodeId(n), n, ReplicaDescriptor.Type.VOTER))
                .toList();
        return new RangeDescriptor(new RangeId(1), Keyspace.ALL, 1, replicas, 10);
    }

    private static SpanConfig config(int replicas, String constraints, String preferences) {
        return SpanConfig.of(replicas, 1)
                .with(ZoneConfig.EMPTY
                        .with(ZoneField.CONSTRAINTS, constraints)
                        .with(ZoneField.LEASE_PREFERENCES, preferences));
    }

    /** Applies changes until there is none, and fails if they do not end. */
    private static Set<Integer> settled(
            String start, Function<RangeDescriptor, Optional<ReplicaChange>> next) {
        Set<Integer> nodes = new TreeSet<>(numbers(start));
        for (int step = 0; step < 20; step++) {
            Optional<ReplicaChange> change = next.apply(on(nodes));
            if (change.isEmpty()) {
                return nodes;
            }
            change.get()
                    .add()
                    .ifPresent(node -> assertThat(nodes.add(node.value())).isTrue());
            change.get()
                    .remove()
                    .ifPresent(node -> assertThat(nodes.remove(node.value())).isTrue());
        }
        throw new AssertionError("the moves do not end");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # start   | dead  | n | constraints                                | lease         | end
            1 4 7     |       | 3 | []                                         | []            | 1 4 7
            1 2 3     |       | 3 | []                                         | []            | 3 4 7
            1 4 7     |       | 3 | [+region=b]                                | []            | 4 5 6
            1 4 7     |       | 3 | [-region=a]                                | []            | 4 5 7
            1 4 7     |       | 5 | []                                         | []            | 1 2 4 5 7
            1 4 7     |       | 4 | []                                         | []            | 1 2 4 7
            1 4 7     |       | 5 | {+region=a: 1, +region=b: 2, +region=c: 2} | []            | 1 4 5 7 8
            1 4 7     |       | 3 | {+region=c: 2}                             | []            | 1 7 8
            1 4 7     |       | 1 | [+zone=z5]                                 | []            | 5
            1 4 7     |       | 3 | [+zone=z5]                                 | []            | 1 5 7
            1 2 4 5 7 |       | 3 | []                                         | []            | 1 5 7
            1 2 4 5 7 |       | 3 | []                                         | [[+zone=z4]]  | 1 4 7
            1 2 4 5 7 | 4     | 3 | []                                         | []            | 1 5 7
            4 5 6     | 5     | 3 | [+region=b]                                | []            | 4 5 6
            1 4 5 7 8 | 7 8 9 | 5 | {+region=a: 1, +region=b: 2, +region=c: 2} | []            | 1 2 3 4 5
            1 2 3 4 5 |       | 5 | {+region=a: 1, +region=b: 2, +region=c: 2} | []            | 1 4 5 7 8
            """)
    void repairs_and_rebalancing_end_where_the_zone_says(
            String start, String dead, int replicas, String constraints, String lease, String end) {
        StorePool pool = pool(9, numbers(dead), node -> 10);
        SpanConfig config = config(replicas, constraints, lease);
        Set<Integer> nodes = settled(start, range -> {
            Allocator allocator = new Allocator(pool, range, config);
            return allocator.repair(new NodeId(1), List.of()).or(() -> allocator.rebalance(0.05));
        });
        assertThat(nodes).containsExactlyElementsOf(numbers(end));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # n1 | n2  | n3  | threshold | n1's replica goes to
            12   | 10  | 8   | 0.05      | 1
            14   | 9   | 8   | 0.05      | 3
            11   | 0   | 11  | 0.05      | 2
            104  | 100 | 96  | 0.05      | 1
            110  | 100 | 90  | 0.05      | 3
            110  | 100 | 90  | 0.2       | 1
            """)
    void counts_move_a_replica_only_beyond_the_threshold_and_within_its_region(
            int first, int second, int third, double threshold, int target) {
        StorePool pool =
                pool(9, List.of(), n -> n <= 3 ? List.of(first, second, third).get(n - 1) : 1);
        assertThat(settled(
                        "1 4 7",
                        range -> new Allocator(pool, range, config(3, "[]", "[]"))
                                .rebalance(threshold)))
                .containsExactly(target, 4, 7);
    }

    /** Each replica is a node's number, with N after that of a non-voter. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # start       | dead  | n | voters | voter constraints            | end           | changes
            1 4 7         |       | 5 | 3      | [+region=a]                  | 1 2 3 4N 7N   | 2
            1 2 3         |       | 5 | 3      | [+region=b]                  | 1N 4 5 6 7N   | 4
            1 2 3 4N 7N   |       | 5 | 3      | [+region=b]                  | 3N 4 5 6 7N   | 3
            1 2 7 4N 5N   |       | 5 | 3      | [+region=a]                  | 1 2 3 5N 7N   | 2
            1 4 7         |       | 5 | 5      | {+region=a: 2}               | 1 2 4 5 7     | 2
            1 2 3 4N 7N   |       | 5 | 5      | {+region=a: 2}               | 1 3 4 5 7     | 3
            1 2 3 4N 7N   |       | 5 | 5      | {+region=a: 2, +region=c: 2} | 1 3 4 7 8     | 4
            1 2 4 5 7     |       | 5 | 3      | [+region=a]                  | 1 2 3 5N 7N   | 4
            1 2 3 4N 7N   |       | 3 | 3      | []                           | 1 4 7         | 4
            1 2 3 4N 7N   | 7     | 5 | 3      | [+region=a]                  | 1 2 3 4N 8N   | 1
            1 2 3 4N 7N   | 3     | 5 | 3      | [+region=a]                  | 1 2 3 4N 7N   | 0
            1 4 7 2N 8N   | 7     | 5 | 3      | []                           | 1 2N 4 5N 8   | 2
            1 2 3 4N 7N   | 7 8 9 | 5 | 3      | [+region=a]                  | 1 2 3 4N 5N   | 1
            """)
    void repairs_alone_give_voters_and_non_voters_their_places(
            String start,
            String dead,
            int replicas,
            int voters,
            String constraints,
            String end,
            int changes) {
        StorePool pool = pool(9, numbers(dead), node -> 10);
        SpanConfig config = config(replicas, "{+region=a: 1, +region=b: 1, +region=c: 1}", "[]")
                .with(ZoneConfig.EMPTY
                        .with(ZoneField.NUM_VOTERS, Integer.toString(voters))
                        .with(ZoneField.VOTER_CONSTRAINTS, constraints));
        TreeMap<Integer, Boolean> votes = new TreeMap<>();
        for (String replica : start.split(" ")) {
            votes.put(replica.charAt(0) - '0', !replica.endsWith("N"));
        }
        int made = 0;
        for (; made < 20; made++) {
            List<ReplicaDescriptor> members = votes.keySet().stream()
                    .map(n -> new ReplicaDescriptor(
                            new NodeId(n),
                            n,
                            votes.get(n)
                                    ? ReplicaDescriptor.Type.VOTER
                                    : ReplicaDescriptor.Type.NON_VOTER))
                    .toList();
            RangeDescriptor range =
                    new RangeDescriptor(new RangeId(1), Keyspace.ALL, 1, members, 10);
            Optional<ReplicaChange> change =
                    new Allocator(pool, range, config).repair(new NodeId(1), List.of());
            if (change.isEmpty()) {
                break;
            }
            ReplicaChange.Kind kind = change.get().kind();
            change.get()
                    .add()
                    .ifPresent(
                            node -> votes.put(node.value(), kind != ReplicaChange.Kind.NON_VOTER));
            change.get()
                    .remove()
                    .ifPresent(node -> votes.compute(
                            node.value(),
                            (_, _) -> kind == ReplicaChange.Kind.DEMOTION ? false : null));
        }
        assertThat(votes.keySet().stream().map(n -> n + (votes.get(n) ? "" : "N")))
                .containsExactly(end.split(" "));
        assertThat(made).isEqualTo(changes);
    }

    @Test
    void a_surplus_voter_that_is_down_goes_before_a_suspect_one_that_the_quorum_needs() {
        StorePool whole = pool(9, List.of(4, 7), node -> 10);
        TreeMap<NodeId, StoreDescriptor> stores = new TreeMap<>(whole.stores());
        NodeId suspect = new NodeId(2);
        stores.put(
                suspect,
                new StoreDescriptor(
                        suspect,
                        whole.store(suspect).locality(),
                        NodeState.SUSPECT,
                        true,
                        true,
                        OptionalInt.of(10)));
        StorePool pool = new StorePool(stores, whole.staying());

        assertThat(new Allocator(pool, on(List.of(1, 2, 3, 4, 7)), config(3, "[]", "[]"))
                        .repair(new NodeId(1), List.of())
                        .flatMap(ReplicaChange::remove))
                .contains(new NodeId(4));
    }

    @Test
    void a_scatter_keeps_diversity_and_ends_at_the_first_nodes_of_its_order() {
        StorePool pool = pool(9, List.of(), node -> 10);
        assertThat(settled(
                        "1 4 7",
                        range -> new Allocator(pool, range, config(3, "[]", "[]"))
                                .scatter(node -> -node.value())))
                .containsExactly(3, 6, 9);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # preferences              | dead | leaseholder, which was n1
            []                         |      | 1
            [[+region=c], [+region=b]] |      | 7
            [[+region=c], [+region=b]] | 7    | 4
            [[+region=c]]              | 7    | 1
            [[+zone=z5], [+region=a]]  |      | 1
            """)
    void the_lease_goes_to_the_first_preference_that_a_live_replica_satisfies(
            String preferences, String dead, int holder) {
        LeaseAllocator allocator = new LeaseAllocator(
                pool(9, numbers(dead), node -> 10),
                on(List.of(1, 4, 7)),
                config(3, "[]", preferences),
                new NodeId(1));
        assertThat(allocator.best(NodeId::value)).isEqualTo(new NodeId(holder));
        assertThat(allocator.isHolderPreferred()).isEqualTo(holder == 1);
    }
}
