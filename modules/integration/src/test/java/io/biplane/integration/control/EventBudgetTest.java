package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.biplane.base.id.NodeId;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

import java.util.function.IntFunction;

/**
 * The number of events that a unit of work takes on three nodes. Every run and test pays for these,
 * so a commit that raises a budget says why.
 */
class EventBudgetTest {
    private static final long SET_UP = 5_080;
    private static final long POINT_READ = 18;
    private static final long ONE_RANGE_WRITE = 52;
    private static final long TWO_RANGE_COMMIT = 267;
    private static final long IDLE_SECOND = 443;

    /** After a quiet minute, polls of system rows are less frequent. */
    private static final long LONG_IDLE_SECOND = 378;

    private static final int SLACK_PERCENT = 10;

    private final SoftAssertions budgets = new SoftAssertions();

    @Test
    void units_of_work_take_the_events_of_their_budgets() {
        try (TestCluster test =
                TestCluster.withoutWireCheck(TestCluster.standard(TestCluster.V25_4))) {
            // The table has two ranges, split at 0.
            test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
            expect("set-up", test.sim.eventCount(), SET_UP);

            test.cluster
                    .ranges()
                    .forEach(range -> test.cluster.transferLease(range.id(), new NodeId(1)));
            test.runFor(5);
            TestClient client = test.client("client");
            client.connect("n2", "main");
            expect(
                    "one-range write",
                    perStatement(test, client, k -> "UPSERT INTO t VALUES (" + k + ", 0)"),
                    ONE_RANGE_WRITE);
            expect(
                    "point read",
                    perStatement(test, client, k -> "SELECT v FROM t WHERE k = " + k),
                    POINT_READ);
            assertThat(test.changes("txn.staged")).isEmpty();
            expect(
                    "two-range commit",
                    perStatement(
                            test,
                            client,
                            k -> "UPSERT INTO t VALUES (-%d, 1), (%d, 1)".formatted(k, k)),
                    TWO_RANGE_COMMIT);
            assertThat(test.changes("txn.staged")).isNotEmpty();

            client.close();
            test.runFor(5);
            expect("idle second", perSecond(test), IDLE_SECOND);
            test.runFor(30);
            expect("second of a long idle time", perSecond(test), LONG_IDLE_SECOND);
        }
        budgets.assertAll();
    }

    /** The least of several, which leaves out cold caches and the nodes' periodic work. */
    private static long perStatement(
            TestCluster test, TestClient client, IntFunction<String> statement) {
        long least = Long.MAX_VALUE;
        for (int key = 1; key <= 15; key++) {
            long before = test.sim.eventCount();
            assertThat(client.execute(statement.apply(key)).error()).isEmpty();
            test.runFor(0.02); // followers apply, and intents are resolved
            least = Math.min(least, test.sim.eventCount() - before);
        }
        return least;
    }

    private static long perSecond(TestCluster test) {
        int seconds = 30;
        long before = test.sim.eventCount();
        test.runFor(seconds);
        return (test.sim.eventCount() - before) / seconds;
    }

    private void expect(String unit, long events, long budget) {
        budgets.assertThat(events)
                .as("events per %s; to change the budget, see CONTRIBUTING.md", unit)
                .isCloseTo(budget, withinPercentage(SLACK_PERCENT));
    }
}
