package io.biplane.sql.generic;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.session.StatementResult;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * A server that has run texts like this one answers as one that knows none: same rows, types,
 * errors with their positions, and counted work.
 */
class GenericPlanTest {
    private static final int STATEMENTS = 1_600;

    /** A hash is a small integer, an at sign one of any size, a question mark a column. */
    private static final List<String> SHAPES = List.of(
            "SELECT v FROM t WHERE k = #",
            "SELECT * FROM t WHERE k = @",
            "select k, v, d from t where k=# and n = #;",
            "SELECT v FROM t WHERE # = k AND v = 'v#'",
            "SELECT v FROM t WHERE k = # AND k = #",
            "SELECT v FROM t WHERE k = -#",
            "SELECT v FROM t WHERE k = # + #",
            "SELECT v FROM t WHERE k = #.#",
            "SELECT v FROM t WHERE k = #e#",
            "SELECT v FROM t WHERE k = '#'",
            "SELECT v FROM t WHERE k = # ORDER BY #",
            "SELECT v FROM t WHERE k = # LIMIT #",
            "SELECT v AS c1, # FROM t WHERE k = #",
            "SELECT t1.v FROM t AS t1 WHERE t1.k = #",
            "SELECT v FROM t WHERE k = # OR n = #",
            "SELECT v FROM t WHERE ? = #",
            "SELECT v FROM t WHERE k = # AND ? > #",
            "SELECT k FROM t WHERE ? >= # AND ? < @",
            "SELECT k FROM t WHERE n = #",
            "SELECT k, n FROM t WHERE n = # AND ? = #",
            "SELECT count(*) FROM t WHERE k = #",
            "SELECT DISTINCT v FROM t WHERE k = #",
            "SELECT n, count(*) FROM t WHERE k = # GROUP BY n",
            "SELECT v FROM t WHERE k = # FOR UPDATE",
            "SELECT v FROM pair WHERE a = # AND b = #",
            "SELECT v FROM pair WHERE b = # AND a = # AND v = #",
            "SELECT v FROM pair WHERE a = # AND b = @",
            "SELECT b FROM partial WHERE a = #",
            "SELECT a FROM partial WHERE b = #",
            "SELECT a FROM partial WHERE b = # AND a = #",
            "SELECT a FROM partial WHERE b = # AND c = #",
            "SELECT v FROM t WHERE k = # /* # */",
            "SELECT v FROM t WHERE k = # -- #",
            "SELECT \"#\" FROM t WHERE k = #",
            "SELECT v FROM t WHERE k = $#",
            "SELECT v FROM t# WHERE k = #",
            "SELECT v FROM t WHERE x = #",
            "SELECT v FROM t WHERE v = #",
            "SELECT v FROM t WHERE k = # AND",
            "SELECT v::CHAR(#) FROM t WHERE k = #",
            "EXPLAIN SELECT v FROM t WHERE k = #",
            "UPDATE t SET n = # WHERE k = #",
            "INSERT INTO t VALUES (@, #, 'v#', #, #, #)",
            "DELETE FROM t WHERE k = @",
            "SELECT (SELECT v FROM t WHERE k = #) FROM pair WHERE a = # AND b = #",
            "VALUES (#)");

    private final SplittableRandom random = new SplittableRandom(14);
    private final TestServer warm = TestServer.over(MemoryKv.immediate());
    private final TestServer cold = TestServer.over(MemoryKv.immediate());
    private final SqlSession warmSession = warm.session();
    private final SqlSession coldSession = cold.session();

    private void both(String sql) {
        assertThat(warm.run(warmSession, sql).error()).as(sql).isEmpty();
        assertThat(cold.run(coldSession, sql).error()).as(sql).isEmpty();
    }

    private void createTables() {
        both("CREATE TABLE t (k INT4 PRIMARY KEY, n INT8, v STRING, d DECIMAL, f FLOAT8, s INT2,"
                + " INDEX (n))");
        both("CREATE TABLE pair (a INT8, b INT8, v INT8, PRIMARY KEY (a, b))");
        both("CREATE TABLE partial (a INT8 PRIMARY KEY, b INT8, c INT8,"
                + " UNIQUE INDEX few (c) WHERE b = 7, UNIQUE INDEX one (b) STORING (c))");
        for (int i = 0; i < 12; i++) {
            both("INSERT INTO t VALUES (" + i + ", " + i % 5 + ", 'v" + i + "', " + i + ".50, " + i
                    + ", " + i + ")");
            both("INSERT INTO pair VALUES (" + i % 4 + ", " + i + ", " + i + ")");
            both("INSERT INTO partial VALUES (" + i + ", " + i + ", " + i % 3 + ")");
        }
    }

