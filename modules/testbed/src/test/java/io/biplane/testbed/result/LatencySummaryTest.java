package io.biplane.testbed.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

import java.util.Arrays;

/** Few values are summed up without a histogram, and as one would. */
class LatencySummaryTest {
    @Test
    void few_values_have_the_summary_of_their_histogram() {
        SimRandom random = new SimRandom(1, "few");
        for (int run = 0; run < 2_000; run++) {
            long[] nanos = new long[1 + random.nextInt(run % 7 == 0 ? 1_200 : 12)];
            Histogram histogram = LatencySummary.newHistogram();
            for (int i = 0; i < nanos.length; i++) {
                nanos[i] = random.nextLong() >>> (20 + random.nextInt(44));
                histogram.recordValue(nanos[i]);
            }
            Arrays.sort(nanos);
            assertThat(LatencySummary.ofFew(nanos, nanos.length))
                    .isEqualTo(LatencySummary.of(histogram));
        }
        assertThat(LatencySummary.ofFew(new long[0], 0)).isEqualTo(LatencySummary.NONE);
    }
}
