package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sqlserver.control.AuthenticationRules;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * Source: CockroachDB "Cluster Settings", on {@code server.authentication_cache.enabled} and
 * {@code server.user_login.timeout}; "Authentication", on insecure clusters.
 */
class LoginCacheTest {
    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
    private final PortClient outside = PortClient.create(test.sim, "outside");

    @BeforeEach
    void createUsers() {
        run("SET CLUSTER SETTING server.host_based_authentication.configuration = '"
                + AuthenticationRules.INSECURE + "'");
        run("SET CLUSTER SETTING server.user_login.timeout = '3s'");
        run("CREATE USER ann");
        run("CREATE USER bob");
        test.runFor(2);
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void run(String sql) {
        assertThat(test.sql("main", sql).error()).as(sql).isEmpty();
    }

    private PortClient.Connection logIn(String user) {
        PortClient.Connection connection = outside.connect("n3");
        connection.send(MessageLine.bytes("Startup database=defaultdb user=" + user));
        test.runFor(0.1);
        return connection;
    }

    private static List<String> heard(PortClient.Connection connection) {
        return PostgresMessages.lines(connection.heard.toByteArray());
    }

    @Test
    void when_theSystemTablesHaveNoQuorum_then_onlyRootAndCachedUsersLogIn() {
        assertThat(heard(logIn("ann"))).endsWith("ReadyForQuery I");
        test.cluster.node("n1").kill();
        test.cluster.node("n2").kill();
        test.runFor(10);

        assertThat(heard(logIn("root"))).endsWith("ReadyForQuery I");
        assertThat(heard(logIn("ann"))).endsWith("ReadyForQuery I");
        PortClient.Connection bob = logIn("bob");
        test.runFor(2.5);
        assertThat(heard(bob)).isEmpty();
        test.runFor(1);
        assertThat(heard(bob))
                .singleElement()
                .asString()
                .contains("C=28000", "server.user_login.timeout");
        test.runFor(40);
        assertThat(heard(logIn("root"))).endsWith("ReadyForQuery I");
    }

    @Test
    void when_aCachedUserIsChangedElsewhere_then_theNextLoginSeesIt() {
        assertThat(heard(logIn("ann"))).endsWith("ReadyForQuery I");

        run("ALTER USER ann NOLOGIN");

        // Without a request for a password.
        assertThat(heard(logIn("ann"))).singleElement().asString().contains("C=28P01");
    }
}
