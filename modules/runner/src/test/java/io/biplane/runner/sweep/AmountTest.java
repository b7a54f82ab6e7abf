package io.biplane.runner.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.Measure;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The numbers of a sweep's chart. */
class AmountTest {
    @Test
    void when_valuesHaveUnits_then_theyAreOnOneScale() {
        assertThat(Amount.of("1m30s")).contains(new Amount(90e9, "s"));
        assertThat(Amount.of("2MiB")).contains(new Amount(2 << 20, "B"));
        assertThat(Amount.of("20Mbit/s")).contains(new Amount(20e6, "bit/s"));
        assertThat(Amount.of("5")).contains(new Amount(5, ""));
        assertThat(Amount.of("[n1,n2]")).isEmpty();
    }

    @Test
    void when_theCountIsEven_then_theMedianLiesBetweenTwoSeeds() {
        var points = List.of(
                new MeasureDistribution.Point(469, 1), new MeasureDistribution.Point(547, 2));
        assertThat(new MeasureDistribution(points, Measure.Good.SMALL).median()).isEqualTo(508);
    }
}
