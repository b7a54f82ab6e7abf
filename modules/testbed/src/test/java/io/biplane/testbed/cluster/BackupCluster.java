package io.biplane.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Null;

import org.junit.jupiter.api.AfterEach;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three nodes with the virtual clusters {@code main} and {@code other}, for tests of backups. */
abstract class BackupCluster {
    static final TenantId OTHER = new TenantId(4);
    static final String BUCKET = "bucket/c/";
    static final String URI = "'s3://bucket/c'";
    static final String LATEST = "LATEST IN " + URI;
    static final String TRUST_ALL =
            "SET CLUSTER SETTING server.host_based_authentication.configuration = 'host all all all trust'";

    TestCluster test = TestCluster.up(config());

    static ClusterConfig config() {
        return ClusterConfig.of(3, TestCluster.V25_4)
                .with(VirtualClusterConfig.of("main", 1))
                .with(VirtualClusterConfig.of("other", 1));
    }

    @AfterEach
    void close() {
        test.close();
    }

    /** Runs statements that must succeed. */
    void run(String virtualCluster, String... statements) {
        for (String statement : statements) {
            test.rows(virtualCluster, statement);
        }
    }

    /** Table {@code t} of {@code main}, with the keys 1 to {@code rowCount}. */
    void load(int rowCount) {
        run(
                "main",
                "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)",
                "INSERT INTO t SELECT g, 'value ' || g::STRING FROM generate_series(1, " + rowCount
                        + ") g");
    }

    /** The named columns of each row, separated by spaces. */
    List<String> columns(String virtualCluster, String sql, String... names) {
        StatementResult result = test.sql(virtualCluster, sql);
        assertThat(result.error()).as(sql).isEmpty();
        List<String> all = result.columns().stream().map(ResultColumn::name).toList();
        return result.rows().stream()
                .map(row -> Stream.of(names)
                        .map(all::indexOf)
                        .map(i -> row.value(i) == Null.NULL
                                ? "NULL"
                                : result.columns().get(i).type().kind().format(row.value(i)))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    String value(String virtualCluster, String sql, String name) {
        return columns(virtualCluster, sql, name).get(0);
    }

    List<String> table(String virtualCluster, String name) {
        return test.rows(virtualCluster, "SELECT * FROM " + name + " ORDER BY 1");
    }

    /** The present time of {@code main}, as a clause. */
    String asOfNow() {
        return " AS OF SYSTEM TIME '"
                + value("main", "SELECT cluster_logical_timestamp() AS t", "t") + "'";
    }

    NavigableMap<String, Bytes> objects() {
        return test.cluster.objectStore().objects();
    }

    /** The names of the stored objects that end so. */
    List<String> files(String suffix) {
        return objects().keySet().stream().filter(name -> name.endsWith(suffix)).toList();
    }

    /** The number of keys that the user tables of a virtual cluster store, published or not. */
    long storedKeys(String virtualCluster) {
        long id = Long.parseLong(value("system", "SHOW VIRTUAL CLUSTER " + virtualCluster, "id"));
        return storedKeys(new TenantId(id));
    }

    long storedKeys(TenantId tenant) {
        Span tables = new Span(
                TenantKeys.table(tenant, TenantKeys.FIRST_USER_TABLE_ID),
                TenantKeys.span(tenant).end());
        return test.cluster.ranges(tables).stream()
                .mapToLong(range -> test.cluster
                        .invariants()
                        .contents()
                        .values(range, tables)
                        .orElseThrow()
                        .size())
                .sum();
    }

    /** What the PostgreSQL port answers to a user who logs in and sends the queries. */
    List<String> answersTo(String user, String virtualCluster, String... queries) {
        PortClient.Connection connection =
                PortClient.create(test.sim, "outside").connect("n3");
        connection.send(MessageLine.bytes(
                "Startup database=cluster:" + virtualCluster + "/defaultdb user=" + user));
        test.runFor(0.5);
        for (String sql : queries) {
            connection.send(MessageLine.bytes("Query " + sql));
            test.runFor(2);
        }
        return PostgresMessages.lines(connection.heard.toByteArray());
    }

    /** Continues on a new simulation, which starts at the same date with the same files. */
    void moveTo(ClusterConfig config) {
        TreeMap<String, Bytes> files = new TreeMap<>(objects());
        test.close();
        test = TestCluster.up(config);
        objects().putAll(files);
    }
}
