package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.live.Sessions;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.Test;

import java.util.List;

/** What pages show, and whom they let in, follows the trace. */
class StatusWatchTest {
    private static final long SECOND = 1_000_000_000L;
    /** A name that is used again must not let the users of its former owner in. */
    @Test
    void when_virtualClustersChange_then_theListFollowsTheStoredRows() throws Exception {
        ScenarioFile file = ScenarioFile.parse("s", Sessions.plan(1).scenario(), Overrides.NONE);
        try (LiveRun run = new LiveRun(file.scenarios(1).get(0), RunObserver.NONE)) {
            SimCluster cluster = run.clusters().all().get(0);
            StatusWatch watch = StatusWatch.of(cluster, "demoapp");
            run.setUp();
            for (String sql : List.of(
                    "ALTER VIRTUAL CLUSTER demoapp STOP SERVICE",
                    "ALTER VIRTUAL CLUSTER demoapp RENAME TO old",
                    "CREATE VIRTUAL CLUSTER demoapp",
                    "CREATE VIRTUAL CLUSTER gone",
                    "DROP VIRTUAL CLUSTER gone")) {
                new Statements(cluster).must("system", sql);
                run.simulation().runFor(2 * SECOND);
            }

            assertThat(watch.status().virtualClusters())
                    .map(one -> one.id() + " " + one.name() + " " + one.isOpen())
                    .containsExactly("1 system true", "3 old false", "4 demoapp false");
            cluster.nodes().forEach(SimNode::kill);
            assertThat(watch.status().names())
                    .as("without a replica, the last rows")
                    .containsExactly("system", "old", "demoapp");
        }
    }
}