    /** The same statements mean another key now. */
    private void changeTables() {
        both("DROP TABLE pair");
        both("CREATE TABLE pair (v STRING, b INT8 PRIMARY KEY, a INT8)");
        for (int i = 0; i < 12; i++) {
            both("INSERT INTO pair VALUES ('v" + i + "', " + i + ", " + i % 4 + ")");
        }
    }

    private String statement() {
        StringBuilder text = new StringBuilder();
        for (char character : SHAPES.get(random.nextInt(SHAPES.size())).toCharArray()) {
            switch (character) {
                case '@' -> text.append(integer());
                case '#' -> text.append(random.nextInt(random.nextBoolean() ? 10 : 100));
                case '?' -> text.append("knvdfs".charAt(random.nextInt(6)));
                default -> text.append(character);
            }
        }
        return text.toString();
    }

    /** Up to beyond 64 bits, at times with zeros before it. */
    private String integer() {
        StringBuilder digits = new StringBuilder();
        for (int i = random.nextInt(21); i >= 0; i--) {
            digits.append(random.nextInt(4) == 0 ? 0 : random.nextInt(10));
        }
        return digits.toString();
    }

    /**
     * Seen to fail with partial indexes allowed, with plans taken for all integers without being
     * compared or after their table has changed, and with digits allowed elsewhere.
     */
    @Test
    void when_textsLikeItHaveRunBefore_then_aStatementAnswersAndCostsTheSame() {
        createTables();
        TreeSet<String> seen = new TreeSet<>();
        int generic = 0;
        for (int i = 0; i < STATEMENTS; i++) {
            if (i == STATEMENTS / 2) {
                changeTables();
            }
            String sql = statement();
            if (!seen.add(sql)) {
                continue;
            }
            cold.sql().planCache().clear();
            StatementResult expected = cold.run(coldSession, sql);
            StatementResult result = warm.run(warmSession, sql);
            assertThat(result.error()).as(sql).isEqualTo(expected.error());
            assertThat(result.columns()).as(sql).isEqualTo(expected.columns());
            assertThat(result.rows()).as(sql).isEqualTo(expected.rows());
            assertThat(result.commandTag()).as(sql).isEqualTo(expected.commandTag());
            assertThat(result.work().counts()).as(sql).isEqualTo(expected.work().counts());
            generic += isParsedAsOthers(sql) ? 1 : 0;
        }
        assertThat(generic).isGreaterThan(STATEMENTS / 8);
    }

    /** Whether there is a statement of the kind, which then has the very syntax tree for others. */
    private boolean isParsedAsOthers(String sql) {
        ParsedStatement parsed;
        try {
            parsed = SqlParser.parse(sql);
        } catch (SqlException malformed) {
            return false;
        }
        Optional<GenericStatement> generic = GenericStatement.of(sql, parsed);
        if (generic.isEmpty()) {
            return false;
        }
        String other = otherDigits(sql);
        assertThat(GenericStatement.key(other)).isEqualTo(GenericStatement.key(sql));
        assertThat(generic.get().parsed(other)).as(other).isEqualTo(SqlParser.parse(other));
        return true;
    }

    /** All digits but those of names changed. */
    private String otherDigits(String sql) {
        String key = GenericStatement.key(sql).orElseThrow();
        StringBuilder other = new StringBuilder(sql);
        for (int i = 0; i < key.length(); i++) {
            if (key.charAt(i) == '0' && !isOfName(sql, i)) {
                other.setCharAt(i, (char) ('0' + random.nextInt(10)));
            }
        }
        return other.toString();
    }

    private static boolean isOfName(String sql, int index) {
        int begin = index;
        while (begin > 0 && Character.isLetterOrDigit(sql.charAt(begin - 1))) {
            begin--;
        }
        return Character.isLetter(sql.charAt(begin));
    }
}
