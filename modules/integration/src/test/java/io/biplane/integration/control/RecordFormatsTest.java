package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Span;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.HeapEngine;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeSet;

/**
 * A rolling upgrade with a step back: records keep the form that the old binary reads until the
 * version is finalized, whatever binary writes them, and from then on both forms lie side by side.
 */
class RecordFormatsTest {
    private static final ClusterVersion OLD = new ClusterVersion(23, 2);
    private static final ClusterVersion NEW = TestCluster.V24_1;

    /** Forms of the records on the disk of a node, which is down meanwhile. */
    private static TreeSet<Integer> formsOn(SimNode node, ClusterVersion nextBinary) {
        TreeSet<Integer> forms = new TreeSet<>();
        node.kill();
        node.host().boot(services -> {
            try (Engine engine = HeapEngine.open(services.disk())) {
                engine.locals(RangeRecords.allRanges())
                        .forEach(record -> forms.add(format(record.value())));
                for (Span rows : List.of(Keyspace.META, Keyspace.LIVENESS)) {
                    engine.forEachVersion(rows, version -> {
                        if (!version.tombstone()) {
                            forms.add(format(version.value()));
                        }
                        return true;
                    });
                }
            }
            return Behaviors.empty();
        });
        node.restart(nextBinary);
        return forms;
    }

    private static int format(byte[] record) {
        return new ByteReader(record).version(RecordFormat.NEWEST);
    }

    private static TreeSet<Integer> replace(TestCluster test, String name, ClusterVersion binary) {
        SimNode node = test.cluster.node(name);
        TreeSet<Integer> forms = formsOn(node, binary);
        test.runUntil(node::isReady, 120);
        test.runFor(6); // its own records are written anew
        return forms;
    }

    @Test
    void when_binariesGoForthAndBack_then_theNewFormIsWrittenOnlyAfterFinalizing() {
        ClusterConfig config = ClusterConfig.of(3, OLD)
                .with(VirtualClusterConfig.of("main", 2)
                        .with("cluster.auto_upgrade.enabled", "false"))
                .with("cluster.auto_upgrade.enabled", "false");
        try (TestCluster test = TestCluster.up(config)) {
            test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY)");
            int row = 0;
            for (ClusterVersion binary : new ClusterVersion[] {NEW, OLD, NEW, NEW}) {
                for (SimNode node : test.cluster.nodes()) {
                    assertThat(replace(test, node.name(), binary))
                            .as("records on %s, next %s", node.name(), binary)
                            .containsExactly(RecordFormat.FIXED);
                    test.rows("main", "INSERT INTO t VALUES (" + ++row + ")");
                }
            }
            test.rows("system", "SET CLUSTER SETTING version = '24.1'");
            test.runFor(10);
            for (SimNode node : test.cluster.nodes()) {
                assertThat(replace(test, node.name(), NEW))
                        .as("records on %s when finalized", node.name())
                        .containsExactly(RecordFormat.FIXED, RecordFormat.COMPACT);
            }
            assertThat(test.rows("main", "SELECT k FROM t")).hasSize(row);
        }
    }
}
