package io.biplane.report.picture;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.measure.Silences.Silence;

import java.util.List;
import java.util.Locale;

/** What a client feels of an outage: it waits, and nobody answers. */
public final class ClientOutages {
    private ClientOutages() {}

    /**
     * Those of a load that are worth showing, of one operation or (with an empty name) of all, in
     * order of time.
     */
    public static List<Silence> of(VariantResult variant, String load, String operation) {
        return Silences.outages(
                operations(variant, load, operation), variant.trace().endedAtNanos());
    }

    /** The length of one in words. */
    public static String words(Silence silence) {
        return String.format(
                Locale.ROOT,
                "no answer%s for %.1f s",
                silence.ranges().isEmpty() ? "" : " on some ranges",
                silence.nanos() / 1e9);
    }

    private static List<RawSample> operations(
            VariantResult variant, String load, String operation) {
        return variant.details().operations().stream()
                .filter(sample -> sample.load().equals(load)
                        && (operation.isEmpty() || sample.operation().equals(operation)))
                .toList();
    }
}
