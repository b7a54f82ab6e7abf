package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.parse.SqlScript;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Properties of all forms of columns and indexes, over seeded random definitions. */
class GeneratedSchemasTest {
    private static final class Database {
        private final TestServer server = TestServer.over(MemoryKv.immediate());
        private final SqlSession session = server.session();

        StatementResult attempt(String sql) {
            StatementResult result = server.run(session, sql);
            result.error()
                    .ifPresent(error -> assertThat(error.code())
                            .as("%s: %s", sql, error)
                            .doesNotStartWith("XX")
                            .isNotEqualTo("42601"));
            return result;
        }

        List<Row> run(String sql) {
            StatementResult result = attempt(sql);
            assertThat(result.error()).as(sql).isEmpty();
            return result.rows();
        }

        String shown(String what) {
            return run("SHOW CREATE ALL " + what).stream()
                    .map(row -> (String) row.value(0))
                    .collect(Collectors.joining("\n"));
        }
    }

    /** Replaces each {@code [a|b]} by one of its alternatives, the inner ones first. */
    private static String expand(String template, SplittableRandom random) {
        int close = template.indexOf(']');
        if (close < 0) {
            return template;
        }
        int open = template.lastIndexOf('[', close);
        String[] choices = template.substring(open + 1, close).split("\\|", -1);
        return expand(
                template.substring(0, open)
                        + choices[random.nextInt(choices.length)]
                        + template.substring(close + 1),
                random);
    }

    private static final String TABLE = "[t|app.t|\"Odd one\"]";
    private static final String COLUMN = "[a|b|s|\"Order\"|extra]";
    private static final String KEY =
            "([a|b|s|\"Order\"|(a + b)|lower(s)|(s::INT + 1)][| DESC][|, id])";
    private static final String HASH = "[|| USING HASH| USING HASH WITH (bucket_count = 3)]";

    private static final String CREATE_TABLE =
            "CREATE TABLE % (id [INT|SERIAL|INT GENERATED ALWAYS AS IDENTITY (START 5)|INT DEFAULT nextval('numbers')] NOT NULL,"
                    + " a INT[| NOT NULL| DEFAULT -1| NOT VISIBLE], b [INT4|INT8][| UNIQUE| ON UPDATE 7| CHECK (b > 0)],"
                    + " s [STRING|VARCHAR(9)][| DEFAULT 'it''s;'| DEFAULT 'a' ON UPDATE upper('b')], \"Order\" [DECIMAL(8,2) DEFAULT 1.5|TIMESTAMPTZ DEFAULT now() ON UPDATE now()|mood DEFAULT 'sad'|UUID DEFAULT gen_random_uuid()|BOOL DEFAULT true|INTERVAL DEFAULT '1 day'],"
                    + " j JSONB[| DEFAULT '{}'][|, c INT AS (a * 2 + b) [STORED|VIRTUAL]|, c STRING AS (j->>'x') STORED]"
                    + "[|, PRIMARY KEY (id[| DESC][|, a])" + HASH
                    + "|, CONSTRAINT \"primary\" PRIMARY KEY (id)]"
                    + "[|, [|UNIQUE ]INDEX " + KEY
                    + "][|, INVERTED INDEX (j)][||, FAMILY f (s), FAMILY (b, a)])[|| WITH (schema_locked = true)]";

    private static final List<String> CHANGES = List.of(
            "CREATE [|UNIQUE ]INDEX ON " + TABLE + " " + KEY
                    + "[| STORING (j)][| WHERE a > 1 AND s <> 'x'][|| NOT VISIBLE]",
            "CREATE INDEX ON " + TABLE + " (" + COLUMN + ") USING HASH[| STORING (j)]",
            "CREATE INDEX ON " + TABLE + " USING GIN ([s gin_trgm_ops|a, j|(j->'x')])",
            "ALTER TABLE " + TABLE + " ADD FOREIGN KEY (a) REFERENCES " + TABLE
                    + " (id)[| ON DELETE CASCADE| ON UPDATE SET NULL][|| NOT VALID]",
            "ALTER TABLE " + TABLE + " ADD CHECK (a IN (1, 2) OR s LIKE 'x%')[| NOT VALID]",
            "ALTER TABLE " + TABLE
                    + " ADD COLUMN extra [INT AS (id + 1) STORED|SERIAL|DATE DEFAULT '2026-01-02'][| CREATE FAMILY g]",
            "ALTER TABLE " + TABLE + " [DROP " + COLUMN + " CASCADE|RENAME " + COLUMN
                    + " TO other|ALTER " + COLUMN + " SET NOT VISIBLE]",
            "ALTER TABLE " + TABLE
                    + " [ADD PRIMARY KEY (id)|ALTER PRIMARY KEY USING COLUMNS (id DESC)]" + HASH,
            "ALTER TABLE " + TABLE + " [ALTER b TYPE DECIMAL|SET (ttl_expire_after = '1 day')]",
            "COMMENT ON [TABLE " + TABLE + "|COLUMN " + TABLE + ".a] IS 'a; ''b'''",
            "CREATE VIEW [v|w] AS SELECT id FROM [v|" + TABLE + "|" + TABLE + "] WHERE id > 1",
            "SET serial_normalization = [rowid|sql_sequence]");

