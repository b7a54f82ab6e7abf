package io.biplane.testbed.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.result.ErrorTotal;

import org.junit.jupiter.api.Test;

class ErrorTallyTest {
    private static final long SECOND = 1_000_000_000L;

    private final ErrorTally tally = new ErrorTally("kv");

    @Test
    void when_textsDifferInNumbers_then_theyAreOneErrorUnlessTheNumberIsTheSqlstate() {
        tally.add("57014 connection to n1 lost", 9 * SECOND);
        tally.add("08006 connection to n2 lost", 5 * SECOND);
        tally.add("08006 connection to n10 lost", 7 * SECOND);
        tally.add("08006 connection to n3 lost", 2 * SECOND);
        assertThat(tally.totals())
                .extracting(ErrorTotal::line)
                .containsExactly(
                        "kv, 3 due from 2.0s to 7.0s: 08006 connection to n2 lost",
                        "kv, 1 due at 9.0s: 57014 connection to n1 lost");
    }

    @Test
    void when_eachErrorQuotesAnotherValue_then_theListEndsAndAllAreCounted() {
        for (int length = 1; length <= 100; length++) {
            tally.add("22P02 could not parse " + "x".repeat(length), 0);
        }
        assertThat(tally.totals())
                .hasSize(ErrorTally.TEXTS_MAX + 1)
                .first()
                .extracting(ErrorTotal::line)
                .isEqualTo("kv, 80 due at 0.0s: 22P02 with other texts");
    }
}
