package io.biplane.sql.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.exec.Cancellation;
import io.biplane.sql.exec.MemoryMonitor;
import io.biplane.sql.exec.StatementResources;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.operator.PlanExecutor;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.Planner;
import io.biplane.sql.rewrite.RewriteRule;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluators;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.variable.SessionDefaults;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Lookup joins and pruned partitions change what a query reads, and never its rows. */
class LookupJoinsTest {
    private static final List<String> TABLES = List.of("plain", "homed", "computed", "sharded");
    private static final List<String> COLUMNS = List.of("id", "a", "b");

    private static final MemoryKv STORE = MemoryKv.paged(3);
    private static final TestServer SERVER = TestServer.over(STORE);
    private static final SqlSession SESSION = SERVER.session();

    private final SplittableRandom random = new SplittableRandom(1);

    @BeforeAll
    static void createTables() {
        SESSION.logIn(SessionDefaults.NONE, "test", "region=west");
        must("ALTER DATABASE defaultdb PRIMARY REGION east");
        must("ALTER DATABASE defaultdb ADD REGION west");
        must("ALTER DATABASE defaultdb ADD REGION \"eu-1\"");
        String columns = " (id INT8 PRIMARY KEY, a INT8, b INT8, r crdb_internal_region NOT NULL";
        must("CREATE TABLE plain" + columns + ", INDEX (a DESC, b), INDEX (b) WHERE b > 1)");
        must("CREATE TABLE homed" + columns
                + ", INDEX (a), UNIQUE (b, id)) LOCALITY REGIONAL BY ROW AS r");
        must("CREATE TABLE computed" + columns + " AS (CASE WHEN a < 2 THEN 'east' WHEN a < 4 THEN"
                + " 'west' ELSE 'eu-1' END) STORED, INDEX (b)) LOCALITY REGIONAL BY ROW AS r");
        must("CREATE TABLE sharded" + columns + ", INDEX (a) USING HASH WITH (bucket_count = 4),"
                + " INDEX (b) STORING (a)) LOCALITY REGIONAL BY ROW AS r");
        String values = "SELECT g, nullif(g % 7, 6), nullif(g * g % 11, 9)";
        String rows = " FROM generate_series(0, 29) AS g";
        must("INSERT INTO computed (id, a, b) " + values + rows);
        for (String table : List.of("plain", "homed", "sharded")) {
            must("INSERT INTO " + table + " " + values
                    + ", (ARRAY['east', 'west', 'eu-1'])[1 + g % 3]::crdb_internal_region" + rows);
        }
    }

    @Test
    void when_200RandomJoinsLookRowsUp_then_theyGiveTheRowsOfHashJoins() {
        int found = 0;
        for (int lookups = 0; lookups < 200; ) {
            String sql = join();
            if (must("EXPLAIN " + sql).rows().toString().contains("lookup join")) {
                lookups++;
                List<String> expected = withoutLookups(sql);
                assertThat(rows(must(sql))).as(sql).isEqualTo(expected);
                found += expected.isEmpty() ? 0 : 1;
            }
        }
        assertThat(found).isGreaterThan(100);
    }

