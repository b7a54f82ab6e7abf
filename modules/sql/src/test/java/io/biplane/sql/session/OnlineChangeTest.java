package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.Notice;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Schema changes beside a writer on another server, interleaved request by request. */
class OnlineChangeTest {
    private static final int KEYS = 16;

    private final MemoryKv store = MemoryKv.paged(2);
    private final TestServer server = TestServer.over(store);
    private final SqlSession session = server.session();

    /** A write of table t, and what it does to the values of b by k if it succeeds. */
    private record Write(String sql, Consumer<TreeMap<Long, Long>> effect) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PRIMARY KEY | CREATE INDEX ON t (b)                                          | ''    | b >= 0
            PRIMARY KEY | CREATE UNIQUE INDEX ON t (b)                                   | 23505 | b >= 0
            PRIMARY KEY | ALTER TABLE t ADD c INT8 NOT NULL DEFAULT 7, ADD UNIQUE (c, k) | ''    | c = 7
            PRIMARY KEY | ALTER TABLE t DROP x, ADD CHECK (b >= 0)                       | ''    | k >= 0
            PRIMARY KEY | CREATE UNIQUE INDEX ON t (b) USING HASH                        | 23505 | b >= 0
            PRIMARY KEY | ALTER TABLE t ADD c INT8 NOT NULL AS (b * 99 + k) STORED UNIQUE | ''   | c >= 0 AND c = b * 99 + k
            UNIQUE      | ALTER TABLE t ADD PRIMARY KEY (k DESC) USING HASH              | ''    | k >= 0
            UNIQUE      | ALTER TABLE t ADD PRIMARY KEY (k)                              | ''    | k >= 0
            UNIQUE      | ALTER TABLE t ADD PRIMARY KEY (b)                              | 23505 | k >= 0
            PRIMARY KEY | ALTER TABLE t ALTER b SET NOT NULL, ALTER PRIMARY KEY USING COLUMNS (b) | 23505 | k >= 0
            PRIMARY KEY | ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (b) USING HASH, ADD UNIQUE (k), ADD UNIQUE (x, b) | 23505 | x = 0 AND b >= 0
            PRIMARY KEY | ALTER TABLE t ALTER b TYPE INT8 USING b + 0                   | ''    | k >= 0
            """)
    void when_rowsChangeMeanwhile_then_everyIndexHasTheRowsThatWereWritten(
            String key, String change, String possibleError, String indexed) {
        int changed = 0;
        // Some changes succeed only if the writer happens to remove the duplicate.
        for (int seed = 0; seed < (changed > 0 ? 10 : 30); seed++) {
            run("CREATE TABLE t (x INT8 NOT NULL DEFAULT 0, k INT8 " + key + ", b INT8)");
            TreeMap<Long, Long> model = new TreeMap<>();
            for (long k = 0; k < KEYS; k += 2) {
                model.put(k, k == KEYS - 2 ? 0 : k);
                run("INSERT INTO t (k, b) VALUES (" + k + ", " + model.get(k) + ")");
            }
            Random random = new Random(seed);
            TestServer other = TestServer.over(store);
            SqlSession writer = other.session();
            other.run(writer, "SELECT * FROM t");

            Promise<StatementResult> changing = session.execute(change, List.of());
            for (int i = 0; i < 40 && !changing.isComplete(); i++) {
                for (int pause = random.nextInt(6); pause > 0; pause--) {
                    store.runOne();
                }
                Write write = write(random);
                Promise<StatementResult> writing = writer.execute(write.sql(), List.of());
                while (!writing.isComplete()) {
                    store.runOne();
                }
                StatementResult result =
                        ((Promise.Success<StatementResult>) writing.outcome()).value();
                assertThat(code(result)).as("seed %d: %s", seed, write.sql()).isIn("", "23505");
                if (result.isSuccess()) {
                    write.effect().accept(model);
                }
            }
            String outcome = code(server.finish(changing));

            assertThat(outcome).as("seed %d", seed).isIn("", possibleError);
            changed += outcome.isEmpty() ? 1 : 0;
            List<Row> rows = model.entrySet().stream()
                    .map(row -> Row.of(row.getKey(), row.getValue()))
                    .toList();
            for (String condition : List.of("true", indexed, "b >= 0")) {
                assertThat(run("SELECT k, b FROM t WHERE " + condition).rows())
                        .as("seed %d, where %s", seed, condition)
                        .containsExactlyInAnyOrderElementsOf(rows);
            }
            assertThat(run("SELECT * FROM pg_index WHERE NOT indisvalid").rows())
                    .isEmpty();
            run("DROP TABLE t");
        }
        assertThat(changed).isPositive();
    }

    private static Write write(Random random) {
        long k = random.nextInt(KEYS);
        long other = random.nextInt(KEYS);
        long b = random.nextInt(200);
        return switch (random.nextInt(4)) {
            case 0 ->
                new Write(
                        "INSERT INTO t (k, b) VALUES (" + k + ", " + b + ")",
                        model -> model.put(k, b));
            case 1 ->
                new Write(
                        "UPDATE t SET b = " + b + " WHERE k = " + k, model -> model.replace(k, b));
            case 2 -> new Write("DELETE FROM t WHERE k = " + k, model -> model.remove(k));
            default ->
                new Write("UPDATE t SET k = " + other + " WHERE k = " + k, model -> {
                    if (model.containsKey(k)) {
                        model.put(other, model.remove(k));
                    }
                });
        };
    }

    @Test
    void when_aTransactionChangesAnExistingTable_then_itIsCommittedFirst() {
        run("CREATE TABLE t (k INT8 PRIMARY KEY)");
        run("SET autocommit_before_ddl = on");
        run("BEGIN");
        run("SET application_name = 'kept'");
        run("INSERT INTO t VALUES (1), (2)");

        assertThat(code(server.run(session, "ALTER TABLE t ADD b INT8 NOT NULL")))
                .isEqualTo("23502");

        assertThat(session.notices())
                .map(Notice::toString)
                .singleElement()
                .asString()
                .contains("autocommit_before_ddl");
        assertThat(session.state()).isEqualTo(SessionState.IDLE);
        assertThat(session.variable("application_name")).isEqualTo("kept");
        assertThat(run("COMMIT").commandTag()).isEqualTo("COMMIT");
        assertThat(run("SELECT * FROM t").rows()).containsExactly(Row.of(1L), Row.of(2L));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALTER TABLE t ALTER k TYPE TEXT                    | 0A000
            ALTER TABLE t ALTER s TYPE INT4                    | 42804
            ALTER TABLE t ALTER b TYPE INT8 USING random()     | 0A000
            ALTER TABLE t RENAME s TO u, ALTER u TYPE CHAR(2)  | 0A000
            ALTER TABLE t ALTER p TYPE CHAR(5), DROP s         | 0A000
            ALTER TABLE t DROP k                               | 0A000
            ALTER TABLE t DROP CONSTRAINT t_pkey               | 0A000
            ALTER TABLE t DROP b, ADD b INT8                   | 0A000
            ALTER TABLE t ALTER b SET STATISTICS 10            | 0A000
            ALTER TABLE t ALTER b DROP EXPRESSION              | 0A000
            ALTER TABLE t SET (fillfactor = 70, x = 1)         | 0A000
            ALTER TABLE t ENABLE ROW LEVEL SECURITY            | 0A000
            ALTER INDEX t_pkey SET TABLESPACE x                | 0A000
            CREATE INDEX ON t USING gin (b)                    | 0A000
            ALTER TABLE t ADDD c INT8                          | 42601
            ALTER TABLE t ADD c INT8 DEFAULT 1, DROP nothing   | 42703
            """)
    void when_aChangeCannotBeMade_then_nothingIsStored(String change, String code) {
        run("CREATE TABLE t (k INT8 PRIMARY KEY, b INT8, s VARCHAR(3), p CHAR(3))");
        List<Row> before = run("SHOW CREATE TABLE t").rows();

        assertThat(code(server.run(session, change))).isEqualTo(code);

        assertThat(run("SHOW CREATE TABLE t").rows()).isEqualTo(before);
    }

    private StatementResult run(String sql) {
        StatementResult result = server.run(session, sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result;
    }

    private static String code(StatementResult result) {
        return result.error().map(SqlError::code).orElse("");
    }
}
