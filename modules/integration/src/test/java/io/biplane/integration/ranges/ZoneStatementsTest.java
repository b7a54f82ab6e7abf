package io.biplane.integration.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Span;
import io.biplane.integration.fixture.RawBatches;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.cluster.ZoneConformance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Zones, SCATTER and RELOCATE through SQL. Nodes 1 to 3 are in the east, 4 to 6 in the west. */
class ZoneStatementsTest {
    private static final String WEST = " CONFIGURE ZONE USING constraints = '[+region=west]'";
    private static final String EAST = " CONFIGURE ZONE USING constraints = '[+region=east]'";
    private static final String FEATURE = "sql.virtual_cluster.feature_access.";

    private TestCluster test;

    private void up(UnaryOperator<ClusterConfig> change) {
        List<NodeConfig> nodes = IntStream.rangeClosed(1, 6)
                .mapToObj(n -> NodeConfig.of(n).at(n <= 3 ? "east" : "west", "z" + n))
                .toList();
        test = TestCluster.up(change.apply(ClusterConfig.of(6, TestCluster.V25_4)
                .withNodes(nodes)
                .with(VirtualClusterConfig.of("main", 1))));
        test.cluster.watchTenantIsolation();
    }

    private void up() {
        up(config -> config);
        main("CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void main(String... statements) {
        for (String statement : statements) {
            test.rows("main", statement);
        }
    }

    private List<String> column(String virtualCluster, String sql, String name) {
        StatementResult result = test.sql(virtualCluster, sql);
        assertThat(result.error()).as(sql).isEmpty();
        int index = result.columns().stream().map(ResultColumn::name).toList().indexOf(name);
        return result.rows().stream()
                .map(row -> result.columns().get(index).type().kind().format(row.value(index)))
                .toList();
    }

    private List<String> ranges(String table, String name) {
        return column("main", "SHOW RANGES FROM TABLE " + table + " WITH DETAILS", name);
    }

    private List<String> zones() {
        return column("main", "SHOW ALL ZONE CONFIGURATIONS", "raw_config_sql");
    }

    private void awaitReplicas(String virtualCluster, String table, String replicas) {
        String show = "SHOW RANGES FROM TABLE " + table;
        for (int i = 0;
                i < 20 && !column(virtualCluster, show, "replicas").equals(List.of(replicas));
                i++) {
            test.runFor(1);
        }
        assertThat(column(virtualCluster, show, "replicas")).containsExactly(replicas);
    }

    @Test
    void when_zonesAreNested_then_eachFieldComesFromTheNearestThatSetsIt() {
        up();
        main(
                "CREATE DATABASE \"My Shop\"",
                "CREATE TABLE \"My Shop\".orders (k INT8 PRIMARY KEY)",
                "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 600",
                "ALTER DATABASE \"My Shop\" CONFIGURE ZONE USING num_replicas = 5, constraints = '{\"+region=west\": 3}'",
                "ALTER TABLE \"My Shop\".orders CONFIGURE ZONE USING gc.ttlseconds = COPY FROM PARENT",
                "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 10 * 90",
                "ALTER INDEX t@t_pkey CONFIGURE ZONE USING DEFAULT");
        assertThat(column(
                        "main",
                        "SHOW ZONE CONFIGURATION FOR INDEX \"My Shop\".orders@orders_pkey",
                        "raw_config_sql"))
                .containsExactly("""
                        ALTER TABLE "My Shop".public.orders CONFIGURE ZONE USING
                        \trange_min_bytes = 134217728,
                        \trange_max_bytes = 536870912,
                        \tgc.ttlseconds = 600,
                        \tnum_replicas = 5,
                        \tconstraints = '{+region=west: 3}',
                        \tlease_preferences = '[]'""");
        assertThat(column("main", "SHOW ZONE CONFIGURATION FROM TABLE t", "target"))
                .containsExactly("RANGE default");
        assertThat(column("main", "SHOW ZONE CONFIGURATIONS", "target"))
                .containsExactly(
                        "RANGE default",
                        "INDEX defaultdb.public.t@t_pkey",
                        "TABLE \"My Shop\".public.orders",
                        "DATABASE \"My Shop\"");

        List<String> shown = zones();
        main(
                "ALTER TABLE \"My Shop\".orders CONFIGURE ZONE DISCARD",
                "ALTER RANGE default CONFIGURE ZONE USING DEFAULT");
        assertThat(zones()).hasSize(3).first().asString().contains("gc.ttlseconds = 14400");
        shown.forEach(this::main);
        assertThat(zones()).as("what is shown can be run").isEqualTo(shown);

        main("DROP DATABASE \"My Shop\" CASCADE", "DROP TABLE t");
        assertThat(zones()).hasSize(1);
    }

    @Test
    void when_aDatabaseHasAZone_then_itsLaterTablesFollowAndOthersStay() {
        up(config -> config.with(VirtualClusterConfig.of("other", 1)));
        main(
                "CREATE TABLE t (k INT8 PRIMARY KEY)",
                "CREATE DATABASE shop",
                "ALTER DATABASE shop" + WEST);
        List<RangeDescriptor> foreign = foreignRanges();
        main(
                "CREATE TABLE shop.a (k INT8 PRIMARY KEY)",
                "INSERT INTO shop.a VALUES (1)",
                "CREATE TABLE u (k INT8 PRIMARY KEY)");
        awaitReplicas("main", "shop.a", "{4,5,6}");
        assertThat(ranges("shop.a", "start_key")).containsExactly("…/<TableMin>");
        assertThat(ranges("shop.a", "end_key")).containsExactly("…/<TableMax>");

        main(
                "ALTER RANGE default" + EAST,
                "ALTER TABLE shop.a CONFIGURE ZONE USING constraints = '[]', lease_preferences = '[[+zone=z5]]', num_replicas = 6");
        awaitReplicas("main", "t", "{1,2,3}");
        awaitReplicas("main", "u", "{1,2,3}");
        awaitReplicas("main", "shop.a", "{1,2,3,4,5,6}");
        test.runFor(2);
        assertThat(ranges("shop.a", "lease_holder")).containsExactly("5");

        main("ALTER TABLE shop.a CONFIGURE ZONE DISCARD");
        awaitReplicas("main", "shop.a", "{4,5,6}");
        assertThat(test.rows("main", "SELECT * FROM shop.a")).hasSize(1);
        assertThat(foreignRanges().stream()
                        .map(test.cluster.spanConfigs()::of)
                        .map(SpanConfig::constraints))
                .allMatch(List::isEmpty);
        assertThat(foreignRanges())
                .map(RangeDescriptor::span)
                .isEqualTo(foreign.stream().map(RangeDescriptor::span).toList());

        SpanConfigs before = test.cluster.spanConfigs();
        test.rows("system", "CREATE VIRTUAL CLUSTER third");
        test.runFor(3);
        assertThat(test.cluster.spanConfigs())
                .as("a new virtual cluster changes no record")
                .isEqualTo(before);
    }

    @Test
    void when_tablesOfOneZoneAreCreatedSecondsApart_then_oneWriteCanUseBoth() {
        up();
        main(
                "CREATE DATABASE shop",
                "ALTER DATABASE shop" + WEST,
                "CREATE TABLE shop.a (k INT8 PRIMARY KEY)");
        awaitReplicas("main", "shop.a", "{4,5,6}");
        main("CREATE TABLE shop.b (k INT8 PRIMARY KEY)");
        awaitReplicas("main", "shop.b", "{4,5,6}");
        assertThat(ranges("shop.b", "range_id")).isEqualTo(ranges("shop.a", "range_id"));
        main("INSERT INTO shop.a VALUES (1)", "INSERT INTO shop.b SELECT * FROM shop.a");
    }

    private List<RangeDescriptor> foreignRanges() {
        Span own = TenantKeys.span(RawBatches.MAIN);
        return test.cluster.ranges().stream()
                .filter(range -> !own.contains(range.span()))
                .toList();
    }

    @Test
    void when_allNodesDieBeforeTheRecordsAreWritten_then_theZoneTakesEffectAfterTheRestart() {
        up();
        SpanConfigs before = test.cluster.spanConfigs();
        main("ALTER TABLE t" + WEST);
        test.cluster.nodes().forEach(SimNode::kill);
        assertThat(test.cluster.spanConfigs()).isEqualTo(before);
        test.cluster.nodes().forEach(SimNode::boot);
        test.runFor(45);
        awaitReplicas("main", "t", "{4,5,6}");
    }

    @Test
    void when_aZoneIsStoredAndNoNodeHasReadIt_then_itsRangesDoNotObeyIt() {
        up();
        SpanConfigs before = test.cluster.spanConfigs();
        main("ALTER RANGE default" + WEST);
        assertThat(test.cluster.spanConfigs()).isEqualTo(before);

        assertThat(ZoneConformance.firstViolation(test.cluster))
                .map(ZoneConformance.Violation::problem)
                .hasValueSatisfying(
                        problem -> assertThat(problem).endsWith("of 3 voters in [+region=west]"));
        awaitReplicas("main", "t", "{4,5,6}");
        test.runUntil(() -> ZoneConformance.firstViolation(test.cluster).isEmpty(), 20);
    }

    @Test
    void when_theNodesAllowFewerVotersThanTheConstraintsCount_then_theZoneIsObeyed() {
        up();
        main("ALTER TABLE t CONFIGURE ZONE USING num_replicas = 7,"
                + " constraints = '{+region=east: 3, +region=west: 3}'");
        test.runFor(10);

        assertThat(ranges("t", "replicas")).singleElement().asString().matches("\\{(\\d,){4}\\d}");
        assertThat(ZoneConformance.firstViolation(test.cluster)).isEmpty();
    }

    @Test
    void when_systemDataHasZones_then_eachRangeFollowsItsOwn() {
        up();
        main("ALTER RANGE default" + WEST, "ALTER DATABASE system" + EAST);
        test.rows("system", "ALTER RANGE liveness" + WEST + ", num_replicas = 3");
        test.rows("system", "ALTER RANGE meta" + EAST + ", num_replicas = 3");
        awaitReplicas("main", "t", "{4,5,6}");
        test.runUntil(() -> ZoneConformance.firstViolation(test.cluster).isEmpty(), 30);
        test.runFor(2);

        Span ofMain =
                TenantKeys.span(test.cluster.storedTables().tenantOf("main").orElseThrow());
        assertThat(nodes(test.cluster.ranges(ofMain).getFirst())).containsExactly(1, 2, 3);
        assertThat(nodes(test.cluster.metaRange())).containsExactly(1, 2, 3);
        assertThat(nodes(test.cluster.livenessRange())).containsExactly(4, 5, 6);
        assertThat(nodes(test.cluster.systemTablesRange())).hasSize(5);
        assertThat(column("system", "SHOW ALL ZONE CONFIGURATIONS", "target"))
                .containsExactly("DATABASE system", "RANGE meta", "RANGE system", "RANGE liveness");
        assertThat(column("system", "SHOW ZONE CONFIGURATION FROM RANGE liveness", "raw_config_sql")
                        .getFirst())
                .contains("num_replicas = 3", "[+region=west]");

        test.rows("system", "ALTER RANGE liveness CONFIGURE ZONE DISCARD");
        test.rows("system", "ALTER DATABASE system CONFIGURE ZONE USING num_replicas = 3");
        test.runUntil(
                () -> nodes(test.cluster.livenessRange()).size() == 5
                        && nodes(test.cluster.systemTablesRange()).size() == 3,
                30);
        assertThat(test.error("system", "ALTER RANGE meta CONFIGURE ZONE USING num_replicas = 2"))
                .startsWith("23514");
    }

    private static List<Integer> nodes(RangeDescriptor range) {
        return range.replicas().stream()
                .map(replica -> replica.node().value())
                .sorted()
                .toList();
    }

    @Test
    void when_nothingIsVirtualized_then_zonesMoveTheTablesAndNotTheSystemsRanges() {
        up(ClusterConfig::unvirtualized);
        test.rows("system", "CREATE TABLE t (k INT8 PRIMARY KEY)");
        test.rows("system", "ALTER RANGE default" + WEST);
        awaitReplicas("system", "t", "{4,5,6}");
        assertThat(test.cluster
                        .spanConfigs()
                        .of(test.cluster.systemTablesRange())
                        .constraints())
                .isEmpty();
        assertThat(test.cluster.systemTablesRange().replicas()).hasSize(5);
    }

    @Test
    void when_anIndexHasItsOwnZone_then_itLivesApartFromItsRows() {
        up();
        main(
                "CREATE TABLE i (k INT8 PRIMARY KEY, v INT8, INDEX by_v (v))",
                "ALTER TABLE i" + EAST,
                "ALTER INDEX i@by_v" + WEST);
        test.runFor(10);

        assertThat(ranges("i", "replicas")).containsExactly("{1,2,3}", "{4,5,6}");
        main("INSERT INTO i VALUES (1, 2)");
        assertThat(column("main", "SELECT k FROM i WHERE v = 2", "k")).containsExactly("1");
    }

    @Test
    void when_coalescingIsOff_then_eachTableAndIndexGetsItsOwnRange() {
        up();
        main("CREATE TABLE i (k INT8 PRIMARY KEY, v INT8, INDEX by_v (v))");
        test.runFor(3);
        assertThat(ranges("i", "range_id")).isEqualTo(ranges("t", "range_id"));

        test.rows(
                "system",
                "SET CLUSTER SETTING spanconfig.tenant_coalesce_adjacent.enabled = false");
        test.runFor(5);
        main("CREATE TABLE later (k INT8 PRIMARY KEY)", "CREATE INDEX ON t (v)");
        test.runFor(5);

        assertThat(Stream.of("t", "i", "later")
                        .flatMap(table -> ranges(table, "range_id").stream()))
                .hasSize(5)
                .doesNotHaveDuplicates();
    }

    @Test
    void when_inputIsBad_then_theErrorNamesTheCauseAndNothingChanges() {
        up();
        main(
                "CREATE TABLE i (k INT8 PRIMARY KEY, v INT8, INDEX by_v (v))",
                "ALTER TABLE t CONFIGURE ZONE USING num_replicas = 3",
                "ALTER INDEX i@by_v CONFIGURE ZONE USING num_replicas = 3");
        List<String> before = zones();
        String range = ranges("t", "range_id").get(0);
        String cases = """
                ALTER TABLE t ZONE replicas = 3                        | 22023 unsupported zone config parameter: "replicas"
                ALTER TABLE t ZONE range_min_bytes = 536870912         | 23514 greater than or equal to RangeMaxBytes
                ALTER TABLE t ZONE num_voters = 5                      | 23514 num_voters cannot be greater than num_replicas
                ALTER TABLE t ZONE num_voters = 2                      | 23514 at least 3 voting replicas
                ALTER TABLE t ZONE num_voters = 0                      | 23514 at least one voting replica
                ALTER TABLE t ZONE global_reads = 1                    | 42804 type
                ALTER TABLE t ZONE voter_constraints = '[+region=west]' | 23514 num_voters must be set as well
                ALTER TABLE t ZONE num_voters = 3, voter_constraints = '[-region=west]' | 23514 cannot contain prohibitive
                ALTER TABLE t ZONE num_voters = 1, voter_constraints = '{+region=west: 2}' | 23514 (2) cannot be greater than the number of voters
                ALTER TABLE t ZONE num_voters = 3, voter_constraints = '[+region=north]' | 23514 matches no existing nodes
                ALTER TABLE t ZONE num_voters = 3, voter_constraints = '[+region=west]', constraints = '[-region=west]' | 23514 no node matches all
                ALTER TABLE t ZONE range_max_bytes = 1                 | 23514 RangeMaxBytes 1 less than minimum allowed 67108864
                ALTER TABLE t ZONE gc.ttlseconds = -1                  | 23514 GC.TTLSeconds -1 less than minimum allowed 1
                ALTER TABLE t ZONE gc.ttlseconds = 9999999999          | 22023 not a 32-bit integer
                ALTER TABLE t ZONE num_replicas = 2                    | 23514 at least 3 replicas
                ALTER TABLE t ZONE num_replicas = true                 | 42804 type
                ALTER TABLE t ZONE num_replicas = NULL                 | 22023 NULL value for "num_replicas"
                ALTER TABLE t ZONE num_replicas = 3, num_replicas = 5  | 22023 duplicate
                ALTER TABLE t ZONE constraints = '[+region=north]'     | 23514 "+region=north" matches no existing nodes
                ALTER TABLE t ZONE constraints = '[+region=east,+region=west]' | 23514 no node matches all
                ALTER TABLE t ZONE constraints = '[-region=east,-region=west]' | 23514 no node matches all
                ALTER TABLE t ZONE constraints = 'region=west'         | 22023 invalid constraints
                ALTER TABLE t ZONE constraints = '{+region=west: 4}'   | 23514 (4) cannot be greater
                ALTER TABLE i ZONE constraints = '{+region=west: 1}'   | 23514 num_replicas must be set as well
                ALTER TABLE t ZONE lease_preferences = '[[+zone=z1]]'  | 23514 constraints are explicitly set
                ALTER TABLE t ZONE constraints = '[]', lease_preferences = '[[+zone=z9]]' | 23514 matches no existing nodes
                ALTER RANGE default ZONE num_replicas = 5, constraints = '{+region=west: 3, +region=east: 2}' | 23514 TABLE defaultdb.public.t:
                ALTER RANGE default ZONE num_replicas = COPY FROM PARENT | 23514 no parent
                ALTER RANGE default CONFIGURE ZONE DISCARD             | 23514 cannot remove default zone
                ALTER RANGE meta ZONE num_replicas = 3                 | 42501 only the system virtual cluster
                ALTER RANGE timeseries ZONE num_replicas = 3           | 0A000 RANGE timeseries
                ALTER RANGE other ZONE num_replicas = 3                | 42704 not a built-in zone
                ALTER TABLE absent ZONE num_replicas = 3               | 42P01 absent
                ALTER DATABASE absent ZONE num_replicas = 3            | 3D000 absent
                ALTER DATABASE system ZONE global_reads = true         | 0A000 global_reads for system data
                ALTER RANGE ID RELOCATE LEASE TO 9                     | XXUUU error looking up store 9
                ALTER RANGE ID RELOCATE FROM 9 TO 1                    | XXUUU error looking up store 9
                ALTER RANGE ID RELOCATE FROM 1 TO 1                    | XXUUU to itself
                ALTER RANGE 1 RELOCATE LEASE TO 1                      | XXUUU range 1 is not found
                ALTER RANGE ID RELOCATE LEASE TO 99999999999           | 22003 out of range
                ALTER RANGE ID RELOCATE TO 1                           | 42601 syntax error
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" *\\| ");
            String sql = parts[0].replaceAll("(?<!CONFIGURE) ZONE ", " CONFIGURE ZONE USING ")
                    .replace(" ID ", " " + range + " ");
            assertThat(test.error("main", sql))
                    .as(sql)
                    .startsWith(parts[1].substring(0, 5))
                    .contains(parts[1].substring(6));
        }
        assertThat(zones()).isEqualTo(before);
        for (String target : List.of("RANGE default", "DATABASE defaultdb")) {
            SqlError error =
                    test.sql("system", "ALTER " + target + WEST).error().orElseThrow();
            assertThat(error.code()).isEqualTo("42501");
            assertThat(error.hint()).contains("Connect to a virtual cluster");
        }
    }

    @Test
    void when_theOperatorTurnsFeaturesOff_then_aVirtualClusterIsRefused() {
        up();
        String rack = "ALTER TABLE t CONFIGURE ZONE USING constraints = '[-rack=%d]'";
        main(rack.formatted(1));
        turnOff("zone_configs_unrestricted");
        assertThat(test.error("main", rack.formatted(2))).startsWith("42501 operation is disabled");
        main("ALTER TABLE t" + WEST, "ALTER TABLE t SCATTER");
        turnOff("zone_configs");
        turnOff("manual_range_scatter");
        assertThat(test.error("main", "ALTER TABLE t" + EAST))
                .startsWith("42501 operation is disabled");
        assertThat(test.error("main", "ALTER TABLE t SCATTER"))
                .startsWith("42501 operation is disabled");
        assertThat(zones()).hasSize(2);
    }

    private void turnOff(String feature) {
        test.rows("system", "SET CLUSTER SETTING " + FEATURE + feature + ".enabled = false");
        test.runFor(2);
    }

    @Test
    void when_rangesAreRelocatedOrScattered_then_showRangesHasTheResultAtOnce() {
        up();
        main("ALTER TABLE t SPLIT AT VALUES (1), (2), (3)");
        String range = ranges("t", "range_id").get(1);
        List<String> on =
                List.of(ranges("t", "replicas").get(1).replaceAll("[{}]", "").split(","));
        String from = ranges("t", "lease_holder").get(1);
        String to = Stream.of("1", "2", "3", "4")
                .filter(node -> !on.contains(node))
                .findFirst()
                .orElseThrow();
        assertThat(test.error("main", "ALTER RANGE " + range + " RELOCATE LEASE TO " + to))
                .contains("has no replica on n" + to);
        assertThat(column(
                        "main",
                        "ALTER RANGE " + range + " RELOCATE FROM " + from + " TO " + to,
                        "pretty"))
                .containsExactly("/Tenant/3/Table/104/1/1");
        assertThat(ranges("t", "replicas").get(1)).contains(to).doesNotContain(from);
        String holder =
                on.stream().filter(node -> !node.equals(from)).findFirst().orElseThrow();
        assertThat(column(
                        "system",
                        "ALTER RANGE " + range + " RELOCATE LEASE TO " + holder,
                        "result"))
                .containsExactly("ok");
        assertThat(ranges("t", "lease_holder").get(1)).isEqualTo(holder);

        main("ALTER TABLE t SPLIT AT SELECT g FROM generate_series(4, 11) g");
        assertThat(column("main", "ALTER TABLE t SCATTER", "pretty")).hasSize(12);
        assertThat(Set.copyOf(ranges("t", "replicas"))).hasSizeGreaterThan(5);
    }
}
