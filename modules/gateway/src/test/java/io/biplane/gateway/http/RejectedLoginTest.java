package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.live.Sessions;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/** The web console obeys the {@code reject} rules of each virtual cluster. */
class RejectedLoginTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String RULES =
            "SET CLUSTER SETTING server.host_based_authentication.configuration = ";

    private final Logins logins = new Logins(true);
    private LiveRun run;
    private SimCluster cluster;
    private StatusWatch watch;

    @BeforeEach
    void start() throws Exception {
        ScenarioFile file = ScenarioFile.parse("s", Sessions.plan(1).scenario(), Overrides.NONE);
        run = new LiveRun(file.scenarios(1).get(0), RunObserver.NONE);
        cluster = run.clusters().all().get(0);
        watch = StatusWatch.of(cluster, "demoapp");
        run.setUp();
        for (String virtualCluster : List.of("system", "demoapp")) {
            execute(virtualCluster, "CREATE USER ada PASSWORD 'secret'");
            execute(virtualCluster, "GRANT admin TO ada");
        }
    }

    @AfterEach
    void stop() {
        run.close();
    }

    /** Also gives every SQL server the time to poll its settings. */
    private void execute(String virtualCluster, String sql) {
        new Statements(cluster).must(virtualCluster, sql);
        cluster.simulation().runFor(5 * SECOND);
    }

    private Optional<String> logIn() {
        return logins.logIn("ada", "secret", watch.status());
    }

    private Optional<Visitor> visitor(String cookie) {
        return logins.visitor(cookie, watch.status());
    }

    @Test
    void when_anAdministratorIsRejected_then_oldAndNewLoginsLoseThatVirtualCluster() {
        String before = logIn().orElseThrow();
        assertThat(visitor(before).orElseThrow().isOperator()).isTrue();
        Visitor ofDemoapp = new Visitor("ada", false, List.of("demoapp"));

        execute("system", RULES + "'host all ada all reject'");
        assertThat(visitor(logIn().orElseThrow())).contains(ofDemoapp);
        assertThat(visitor(before)).contains(ofDemoapp);

        execute(
                "system",
                "ALTER VIRTUAL CLUSTER demoapp " + RULES
                        + "'host all root all trust; host all all all reject'");
        assertThat(logIn()).isEmpty();
        assertThat(visitor(before)).isEmpty();

        execute("system", RULES + "''");
        assertThat(visitor(logIn().orElseThrow()).orElseThrow().isOperator()).isTrue();
    }

    @Test
    void when_rulesRejectOtherUsersOrUnixSockets_then_theLoginSucceeds() {
        execute("system", RULES + "'local all ada reject; host all bob all reject'");

        assertThat(visitor(logIn().orElseThrow()).orElseThrow().isOperator()).isTrue();
    }
}