    /** The session is in west, which has the rows whose id is 1 modulo 3. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            homed x JOIN homed y ON y.a = x.a AND y.r = x.r WHERE x.id = 1          | false
            homed y JOIN sharded x ON y.a = x.a AND y.r = x.r WHERE x.id = 1        | false
            homed x JOIN sharded y ON y.id = x.a WHERE x.id = 4                     | false
            homed x JOIN sharded y ON y.a = x.a WHERE x.id = 4 LIMIT 1              | false
            homed x WHERE id = 4 AND EXISTS (SELECT 1 FROM sharded y WHERE y.a=x.a) | false
            homed x JOIN computed y ON y.a = x.a AND y.b = x.b WHERE x.id = 1       | false
            computed WHERE a IN (1, 3)                                              | false
            homed WHERE r <> 'east'                                                 | false
            homed WHERE r::STRING = gateway_region()                                | false
            homed x JOIN sharded y ON y.a = x.a WHERE x.id = 4                      | true
            homed WHERE id = 3                                                      | true
            computed WHERE b = 1                                                    | true
            """)
    void when_aQueryRuns_then_itReadsAllRegionsOnlyIfItMust(String from, boolean readsAll) {
        String sql = "SELECT 1 FROM " + from;

        StatementResult result = must(sql);

        assertThat(result.work().readsAllRegions()).isEqualTo(readsAll);
        assertThat(result.rows()).isNotEmpty();
        if (!sql.contains("gateway_region")) {
            assertThat(rows(result)).isEqualTo(withoutLookups(sql));
        }
    }

    private String join() {
        String on = "y." + any(COLUMNS) + " = x." + any(COLUMNS) + any(List.of("", "", " + 1"))
                + any(List.of("", "", " AND y.r = x.r", " AND x.b = y.b", " AND y.id > x.id"))
                + any(List.of("", "", " AND y.b > 1", " AND y.r <> 'east'", " AND y.a IN (1, 4)"));
        String narrow = any(List.of(
                "x.id = " + random.nextInt(30),
                "x.id < " + random.nextInt(30),
                "x.id IN (1, 5, 6, 13)",
                "x.r = 'west' AND x.id > 3"));
        String x = any(TABLES) + " x";
        String y = any(TABLES) + " y";
        return "SELECT x.id"
                + any(List.of(
                        ", y.id, y.a FROM " + x + " JOIN " + y + " ON " + on + " WHERE " + narrow,
                        ", y.id, y.b FROM " + y + ", " + x + " WHERE " + on + " AND " + narrow,
                        ", y.id FROM " + x + " LEFT JOIN " + y + " ON " + on + " WHERE " + narrow,
                        ", y.id, z.id FROM " + x + " JOIN " + y + " ON " + on + " JOIN "
                                + any(TABLES) + " z ON z.a = y.b WHERE " + narrow,
                        " FROM " + x + " WHERE " + narrow + any(List.of(" AND", " AND NOT"))
                                + " EXISTS (SELECT 1 FROM " + y + " WHERE " + on + ")",
                        " FROM " + x + " WHERE " + narrow + " AND x.a IN (SELECT b FROM " + y
                                + ")"));
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static StatementResult must(String sql) {
        StatementResult result = SERVER.run(SESSION, sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result;
    }

    private static List<String> rows(StatementResult result) {
        return result.rows().stream()
                .map(row -> IntStream.range(0, row.size()).mapToObj(row::value).toArray())
                .map(Arrays::toString)
                .sorted()
                .toList();
    }

    /** By full scans, so that no partition is pruned either. */
    private static List<String> withoutLookups(String sql) {
        Binder.Result bound = Binder.bind(
                (Statement.Plannable) SqlParser.parse(sql).statement(),
                SERVER.sql().catalogCache().cached().orElseThrow(),
                0,
                List.of());
        PhysicalPlan plan = Planner.plan(
                bound,
                KeyEncoding.tenantPrefix(3),
                EnumSet.complementOf(EnumSet.of(RewriteRule.LOOKUP_JOIN, RewriteRule.KEY_SPANS)));
        ExecContext context = new ExecContext(
                STORE.begin(TxnOptions.implicit(true, 0)),
                new EvalContext(new Object[0], 0, () -> 0L, Evaluators.create()),
                new StatementResources(
                        new WorkCounters(),
                        MemoryMonitor.root("root", 1L << 30),
                        new Cancellation(),
                        4_096),
                true,
                ExecContext.Here.INSTANCE);
        Promise<PlanExecutor.Outcome> run =
                PlanExecutor.execute((PhysicalPlan.Read) plan.action(), context);
        STORE.runPending();
        return ((Promise.Success<PlanExecutor.Outcome>) run.outcome())
                .value().rows().stream().map(Arrays::toString).sorted().toList();
    }
}
