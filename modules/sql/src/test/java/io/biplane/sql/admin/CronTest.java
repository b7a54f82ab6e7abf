package io.biplane.sql.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.sql.error.SqlException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Instant;

class CronTest {
    /** A Thursday. */
    private static final long NOW_NANOS =
            Instant.parse("2026-01-01T10:20:30Z").getEpochSecond() * 1_000_000_000L;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * * * * *           | 2026-01-01T10:21:00Z
            */15 * * * *        | 2026-01-01T10:30:00Z
            20 10 * * *         | 2026-01-02T10:20:00Z
            5/20 3,11-13 ? * *  | 2026-01-01T11:05:00Z
            0 0 * FEB mon-fri   | 2026-02-02T00:00:00Z
            0 0 15 * sat        | 2026-01-03T00:00:00Z
            0 0 29 2 *          | 2028-02-29T00:00:00Z
            @hourly             | 2026-01-01T11:00:00Z
            @weekly             | 2026-01-04T00:00:00Z
            @monthly            | 2026-02-01T00:00:00Z
            @every 1h5s         | 2026-01-01T11:20:35Z
            """)
    void when_anExpressionIsValid_then_itGivesTheNextTime(String expression, Instant next) {
        assertThat(Instant.EPOCH.plusNanos(Cron.parse(expression).nextNanos(NOW_NANOS)))
                .isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "* * * *",
                "60 * * * *",
                "* * 0 * *",
                "*/0 * * * *",
                "5-1 * * * *",
                "1, * * * *",
                "jan * * * *",
                "* * * foo *",
                "0 0 31 4 *",
                "99999999999 * * * *",
                "@often",
                "@every 0s",
                "@every 1d"
            })
    void when_anExpressionIsInvalid_then_theErrorQuotesIt(String expression) {
        assertThatThrownBy(() -> Cron.parse(expression).nextNanos(NOW_NANOS))
                .isInstanceOf(SqlException.class)
                .hasMessageContaining("\"" + expression + "\"");
    }
}
