package io.biplane.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.console.Tempo;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.SimCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The probes agree with the statements that they stand for, and the charts with the clients. */
class SessionWatchTest {
    private static final long SECOND = 1_000_000_000L;

    private static final String COUNT_SESSIONS =
            "SELECT '(' || count(*) || ' sessions)' FROM [SHOW SESSIONS]";

    /** As {@code --with-load} writes it. */
    private static final String WITH_LOAD = """
            scenario: watched
            clusters:
              demo: { nodes: 1, storage: heap, virtual_clusters: { app: { ranges: 1 } } }
            load:
              kv: { virtual_cluster: app, workload: kv, clients: 2, rate: 10/s }
            horizon: 90m
            """;

    private final Map<Long, ConsoleOutput> answers = new TreeMap<>();
    private LiveRun run;
    private SessionWatch watch;
    private long lines;

    private void start(int nodes) throws Exception {
        start("""
                scenario: watched
                clusters:
                  demo:
                    nodes: %d
                    storage: heap
                    virtual_clusters: { app: { ranges: 1 } }
                """.formatted(nodes));
    }

    private void start(String text) throws Exception {
        Scenario scenario =
                ScenarioFile.parse("s", text, Overrides.NONE).scenarios(1).get(0);
        run = new LiveRun(scenario, RunObserver.NONE);
        watch = new SessionWatch(run);
        new Console(
                        watch,
                        new StepReader("\\fault", text, scenario, run.names()),
                        Tempo.NONE,
                        "app")
                .onOutput(output -> answers.put(output.line(), output));
        run.setUp();
        run.start();
    }

    @AfterEach
    void stop() {
        run.close();
    }

    /** The answer within five seconds; empty without one. */
    private String type(String line) {
        run.simulation().inbox().submit(Console.CHANNEL, line);
        run.simulation().inbox().drain();
        lines++;
        for (int i = 0; i < 50 && !answers.containsKey(lines); i++) {
            run.simulation().runFor(SECOND / 10);
        }
        return answers.containsKey(lines) ? answers.get(lines).text() : "";
    }

    private List<Ability> working(String virtualCluster) {
        return Arrays.stream(Ability.values())
                .filter(ability -> watch.probes()
                        .state(virtualCluster, ability)
                        .filter(Probes.State::works)
                        .isPresent())
                .toList();
    }

    @Test
    void when_theSystemLosesItsQuorum_then_probesAndStatementsFailThereOnly() throws Exception {
        start(9);
        assertThat(type("\\load start")).contains("8 clients");
        assertThat(type("\\load start")).contains("already runs");
        run.simulation().runFor(2 * SECOND);
        assertThat(working("system")).containsExactly(Ability.values());

        type("\\fault kill system_quorum");
        run.simulation().runFor(8 * SECOND);

        assertThat(watch.clusters().all().get(0).status())
                .as("liveness keeps its quorum")
                .filteredOn(NodeStatus::isLive)
                .hasSize(6);
        assertThat(working("system")).isEmpty();
        assertThat(type("\\vc in system CREATE VIRTUAL CLUSTER shop")).isEmpty();
        assertThat(working("app")).hasSize(5);
        assertThat(type("CREATE TABLE t (k INT PRIMARY KEY)")).contains("CREATE TABLE");
        assertThat(type("SET CLUSTER SETTING sql.defaults.distsql = 'off'"))
                .contains("SET CLUSTER");
        long now = watch.nowNanos() / SECOND;
        assertThat(watch.traffic().points("app", now - 4, now))
                .hasSize(4)
                .allMatch(point -> point.ok() >= 99 && point.ok() <= 103 && point.errors() == 0);
    }

    @Test
    void when_onlyOneVirtualClusterIsAllowed_then_theProbeOfCreateFailsLikeTheStatement()
            throws Exception {
        start("""
                scenario: watched
                clusters:
                  demo: { nodes: 1, storage: heap, one_virtual_cluster: true, virtual_clusters: { app: { ranges: 1 } } }
                """);
        watch.probes().start();
        run.simulation().runFor(SECOND);
        assertThat(type("\\vc in system CREATE VIRTUAL CLUSTER shop")).contains("limited to one");
        assertThat(working("system")).hasSize(5).doesNotContain(Ability.CREATE_VIRTUAL_CLUSTER);

        type("\\vc in system ALTER VIRTUAL CLUSTER app STOP SERVICE");
        assertThat(type("\\vc in system DROP VIRTUAL CLUSTER app")).contains("DROP VIRTUAL");
        run.simulation().runFor(2 * SECOND);
        assertThat(working("system")).containsExactly(Ability.values());
    }

