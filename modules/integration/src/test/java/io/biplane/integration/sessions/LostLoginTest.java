package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class LostLoginTest {
    /** On resuming, the node takes the order to crash before the login reaches the server. */
    @Test
    void when_aServerCrashesWithALoginInItsMailbox_then_theAdministratorsStatementFails() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            SimNode node = test.cluster.node("n1");
            List<StatementResult> results = new ArrayList<>();
            node.host().pause();
            node.runSql("main", "SELECT 1", results::add);
            node.crashTenant("main");
            node.host().resume();

            test.runUntil(() -> !results.isEmpty(), 30);

            assertThat(results.get(0).error().map(SqlError::code)).contains("08006");
        }
    }
}