    @Test
    void when_showCreateAllTablesIsLoadedIntoAnEmptyDatabase_then_itPrintsTheSame() {
        StringBuilder all = new StringBuilder();
        for (int seed = 0; seed < 20; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Database first = new Database();
            List.of(
                            "CREATE SCHEMA app",
                            "CREATE TYPE mood AS ENUM ('sad', 'glad')",
                            "CREATE SEQUENCE numbers")
                    .forEach(first::run);
            for (String table : List.of("t", "app.t", "\"Odd one\"")) {
                first.run(expand(
                        "SET serial_normalization = [rowid|unordered_rowid|sql_sequence]", random));
                first.run(expand(CREATE_TABLE.replace("%", table), random));
            }
            for (int i = 0; i < 12; i++) {
                first.attempt(expand(CHANGES.get(random.nextInt(CHANGES.size())), random));
            }
            String script = first.shown("TABLES");

            Database second = new Database();
            second.run("CREATE SCHEMA app");
            SqlScript.split(first.shown("TYPES") + script)
                    .forEach(piece -> second.run(piece.text()));
            assertThat(second.shown("TABLES")).as("seed %d", seed).isEqualTo(script);
            all.append(script);
        }
        // A refused change is skipped, so the property would also hold if all were refused.
        assertThat(all)
                .contains(
                        "USING HASH STORING",
                        "gin_trgm_ops",
                        "VALIDATE CONSTRAINT",
                        "NOT VALID",
                        "OWNED BY",
                        "CREATE VIEW",
                        "COMMENT ON COLUMN",
                        "FAMILY g",
                        "\tother ",
                        "\textra ");
    }

    private static final String NUMBER = "[0|1|2|3|4|5]";
    private static final String ROW =
            "(" + NUMBER + ", [0|1], [NULL|" + NUMBER + "], [NULL|'a'|'A'|'b'])";
    private static final String CONDITION = "[[k|n|a|a + k] [=|<|>=] " + NUMBER + "|[k|n|a] IN ("
            + NUMBER + ", " + NUMBER + ")|a IS NULL|lower(s) = 'a']";
    private static final String WHERE =
            " WHERE " + CONDITION + "[| [AND|AND|OR] " + CONDITION + "]";

    private static final List<String> STATEMENTS = List.of(
            "[INSERT|UPSERT] INTO t VALUES " + ROW,
            "INSERT INTO t VALUES " + ROW
                    + " ON CONFLICT (k, n) DO [NOTHING|UPDATE SET a = excluded.a, s = 'b']",
            "UPSERT INTO t (k, n, a) VALUES (" + NUMBER + ", 0, " + NUMBER + ")",
            "UPDATE t SET [k = 5 - k|a = (a + 1) % 6|s = upper(s)]" + WHERE,
            "DELETE FROM t WHERE k = " + NUMBER + " AND n = 1",
            "SELECT * FROM t" + WHERE + " ORDER BY [|a DESC, ]k[| DESC], n[| DESC][| LIMIT 2]",
            "SELECT * FROM t" + WHERE + " ORDER BY k, n",
            "SELECT * FROM t x LEFT JOIN t y ON y.k = x.a AND y.n = x.n WHERE x.k = " + NUMBER
                    + " ORDER BY x.n");

    @Test
    void when_keysAreShardedDescendingOrComputed_then_statementsAnswerAsOnAPlainTable() {
        String columns = "CREATE TABLE t (k INT, n INT, a INT, s STRING, PRIMARY KEY ";
        int rowCount = 0;
        for (int seed = 0; seed < 10; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Database plain = new Database();
            Database fancy = new Database();
            plain.run(columns + "(k, n))");
            List<String> history = new ArrayList<>(
                    List.of(expand(columns + "(k[| DESC], n[| DESC])" + HASH + ")", random)));
            fancy.run(history.getFirst());
            for (int i = 0; i < 80; i++) {
                if (i == 40) {
                    history.add(expand(
                            "ALTER TABLE t ALTER PRIMARY KEY USING COLUMNS (n, k[| DESC])" + HASH,
                            random));
                    fancy.run(history.getLast());
                }
                if (i % 20 == 10) {
                    history.add(expand(
                            "CREATE INDEX ON t [(a[| DESC][|, k])" + HASH
                                    + "|(lower(s), a)|((a + k)[| DESC])]",
                            random));
                    fancy.run(history.getLast());
                }
                history.add(expand(STATEMENTS.get(random.nextInt(STATEMENTS.size())), random));
                StatementResult expected = plain.attempt(history.getLast());
                StatementResult actual = fancy.attempt(history.getLast());
                assertThat(List.of(
                                actual.rows(),
                                actual.commandTag(),
                                actual.error().map(SqlError::code)))
                        .as("seed %d: %s", seed, history)
                        .isEqualTo(List.of(
                                expected.rows(),
                                expected.commandTag(),
                                expected.error().map(SqlError::code)));
                rowCount += actual.rows().size();
            }
        }
        assertThat(rowCount).isGreaterThan(150);
    }
}