    @Test
    void when_aVirtualClusterWasCreatedAtThePrompt_then_faultsCanNameIt() throws Exception {
        start(1);
        String crash = "\\fault crash_sql_server: { node: n1, virtual_cluster: shop }";
        assertThat(type(crash)).contains("there is no virtual cluster 'shop'");
        type("\\vc in system CREATE VIRTUAL CLUSTER shop");
        type("\\vc start shop");
        watch.probes().start();
        run.simulation().runFor(3 * SECOND);
        assertThat(working("shop")).hasSize(5);

        assertThat(type(crash)).contains("fault-1");
        assertThat(run.clusters().node("n1").served()).contains("app").doesNotContain("shop");

        // The earlier step is read again with the next one.
        type("\\vc in system ALTER VIRTUAL CLUSTER shop STOP SERVICE");
        assertThat(type("\\vc in system DROP VIRTUAL CLUSTER shop")).contains("DROP VIRTUAL");
        assertThat(type("\\fault pause n1")).contains("fault-2");
    }

    @Test
    void when_aLoadIsStopped_then_itsSessionsEnd() throws Exception {
        start(1);
        String count = "SELECT count(*) || ' sessions' FROM [SHOW SESSIONS]";
        type("\\load start");
        run.simulation().runFor(SECOND);
        assertThat(type(count)).contains("9 sessions");

        type("\\load stop");
        run.simulation().runFor(11 * SECOND);
        assertThat(type(count)).contains("1 sessions");
    }

    @Test
    void when_aLineHasSeveralStatements_then_theyShareASession_until_oneFails() throws Exception {
        start(1);

        assertThat(
                        type(
                                "CREATE TABLE t (s TEXT); BEGIN; INSERT INTO t VALUES ('a;b'); COMMIT; SELECT s FROM t;"))
                .containsSubsequence("CREATE TABLE", "BEGIN", "INSERT", "COMMIT", "a;b");
        assertThat(type("SELECT nope; DELETE FROM t")).contains("ERROR").doesNotContain("DELETE");
        assertThat(type("BEGIN; DELETE FROM t")).contains("rolled back");
        assertThat(type("SET application_name = 'x1'; SHOW application_name")).contains("x1");
        assertThat(type("SET application_name = 'x1'")).contains("SET does nothing here");
        assertThat(type("SELECT s FROM t")).contains("(1 row)");
    }

