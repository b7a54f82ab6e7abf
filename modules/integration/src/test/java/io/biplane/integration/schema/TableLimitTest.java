package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.internal.AdaptMessage;
import akka.actor.typed.internal.AdaptWithRegisteredMessageAdapter;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.integration.fixture.RawBatches;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.SqlType;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

class TableLimitTest {
    private static final Key PREFIX = KeyEncoding.tenantPrefix(RawBatches.MAIN.value());

    /** Writes descriptors directly, which is much faster than so many CREATE TABLE statements. */
    private static void createTables(TestCluster test, int count) {
        List<ColumnDescriptor> columns =
                List.of(new ColumnDescriptor(1, "k", SqlType.INT8, false, false, Optional.empty()));
        long nextId = KeyEncoding.FIRST_USER_TABLE_ID + count;
        List<KvRequest> puts = new ArrayList<>();
        for (long id = KeyEncoding.FIRST_USER_TABLE_ID; id < nextId; id++) {
            TableDescriptor table = new TableDescriptor(id, 1, "t" + id, columns, List.of(0));
            puts.add(new KvRequest.Put(
                    CatalogKeys.descriptor(PREFIX, id), DescriptorCodec.encode(table)));
        }
        puts.add(new KvRequest.Put(
                CatalogKeys.nextTableId(PREFIX),
                ByteBuffer.allocate(Long.BYTES).putLong(nextId).array()));
        assertThat(RawBatches.send(test, puts)).isInstanceOf(BatchReply.Ok.class);
    }

    /** The most rows in one answer of a range from now on, in its only element. */
    private static long[] countRowsRead(TestCluster test) {
        long[] rows = new long[1];
        test.sim
                .trace()
                .onDelivery(
                        List.of(AdaptWithRegisteredMessageAdapter.class, AdaptMessage.class),
                        event -> {
                            Object message = switch (((TraceEvent.Delivery) event).message()) {
                                case AdaptWithRegisteredMessageAdapter<?> adapted -> adapted.msg();
                                case AdaptMessage<?, ?> adapted -> adapted.message();
                                case Object other -> other;
                            };
                            if (message instanceof BatchAnswer answer
                                    && answer.reply() instanceof BatchReply.Ok ok) {
                                rows[0] = Math.max(
                                        rows[0],
                                        ok.responses().stream()
                                                .mapToLong(KvResponse::rowsVisited)
                                                .sum());
                            }
                        });
        return rows;
    }

    @Test
    void when_theCatalogIsLarge_then_changesReadOnlyWhatChangedAndAllServersSeeThem() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            createTables(test, 200);
            List<TestClient> clients = new ArrayList<>();
            for (String node : List.of("n1", "n2", "n3")) {
                TestClient client = test.client("at-" + node);
                client.connect(node, "main");
                clients.add(client);
                // The first scans of a server read all rows.
                run(client, "CREATE INDEX ON t104 (k)");
            }
            TestClient one = clients.get(0);
            TestClient two = clients.get(1);
            TestClient three = clients.get(2);
            long[] mostRows = countRowsRead(test);

            run(one, "CREATE TABLE a (k INT8 PRIMARY KEY, p INT8 REFERENCES t150)");
            run(two, "CREATE INDEX ON a (p)");
            run(three, "DROP TABLE t160");
            RangeDescriptor range =
                    test.cluster.ranges(CatalogKeys.descriptors(PREFIX)).getFirst();
            for (int node = 1; node <= 3; node++) {
                test.cluster.transferLease(range.id(), new NodeId(node));
                test.runFor(1);
                run(clients.get(node - 1), "ALTER TABLE t170 ADD COLUMN c" + node + " INT8");
            }
            for (TestClient client : clients) {
                run(client, "SELECT c1, c2, c3 FROM t170");
                assertThat(code(client, "SELECT * FROM t160")).isEqualTo("42P01");
                assertThat(code(client, "INSERT INTO a VALUES (1, 1)")).isEqualTo("23503");
            }

            // The transaction has read the whole catalog, although few rows were sent.
            run(one, "SET autocommit_before_ddl = off");
            run(one, "BEGIN");
            run(one, "ALTER TABLE t180 RENAME TO b");
            run(two, "ALTER TABLE t180 RENAME TO c");
            assertThat(code(one, "COMMIT")).isEqualTo("40001");
            run(one, "SELECT * FROM c");

            assertThat(mostRows[0]).isBetween(1L, 20L);
        }
    }

    private static void run(TestClient client, String sql) {
        assertThat(client.execute(sql).error()).as(sql).isEmpty();
    }

    private static String code(TestClient client, String sql) {
        return client.execute(sql).error().orElseThrow().code();
    }

    @Test
    void when_aVirtualClusterHas10000Tables_then_anotherIsRefusedUntilOneIsDropped() {
        ClusterConfig config =
                ClusterConfig.of(1, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 1));
        try (TestCluster test = TestCluster.up(config)) {
            createTables(test, 9_999);
            test.rows("main", "CREATE TABLE a (k INT8 PRIMARY KEY)");

            assertThat(test.error("main", "CREATE TABLE b (k INT8 PRIMARY KEY)"))
                    .isEqualTo("54000 a virtual cluster can have at most 10000 tables");

            test.rows("main", "DROP TABLE a");
            test.rows("main", "CREATE TABLE b (k INT8 PRIMARY KEY)");
        }
    }
}
