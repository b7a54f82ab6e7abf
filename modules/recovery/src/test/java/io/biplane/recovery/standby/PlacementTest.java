package io.biplane.recovery.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.kv.address.Locality;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.recovery.source.Partition;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/** The matching of the source's partitions to the standby's nodes. */
class PlacementTest {
    /** Nodes are numbered from 1, and each letter is a node's region. */
    private static Placement place(String sourceRegions, String standbyRegions) {
        return Placement.of(
                IntStream.range(0, sourceRegions.length())
                        .mapToObj(i -> new Partition(
                                new NodeId(i + 1), "s" + i, locality(sourceRegions, i), List.of()))
                        .toList(),
                IntStream.range(0, standbyRegions.length())
                        .mapToObj(i -> new NodeDescriptor(
                                new NodeId(i + 1),
                                "d" + i,
                                locality(standbyRegions, i),
                                new ClusterVersion(25, 4),
                                0))
                        .toList());
    }

    private static Locality locality(String regions, int i) {
        return Locality.of(regions.substring(i, i + 1), "z");
    }

    private static List<String> pairs(Placement placement) {
        return placement.assignments().stream()
                .map(each ->
                        each.partition().node().value() + ">" + each.node().id().value())
                .toList();
    }

    @Test
    void when_regionsMatch_then_noEarlierPartitionTakesTheLocalNode() {
        assertThat(pairs(place("xab", "bac"))).containsExactlyInAnyOrder("1>3", "2>2", "3>1");
    }

    @Test
    void when_thereAreMorePartitionsThanNodes_then_theyAreSpreadEvenly() {
        assertThat(pairs(place("aaaa", "ab"))).containsExactly("1>1", "2>2", "3>1", "4>2");
    }

    @Test
    void when_aPartitionIsAdded_then_theChangeIsItsShare() {
        assertThat(place("aa", "aaa").changeTo(place("aa", "aaa"))).isZero();
        assertThat(place("aa", "aaa").changeTo(place("aaa", "aaa"))).isEqualTo(0.5);
    }
}
