package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.gateway.live.Sessions;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.sqlserver.change.SqlServerChange;

import org.junit.jupiter.api.Test;

/** What pages show, and whom they let in, follows the trace. */
class StatusWatchTest {
    private static final long SECOND = 1_000_000_000L;
    /** The former one's users would be shown the page of the new one. */
    @Test
    void when_aNameGoesToAnotherVirtualCluster_then_theFormerIsForgotten() throws Exception {
        ScenarioFile file = ScenarioFile.parse("s", Sessions.plan(1).scenario(), Overrides.NONE);
        try (LiveRun run = new LiveRun(file.scenarios(1).get(0), RunObserver.NONE)) {
            StatusWatch watch = new StatusWatch(run.clusters().all().get(0), "app");
            for (long id : new long[] {3, 4}) {
                watch.onEvent(new TraceEvent.StateChanged(
                        id,
                        "n1",
                        new SqlServerChange.TenantStarted(new TenantId(id), "app", new NodeId(1))));
            }

            assertThat(watch.status(0, false).virtualClusters())
                    .extracting(ClusterStatus.VirtualCluster::id)
                    .containsExactly(4L);
        }
    }
}
