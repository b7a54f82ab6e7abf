package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** A logarithmic scale of milliseconds for one panel: the same distance is the same factor. */
final class LogScale {
    private static final double LOWEST_MS_MIN = 0.1;
    private static final double[] WITHIN_TEN = {2, 5};

    private final double lowestMs;
    private final double highestMs;
    private final double height;

    /**
     * A scale between two powers of ten.
     *
     * @param smallestMs has to fit, unless it is tiny
     * @param largestMs has to fit
     * @param height of a panel
     */
    LogScale(double smallestMs, double largestMs, double height) {
        this.lowestMs = StrictMath.pow(
                10, StrictMath.floor(StrictMath.log10(Math.max(LOWEST_MS_MIN, smallestMs))));
        double highest = Math.max(10 * lowestMs, largestMs);
        this.highestMs = StrictMath.pow(10, StrictMath.ceil(StrictMath.log10(highest)));
        this.height = height;
    }

    /** One scale for every latency of all variants, so that their panels can be compared. */
    static LogScale ofLatencies(List<VariantResult> compared, double height) {
        return of(compared, sample -> sample.ending() != RawSample.Ending.FAIL, height);
    }

    /** The same for all operations: those that failed may have taken longest. */
    static LogScale ofAll(List<VariantResult> compared, double height) {
        return of(compared, sample -> true, height);
    }

    private static LogScale of(
            List<VariantResult> compared, Predicate<RawSample> isDrawn, double height) {
        long[] sorted = compared.stream()
                .flatMap(variant -> variant.details().operations().stream())
                .filter(isDrawn)
                .mapToLong(RawSample::responseNanos)
                .sorted()
                .toArray();
        // A few quick answers would cost a third of the height; they are drawn at the foot.
        return sorted.length == 0
                ? new LogScale(1, 1, height)
                : new LogScale(
                        sorted[sorted.length / 50] / 1e6, sorted[sorted.length - 1] / 1e6, height);
    }

    double y(double ms, double top) {
        double share = StrictMath.log10(Math.max(lowestMs, ms) / lowestMs)
                / StrictMath.log10(highestMs / lowestMs);
        return top + height - Math.min(1, share) * height;
    }

    /**
     * Lines and their words, left of the panel; lines between powers of ten get words where there
     * is room.
     */
    void draw(Svg svg, double left, double right, double top) {
        for (double ms = lowestMs; ms <= highestMs * 1.001; ms *= 10) {
            line(svg, left, right, top, ms, "stroke=\"#d9e2ec\"");
        }
        for (double ms = lowestMs; ms * 5 < highestMs; ms *= 10) {
            for (double factor : WITHIN_TEN) {
                line(svg, left, right, top, ms * factor, "stroke=\"#edf1f5\"");
            }
        }
    }

    private void line(Svg svg, double left, double right, double top, double ms, String style) {
        double y = y(ms, top);
        svg.line(left, y, right, y, style);
        svg.labelWhereFree(left - 6, y + 4, milliseconds(ms), Lettering.SMALL.ending());
    }

    private static String milliseconds(double ms) {
        return ms >= 999
                ? String.format(Locale.ROOT, "%.0f s", ms / 1000)
                : String.format(Locale.ROOT, ms < 0.99 ? "%.1f ms" : "%.0f ms", ms);
    }
}
