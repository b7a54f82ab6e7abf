package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.integration.fixture.RawBatches;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.node.drain.DrainOptions;
import io.biplane.sqlserver.record.InstanceRecord;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** A drained SQL server deletes its row of {@code system.sql_instances}, and no other. */
class SignOffTest {
    private static final Key ROW = SystemTables.sqlInstance(RawBatches.MAIN, new NodeId(3));

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
    private final SimNode node = test.cluster.node("n3");
    private final List<List<KvRequest>> signOffs = new ArrayList<>();

    @BeforeEach
    void recordSignOffs() {
        test.sim.trace().onDelivery(List.of(KvServerProtocol.Route.class), event -> {
            if (event instanceof TraceEvent.Delivery delivery
                    && delivery.message() instanceof KvServerProtocol.Route route
                    && route.batch().requests().contains(new KvRequest.Delete(ROW))) {
                signOffs.add(route.batch().requests());
            }
        });
        test.runFor(2);
    }

    @AfterEach
    void close() {
        test.close();
    }

    private boolean hasRow() {
        BatchReply.Ok read = (BatchReply.Ok) RawBatches.send(test, List.of(new KvRequest.Get(ROW)));
        return ((KvResponse.Value) read.responses().get(0)).value().isPresent();
    }

    /** Without its row the next server would hold a lease that no schema change waits for. */
    @Test
    void when_aSignOffArrivesAfterTheNextServerHasStarted_then_theRowStays() {
        node.drain(DrainOptions.DEFAULT, outcome -> {});
        test.runUntil(node::isDrained, 60);
        assertThat(hasRow()).isFalse();
        node.restart();
        test.runUntil(node::isReady, 60);
        test.runFor(2);
        assertThat(hasRow()).isTrue();

        RawBatches.send(test, signOffs.get(0));

        assertThat(hasRow()).isTrue();
    }

    @Test
    void when_theLastHeartbeatWasOvertakenByAnEarlierOne_then_theRowIsStillDeleted() {
        test.rows("main", "SET CLUSTER SETTING server.shutdown.initial_wait = '2s'");
        node.drain(DrainOptions.DEFAULT, outcome -> {});
        test.runFor(1);
        assertThat(signOffs).isEmpty();
        byte[] earlier = new InstanceRecord(TestCluster.V25_4, Long.MAX_VALUE / 2, false)
                .encode(TestCluster.V25_4);
        RawBatches.send(test, List.of(new KvRequest.Put(ROW, earlier)));

        test.runUntil(node::isDrained, 60);

        assertThat(hasRow()).isFalse();
    }
}
