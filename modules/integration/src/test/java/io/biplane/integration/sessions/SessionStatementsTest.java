package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.connect.ConnectProtocol;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** SHOW SESSIONS, SHOW STATEMENTS and CANCEL, across the nodes of one virtual cluster. */
class SessionStatementsTest {
    private static final String ENDLESS = "SELECT count(*) FROM generate_series(1, 2000000000)";
    private static final String USERS = "SELECT node_id, user_name FROM [SHOW SESSIONS]";

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));

    @AfterEach
    void close() {
        test.close();
    }

    private TestClient connect(String node, String virtualCluster, String user) {
        TestClient client = test.client(user + "-" + virtualCluster + "-" + node);
        assertThat(client.connect(node, virtualCluster, user, user.equals("root") ? "" : "pw"))
                .isInstanceOf(ConnectProtocol.Connected.class);
        return client;
    }

    private static List<String> rows(TestClient client, String sql) {
        StatementResult result = client.execute(sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().stream().map(Object::toString).toList();
    }

    private static String value(TestClient client, String sql) {
        return (String) client.execute(sql).rows().get(0).value(0);
    }

    private static String error(TestClient client, String sql, Object... parameters) {
        SqlError error = client.execute(sql, parameters).error().orElseThrow();
        return error.code() + " " + error.message();
    }

    @Test
    void when_usersListAndCancel_then_theyReachOnlyWhatTheirClusterAndPrivilegesAllow() {
        test.rows("main", "CREATE USER ada PASSWORD 'pw'");
        test.rows("main", "CREATE USER bob PASSWORD 'pw'");
        TestClient root = connect("n1", "main", "root");
        TestClient ada = connect("n2", "main", "ada");
        TestClient bob = connect("n3", "main", "bob");
        TestClient operator = connect("n3", "system", "root");

        assertThat(rows(ada, "SHOW node_id")).containsExactly("[2]");
        assertThat(rows(root, USERS)).containsExactly("[1, root]", "[2, ada]", "[3, bob]");
        assertThat(rows(root, "SELECT user_name FROM [SHOW LOCAL SESSIONS]"))
                .containsExactly("[root]");
        assertThat(rows(operator, USERS)).containsExactly("[3, root]");
        assertThat(rows(ada, USERS)).containsExactly("[2, ada]");
        rows(root, "GRANT SYSTEM VIEWACTIVITY TO ada");
        assertThat(rows(ada, USERS)).hasSize(3);

        String ofBob = value(ada, "SELECT session_id FROM [SHOW SESSIONS] WHERE node_id = 3");
        String ofRoot = value(ada, "SELECT session_id FROM [SHOW SESSIONS] WHERE node_id = 1");
        assertThat(error(operator, "CANCEL SESSION $1", ofBob))
                .startsWith("42704")
                .endsWith("not found");
        assertThat(error(ada, "CANCEL SESSION $1", ofBob))
                .startsWith("42501")
                .contains("CANCELQUERY");
        rows(root, "GRANT SYSTEM CANCELQUERY TO ada");
        assertThat(error(ada, "CANCEL SESSION $1", ofRoot))
                .isEqualTo("42501 permission denied to cancel admin session");
        assertThat(bob.closed).isEmpty();

        assertThat(ada.execute("CANCEL SESSION $1", ofBob).commandTag())
                .isEqualTo("CANCEL SESSIONS 1");
        test.runUntil(() -> !bob.closed.isEmpty(), 1);
        assertThat(ada.execute("CANCEL SESSION IF EXISTS $1", ofBob).commandTag())
                .isEqualTo("CANCEL SESSIONS 0");
        assertThat(error(ada, "CANCEL QUERY 'seven'"))
                .isEqualTo("42601 invalid query ID \"seven\"");
        assertThat(error(ada, "CANCEL QUERIES SELECT 7")).startsWith("42804");
    }

    @Test
    void when_aQueryOnAnotherNodeIsCanceled_then_itsSessionGoesOn_andShowsNoSecret() {
        TestClient root = connect("n1", "main", "root");
        TestClient busy = connect("n2", "main", "root");
        busy.send(ENDLESS);
        String others = " FROM [SHOW STATEMENTS] WHERE node_id = 2";
        test.runFor(0.002);

        assertThat(value(root, "SELECT query" + others)).isEqualTo(ENDLESS);
        String id = value(root, "SELECT query_id" + others);
        assertThat(root.execute("CANCEL QUERIES SELECT query_id" + others).commandTag())
                .isEqualTo("CANCEL QUERIES 1");
        test.runUntil(() -> !busy.replies.isEmpty(), 1);
        assertThat(busy.replies.get(0).result().error().orElseThrow().code()).isEqualTo("57014");
        assertThat(error(root, "CANCEL QUERY $1", id)).startsWith("42704");

        rows(busy, "CREATE USER eve PASSWORD 'hunter2'");
        assertThat(rows(
                        root,
                        "SELECT status, last_active_query FROM [SHOW SESSIONS] WHERE node_id = 2"))
                .containsExactly("[IDLE, CREATE USER eve PASSWORD '*****']");

        test.cluster.node("n3").kill();
        test.runFor(10);
        assertThat(rows(
                        root,
                        "SELECT session_id, active_queries FROM [SHOW SESSIONS] WHERE node_id = 3"))
                .containsExactly("[NULL, -- n3 is not live]");
    }
}
