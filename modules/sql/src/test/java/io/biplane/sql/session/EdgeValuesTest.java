package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.parse.SqlScript;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.KeyWriter;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Values whose text, key or hash is a special case: the parts of {@code sql-caveats.sql}. */
class EdgeValuesTest {
    private static final Path SCRIPT = Path.of("src/test/resources/cases/sql-caveats.sql");

    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final SqlSession session = server.session();

    /** The rows as psql -At prints them, separated by commas; or the error's code. */
    private String answer(String sql) {
        StatementResult result = server.run(session, sql);
        if (!result.isSuccess()) {
            return result.error().orElseThrow().code();
        }
        return result.rows().stream()
                .map(row -> IntStream.range(0, row.size())
                        .mapToObj(i -> session.text(result.columns().get(i).type(), row.value(i)))
                        .collect(Collectors.joining("|")))
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            A; t
            B; 1|2026-01-01 12:00:00+01, 2|2026-01-01 12:00:00+01
            C; 23505
            D; -0|-0
            E; 1|5
            F; 1
            """)
    void when_aPartOfTheScriptRuns_then_itsLastStatementAnswersAsInPostgres(
            String part, String expected) throws IOException {
        answer("SET TIME ZONE 'Europe/Berlin'");
        String script = Arrays.stream(Files.readString(SCRIPT).split("(?m)^(?=-- [A-F]:)"))
                .filter(text -> text.startsWith("-- " + part + ":"))
                .findFirst()
                .orElseThrow();

        List<String> answers = SqlScript.split(script).stream()
                .map(piece -> answer(piece.text()))
                .toList();

        assertThat(answers).last().isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres", "postgres_verbose", "sql_standard", "iso_8601"})
    void when_anIntervalIsPrintedAndParsedInOneStyle_then_allItsFieldsAreKept(String style) {
        answer("CREATE TABLE spans (k INT8 PRIMARY KEY, v INTERVAL)");
        int key = 0;
        for (int months : new int[] {-14, -1, 0, 25}) {
            for (int days : new int[] {-3, 0, 1}) {
                for (String time : List.of("-4:05:06.5", "-0:00:01", "+0:00", "+30:00")) {
                    answer("INSERT INTO spans VALUES (%d, '%d mons %d days %s')"
                            .formatted(key++, months, days, time));
                }
            }
        }
        answer("SET IntervalStyle = " + style);

        assertThat(answer("SELECT count(*) FROM spans")).isEqualTo(String.valueOf(key));
        assertThat(answer("SELECT v::TEXT::INTERVAL FROM spans"))
                .isEqualTo(answer("SELECT v FROM spans"));
    }

    /** Removing one zero at a time takes seconds per value, and blocks the whole simulation. */
    @Test
    void when_aDecimalEndsInManyZeros_then_itsHashAndKeyTakeLittleTime() {
        BigDecimal value = new BigDecimal(BigInteger.TEN.pow(100_000));
        long beginNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();

        assertThat(Datums.hashable(value)).isEqualTo(new BigDecimal("1e100000"));
        assertThat(new KeyWriter().decimal(value).toKey())
                .isEqualTo(new KeyWriter().decimal(new BigDecimal("1e100000")).toKey());

        long endNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        assertThat(Duration.ofNanos(endNanos - beginNanos)).isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void when_longDecimalsDifferInTrailingZerosOnly_then_theyAreOneValue() {
        answer("CREATE TABLE d (k DECIMAL PRIMARY KEY)");
        String digits = "1234567890123456789012345678901234567892.5";
        assertThat(answer("INSERT INTO d VALUES (" + digits + ")")).isEmpty();

        for (int zeros = 1; zeros < 70; zeros++) {
            String longer = digits + "0".repeat(zeros);
            assertThat(answer("INSERT INTO d VALUES (" + longer + ")")).isEqualTo("23505");
            assertThat(answer("SELECT count(DISTINCT x) FROM (VALUES (" + digits + "), (" + longer
                            + "), (" + longer + "1)) AS v (x)"))
                    .isEqualTo("2");
        }
    }
}
