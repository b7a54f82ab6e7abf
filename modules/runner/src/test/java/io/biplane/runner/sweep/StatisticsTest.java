package io.biplane.runner.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.Measure.Good;
import io.biplane.runner.sweep.MeasureDistribution.Point;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Percentiles and intervals against values from elsewhere. */
class StatisticsTest {
    /**
     * Source: the interval's formula, worked out with R's {@code prop.test(count, total, correct =
     * FALSE)}.
     */
    @Test
    void wilsonIntervalsAreThePublishedOnes() {
        double[][] rows = {
            // count, total, low, high
            {0, 200, 0.0000, 0.0188},
            {200, 200, 0.9812, 1.0000},
            {1, 200, 0.0009, 0.0278},
            {81, 263, 0.2553, 0.3662},
            {0, 6, 0.0000, 0.3903},
        };
        for (double[] row : rows) {
            Share share = new Share((int) row[0], (int) row[1]);
            assertThat(share.low()).isCloseTo(row[2], within(5e-5));
            assertThat(share.high()).isCloseTo(row[3], within(5e-5));
        }
    }

    /**
     * Each percentile is the smallest value that so many percent do not exceed; counted one by one
     * here.
     */
    @Test
    void percentilesAreValuesOfSeeds() {
        for (int count : new int[] {1, 2, 3, 10, 99, 100, 101, 200}) {
            List<Point> points = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                points.add(new Point((i * 37) % count, i));
            }
            MeasureDistribution distribution = new MeasureDistribution(points, Good.SMALL);
            for (int percent : new int[] {1, 50, 90, 99, 100}) {
                double value = distribution.percentile(percent).value();
                long notAbove =
                        points.stream().filter(point -> point.value() <= value).count();
                long below =
                        points.stream().filter(point -> point.value() < value).count();
                assertThat(notAbove * 100).isGreaterThanOrEqualTo((long) percent * count);
                assertThat(below * 100).isLessThan((long) percent * count);
            }
        }
    }

    /** Writes were rare, so that the last good one was long before the load was cut off. */
    @Test
    void anOutageIsOneOfAWholeLoad() {
        List<Measure> measures = List.of(
                unavailable("kv.unavailable", 5),
                unavailable("kv.write.unavailable", 9),
                unavailable("other.unavailable", 3));
        SeedRun.Variant variant = new SeedRun.Variant(
                "", SeedRun.Ending.PASSED, "", 0, measures, List.of(), List.of());

        assertThat(variant.outageNanos()).isEqualTo(5);
    }

    private static Measure unavailable(String name, double nanos) {
        return new Measure(name, Metric.Unit.DURATION, OptionalDouble.of(nanos), Good.SMALL);
    }

    @Test
    void theWorstIsTheFirstSeedAtTheBadEnd() {
        List<Point> points = List.of(new Point(5, 9), new Point(5, 2), new Point(1, 4));

        assertThat(new MeasureDistribution(points, Good.SMALL).worst()).isEqualTo(new Point(5, 2));
        assertThat(new MeasureDistribution(points, Good.LARGE).worst()).isEqualTo(new Point(1, 4));
    }

    @Test
    void aCheckThatIsToldOnlyWhenItBreaksIsOneOfAllSeeds() {
        CheckResult refused = new CheckResult(
                "step d",
                CheckResult.Kind.STEP,
                Outcome.BROKEN,
                "refused",
                OptionalLong.empty(),
                Optional.empty(),
                "",
                new SourcePosition("f.yaml", 1, 1, ""));

        VariantStatistics statistics = VariantStatistics.of(
                "", List.of(run(1, List.of()), run(2, List.of(refused)), run(3, List.of())));

        assertThat(statistics.checks().get(0).share()).isEqualTo(new Share(1, 3));
    }

    private static SeedRun run(long seed, List<CheckResult> checks) {
        SeedRun.Ending ending = checks.isEmpty() ? SeedRun.Ending.PASSED : SeedRun.Ending.FAILED;
        SeedRun.Variant variant =
                new SeedRun.Variant("", ending, "", 0, List.of(), checks, List.of());
        return new SeedRun(seed, ending, List.of(variant), "", List.of(), List.of());
    }
}
