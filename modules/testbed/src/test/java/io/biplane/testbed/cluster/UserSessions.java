package io.biplane.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.sql.session.StatementResult;

/** A cluster with a session of root on node 1, and one of the user ada on node 2. */
final class UserSessions implements AutoCloseable {
    final TestCluster test;
    final TestClient root;
    final TestClient ada;
    private final String virtualCluster;

    /** Three nodes with the virtual cluster main. */
    static ClusterConfig config(ClusterVersion release) {
        return ClusterConfig.of(3, release).with(VirtualClusterConfig.of("main", 1));
    }

    /** Also creates the roles staff and ops, without members. */
    UserSessions(ClusterConfig config, String virtualCluster) {
        this.virtualCluster = virtualCluster;
        test = TestCluster.up(config);
        root = test.client("root");
        root.connect("n1", virtualCluster);
        root("CREATE ROLE staff", "CREATE ROLE ops");
        ada = newUser("ada", "n2");
    }

    TestClient newUser(String name, String node) {
        root("CREATE USER " + name + " PASSWORD 'secret'");
        TestClient client = test.client(name);
        client.connect(node, virtualCluster, name, "secret");
        return client;
    }

    void root(String... statements) {
        run(root, statements);
    }

    static void run(TestClient client, String... statements) {
        for (String statement : statements) {
            assertThat(client.execute(statement).error()).as(statement).isEmpty();
        }
    }

    /** The rows, or the error. */
    static String answer(TestClient client, String sql) {
        StatementResult result = client.execute(sql);
        return result.error()
                .map(error -> error.code() + " " + error.message())
                .orElseGet(() -> result.rows().toString());
    }

    @Override
    public void close() {
        test.close();
    }
}
