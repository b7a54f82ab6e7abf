package io.biplane.runner.sweep;

import java.util.Locale;

/**
 * How many of some seeds something is true of, and what that says of all seeds.
 *
 * @param count of those it is true of
 * @param total of all that were tried
 */
public record Share(int count, int total) {
    /** Quantile of the normal distribution for a confidence of 95 %. */
    private static final double Z = 1.959963984540054;

    /**
     * Lower end of the 95 % interval, 0 to 1.
     *
     * <p>Source: E. B. Wilson, "Probable Inference, the Law of Succession, and Statistical
     * Inference", JASA 22 (1927): the score interval, which holds for counts of 0 and of all as
     * well.
     */
    public double low() {
        return count == 0 ? 0 : middle() - halfWidth();
    }

    /** Upper end of the 95 % interval, 0 to 1. */
    public double high() {
        return count == total ? 1 : middle() + halfWidth();
    }

    private double middle() {
        return (count + Z * Z / 2) / (total + Z * Z);
    }

    private double halfWidth() {
        double rest = (double) count * (total - count) / Math.max(1, total);
        return Z * StrictMath.sqrt(rest + Z * Z / 4) / (total + Z * Z);
    }

    /** The interval in words: {@code 1.4 % to 6.4 %}. */
    public String interval() {
        return percent(low()) + " to " + percent(high());
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }
}
