package io.biplane.sql.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Key;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.plan.Distribution;
import io.biplane.sql.plan.Explain;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.plan.Planner;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Function;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.KeyEncoding;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Plans as bytes: what is read is what was written, and whatever else the bytes hold is refused.
 * The statements here have one of each kind of node; all others go through bytes in the tests of
 * SQL.
 */
class PlanCodecTest {
    private static final Key PREFIX = KeyEncoding.tenantPrefix(3);

    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final CatalogSnapshot catalog;

    PlanCodecTest() {
        SqlSession session = server.session();
        StatementResult created = server.run(
                session,
                "CREATE TABLE t (a INT8 PRIMARY KEY, b INT8, c DECIMAL(9, 2), s VARCHAR(5) DEFAULT"
                        + " 'x', l INT8[], INDEX i (b DESC) STORING (c), UNIQUE INDEX u (s) WHERE b"
                        + " > 1)");
        assertThat(created.error()).isEmpty();
        server.run(session, "SELECT a FROM t");
        catalog = server.sql().catalogCache().cached().orElseThrow();
    }

    private Binder.Result bound(String sql) {
        ParsedStatement parsed = SqlParser.parse(sql);
        return Binder.bind(
                (Statement.Plannable) parsed.statement(),
                catalog,
                parsed.placeholderCount(),
                List.of());
    }

    private PhysicalPlan plan(String sql) {
        return Planner.plan(bound(sql), PREFIX);
    }

    private static final String EVERYTHING =
            "WITH w AS (SELECT b, count(*) AS n, sum(DISTINCT a) FROM t WHERE a > $1 GROUP BY b)"
                    + " SELECT w.n, x.c::STRING, coalesce(x.s, 'none'), now(), unique_rowid(),"
                    + " CASE WHEN x.a IN (x.b, 2) OR NOT x.b = 3 THEN -x.a ELSE 1 END,"
                    + " (SELECT max(y.c) FROM t y WHERE y.b < x.a LIMIT 1), g.*"
                    + " FROM t x JOIN w ON w.b = x.a, generate_series(x.a, 3) WITH ORDINALITY g"
                    + " WHERE x.s LIKE 'a%' AND x.b = ANY(x.l) AND x.l[1] IS DISTINCT FROM 4"
                    + " ORDER BY 1 DESC NULLS LAST LIMIT 3 OFFSET $2";

    @ParameterizedTest
    @ValueSource(
            strings = {
                EVERYTHING,
                "SELECT b FROM t WHERE a = 1",
                "SELECT * FROM t WHERE b BETWEEN 1 AND 2 OR b IS NULL ORDER BY b DESC",
                "SELECT a FROM t WHERE a NOT IN (SELECT b FROM t) EXCEPT ALL SELECT 1",
                "SELECT a FROM t UNION SELECT unnest FROM unnest(ARRAY[1, NULL])",
                "SELECT rank() OVER (PARTITION BY b ORDER BY a DESC) FROM t",
                "SELECT (SELECT s FROM t WHERE b = $1)",
                "SELECT x.a, y.c FROM t x JOIN t y ON y.a = x.b WHERE x.a < 5",
                "INSERT INTO t (a, s) VALUES (1, 'x'), ($1, NULL) RETURNING b + 1",
                "UPSERT INTO t SELECT * FROM t",
                "UPDATE t SET b = a * 2 WHERE s > 'b' RETURNING *",
                "DELETE FROM t WHERE c < 1.50"
            })
    void when_aPlanIsReadBack_then_itIsTheSame(String sql) {
        PhysicalPlan plan = plan(sql);
        EncodedPlan encoded = PlanCodec.encode(plan);
        PhysicalPlan back = PlanCodec.statement(encoded, PREFIX);
        assertThat(back).isEqualTo(plan);
        assertThat(back.hashCode()).isEqualTo(plan.hashCode());
        assertThat(Explain.lines(back, Distribution.Mode.AUTO))
                .isEqualTo(Explain.lines(plan, Distribution.Mode.AUTO));
        assertThat(PlanCodec.encode(back)).isEqualTo(encoded);
        if (bound(sql).statement() instanceof BoundStatement.Select select) {
            EncodedPlan logical = PlanCodec.encode(select.rel());
            assertThat(PlanCodec.rel(logical)).isEqualTo(select.rel());
        }
    }

    @Test
    void when_plansDiffer_then_theyAreNotEqualAndNeitherAreTheirBytes() {
        PhysicalPlan one = plan("SELECT a FROM t WHERE b = 1.0");
        PhysicalPlan other = plan("SELECT a FROM t WHERE b = 1.00");
        assertThat(one).isNotEqualTo(other);
        assertThat(PlanCodec.encode(one)).isNotEqualTo(PlanCodec.encode(other));
    }

    @Test
    void when_aKindOfNodeIsNew_then_itHasAForm() {
        record Tree(Class<?> type, Forms<?> forms) {}
        List<Tree> trees = List.of(
                new Tree(Scalar.class, ScalarCodec.ALL),
                new Tree(Rel.class, RelCodec.ALL),
                new Tree(PlanNode.class, NodeCodec.ALL));
        for (Tree tree : trees) {
            for (Class<?> kind : tree.type().getPermittedSubclasses()) {
                assertThat(tree.forms().knows(kind)).as("a form of " + kind).isTrue();
            }
        }
    }

    /** All prefixes, and many changed bytes: a plan, or the one exception there is for it. */
    @Test
    void when_bytesAreCutOrChanged_then_theyAreReadOrRefused() {
        byte[] bytes = PlanCodec.encode(plan(EVERYTHING)).bytes().array();
        for (int length = 0; length < bytes.length; length++) {
            byte[] prefix = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> read(prefix)).isInstanceOf(CorruptDataException.class);
        }
        SplittableRandom random = new SplittableRandom(1);
        int refused = 0;
        for (int i = 0; i < 4_000; i++) {
            byte[] changed = bytes.clone();
            changed[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
            try {
                assertThat(read(changed)).isNotNull();
            } catch (CorruptDataException expected) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 3_999);
    }

    private static PhysicalPlan read(byte[] bytes) {
        return PlanCodec.statement(new EncodedPlan(Function.ALWAYS, Bytes.wrap(bytes)), PREFIX);
    }

    private static Reason reason(ByteWriter out) {
        try {
            throw new AssertionError("read as " + read(out.toBytes()));
        } catch (CorruptDataException refused) {
            return refused.reason();
        }
    }

    @Test
    void when_aNewerReleaseWroteIt_then_thatIsWhatTheReaderSays() {
        assertThat(reason(new ByteWriter(8).varint(4))).isEqualTo(Reason.FUTURE_VERSION);
        assertThat(reason(new ByteWriter(8).varint(3).varint(99))).isEqualTo(Reason.UNKNOWN_TYPE);
        // A read of a filter of a filter …, which has no end.
        ByteWriter deep = new ByteWriter(8).varint(3).varint(1);
        for (int i = 0; i < 100_000; i++) {
            deep.varint(4);
        }
        assertThat(reason(deep)).isEqualTo(Reason.OVERSIZED);
    }

    @Test
    void when_aPlanHasAFunctionOfALaterRelease_then_itSaysWhichReleaseItNeeds() {
        assertThat(PlanCodec.encode(plan("SELECT array_position(l, a) FROM t")).since())
                .isEqualTo(Function.ALWAYS);
        assertThat(PlanCodec.encode(plan("SELECT array_position(l, a, 2) FROM t"))
                        .since())
                .isEqualTo(new ClusterVersion(24, 1));
    }
}
