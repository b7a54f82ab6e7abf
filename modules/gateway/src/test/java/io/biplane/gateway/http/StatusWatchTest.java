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
import io.biplane.testbed.cluster.SimCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** The first leaves no node live; the second has a live node where a replica was. */
    @ParameterizedTest
    @CsvSource({"false, ranges_unavailable", "true, ranges_underreplicated"})
    void when_replicasAreGone_then_eachRangeIsCountedOnce(boolean wipes, String gauge)
            throws Exception {
        ScenarioFile file = ScenarioFile.parse("s", Sessions.plan(1).scenario(), Overrides.NONE);
        try (LiveRun run = new LiveRun(file.scenarios(1).get(0), RunObserver.NONE)) {
            run.setUp();
            run.start();
            SimCluster cluster = run.clusters().all().get(0);
            cluster.simulation().runFor(10 * SECOND);
            cluster.node("n3").powerOff();
            if (wipes) {
                cluster.node("n3").wipe();
                cluster.node("n3").boot();
            } else {
                cluster.node("n2").kill();
            }
            cluster.simulation().runFor(20 * SECOND);

            ClusterStatus status = new StatusWatch(cluster, "app").status(0, false);
            assertThat(status.nodes().stream()
                            .flatMap(node -> Metrics.of(status, node).lines())
                            .filter(line -> line.startsWith(gauge + " "))
                            .mapToInt(line -> Integer.parseInt(line.split(" ", -1)[1]))
                            .sum())
                    .isPositive()
                    .isEqualTo(cluster.ranges().size());
        }
    }
}
