package io.biplane.bench.figure;

import java.util.Arrays;
import java.util.List;

/** The middle of some measurements; of an even number, halfway between the two in the middle. */
public final class Median {
    private Median() {}

    /** Of at least one value. */
    public static double of(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Of at least one value. */
    public static double of(List<Double> values) {
        return of(values.stream().mapToDouble(Double::doubleValue).toArray());
    }
}
