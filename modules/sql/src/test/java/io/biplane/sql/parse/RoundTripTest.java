package io.biplane.sql.parse;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.SplittableRandom;

/**
 * parse(unparse(t)) = t, by canonical text, over seeded random statements; and no input crashes the
 * parser.
 */
class RoundTripTest {
    private static final long SEED = 42;

    private final SplittableRandom random = new SplittableRandom(SEED);

    @Test
    void when_aRandomStatementIsUnparsedAndParsed_then_theCanonicalTextIsStable() {
        for (int i = 0; i < 700; i++) {
            String text = statement();
            String canonical = Unparser.unparse(SqlParser.parse(text).statement());
            String again = Unparser.unparse(SqlParser.parse(canonical).statement());
            assertThat(again).as(text).isEqualTo(canonical);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER INDEX t@t_pkey SCATTER",
                "WITH RECURSIVE w (n) AS (SELECT 1) SELECT DISTINCT ON (n) ROW(n) FROM w NATURAL FULL JOIN t RIGHT JOIN u USING (k)",
                "SELECT sum(v) OVER (PARTITION BY g ORDER BY k GROUPS BETWEEN 1 PRECEDING AND $1 FOLLOWING EXCLUDE TIES) FROM t",
                "DECLARE c CURSOR WITH HOLD FOR SELECT 1",
                "FETCH ABSOLUTE 2 FROM c",
                "MOVE FORWARD -2 FROM c",
                "CLOSE c",
                "ALTER RANGE 7 RELOCATE VOTERS FROM 1 TO 4",
                "ALTER RANGE 7 RELOCATE LEASE TO 4",
                "ALTER RANGE default CONFIGURE ZONE USING DEFAULT",
                "ALTER DATABASE d CONFIGURE ZONE DISCARD",
                "ALTER TABLE d.t CONFIGURE ZONE USING gc.ttlseconds = COPY FROM PARENT, constraints = '[]'",
                "BACKUP INTO 's3://b/it''s'",
                "BACKUP TABLE d.t, \"D\".* INTO LATEST IN 's3://b' AS OF SYSTEM TIME '-1s' WITH revision_history, detached",
                "BACKUP VIRTUAL CLUSTER 3 INTO '/2026/01' IN 's3://b'",
                "RESTORE FROM LATEST IN 's3://b' WITH detached",
                "RESTORE DATABASE d FROM '/2026/01' IN 's3://b' AS OF SYSTEM TIME '-1s' WITH new_db_name = 'E'",
                "RESTORE TABLE t FROM LATEST IN 's3://b' WITH into_db = 'd'",
                "RESTORE VIRTUAL CLUSTER \"a-b\" FROM LATEST IN 's3://b' WITH virtual_cluster_name = 'c'",
                "SHOW BACKUPS IN 's3://b'",
                "CREATE EXTERNAL CONNECTION IF NOT EXISTS 'c' AS 's3://b'",
                "DROP EXTERNAL CONNECTION 'a-b'",
                "SHOW EXTERNAL CONNECTION 'c'",
                "SHOW EXTERNAL CONNECTIONS",
                "CREATE VIRTUAL CLUSTER IF NOT EXISTS b FROM REPLICATION OF \"a-1\" ON 'postgresql://u@h'",
                "CREATE VIRTUAL CLUSTER b FROM REPLICATION OF a ON 'c' WITH RETENTION = '1h', EXPIRATION WINDOW = '2h', READ VIRTUAL CLUSTER",
                "ALTER VIRTUAL CLUSTER [3] START REPLICATION OF a ON 'c' WITH READ VIRTUAL CLUSTER",
                "ALTER VIRTUAL CLUSTER b PAUSE REPLICATION",
                "ALTER VIRTUAL CLUSTER b RESUME REPLICATION",
                "ALTER VIRTUAL CLUSTER b COMPLETE REPLICATION TO LATEST",
                "ALTER VIRTUAL CLUSTER b COMPLETE REPLICATION TO SYSTEM TIME '-1m'",
                "ALTER VIRTUAL CLUSTER b SET REPLICATION RETENTION = '1h'",
                "ALTER VIRTUAL CLUSTER b SET REPLICATION SOURCE EXPIRATION WINDOW = '1h'",
                "SHOW VIRTUAL CLUSTER ALL WITH REPLICATION STATUS, PRIOR REPLICATION DETAILS",
                "SHOW BACKUP FROM LATEST IN 's3://b' WITH check_files",
                "SHOW ZONE CONFIGURATION FROM INDEX t@i",
                "SHOW ALL ZONE CONFIGURATIONS"
            })
    void when_aPlacementStatementIsCanonical_then_itIsUnparsedAsWritten(String text) {
        assertThat(Unparser.unparse(SqlParser.parse(text).statement())).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM t AS u AS OF SYSTEM TIME '-1s' WHERE k",
                "BEGIN READ ONLY AS OF SYSTEM TIME 1.5",
                "SET TRANSACTION READ ONLY AS OF SYSTEM TIME '-1s'",
                "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE d.t",
                "SELECT * FROM [SHOW EXPERIMENTAL_FINGERPRINTS FROM VIRTUAL CLUSTER a WITH START TIMESTAMP = '-2s'] AS f AS OF SYSTEM TIME '-1s'",
                "SHOW EXPERIMENTAL_FINGERPRINTS FROM VIRTUAL CLUSTER [3]"
            })
    void when_aStatementOnThePastIsCanonical_then_itIsUnparsedAsWritten(String text) {
        assertThat(Unparser.unparse(SqlParser.parse(text).statement())).isEqualTo(text);
    }

    @Test
    void when_tokensAreLostOrDoubled_then_theParserAnswersWithAnSqlErrorOrAStatement() {
        for (int i = 0; i < 700; i++) {
            String text = statement();
            int cut = random.nextInt(text.length());
            String broken = random.nextBoolean()
                    ? text.substring(0, cut)
                    : text.substring(0, cut) + text.substring(random.nextInt(text.length()));
            try {
                SqlParser.parse(broken);
            } catch (SqlException expected) {
                int position = expected.error().position();
                assertThat(position).as(broken).isBetween(1, broken.length() + 1);
            }
        }
    }

    @Test
    void when_inputNestsDeeply_then_itIsRefusedAndTheStackHolds() {
        for (String part : List.of("(", "NOT ", "- ", "CASE WHEN ", "abs(", "EXPLAIN ", "1 = (")) {
            String text = "SELECT " + part.repeat(20_000);
            assertState("EXPLAIN ".equals(part) ? part.repeat(20_000) : text);
        }
        assertState("PREPARE a AS ".repeat(5_000) + "SELECT 1");
    }

    private static void assertState(String text) {
        try {
            SqlParser.parse(text);
            throw new AssertionError("parsed: " + text.substring(0, 40));
        } catch (SqlException expected) {
            assertThat(expected.error().state()).isEqualTo(SqlState.STATEMENT_TOO_COMPLEX);
        }
    }

    private String statement() {
        return switch (random.nextInt(8)) {
            case 0 -> "INSERT INTO t (a, \"B c\") VALUES (" + expr(2) + ", DEFAULT) RETURNING *";
            case 1 -> "UPSERT INTO t " + select(1) + "";
            case 2 -> "UPDATE t AS x SET a = " + expr(2) + ", b = DEFAULT WHERE " + expr(2);
            case 3 -> "DELETE FROM t WHERE " + expr(3) + " RETURNING a, b AS c";
            case 4 ->
                "CREATE TABLE t (a INT8 NOT NULL DEFAULT " + expr(1)
                        + ", b DECIMAL(5,2), PRIMARY KEY (a, b))";
            case 5 -> "PREPARE p (INT8, VARCHAR(3)) AS " + select(2);
            case 6 ->
                List.of(
                                "BEGIN READ ONLY",
                                "SHOW CLUSTER SETTING a.b FOR VIRTUAL CLUSTER [3]",
                                "ALTER TENANT \"a-b\" SET CLUSTER SETTING x.y = '1 ''s'",
                                "DROP VIRTUAL CLUSTER IF EXISTS 'x' IMMEDIATE",
                                "SET a.b = 'x', \"Y\"",
                                "SHOW ALL CLUSTER SETTINGS",
                                "SHOW JOBS",
                                "SHOW JOB WHEN COMPLETE 1 + 2",
                                "SHOW JOBS VALUES (1), (2)",
                                "CANCEL JOB $1",
                                "CANCEL JOBS FOR SCHEDULE 1",
                                "SHOW SCHEDULES FOR BACKUP",
                                "DROP SCHEDULES SELECT id FROM [SHOW SCHEDULE 1]",
                                "CREATE SCHEDULE FOR BACKUP INTO 'x' RECURRING '@daily' FULL BACKUP ALWAYS",
                                "CREATE SCHEDULE IF NOT EXISTS s FOR BACKUP TABLE t INTO 'x' WITH revision_history RECURRING 'y' WITH SCHEDULE OPTIONS (first_run = 'now', ignore_existing_backups)",
                                "PAUSE JOBS (SELECT job_id job FROM [SHOW JOBS] j)",
                                "EXECUTE p (1, 'x', NULL)",
                                "DEALLOCATE ALL")
                        .get(random.nextInt(8));
            default -> select(3);
        };
    }

    private String select(int depth) {
        StringBuilder text = new StringBuilder("SELECT ");
        text.append(random.nextInt(4) == 0 ? "DISTINCT " : "")
                .append(expr(depth))
                .append(" AS x");
        text.append(random.nextBoolean() ? ", t.*" : ", *").append(" FROM t");
        text.append(List.of("", " JOIN u ON " + expr(1), " LEFT JOIN u USING (a, b)", ", u AS v")
                .get(random.nextInt(4)));
        text.append(random.nextBoolean() ? " WHERE " + expr(depth) : "");
        text.append(random.nextInt(3) == 0 ? " GROUP BY a HAVING " + expr(1) : "");
        text.append(random.nextBoolean() ? " ORDER BY " + expr(1) + " DESC NULLS LAST, 1" : "");
        return text.append(random.nextInt(3) == 0 ? " LIMIT 3 OFFSET $1" : "").toString();
    }

    private String expr(int depth) {
        if (depth == 0) {
            return List.of(
                            "1", "2.5e3", "'it''s'", "NULL", "true", "$2", "a", "t.b", "x'0f'",
                            "\"Sel\"", "key")
                    .get(random.nextInt(11));
        }
        String a = expr(depth - 1);
        String b = expr(depth - 1);
        return List.of(
                        "(" + a + ") + (" + b + ")",
                        "(" + a + ") // -1 || " + expr(0),
                        "NOT (" + a + ") AND (" + b + ") OR " + expr(0) + " IS NOT NULL",
                        "(" + a + ") BETWEEN " + expr(0) + " AND 7 AND true",
                        "(" + a + ") NOT IN (" + b + ", 3)",
                        "CASE " + expr(0) + " WHEN " + a + " THEN 1 ELSE " + b + " END",
                        "CAST(" + a + " AS DECIMAL(4,1))::STRING",
                        "coalesce(" + a + ", " + b + ", left('x', 1))",
                        "(" + a + ") LIKE 'a%' IS DISTINCT FROM (" + b + ")",
                        "count(DISTINCT " + expr(0) + ") < count(*)",
                        "substring(" + a + " FROM 2 FOR 3)")
                .get(random.nextInt(11));
    }
}
