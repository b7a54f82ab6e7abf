package io.biplane.bench.sql;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.random.SimRandom;
import io.biplane.bench.figure.Figure;
import io.biplane.bench.figure.Figures;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.TenantIdentity;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.codec.EncodedPlan;
import io.biplane.sql.codec.PlanCodec;
import io.biplane.sql.flow.FlowPort;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.plan.Planner;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.session.SessionEnvironment;
import io.biplane.sql.session.SessionPorts;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.session.TenantSql;
import io.biplane.sql.types.KeyEncoding;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.SortedMap;
import java.util.function.LongFunction;

/** Measures cached point statements, and parsing, binding and planning of new text. */
public final class SqlBench {
    private static final int ROWS = 10_000;
    private static final int ROUNDS = 8;
    /** CPU time of this thread, so that a busy machine spoils little. */
    private static final ThreadMXBean CPU = ManagementFactory.getThreadMXBean();

    /** Keeps results alive, so that nothing measured is optimised away. */
    private long checksum;

    /** Limit, sort, render, filter, group, render, join, index join and two scans. */
    private static final String TEN_OPERATORS = "SELECT a.v, count(*) FROM kv a JOIN kv b ON a.v ="
            + " b.v WHERE a.k > $1 AND b.v LIKE 'val%' GROUP BY a.v HAVING count(*) > 2 ORDER BY 2"
            + " DESC LIMIT 10";

    private static final String THREE_TABLES = "SELECT a.v, o.id, b.v FROM kv a JOIN orders o ON"
            + " o.k = a.k JOIN kv b ON b.k = o.other WHERE a.k = ";

    private final Figures figures;
    private final TenantSql sql;
    private final SqlSession session;
    private final SessionPorts ports =
            new SessionPorts(new TableStore(), FlowPort.NONE, new Users());

    private SqlBench(Figures figures) {
        this.figures = figures;
        TenantIdentity tenant = new TenantIdentity(3, "main");
        this.sql = TenantSql.create(
                tenant, KeyEncoding.tenantPrefix(tenant.id()), new StillEnvironment());
        this.session = sql.openSession("root", ports);
        run("CREATE TABLE kv (k INT8 PRIMARY KEY, v STRING)");
        for (long key = 0; key < ROWS; key++) {
            run("UPSERT INTO kv VALUES ($1, $2)", key, "value of some bytes");
        }
        finish(session.prepare("point", "SELECT v FROM kv WHERE k = $1"));
    }

    /** Measures. */
    public static void run(Figures figures) {
        SqlBench bench = new SqlBench(figures);
        bench.measure(
                "cached point SELECT, by text",
                700,
                200_000,
                i -> bench.run("SELECT v FROM kv WHERE k = $1", i % ROWS));
        bench.measure(
                "cached point SELECT, prepared",
                200_000,
                i -> bench.finish(bench.session.executePrepared("point", List.of(i % ROWS))));
        bench.measure(
                "cached point UPSERT, autocommit",
                900,
                200_000,
                i -> bench.run("UPSERT INTO kv VALUES ($1, $2)", i % ROWS, "value of some bytes"));
        bench.measure(
                "cached point UPDATE, autocommit",
                200_000,
                i -> bench.run("UPDATE kv SET v = $2 WHERE k = $1", i % ROWS, "another value"));
        bench.measure(
                "parse a point SELECT",
                50_000,
                i -> SqlParser.parse("SELECT v FROM kv WHERE k = " + i).tokenCount());
        bench.measure(
                "parse BETWEEN ... AND",
                50_000,
                i -> SqlParser.parse("SELECT v FROM kv WHERE k BETWEEN " + i + " AND 9 AND v = 'x'")
                        .tokenCount());
        bench.measure(
                "parse, bind, plan, run a new point SELECT",
                50_000,
                i -> bench.run("SELECT v FROM kv WHERE k = " + i));
        bench.measure(
                "scan 1,000 rows, filter and sum",
                500,
                i -> bench.run("SELECT sum(k) FROM kv WHERE k < 1000 AND v LIKE 'val%'"));
        bench.measureAuthorization();
        bench.measurePlans();
        if (bench.checksum == 0) {
            throw new IllegalStateException("nothing was computed");
        }
    }

    /** Root, and the user clerk, who is a member of the role staff. */
    private static final class Users implements ControlPlane {
        @Override
        public Promise<ControlReply> submit(ControlStatement statement) {
            return Promise.ready(ControlReply.Done.DONE);
        }

