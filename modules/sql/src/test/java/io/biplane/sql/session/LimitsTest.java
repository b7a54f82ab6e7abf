package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.async.Promise;
import io.biplane.sql.admin.TenantIdentity;
import io.biplane.sql.exec.ServerLimits;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hostile sizes end in an SQLSTATE, never in a crash. */
class LimitsTest {
    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final SqlSession session = server.session();

    @Test
    void when_chainsOfOperatorsAreLong_then_theStatementIsTooComplex() {
        for (String link : List.of(" + 1", " OR true", " || 'x'", "::STRING", " IS NULL")) {
            String start = link.contains("||") ? "'x'" : link.contains("OR") ? "true" : "1";
            StatementResult result = server.run(session, "SELECT " + start + link.repeat(20_000));
            assertThat(result.error().orElseThrow().code()).as(link).isEqualTo("54001");
        }
    }

    @Test
    void when_queriesNestDeeply_then_theyRunOrAreTooComplex() {
        String inner = "SELECT (".repeat(140) + "SELECT 1" + ")".repeat(140);
        assertThat(server.run(session, inner).rows()).containsExactly(Row.of(1L));
        String derived = "SELECT * FROM (".repeat(140) + "SELECT 1" + ")".repeat(140);
        assertThat(server.run(session, derived).rows()).containsExactly(Row.of(1L));
        String chain = "SELECT 1" + " UNION ALL SELECT 1".repeat(390);
        assertThat(server.run(session, chain).rows()).hasSize(391);
        for (String link : List.of(" UNION SELECT 1", " EXCEPT ALL VALUES (2)")) {
            StatementResult result = server.run(session, "SELECT 1" + link.repeat(20_000));
            assertThat(result.error().orElseThrow().code()).as(link).isEqualTo("54001");
        }
    }

    @Test
    void when_listsAreLong_then_theyWork() {
        server.run(session, "CREATE TABLE t (k INT8 PRIMARY KEY)");
        StringBuilder values = new StringBuilder("(0)");
        StringBuilder items = new StringBuilder("0");
        for (int i = 1; i < 3_000; i++) {
            values.append(", (").append(i).append(")");
            items.append(", ").append(2 * i);
        }
        StatementResult inserted = server.run(session, "INSERT INTO t VALUES " + values);
        assertThat(inserted.commandTag()).isEqualTo("INSERT 0 3000");
        StatementResult found =
                server.run(session, "SELECT count(*) FROM t WHERE k IN (" + items + ")");
        assertThat(found.rows()).containsExactly(Row.of(1_500L));
        assertThat(found.work().kvRequests()).isEqualTo(3);
        String branches = "SELECT CASE 7" + " WHEN 0 THEN 1".repeat(5_000) + " ELSE 2 END";
        assertThat(server.run(session, branches).rows()).containsExactly(Row.of(2L));
    }

    @Test
    void when_aDecimalHasAHugeExponentOrATextIsHuge_then_itIsRefused() {
        assertThat(server.run(session, "SELECT 1e999999").error().orElseThrow().code())
                .isEqualTo("22003");
        assertThat(server.run(session, "SELECT repeat('xxxxxxxxxx', 9999999)")
                        .error()
                        .orElseThrow()
                        .code())
                .isEqualTo("53200");
    }

    @Test
    void when_anyTextIsSent_then_theSessionAnswersAndGoesOn() {
        for (String text :
                List.of("", ";", "\0", "'", "\"", "$", "$1", "é", "\uD83D", "/*", "--", "e'\\")) {
            assertThat(server.run(session, text).error()).as(text).isPresent();
        }
        assertThat(server.run(session, "SELECT 1").rows()).containsExactly(Row.of(1L));
    }

