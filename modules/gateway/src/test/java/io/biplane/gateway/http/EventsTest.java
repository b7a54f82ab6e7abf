package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.live.Sessions;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A virtual cluster's page has its own events only. */
class EventsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String CHANGE = "sql.defaults.distsql was set to off in demoapp.";

    private final Events events = new Events(1);

    @Test
    void when_aNameIsUsedAgain_then_itsNewOwnerSeesNoEventOfTheOld() throws Exception {
        ScenarioFile file = ScenarioFile.parse("s", Sessions.plan(1).scenario(), Overrides.NONE);
        try (LiveRun run = new LiveRun(file.scenarios(1).get(0), RunObserver.NONE)) {
            SimCluster cluster = run.clusters().all().get(0);
            StatusWatch watch = StatusWatch.of(cluster, "demoapp");
            events.follow(new SessionWatch(run));
            run.setUp();
            run.start();
            Statements statements = new Statements(cluster);
            statements.must("demoapp", "SET CLUSTER SETTING sql.defaults.distsql = 'off'");
            assertThat(shown(watch.status())).contains(CHANGE);

            for (String sql : List.of(
                    "ALTER VIRTUAL CLUSTER demoapp STOP SERVICE",
                    "ALTER VIRTUAL CLUSTER demoapp RENAME TO old",
                    "CREATE VIRTUAL CLUSTER demoapp")) {
                statements.must("system", sql);
                run.simulation().runFor(2 * SECOND);
            }
            assertThat(shown(watch.status())).isEmpty();

            statements.must("system", "ALTER VIRTUAL CLUSTER demoapp START SERVICE SHARED");
            run.simulation().runFor(2 * SECOND);
            assertThat(shown(watch.status()))
                    .contains("The SQL server of demoapp started on n1.")
                    .doesNotContain(CHANGE);
        }
    }

    @Test
    void replicas_are_named_in_words() {
        assertThat(Sentences.replicas("n1,n2-,n3+,n4L", "n1"))
                .isEqualTo("on n1, n2 (leaving), n3 (joining) and n4 (catching up)");
        assertThat(Sentences.replicas("n2", "east.n1")).isEqualTo("on east.n2");
    }

    private List<String> shown(ClusterStatus status) {
        View view = new View(
                status, status.virtualCluster("demoapp"), Visitor.operator("root", status));
        return events.after(0, view, true, true).events().stream()
                .map(Events.Event::text)
                .toList();
    }
}
