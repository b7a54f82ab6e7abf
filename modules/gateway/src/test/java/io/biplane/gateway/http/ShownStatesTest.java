package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.gateway.watch.Ability;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.cluster.SimCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** During faults, the pages agree with what clients experience. */
class ShownStatesTest {
    private static final long SECOND = 1_000_000_000L;

    private final Events events = new Events(0);
    private LiveRun run;
    private SimCluster cluster;
    private SessionWatch watch;
    private StatusWatch status;
    private StepReader steps;

    private void start(int nodes, String release) throws Exception {
        String text = """
                scenario: shown
                clusters:
                  demo: { nodes: %d, version: "%s", storage: heap, virtual_clusters: { app: { ranges: 1 } } }
                """.formatted(nodes, release);
        var scenario =
                ScenarioFile.parse("s", text, Overrides.NONE).scenarios(1).get(0);
        run = new LiveRun(scenario, RunObserver.NONE);
        cluster = run.clusters().all().get(0);
        watch = new SessionWatch(run);
        status = StatusWatch.of(cluster, "app");
        events.follow(watch);
        steps = new StepReader("fault", text, scenario, run.names());
        run.setUp();
        run.start();
        watch.probes().start();
        status.status();
    }

    @AfterEach
    void stop() {
        run.close();
    }

    private void fault(String typed, int seconds) throws Exception {
        TimelineStep step = steps.read(watch.nowNanos(), typed);
        run.begin(step);
        run.simulation().runFor(seconds * SECOND);
    }

    private PageQuery query(String virtualCluster) {
        ClusterStatus now = status.status();
        View view =
                new View(now, now.virtualCluster(virtualCluster), Visitor.operator("root", now));
        return new PageQuery(watch, List.of(now), view, 60);
    }

    private boolean succeeds(String virtualCluster, String sql) {
        List<Boolean> results = new ArrayList<>();
        cluster.runSql(virtualCluster, sql, result -> results.add(result.isSuccess()));
        run.simulation().runFor(3 * SECOND);
        return results.contains(true);
    }

    private List<String> rangeStates(String virtualCluster) {
        return SystemPages.ranges(query("system")).ranges().stream()
                .filter(range -> range.virtualCluster().equals(Optional.of(virtualCluster)))
                .map(SystemPages.Range::state)
                .distinct()
                .toList();
    }

    private boolean works(String virtualCluster, Ability ability) {
        return watch.probes().state(virtualCluster, ability).orElseThrow().works();
    }

    @Test
    void when_livenessLosesItsQuorum_then_rangesWithLeaderLeasesAreAvailable() throws Exception {
        start(9, "25.2");
        fault("kill liveness_quorum", 15);

        assertThat(succeeds("app", "CREATE TABLE t (k INT PRIMARY KEY)")).isTrue();
        assertThat(rangeStates("app")).containsExactly("healthy");
        assertThat(SystemPages.ranges(query("system")).ranges())
                .filteredOn(range -> range.role().equals("system.liveness"))
                .map(SystemPages.Range::state)
                .containsExactly("unavailable");
    }

    @Test
    void when_livenessLosesItsQuorum_then_rangesWithEpochLeasesAreUnavailable() throws Exception {
        start(9, "24.1");
        fault("kill liveness_quorum", 15);

        assertThat(works("app", Ability.READ)).isFalse();
        assertThat(rangeStates("app")).containsExactly("unavailable");
    }

    @Test
    void when_noRangeCanBeSplit_then_theProbeOfCreateFailsLikeTheStatement() throws Exception {
        start(9, "25.2");
        fault("kill liveness_quorum", 15);

        assertThat(succeeds("system", "CREATE VIRTUAL CLUSTER shop")).isFalse();
        assertThat(works("system", Ability.CREATE_VIRTUAL_CLUSTER)).isFalse();
        assertThat(works("system", Ability.CHANGE_SETTING)).isTrue();
    }

    @Test
    void when_runningNodesCannotReachEachOther_then_theirRangesSaySo() throws Exception {
        start(3, "25.2");
        fault("pause n1", 1);
        assertThat(rangeStates("app")).containsExactly("under-replicated");
        fault("isolate n2", 1);
        assertThat(rangeStates("app")).containsExactly("unavailable");
    }

    @Test
    void when_aNodeCannotFinishItsStart_then_itsSqlServersAreNotShown() throws Exception {
        start(9, "25.2");
        fault("kill system_quorum", 2);
        fault("kill: n9, for: 2s", 20);

        assertThat(cluster.node("n9").isReady()).isFalse();
        assertThat(cluster.node("n9").served()).contains("app");
        assertThat(status.status().serves("app", "n9")).isFalse();
        assertThat(sentences()).doesNotContain("The SQL server of app started on n9.");

        fault("heal fault-1", 30);
        assertThat(status.status().serves("app", "n9")).isTrue();
        assertThat(sentences()).containsOnlyOnce("The SQL server of app started on n9.");
    }

    @Test
    void when_noNodeIsLive_then_theBalancerHasNone_and_theSurvivorsStillServe() throws Exception {
        start(5, "25.2");
        assertThat(
                        succeeds(
                                "system",
                                "ALTER VIRTUAL CLUSTER app SET CLUSTER SETTING sql.defaults.distsql = 'off'"))
                .isTrue();
        assertThat(sentences("app")).contains("sql.defaults.distsql was set to off in app.");
        assertThat(ChartPages.overview(query("system")).clusters().getFirst().balancer())
                .isEmpty();

        fault("kill [n1, n4, n5]", 10);

        ChartPages.Cluster shown =
                ChartPages.overview(query("system")).clusters().getFirst();
        assertThat(shown.balancer().orElseThrow()).contains("no ready node", "n2, n3");
        assertThat(shown.nodes())
                .extracting(SystemPages.Node::state)
                .containsExactly("down", "unavailable", "unavailable", "down", "down");
        assertThat(works("app", Ability.LOG_IN)).isFalse();
        assertThat(succeeds("app", "SELECT 1")).isTrue();
    }

    private List<String> sentences() {
        return sentences("system");
    }

    private List<String> sentences(String virtualCluster) {
        return events.after(0, query(virtualCluster).view(), true, false).events().stream()
                .map(Events.Event::text)
                .toList();
    }

    @Test
    void when_allNodesAreDown_then_storedListsAreUnknownAndNotEmpty() throws Exception {
        start(1, "25.2");
        assertThat(succeeds("app", "CREATE TABLE t (k INT PRIMARY KEY)")).isTrue();
        assertThat(SqlPages.databases(query("app"))).anyMatch(one -> one.tableCount() == 1);
        fault("kill all_nodes", 1);

        for (Page page : List.of(Page.DATABASES, Page.JOBS)) {
            assertThatThrownBy(() -> page.content(query("app"))).hasMessageContaining("is down");
        }
    }
}
