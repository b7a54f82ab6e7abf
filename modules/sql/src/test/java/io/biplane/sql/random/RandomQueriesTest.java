package io.biplane.sql.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.codec.PlanCodec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.Cancellation;
import io.biplane.sql.exec.MemoryMonitor;
import io.biplane.sql.exec.StatementResources;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.fixture.MemoryFlows;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.operator.PlanExecutor;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.plan.Distribution;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.Planner;
import io.biplane.sql.rewrite.RewriteRule;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluators;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.Null;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Random queries give the same rows by the naive evaluator, by the plan, by the plan with the help
 * of other instances, and both ways by the plans that lack one of the rules. All plans run as they
 * are read from their bytes. It proves that binding once, hoisting, decorrelation and distribution
 * change nothing but the cost.
 */
class RandomQueriesTest {
    private final MemoryKv store = MemoryKv.immediate();
    private final TestServer server = TestServer.over(store);
    private final Map<String, List<Object[]>> tables = new TreeMap<>();

    @Test
    @Tag("slow")
    void when_randomQueriesRun_then_everyWayGivesTheSameRows() {
        run(1, 150);
    }

    /** Other portions by {@code -Dqueries.from=} (a seed) and {@code -Dqueries.portions=}. */
    @Test
    @Tag("nightly")
    void when_manyRandomQueriesRun_then_everyWayGivesTheSameRows() {
        long from = Long.getLong("queries.from", 2);
        for (long seed = from; seed < from + Long.getLong("queries.portions", 10); seed++) {
            new RandomQueriesTest().run(seed, 2_000);
        }
    }

    private void run(long seed, int count) {
        SplittableRandom random = new SplittableRandom(seed);
        fill(random);
        CatalogSnapshot catalog = server.sql().catalogCache().cached().orElseThrow();
        QueryGenerator generator = new QueryGenerator(random);
        MemoryFlows flows = new MemoryFlows(store, seed, 0);
        ExecContext.Reach anywhere = new ExecContext.Anywhere(flows, Distribution.Mode.ALWAYS);
        int foundCount = 0;
        for (int i = 0; i < count; i++) {
            String sql = generator.query();
            ParsedStatement parsed = SqlParser.parse(sql);
            Binder.Result bound =
                    Binder.bind((Statement.Plannable) parsed.statement(), catalog, 0, List.of());
            BoundStatement.Select select = (BoundStatement.Select) bound.statement();
            List<String> expected = sorted(new NaiveEvaluator(tables).rows(select.rel()));
            foundCount += expected.isEmpty() ? 0 : 1;
            EnumSet<RewriteRule> all = EnumSet.allOf(RewriteRule.class);
            ExecContext.Reach here = ExecContext.Here.INSTANCE;
            assertThat(run(bound, all, here))
                    .as("seed %d, %d: %s", seed, i, sql)
                    .isEqualTo(expected);
            assertThat(run(bound, all, anywhere)).as("distributed, %s", sql).isEqualTo(expected);
            RewriteRule rule = RewriteRule.values()[i % RewriteRule.values().length];
            all.remove(rule);
            assertThat(run(bound, all, here)).as("without %s, %s", rule, sql).isEqualTo(expected);
            assertThat(run(bound, all, anywhere))
                    .as("distributed without %s, %s", rule, sql)
                    .isEqualTo(expected);
        }
        // Queries that find nothing prove little: almost half find something.
        assertThat(foundCount).isGreaterThan(2 * count / 5);
        assertThat(flows.counts.opened).isGreaterThan(count);
    }

    private void fill(SplittableRandom random) {
        SqlSession session = server.session();
        server.run(
                session,
                "CREATE TABLE t (a INT8 PRIMARY KEY, b INT8, c INT8, s STRING, INDEX (b DESC, s),"
                        + " INDEX (c) STORING (s))");
        server.run(session, "CREATE TABLE u (a INT8, b INT8, s STRING, PRIMARY KEY (a, b))");
        server.run(session, "CREATE TABLE v (k INT8 PRIMARY KEY, s STRING, INDEX (s))");
        for (String index : List.of(
                "CREATE INDEX few ON t (s, c) WHERE b > 1",
                "CREATE UNIQUE INDEX turned ON u (b DESC, a)")) {
            assertThat(server.run(session, index).error()).isEmpty();
        }
        for (long i = 0; i < 5; i++) {
            insert(session, "t", i, number(random), number(random), text(random));
            insert(session, "u", i / 2, i % 2, text(random));
        }
        for (long i = 1; i < 4; i++) {
            insert(session, "v", i, text(random));
        }
    }

    private void insert(SqlSession session, String table, Object... row) {
        List<String> places = new ArrayList<>();
        for (int i = 1; i <= row.length; i++) {
            places.add("$" + i);
        }
        String sql = "INSERT INTO " + table + " VALUES (" + String.join(", ", places) + ")";
        assertThat(server.run(session, sql, row).error()).isEmpty();
        tables.computeIfAbsent(table, name -> new ArrayList<>()).add(row);
    }

    private static Object number(SplittableRandom random) {
        return random.nextInt(4) == 0 ? Null.NULL : (Object) (long) random.nextInt(4);
    }

    private static Object text(SplittableRandom random) {
        return random.nextInt(4) == 0 ? Null.NULL : List.of("x", "y", "").get(random.nextInt(3));
    }

    private List<String> run(
            Binder.Result bound, EnumSet<RewriteRule> rules, ExecContext.Reach reach) {
        Key prefix = KeyEncoding.tenantPrefix(3);
        PhysicalPlan planned = Planner.plan(bound, prefix, rules);
        PhysicalPlan plan = PlanCodec.statement(PlanCodec.encode(planned), prefix);
        assertThat(plan).isEqualTo(planned);
        ExecContext context = new ExecContext(
                store.begin(TxnOptions.implicit(true, 0)),
                new EvalContext(new Object[0], 0, () -> 0L, Evaluators.create()),
                new StatementResources(
                        new WorkCounters(),
                        MemoryMonitor.root("root", 1L << 30),
                        new Cancellation(),
                        new int[] {1, 2, 3, 7, 4_096}[rules.size() % 5]),
                true,
                reach);
        Promise<PlanExecutor.Outcome> running =
                PlanExecutor.execute((PhysicalPlan.Read) plan.action(), context);
        if (running.outcome() instanceof Promise.Failure<PlanExecutor.Outcome> failure) {
            SqlError error = SqlError.from(failure.error());
            return List.of(error.toString());
        }
        return sorted(((Promise.Success<PlanExecutor.Outcome>) running.outcome())
                .value()
                .rows());
    }

    private static List<String> sorted(List<Object[]> rows) {
        return rows.stream().map(Arrays::toString).sorted().toList();
    }
}