        @Override
        public Promise<SortedMap<String, Principal>> users() {
            SortedMap<String, Principal> users = Principal.builtIn();
            users.put("staff", new Principal("staff", false, List.of(), 0));
            users.put("clerk", new Principal("clerk", false, List.of("staff"), 0));
            return Promise.ready(users);
        }
    }

    /** Root is not checked. The two take turns, so that both meet the same compiled code. */
    private void measureAuthorization() {
        run("GRANT SELECT ON kv TO staff");
        SqlSession[] sessions = {session, sql.openSession("clerk", ports)};
        long[] bestNanos = {Long.MAX_VALUE, Long.MAX_VALUE};
        for (int turn = 0; turn < 20 * ROUNDS; turn++) {
            SqlSession one = sessions[turn % 2];
            long startedAtNanos = CPU.getCurrentThreadCpuTime();
            for (long i = 0; i < 5 * ROWS; i++) {
                checksum += finish(one.execute("SELECT v FROM kv WHERE k = $1", List.of(i % ROWS)))
                        .hashCode();
            }
            bestNanos[turn % 2] =
                    Math.min(bestNanos[turn % 2], CPU.getCurrentThreadCpuTime() - startedAtNanos);
        }
        figures.add(Figure.of(
                        "authorization, added to a cached point SELECT",
                        100.0 * (bestNanos[1] - bestNanos[0]) / bestNanos[0],
                        "%")
                .atMost(5));
    }

    /** What an instance pays to hand a plan to another, and that one to read it. */
    private void measurePlans() {
        run("CREATE TABLE orders (id INT8 PRIMARY KEY, k INT8, other INT8, INDEX (k))");
        run("SELECT id FROM orders WHERE id = 1");
        measure(
                "parse, bind and plan a join of 3 tables",
                60_000,
                5_000,
                i -> plan(THREE_TABLES + i).nodeCount());
        PlanNode root = ((PhysicalPlan.Read) plan(TEN_OPERATORS).action()).root();
        EncodedPlan encoded = PlanCodec.encode(root);
        measure(
                "write a plan of 10 operators",
                2_000,
                50_000,
                i -> PlanCodec.encode(root).since());
        measure(
                "read a plan of 10 operators",
                2_000,
                50_000,
                i -> PlanCodec.node(encoded, prefix()).getClass());
    }

    private PhysicalPlan plan(String text) {
        ParsedStatement parsed = SqlParser.parse(text);
        Binder.Result bound = Binder.bind(
                (Statement.Plannable) parsed.statement(),
                sql.catalogCache().cached().orElseThrow(),
                parsed.placeholderCount(),
                List.of());
        return Planner.plan(bound, prefix());
    }

    private Key prefix() {
        return KeyEncoding.tenantPrefix(sql.tenant().id());
    }

    private void measure(String name, int nanosMax, int calls, LongFunction<Object> body) {
        figures.add(measured(name, calls, body).atMost(nanosMax));
    }

    private void measure(String name, int calls, LongFunction<Object> body) {
        figures.add(measured(name, calls, body));
    }

    /** Nanoseconds per call: the best of the rounds, the first ones being warm-up. */
    private Figure measured(String name, int calls, LongFunction<Object> body) {
        long bestNanos = Long.MAX_VALUE;
        long next = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long startedAtNanos = CPU.getCurrentThreadCpuTime();
            for (int i = 0; i < calls; i++) {
                checksum += body.apply(next++).hashCode();
            }
            bestNanos = Math.min(bestNanos, CPU.getCurrentThreadCpuTime() - startedAtNanos);
        }
        return Figure.of(name, (double) bestNanos / calls, "CPU ns");
    }

    private Object run(String sql, Object... parameters) {
        return finish(session.execute(sql, List.of(parameters)));
    }

    private Object finish(Promise<StatementResult> promise) {
        StatementResult result = ((Promise.Success<StatementResult>) promise.outcome()).value();
        if (!result.isSuccess()) {
            throw new IllegalStateException(result.error().toString());
        }
        return result.rows().size();
    }

    /** A clock that stands still. */
    private static final class StillEnvironment implements SessionEnvironment {
        private final SimRandom random = new SimRandom(1, "sql.random");
        private long lastRowId;

        @Override
        public SimRandom random() {
            return random;
        }

        @Override
        public long nowMicros() {
            return 0;
        }

        @Override
        public long uniqueRowId() {
            return ++lastRowId;
        }
    }
}