    @Test
    void when_aStatementHoldsMoreThanItsBudget_then_itFailsAndGivesTheMemoryBack() {
        server.run(session, "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
        server.run(
                session,
                "INSERT INTO t SELECT n, repeat('x', 100) FROM generate_series(1, 500) AS n");
        server.run(session, "SET distsql_workmem = '60kB'");
        for (String holding : List.of(
                "SELECT count(*) FROM (SELECT v FROM t ORDER BY v) AS s",
                "SELECT count(*) FROM t AS a JOIN t AS b ON a.k = b.k",
                "SELECT count(*) FROM (SELECT v, k FROM t GROUP BY v, k) AS g",
                "SELECT count(*) FROM (SELECT DISTINCT v, k FROM t) AS d",
                "SELECT length(string_agg(v, '')) FROM t",
                "SELECT count(DISTINCT v || k::STRING) FROM t",
                "SELECT count(*) FROM (SELECT v FROM t EXCEPT ALL SELECT v FROM t) AS e",
                "WITH w AS (SELECT * FROM t) SELECT count(*) FROM w AS a, w AS b",
                "INSERT INTO t SELECT k + 1000, v FROM t",
                "DELETE FROM t RETURNING v",
                "SELECT v FROM t")) {
            StatementResult result = server.run(session, holding);
            assertThat(result.error()).as(holding).isPresent();
            assertThat(result.error().get().code()).as(holding).isEqualTo("53200");
            assertThat(result.error().get().message())
                    .matches("statement: memory budget exceeded: [0-9]+ bytes requested, [0-9]+"
                            + " currently allocated, 60000 bytes in budget");
            assertThat(server.sql().memory().usedBytes()).as(holding).isZero();
        }
        assertThat(server.run(session, "SELECT count(*), max(v) < 'y' FROM t").rows())
                .containsExactly(Row.of(500L, true));
        assertThat(server.run(session, "UPDATE t SET v = v || 'y'").commandTag())
                .isEqualTo("UPDATE 500");
        assertThat(server.run(session, "DELETE FROM t").commandTag()).isEqualTo("DELETE 500");
    }

    @Test
    void when_allStatementsTogetherHoldMoreThanTheServerHas_then_theLastOneFails() {
        MemoryKv store = MemoryKv.deferred();
        TestServer small = TestServer.limited(
                store, new TenantIdentity(3, "main"), new ServerLimits(100_000, 16));
        SqlSession first = small.session();
        small.run(first, "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
        small.run(
                first,
                "INSERT INTO t SELECT n, repeat('x', 100) FROM generate_series(1, 300) AS n");
        assertThat(small.run(first, "SELECT v FROM t").rows()).hasSize(300);
        Promise<StatementResult> one = first.execute("SELECT v FROM t", List.of());
        Promise<StatementResult> other = small.session().execute("SELECT v FROM t", List.of());
        List<StatementResult> results = List.of(small.finish(one), small.finish(other));
        List<String> errors = results.stream()
                .flatMap(result -> result.error().stream())
                .map(error -> error.message() + " " + error.hint())
                .toList();
        assertThat(errors).singleElement().asString().startsWith("root: memory budget exceeded:");
        assertThat(small.sql().memory().usedBytes()).isZero();
    }

    @Test
    void when_aStatementIsCancelled_then_itEndsAtOnceAndItsTransactionWithIt() {
        MemoryKv store = MemoryKv.deferred();
        TestServer slow = TestServer.over(store);
        SqlSession client = slow.session();
        slow.run(client, "CREATE TABLE t (k INT8 PRIMARY KEY)");
        slow.run(client, "INSERT INTO t SELECT n FROM generate_series(1, 300) AS n");
        for (String statement : List.of(
                "SELECT count(*) FROM t", "DELETE FROM t", "CREATE TABLE u (k INT8 PRIMARY KEY)")) {
            Promise<StatementResult> running = client.execute(statement, List.of());
            store.runOne();
            assertThat(running.isComplete()).isFalse();
            client.cancel();
            // Nobody had to answer for that.
            assertThat(running.isComplete()).isTrue();
            assertThat(slow.finish(running).error().orElseThrow().toString())
                    .contains("57014: query execution canceled");
            assertThat(client.isBusy()).isFalse();
            assertThat(store.openCount()).isZero();
            store.runPending();
        }
        client.cancel();
        assertThat(slow.run(client, "SELECT count(*) FROM t").rows()).containsExactly(Row.of(300L));
        slow.run(client, "BEGIN");
        Promise<StatementResult> running = client.execute("SELECT k FROM t", List.of());
        client.timeOut();
        assertThat(slow.finish(running).error().orElseThrow().message())
                .isEqualTo("query execution canceled due to statement timeout");
        assertThat(client.state()).isEqualTo(SessionState.ABORTED);
    }

    @Test
    void when_aSchemaChangeIsCancelledAtAnyStep_then_itSaysItWasCancelledOnlyIfItIsNotStored() {
        MemoryKv store = MemoryKv.deferred();
        TestServer slow = TestServer.over(store);
        SqlSession client = slow.session();
        boolean wasOver = false;
        for (int steps = 0; !wasOver; steps++) {
            Promise<StatementResult> running =
                    client.execute("CREATE TABLE t" + steps + " (k INT8 PRIMARY KEY)", List.of());
            for (int step = 0; step < steps && !running.isComplete(); step++) {
                store.runOne();
            }
            wasOver = running.isComplete();
            client.cancel();
            String code =
                    slow.finish(running).error().map(error -> error.code()).orElse("");
            store.runPending();
            boolean isStored = slow.run(client, "SELECT k FROM t" + steps).isSuccess();
            assertThat(code)
                    .as("after %d steps", steps)
                    .isEqualTo(wasOver ? "" : isStored ? "40003" : "57014");
        }
    }

    @Test
    void when_listsOfRowsAreLong_then_theyWork() {
        server.run(session, "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
        String rows = IntStream.range(1, 12_000)
                .mapToObj(i -> ", (" + i + ", 1)")
                .collect(Collectors.joining());

        assertThat(server.run(session, "INSERT INTO t VALUES (0, (SELECT 1))" + rows)
                        .commandTag())
                .isEqualTo("INSERT 0 12000");
        assertThat(server.run(
                                session,
                                "SELECT v FROM t WHERE k = 7 AND (k, v) IN ((0, 0)" + rows + ")")
                        .rows())
                .containsExactly(Row.of(1L));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '~', quoteCharacter = '`', textBlock = """
            0A000 # sum(unnest(ARRAY[1]))
            0A000 # count(*) FILTER (WHERE generate_series(1, 2) > 1)
            0A000 # lag(generate_series(1, 2)) OVER ()
            42P20 # row_number() OVER (ORDER BY row_number() OVER ())
            22003 # sum(x) FROM (VALUES (INTERVAL '2000000000 days'), (INTERVAL '2000000000 days')) v(x)
            22008 # DATE '2020-01-01' + 1000000000000
            22008 # '400000-01-01'::DATE > '2020-01-01'::TIMESTAMP
            22003 # TIMESTAMP '2020-01-01' + INTERVAL '300000 years'
            42883 # format()
            22003 # format('%99999999999s', 'a')
            53200 # format('%2147483647s', 'a')
            53200 # replace(repeat('a', 100000), 'a', repeat('b', 100000))
            53200 # array_to_string(ARRAY(SELECT generate_series(1, 1000)), repeat('x', 16000000))
            53200 # x || x FROM (SELECT repeat('x', 16000000) AS x) s
            22P02 # (repeat('1', 20000) || 'x')::FLOAT8
            22P02 # repeat('1s ', 100)::INTERVAL
            22P02 # repeat('1s ', 5000000)::INTERVAL
            22P02 # ('2020-01-01 10:00' || repeat('+1', 1000000) || ' x')::DATE
            22003 # repeat('1', 131073)::DECIMAL
            22003 # repeat('1', 16000000)::DECIMAL
            22003 # repeat('1', 16000000)::JSONB
            22023 # set_config('statement_timeout', '1' || repeat(' ', 1000000) || '!', false)
            54001 # repeat('a', 2000000) LIKE '%' || repeat('a_', 500000) || 'b%'
            """)
    void when_aValueIsNoneOrTooLarge_then_theStatementFails(String code, String selected) {
        assertThat(server.run(session, "SELECT " + selected)
                        .error()
                        .orElseThrow()
                        .code())
                .isEqualTo(code);
    }

    /** In steps as many as the product of their lengths, these would take minutes or hours. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '~', quoteCharacter = '`', textBlock = """
            repeat('a', 2000000) NOT LIKE '%' || repeat('a', 1000000) || 'b'
            repeat('a', 2000000) NOT LIKE '%' || repeat('a_', 500000) || 'b'
            repeat('a', 2000000) || 'bc' LIKE '%' || repeat('a', 1000000) || 'b%'
            repeat('Σ', 1000000) ILIKE '%σ'
            strpos(repeat('a', 4000000) || 'b', repeat('a', 2000000) || 'b') = 2000001
            replace(repeat('a', 4000000) || 'b', repeat('a', 2000000) || 'b', '') = repeat('a', 2000000)
            btrim(repeat('a', 4000000), repeat('b', 4000000) || 'a') = ''
            upper(repeat('ßä', 1000000)) = repeat('ßÄ', 1000000)
            lower(repeat('İ', 2000000)) = repeat('i', 2000000)
            length(('"' || repeat('\\u0041', 1000000) || '"')::JSONB::STRING) = 1000002
            """)
    void when_textsAreLong_then_theyAreSearchedAndReadAtOnce(String condition) {
        assertThat(server.run(session, "SELECT " + condition).rows()).containsExactly(Row.of(true));
    }

    @Test
    void when_aNumberIsWrittenWithTooManyDigits_then_itIsRefused() {
        StatementResult result = server.run(session, "SELECT " + "1".repeat(200_000) + " > 0");
        assertThat(result.error().orElseThrow().code()).isEqualTo("22003");
    }

    @Test
    void when_whatMakesLevelsIsRepeated_then_theStatementIsTooComplex() {
        for (String sql : List.of(
                "SELECT 1 FROM (SELECT 1) a" + ", (SELECT 1) a".repeat(5_000),
                "WITH w0 AS (SELECT 1)"
                        + IntStream.range(1, 3_000)
                                .mapToObj(i -> ", w" + i + " AS (TABLE w" + (i - 1) + ")")
                                .collect(Collectors.joining())
                        + " TABLE w2999",
                "SELECT " + "(t.end + ".repeat(5_000) + "1" + ")".repeat(5_000),
                "SELECT " + "CASE ".repeat(13) + "k"
                        + " WHEN 1 THEN 1 WHEN 2 THEN 2 WHEN 3 THEN 3 END".repeat(13)
                        + " FROM (SELECT 1 AS k) s",
                "SELECT " + "(".repeat(18) + "k" + " BETWEEN true AND true)".repeat(18)
                        + " FROM (SELECT true AS k) s")) {
            assertThat(server.run(session, sql).error().orElseThrow().code())
                    .as(sql.substring(0, 30))
                    .isEqualTo("54001");
        }
    }

    @Test
    void when_valuesAreOdd_then_theyAreRead() {
        server.run(session, "CREATE TABLE t (k INTERVAL PRIMARY KEY)");
        server.run(session, "INSERT INTO t VALUES ('6000000 years'), ('-178000000 years')");

        assertThat(server.run(session, "SELECT k::STRING FROM t").rows())
                .containsExactly(Row.of("-178000000 years"), Row.of("6000000 years"));
        assertThat(server.run(
                                session,
                                "SELECT 'ééééé\\101'::BYTES = 'éééééA'::BYTES, ltrim('😀a', '😁'), oidvectortypes('{23,NULL}'::OID[])")
                        .rows())
                .containsExactly(Row.of(true, "😀a", "integer"));
    }

    /** What overflows a stack depends on which of its code a JVM has compiled. */
    @Test
    void when_aTextIsLong_then_aRegularExpressionMatchesWhateverTheStack() {
        assertThat(server.run(session, "SELECT repeat('ab', 50000) ~ '^(a|b)*$'")
                        .rows())
                .containsExactly(Row.of(true));
        assertThat(server.run(session, "SELECT repeat('a', 40) ~ '" + "(|a)".repeat(40) + "b'")
                        .rows())
                .containsExactly(Row.of(false));
    }

    @Test
    void when_aRegularExpressionIsLarge_then_itRunsOrIsTooComplex() throws Exception {
        List<String> largest = List.of(
                "(".repeat(499) + "a" + ")".repeat(499),
                "(".repeat(333) + "a" + ")*".repeat(333),
                "(a|".repeat(307) + "a" + ")".repeat(307),
                "a{0,571}",
                "(){499}",
                "(|){332}",
                "a*".repeat(800),
                "^".repeat(1_000));
        FutureTask<Void> withSmallStack = new FutureTask<>(() -> {
            largest.forEach(
                    pattern -> assertThat(server.run(session, "SELECT 'a' ~ '" + pattern + "'")
                                    .rows())
                            .containsExactly(Row.of(true)));
            return null;
        });
        new Thread(null, withSmallStack, "small stack", 640 << 10).start();
        withSmallStack.get();
        for (String pattern : List.of(
                "((a{99}){99}){99}",
                "(){400}\\Q\\E{100}",
                "(a{900})*(?i){100}",
                "(a{900}\\Q(\\E){9}",
                "(".repeat(9_000))) {
            StatementResult result = server.run(session, "SELECT 'a' ~ '" + pattern + "'");
            assertThat(result.error().orElseThrow().code()).as(pattern).isEqualTo("54001");
        }
    }

    /** {@code Double.toString} has other digits for 2e23. */
    @Test
    void when_aFloatBecomesTextOrDecimal_then_itHasTheDigitsThatPostgreSqlPrints() {
        String floats = "SELECT '2.8578753908417797e25'::FLOAT8::STRING,"
                + " '1.9400994884341945e25'::FLOAT8::DECIMAL::STRING, '2e23'::FLOAT8::STRING,"
                + " 100::FLOAT8::DECIMAL::STRING, '5.684341886080802e-14'::FLOAT8::STRING";
        assertThat(server.run(session, floats).rows())
                .containsExactly(Row.of(
                        "2.8578753908417797e+25",
                        "19400994884341945000000000",
                        "1.9999999999999998e+23",
                        "100",
                        "5.684341886080802e-14"));
    }

    @Test
    void when_aRangeHasLettersWhoseCaseIsNeverFound_then_itIsRefusedAndOthersAreNot() {
        for (String match :
                List.of("~* '[\\x{80}-\\x{FFFF}]'", "~ '(?i)\u1c80'", "~* '[--\\x{1C81}]'")) {
            StatementResult result = server.run(session, "SELECT 'a' " + match);
            assertThat(result.error().orElseThrow().code()).as(match).isEqualTo("0A000");
        }
        String others = "SELECT 'a' ~ '[\\x{80}-\\x{FFFF}]', 'A' ~* '[a-z\\x{4E00}-\\x{9FFF}]'";
        assertThat(server.run(session, others).rows()).containsExactly(Row.of(false, true));
    }
}
