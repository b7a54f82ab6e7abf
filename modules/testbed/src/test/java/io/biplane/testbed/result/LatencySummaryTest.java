package io.biplane.testbed.result;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.LongStream;

/** Percentiles are values that were seen, by nearest rank. */
class LatencySummaryTest {
    /** Here a histogram of three digits has buckets of a millisecond. */
    private static final long BASE_NANOS = 2_000_000_000;

    @ParameterizedTest
    @CsvSource({
        "   1,   1,   1,   1,   1,   1,    1",
        "   2,   2,   1,   2,   2,   2,    2",
        "  99,  50,  50,  90,  95,  99,   99",
        " 100,  51,  50,  90,  95,  99,  100",
        "1000, 501, 500, 900, 950, 990,  999",
        "1001, 501, 501, 901, 951, 991, 1000"
    })
    void of_the_numbers_up_to_a_count(
            int count, long mean, long p50, long p90, long p95, long p99, long p999) {
        long[] nanos =
                LongStream.rangeClosed(BASE_NANOS + 1, BASE_NANOS + 2_000).toArray();

        assertThat(LatencySummary.of(nanos, count))
                .isEqualTo(new LatencySummary(
                        count,
                        BASE_NANOS + 1,
                        BASE_NANOS + mean,
                        BASE_NANOS + p50,
                        BASE_NANOS + p90,
                        BASE_NANOS + p95,
                        BASE_NANOS + p99,
                        BASE_NANOS + p999,
                        BASE_NANOS + count));
    }

    @Test
    void of_nothing() {
        assertThat(LatencySummary.of(new long[0], 0)).isEqualTo(LatencySummary.NONE);
    }
}
