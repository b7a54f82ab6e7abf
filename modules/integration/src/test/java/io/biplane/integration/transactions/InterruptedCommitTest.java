package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.session.StatementResult;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/**
 * A gateway, n3, is cut off when both ranges on n1 have its intents, before it has their replies.
 */
class InterruptedCommitTest {
    private static final String FINGERPRINT = "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t";

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
    private final List<StatementResult> results = new ArrayList<>();

    @BeforeEach
    void interrupt() {
        test.rows(
                "system",
                "SET CLUSTER SETTING kv.replica_circuit_breaker.slow_replication_threshold = '8s'");
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY)");
        test.rows("main", "ALTER TABLE t SPLIT AT VALUES (2)");
        test.cluster
                .ranges()
                .forEach(range -> test.cluster.transferLease(range.id(), new NodeId(1)));
        test.runFor(5);
        test.cluster.node("n3").runSql("main", "INSERT INTO t VALUES (1), (2)", results::add);
        int staged = test.changes("txn.staged").size();
        while (test.changes("txn.staged").size() == staged) {
            test.sim.step();
        }
        test.sim.network().partition(List.of("n1", "n2"), List.of("n3"));
    }

    @AfterEach
    void close() {
        test.close();
    }

    private List<String> rowsOnN1(String virtualCluster, String statement) {
        List<StatementResult> answers = new ArrayList<>();
        test.cluster.node("n1").runSql(virtualCluster, statement, answers::add);
        test.runUntil(() -> !answers.isEmpty(), 120);
        assertThat(answers.get(0).error()).isEmpty();
        return answers.get(0).rows().stream().map(Object::toString).toList();
    }

    @Test
    void when_theGatewayCannotLearnTheOutcome_then_theClientGets40003AndAFingerprintWaits() {
        List<String> first = rowsOnN1("main", FINGERPRINT);
        test.runUntil(() -> !results.isEmpty(), 60);

        assertThat(results.get(0).error().orElseThrow().code()).isEqualTo("40003");
        assertThat(rowsOnN1("main", "SELECT k FROM t")).hasSize(2);
        assertThat(rowsOnN1("main", FINGERPRINT)).isEqualTo(first);
    }

    @Test
    void when_theServiceIsStopped_then_aBackupStillRecoversTheCommit() {
        test.cluster.node("n3").kill();
        rowsOnN1("system", "ALTER VIRTUAL CLUSTER main STOP SERVICE");
        assertThat(test.changes("txn.recovered")).isEmpty();

        rowsOnN1("system", "BACKUP VIRTUAL CLUSTER main INTO 'nodelocal://1/b'");

        assertThat(test.changes("txn.recovered"))
                .singleElement()
                .asString()
                .endsWith("outcome=committed");
    }
}