    @Test
    void when_thePromptsVirtualClusterIsUnknownOrRenamed_then_itSaysSoOrFollows() throws Exception {
        start(1);
        assertThat(type("\\vc use nosuch")).contains("no virtual cluster nosuch", "system, app");
        type("\\load start");
        type("DROP TABLE demo_load");
        run.simulation().runFor(SECOND);
        assertThat(answers.get(0L).text()).contains("the load in app fails", "does not exist");
        assertThat(watch.traffic().recentError("app").orElseThrow()).contains("demo_load");
        assertThat(type("\\load start")).contains("has its table demo_load again");

        type("\\vc stop app");
        assertThat(type("\\load stop")).contains("stopped");
        type("\\vc in system ALTER VIRTUAL CLUSTER app RENAME TO shop");
        type("\\vc start shop");
        run.simulation().runFor(2 * SECOND);

        assertThat(type("SHOW TABLES")).contains("demo_load");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER VIRTUAL CLUSTER app RENAME TO old", "DROP VIRTUAL CLUSTER app"})
    void when_aNamePassesOn_then_itsLoadsHaveEnded(String removal) throws Exception {
        start(WITH_LOAD);
        type("\\load start");
        type("\\vc stop app");
        assertThat(type("\\vc in system " + removal)).contains("VIRTUAL CLUSTER");
        type("\\vc in system CREATE VIRTUAL CLUSTER app");
        type("\\vc start app");
        run.simulation().runFor(5 * SECOND);

        assertThat(type(COUNT_SESSIONS)).contains("(1 sessions)");
        assertThat(type("\\load start")).contains("8 clients");
    }

    @Test
    void when_aServiceIsRestarted_then_itsLoadsGoOn_until_oneLineStopsThemAll() throws Exception {
        start(WITH_LOAD);
        type("\\load start");
        type("\\vc stop app");
        run.simulation().runFor(3 * SECOND);
        type("\\vc start app");
        run.simulation().runFor(10 * SECOND);
        assertThat(type(COUNT_SESSIONS)).contains("(11 sessions)");

        assertThat(type("\\load stop app")).contains("stopped");
        run.simulation().runFor(11 * SECOND);
        assertThat(type(COUNT_SESSIONS)).contains("(1 sessions)");
        assertThat(type("\\load stop app")).contains("no load runs in app");
    }

    /** An epoch lease outlives the quorum of its range. */
    @Test
    void when_aLeaseholderLosesItsFollowers_then_readsAndTheirProbeStillWork() throws Exception {
        start("""
                scenario: watched
                clusters:
                  demo: { nodes: 5, version: "24.1", storage: heap, virtual_clusters: { app: { ranges: 1 } } }
                """);
        type("CREATE TABLE t (k INT PRIMARY KEY)");
        type("INSERT INTO t VALUES (7)");
        watch.probes().start();
        SimCluster cluster = watch.clusters().all().get(0);
        Key table = TenantKeys.table(new TenantId(3), TenantKeys.FIRST_USER_TABLE_ID);
        RangeDescriptor range = cluster.ranges().stream()
                .filter(one -> one.span().contains(table))
                .findFirst()
                .orElseThrow();
        NodeId holder = cluster.leaseholder(range.id()).orElseThrow();
        range.replicas().stream()
                .filter(replica -> !replica.node().equals(holder))
                .forEach(replica -> cluster.node(cluster.nameOf(replica.node())).kill());
        run.simulation().runFor(15 * SECOND);

        assertThat(type("SELECT k FROM t")).contains("(1 row)");
        assertThat(working("app")).contains(Ability.READ).doesNotContain(Ability.WRITE);
    }

    @Test
    @Tag("slow")
    void when_aVirtualClusterIsAReader_then_onlyItsReadsAndLoginsWork() throws Exception {
        start("""
                scenario: watched
                clusters:
                  east: { nodes: 1, replication: 1, storage: heap, virtual_clusters: { app: { ranges: 1 } } }
                  west: { nodes: 1, replication: 1, storage: heap }
                streams:
                  dr: { from: east.app, to: west.app, reader: true }
                """);
        type("CREATE TABLE t (k INT PRIMARY KEY)");
        watch.probes().start();
        run.simulation().runFor(60 * SECOND);

        assertThat(type("\\vc in west.app-readonly INSERT INTO t VALUES (1)")).contains("25006");
        assertThat(working("west.app-readonly")).containsExactly(Ability.READ, Ability.LOG_IN);
    }

    /** The probes' tombstones are in the history of the first table. */
    @Test
    @Tag("slow")
    void when_probesRun_then_noRowAppears_and_aBackupWithHistoryRestores() throws Exception {
        start(3);
        type("CREATE TABLE first (k INT PRIMARY KEY)");
        type("INSERT INTO first VALUES (7)");
        type("\\load start");
        run.simulation().runFor(3 * SECOND);
        assertThat(type("\\load stop")).contains("stopped");
        assertThat(working("app")).hasSize(5);

        assertThat(
                        type(
                                "BACKUP DATABASE defaultdb INTO 's3://b/p?AUTH=implicit' WITH revision_history"))
                .contains("succeeded");
        assertThat(
                        type(
                                "RESTORE DATABASE defaultdb FROM LATEST IN 's3://b/p?AUTH=implicit' WITH new_db_name = 'copy'"))
                .contains("succeeded");
        for (String table : List.of("first", "copy.first")) {
            assertThat(type("SELECT k FROM " + table)).contains("7", "(1 row)");
        }
        assertThat(type("\\vc ls")).contains("(2 rows)");
    }
}
