package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Key;
import io.biplane.integration.fixture.RawBatches;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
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
    /** Writes descriptors directly, because so many CREATE TABLE statements take minutes. */
    private static void createTables(TestCluster test, int count) {
        Key prefix = KeyEncoding.tenantPrefix(RawBatches.MAIN.value());
        List<ColumnDescriptor> columns =
                List.of(new ColumnDescriptor(1, "k", SqlType.INT8, false, false, Optional.empty()));
        long nextId = KeyEncoding.FIRST_USER_TABLE_ID + count;
        List<KvRequest> puts = new ArrayList<>();
        for (long id = KeyEncoding.FIRST_USER_TABLE_ID; id < nextId; id++) {
            TableDescriptor table = new TableDescriptor(id, 1, "t" + id, columns, List.of(0));
            puts.add(new KvRequest.Put(
                    CatalogKeys.descriptor(prefix, id), DescriptorCodec.encode(table)));
        }
        puts.add(new KvRequest.Put(
                CatalogKeys.nextTableId(prefix),
                ByteBuffer.allocate(Long.BYTES).putLong(nextId).array()));
        assertThat(RawBatches.send(test, puts)).isInstanceOf(BatchReply.Ok.class);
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
